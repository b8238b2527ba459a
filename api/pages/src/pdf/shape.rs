//! Turns the characters of a line into glyphs: gives each a font and a direction, and joins the letters.

use std::collections::{BTreeSet, HashMap};

use harfrust::{BufferFlags, Direction, Script, ShapeOptions, ShapePlan, UnicodeBuffer};
use krilla::text::{GlyphId, KrillaGlyph};
use unicode_bidi::{BidiClass, Level, ParagraphBidiInfo, bidi_class};

use super::super::direction::{is_direction_control, right_to_left};
use super::fonts::{Fonts, OneFont};

/// Printed in place of a character that no font has.
pub(super) const MARK: char = '\u{FFFD}';

/// Characters that a line cannot be divided between, such as a letter with its accents.
pub(super) struct Cluster {
    pub(super) font: &'static OneFont,
    pub(super) level: Level,
    pub(super) text: String,
    /// From left to right, measured in the font's size.
    pub(super) glyphs: Vec<KrillaGlyph>,
}

pub(super) struct Shaper {
    fonts: &'static Fonts,
    /// A cache of shaping plans, because making a plan takes longer than shaping a line with it.
    plans: Plans,
    /// Characters that were replaced with [`MARK`].
    pub(super) missing: BTreeSet<char>,
}

type Plans = HashMap<(*const OneFont, Direction, Script), ShapePlan>;

/// Characters with one font and one direction.
struct Stretch {
    font: &'static OneFont,
    level: Level,
    text: String,
}

impl Cluster {
    pub(super) fn width(&self, size: f32) -> f32 {
        self.glyphs.iter().map(|glyph| glyph.x_advance * size).sum()
    }

    pub(super) fn is_space(&self) -> bool {
        self.text == " "
    }
}

impl Shaper {
    pub(super) fn new(fonts: &'static Fonts) -> Self {
        Self { fonts, plans: Plans::new(), missing: BTreeSet::new() }
    }

    /// The clusters of a line in reading order. Each part of the line says whether it is bold.
    pub(super) fn clusters(&mut self, parts: &[(&str, bool)]) -> Vec<Cluster> {
        let mut stretches: Vec<Stretch> = Vec::new();
        for (part, bold) in parts {
            let text = printable(part);
            let mut previous: Option<&'static OneFont> = None;
            for (c, level) in levels(&text) {
                let Some((c, font)) = self.font(c, *bold, level, previous) else { continue };
                previous = Some(font);
                match stretches.last_mut() {
                    Some(last) if std::ptr::eq(last.font, font) && last.level == level => {
                        last.text.push(c);
                    }
                    _ => stretches.push(Stretch { font, level, text: c.into() }),
                }
            }
        }
        stretches.iter().flat_map(|stretch| shape(stretch, &mut self.plans)).collect()
    }

    /// The character to print, with its font.
    fn font(
        &mut self,
        c: char,
        bold: bool,
        level: Level,
        previous: Option<&'static OneFont>,
    ) -> Option<(char, &'static OneFont)> {
        // An accent or a joiner must use the font of its letter. So must a space in right-to-left text, so that a name stays one
        // run.
        let follows = level.is_rtl() && c == ' '
            || !c.is_ascii() && matches!(bidi_class(c), BidiClass::NSM | BidiClass::BN);
        let kept = previous.filter(|font| follows && font.has(c));
        if let Some(font) = kept.or_else(|| self.fonts.with(c, bold)) {
            return Some((c, font));
        }
        self.missing.insert(c);
        Some((MARK, self.fonts.with(MARK, bold)?))
    }
}

/// A text without the characters that have nothing to show, some of which a PDF file must not contain.
pub(super) fn printable(text: &str) -> String {
    let shown = |c: char| match c {
        '\u{2028}' | '\u{2029}' => Some(' '),
        c if c.is_control() => Some(' '),
        c if is_direction_control(c) => None,
        '\u{AD}' | '\u{34F}' | '\u{61C}' | '\u{200B}' | '\u{200E}' | '\u{200F}' => None,
        '\u{2060}'..='\u{206F}' | '\u{FE00}'..='\u{FE0F}' | '\u{FEFF}' => None,
        '\u{FFFE}' | '\u{FFFF}' => None,
        // The bullets of Word's lists, which only its own symbol fonts have.
        '\u{F076}' | '\u{F0A7}' | '\u{F0B7}' | '\u{F0D8}' => Some('•'),
        // The tick and cross emoji, which only colour fonts have.
        '✅' => Some('✔'),
        '❌' => Some('✘'),
        // The tick and the arrow of Word's symbol fonts.
        '\u{F0FC}' => Some('✔'),
        '\u{F0E0}' => Some('→'),
        c => Some(c),
    };
    text.chars().filter_map(shown).collect()
}

/// Each character with its level in the Unicode bidirectional algorithm.
fn levels(text: &str) -> impl Iterator<Item = (char, Level)> {
    let mut levels = vec![Level::ltr(); text.len()];
    for part in right_to_left(text) {
        let isolated = text.get(part.clone()).unwrap_or_default();
        levels.splice(part, ParagraphBidiInfo::new(isolated, Some(Level::rtl())).levels);
    }
    text.char_indices().map(move |(at, c)| (c, levels.get(at).copied().unwrap_or(Level::ltr())))
}

#[expect(clippy::cast_precision_loss, reason = "a glyph measures a few thousand units")]
fn shape(stretch: &Stretch, plans: &mut Plans) -> Vec<Cluster> {
    let Stretch { font, level, ref text } = *stretch;
    let mut buffer = UnicodeBuffer::new();
    buffer.push_str(text);
    let direction = if level.is_rtl() { Direction::RightToLeft } else { Direction::LeftToRight };
    buffer.set_direction(direction);
    buffer.set_flags(BufferFlags::REMOVE_DEFAULT_IGNORABLES);
    buffer.guess_segment_properties();
    let (script, shaper) = (buffer.script(), font.shaper());
    let plan = plans
        .entry((std::ptr::from_ref(font), direction, script))
        .or_insert_with(|| ShapePlan::new(&shaper, direction, Some(script), None, &[]));
    let shaped = shaper.shape(buffer, ShapeOptions::new().plan(Some(plan)));
    let scaled = |units: i32| units as f32 / shaper.units_per_em() as f32;
    let mut glyphs: Vec<_> = shaped.glyph_infos().iter().zip(shaped.glyph_positions()).collect();
    // The sort is stable, so the glyphs of one cluster stay in their order on the page.
    glyphs.sort_by_key(|(info, _)| info.cluster);
    let mut groups = glyphs.chunk_by(|(a, _), (b, _)| a.cluster == b.cluster).peekable();
    let (mut clusters, mut start) = (Vec::new(), 0);
    while let Some(group) = groups.next() {
        let next = groups.peek().and_then(|group| group.first());
        let end = next.and_then(|(info, _)| info.cluster.try_into().ok()).unwrap_or(text.len());
        let glyphs = group.iter().map(|(info, place)| {
            let (x, y) = (scaled(place.x_offset), scaled(place.y_offset));
            let id = GlyphId::new(info.glyph_id);
            KrillaGlyph::new(id, scaled(place.x_advance), x, y, 0.0, 0..0, None)
        });
        let text = text.get(start..end).unwrap_or_default().to_owned();
        clusters.push(Cluster { font, level, text, glyphs: glyphs.collect() });
        start = end;
    }
    clusters
}
