//! Requests to undo an import, with their progress and result.
//!
//! Table `import_undos`, at most one row for each import.
//! The changes made by an import are in the audit trail, row by row in chronological order.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::ImportId;
use permanence_store::schema::import_undos;
use permanence_store::{Conn, StoreError, load, row};

use super::record::ImportUndo;

row! {
    ImportUndo in import_undos {
        key { import_id }
        fields {
            status, reason, progress, result, problem, created_by, version, created_at, updated_at,
            finished_at,
        }
    }
    create import_undo_create_in_txn;
    get import_undo_get(ImportId);
    update import_undo_update_in_txn;
}

/// The requests for these imports, in no particular order.
pub async fn import_undo_list(
    conn: &mut Conn,
    council: &CouncilCode,
    imports: &[ImportId],
) -> Result<Vec<ImportUndo>, StoreError> {
    let undos = import_undos::table
        .filter(import_undos::council.eq(council.as_str()))
        .filter(import_undos::import_id.eq_any(imports));
    load!(conn, undos.select(ImportUndo::as_select()))
}
