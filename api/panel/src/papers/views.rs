//! Papers as the API returns them.

use chrono::{DateTime, Utc};
use permanence_api_macros::dto;
use permanence_core::life_cycle::PaperMove;
use permanence_http::values::texts;
use permanence_http::{ETag, Operations};
use permanence_service::external::record::{ExternalRef, refs_in};
use permanence_service::rights::Right;
use uuid::Uuid;

use super::record::Paper;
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
}

impl From<&Paper> for PaperView {
    fn from(paper: &Paper) -> Self {
        let can_withdraw = paper.allows(PaperMove::Withdraw);
        Self {
            id: paper.id.into(),
            document: paper.document.to_string(),
            received_at: paper.received_at,
            submitted_by: paper.submitted_by.clone(),
            approvals: texts(&paper.approvals),
            on_behalf: OnBehalfView::all_in(&paper.details),
            contents: texts(&paper.contents),
            reference: paper.read_details().ok().and_then(|details| details.reference),
            external_refs: refs_in(&paper.details),
            etag: ETag::version(paper.version).as_str().to_owned(),
            operations: Operations::of([("withdrawPaper", Right::PanelBook, can_withdraw)]),
        }
    }
}
