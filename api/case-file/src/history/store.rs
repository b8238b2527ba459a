//! Reads the events of a case, and its timeline from all tables that have dated records about it.
//!
//! A case has a few hundred entries at most, so all are loaded and sorted in memory, and pages are cut from the result.

use chrono::NaiveDate;
use diesel::{BoolExpressionMethods as _, ExpressionMethods as _, JoinOnDsl as _, QueryDsl as _};
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_core::calendar::london;
use permanence_core::contract::record::HISTORY;
use permanence_panel::decisions::record::DecisionKind;
use permanence_store::audit::record::AuditEvent;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::schema::{
    audit_events, bookings, care_events, decisions, follow_ups, sittings,
};
use permanence_store::{Conn, Document, Moment, StoreError, load};

use super::record::{TimelineEntry, TimelineEntryKind};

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
    type Day = Option<NaiveDate>;
    let mut entries = Vec::new();
    let mut add = |kind, subject_id, on: Day, until, code, status| {
        entries.extend(on.map(|on| TimelineEntry { on, kind, subject_id, code, until, status }));
    };

    let events = care_events::table
        .filter(care_events::council.eq(council.as_str()))
        .filter(care_events::case_id.eq(case_id))
        .filter(care_events::withdrawn_on.is_null());
    let columns =
        (care_events::id, care_events::started_on, care_events::ended_on, care_events::kind);
    let rows: Vec<(AnyId, Day, Day, String)> = load!(conn, events.select(columns))?;
    for (id, started_on, ended_on, kind) in rows {
        add(TimelineEntryKind::CareEvent, id, started_on.or(ended_on), ended_on, kind, None);
    }

    let of_booking =
        sittings::council.eq(bookings::council).and(sittings::id.eq(bookings::sitting_id));
    let booked = bookings::table
        .inner_join(sittings::table.on(of_booking))
        .filter(bookings::council.eq(council.as_str()))
        .filter(bookings::case_id.eq(case_id))
        .select((bookings::id, sittings::held_on, bookings::request_type, bookings::status));
    let rows: Vec<(AnyId, NaiveDate, String, String)> = load!(conn, booked)?;
    for (id, on, request_type, status) in rows {
        add(TimelineEntryKind::Booking, id, Some(on), None, request_type, Some(status));
    }

    let decided = decisions::table
        .filter(decisions::council.eq(council.as_str()))
        .filter(decisions::case_id.eq(case_id))
        .filter(decisions::withdrawn_on.is_null());
    let rows: Vec<(AnyId, NaiveDate, String, String, bool, Document)> = {
        use decisions::{decided_on, details, id, kind, outcome, recommends};
        load!(conn, decided.select((id, decided_on, outcome, kind, recommends, details)))?
    };
    for (id, on, outcome, kind, recommends, Document(details)) in rows {
        let kind = if recommends { DecisionKind::Recommendation.as_str().to_owned() } else { kind };
        let status = if details.get(HISTORY).is_some() { HISTORY.to_owned() } else { kind };
        add(TimelineEntryKind::Decision, id, Some(on), None, outcome, Some(status));
    }

    let tasks = follow_ups::table
        .filter(follow_ups::council.eq(council.as_str()))
        .filter(follow_ups::case_id.eq(case_id));
    let rows: Vec<(AnyId, Day, Day, String, String)> = {
        use follow_ups::{code, completed_on, due_on, id, status};
        load!(conn, tasks.select((id, completed_on, due_on, code, status)))?
    };
    for (id, completed_on, due_on, code, status) in rows {
        add(TimelineEntryKind::FollowUp, id, completed_on.or(due_on), due_on, code, Some(status));
    }

    entries.extend(import_entries(conn, council, case_id).await?);
    entries.sort_by_key(|entry| (entry.on, entry.kind, entry.subject_id));
    Ok(entries)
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
        kind: TimelineEntryKind::Import,
        subject_id: subject_id.unwrap_or_else(|| case_id.untyped()),
        code: operation,
        until: None,
        status: None,
    };
    Ok(requests.map(entry).collect())
}
