//! Stores the attendance at sittings: roles, and the bookings for which people attend.
//!
//! Table `attendance`. The list of a sitting is always replaced as a whole; previous lists are in the audit log.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_service::access::store::AttendanceRow;
use permanence_store::ids::SittingId;
use permanence_store::schema::attendance;
use permanence_store::{Conn, Row as _, StoreError, Tx, load, on};

use super::record::Attendance;

/// Lists the attendance at a sitting, in the order in which it was sent.
pub async fn attendance_list_of_sitting(
    conn: &mut Conn,
    council: &CouncilCode,
    sitting_id: SittingId,
) -> Result<Vec<Attendance>, StoreError> {
    let rows: Vec<AttendanceRow> = load!(
        conn,
        attendance::table
            .filter(attendance::council.eq(council.as_str()))
            .filter(attendance::sitting_id.eq(sitting_id))
            .order(attendance::id.asc())
            .select(AttendanceRow::as_select())
    )?;
    let list = AttendanceRow::records(rows);
    for entry in &list {
        entry.read_details()?;
    }
    Ok(list)
}

/// The sittings that a person attends as a whole.
pub(crate) async fn attendance_whole_sittings(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
) -> Result<Vec<SittingId>, StoreError> {
    load!(
        conn,
        attendance::table
            .filter(attendance::council.eq(council.as_str()))
            .filter(attendance::person_ref.eq(person))
            .filter(attendance::booking_id.is_null())
            .select(attendance::sitting_id)
    )
}

/// Replaces the attendance list of a sitting. The caller must hold the lock on the sitting.
///
/// # Errors
/// [`StoreError::MissingReference`] if a booking does not exist, or any database error.
pub async fn attendance_replace_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    sitting_id: SittingId,
    list: &[Attendance],
) -> Result<(), StoreError> {
    let old = attendance::table
        .filter(attendance::council.eq(council.as_str()))
        .filter(attendance::sitting_id.eq(sitting_id));
    on!(tx, execute(diesel::delete(old)))?;
    let rows: Vec<_> = list
        .iter()
        .map(|entry| AttendanceRow::insertion(council, entry))
        .collect::<Result<_, _>>()?;
    if !rows.is_empty() {
        on!(tx, execute(diesel::insert_into(attendance::table).values(rows)))?;
    }
    Ok(())
}

pub(crate) async fn attendance_list_of_sittings(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[SittingId],
) -> Result<Vec<Attendance>, StoreError> {
    let of_council = attendance::table.filter(attendance::council.eq(council.as_str()));
    let named = of_council.filter(attendance::sitting_id.eq_any(ids));
    load!(conn, named.select(AttendanceRow::as_select())).map(AttendanceRow::records)
}
