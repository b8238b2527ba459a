//! The reader of a sitting's pack, and the contents that are collected for them before the file is written.

use permanence_pages::{Block, Document, Entry};
use permanence_panel::papers::record::PaperFile;
use permanence_panel::posts::privilege::Privilege;
use permanence_service::CouncilContext;
use permanence_store::ids::CaseId;

/// The reader of a pack: their context under each permission, or `None` if they lack it.
pub(super) struct PackReader {
    pub panel: CouncilContext,
    /// Like `panel`, but without the cases that the reader may see only as a former panel member.
    pub panel_today: Option<CouncilContext>,
    pub cases: Option<CouncilContext>,
    pub drift: Option<CouncilContext>,
    pub privilege: Privilege,
}

pub(super) struct Contents {
    /// Name of the file, without its ending.
    pub name: String,
    /// The beginning of the first page. Its footer has the name of the reader.
    pub front: Document,
    pub agenda: Document,
    pub items: Vec<PackItem>,
}

/// A child on the agenda.
pub(super) struct PackItem {
    pub case_id: CaseId,
    /// Its folder in a zip file: the number on the agenda, and among siblings also their order.
    pub folder: String,
    /// Number on the agenda, name and reference.
    pub title: String,
    pub summary: Document,
    pub papers: Vec<PackPaper>,
}

pub(super) struct PackPaper {
    /// The type of the paper, in words.
    pub title: String,
    /// The paper's file and its name, or the page that replaces it.
    pub file: Result<(PaperFile, String), SubstitutePage>,
}

/// The page in place of a file: the record that counts as the paper, or why the paper is not in the pack.
#[derive(Clone)]
pub(super) struct SubstitutePage {
    /// A few words for the table of contents.
    pub note: String,
    /// The explanation on the page.
    pub text: String,
    /// The record, if it is printed.
    pub blocks: Vec<Block>,
}

impl PackItem {
    pub fn entry(&self) -> Entry {
        Entry { title: self.title.clone(), ..Entry::default() }
    }
}

impl PackPaper {
    pub fn entry(&self, substitute: Option<&SubstitutePage>) -> Entry {
        let note = substitute.map(|substitute| substitute.note.clone()).unwrap_or_default();
        Entry { title: self.title.clone(), note, is_nested: true }
    }
}
