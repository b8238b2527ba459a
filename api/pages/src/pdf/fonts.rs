//! The fonts of PDF files, and which of them writes a character.

use std::sync::LazyLock;

use harfrust::{FontRef, Shaper, ShaperData};
use krilla::text::{Font, GlyphId};
use skrifa::charmap::Charmap;

/// The families in the order in which they are tried, each with its regular and its bold font.
static FAMILIES: [(&[u8], Option<&[u8]>); 6] = [
    (
        include_bytes!("../../fonts/NotoSans-Regular.ttf"),
        Some(include_bytes!("../../fonts/NotoSans-Bold.ttf")),
    ),
    (
        include_bytes!("../../fonts/NotoSansArabic-Regular.ttf"),
        Some(include_bytes!("../../fonts/NotoSansArabic-Bold.ttf")),
    ),
    (
        include_bytes!("../../fonts/NotoSansEthiopic-Regular.ttf"),
        Some(include_bytes!("../../fonts/NotoSansEthiopic-Bold.ttf")),
    ),
    (include_bytes!("../../fonts/NotoSansMath-Regular.ttf"), None),
    (include_bytes!("../../fonts/NotoSansSymbols2-Regular.ttf"), None),
    (include_bytes!("../../fonts/NotoSansSymbols-Regular.ttf"), None),
];

/// A font, to shape texts and to write them.
pub(super) struct OneFont {
    pub(super) font: Font,
    tables: FontRef<'static>,
    characters: Charmap<'static>,
    shaping: ShaperData,
}

pub(super) struct Fonts {
    regular: Vec<OneFont>,
    bold: Vec<OneFont>,
}

pub(super) fn fonts() -> Option<&'static Fonts> {
    static FONTS: LazyLock<Option<Fonts>> = LazyLock::new(|| {
        let read = |bytes: &'static [u8]| {
            let font = Font::new(bytes.into(), 0)?;
            let tables = FontRef::new(bytes).ok()?;
            let (characters, shaping) = (Charmap::new(&tables), ShaperData::new(&tables));
            Some(OneFont { font, tables, characters, shaping })
        };
        let regular = FAMILIES.iter().map(|(regular, _)| read(regular));
        let bold = FAMILIES.iter().map(|(regular, bold)| read(bold.unwrap_or(regular)));
        Some(Fonts { regular: regular.collect::<Option<_>>()?, bold: bold.collect::<Option<_>>()? })
    });
    FONTS.as_ref()
}

impl Fonts {
    /// The first font that has a character.
    pub(super) fn with(&self, c: char, bold: bool) -> Option<&OneFont> {
        let fonts = if bold { &self.bold } else { &self.regular };
        fonts.iter().find(|font| font.has(c))
    }
}

impl OneFont {
    pub(super) fn has(&self, c: char) -> bool {
        self.glyph(c).is_some()
    }

    pub(super) fn glyph(&self, c: char) -> Option<GlyphId> {
        self.characters.map(c).map(|id| GlyphId::new(id.to_u32()))
    }

    pub(super) fn shaper(&self) -> Shaper<'_> {
        self.shaping.shaper(&self.tables).build()
    }
}
