//! Stores the content of files.
//!
//! Table `file_chunks` has the pieces. Table `file_uploads` has a row for each file that no paper has yet. Only these files can
//! be removed.

use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_store::files::file_chunks_remove_in_txn;
use permanence_store::ids::{FileId, PaperId};
use permanence_store::schema::{file_chunks, file_uploads};
use permanence_store::{Conn, Prepared, StoreError, Tx, load, on};

/// Number of pieces that one transaction removes.
const REMOVED_AT_ONCE: i64 = 8;

/// Opens an upload, unless it is open.
pub(super) async fn file_upload_begin_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: FileId,
    paper: Option<PaperId>,
) -> Result<(), StoreError> {
    let row = (
        file_uploads::council.eq(council.as_str()),
        file_uploads::file_id.eq(id),
        file_uploads::paper_id.eq(paper),
    );
    let insert = diesel::insert_into(file_uploads::table).values(row);
    on!(tx, execute(insert.on_conflict_do_nothing()))?;
    Ok(())
}

/// Ends an upload, and returns whether it was open.
pub(super) async fn file_upload_end_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: FileId,
) -> Result<bool, StoreError> {
    Ok(on!(tx, execute(diesel::delete(file_uploads::table.find((council.as_str(), id)))))? > 0)
}

pub(super) async fn file_upload_list(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<(FileId, Option<PaperId>)>, StoreError> {
    let open = file_uploads::table.filter(file_uploads::council.eq(council.as_str()));
    load!(conn, open.select((file_uploads::file_id, file_uploads::paper_id)))
}

/// Removes some pieces of an open upload, or the upload if it has none. Returns whether more is left to remove.
pub(super) async fn file_upload_remove_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: FileId,
) -> Result<bool, StoreError> {
    // This waits for a transaction that gives the file to a paper.
    if !file_upload_end_in_txn(tx, council, id).await? {
        return Ok(false);
    }
    let of_file = file_chunks::table
        .filter(file_chunks::council.eq(council.as_str()))
        .filter(file_chunks::file_id.eq(id));
    let first = of_file.select(file_chunks::seq).order(file_chunks::seq).limit(REMOVED_AT_ONCE);
    let some: Vec<i64> = load!(tx, first)?;
    if let Some(last) = some.last() {
        file_chunks_remove_in_txn(tx, council, &[id.untyped()], *last).await?;
        file_upload_begin_in_txn(tx, council, id, None).await?;
    }
    Ok(!some.is_empty())
}

/// Inserts a piece; they are numbered from 0.
pub(super) async fn file_chunk_add_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: FileId,
    seq: i64,
    content: &[u8],
) -> Result<(), StoreError> {
    let row = (
        file_chunks::council.eq(council.as_str()),
        file_chunks::file_id.eq(id),
        file_chunks::seq.eq(seq),
        file_chunks::content.eq(content),
    );
    on!(tx, execute(Prepared(diesel::insert_into(file_chunks::table).values(row))))?;
    Ok(())
}

pub(super) async fn file_chunk_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: FileId,
    seq: i64,
) -> Result<Option<Vec<u8>>, StoreError> {
    let piece = file_chunks::table.find((council.as_str(), id, seq));
    Ok(on!(conn, get_result(piece.select(file_chunks::content))).optional()?)
}
