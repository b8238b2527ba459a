//! Stores the attendance at sittings: roles, and the bookings for which people attend.
//!
//! Table `attendance`. The list of a sitting is always replaced as a whole; previous lists are in the audit log.

use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, JoinOnDsl as _, QueryDsl as _,
    SelectableHelper as _,
};
use permanence_core::{Code, CouncilCode};

use super::record::{Attendance, Capacity};
use crate::cases::record::CaseStatus;
use crate::store::columns::code;
use crate::store::conn::on;
use crate::store::ids::{AttendanceId, BookingId, CaseId, SittingId};
use crate::store::schema::{attendance, bookings, cases};
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = attendance, treat_none_as_null = true, primary_key(council, id))]
struct AttendanceRow {
    council: String,
    id: AttendanceId,
    sitting_id: SittingId,
    booking_id: Option<BookingId>,
    role: String,
    mode: Option<String>,
    capacity: String,
    person_ref: Option<String>,
    substitute_for: Option<String>,
    details: Document,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
}

/// Lists the attendance at a sitting, in the order in which it was sent.
pub async fn attendance_list_of_sitting(
    conn: &mut Conn,
    council: &CouncilCode,
    sitting_id: SittingId,
) -> Result<Vec<Attendance>, StoreError> {
    let rows: Vec<AttendanceRow> = on!(
        conn,
        load(
            attendance::table
                .filter(attendance::council.eq(council.as_str()))
                .filter(attendance::sitting_id.eq(sitting_id))
                .order(attendance::id.asc())
                .select(AttendanceRow::as_select())
        )
    )?;
    rows.into_iter().map(Attendance::try_from).collect()
}

/// The sittings that a person attends as a whole.
pub(crate) async fn attendance_whole_sittings(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
) -> Result<Vec<SittingId>, StoreError> {
    let ids: Vec<SittingId> = on!(
        conn,
        load(
            attendance::table
                .filter(attendance::council.eq(council.as_str()))
                .filter(attendance::person_ref.eq(person))
                .filter(attendance::booking_id.is_null())
                .select(attendance::sitting_id)
        )
    )?;
    Ok(ids)
}

/// The open cases for whose items a person attends without standing down.
pub(crate) async fn attendance_cases_heard(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
) -> Result<Vec<CaseId>, StoreError> {
    let rows: Vec<(AttendanceRow, BookingId, CaseId)> =
        on!(
            conn,
            load(
                attendance::table
                    .inner_join(
                        bookings::table.on(bookings::council
                            .eq(attendance::council)
                            .and(bookings::sitting_id.eq(attendance::sitting_id)))
                    )
                    .inner_join(cases::table.on(
                        cases::council.eq(bookings::council).and(cases::id.eq(bookings::case_id))
                    ))
                    .filter(attendance::council.eq(council.as_str()))
                    .filter(attendance::person_ref.eq(person))
                    .filter(cases::status.ne(CaseStatus::Closed.as_str()))
                    .select((AttendanceRow::as_select(), bookings::id, bookings::case_id))
            )
        )?;
    let mut heard = Vec::new();
    for (row, booking, case) in rows {
        heard.extend(Attendance::try_from(row)?.is_for(booking).then_some(case));
    }
    heard.sort_unstable();
    heard.dedup();
    Ok(heard)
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
    let rows: Vec<AttendanceRow> =
        list.iter().map(|entry| AttendanceRow::of(council, entry)).collect::<Result<_, _>>()?;
    if !rows.is_empty() {
        on!(tx, execute(diesel::insert_into(attendance::table).values(&rows)))?;
    }
    Ok(())
}

impl AttendanceRow {
    fn of(council: &CouncilCode, attendance: &Attendance) -> Result<Self, StoreError> {
        Ok(Self {
            council: council.to_string(),
            id: attendance.id,
            sitting_id: attendance.sitting_id,
            booking_id: attendance.booking_id,
            role: attendance.role.to_string(),
            mode: attendance.mode.as_ref().map(Code::to_string),
            capacity: attendance.capacity.as_str().to_owned(),
            person_ref: attendance.person_ref.clone(),
            substitute_for: attendance.substitute_for.as_ref().map(Code::to_string),
            details: Document::of(&attendance.details)?,
            version: attendance.version,
            created_at: Moment::new(attendance.created_at),
            updated_at: Moment::new(attendance.updated_at),
        })
    }
}

impl TryFrom<AttendanceRow> for Attendance {
    type Error = StoreError;

    fn try_from(row: AttendanceRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            sitting_id: row.sitting_id,
            booking_id: row.booking_id,
            role: code(row.role)?,
            mode: row.mode.map(code).transpose()?,
            capacity: Capacity::from_code(&row.capacity)
                .ok_or(StoreError::Corrupt("a capacity"))?,
            person_ref: row.person_ref,
            substitute_for: row.substitute_for.map(code).transpose()?,
            details: row.details.read()?,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        })
    }
}
