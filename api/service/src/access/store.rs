//! The queries that decide which cases a person may see.

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::case::CaseStatus;
use permanence_store::ids::{BookingId, CaseId};
use permanence_store::schema::{attendance, bookings, case_access, cases};
use permanence_store::{CaseScope, Conn, Moment, Row as _, StoreError, on, row, within_scope};

use crate::records::Attendance;

row! {
    AttendanceRow(Attendance) in attendance {
        key { id }
        fields {
            sitting_id, booking_id, role, mode, capacity, person_ref, substitute_for, details,
            version, created_at, updated_at,
        }
    }
}

/// The ids of the cases in a person's rows that apply at a time.
macro_rules! current_of {
    ($council:expr, $person:expr, $now:expr) => {
        case_access::table
            .filter(case_access::council.eq($council.as_str()))
            .filter(case_access::person.eq($person))
            .filter(case_access::revoked_at.is_null())
            .filter(case_access::until_at.is_null().or(case_access::until_at.gt(Moment::new($now))))
            .select(case_access::case_id)
    };
}

/// Returns the restricted cases to which a person has no access at this time, and the cases from which they are excluded.
pub async fn hidden_case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    now: DateTime<Utc>,
) -> Result<Vec<CaseId>, StoreError> {
    hidden_case_ids_with(conn, council, person, now, true).await
}

/// The same; access that was taken in an emergency counts only `with_emergency`.
pub(crate) async fn hidden_case_ids_with(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    now: DateTime<Utc>,
    with_emergency: bool,
) -> Result<Vec<CaseId>, StoreError> {
    let ids: Vec<CaseId> = on!(
        conn,
        load({
            let counts =
                case_access::emergency.eq(false).or(case_access::emergency.eq(with_emergency));
            cases::table
                .filter(cases::council.eq(council.as_str()))
                .filter(cases::restricted)
                .filter(cases::id.ne_all(current_of!(council, person, now).filter(counts)))
                .select(cases::id)
                .union_all(current_of!(council, person, now).filter(case_access::excluded))
        })
    )?;
    Ok(ids)
}

/// Returns the cases from which a person is excluded at this time.
pub async fn excluded_case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    now: DateTime<Utc>,
) -> Result<Vec<CaseId>, StoreError> {
    let ids: Vec<CaseId> =
        on!(conn, load(current_of!(council, person, now).filter(case_access::excluded)))?;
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
        heard.extend(row.record().is_for(booking).then_some(case));
    }
    heard.sort_unstable();
    heard.dedup();
    Ok(heard)
}

/// Those of the ids that are cases within the scope.
pub(crate) async fn case_ids_within(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    ids: &[CaseId],
) -> Result<Vec<CaseId>, StoreError> {
    Ok(on!(
        conn,
        load({
            let mut query = cases::table
                .filter(cases::council.eq(council.as_str()))
                .filter(cases::id.eq_any(ids))
                .select(cases::id)
                .into_boxed::<Db>();
            within_scope!(query, council, scope);
            query
        })
    )?)
}

pub(crate) async fn case_id_of_reference(
    conn: &mut Conn,
    council: &CouncilCode,
    reference: &str,
) -> Result<Option<CaseId>, StoreError> {
    let of_council = cases::table.filter(cases::council.eq(council.as_str()));
    let id = of_council.filter(cases::reference.eq(reference)).select(cases::id);
    Ok(on!(conn, get_result(id)).optional()?)
}
