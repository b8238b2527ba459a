//! The layout of an overview, whose blocks up to the first page break are one sheet of A4.
//!
//! A page without scripts cannot measure itself, so its height is worked out here. The numbers are those of `overview.css`
//! in print, in points.

use super::model::{Block, Run, Text};

pub(crate) const STYLE: &str = include_str!("overview.css");

const WIDTH: f32 = 538.0;
/// The sheet has 785; the rest allows for other browsers.
const HEIGHT: f32 = 772.0;
const FONT: f32 = 8.0;
const LINE: f32 = 1.18;
const MARGIN: f32 = 2.0;
/// What padding and borders add to the height of a row, and take from the width of a cell.
const ROW: f32 = 2.25;
const GUTTER: f32 = 4.0;
/// What the large numbers add to the table of figures.
const FIGURES: f32 = 11.0;

/// Whether headings, paragraphs and tables fit on the first sheet.
#[must_use]
pub fn fits_one_sheet(blocks: &[Block]) -> bool {
    blocks.iter().map(height).sum::<f32>() + FIGURES <= HEIGHT
}

fn height(block: &Block) -> f32 {
    match block {
        Block::Heading(1, text) => wrapped(&Text::bold(&text.plain()), 1.75 * FONT, WIDTH) + MARGIN,
        Block::Heading(_, text) => {
            wrapped(&Text::bold(&text.plain()), 1.25 * FONT, WIDTH) + 3.0 * MARGIN
        }
        Block::Paragraph(text) => wrapped(text, FONT, WIDTH) + MARGIN,
        Block::Table { head, rows } => {
            let shares: &[f32] = match head.len() {
                2 => &[0.25, 0.75],
                3 => &[0.2, 0.15, 0.65],
                _ => &[0.165; 6],
            };
            let row = |cells: &Vec<Text>| {
                let heights = cells
                    .iter()
                    .zip(shares)
                    .map(|(it, share)| wrapped(it, FONT, WIDTH * share - GUTTER));
                heights.fold(0.0, f32::max) + ROW
            };
            rows.iter().chain([head]).map(row).sum::<f32>() + MARGIN
        }
        _ => f32::INFINITY,
    }
}

/// The height of a text whose lines break between words.
fn wrapped(text: &Text, size: f32, width: f32) -> f32 {
    let (mut lines, mut used) = (1.0, 0.0);
    for run in text.0.strip_suffix(&[Run::Break]).unwrap_or(&text.0) {
        let (text, size) = match run {
            Run::Plain(text) | Run::Link { text, .. } => (text, size),
            Run::Bold(text) => (text, size * 1.07),
            Run::Break => {
                (lines, used) = (lines + 1.0, 0.0);
                continue;
            }
            Run::Anchor(_) | Run::Timeline(_) => continue,
        };
        for word in text.split_inclusive(' ') {
            let length = word.chars().map(advance).sum::<f32>() * size;
            if used > 0.0 && used + length > width {
                (lines, used) = (lines + 1.0, 0.0);
            }
            lines += (length / width).floor();
            used += length % width;
        }
    }
    lines * size * LINE
}

/// At least the width of a character in Arial, as a share of the font's size.
const fn advance(c: char) -> f32 {
    match c {
        'i' | 'j' | 'l' | '\'' => 0.23,
        ' ' | '.' | ',' | ':' | ';' | '/' | 'f' | 't' | 'I' => 0.28,
        'r' | '(' | ')' | '-' => 0.34,
        'c' | 'k' | 's' | 'v' | 'x' | 'y' | 'z' => 0.5,
        'm' | 'M' => 0.84,
        'G' | 'O' | 'Q' => 0.78,
        'w' | 'C' | 'D' | 'H' | 'N' | 'R' | 'U' => 0.73,
        'W' => 0.95,
        _ if c.is_ascii_uppercase() => 0.67,
        _ if c.is_ascii_lowercase() || c.is_ascii_digit() => 0.56,
        _ => 1.05,
    }
}
