//! The pages that replace a paper's file in the pack of a sitting. Each prints a record, or says why the file is missing.

use permanence_pages::{Block, Document, Omission, Text};
use permanence_panel::papers::file_type::FileType;
use permanence_panel::papers::record::Paper;

use super::record::{PackItem, PackPaper, SubstitutePage};

const IN_ZIP: &str = "The zip file of this pack has the original.";

impl SubstitutePage {
    fn new(note: &str, text: impl Into<String>) -> Self {
        Self { note: note.to_owned(), text: text.into(), blocks: Vec::new() }
    }

    pub fn printed(blocks: Vec<Block>) -> Self {
        Self { blocks, ..Self::new("", "") }
    }

    pub fn not_printed() -> Self {
        let text = "This paper is a record that the pack cannot print, or that you may not read. Ask the panel administrator for it.";
        Self::new("Not included", text)
    }

    pub fn shared(child: &str) -> Self {
        Self::new(
            "Shared",
            format!(
                "This paper is about the carers of all children in this item. It is with the papers of {child}."
            ),
        )
    }

    pub fn hidden() -> Self {
        Self::new("Not included", "This paper was received, and you may not read it.")
    }

    pub fn missing() -> Self {
        Self::new("Not received", "This paper is required, and has not been received.")
    }

    pub fn privileged() -> Self {
        Self::new(
            "Legally privileged",
            "This paper is legally privileged, and you may not read it.",
        )
    }

    pub fn without_file(paper: &Paper) -> Self {
        let reference = paper.reference().map(|reference| format!("\nReference: {reference}"));
        let reference = reference.unwrap_or_default();
        match paper.link() {
            Some(link) => Self::new(
                "Linked",
                format!("This paper is in the council's document store:\n{link}{reference}"),
            ),
            None => Self::new(
                "No file",
                format!("This paper was received, but it has no file and no link.{reference}"),
            ),
        }
    }

    pub fn not_pdf(file_type: FileType) -> Self {
        let kind = file_type.label();
        Self::new(
            "Not a PDF file",
            format!("This paper is not a PDF file. Its type is: {kind}. {IN_ZIP}"),
        )
    }

    pub fn lost() -> Self {
        Self::new(
            "Damaged",
            "The stored file of this paper is damaged. It has to be uploaded again.",
        )
    }

    pub fn of(omission: Omission) -> Self {
        let (note, cause) = match omission {
            Omission::Encrypted => {
                ("Encrypted", "is encrypted, and does not open without a password")
            }
            Omission::Damaged => ("Damaged", "is damaged, and its pages cannot be read"),
            Omission::TooLarge => ("Too large", "is too large or too complex to be added"),
        };
        Self::new(note, format!("This paper {cause}. {IN_ZIP}"))
    }

    pub fn page(&self, item: &PackItem, paper: &PackPaper) -> Document {
        let mut page = Document { title: paper.title.clone(), ..Document::default() };
        page.heading(1, paper.title.as_str())
            .paragraph(Text::bold(&item.title))
            .paragraph(self.text.as_str());
        page.blocks.extend(self.blocks.iter().cloned());
        page
    }
}
