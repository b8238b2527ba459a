//! The fonts of PDF files, and which of them writes a character.

use std::sync::LazyLock;

use krilla::text::Font;
use rustybuzz::Face;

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
    pub(super) face: Face<'static>,
}

pub(super) struct Fonts {
    regular: Vec<OneFont>,
    bold: Vec<OneFont>,
}

pub(super) fn fonts() -> Option<&'static Fonts> {
    static FONTS: LazyLock<Option<Fonts>> = LazyLock::new(|| {
        let read = |bytes: &'static [u8]| {
            let font = Font::new(bytes.into(), 0)?;
            Some(OneFont { font, face: Face::from_slice(bytes, 0)? })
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
        self.face.glyph_index(c).is_some()
    }
}
