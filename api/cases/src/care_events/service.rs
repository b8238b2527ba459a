//! Recording, updating and withdrawing care events.

use std::sync::Arc;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::care::EndReason;
use permanence_service::access::claims::refuse_only_named;
use permanence_service::fact_sheet::local_day;
use permanence_service::{
    Admits, Audited, Caller, Creation, Idempotent, ServiceError, Services, Unit, audited, current,
};
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::{CareEventId, CaseId};
use permanence_store::{Conn, StoreError};
use serde::Deserialize as _;
use serde_json::{Map, Value};

use super::days::refuse_impossible_day;
use super::kinds::{CareEventKind, faults};
use super::record::CareEvent;
use super::store::{
    care_event_create_in_txn, care_event_find, care_event_get, care_event_list,
    care_event_list_for_cases,
};
use crate::closure::{refuse_after_closure, reopen_for_return};
use crate::facts::child::child_load;
use crate::facts::kind::refuse_care_of_carer;
use crate::merged::unmerged_in_txn;
use crate::owners::OtherChildrensData;
use crate::protections::service::log_changes;
use crate::record::Case;
use crate::retention::sealing::seal_changed;
pub use crate::service::case_of;
use crate::store::case_lock_in_txn;

/// A new event recorded by hand; its details have the format of its kind.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewCareEvent {
    pub kind: CareEventKind,
    /// Date of the event, or its first day.
    pub started_on: Option<NaiveDate>,
    pub ended_on: Option<NaiveDate>,
    pub details: Map<String, Value>,
    pub source: Option<String>,
}

impl NewCareEvent {
    pub(super) fn event(mut self, case_id: CaseId, now: DateTime<Utc>) -> CareEvent {
        self.kind.drop_unset(&mut self.details);
        CareEvent {
            id: CareEventId::generate(),
            case_id,
            kind: self.kind.as_str().to_owned(),
            started_on: self.started_on,
            ended_on: self.ended_on,
            details: Value::Object(self.details),
            source: self.source.unwrap_or_else(|| "api".to_owned()),
            source_key: None,
            withdrawn_on: None,
            version: 1,
            created_at: now,
            updated_at: now,
        }
    }
}

/// An error if the event has unusual values and the request asked to refuse those. It is returned only after all other
/// checks, and not for a repeated request.
pub type UnusualRefusal = Result<(), ServiceError>;

/// Changes an event in place.
pub type Edit = Arc<dyn Fn(&mut CareEvent) -> Result<(), ServiceError> + Send + Sync>;

#[derive(Clone)]
pub struct CareEventChange {
    pub edit: Edit,
    pub why: Option<String>,
    pub refusal: UnusualRefusal,
}

pub async fn add_event(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    new: NewCareEvent,
    refusal: UnusualRefusal,
    once: Idempotent<CareEvent>,
) -> Result<Creation<CareEvent>, ServiceError> {
    let faults = faults(new.kind, new.started_on, new.ended_on, &new.details);
    if !faults.is_empty() {
        return Err(ServiceError::Invalid(faults));
    }
    let work = services.work(caller);
    let event = new.event(case_id, work.now);
    let may_seal = ends_in_adoption(&event);
    let created = work.create(once, async move |unit| {
        let case = unmerged_in_txn(unit, case_id).await?;
        refuse_after_closure(&case, "/startedOn", event.started_on)?;
        refuse_impossible_day(&case, None, &event, local_day(unit.now))?;
        refuse_used_id(unit, &event).await?;
        check_post(unit, &case, &event)?;
        refuse_care_of_carer(&case, &event)?;
        refusal?;
        reopen_for_return(unit, case, &event).await?;
        care_event_create_in_txn(unit.tx, unit.council, std::slice::from_ref(&event)).await?;
        unit.audit(&event, None)?;
        if may_seal {
            seal_changed(unit, case_id).await?;
        }
        Ok(event)
    });
    let created = created.await?;
    if may_seal {
        log_changes(services, &caller.council).await;
    }
    Ok(created)
}

fn ends_in_adoption(event: &CareEvent) -> bool {
    let end = event.details.get("end").and_then(|it| EndReason::deserialize(it).ok());
    event.kind == CareEventKind::Episode.as_str() && end.is_some_and(EndReason::is_adoption)
}

/// Refuses a change of episodes by a caller whose only link to the case is a post on it. Episodes decide whether the
/// child is in care, and when the posts of the carers' staff end.
fn check_post(unit: &Unit<'_>, case: &Case, event: &CareEvent) -> Result<(), ServiceError> {
    match event.kind == CareEventKind::Episode.as_str() {
        true => refuse_only_named(unit.caller, case, local_day(unit.now)),
        false => Ok(()),
    }
}

/// Rejects an id of another system that an event of the same kind and case has already.
async fn refuse_used_id(unit: &mut Unit<'_>, event: &CareEvent) -> Result<(), ServiceError> {
    let refs = event.external_refs();
    if refs.is_empty() {
        return Ok(());
    }
    case_lock_in_txn(unit.tx, unit.council, event.case_id).await?;
    let others = care_event_list_for_cases(unit.tx, unit.council, &[event.case_id]).await?;
    let others = others.iter().filter(|other| other.kind == event.kind);
    let used: Vec<_> = others.flat_map(CareEvent::external_refs).collect();
    refs.iter().position(|key| used.iter().any(|it| it.is_same(key))).map_or(Ok(()), |index| {
        let message = "Another event of this kind and case has this id of the other system.";
        Err(ServiceError::conflict_at(format!("/externalRefs/{index}"), "already_used", message))
    })
}

/// Reads an event of a case. It is also found under a case from which a merge or its undo has moved it, because
/// readers of the change feed have that address.
pub async fn get_event(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    id: CareEventId,
) -> Result<CareEvent, ServiceError> {
    let read = async |conn: &mut Conn| {
        let case = case_of(conn, caller, case_id).await?;
        let event =
            care_event_find(conn, &caller.council, id).await?.ok_or(ServiceError::NotFound)?;
        if event.case_id != case_id {
            let subject = Some((event.subject().kind.to_owned(), id.untyped()));
            let here = AuditFilter {
                subject,
                case_id: Some(case_id),
                changes_only: true,
                ..AuditFilter::default()
            };
            if audit_list(conn, &caller.council, &here, None, false, 1).await?.is_empty() {
                return Err(ServiceError::NotFound);
            }
            case_of(conn, caller, event.case_id).await?;
        } else if OtherChildrensData::of(conn, &caller.council, &case)
            .await?
            .records
            .contains(&id.untyped())
        {
            return Err(ServiceError::NotFound);
        }
        Ok(event)
    };
    services.store.read(read).await
}

/// Lists the events of a case. Also returns the cursor of the next page, if there is one.
pub async fn list_events(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    kinds: Vec<CareEventKind>,
    after: Option<CareEventId>,
    limit: u16,
) -> Result<(Vec<CareEvent>, Option<CareEventId>), ServiceError> {
    let kinds: Vec<String> = kinds.iter().map(|kind| kind.as_str().to_owned()).collect();
    let key = |event: &CareEvent| event.id;
    let page = services.work(caller).page(limit, key, async move |conn, caller, rows| {
        let case = case_of(conn, caller, case_id).await?;
        let foreign = OtherChildrensData::of(conn, &caller.council, &case).await?;
        let rows = foreign.rows_for(rows);
        let mut found =
            care_event_list(conn, &caller.council, case_id, &kinds, after, rows).await?;
        found.retain(|it| !foreign.records.contains(&it.id.untyped()));
        Ok::<_, ServiceError>(found)
    });
    page.await
}

/// The ids of the events from which the child's facts follow.
pub(super) async fn counting(
    services: &Services,
    caller: &Caller,
    id: CaseId,
) -> Result<Vec<CareEventId>, ServiceError> {
    let read = async |conn: &mut Conn| child_load(conn, &caller.council, &caller.scope, id).await;
    Ok(services.store.read(read).await?.ok_or(ServiceError::NotFound)?.counting_events())
}

/// Updates or withdraws an event.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Invalid`] if the changed event is not valid;
/// any error of the edit.
pub async fn update_event(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    id: CareEventId,
    admits: Admits,
    change: CareEventChange,
) -> Result<CareEvent, ServiceError> {
    let changed = services.work(caller).write(async move |unit| {
        let case = unmerged_in_txn(unit, case_id).await?;
        let before = current(care_event_get(unit.tx, unit.council, case_id, id).await?, &admits)?;
        let mut event = before.clone();
        (change.edit)(&mut event)?;
        if event == before {
            return Ok((before, false));
        }
        let kind =
            CareEventKind::parse(&event.kind).ok_or(StoreError::Corrupt("a care event's kind"))?;
        let details = event.details.as_object().cloned().unwrap_or_default();
        let faults = faults(kind, event.started_on, event.ended_on, &details);
        if !faults.is_empty() {
            return Err(ServiceError::Invalid(faults));
        }
        refuse_impossible_day(&case, Some(&before), &event, local_day(unit.now))?;
        event.note_uncorrected(before.uncorrected().as_ref().unwrap_or(&before));
        check_post(unit, &case, &event)?;
        refuse_care_of_carer(&case, &event)?;
        change.refusal?;
        reopen_for_return(unit, case, &event).await?;
        let event = unit.update(event, change.why).await?;
        // The change can require a seal: the episode may end in an adoption, or have ceased to be a return to care.
        let is_sealed = kind == CareEventKind::Episode && seal_changed(unit, case_id).await?;
        Ok((event, is_sealed))
    });
    let (event, is_sealed) = changed.await?;
    if is_sealed {
        log_changes(services, &caller.council).await;
    }
    Ok(event)
}

audited!(CareEvent as CARE_EVENT, case_id);
