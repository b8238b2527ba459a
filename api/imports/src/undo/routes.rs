//! Undoing an import. Permission: `imports.write`.

use chrono::{DateTime, Utc};
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;
use permanence_http::{Accepted, Json, Path, Reply, Routes};
use serde::Deserialize as _;

use super::record::ImportUndo;
use super::work::FAILED;
use crate::record::ImportStatus;
use crate::routes::{ImportPath, location};
use crate::service as imports;
use crate::service::{UndoProgress, UndoResult};
use crate::views::ImportView;

pub fn configure(routes: &mut Routes) {
    routes.add(undo_import);
}

/// A request to undo an import.
#[dto(input)]
pub struct ImportUndoCreate {
    /// Reason for undoing the import. The history stores it with every record that changes.
    #[rule(len(1, 2000))]
    #[schema(example = "The files belong to another council.")]
    pub reason: String,
}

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

/// Undo an import
///
/// Reverts the import: cases that it created are closed, its care events are withdrawn, its tasks are cancelled, and staff whom
/// it created are marked as having left. All other changes are reverted. Nothing is deleted: the history keeps the import and the
/// reason for undoing it. The response is immediate; poll its `Location` until `undo.status` is `succeeded` or `failed`.
/// Repeating the request has no effect, except after a failure: then the work resumes where it stopped.
///
/// If a case that the import created was merged, undo the merge first. A 409 lists the later changes that depend on the import,
/// and has one of these codes:
///
/// - `later_import`: undo the later import first.
/// - `later_change`: change the edited record back first.
/// - `later_record`: a case that the import created now has a booking, a decision or another record.
/// - `redacted`: a redaction has removed the values that the undo would restore.
#[op(post "/v1/councils/{council}/imports/{importId}/undo", tag = "Integration", also(409))]
async fn undo_import(
    who: Authz<scope::ImportsWrite>,
    path: Path<ImportPath>,
    body: Json<ImportUndoCreate>,
) -> Reply<Accepted<ImportView>> {
    let caller = who.caller();
    let id = path.import_id.into();
    let followed = imports::undo(who.services(), &caller, id, body.0.reason).await?;
    let view = ImportView::of(&followed.import, followed.undo.as_ref())?;
    Ok(Accepted::new(view, location(&caller, &followed.import), 1))
}
