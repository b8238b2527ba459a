//! Undoing an import. Permission: `imports.write`.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::{Accepted, Json, Path, Reply, Routes};

use super::service;
use crate::routes::{ImportPath, location};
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
    let found = service::undo(who.services(), &caller, id, body.0.reason).await?;
    let view = ImportView::of(&found.import, found.undo.as_ref())?;
    Ok(Accepted::new(view, location(&caller, &found.import), 1))
}
