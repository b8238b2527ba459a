//! A request to undo an import, with its progress and result.

use chrono::{DateTime, Utc};
use permanence_store::ids::ImportId;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::record::ImportStatus;

/// A request to undo an import. The audit trail stores it in this JSON format.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportUndo {
    pub import_id: ImportId,
    pub status: ImportStatus,
    pub reason: String,
    pub progress: Value,
    /// Result; an empty object until the work has ended.
    pub result: Value,
    pub problem: Option<String>,
    pub created_by: String,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    /// Time of the last update by a worker.
    pub updated_at: DateTime<Utc>,
    pub finished_at: Option<DateTime<Utc>>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct UndoProgress {
    /// Number of cases changed by the import; 0 until they are counted.
    pub cases: u32,
    pub cases_done: u32,
    /// Position in the audit trail of the last processed case.
    pub(crate) after: i64,
    pub(crate) restored: UndoResult,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct UndoResult {
    /// Cases created by the import and now closed.
    pub cases_closed: u32,
    /// Cases that the import changed, closed or reopened, now restored to their earlier state.
    pub cases_restored: u32,
    /// Care events created by the import and now withdrawn.
    pub events_withdrawn: u32,
    /// Care events that the import changed or withdrew, now restored to their earlier state.
    pub events_restored: u32,
    /// Records that plain tables created and the undo has withdrawn. People count here when they are marked as having left.
    pub records_withdrawn: u32,
    /// Records that plain tables changed, now restored to their earlier state.
    pub records_restored: u32,
}
