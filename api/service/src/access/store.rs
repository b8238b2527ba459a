//! The queries that decide which cases a person may see.

use std::collections::HashMap;

use chrono::{DateTime, NaiveDate, Utc};
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::case::CaseStatus;
use permanence_core::panel::{BookingStatus, SittingStatus};
use permanence_store::ids::{AnyId, BookingId, CaseId};
use permanence_store::of_cases::distinct;
use permanence_store::schema::{
    attendance, bookings, case_access, cases, external_refs, panel_members, people, sittings,
};
use permanence_store::{
    CaseScope, Conn, Document, Row as _, StoreError, load, on, row, within_scope,
};

use super::record::CaseAccess;
use crate::case_people;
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

/// Returns the cases from which a person is excluded at this time.
pub async fn excluded_case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    now: DateTime<Utc>,
) -> Result<Vec<CaseId>, StoreError> {
    let exclusions = case_access::table
        .filter(case_access::council.eq(council.as_str()))
        .filter(case_access::person.eq(person))
        .filter(case_access::excluded);
    let all: Vec<CaseAccess> = on!(conn, load(exclusions.select(CaseAccess::as_select())))?;
    let ids = all.iter().filter(|it| it.is_current(now)).map(|it| it.case_id).collect();
    with_duplicates(conn, council, ids).await
}

/// The kind of the rows in `external_refs` that give the id of a merged duplicate to the case into which it was merged.
pub const MERGED_CASE: &str = "merged_case";

/// A merged duplicate is hidden exactly when the remaining case is, because its history is about the same child.
pub(super) async fn with_duplicates(
    conn: &mut Conn,
    council: &CouncilCode,
    mut hidden: Vec<CaseId>,
) -> Result<Vec<CaseId>, StoreError> {
    if hidden.is_empty() {
        return Ok(hidden);
    }
    let links = remaining_cases(conn, council).await?;
    hidden.retain(|id| !links.contains_key(id));
    let duplicates = links.iter().filter(|(_, remaining)| hidden.contains(remaining));
    let duplicates: Vec<CaseId> = duplicates.map(|(id, _)| *id).collect();
    hidden.extend(duplicates);
    Ok(hidden)
}

/// The case that remains of each merged duplicate.
pub(super) async fn remaining_cases(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<HashMap<CaseId, CaseId>, StoreError> {
    let merges = external_refs::table
        .filter(external_refs::council.eq(council.as_str()))
        .filter(external_refs::kind.eq(MERGED_CASE))
        .select((external_refs::external_id, external_refs::record_id));
    let rows: Vec<(String, CaseId)> = load!(conn, merges)?;
    let links = rows.into_iter().filter_map(|(id, into)| Some((id.parse().ok()?, into)));
    let links: HashMap<CaseId, CaseId> = links.collect();
    let with_last = |id: &CaseId| {
        let chain = std::iter::successors(Some(*id), |id| links.get(id).copied());
        Some((*id, chain.take(links.len() + 1).last()?))
    };
    Ok(links.keys().filter_map(with_last).collect())
}

/// The cases that name a person in a role today, other than as their social worker. Only staff who have not left count.
pub(crate) async fn cases_naming(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    today: NaiveDate,
) -> Result<Vec<CaseId>, StoreError> {
    let not_at_work = people::table
        .filter(people::council.eq(council.as_str()))
        .filter(people::reference.eq(person))
        .filter(people::kind.ne("staff").or(people::left_on.lt(today)));
    let naming = cases::table
        .filter(cases::council.eq(council.as_str()))
        .filter(cases::people_key.is_not_null())
        .filter(cases::people_key.like(format!("%{}%", case_people::key_of(person))))
        .filter(diesel::dsl::not(diesel::dsl::exists(not_at_work)))
        .select((cases::id, cases::details));
    let rows: Vec<(CaseId, Document)> = on!(conn, load(naming))?;
    let names = |details: &Document| {
        case_people::other_staff(&details.0, today).iter().any(|it| it == person)
    };
    Ok(rows.into_iter().filter(|(_, details)| names(details)).map(|(id, _)| id).collect())
}

/// The open cases for whose items a person attends without standing down.
pub(crate) async fn attendance_cases_heard(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
) -> Result<Vec<CaseId>, StoreError> {
    let of_sitting = bookings::council
        .eq(attendance::council)
        .and(bookings::sitting_id.eq(attendance::sitting_id));
    let of_booking = cases::council.eq(bookings::council).and(cases::id.eq(bookings::case_id));
    let attended = attendance::table
        .inner_join(bookings::table.on(of_sitting))
        .inner_join(cases::table.on(of_booking))
        .filter(attendance::council.eq(council.as_str()))
        .filter(attendance::person_ref.eq(person))
        .filter(cases::status.ne(CaseStatus::Closed.as_str()));
    let (id, item_id, case_id) = (bookings::id, bookings::item_id, bookings::case_id);
    let rows: Vec<(AttendanceRow, BookingId, Option<AnyId>, CaseId)> =
        load!(conn, attended.select((AttendanceRow::as_select(), id, item_id, case_id)))?;
    let mut heard = Vec::new();
    let items: Vec<(BookingId, Option<AnyId>)> = rows.iter().map(|row| (row.1, row.2)).collect();
    for (row, booking, item_id, case) in rows {
        let together = items.iter().filter(|(_, other)| item_id.is_some() && *other == item_id);
        let item: Vec<BookingId> = together.map(|(id, _)| *id).chain([booking]).collect();
        heard.extend(Attendance::of_item(&[row.record()], &item).first().map(|_| case));
    }
    Ok(distinct(heard))
}

/// The cases on the sittings in a person's current terms of office; with `only_open`, not the closed ones. An attendance list
/// takes the place of the appointment if it names the person, or once the sitting is held.
pub(crate) async fn cases_of_appointments(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    today: NaiveDate,
    only_open: bool,
) -> Result<Vec<CaseId>, StoreError> {
    let (scheduled, held) = (SittingStatus::Scheduled.as_str(), SittingStatus::Held.as_str());
    let on_list = attendance::table
        .filter(attendance::council.eq(council.as_str()))
        .filter(attendance::sitting_id.eq(sittings::id))
        .filter(attendance::person_ref.eq(person).or(sittings::status.eq(held)));
    let of_panel =
        sittings::council.eq(panel_members::council).and(sittings::panel.eq(panel_members::panel));
    let of_sitting =
        bookings::council.eq(sittings::council).and(bookings::sitting_id.eq(sittings::id));
    let of_booking = cases::council.eq(bookings::council).and(cases::id.eq(bookings::case_id));
    let reaches_sitting =
        panel_members::to_on.ge(today).and(panel_members::to_on.ge(sittings::held_on.nullable()));
    let booked = panel_members::table
        .inner_join(sittings::table.on(of_panel))
        .inner_join(bookings::table.on(of_sitting))
        .inner_join(cases::table.on(of_booking))
        .filter(panel_members::council.eq(council.as_str()))
        .filter(panel_members::person_ref.eq(person))
        .filter(panel_members::from_on.le(today))
        .filter(panel_members::to_on.is_null().or(reaches_sitting))
        .filter(sittings::held_on.ge(panel_members::from_on))
        .filter(sittings::status.eq(scheduled).or(sittings::status.eq(held)))
        .filter(bookings::status.ne(BookingStatus::Withdrawn.as_str()))
        .filter(diesel::dsl::not(diesel::dsl::exists(on_list)))
        .select((cases::id, cases::status));
    let rows: Vec<(CaseId, String)> = load!(conn, booked)?;
    let counts = |status: &str| !only_open || status != CaseStatus::Closed.as_str();
    Ok(distinct(rows.into_iter().filter(|(_, status)| counts(status)).map(|(id, _)| id)))
}

/// Those of the cases that are within a scope.
pub async fn case_ids_within(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    ids: &[CaseId],
) -> Result<Vec<CaseId>, StoreError> {
    load!(conn, {
        let mut query = cases::table
            .filter(cases::council.eq(council.as_str()))
            .filter(cases::id.eq_any(ids))
            .select(cases::id)
            .into_boxed::<Db>();
        within_scope!(query, council, scope);
        query
    })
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
