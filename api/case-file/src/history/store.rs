//! Reads the events of a case, and its timeline from all tables that have dated records about it.
//!
//! A case has a few hundred entries at most, so all are loaded and sorted in memory, and pages are cut from the result.

use chrono::NaiveDate;
use diesel::{BoolExpressionMethods as _, ExpressionMethods as _, JoinOnDsl as _, QueryDsl as _};
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_core::calendar::london;
use permanence_core::contract::record::HISTORY;
use permanence_store::audit::record::AuditEvent;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::{AnyId, BookingId, CareEventId, CaseId, DecisionId, FollowUpId};
use permanence_store::schema::{
    audit_events, bookings, care_events, decisions, follow_ups, sittings,
};
use permanence_store::{Conn, Document, Moment, StoreError, load};

use super::record::{TimelineEntry, TimelineKind};

/// Number of audit events read at a time.
const BATCH_SIZE: i64 = 1_000;

/// Visits all audit events that match, oldest first.
pub(crate) async fn for_each_event(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &AuditFilter,
    mut visit: impl FnMut(AuditEvent),
) -> Result<(), StoreError> {
    let mut after = None;
    loop {
        let events = audit_list(conn, council, filter, after, false, BATCH_SIZE).await?;
        let Some(last) = events.last() else { return Ok(()) };
        after = Some(last.seq);
        events.into_iter().for_each(&mut visit);
    }
}

/// Returns all timeline entries of a case, in date order.
pub async fn case_timeline(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
) -> Result<Vec<TimelineEntry>, StoreError> {
    let mut entries = care_entries(conn, council, case_id).await?;
    entries.extend(booking_entries(conn, council, case_id).await?);
    entries.extend(decision_entries(conn, council, case_id).await?);
    entries.extend(follow_up_entries(conn, council, case_id).await?);
    entries.extend(import_entries(conn, council, case_id).await?);
    entries.sort_by_key(|entry| (entry.on, entry.kind, entry.subject_id));
    Ok(entries)
}

async fn care_entries(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
) -> Result<Vec<TimelineEntry>, StoreError> {
    use care_events::dsl;
    type Row = (CareEventId, Option<NaiveDate>, Option<NaiveDate>, String);
    let rows: Vec<Row> = load!(
        conn,
        dsl::care_events
            .filter(dsl::council.eq(council.as_str()))
            .filter(dsl::case_id.eq(case_id))
            .filter(dsl::withdrawn_on.is_null())
            .select((dsl::id, dsl::started_on, dsl::ended_on, dsl::kind))
    )?;
    let entry = |(id, started_on, ended_on, kind): Row| {
        Some(TimelineEntry {
            on: started_on.or(ended_on)?,
            kind: TimelineKind::CareEvent,
            subject_id: id.untyped(),
            code: kind,
            until: ended_on,
            status: None,
        })
    };
    Ok(rows.into_iter().filter_map(entry).collect())
}

async fn booking_entries(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
) -> Result<Vec<TimelineEntry>, StoreError> {
    let of_booking =
        sittings::council.eq(bookings::council).and(sittings::id.eq(bookings::sitting_id));
    let rows: Vec<(BookingId, NaiveDate, String, String)> = load!(
        conn,
        bookings::table
            .inner_join(sittings::table.on(of_booking))
            .filter(bookings::council.eq(council.as_str()))
            .filter(bookings::case_id.eq(case_id))
            .select((bookings::id, sittings::held_on, bookings::request_type, bookings::status))
    )?;
    let entry = |(id, on, code, status): (BookingId, NaiveDate, String, String)| TimelineEntry {
        on,
        kind: TimelineKind::Booking,
        subject_id: id.untyped(),
        code,
        until: None,
        status: Some(status),
    };
    Ok(rows.into_iter().map(entry).collect())
}

async fn decision_entries(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
) -> Result<Vec<TimelineEntry>, StoreError> {
    use decisions::dsl;
    type Row = (DecisionId, NaiveDate, String, String, Document);
    let rows: Vec<Row> = load!(
        conn,
        dsl::decisions
            .filter(dsl::council.eq(council.as_str()))
            .filter(dsl::case_id.eq(case_id))
            .filter(dsl::withdrawn_on.is_null())
            .select((dsl::id, dsl::decided_on, dsl::outcome, dsl::kind, dsl::details))
    )?;
    let entry = |(id, on, code, kind, details): Row| TimelineEntry {
        on,
        kind: TimelineKind::Decision,
        subject_id: id.untyped(),
        code,
        until: None,
        status: Some(if details.0.get(HISTORY).is_some() { HISTORY.to_owned() } else { kind }),
    };
    Ok(rows.into_iter().map(entry).collect())
}

async fn follow_up_entries(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
) -> Result<Vec<TimelineEntry>, StoreError> {
    use follow_ups::dsl;
    type Row = (FollowUpId, Option<NaiveDate>, Option<NaiveDate>, String, String);
    let rows: Vec<Row> = load!(
        conn,
        dsl::follow_ups
            .filter(dsl::council.eq(council.as_str()))
            .filter(dsl::case_id.eq(case_id))
            .select((dsl::id, dsl::completed_on, dsl::due_on, dsl::code, dsl::status))
    )?;
    let entry = |(id, completed_on, due_on, code, status): Row| {
        Some(TimelineEntry {
            on: completed_on.or(due_on)?,
            kind: TimelineKind::FollowUp,
            subject_id: id.untyped(),
            code,
            until: due_on,
            status: Some(status),
        })
    };
    Ok(rows.into_iter().filter_map(entry).collect())
}

/// One entry per request that imported data for the case.
pub(super) async fn import_entries(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
) -> Result<Vec<TimelineEntry>, StoreError> {
    use audit_events::dsl;
    type Row = ((Moment, Option<String>), Option<AnyId>, String);
    let rows: Vec<Row> = load!(
        conn,
        dsl::audit_events
            .filter(dsl::council.eq(council.as_str()))
            .filter(dsl::case_id.eq(case_id))
            .filter(dsl::operation.eq("createImport"))
            .filter(dsl::document.is_not_null())
            .order(dsl::seq.asc())
            .select(((dsl::occurred_at, dsl::request_id), dsl::subject_id, dsl::operation))
    )?;
    let requests = rows.into_iter().dedup_by(|(request, ..), (next, ..)| request == next);
    let entry = |((at, _), subject_id, operation): Row| TimelineEntry {
        on: london::local(at.utc()).date(),
        kind: TimelineKind::Import,
        subject_id: subject_id.unwrap_or_else(|| case_id.untyped()),
        code: operation,
        until: None,
        status: None,
    };
    Ok(requests.map(entry).collect())
}
