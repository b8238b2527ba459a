//! A document as a PDF file that follows PDF/UA-1, so that screen readers can read it.
//!
//! A browser would be a second server to secure. Fonts are built in, so a file is the same on every machine. A character
//! without a font is marked and counted, so that one name cannot prevent an agenda.

mod fonts;
mod layout;
mod lines;
mod paint;
mod shape;

use super::model::Document;

/// A PDF file, and what it could not show.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PdfFile {
    pub bytes: Vec<u8>,
    /// Number of different characters that no font has.
    pub unprintable: usize,
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PdfError {
    #[error("the file could not be written: {0}")]
    Writing(String),
}

/// Renders a document as a PDF file with pages in A4.
///
/// No name may silently lose a letter: a character that no font has is printed as a mark, which a last paragraph explains.
///
/// # Errors
/// If the file cannot be written. No text causes that.
pub fn pdf_file(document: &Document) -> Result<PdfFile, PdfError> {
    let mut shaper = shaper()?;
    let laid_out = layout::pages(document, &mut shaper);
    Ok(PdfFile { bytes: paint::file(document, &laid_out)?, unprintable: shaper.missing.len() })
}

/// The bytes of [`pdf_file`].
///
/// # Errors
/// If the file cannot be written.
pub fn pdf(document: &Document) -> Result<Vec<u8>, PdfError> {
    pdf_file(document).map(|file| file.bytes)
}

/// A document without page numbers, for a file that has its own.
pub(super) fn unnumbered(document: &Document) -> Result<Vec<u8>, PdfError> {
    let mut laid_out = layout::pages(document, &mut shaper()?);
    laid_out.numbers.iter_mut().for_each(Vec::clear);
    paint::file(document, &laid_out)
}

pub(super) fn page_count(document: &Document) -> Result<usize, PdfError> {
    Ok(layout::pages(document, &mut shaper()?).pages.len())
}

fn shaper() -> Result<shape::Shaper, PdfError> {
    let fonts = fonts::fonts().ok_or_else(|| PdfError::Writing("a font is damaged".into()))?;
    Ok(shape::Shaper::new(fonts))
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
}
