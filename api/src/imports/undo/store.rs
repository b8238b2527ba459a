//! Requests to undo an import, with their progress and result.
//!
//! Table `import_undos`, at most one row for each import.
//! The changes made by an import are in the audit trail, row by row in chronological order.

use super::record::ImportUndo;
use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use crate::imports::record::ImportStatus;
use crate::store::conn::on;
use crate::store::ids::ImportId;
use crate::store::prepared::Prepared;
use crate::store::schema::import_undos;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = import_undos, treat_none_as_null = true, primary_key(council, import_id))]
struct UndoRow {
    council: String,
    import_id: ImportId,
    status: String,
    reason: String,
    progress: Document,
    result: Document,
    problem: Option<String>,
    created_by: String,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
    finished_at: Option<Moment>,
}

/// Inserts a request.
///
/// # Errors
///
/// [`StoreError::Duplicate`] if the import already has one; database errors.
pub async fn import_undo_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    undo: &ImportUndo,
) -> Result<(), StoreError> {
    let row = UndoRow::of(council, undo);
    on!(tx, execute(Prepared(diesel::insert_into(import_undos::table).values(&row))))?;
    Ok(())
}

/// The requests for these imports, in no particular order.
pub async fn import_undo_list(
    conn: &mut Conn,
    council: &CouncilCode,
    imports: &[ImportId],
) -> Result<Vec<ImportUndo>, StoreError> {
    let rows: Vec<UndoRow> = on!(
        conn,
        load(
            import_undos::table
                .filter(import_undos::council.eq(council.as_str()))
                .filter(import_undos::import_id.eq_any(imports))
                .select(UndoRow::as_select())
        )
    )?;
    rows.into_iter().map(ImportUndo::try_from).collect()
}

/// The request for this import, if there is one.
pub async fn import_undo_get(
    conn: &mut Conn,
    council: &CouncilCode,
    import_id: ImportId,
) -> Result<Option<ImportUndo>, StoreError> {
    let row: Option<UndoRow> = on!(
        conn,
        get_result(
            import_undos::table.find((council.as_str(), import_id)).select(UndoRow::as_select())
        )
    )
    .optional()?;
    row.map(ImportUndo::try_from).transpose()
}

/// Updates a request if its `version` is still the stored one, and returns it with the next version; `None` if it was changed in
/// the meantime.
pub async fn import_undo_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    undo: ImportUndo,
) -> Result<Option<ImportUndo>, StoreError> {
    let stored = import_undos::table
        .find((council.as_str(), undo.import_id))
        .filter(import_undos::version.eq(undo.version));
    let changed = ImportUndo { version: undo.version + 1, ..undo };
    let row = UndoRow::of(council, &changed);
    let count = on!(tx, execute(Prepared(diesel::update(stored).set(&row))))?;
    Ok((count == 1).then_some(changed))
}

impl UndoRow {
    fn of(council: &CouncilCode, undo: &ImportUndo) -> Self {
        Self {
            council: council.to_string(),
            import_id: undo.import_id,
            status: undo.status.as_str().to_owned(),
            reason: undo.reason.clone(),
            progress: Document(undo.progress.clone()),
            result: Document(undo.result.clone()),
            problem: undo.problem.clone(),
            created_by: undo.created_by.clone(),
            version: undo.version,
            created_at: Moment::new(undo.created_at),
            updated_at: Moment::new(undo.updated_at),
            finished_at: undo.finished_at.map(Moment::new),
        }
    }
}

impl TryFrom<UndoRow> for ImportUndo {
    type Error = StoreError;

    fn try_from(row: UndoRow) -> Result<Self, StoreError> {
        Ok(Self {
            import_id: row.import_id,
            status: ImportStatus::from_code(&row.status)
                .ok_or(StoreError::Corrupt("a request to undo an import has an unknown status"))?,
            reason: row.reason,
            progress: row.progress.0,
            result: row.result.0,
            problem: row.problem,
            created_by: row.created_by,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
            finished_at: row.finished_at.map(Moment::utc),
        })
    }
}
