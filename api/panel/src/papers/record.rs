//! The record of a paper.

use chrono::{DateTime, NaiveDate, Utc};
use itertools::Itertools as _;
use permanence_cases::facts::paper_text::approvals_in_force;
use permanence_core::Code;
use permanence_core::case::EXTERNAL_REFS;
use permanence_core::contract::record::RecordKind;
use permanence_core::life_cycle::{LifeCycle as _, PaperMove, PaperState};
use permanence_core::panel::details;
use permanence_store::ids::{BookingId, CaseId, FileId, PaperId};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};
use sha2::{Digest as _, Sha256};

/// The type of document whose files are legally privileged.
pub const PRIVILEGED_DOCUMENT: &str = "written_legal_advice";

/// The fields of the details that move with a paper when it was submitted for the wrong child.
const MOVING: [&str; 4] = ["files", "reference", "link", EXTERNAL_REFS];

/// The field of the details that marks a paper as derived from another record, such as a form. It has that record's kind.
pub(crate) const RECORD: &str = "record";

/// The field of the details that marks a paper as added after the decision.
pub(crate) const AFTER_DECISION: &str = "afterDecision";

/// A paper submitted for a booking. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Paper {
    pub id: PaperId,
    pub booking_id: BookingId,
    pub case_id: CaseId,
    pub document: Code,
    pub received_at: DateTime<Utc>,
    pub submitted_by: Option<String>,
    pub approvals: Vec<Code>,
    /// Contents that the policy asks for, as codes.
    pub contents: Vec<Code>,
    /// See [`PaperDetails`].
    pub details: Value,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub withdrawn_on: Option<NaiveDate>,
}

#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PaperDetails {
    /// Reference of the document in the council's own system.
    pub reference: Option<String>,
    /// The paper of an earlier booking of which this is a copy.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub carried_from: Option<PaperId>,
    /// Address of the document in the council's own system. The server never requests it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// The paper's own date.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub written_on: Option<NaiveDate>,
    /// The versions of its file, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<PaperFile>,
    /// The posts that had approved an earlier text of it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former_approvals: Vec<Code>,
    #[serde(flatten)]
    pub other: Map<String, Value>,
}

/// One version of the file of a paper.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PaperFile {
    /// The id of the stored content, which never changes. The copies of a paper share it.
    pub id: FileId,
    pub version: u32,
    pub file_type: FileType,
    pub size: u64,
    pub sha256: String,
    pub uploaded_at: DateTime<Utc>,
    /// Why the pack cannot print this PDF file, if that was found when it arrived.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unreadable: Option<Unreadable>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Unreadable {
    Encrypted,
    Damaged,
    TooLarge,
}

impl Paper {
    /// The kind of record that counts as this paper; `None` if it was submitted.
    #[must_use]
    pub fn record(&self) -> Option<RecordKind> {
        RecordKind::deserialize(self.details.get(RECORD)?).ok()
    }

    /// The versions of its file, oldest first.
    #[must_use]
    pub fn files(&self) -> Vec<PaperFile> {
        self.read_details().map(|details| details.files).unwrap_or_default()
    }

    /// The latest version of its file.
    #[must_use]
    pub fn file(&self) -> Option<PaperFile> {
        self.files().pop()
    }

    #[must_use]
    pub fn written_on(&self) -> Option<NaiveDate> {
        self.read_details().ok()?.written_on
    }

    #[must_use]
    pub fn link(&self) -> Option<String> {
        self.read_details().ok()?.link
    }

    #[must_use]
    pub fn reference(&self) -> Option<String> {
        self.read_details().ok()?.reference
    }

    /// The approvals of this paper that still count.
    /// If a later paper of its type has another text, only the approvals that the latest paper also has count.
    pub(crate) fn approvals_in_force(&self, all: &[Self]) -> Vec<Code> {
        let later = all.iter().filter(|it| it.document == self.document && it.id > self.id);
        let later =
            later.sorted_by_key(|it| it.id).map(|it| (&it.details, it.approvals.as_slice()));
        approvals_in_force(&self.details, &self.approvals, &later.collect_vec())
    }

    /// Whether it was added after the decision, so that the panel did not have it.
    pub(crate) fn is_after_decision(&self) -> bool {
        self.details.get(AFTER_DECISION).is_some()
    }

    /// Whether only the readers of legal advice get its file.
    #[must_use]
    pub fn is_privileged(&self) -> bool {
        self.document.as_str() == PRIVILEGED_DOCUMENT
    }

    /// A name for one of its files, without personal data.
    #[must_use]
    pub fn file_name(&self, file: &PaperFile) -> String {
        format!("{}-v{}.{}", self.document, file.version, file.file_type.ending())
    }

    pub fn read_details(&self) -> serde_json::Result<PaperDetails> {
        details::read(&self.details)
    }

    pub fn edit_details(
        &mut self,
        change: impl FnOnce(&mut PaperDetails),
    ) -> serde_json::Result<()> {
        details::edit(&mut self.details, change)
    }

    /// Whether the paper's state allows a change, such as a withdrawal.
    #[must_use]
    pub fn allows(&self, wanted: PaperMove) -> bool {
        let state = match self.withdrawn_on {
            None => PaperState::Received,
            Some(_) => PaperState::Withdrawn,
        };
        state.allows(wanted)
    }
}

/// A digest of these papers that changes with their text, but not with an approval.
/// An approver sends it back to show which text they read.
pub(crate) fn text_version<'a>(papers: impl IntoIterator<Item = &'a Paper>) -> String {
    let parts = papers.into_iter().flat_map(|it| {
        let file = it.file().map(|file| file.sha256);
        let contents = Some(&it.contents).filter(|it| !it.is_empty());
        let saved_at = it.record().map(|_| it.updated_at);
        [
            json!(file),
            json!(it.link()),
            json!(it.reference()),
            json!(it.written_on()),
            json!(contents),
            json!(saved_at),
        ]
        .map(|part| (!part.is_null()).then(|| format!("{} {part}", it.document)))
    });
    let text = parts.flatten().unique().join("\n");
    hex::encode(Sha256::digest(text).split_at(8).0)
}

/// Takes the files, the reference, the link and the ids of other systems out of a paper's details. Returns whether it had any.
pub fn remove_content(details: &mut Value) -> bool {
    let taken = MOVING.map(|name| details.as_object_mut()?.shift_remove(name));
    taken.iter().flatten().any(|value| !value.is_null())
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FileType {
    Pdf,
    Docx,
    Doc,
    Odt,
    Png,
    Jpeg,
    Tiff,
    Text,
}
