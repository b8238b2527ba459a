//! Requests and responses of redactions.

use chrono::{DateTime, Utc};
use permanence_api_macros::dto;
use uuid::Uuid;

use super::record::{
    Redaction, RedactionPreview, RedactionReason, RedactionScope, RedactionStatus,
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
#[dto(from(redaction: &Redaction, preview: Option<RedactionPreview>))]
pub struct RedactionView {
    /// Id of the redaction.
    pub id: Uuid,
    /// The case. After a disposal it no longer exists. For the scope `person` it is the nil UUID, which has only zeros.
    pub case_id: Uuid,
    /// What it removes.
    #[value(redaction.target.scope())]
    pub scope: RedactionScope,
    /// The record, for the scopes `record`, `earlier_versions` and `person`.
    #[value(redaction.target.record_id().map(Into::into))]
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
    #[value(redaction.removed.deleted_records.try_into().unwrap_or(i64::MAX))]
    pub deleted_count: i64,
    /// Number of records from which it removed a part.
    #[schema(minimum = 0, example = 2)]
    #[value(redaction.removed.edited_records.try_into().unwrap_or(i64::MAX))]
    pub edited_count: i64,
    /// When the last traces left the files of an SQLite database; null until the scheduled jobs run, if they have to do it. On
    /// PostgreSQL it is the time of the approval.
    pub overwritten_at: Option<DateTime<Utc>>,
    /// What an approval would do now. Null in lists, after the decision, and if it can no longer be done.
    #[value(preview)]
    pub preview: Option<RedactionPreview>,
    /// Time of the request.
    pub created_at: DateTime<Utc>,
}
