//! The files of an import in chunks, from their upload until the import has ended.
//!
//! Table `import_chunks`. Each chunk is written and read in a separate transaction, so that a large upload does not block other
//! writers.

use chrono::{DateTime, Utc};
use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_store::ids::ImportId;
use permanence_store::schema::{import_chunks, imports};
use permanence_store::{Conn, Prepared, StoreError, Tx, load, on};

use crate::record::ImportStatus;

/// Size of a chunk in bytes; the last chunk of a file can be smaller.
pub const CHUNK: usize = 1 << 20;

/// Inserts a chunk of a file; files and chunks are numbered from 0.
pub async fn import_chunk_add_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import_id: ImportId,
    file: i64,
    seq: i64,
    content: &[u8],
) -> Result<(), StoreError> {
    let row = (
        import_chunks::council.eq(council.as_str()),
        import_chunks::import_id.eq(import_id),
        import_chunks::file.eq(file),
        import_chunks::seq.eq(seq),
        import_chunks::content.eq(content),
    );
    on!(tx, execute(Prepared(diesel::insert_into(import_chunks::table).values(row))))?;
    Ok(())
}

/// A chunk of a file; `None` after the last one.
pub async fn import_chunk_get(
    conn: &mut Conn,
    council: &CouncilCode,
    import_id: ImportId,
    file: i64,
    seq: i64,
) -> Result<Option<Vec<u8>>, StoreError> {
    let chunk = import_chunks::table.find((council.as_str(), import_id, file, seq));
    Ok(on!(conn, get_result(chunk.select(import_chunks::content))).optional()?)
}

/// Removes the last chunks of an import and returns their number.
///
/// The first chunk is removed last, because it shows that the import has chunks.
pub async fn import_chunks_remove_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import_id: ImportId,
    limit: i64,
) -> Result<usize, StoreError> {
    let of_import = import_chunks::table
        .filter(import_chunks::council.eq(council.as_str()))
        .filter(import_chunks::import_id.eq(import_id));
    let from_the_end = of_import.order((import_chunks::file.desc(), import_chunks::seq.desc()));
    let last: Vec<(i64, i64)> =
        load!(tx, from_the_end.limit(limit).select((import_chunks::file, import_chunks::seq)))?;
    for (file, seq) in &last {
        let row = import_chunks::table.find((council.as_str(), import_id, file, seq));
        on!(tx, execute(Prepared(diesel::delete(row))))?;
    }
    // SQLite can leave a copy of a moved row in the table's first page. Deleting without a condition overwrites that page.
    if matches!(tx.either(), Conn::Sqlite(_)) {
        let any: Vec<i64> = load!(tx, import_chunks::table.select(import_chunks::seq).limit(1))?;
        if any.is_empty() && !last.is_empty() {
            on!(tx, execute(diesel::delete(import_chunks::table)))?;
        }
    }
    Ok(last.len())
}

/// An import whose chunks are no longer needed: it has ended, or it was never recorded and its upload started before
/// `began_before`.
pub async fn import_chunks_left(
    conn: &mut Conn,
    began_before: DateTime<Utc>,
) -> Result<Option<(CouncilCode, ImportId)>, StoreError> {
    let first_chunks = import_chunks::table
        .filter(import_chunks::file.eq(0))
        .filter(import_chunks::seq.eq(0))
        .select((import_chunks::council, import_chunks::import_id));
    let kept: Vec<(String, ImportId)> = load!(conn, first_chunks)?;
    for (council, id) in kept {
        let import = imports::table.find((council.as_str(), id));
        let status: Option<String> = load!(conn, import.select(imports::status))?.pop();
        let open = [ImportStatus::Queued, ImportStatus::Running].map(ImportStatus::as_str);
        let is_needed = match status {
            Some(status) => open.contains(&status.as_str()),
            None => id.made_at().is_some_and(|at| at >= began_before),
        };
        if !is_needed {
            let council = CouncilCode::new(council).map_err(|_| {
                StoreError::Corrupt("files of an import have an invalid council code")
            })?;
            return Ok(Some((council, id)));
        }
    }
    Ok(None)
}
