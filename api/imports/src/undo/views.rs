//! A request to undo an import, as the API returns it inside that import.

use chrono::{DateTime, Utc};
use permanence_api_macros::dto;
use permanence_http::problem::Problem;
use serde::Deserialize as _;

use super::record::{ImportUndo, UndoProgress, UndoResult};
use super::work::FAILED;
use crate::record::ImportStatus;

/// A request to undo an import, with its progress and result.
#[dto(from(undo: &ImportUndo, progress: &UndoProgress, result: &UndoResult))]
pub struct ImportUndoView {
    /// Status.
    pub status: ImportStatus,
    /// The reason.
    #[rule(len(1, 2000))]
    #[schema(example = "The files belong to another council.")]
    pub reason: String,
    /// Number of cases changed by the import; 0 until they are counted.
    #[rule(range(0, 10000000))]
    #[schema(example = 1)]
    #[value(progress.cases)]
    pub cases: u32,
    /// Number of cases processed.
    #[rule(range(0, 10000000))]
    #[schema(example = 1)]
    #[value(progress.cases_done)]
    pub cases_done: u32,
    /// Cases created by the import and now closed.
    #[rule(range(0, 10000000))]
    #[schema(example = 1)]
    #[value(result.cases_closed)]
    pub cases_closed: u32,
    /// Cases that the import changed, closed or reopened, now restored to their earlier state.
    #[rule(range(0, 10000000))]
    #[schema(example = 0)]
    #[value(result.cases_restored)]
    pub cases_restored: u32,
    /// Care events created by the import and now withdrawn.
    #[rule(range(0, 100000000))]
    #[schema(example = 1)]
    #[value(result.events_withdrawn)]
    pub events_withdrawn: u32,
    /// Care events that the import changed or withdrew, now restored to their earlier state.
    #[rule(range(0, 100000000))]
    #[schema(example = 0)]
    #[value(result.events_restored)]
    pub events_restored: u32,
    /// Facts, decisions and tasks that the council's own tables created, now withdrawn, and people, who now count as having left.
    #[rule(range(0, 100000000))]
    #[schema(example = 0)]
    #[value(result.records_withdrawn)]
    pub records_withdrawn: u32,
    /// Such records that the import changed, now restored to their earlier state.
    #[rule(range(0, 100000000))]
    #[schema(example = 0)]
    #[value(result.records_restored)]
    pub records_restored: u32,
    /// Reason for the failure.
    #[rule(len(1, 2000))]
    #[schema(example = json!(FAILED))]
    pub problem: Option<String>,
    /// Time of the request.
    pub created_at: DateTime<Utc>,
    /// Time of completion.
    pub finished_at: Option<DateTime<Utc>>,
}

impl TryFrom<&ImportUndo> for ImportUndoView {
    type Error = Problem;

    fn try_from(undo: &ImportUndo) -> Result<Self, Problem> {
        let progress = UndoProgress::deserialize(&undo.progress).map_err(Problem::internal)?;
        let result = UndoResult::deserialize(&undo.result).map_err(Problem::internal)?;
        Ok(Self::new(undo, &progress, &result))
    }
}
