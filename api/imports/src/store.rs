//! Stores imports with their status, progress and result, in the table `imports`.
//!
//! The content of their files is in `store_chunks`, their reports in `store_issues`, and the queries of the queue in `store_work`.

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::coverage::{SUCCEEDED, is_not_undone};
use permanence_store::ids::ImportId;
use permanence_store::schema::imports;
use permanence_store::{Conn, Document, Filters as _, StoreError, code_fields, load, row};

use crate::record::{Import, ImportStatus};
pub use permanence_store::coverage::import_coverage;

row! {
    Import in imports {
        key { id }
        fields {
            kind, status, dry_run, content_hash, files, progress, result, problem, created_by,
            version, created_at, updated_at, finished_at,
        }
    }
    create import_create_in_txn;
    get import_get(ImportId);
    update import_update_in_txn;
}

code_fields!(ImportStatus);

/// Lists the syncs of `system`, or the imports of files if it is `None`, latest first. An empty `status` matches all.
pub async fn import_list(
    conn: &mut Conn,
    council: &CouncilCode,
    system: Option<&str>,
    status: &[ImportStatus],
    before: Option<ImportId>,
    limit: i64,
) -> Result<Vec<Import>, StoreError> {
    let status: Vec<&str> = status.iter().map(|status| status.as_str()).collect();
    load!(
        conn,
        imports::table
            .filter(imports::council.eq(council.as_str()))
            .order(imports::id.desc())
            .limit(limit)
            .select(Import::as_select())
            .into_boxed::<Db>()
            .filter_some(system, |system| imports::system.eq(system))
            .filter_if(system.is_none(), imports::system.is_null())
            .filter_if(!status.is_empty(), imports::status.eq_any(&status))
            .filter_some(before, |before| imports::id.lt(before))
    )
}

/// The latest import of a council, without dry runs, failed imports and imports with a request to undo them.
pub async fn import_latest(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<Import>, StoreError> {
    let latest = imports::table
        .filter(imports::council.eq(council.as_str()))
        .filter(imports::system.is_null())
        .filter(imports::dry_run.eq(false))
        .filter(imports::status.ne(ImportStatus::Failed.as_str()))
        .filter(is_not_undone())
        .order(imports::id.desc())
        .limit(1);
    Ok(load!(conn, latest.select(Import::as_select()))?.pop())
}

/// The stored progress of the latest import of files that succeeded, apart from dry runs and undone imports.
pub(crate) async fn import_last_progress(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<serde_json::Value>, StoreError> {
    let last = imports::table
        .filter(imports::council.eq(council.as_str()))
        .filter(imports::system.is_null())
        .filter(imports::dry_run.eq(false))
        .filter(imports::status.eq(SUCCEEDED))
        .filter(is_not_undone())
        .order(imports::id.desc())
        .limit(1);
    let mut rows: Vec<Document> = load!(conn, last.select(imports::progress))?;
    Ok(rows.pop().map(|it| it.0))
}

/// The latest imports of files that have ended since a time, latest first, without dry runs and imports with a request to undo them.
pub(crate) async fn import_list_ended(
    conn: &mut Conn,
    council: &CouncilCode,
    since: DateTime<Utc>,
    limit: i64,
) -> Result<Vec<Import>, StoreError> {
    let ended = imports::table
        .filter(imports::council.eq(council.as_str()))
        .filter(imports::system.is_null())
        .filter(imports::dry_run.eq(false))
        .filter(is_not_undone())
        .order(imports::id.desc())
        .filter(imports::status.eq_any([SUCCEEDED, ImportStatus::Failed.as_str()]))
        .limit(limit);
    let mut imports: Vec<Import> = load!(conn, ended.select(Import::as_select()))?;
    imports.retain(|it| it.finished_at >= Some(since));
    Ok(imports)
}
