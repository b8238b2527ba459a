//! Requests and responses of redactions.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use uuid::Uuid;

use super::record::{
    Preview, Redaction, RedactionEffect, RedactionReason, RedactionScope, RedactionStatus,
};

/// A request to remove data from one case, or to erase a person.
#[dto(input)]
pub struct RedactionCreate {
    /// Id of the case. Required for every scope but `person`.
    pub case_id: Option<Uuid>,
    /// What to remove.
    pub scope: RedactionScope,
    /// For the scope `text`: the words, exactly as they were entered.
    #[rule(len(3, 20000))]
    #[schema(example = "Her aunt spoke of the move.")]
    pub text: Option<String>,
    /// For the scopes `record` and `earlier_versions`: the id of the record, as in the history. For `person`: the id of the person.
    pub record_id: Option<Uuid>,
    /// The name of a fact, instead of `recordId`.
    #[rule(len(1, 200))]
    #[schema(example = "planContested")]
    pub fact: Option<String>,
    /// Why it is removed. `retention_ended` is only for the scopes `case` and `person`.
    pub reason: RedactionReason,
}

/// The decision on a redaction.
#[dto(input)]
pub struct RedactionDecision {
    /// `approved` removes the data for good; `rejected` removes nothing.
    pub status: RedactionVerdict,
}

/// A decision on a redaction.
#[dto(code)]
pub enum RedactionVerdict {
    /// Remove the data.
    Approved,
    /// Keep the data.
    Rejected,
}

/// A request to remove data; once approved, an entry of the destruction log.
#[dto]
pub struct RedactionView {
    /// Id of the redaction.
    pub id: Uuid,
    /// The case. After a disposal it no longer exists. For the scope `person` it is the nil UUID, which has only zeros.
    pub case_id: Uuid,
    /// What it removes.
    pub scope: RedactionScope,
    /// The record, for the scopes `record`, `earlier_versions` and `person`.
    pub record_id: Option<Uuid>,
    /// Why the data is removed.
    pub reason: RedactionReason,
    /// Status.
    pub status: RedactionStatus,
    /// Who asked for it, by the `sub` claim of their token.
    #[rule(len(1, 255))]
    #[schema(example = "dpo-12")]
    pub requested_by: String,
    /// Who approved or rejected it.
    #[rule(len(1, 255))]
    #[schema(example = "hos-3")]
    pub decided_by: Option<String>,
    /// Time of that decision.
    pub decided_at: Option<DateTime<Utc>>,
    /// Number of records that it deleted.
    #[schema(minimum = 0, example = 1)]
    pub deleted_count: i64,
    /// Number of records from which it removed a part.
    #[schema(minimum = 0, example = 2)]
    pub edited_count: i64,
    /// When the last traces left the files of an SQLite database; null until the next daily work if that has to do it. On
    /// PostgreSQL it is the time of the approval.
    pub overwritten_at: Option<DateTime<Utc>>,
    /// What an approval would do now. Null in lists, after the decision, and if it can no longer be done.
    pub preview: Option<RedactionPreview>,
    /// Time of the request.
    pub created_at: DateTime<Utc>,
}

/// What a pending redaction would do.
#[dto]
pub struct RedactionPreview {
    /// The council's reference for the case, or the name of the person.
    #[rule(len(1, 200))]
    #[schema(example = "CH-1042")]
    pub reference: String,
    /// The last day on which the law or the council requires the case; null if it is kept without end, and for a person.
    #[schema(example = "2092-05-04")]
    pub retain_until: Option<NaiveDate>,
    /// The text to remove.
    #[rule(len(3, 20000))]
    #[schema(example = "Her aunt spoke of the move.")]
    pub text: Option<String>,
    /// The records that would change.
    #[rule(items(0, 100000))]
    pub records: Vec<RedactedRecord>,
    /// Where a removed text, or the name of a disposed child, would stay: in another spelling, in another record that has it
    /// too, or with another child. Each needs a redaction of its own.
    #[rule(items(0, 100000))]
    pub remaining: Vec<RemainingText>,
}

/// A record that a redaction changes.
#[dto]
pub struct RedactedRecord {
    /// Kind of record, as in the history.
    #[rule(len(1, 80))]
    #[schema(example = "care_event")]
    pub kind: String,
    /// Id of the record.
    pub id: Uuid,
    /// What happens to it.
    pub effect: RedactionEffect,
}

/// A member of a record, or of its history, that a redaction leaves.
#[dto]
pub struct RemainingText {
    /// Kind of record, as in the history.
    #[rule(len(1, 80))]
    #[schema(example = "decision")]
    pub kind: String,
    /// Id of the record.
    pub id: Uuid,
    /// The case, if it is another one.
    pub case_id: Option<Uuid>,
    /// The member, with dots between the names.
    #[rule(len(0, 2000))]
    #[schema(example = "rationale")]
    pub member: String,
}

impl RedactionView {
    pub(super) fn new(redaction: Redaction, preview: Option<Preview>) -> Self {
        let count = |count: usize| i64::try_from(count).unwrap_or(i64::MAX);
        Self {
            id: redaction.id.into(),
            case_id: redaction.case_id.into(),
            scope: redaction.target.scope(),
            record_id: redaction.target.record_id().map(Into::into),
            reason: redaction.reason,
            status: redaction.status,
            requested_by: redaction.requested_by,
            decided_by: redaction.decided_by,
            decided_at: redaction.decided_at,
            deleted_count: count(redaction.removed.deleted_records),
            edited_count: count(redaction.removed.edited_records),
            overwritten_at: redaction.overwritten_at,
            preview: preview.map(|preview| RedactionPreview::new(preview, redaction.text)),
            created_at: redaction.created_at,
        }
    }
}

impl RedactionPreview {
    fn new(preview: Preview, text: Option<String>) -> Self {
        let records = preview.records.into_iter();
        let records =
            records.map(|it| RedactedRecord { kind: it.kind, id: it.id.into(), effect: it.effect });
        let remaining = preview.remaining.into_iter().map(|it| RemainingText {
            kind: it.kind,
            id: it.id.into(),
            case_id: it.case_id.map(Into::into),
            member: it.member,
        });
        Self {
            reference: preview.reference,
            retain_until: preview.retain_until,
            text,
            records: records.collect(),
            remaining: remaining.collect(),
        }
    }
}
