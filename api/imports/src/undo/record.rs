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
