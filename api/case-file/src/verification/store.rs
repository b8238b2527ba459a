//! The queries with which the verification reads rows that have no audit events of their own.

use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_store::ids::AnyId;
use permanence_store::schema::{
    attendance, external_refs, file_chunks, import_undos, issued_letters,
};
use permanence_store::{Conn, StoreError, load, on};

/// The sittings that have an attendance list.
pub(super) async fn attendance_sittings(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<AnyId>, StoreError> {
    let all = attendance::table.filter(attendance::council.eq(council.as_str()));
    load!(conn, all.select(attendance::sitting_id).distinct())
}

/// A row of `external_refs`: the record's id, its kind, the other system, and the id in that system.
pub(super) type ExternalRow = (AnyId, String, String, String);

/// The ids of other systems, and the imports with a request to undo them.
pub(super) async fn link_rows(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<(Vec<ExternalRow>, Vec<AnyId>), StoreError> {
    use external_refs::{external_id, kind, record_id, system};
    let refs = external_refs::table.filter(external_refs::council.eq(council.as_str()));
    let rows: Vec<ExternalRow> = load!(conn, refs.select((record_id, kind, system, external_id)))?;
    let undos = import_undos::table.filter(import_undos::council.eq(council.as_str()));
    Ok((rows, load!(conn, undos.select(import_undos::import_id))?))
}

/// The tasks that have an issued letter.
pub(super) async fn issued_tasks(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<AnyId>, StoreError> {
    let all = issued_letters::table.filter(issued_letters::council.eq(council.as_str()));
    load!(conn, all.select(issued_letters::follow_up_id))
}

/// The stored text of a letter as it was last issued.
pub(super) async fn issued_letter_text(
    conn: &mut Conn,
    council: &CouncilCode,
    task: AnyId,
) -> Result<Option<String>, StoreError> {
    let last = issued_letters::table
        .filter(issued_letters::council.eq(council.as_str()))
        .filter(issued_letters::follow_up_id.eq(task))
        .order(issued_letters::id.desc())
        .limit(1);
    Ok(on!(conn, get_result(last.select(issued_letters::content))).optional()?)
}

/// A piece of a file; they are numbered from 0.
pub(super) async fn file_piece(
    conn: &mut Conn,
    council: &CouncilCode,
    file: AnyId,
    number: i64,
) -> Result<Option<Vec<u8>>, StoreError> {
    let piece = file_chunks::table.find((council.as_str(), file, number));
    Ok(on!(conn, get_result(piece.select(file_chunks::content))).optional()?)
}

/// Whether a read failed because a row cannot be parsed as its record.
pub(super) fn is_bad_value(fault: &StoreError) -> bool {
    match fault {
        StoreError::Database(cause) => {
            matches!(**cause, diesel::result::Error::DeserializationError(_))
        }
        other => matches!(other, StoreError::Corrupt(_) | StoreError::Document(_)),
    }
}
