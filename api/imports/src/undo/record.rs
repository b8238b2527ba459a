//! A request to undo an import.

use chrono::{DateTime, Utc};
use permanence_store::ids::ImportId;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::record::ImportStatus;

/// A request to undo an import. The audit trail stores it in this JSON format.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportUndo {
    /// The import.
    pub import_id: ImportId,
    /// Status.
    pub status: ImportStatus,
    /// The reason for undoing it.
    pub reason: String,
    /// Detailed progress.
    pub progress: Value,
    /// Result; an empty object until the work has ended.
    pub result: Value,
    /// Reason for the failure.
    pub problem: Option<String>,
    /// The caller who requested it.
    pub created_by: String,
    /// Version, starting at 1.
    pub version: i64,
    /// Time of the request.
    pub created_at: DateTime<Utc>,
    /// Time of the last update by a worker.
    pub updated_at: DateTime<Utc>,
    /// Time of completion.
    pub finished_at: Option<DateTime<Utc>>,
}
