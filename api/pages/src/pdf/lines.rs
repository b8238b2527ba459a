//! Divides a text into lines, and puts the parts of each line in their places.

use krilla::text::{Font, KrillaGlyph};
use unicode_bidi::{BidiInfo, Level};

use super::super::model::{Run, Text};
use super::shape::{Cluster, Shaper};

/// The pieces of a line, in reading order.
pub(super) type Line = Vec<Piece>;

/// A part of a line with one font and one direction.
#[derive(Debug, Clone)]
pub(super) struct Piece {
    /// Distance from the left end of the line, in points.
    pub(super) x: f32,
    pub(super) width: f32,
    pub(super) font: Font,
    pub(super) text: String,
    /// From left to right, each with its range of the text.
    pub(super) glyphs: Vec<KrillaGlyph>,
    /// Vowel signs of right-to-left text, drawn as shapes: as text above the line they would split a word that is copied.
    pub(super) signs: Vec<KrillaGlyph>,
}

/// Divides a text into lines of a width. There is always at least one.
pub(super) fn lines(
    shaper: &mut Shaper,
    text: &Text,
    width: f32,
    size: f32,
    all_bold: bool,
) -> Vec<Line> {
    let mut lines = Vec::new();
    for runs in text.0.split(|run| *run == Run::Break) {
        let parts = runs.iter().filter_map(|run| match run {
            Run::Plain(part) | Run::Link { text: part, .. } => Some((part.as_str(), all_bold)),
            Run::Bold(part) => Some((part.as_str(), true)),
            Run::Break | Run::Timeline(_) | Run::Anchor(_) => None,
        });
        let clusters = shaper.clusters(&parts.collect::<Vec<_>>());
        let mut rest = clusters.as_slice();
        loop {
            let (line, after) = rest.split_at(fitting(rest, width, size));
            lines.push(placed(line, size));
            rest = after;
            if rest.is_empty() {
                break;
            }
        }
    }
    lines
}

pub(super) fn width(line: &[Piece]) -> f32 {
    line.iter().map(|piece| piece.width).sum()
}

/// How many clusters go on the next line: whole words, or as much of one long word as fits.
fn fitting(clusters: &[Cluster], width: f32, size: f32) -> usize {
    let (mut end, mut words) = (0.0, None);
    for (index, cluster) in clusters.iter().enumerate() {
        end += cluster.width(size);
        if end > width && index > 0 && !cluster.is_space() {
            return words.unwrap_or(index);
        }
        // Ethiopic may separate words with a sign of its own.
        if cluster.is_space() || cluster.text == "፡" {
            words = Some(index + 1);
        }
    }
    clusters.len()
}

fn placed(mut clusters: &[Cluster], size: f32) -> Line {
    while let Some((_, before)) = clusters.split_last().filter(|(last, _)| last.is_space()) {
        clusters = before;
    }
    let groups = clusters.chunk_by(|a, b| std::ptr::eq(a.font, b.font) && a.level == b.level);
    let (levels, mut pieces): (Vec<Level>, Line) =
        groups.filter_map(|group| piece(group, size)).unzip();
    let mut x = 0.0;
    for index in BidiInfo::reorder_visual(&levels) {
        if let Some(piece) = pieces.get_mut(index) {
            piece.x = x;
            x += piece.width;
        }
    }
    pieces
}

fn piece(clusters: &[Cluster], size: f32) -> Option<(Level, Piece)> {
    let Cluster { font, level, .. } = *clusters.first()?;
    let text: String = clusters.iter().map(|cluster| cluster.text.as_str()).collect();
    let width = clusters.iter().map(|cluster| cluster.width(size)).sum();
    let (glyphs, signs) = if level.is_rtl() {
        right_to_left(clusters, text.len())
    } else {
        (left_to_right(clusters), Vec::new())
    };
    Some((level, Piece { x: 0.0, width, font: font.font.clone(), text, glyphs, signs }))
}

fn left_to_right(clusters: &[Cluster]) -> Vec<KrillaGlyph> {
    let (mut glyphs, mut start) = (Vec::new(), 0);
    for cluster in clusters {
        let end = start + cluster.text.len();
        let own = cluster.glyphs.iter().cloned();
        glyphs.extend(own.map(|glyph| KrillaGlyph { text_range: start..end, ..glyph }));
        start = end;
    }
    glyphs
}

/// Returns the glyphs and the vowel signs of a right-to-left text that ends at `end`.
///
/// PDF viewers reverse such a text character by character when it is copied, which would swap the letters of a ligature. So the
/// visible glyphs of a cluster are mapped to its first character, and an empty glyph to each of the others.
fn right_to_left(clusters: &[Cluster], mut end: usize) -> (Vec<KrillaGlyph>, Vec<KrillaGlyph>) {
    let (mut glyphs, mut signs, mut x) = (Vec::new(), Vec::new(), 0.0);
    for cluster in clusters.iter().rev() {
        let start = end - cluster.text.len();
        if let Some(empty) = cluster.font.glyph('\u{200B}') {
            for (at, _) in cluster.text.char_indices().rev().filter(|(at, _)| *at > 0) {
                glyphs.push(KrillaGlyph::new(empty, 0.0, 0.0, 0.0, 0.0, start + at..end, None));
                end = start + at;
            }
        }
        let has_letter = cluster.width(1.0) > 0.0;
        for glyph in &cluster.glyphs {
            if has_letter && glyph.x_advance == 0.0 {
                signs.push(KrillaGlyph { x_offset: x + glyph.x_offset, ..glyph.clone() });
            } else {
                glyphs.push(KrillaGlyph { text_range: start..end, ..glyph.clone() });
            }
            x += glyph.x_advance;
        }
        end = start;
    }
    (glyphs, signs)
}
