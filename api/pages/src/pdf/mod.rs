//! A document as a PDF file that follows PDF/UA-1, so that screen readers can read it.

mod fonts;
mod layout;
mod paint;

use super::model::Document;

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PdfError {
    /// The fonts do not have some of its characters.
    #[error("the fonts do not have {0} of the characters")]
    Characters(usize),
    #[error("the file could not be written: {0}")]
    Writing(String),
}

/// Renders a document as a PDF file with pages in A4.
///
/// # Errors
/// If the fonts do not have all characters of the document: no name may silently lose a letter.
pub fn pdf(document: &Document) -> Result<Vec<u8>, PdfError> {
    let fonts = fonts::fonts().ok_or_else(|| PdfError::Writing("a font is damaged".into()))?;
    let laid_out = layout::pages(document, fonts);
    match laid_out.missing.len() {
        0 => paint::file(document, fonts, laid_out),
        count => Err(PdfError::Characters(count)),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::super::model::{Bar, Block};
    use super::*;

    fn sample(rows: usize) -> Document {
        let mut document = Document {
            title: "Agenda".into(),
            footer: "Permanence panel".into(),
            blocks: Vec::new(),
        };
        document.heading(1, "Agenda").paragraph("Zoë Żółć, Σοφία and Юрий.\nSecond line.");
        document.list(vec!["One".into(), "Two".into()]);
        let row = |index: usize| {
            vec![index.to_string().into(), "A long text. ".repeat(index % 40).into()]
        };
        document.table(&["No.", "Text"], (0..rows).map(row).collect());
        let bars = vec![
            Bar { label: "Approved".into(), count: Some(4) },
            Bar { label: "Deferred".into(), count: None },
        ];
        document.blocks.push(Block::Chart { title: "Decisions".into(), bars });
        document
    }

    #[test]
    fn a_document_of_any_length_is_written() {
        for rows in [0, 1, 90] {
            let file = pdf(&sample(rows)).unwrap();
            assert!(file.starts_with(b"%PDF-1.7"), "{rows}");
        }
        let mut long = Document { title: "Long".into(), ..Document::default() };
        long.paragraph("word ".repeat(2_000)).paragraph("x".repeat(1_000));
        long.table(&["All"], vec![vec!["word ".repeat(2_000).into()]]);
        assert!(pdf(&long).is_ok());
        assert!(pdf(&Document { title: "Empty".into(), ..Document::default() }).is_ok());
    }

    #[test]
    fn a_character_without_a_glyph_is_an_error() {
        let mut document = Document { title: "Letter".into(), ..Document::default() };
        document.paragraph("王芳");
        assert_eq!(pdf(&document), Err(PdfError::Characters(2)));
    }
}
