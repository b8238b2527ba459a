//! Papers as the API returns them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::record::Case;
use permanence_core::life_cycle::PaperMove;
use permanence_http::values::texts;
use permanence_http::{ETag, Operations};
use permanence_service::external::record::{ExternalRef, refs_in};
use permanence_service::rights::Right;
use uuid::Uuid;

use super::record::{FileType, Paper, PaperFile, Unreadable};
use super::service::changeable;
use crate::bookings::record::Booking;
use crate::posts::record::notes_in;
use crate::posts::views::OnBehalfView;

/// A paper that was received for a booking.
#[dto]
pub struct PaperView {
    /// Unique id.
    pub id: Uuid,
    /// Type of document.
    #[rule(len(1, 80))]
    #[schema(example = "child_chronology")]
    pub document: String,
    /// Time of receipt.
    pub received_at: DateTime<Utc>,
    /// Role that submitted the paper.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub submitted_by: Option<String>,
    /// Roles that approved the paper.
    #[rule(items(0, 20))]
    #[schema(example = json!(["team_manager"]))]
    pub approvals: Vec<String>,
    /// The approvals that were recorded by a user who does not hold the post.
    #[rule(items(0, 20))]
    #[schema(example = json!([]))]
    pub on_behalf: Vec<OnBehalfView>,
    /// Contents that the council's policy asks for, as codes.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    pub contents: Vec<String>,
    /// Reference of the document in the council's own system.
    #[rule(len(1, 200))]
    #[schema(example = "doc-88121")]
    pub reference: Option<String>,
    /// Ids of the document in other systems.
    #[rule(items(0, 1000))]
    pub external_refs: Vec<ExternalRef>,
    /// Version, to send as `If-Match` when withdrawing the paper.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["withdrawPaper"]))]
    pub operations: Operations,
    /// Address of the document in the council's document store.
    #[rule(len(9, 2000))]
    #[schema(example = "https://documents.example.org/88121")]
    pub link: Option<String>,
    /// Versions of its file, oldest first; empty if it has none.
    #[rule(items(0, 100))]
    pub files: Vec<PaperFileView>,
    /// The paper's own date, if it was given.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "2026-02-20")]
    pub written_on: Option<NaiveDate>,
    /// Whether it was added after the decision, so that the panel did not have it.
    pub after_decision: bool,
    /// Whether the pack prints it: its latest file is a PDF file that can be read, or it is a record such as a form.
    pub in_pack: bool,
    /// Why the pack does not print its latest file, in a few words for the user; absent if it does, or there is no file.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(len(1, 100))]
    #[schema(example = "not a PDF file")]
    pub why_not_in_pack: Option<String>,
}

/// One version of the file of a paper.
#[dto(from(file: PaperFile))]
pub struct PaperFileView {
    /// Number of the version.
    #[schema(minimum = 1, example = 1)]
    pub version: u32,
    /// Media type, as found in the content.
    #[rule(len(1, 100))]
    #[schema(example = "application/pdf")]
    #[value(file.file_type.media_type().into())]
    pub media_type: String,
    /// Size in bytes.
    #[schema(minimum = 1, example = 48213)]
    pub size: u64,
    /// SHA-256 digest of the content, in hexadecimal.
    #[rule(len(64, 64))]
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08")]
    pub sha256: String,
    /// Time of the upload.
    pub uploaded_at: DateTime<Utc>,
}

impl PaperView {
    pub(crate) fn about(mut self, case: &Case) -> Self {
        self.operations = self.operations.on(Some(case));
        self
    }

    pub(crate) fn new(paper: &Paper, booking: &Booking) -> Self {
        let is_current = paper.allows(PaperMove::Withdraw);
        let details = paper.read_details().unwrap_or_default();
        let to_read = if paper.is_privileged() { Right::PrivilegedRead } else { Right::PanelRead };
        Self {
            id: paper.id.into(),
            document: paper.document.to_string(),
            received_at: paper.received_at,
            submitted_by: paper.submitted_by.clone(),
            approvals: texts(&paper.approvals),
            on_behalf: OnBehalfView::all(&notes_in(&paper.details)),
            contents: texts(&paper.contents),
            reference: details.reference,
            written_on: details.written_on,
            external_refs: refs_in(&paper.details),
            etag: ETag::version(paper.version).as_str().to_owned(),
            operations: Operations::of([
                ("withdrawPaper", Right::PanelBook, is_current),
                (
                    "uploadPaperFile",
                    Right::PanelBook,
                    is_current && changeable(paper, booking).is_ok(),
                ),
                ("downloadPaperFile", to_read, is_current && !details.files.is_empty()),
            ])
            .of_case(paper.case_id),
            link: details.link,
            in_pack: paper.record().is_some()
                || details.files.last().is_some_and(|it| why_not_in_pack(it).is_none()),
            why_not_in_pack: details.files.last().and_then(why_not_in_pack).map(String::from),
            after_decision: paper.is_after_decision(),
            files: details.files.into_iter().map(PaperFileView::from).collect(),
        }
    }
}

fn why_not_in_pack(file: &PaperFile) -> Option<&'static str> {
    match file.unreadable {
        Some(Unreadable::Encrypted) => Some("it needs a password"),
        Some(Unreadable::Damaged) => Some("its pages cannot be read"),
        Some(Unreadable::TooLarge) => Some("too large or too complex"),
        None => (file.file_type != FileType::Pdf).then_some("not a PDF file"),
    }
}
