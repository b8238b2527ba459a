//! The history of a case: its changes, its state at any time, and its timeline.

use std::collections::HashMap;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::store::case_get;
use permanence_panel::bookings::settle::settle_case;
use permanence_service::pages::{one_more, page};
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::Conn;
use permanence_store::audit::record::AuditEvent;
use permanence_store::audit::{AuditFilter, audit_list, audit_state_before};
use permanence_store::ids::{AnyId, CaseId};
use serde_json::Value;

use super::readable::{Readable, own_document};
use super::record::{TimelineEntry, TimelineKind};
use super::store::case_timeline;

/// Number of events per query when all events of a case are needed.
const STRIDE: i64 = 1_000;

/// A change to a case or to one of its records.
#[derive(Debug, Clone, PartialEq)]
pub struct CaseChange {
    /// Audit event.
    pub event: AuditEvent,
    /// Members that changed; empty if the caller may not read the content.
    pub differences: Vec<Difference>,
}

/// A member that changed.
#[derive(Debug, Clone, PartialEq)]
pub struct Difference {
    /// JSON Pointer to the member.
    pub pointer: String,
    /// Value before the change, if there was one.
    pub before: Option<Value>,
    /// Value after the change; `None` if the member was removed.
    pub after: Option<Value>,
}

/// A record of a case in its state at a given time.
#[derive(Debug, Clone, PartialEq)]
pub struct StandingRecord {
    /// Kind of record.
    pub kind: String,
    /// Unique id.
    pub id: AnyId,
    /// Version.
    pub version: i64,
    /// Time from which this version applied.
    pub since: DateTime<Utc>,
    /// The complete record.
    pub document: Value,
}

/// Lists the changes of a case, newest first. Also returns the cursor of the next page, if there is one.
///
/// # Errors
/// [`ServiceError::NotFound`] if the case does not exist or is outside the caller's scope.
pub async fn changes(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    privileged: bool,
    before: Option<i64>,
    limit: u16,
) -> Result<(Vec<CaseChange>, Option<i64>), ServiceError> {
    let readable = Readable::whole(services, caller, case_id, privileged).await?;
    readable_changes(services, caller, readable, before, limit).await
}

/// The same with only the content that the caller's permissions cover.
pub(crate) async fn readable_changes(
    services: &Services,
    caller: &Caller,
    readable: Readable,
    before: Option<i64>,
    limit: u16,
) -> Result<(Vec<CaseChange>, Option<i64>), ServiceError> {
    let case_id = readable.case_id;
    settle_case(services, caller, case_id).await?;
    let asking = caller.clone();
    let (changes, next) = services
        .store
        .list(async move |conn: &mut Conn| {
            let filter = AuditFilter {
                case_id: Some(case_id),
                changes_only: true,
                ..AuditFilter::default()
            };
            let (council, rows) = (&asking.council, one_more(limit));
            let events = audit_list(conn, council, &filter, before, true, rows).await?;
            let (events, next) = page(events, limit, |event| event.seq);
            let events = events.into_iter().map(|event| readable.shown(event)).collect();
            Ok::<_, ServiceError>((compared(conn, &asking, events).await?, next))
        })
        .await?;
    Ok((changes, next))
}

/// Lists the changes of a record that belongs to no case, newest first. Also returns the cursor of the next page, if there
/// is one.
pub async fn changes_of_record(
    services: &Services,
    caller: &Caller,
    subject: (&'static str, AnyId),
    before: Option<i64>,
    limit: u16,
) -> Result<(Vec<CaseChange>, Option<i64>), ServiceError> {
    let asking = caller.clone();
    let work = async move |conn: &mut Conn| {
        let filter = AuditFilter {
            subject: Some((subject.0.to_owned(), subject.1)),
            changes_only: true,
            ..AuditFilter::default()
        };
        let rows = one_more(limit);
        let events = audit_list(conn, &asking.council, &filter, before, true, rows).await?;
        let (events, next) = page(events, limit, |event| event.seq);
        Ok::<_, ServiceError>((compared(conn, &asking, events).await?, next))
    };
    services.store.list(work).await
}

/// Returns a case and its records in their state at a given time: the case first, then the others, grouped by kind.
///
/// # Errors
/// [`ServiceError::NotFound`] if the case does not exist, did not exist at that time, or is outside the caller's scope.
pub async fn as_of(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    at: DateTime<Utc>,
    privileged: bool,
) -> Result<Vec<StandingRecord>, ServiceError> {
    let readable = Readable::whole(services, caller, case_id, privileged).await?;
    readable_as_of(services, caller, &readable, at).await
}

/// The same with only the records that the caller's permissions cover.
pub(crate) async fn readable_as_of(
    services: &Services,
    caller: &Caller,
    readable: &Readable,
    at: DateTime<Utc>,
) -> Result<Vec<StandingRecord>, ServiceError> {
    let case_id = readable.case_id;
    settle_case(services, caller, case_id).await?;
    let asking = caller.clone();
    let standing = services
        .store
        .list(async move |conn: &mut Conn| {
            let filter = AuditFilter {
                case_id: Some(case_id),
                changes_only: true,
                until: Some(at + chrono::TimeDelta::microseconds(1)),
                ..AuditFilter::default()
            };
            let mut standing: HashMap<(String, AnyId), AuditEvent> = HashMap::new();
            let mut after = None;
            loop {
                let events =
                    audit_list(conn, &asking.council, &filter, after, false, STRIDE).await?;
                let Some(last) = events.last() else { break };
                after = Some(last.seq);
                for event in events {
                    if let Some(id) = event.subject_id {
                        standing.insert((event.subject_kind.clone(), id), event);
                    }
                }
            }
            Ok::<_, ServiceError>(standing)
        })
        .await?;
    let mut records = Vec::new();
    for ((kind, id), event) in standing {
        let event = readable.shown(event);
        let Some(document) = own_document(&event)? else { continue };
        let (version, since) = (event.subject_version.unwrap_or_default(), event.occurred_at);
        records.push(StandingRecord { kind, id, version, since, document });
    }
    records.sort_by(|one, other| {
        let key = |record: &StandingRecord| (record.kind != "case", record.kind.clone(), record.id);
        key(one).cmp(&key(other))
    });
    if records.first().is_none_or(|first| first.kind != "case") {
        return Err(ServiceError::NotFound);
    }
    Ok(records)
}

/// Lists the timeline of a case in date order. Also returns the cursor of the next page, if there is one.
///
/// # Errors
/// [`ServiceError::NotFound`] if the case does not exist or is outside the caller's scope.
pub async fn timeline(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    kinds: Vec<TimelineKind>,
    after: Option<(NaiveDate, u8, AnyId)>,
    limit: u16,
) -> Result<(Vec<TimelineEntry>, Option<(NaiveDate, u8, AnyId)>), ServiceError> {
    let asking = caller.clone();
    let entries = services
        .store
        .list(async move |conn: &mut Conn| {
            require(conn, &asking, case_id).await?;
            Ok::<_, ServiceError>(case_timeline(conn, &asking.council, case_id).await?)
        })
        .await?;
    let key = |entry: &TimelineEntry| (entry.on, entry.kind as u8, entry.subject_id);
    let mut rest = entries
        .into_iter()
        .filter(|entry| kinds.is_empty() || kinds.contains(&entry.kind))
        .filter(|entry| after.is_none_or(|after| key(entry) > after));
    let page: Vec<TimelineEntry> = rest.by_ref().take(usize::from(limit)).collect();
    let more = rest.next().is_some();
    let next = page.last().filter(|_| more).map(key);
    Ok((page, next))
}

async fn require(conn: &mut Conn, caller: &Caller, case_id: CaseId) -> Result<(), ServiceError> {
    case_get(conn, &caller.council, &caller.scope, case_id)
        .await?
        .map(|_| ())
        .ok_or(ServiceError::NotFound)
}

/// Adds to each event the members that changed since the previous state; `events` are sorted newest first.
async fn compared(
    conn: &mut Conn,
    caller: &Caller,
    events: Vec<AuditEvent>,
) -> Result<Vec<CaseChange>, ServiceError> {
    let mut changes: Vec<CaseChange> = Vec::with_capacity(events.len());
    // The previous state of a record is usually on the same page.
    let mut newer: HashMap<(String, AnyId), usize> = HashMap::new();
    for event in events {
        let Some(id) = event.subject_id.filter(|_| event.document.is_some()) else {
            changes.push(CaseChange { event, differences: Vec::new() });
            continue;
        };
        let subject = (event.subject_kind.clone(), id);
        if let Some(change) =
            newer.insert(subject, changes.len()).and_then(|at| changes.get_mut(at))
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
        let before = if is_first {
            None
        } else {
            audit_state_before(conn, &caller.council, &change.event).await?
        };
        let before = before.as_ref().map(own_document).transpose()?.flatten();
        change.differences = differences(before, own_document(&change.event)?);
    }
    Ok(changes)
}

/// The members that differ between two states of a record, except version and time of change, which always differ.
fn differences(before: Option<Value>, after: Option<Value>) -> Vec<Difference> {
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
        let mut names: Vec<&String> = before.keys().chain(after.keys()).collect();
        names.sort_unstable();
        names.dedup();
        for name in names {
            let below = format!("{pointer}/{}", name.replace('~', "~0").replace('/', "~1"));
            compare(&below, before.get(name), after.get(name), found);
        }
    } else if before != after && !(before.is_none() && after == Some(&Value::Null)) {
        found.push(Difference {
            pointer: pointer.to_owned(),
            before: before.cloned(),
            after: after.cloned(),
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_changed_members_are_returned() {
        let before =
            r#"{"team":"north","details":{"a":1,"b":[1]},"version":1,"updatedAt":"x","sex":null}"#;
        let after =
            r#"{"team":"south","details":{"a":1,"b":[2]},"version":2,"updatedAt":"y","sex":null}"#;
        let told: Vec<String> = differences(before.parse().ok(), after.parse().ok())
            .into_iter()
            .map(|one| one.pointer)
            .collect();
        assert_eq!(told, ["/details/b", "/team"]);
    }

    #[test]
    fn every_member_of_the_first_state_is_new_unless_null() {
        let first = differences(None, r#"{"team":"north","sex":null}"#.parse().ok());
        assert_eq!(first.len(), 1);
        assert!(first.iter().all(|one| one.before.is_none()));
    }
}
