//! The fonts of PDF files: how wide a text is, and which characters they have.

use std::sync::LazyLock;

use krilla::text::Font;
use ttf_parser::Face;

static REGULAR: &[u8] = include_bytes!("../../fonts/NotoSans-Regular.ttf");
static BOLD: &[u8] = include_bytes!("../../fonts/NotoSans-Bold.ttf");

/// A font, to measure texts and to write them.
pub(super) struct OneFont {
    pub(super) font: Font,
    face: Face<'static>,
}

pub(super) struct Fonts {
    regular: OneFont,
    bold: OneFont,
}

pub(super) fn fonts() -> Option<&'static Fonts> {
    static FONTS: LazyLock<Option<Fonts>> = LazyLock::new(|| {
        let read = |bytes: &'static [u8]| {
            let font = Font::new(bytes.into(), 0)?;
            Some(OneFont { font, face: Face::parse(bytes, 0).ok()? })
        };
        Some(Fonts { regular: read(REGULAR)?, bold: read(BOLD)? })
    });
    FONTS.as_ref()
}

impl Fonts {
    pub(super) fn one(&self, bold: bool) -> &OneFont {
        if bold { &self.bold } else { &self.regular }
    }
}

impl OneFont {
    /// Width of a text in points, without kerning.
    #[expect(clippy::cast_precision_loss, reason = "a line is shorter than a thousand characters")]
    pub(super) fn width(&self, text: &str, size: f32) -> f32 {
        let advance = |c| {
            let glyph = self.face.glyph_index(c)?;
            self.face.glyph_hor_advance(glyph)
        };
        let units: u32 = text.chars().filter_map(advance).map(u32::from).sum();
        units as f32 * size / f32::from(self.face.units_per_em())
    }

    pub(super) fn has(&self, c: char) -> bool {
        self.face.glyph_index(c).is_some()
    }
}
