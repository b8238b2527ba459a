//! Removes the content of uploaded files from the table `file_chunks`.
//!
//! When SQLite deletes a row, it can move neighbouring rows and leave stale copies of them, which only a rebuild of the whole
//! table would remove. So a row is emptied instead of deleted: that overwrites its content and frees its pages without moving
//! other rows.

use diesel::dsl::sql;
use diesel::sql_types::{BigInt, Text};
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;

use crate::conn::on;
use crate::ids::AnyId;
use crate::schema::file_chunks::{self, content, file_id, seq};
use crate::{Conn, StoreError, Tx, sqlite};

/// Removes whole files, unless that would fill the disk: SQLite writes each overwritten page to its log first.
pub async fn files_remove_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    files: &[AnyId],
) -> Result<(), StoreError> {
    if matches!(tx.either(), Conn::Sqlite(_)) && !files.is_empty() {
        let pieces = file_chunks::table
            .filter(file_chunks::council.eq(council.as_str()))
            .filter(file_id.eq_any(files));
        let size = sql::<BigInt>("coalesce(sum(length(content)), 0)");
        let path = sql::<Text>("(SELECT file FROM pragma_database_list WHERE name = 'main')");
        let (size, path): (i64, String) = on!(tx, get_result(pieces.select((size, path))))?;
        sqlite::require_room(path.as_ref(), size.unsigned_abs() * 11 / 10)?;
    }
    file_chunks_remove_in_txn(tx, council, files, i64::MAX).await
}

/// Removes the pieces of files up to this number.
pub async fn file_chunks_remove_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    files: &[AnyId],
    last: i64,
) -> Result<(), StoreError> {
    let pieces = file_chunks::table
        .filter(file_chunks::council.eq(council.as_str()))
        .filter(file_id.eq_any(files))
        .filter(seq.le(last));
    if matches!(tx.either(), Conn::Sqlite(_)) {
        let key = (file_chunks::council.eq(""), file_id.eq(sql("x''")), seq.eq(sql("rowid")));
        on!(tx, execute(diesel::update(pieces).set((key, content.eq(sql("x''"))))))?;
    } else {
        on!(tx, execute(diesel::delete(pieces)))?;
    }
    Ok(())
}
