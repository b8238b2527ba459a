//! Audit events, their filters and the head of a hash chain.

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;

use crate::ids::{AnyId, AuditEventId, CaseId, ImportId};

/// The caller who triggered an event, with their role.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Actor {
    /// The caller's id at the token issuer; `job:` and the name for a job.
    pub id: String,
    /// The role that permitted the action.
    pub role: Option<String>,
}

#[derive(Debug, Clone)]
pub struct Event {
    pub council: CouncilCode,
    pub occurred_at: DateTime<Utc>,
    pub actor: Actor,
    pub operation: String,
    /// Type of the record, such as `case` or `booking`.
    pub subject_kind: &'static str,
    pub subject_id: Option<AnyId>,
    /// Version of the record after the event.
    pub subject_version: Option<i64>,
    pub case_id: Option<CaseId>,
    /// The complete record after the event; `None` for reads.
    pub after_document: Option<serde_json::Value>,
    pub why: Option<String>,
    pub request_id: Option<String>,
}

/// Changes made to the records of one case at the same time: one event for each record, stored in one row.
#[derive(Debug, Clone)]
pub struct CaseChanges {
    pub council: CouncilCode,
    pub occurred_at: DateTime<Utc>,
    pub actor: Actor,
    pub operation: String,
    pub case_id: CaseId,
    pub why: Option<String>,
    pub request_id: Option<String>,
    pub import_id: Option<ImportId>,
    /// The changed records; at least one.
    pub records: Vec<ChangedRecord>,
}

#[derive(Debug, Clone)]
pub struct ChangedRecord {
    /// Type of the record, such as `case` or `care_event`.
    pub kind: &'static str,
    pub id: AnyId,
    /// Its version after the change.
    pub version: i64,
    /// The record as JSON. Its members `id` and `version` equal the fields above.
    pub document: String,
}

/// An event in its hash chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AuditEvent {
    /// Position in the chain, starting at 1.
    pub seq: i64,
    pub id: AuditEventId,
    pub occurred_at: DateTime<Utc>,
    pub actor: Actor,
    pub operation: String,
    pub subject_kind: String,
    pub subject_id: Option<AnyId>,
    /// Version of the record after the event.
    pub subject_version: Option<i64>,
    pub case_id: Option<CaseId>,
    pub document: Option<String>,
    pub why: Option<String>,
    pub request_id: Option<String>,
    /// Hash over the event and the previous hash.
    pub hash: Vec<u8>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AuditHead {
    pub seq: i64,
    pub hash: Vec<u8>,
}

/// A change to a record of a case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CaseEvent {
    pub import_id: Option<ImportId>,
    pub event: AuditEvent,
}

/// Filters for events; an unset filter matches all.
#[derive(Debug, Clone, Default)]
pub struct AuditFilter {
    pub subject: Option<(String, AnyId)>,
    pub refused_only: bool,
    pub case_id: Option<CaseId>,
    pub actor: Option<String>,
    pub operations: Vec<String>,
    /// Exclude reads: only events with a document.
    pub changes_only: bool,
    /// Earliest time, inclusive.
    pub from: Option<DateTime<Utc>>,
    /// Latest time, exclusive.
    pub until: Option<DateTime<Utc>>,
}

/// Result of verifying a section of the chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CheckedStretch {
    /// The last valid event.
    pub good_until: AuditHead,
    /// Position of the first invalid event, if there is one.
    pub broken_at: Option<i64>,
    pub reached_end: bool,
    /// Number of positions that recoveries have left out.
    pub skipped: i64,
    /// Number of valid events whose content a redaction has changed.
    pub redacted: i64,
}

impl AuditEvent {
    /// Whether the case is restricted after this event; `None` unless the event changed that.
    #[must_use]
    pub fn restriction(&self) -> Option<bool> {
        let is_change = self.operation == "setCaseRestriction" && self.subject_kind == "case";
        let document = self.document.as_ref().filter(|_| is_change)?;
        serde_json::from_str::<serde_json::Value>(document).ok()?.get("restricted")?.as_bool()
    }
}
