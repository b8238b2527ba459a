//! The record of a redaction, and its preview.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_service::audit::kinds::REDACTION;
use permanence_service::{Audited, Subject};
use permanence_store::ids::{AnyId, CaseId, RedactionId};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// What a redaction removes.
#[dto(code)]
pub enum RedactionScope {
    /// A text, wherever it is in the records of the case.
    Text,
    /// One record with its history, its files and the records that belong to it.
    Record,
    /// The values that one record had in its earlier versions, and no longer has.
    EarlierVersions,
    /// The whole case: this is its disposal.
    Case,
    /// A member of staff, a carer or another person whom no other record names.
    Person,
}

/// Why data is removed. It is a code, because the destruction log outlives the case.
#[dto(code)]
pub enum RedactionReason {
    /// It is about another child, or about a child of another council.
    WrongChild,
    /// It is untrue, or should never have been recorded.
    EnteredInError,
    /// A court, the Information Commissioner or a right to erasure requires it.
    LegalObligation,
    /// The time for which the case had to be kept has ended.
    RetentionEnded,
}

/// Status of a redaction.
#[dto(code)]
pub enum RedactionStatus {
    /// It waits for a second person.
    Pending,
    /// A second person approved it, and the data is removed.
    Approved,
    /// It was rejected, and nothing is removed.
    Rejected,
}

/// A request to remove data. The audit log stores its JSON form, which has no text of a child.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Redaction {
    pub id: RedactionId,
    /// The case, or the nil id in the redaction of a person.
    pub case_id: CaseId,
    pub target: Target,
    /// The text to remove, until the request is decided.
    #[serde(skip)]
    pub text: Option<String>,
    /// Keyed digests of the removed data.
    /// They find it again in a restored database, and recognise it if an import or a sync sends it again.
    #[serde(skip)]
    pub fingerprint: Option<String>,
    pub reason: RedactionReason,
    pub status: RedactionStatus,
    pub requested_by: String,
    pub decided_by: Option<String>,
    pub decided_at: Option<DateTime<Utc>>,
    pub removed: Removed,
    /// When the deleted data was overwritten in the database's files. Setting it creates no new version.
    #[serde(skip)]
    pub overwritten_at: Option<DateTime<Utc>>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

impl Redaction {
    /// Records the decision. Takes the text to remove out of the request, and returns it.
    pub(super) fn decide(
        &mut self,
        status: RedactionStatus,
        by: &str,
        at: DateTime<Utc>,
    ) -> Option<String> {
        self.status = status;
        self.decided_by = Some(by.to_owned());
        self.decided_at = Some(at);
        self.text.take()
    }

    /// The cases that an approved redaction covered.
    pub(super) fn cases(&self) -> Vec<CaseId> {
        [self.case_id].into_iter().chain(self.removed.duplicate_ids.clone()).collect()
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "scope", rename_all = "snake_case", rename_all_fields = "camelCase")]
pub enum Target {
    Text,
    Record { record_id: AnyId },
    EarlierVersions { record_id: AnyId, before_version: i64 },
    Case,
    Person { record_id: AnyId },
}

impl Target {
    #[must_use]
    pub fn scope(self) -> RedactionScope {
        match self {
            Self::Text => RedactionScope::Text,
            Self::Record { .. } => RedactionScope::Record,
            Self::EarlierVersions { .. } => RedactionScope::EarlierVersions,
            Self::Case => RedactionScope::Case,
            Self::Person { .. } => RedactionScope::Person,
        }
    }

    pub(super) fn person(self) -> Option<AnyId> {
        self.record_id().filter(|_| self.scope() == RedactionScope::Person)
    }

    #[must_use]
    pub fn record_id(self) -> Option<AnyId> {
        match self {
            Self::Record { record_id }
            | Self::Person { record_id }
            | Self::EarlierVersions { record_id, .. } => Some(record_id),
            Self::Text | Self::Case => None,
        }
    }
}

/// What an approved redaction did.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Removed {
    /// The merged duplicates of the case, which the redaction covered too.
    pub duplicate_ids: Vec<CaseId>,
    pub deleted_records: usize,
    pub edited_records: usize,
    /// The position of the oldest audit event that had the data. A backup from before that event does not have the data.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first_position: Option<i64>,
    /// The papers of other children from which the data had come.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub wrong_papers: Vec<AnyId>,
}

/// Filters for redactions; an empty one matches all.
#[derive(Debug, Clone, Default)]
pub struct RedactionFilter {
    pub status: Option<RedactionStatus>,
    pub cases: Vec<CaseId>,
    /// Redactions of these cases are left out.
    pub hidden: Vec<CaseId>,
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
    /// The siblings who keep a joint discussion of a disposed child. Their staff then read it, even if that child was restricted.
    #[rule(items(0, 1000))]
    pub discussion_left_to: Vec<Uuid>,
}

/// What happens to a record.
#[dto(code)]
pub enum RedactionEffect {
    /// The record and its history are deleted.
    Deleted,
    /// A part of the record is removed, also from its history.
    Edited,
    /// Only its history has the data.
    HistoryEdited,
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

/// A field of a record, or of its history, that a redaction leaves.
#[dto]
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct RemainingText {
    /// Kind of record, as in the history.
    #[rule(len(1, 80))]
    #[schema(example = "decision")]
    pub kind: String,
    /// Id of the record.
    pub id: Uuid,
    /// The case, if it is another one.
    pub case_id: Option<Uuid>,
    /// The field, with dots between the names.
    #[rule(len(0, 2000))]
    #[schema(example = "rationale")]
    pub member: String,
}

impl Audited for Redaction {
    fn subject(&self) -> Subject {
        let case_id = Some(self.case_id).filter(|id| !id.as_uuid().is_nil());
        Subject { kind: REDACTION.name, id: self.id.untyped(), version: self.version, case_id }
    }
}
