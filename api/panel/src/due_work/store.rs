//! Finds the records for which work may be due.

use std::collections::HashMap;

use chrono::NaiveDate;
use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::Bool;
use permanence_core::CouncilCode;
use permanence_store::ids::{BookingId, CaseId, SittingId};
use permanence_store::of_cases::distinct;
use permanence_store::schema::{audit_events, audit_heads, bookings, cases, follow_ups, sittings};
use permanence_store::{
    CaseScope, Conn, Filters as _, Moment, Prepared, Row as _, StoreError, load, of_cases,
    within_scope,
};

use crate::bookings::record::BookingFilter;
use crate::bookings::store::is_active;
use crate::sittings::record::SittingStatus;
use crate::tasks::record::{
    FollowUpKind, ON_MINUTES, OVERDUE, REMINDER, TASKS, Task, TaskState, WantedTask,
};
use crate::tasks::store::TaskRow;

/// The day and the status of a sitting.
pub(crate) type SittingDay = (NaiveDate, SittingStatus);

/// The position of the last event in the council's audit log.
pub(super) async fn audit_position(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<i64, StoreError> {
    let head = audit_heads::table.find(council.as_str()).select(audit_heads::seq);
    let rows: Vec<i64> = load!(conn, head)?;
    Ok(rows.first().copied().unwrap_or_default())
}

/// Whether any record has changed after a position in the audit log. The event of a read has no document.
pub(super) async fn has_changes_after(
    conn: &mut Conn,
    council: &CouncilCode,
    position: i64,
) -> Result<bool, StoreError> {
    let first = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::seq.gt(position))
        .filter(audit_events::document.is_not_null())
        .order(audit_events::seq.asc())
        .select(audit_events::seq)
        .limit(1);
    let rows: Vec<i64> = load!(conn, first)?;
    Ok(!rows.is_empty())
}

/// The ids of all cases of the council.
pub(super) async fn case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<CaseId>, StoreError> {
    load!(conn, cases::table.filter(cases::council.eq(council.as_str())).select(cases::id))
}

/// The cases within a scope, and the siblings who were heard with them: the records of one can complete a task of the other.
pub(super) async fn case_ids_with_siblings(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
) -> Result<Vec<CaseId>, StoreError> {
    let mut ids: Vec<CaseId> = load!(conn, {
        let mut query = cases::table
            .filter(cases::council.eq(council.as_str()))
            .select(cases::id)
            .into_boxed::<Db>();
        within_scope!(query, council, scope);
        query
    })?;
    let together = bookings::table.filter(bookings::item_id.is_not_null());
    let held: Vec<SittingId> =
        of_cases!(conn, council, ids, bookings, together.select(bookings::sitting_id));
    if !held.is_empty() {
        let there = together
            .filter(bookings::council.eq(council.as_str()))
            .filter(bookings::sitting_id.eq_any(distinct(held)));
        let siblings: Vec<CaseId> = load!(conn, there.select(bookings::case_id))?;
        ids.extend(siblings);
    }
    Ok(ids)
}

/// Those of these cases that have an active booking.
pub(super) async fn booked_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[CaseId],
) -> Result<Vec<CaseId>, StoreError> {
    let booked = bookings::table.filter(is_active()).select(bookings::case_id).distinct();
    Ok(of_cases!(conn, council, ids, bookings, booked))
}

/// The day and the status of these sittings.
pub(crate) async fn sitting_days(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[SittingId],
) -> Result<HashMap<SittingId, SittingDay>, StoreError> {
    if ids.is_empty() {
        return Ok(HashMap::new());
    }
    let days = sittings::table
        .filter(sittings::council.eq(council.as_str()))
        .filter(sittings::id.eq_any(ids))
        .select((sittings::id, sittings::held_on, sittings::status));
    let rows: Vec<(SittingId, NaiveDate, String)> = load!(conn, days)?;
    let read = |(id, on, status): (SittingId, NaiveDate, String)| {
        Some((id, (on, SittingStatus::from_code(&status)?)))
    };
    Ok(rows.into_iter().filter_map(read).collect())
}

/// The stored notices that may duplicate the wanted ones: overdue notices and reminders with the same cases and due dates.
pub(super) async fn notices_about(
    conn: &mut Conn,
    council: &CouncilCode,
    wanted: &[WantedTask],
) -> Result<Vec<Task>, StoreError> {
    let cases = distinct(wanted.iter().filter_map(|it| it.case_id));
    let days = distinct(wanted.iter().filter_map(|it| it.due_on));
    let notices = follow_ups::table
        .filter(follow_ups::council.eq(council.as_str()))
        .filter(follow_ups::kind.eq(FollowUpKind::Notice.as_str()))
        .filter(follow_ups::due_key.eq_any(&days))
        .filter(follow_ups::code.eq_any([OVERDUE, REMINDER]))
        .filter(follow_ups::case_id.eq_any(&cases).or(follow_ups::case_id.is_null()));
    load!(conn, notices.select(TaskRow::as_select())).map(TaskRow::records)
}

/// The sittings that have an open task on minutes.
pub(super) async fn sittings_with_open_minutes(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<SittingId>, StoreError> {
    let open = follow_ups::table
        .filter(follow_ups::council.eq(council.as_str()))
        .filter(follow_ups::kind.eq_any(TASKS.map(FollowUpKind::as_str)))
        .filter(follow_ups::status.eq(TaskState::Open.as_str()))
        .filter(follow_ups::code.eq_any(ON_MINUTES))
        .filter(follow_ups::sitting_id.is_not_null());
    load!(conn, open.select(follow_ups::sitting_id.assume_not_null()).distinct())
}

/// Whether the case of a booking is closed, or a record that is as new as the booking may end the child's care. With parameters,
/// PostgreSQL would plan the join for each request.
const MAY_HAVE_ENDED: &str = "(cases.status = 'closed' \
    OR EXISTS (SELECT 1 FROM care_events WHERE care_events.council = bookings.council \
        AND care_events.case_id = bookings.case_id AND care_events.kind = 'episode' AND care_events.ended_on IS NOT NULL \
        AND (care_events.updated_at >= bookings.updated_at OR care_events.ended_on > bookings.booked_on)) \
    OR EXISTS (SELECT 1 FROM source_facts WHERE source_facts.council = bookings.council \
        AND source_facts.case_id = bookings.case_id AND source_facts.recorded_at > bookings.updated_at))";

/// The active bookings on coming sittings whose child may have left care or whose case is closed.
/// Only the filter's case and sitting are used.
pub(super) async fn bookings_that_may_end(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &BookingFilter,
) -> Result<Vec<BookingId>, StoreError> {
    let rows: Vec<(BookingId, SittingId, Option<NaiveDate>)> = load!(conn, {
        let of_booking = cases::council.eq(bookings::council).and(cases::id.eq(bookings::case_id));
        let query = bookings::table
            .inner_join(cases::table.on(of_booking))
            .filter(bookings::council.eq(council.as_str()))
            .filter(is_active())
            .filter(sql::<Bool>(MAY_HAVE_ENDED))
            .order(bookings::id.asc())
            .select((bookings::id, bookings::sitting_id, cases::closed_on))
            .into_boxed::<Db>()
            .filter_some(filter.case_id, |id| bookings::case_id.eq(id))
            .filter_some(filter.sitting_id, |id| bookings::sitting_id.eq(id));
        Prepared(query)
    })?;
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let sittings = distinct(rows.iter().map(|(_, sitting, _)| *sitting));
    let days = sitting_days(conn, council, &sittings).await?;
    let leaves = |(id, sitting, closed_on): (BookingId, SittingId, Option<NaiveDate>)| {
        let (held_on, status) = *days.get(&sitting)?;
        (status == SittingStatus::Scheduled && closed_on.is_none_or(|on| on <= held_on))
            .then_some(id)
    };
    Ok(rows.into_iter().filter_map(leaves).collect())
}

/// The panels that have a sitting to come.
pub(super) async fn panels_sitting_from(
    conn: &mut Conn,
    council: &CouncilCode,
    day: NaiveDate,
) -> Result<Vec<String>, StoreError> {
    let planned = sittings::table
        .filter(sittings::council.eq(council.as_str()))
        .filter(sittings::held_on.ge(day))
        .filter(sittings::status.eq(SittingStatus::Scheduled.as_str()));
    load!(conn, planned.select(sittings::panel).distinct())
}

/// For each of these cases that existed before the check on carers' staff was added, the time of its last change before that upgrade.
pub(super) async fn upgrade_days(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[CaseId],
) -> Result<Vec<(CaseId, Moment)>, StoreError> {
    let older = cases::table
        .filter(cases::council.eq(council.as_str()))
        .filter(cases::id.eq_any(ids))
        .filter(cases::upgraded_at.is_not_null());
    load!(conn, older.select((cases::id, cases::upgraded_at.assume_not_null())))
}
