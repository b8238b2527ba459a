//! An import, its files and the issues of its report.

use chrono::{DateTime, Utc};
use permanence_api_macros::dto;
use permanence_store::ids::{CaseId, ImportId};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::undo::record::ImportUndo;

/// Status of an import.
#[dto(code)]
pub enum ImportStatus {
    /// Waiting in the queue.
    Queued,
    /// In progress.
    Running,
    /// Completed.
    Succeeded,
    /// Stopped by an error.
    Failed,
}

/// A file of an import.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportFile {
    /// File name.
    pub name: String,
    /// Size in bytes.
    pub bytes: u64,
    /// Collection year stated in the request, by its first calendar year.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub collection_year: Option<i32>,
    /// Content in base64; only in unfinished imports recorded by an earlier version of the program.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub content: Option<String>,
}

/// An import. The audit trail stores it in this JSON format, without the content of files.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Import {
    /// Id.
    pub id: ImportId,
    /// Kind of data: `ssda903`.
    pub kind: String,
    /// Status.
    pub status: ImportStatus,
    /// Whether only the report is stored.
    pub dry_run: bool,
    /// Hash over all files.
    pub content_hash: String,
    /// The files.
    pub files: Vec<ImportFile>,
    /// Detailed progress.
    pub progress: Value,
    /// Result; an empty object until the import has ended.
    pub result: Value,
    /// Reason for the failure.
    pub problem: Option<String>,
    /// The caller who created it.
    pub created_by: String,
    /// Version, starting at 1.
    pub version: i64,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last update by a worker.
    pub updated_at: DateTime<Utc>,
    /// Time of completion.
    pub finished_at: Option<DateTime<Utc>>,
}

/// An issue in the report of an import.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImportIssue {
    /// Position in the report.
    pub seq: i64,
    /// File name.
    pub file: Option<String>,
    /// Row number; the header is row 1.
    pub line: Option<i64>,
    /// Column name.
    pub field: Option<String>,
    /// The rule that was violated.
    pub rule: String,
    /// Severity.
    pub severity: String,
    /// The action taken.
    pub action: String,
    /// Description of the problem, as a sentence.
    pub message: String,
    /// The related case.
    pub case_id: Option<CaseId>,
}

/// Filters for issues; an empty filter matches all.
#[derive(Debug, Clone, Default)]
pub struct IssueFilter {
    /// Only these severities.
    pub severity: Vec<String>,
    /// Only these rules.
    pub rule: Vec<String>,
    /// Not those about these cases.
    pub hidden: Vec<CaseId>,
}

/// A task that a worker can start or resume.
#[derive(Debug, Clone, PartialEq)]
pub enum ImportTask {
    /// An import.
    Import(Import),
    /// A request to undo an import.
    Undo(ImportUndo),
}

impl ImportTask {
    /// The import that it concerns.
    pub fn import_id(&self) -> ImportId {
        match self {
            Self::Import(import) => import.id,
            Self::Undo(undo) => undo.import_id,
        }
    }
}
