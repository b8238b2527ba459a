//! A booking's checklist of papers, with the form of each.

use chrono::{DateTime, Utc};
use permanence_api_macros::dto;
use permanence_core::contract::Papers;
use permanence_http::fixed_fields;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Map, Value};

use super::judgement::ChecklistEntry;
use super::service::AssessedItem;

/// A paper on the checklist.
#[dto(from(entry: &ChecklistEntry, judged: &AssessedItem))]
pub struct ChecklistEntryView {
    /// Code of the paper; alternatives are joined by `|`.
    #[rule(len(1, 200))]
    #[schema(example = "child_chronology")]
    pub document: String,
    /// Status of the paper.
    #[value(if entry.received_at.is_some() { PaperStatus::Received } else { PaperStatus::Missing })]
    pub status: PaperStatus,
    /// Whether the paper is required.
    pub required: bool,
    /// Time of receipt.
    pub received_at: Option<DateTime<Utc>>,
    /// Whether the paper was received after the deadline.
    pub late: bool,
    /// Roles that approved the paper.
    #[rule(items(0, 50))]
    #[schema(example = json!(["team_manager"]))]
    pub approvals: Vec<String>,
    /// The post whose approval a paper that was received still needs; absent if there is none. Its holder has the task `approve_paper`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(len(1, 80))]
    #[schema(example = "team_manager")]
    #[value(awaits(entry, judged))]
    pub awaits: Option<String>,
    /// Where a paper that was received is kept: `paper`, `paper_of_sibling`, or the kind of record that counts as it, such as
    /// `form` or `exception_report`. The pack prints all of them.
    #[rule(len(1, 80))]
    #[schema(example = "paper")]
    #[value(kept_as(entry, judged))]
    pub kept_as: Option<String>,
    /// JSON Schema (2020-12) of the body of `submitPaperwork`, with the approvals and contents that the policy asks of this paper.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>, example = json!({"type": "object", "required": ["document"]}))]
    #[value(None)]
    pub schema: Option<Value>,
    /// Whether the entry needs nothing more. A paper that was received does not count while it `awaits` an approval, is too old, or lacks a part.
    #[value(entry.received_at.is_some() && awaits(entry, judged).is_none() && !judged.judgement.missing_papers.iter().flatten().any(|it| *it == entry.document))]
    pub counts: bool,
    /// Version of the text of a paper that `awaits` an approval. Send it with the approval, so that a paper that has changed in
    /// the meantime is not approved.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(len(1, 80))]
    #[schema(example = "9f86d081884c7d65")]
    #[value(awaits(entry, judged).map(|_| judged.judgement.text_version([&entry.document])))]
    pub text_version: Option<String>,
}

/// Status of a paper.
#[dto(code)]
pub enum PaperStatus {
    /// The paper was received.
    Received,
    /// The paper was not received.
    Missing,
}

fn awaits(entry: &ChecklistEntry, judged: &AssessedItem) -> Option<String> {
    let mut all = judged.judgement.awaited_approvals.iter();
    all.find(|(paper, _)| Papers::serves(paper, &entry.document)).map(|(_, post)| post.to_string())
}

/// Where the latest paper for an entry of the checklist is kept.
fn kept_as(entry: &ChecklistEntry, judged: &AssessedItem) -> Option<String> {
    let mut papers = judged.judgement.papers().iter();
    let paper = papers.rfind(|paper| Papers::serves(&paper.document, &entry.document))?;
    Some(match paper.record() {
        Some(kind) => serde_json::json!(kind).as_str().unwrap_or_default().to_owned(),
        None if paper.booking_id == judged.item.booking.id => "paper".to_owned(),
        None => "paper_of_sibling".to_owned(),
    })
}

/// The form of each entry of the checklist.
pub(super) fn paper_forms(
    context: &CouncilContext,
    AssessedItem { item, judgement }: &AssessedItem,
) -> Result<Map<String, Value>, ServiceError> {
    if judgement.checklist.is_empty() {
        return Ok(Map::new());
    }
    let (policy, question) = (item.edition(context)?, &judgement.question);
    let entries = judgement.checklist.iter().map(|it| &it.document);
    let mut forms = Papers::schemas(policy, question, &judgement.paperwork, entries.clone());
    forms.iter_mut().for_each(fixed_fields::mark);
    Ok(entries.map(ToString::to_string).zip(forms).collect())
}
