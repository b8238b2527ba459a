//! Reads the history of a case: its changes and its state at any past time, both from the audit log, and its timeline.

use std::collections::HashMap;

use chrono::{DateTime, NaiveDate, Utc};
use itertools::Itertools as _;
use permanence_cases::merged::{duplicates, has_left};
use permanence_cases::service::case_of;
use permanence_panel::due_work::{DueWorkFor, Extent, catch_up};
use permanence_service::pages::{one_more, whole_page};
use permanence_service::{Caller, CouncilContext, ServiceError, Services, Work};
use permanence_store::Conn;
use permanence_store::audit::record::AuditEvent;
use permanence_store::audit::{AuditFilter, audit_list, audit_state_before};
use permanence_store::ids::{AnyId, CaseId};
use serde_json::Value;

use super::readable::{ReadableCase, own_document};
use super::record::{TimelineEntry, TimelineEntryKind};
use super::store::{case_timeline, for_each_event, import_entries};

#[derive(Debug, Clone, PartialEq)]
pub struct CaseChange {
    pub event: AuditEvent,
    /// Fields that changed; empty if the caller may not read the content.
    pub differences: Vec<Difference>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Difference {
    /// JSON Pointer to the field.
    pub pointer: String,
    pub before: Option<Value>,
    /// Value after the change; `None` if the field was removed.
    pub after: Option<Value>,
}

/// A record of a case in its state at a given time.
#[derive(Debug, Clone, PartialEq)]
pub struct RecordVersion {
    pub kind: String,
    pub id: AnyId,
    pub version: i64,
    /// Time from which this version applied.
    pub since: DateTime<Utc>,
    pub document: Value,
}

/// Lists the changes of a case, newest first, with only the content that the caller's permissions cover. Also returns the cursor
/// of the next page, if there is one.
pub(crate) async fn changes(
    context: &CouncilContext,
    readable: ReadableCase,
    before: Option<i64>,
    limit: u16,
) -> Result<(Vec<CaseChange>, Option<i64>), ServiceError> {
    let case_id = readable.case_id;
    catch_up(context, DueWorkFor::Case(case_id), Extent::All).await?;
    let filters = readable.cases.iter().copied().map(changes_of).collect();
    page_of_changes(context.work(), filters, before, limit, Some(readable)).await
}

pub(crate) fn changes_of(case_id: CaseId) -> AuditFilter {
    AuditFilter { case_id: Some(case_id), changes_only: true, ..AuditFilter::default() }
}

/// Lists the changes of a record that belongs to no case, newest first. Also returns the cursor of the next page, if there
/// is one.
pub async fn changes_of_record(
    services: &Services,
    caller: &Caller,
    kind: &str,
    id: AnyId,
    before: Option<i64>,
    limit: u16,
) -> Result<(Vec<CaseChange>, Option<i64>), ServiceError> {
    let subject = Some((kind.to_owned(), id));
    let filter = AuditFilter { subject, changes_only: true, ..AuditFilter::default() };
    page_of_changes(services.work(caller), vec![filter], before, limit, None).await
}

/// Loads a page of changes. `readable` limits their content; without it, all is shown.
async fn page_of_changes(
    work: Work,
    filters: Vec<AuditFilter>,
    before: Option<i64>,
    limit: u16,
    readable: Option<ReadableCase>,
) -> Result<(Vec<CaseChange>, Option<i64>), ServiceError> {
    work.list(async move |conn, caller| {
        let foreign = readable.as_ref().map(|it| it.foreign.clone()).unwrap_or_default();
        let rows = foreign.rows_for(one_more(limit));
        let mut events = Vec::new();
        for filter in &filters {
            events.extend(audit_list(conn, &caller.council, filter, before, true, rows).await?);
        }
        events.retain(|event| !foreign.events.contains(&event.seq));
        events.sort_by_key(|event| std::cmp::Reverse(event.seq));
        let (mut events, next) = whole_page(events, limit, |event| event.seq);
        if let Some(readable) = &readable {
            events = events.into_iter().map(|event| readable.shown(event)).collect();
        }
        Ok::<_, ServiceError>((compared(conn, caller, readable.as_ref(), events).await?, next))
    })
    .await
}

/// Returns a case and its records in their state at a given time: the case first, then the others, grouped by kind.
/// It has only the records that the caller's permissions cover.
///
/// # Errors
/// [`ServiceError::NotFound`] if the case does not exist, did not exist at that time, or is outside the caller's scope.
pub(crate) async fn as_of(
    context: &CouncilContext,
    readable: &ReadableCase,
    at: DateTime<Utc>,
) -> Result<Vec<RecordVersion>, ServiceError> {
    let case_id = readable.case_id;
    catch_up(context, DueWorkFor::Case(case_id), Extent::All).await?;
    let (own, until) = (readable.clone(), Some(at + chrono::TimeDelta::microseconds(1)));
    let standing = context.work().list(async move |conn, caller| {
        let mut standing: HashMap<(String, AnyId), AuditEvent> = HashMap::new();
        let mut keep = |event: AuditEvent| {
            let Some(id) = event.subject_id.filter(|_| own.is_own(&event)) else { return };
            let key = (event.subject_kind.clone(), id);
            if standing.get(&key).is_none_or(|known| known.seq < event.seq) {
                standing.insert(key, event);
            }
        };
        for case_id in own.cases.iter().copied() {
            let filter = AuditFilter { until, ..changes_of(case_id) };
            for_each_event(conn, &caller.council, &filter, &mut keep).await?;
        }
        // Records that have moved to another case are dropped. An attendance has the id of its booking, and so goes with it.
        let gone = standing.values().filter(|event| has_left(event));
        let gone: Vec<AnyId> = gone.filter_map(|event| event.subject_id).collect();
        standing.retain(|(_, id), _| !gone.contains(id));
        Ok::<_, ServiceError>(standing)
    });
    let mut records = Vec::new();
    for ((kind, id), event) in standing.await? {
        let event = readable.shown(event);
        let Some(document) = own_document(&event)? else { continue };
        let (version, since) = (event.subject_version.unwrap_or_default(), event.occurred_at);
        records.push(RecordVersion { kind, id, version, since, document });
    }
    records.sort_by_key(|record| {
        (record.id != case_id.untyped(), record.kind != "case", record.kind.clone(), record.id)
    });
    if records.first().is_none_or(|first| first.kind != "case") {
        return Err(ServiceError::NotFound);
    }
    Ok(records)
}

/// Lists the timeline of a case in date order. Also returns the cursor of the next page, if there is one.
pub async fn timeline(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    kinds: Vec<TimelineEntryKind>,
    after: Option<(NaiveDate, u8, AnyId)>,
    limit: u16,
) -> Result<(Vec<TimelineEntry>, Option<(NaiveDate, u8, AnyId)>), ServiceError> {
    let work = services.work(caller);
    let mut entries = work
        .shown(async move |conn, caller, seal| {
            let case = case_of(conn, caller, case_id).await?;
            let mut entries = case_timeline(conn, &caller.council, case_id).await?;
            entries.extend(super::requests::entries(conn, &caller.council, case_id).await?);
            for duplicate in duplicates(&case) {
                entries.extend(import_entries(conn, &caller.council, duplicate.id).await?);
            }
            entries.retain(|entry| !seal.hides(entry.subject_id));
            Ok::<_, ServiceError>(entries)
        })
        .await?;
    let key = |entry: &TimelineEntry| (entry.on, entry.kind as u8, entry.subject_id);
    entries.sort_by_key(key);
    entries.retain(|entry| kinds.is_empty() || kinds.contains(&entry.kind));
    entries.retain(|entry| after.is_none_or(|after| key(entry) > after));
    Ok(whole_page(entries, limit, key))
}

/// Adds to each event the fields that changed since the previous state; `events` are sorted newest first.
async fn compared(
    conn: &mut Conn,
    caller: &Caller,
    readable: Option<&ReadableCase>,
    events: Vec<AuditEvent>,
) -> Result<Vec<CaseChange>, ServiceError> {
    let mut changes: Vec<CaseChange> = Vec::with_capacity(events.len());
    // The previous state of a record is usually on the same page.
    let mut newer: HashMap<(String, AnyId), usize> = HashMap::new();
    for event in events {
        if let Some(id) = event.subject_id.filter(|_| event.document.is_some())
            && let Some(at) = newer.insert((event.subject_kind.clone(), id), changes.len())
            && let Some(change) = changes.get_mut(at)
        {
            change.differences = differences(own_document(&event)?, own_document(&change.event)?);
        }
        changes.push(CaseChange { event, differences: Vec::new() });
    }
    for ((kind, _), at) in newer {
        let Some(change) = changes.get_mut(at) else {
            continue;
        };
        // An import creates many records at once; skip the query for the first version, which has no previous state.
        let is_first = change.event.subject_version == Some(1)
            && ["case", "care_event"].contains(&kind.as_str());
        let mut before = if is_first {
            None
        } else {
            audit_state_before(conn, &caller.council, &change.event).await?
        };
        while let Some(other) = before.take_if(|one| readable.is_some_and(|it| !it.is_own(one))) {
            before = audit_state_before(conn, &caller.council, &other).await?;
        }
        let before = match readable {
            Some(readable) => before.map(|event| readable.shown(event)),
            None => before,
        };
        let before = before.as_ref().map(own_document).transpose()?.flatten();
        change.differences = differences(before, own_document(&change.event)?);
    }
    Ok(changes)
}

/// The fields that differ between two states of a record, except version and time of change, which always differ.
pub fn differences(before: Option<Value>, after: Option<Value>) -> Vec<Difference> {
    let mut found = Vec::new();
    compare("", before.as_ref(), after.as_ref(), &mut found);
    found.retain(|difference| {
        difference.pointer != "/version" && difference.pointer != "/updatedAt"
    });
    found
}

fn compare(
    pointer: &str,
    before: Option<&Value>,
    after: Option<&Value>,
    found: &mut Vec<Difference>,
) {
    let members =
        |value: Option<&Value>| value.and_then(Value::as_object).cloned().unwrap_or_default();
    let both_objects = [before, after].iter().all(|value| value.is_none_or(Value::is_object));
    if both_objects && (before.is_some() || after.is_some()) {
        let (before, after) = (members(before), members(after));
        for name in before.keys().chain(after.keys()).sorted().dedup() {
            compare(&pointer_to(pointer, name), before.get(name), after.get(name), found);
        }
    } else if before != after && !(before.is_none() && after == Some(&Value::Null)) {
        found.push(Difference {
            pointer: pointer.to_owned(),
            before: before.cloned(),
            after: after.cloned(),
        });
    }
}

/// The JSON Pointer to a field of an object.
pub(crate) fn pointer_to(object: &str, member: &str) -> String {
    format!("{object}/{}", member.replace('~', "~0").replace('/', "~1"))
}
