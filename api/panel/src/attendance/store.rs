//! Stores the attendance at sittings: roles, and the bookings for which people attend.
//!
//! Table `attendance`. The list of a sitting is always replaced as a whole; previous lists are in the audit log.

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_service::access::store::AttendanceRow;
use permanence_service::access::terms::{Term, has_lapsed};
use permanence_store::ids::SittingId;
use permanence_store::schema::{attendance, sittings};
use permanence_store::{ALL_ROWS, Conn, Row as _, StoreError, Tx, load, on};

use super::record::Attendance;
use crate::members::record::MemberFilter;
use crate::members::store::panel_member_list;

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

/// The sittings that a person attends as a whole, unless their term had ended.
pub(crate) async fn attendance_whole_sittings(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
) -> Result<Vec<SittingId>, StoreError> {
    let own = attendance::table
        .filter(attendance::council.eq(council.as_str()))
        .filter(attendance::person_ref.eq(person))
        .filter(attendance::booking_id.is_null());
    let entries: Vec<Attendance> =
        load!(conn, own.select(AttendanceRow::as_select())).map(AttendanceRow::records)?;
    if entries.is_empty() {
        return Ok(Vec::new());
    }
    let members =
        panel_member_list(conn, council, &MemberFilter::default(), None, ALL_ROWS).await?;
    let terms: Vec<Term> = members.iter().map(Term::from).collect();
    let ids: Vec<SittingId> = entries.iter().map(|it| it.sitting_id).collect();
    let attended = sittings::table
        .filter(sittings::council.eq(council.as_str()))
        .filter(sittings::id.eq_any(&ids))
        .select((sittings::id, sittings::panel, sittings::held_on));
    let mut held: Vec<(SittingId, String, NaiveDate)> = load!(conn, attended)?;
    held.retain(|(id, panel, on)| {
        entries
            .iter()
            .any(|it| it.sitting_id == *id && !has_lapsed(it, panel.as_str(), *on, &terms))
    });
    Ok(held.into_iter().map(|it| it.0).collect())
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
