//! Assigns imports to workers.
//!
//! A worker keeps an import by updating it regularly; an import without updates is resumed by another worker.

use chrono::{DateTime, Utc};
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_store::ids::ImportId;
use permanence_store::schema::{import_undos, imports};
use permanence_store::{Conn, Document, Moment, StoreError, Tx, load, on};

use crate::record::{Import, ImportStatus, ImportTask};
use crate::store::import_get;
use crate::undo::store::import_undo_get;

type OpenTask = (String, ImportId, String, Moment, Moment);

/// The next task that a worker can start or resume: the oldest one that is queued or has not been updated since `untouched_since`.
///
/// A council has no next task while another of its imports is being processed or undone.
pub async fn import_next(
    conn: &mut Conn,
    untouched_since: DateTime<Utc>,
) -> Result<Option<(CouncilCode, ImportTask)>, StoreError> {
    let since = Moment::new(untouched_since);
    let open = [ImportStatus::Queued, ImportStatus::Running].map(ImportStatus::as_str);
    let of_imports: Vec<OpenTask> = {
        use imports::{council, created_at, id, status, table, updated_at};
        let unfinished = table.filter(status.eq_any(open)).order((council.asc(), id.asc()));
        load!(conn, unfinished.limit(1_000).select((council, id, status, created_at, updated_at)))?
    };
    let of_undos: Vec<OpenTask> = {
        use import_undos::{council, created_at, import_id as id, status, table, updated_at};
        let unfinished = table.filter(status.eq_any(open)).order((council.asc(), id.asc()));
        load!(conn, unfinished.limit(1_000).select((council, id, status, created_at, updated_at)))?
    };
    let mut tasks: Vec<(bool, OpenTask)> = of_undos.into_iter().map(|open| (true, open)).collect();
    tasks.extend(of_imports.into_iter().map(|open| (false, open)));
    tasks.sort_by_key(|(_, (_, id, _, created_at, _))| (*created_at, *id));
    let held: Vec<&String> = tasks
        .iter()
        .filter(|(_, (_, _, status, _, at))| {
            status == ImportStatus::Running.as_str() && *at > since
        })
        .map(|(_, (council, ..))| council)
        .collect();
    let next = tasks.iter().find(|(_, (council, ..))| !held.contains(&council));
    let Some((is_undo, (council, id, ..))) = next else {
        return Ok(None);
    };
    let council = CouncilCode::new(council.clone())
        .map_err(|_| StoreError::Corrupt("an import has an invalid council code"))?;
    let task = if *is_undo {
        import_undo_get(conn, &council, *id).await?.map(ImportTask::Undo)
    } else {
        import_get(conn, &council, *id).await?.map(ImportTask::Import)
    };
    Ok(task.map(|task| (council, task)))
}

/// Stores the progress of an import without its files, and returns whether the worker still holds the import.
pub async fn import_touch_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import: &mut Import,
) -> Result<bool, StoreError> {
    let stored = imports::table
        .find((council.as_str(), import.id))
        .filter(imports::version.eq(import.version));
    let change = (
        imports::version.eq(import.version + 1),
        imports::progress.eq(Document(import.progress.clone())),
        imports::updated_at.eq(Moment::new(import.updated_at)),
    );
    let count = on!(tx, execute(diesel::update(stored).set(change)))?;
    import.version += 1;
    Ok(count == 1)
}
