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

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportFile {
    pub name: String,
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
    pub id: ImportId,
    /// The main source, as the request states it.
    pub kind: String,
    pub status: ImportStatus,
    /// Whether only the report is stored.
    pub dry_run: bool,
    /// Hash over all files.
    pub content_hash: String,
    pub files: Vec<ImportFile>,
    pub progress: Value,
    /// Result; an empty object until the import has ended.
    pub result: Value,
    pub problem: Option<String>,
    pub created_by: String,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    /// Time of the last update by a worker.
    pub updated_at: DateTime<Utc>,
    pub finished_at: Option<DateTime<Utc>>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ImportIssue {
    /// Position in the report.
    pub seq: i64,
    pub file: Option<String>,
    /// Row number; the header is row 1.
    pub line: Option<i64>,
    /// Column name.
    pub field: Option<String>,
    pub rule: String,
    pub severity: String,
    pub action: String,
    pub message: String,
    pub case_id: Option<CaseId>,
    /// The reference of a child who was refused and has no case.
    pub reference: Option<String>,
}

impl ImportIssue {
    /// Whether a row or a child was not used because of an error.
    pub(crate) fn is_refusal(&self) -> bool {
        self.severity == "error"
            && ["row_not_used", "child_not_used"].contains(&self.action.as_str())
    }
}

/// Filters for issues; an empty filter matches all.
#[derive(Debug, Clone, Default)]
pub struct IssueFilter {
    pub severity: Vec<String>,
    pub rule: Vec<String>,
    /// Issues about these cases are left out.
    pub hidden: Vec<CaseId>,
}

/// An entry of the queue, which a worker can start or resume.
#[derive(Debug, Clone, PartialEq)]
pub enum ImportTask {
    Import(Import),
    Undo(ImportUndo),
}

impl ImportTask {
    pub fn import_id(&self) -> ImportId {
        match self {
            Self::Import(import) => import.id,
            Self::Undo(undo) => undo.import_id,
        }
    }
}
