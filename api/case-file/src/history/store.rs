//! Reads the events of a case, and its timeline from all tables that have dated records about it.
//!
//! A case has a few hundred entries at most, so all are loaded and sorted in memory, and pages are cut from the result.

use chrono::NaiveDate;
use diesel::{ExpressionMethods as _, QueryDsl as _};
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_core::calendar::london;
use permanence_store::audit::record::AuditEvent;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::schema::{audit_events, care_events, follow_ups};
use permanence_store::{Conn, Moment, StoreError, load};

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

/// Returns the care events, the tasks and the imports on the timeline of a case.
pub async fn case_timeline(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
) -> Result<Vec<TimelineEntry>, StoreError> {
    type Day = Option<NaiveDate>;
    let mut entries = Vec::new();
    let mut add = |kind, subject_id, on: Day, until, code, status| {
        entries.extend(on.map(|on| TimelineEntry {
            until,
            status,
            ..TimelineEntry::new(kind, subject_id, on, code)
        }));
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
    let entry = |((at, _), subject_id, operation): Row| {
        let (id, on) =
            (subject_id.unwrap_or_else(|| case_id.untyped()), london::local(at.utc()).date());
        TimelineEntry::new(TimelineEntryKind::Import, id, on, operation)
    };
    Ok(requests.map(entry).collect())
}
