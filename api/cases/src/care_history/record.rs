//! The care event record.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_store::ids::{CareEventId, CaseId};
use serde::{Deserialize, Serialize};

/// An event in a child's care history. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CareEvent {
    pub id: CareEventId,
    pub case_id: CaseId,
    pub kind: String,
    /// Date of the event, or its first day.
    pub started_on: Option<NaiveDate>,
    pub ended_on: Option<NaiveDate>,
    /// The record itself, in the format of its kind.
    pub details: serde_json::Value,
    /// Source: `api`, the name given by the caller, or the kind of import.
    pub source: String,
    /// The source's key for the record.
    pub source_key: Option<String>,
    /// Date on which the event was withdrawn as incorrect.
    pub withdrawn_on: Option<NaiveDate>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}
