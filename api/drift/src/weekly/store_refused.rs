//! Reads the latest imports and syncs of a council, and the rows that they refused.

use chrono::{DateTime, Utc};
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_returns::report::Section;
use permanence_store::coverage::{SUCCEEDED, is_not_undone};
use permanence_store::ids::ImportId;
use permanence_store::schema::{import_issues, imports};
use permanence_store::{Conn, Document, Moment, StoreError, load};
use serde::Deserialize as _;

/// Number of imports, and of sync requests, that are read.
const LATEST: i64 = 50;

/// The latest imports of files with their tables, the newest first.
pub(super) async fn latest_imports(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<(ImportId, Vec<Section>)>, StoreError> {
    let latest = imports::table
        .filter(imports::council.eq(council.as_str()))
        .filter(imports::system.is_null())
        .filter(imports::dry_run.eq(false))
        .filter(imports::status.eq(SUCCEEDED))
        .filter(is_not_undone())
        .order(imports::id.desc())
        .limit(LATEST);
    let rows: Vec<(ImportId, Document)> =
        load!(conn, latest.select((imports::id, imports::result)))?;
    let read = |(id, result): (ImportId, Document)| {
        Some((id, Vec::deserialize(result.0.get("sections")?).ok()?))
    };
    Ok(rows.into_iter().filter_map(read).collect())
}

/// The latest sync requests with their times, the newest first.
pub(super) async fn latest_syncs(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<(ImportId, DateTime<Utc>)>, StoreError> {
    let latest = imports::table
        .filter(imports::council.eq(council.as_str()))
        .filter(imports::system.is_not_null())
        .order(imports::id.desc())
        .limit(LATEST);
    let rows: Vec<(ImportId, Moment)> =
        load!(conn, latest.select((imports::id, imports::created_at)))?;
    Ok(rows.into_iter().map(|(id, at)| (id, at.utc())).collect())
}

/// The file and the number of each row that these imports refused because of an error.
pub(super) async fn refusals(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[ImportId],
) -> Result<Vec<(ImportId, Option<String>, Option<i64>)>, StoreError> {
    let rows = import_issues::table
        .filter(import_issues::council.eq(council.as_str()))
        .filter(import_issues::import_id.eq_any(ids))
        .filter(import_issues::severity.eq("error"))
        .filter(import_issues::action.eq_any(["row_not_used", "child_not_used"]))
        .select((import_issues::import_id, import_issues::file, import_issues::line))
        .distinct();
    load!(conn, rows)
}
