//! Recording, updating and withdrawing care events.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_service::pages::{one_more, page};
use permanence_service::{
    Admits, Audited, Caller, Creation, Idempotent, ServiceError, Services, Subject,
};
use permanence_store::ids::{CareEventId, CaseId};
use permanence_store::{Conn, StoreError, Tx};
use serde_json::{Map, Value};

use super::kinds::{CareEventKind, faults};
use super::record::CareEvent;
use super::store::{
    care_event_create_in_txn, care_event_get, care_event_list, care_event_update_in_txn,
};
use crate::closure::refuse_after_closure;
use crate::record::Case;
use crate::store::case_get;

/// A new event recorded by hand; its details have the format of its kind.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewCareEvent {
    /// Kind of event.
    pub kind: CareEventKind,
    /// Date of the event, or its first day.
    pub started_on: Option<NaiveDate>,
    /// Last day.
    pub ended_on: Option<NaiveDate>,
    /// Details of the event.
    pub details: Map<String, Value>,
    /// Source of the information.
    pub source: Option<String>,
}

/// Changes an event in place.
pub type Edit = Arc<dyn Fn(&mut CareEvent) -> Result<(), ServiceError> + Send + Sync>;

/// A change to an event.
#[derive(Clone)]
pub struct CareEventChange {
    /// Applies the change.
    pub edit: Edit,
    /// Reason.
    pub why: Option<String>,
}

/// Records an event.
///
/// # Errors
/// [`ServiceError::NotFound`] if the case does not exist or is outside the caller's scope.
pub async fn add_event(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    new: NewCareEvent,
    once: Idempotent<CareEvent>,
) -> Result<Creation<CareEvent>, ServiceError> {
    let faults = faults(new.kind, new.started_on, new.ended_on, &new.details);
    if !faults.is_empty() {
        return Err(ServiceError::Invalid(faults));
    }
    let (now, caller) = (services.now(), caller.clone());
    let event = CareEvent {
        id: CareEventId::generate(),
        case_id,
        kind: new.kind.as_str().to_owned(),
        started_on: new.started_on,
        ended_on: new.ended_on,
        details: Value::Object(new.details),
        source: new.source.unwrap_or_else(|| "api".to_owned()),
        source_key: None,
        withdrawn_on: None,
        version: 1,
        created_at: now,
        updated_at: now,
    };
    services
        .store
        .write(async move |tx: &mut Tx| {
            once.run_in_txn(tx, now, async |tx| {
                let case = case_of(tx, &caller, case_id).await?;
                refuse_after_closure(&case, "/startedOn", event.started_on)?;
                care_event_create_in_txn(tx, &caller.council, std::slice::from_ref(&event)).await?;
                caller.record(tx, now, &event, None)?;
                Ok(event)
            })
            .await
        })
        .await
}

/// Reads an event.
///
/// # Errors
/// [`ServiceError::NotFound`] if the record does not exist or its case is outside the caller's scope.
pub async fn get_event(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    id: CareEventId,
) -> Result<CareEvent, ServiceError> {
    let event = services
        .store
        .read(async |conn: &mut Conn| {
            case_of(conn, caller, case_id).await?;
            Ok::<_, ServiceError>(care_event_get(conn, &caller.council, case_id, id).await?)
        })
        .await?
        .ok_or(ServiceError::NotFound)?;
    Ok(event)
}

/// Lists the events of a case. Also returns the cursor of the next page, if there is one.
///
/// # Errors
/// [`ServiceError::NotFound`] if the case does not exist or is outside the caller's scope.
pub async fn list_events(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    kinds: Vec<CareEventKind>,
    after: Option<CareEventId>,
    limit: u16,
) -> Result<(Vec<CareEvent>, Option<CareEventId>), ServiceError> {
    let asking = caller.clone();
    let events = services
        .store
        .list(async move |conn: &mut Conn| {
            case_of(conn, &asking, case_id).await?;
            let kinds: Vec<String> = kinds.iter().map(|kind| kind.as_str().to_owned()).collect();
            let (council, rows) = (&asking.council, one_more(limit));
            let found = care_event_list(conn, council, case_id, &kinds, after, rows).await?;
            Ok::<_, ServiceError>(found)
        })
        .await?;
    Ok(page(events, limit, |event| event.id))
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
    let (now, caller) = (services.now(), caller.clone());
    services
        .store
        .write(async move |tx: &mut Tx| {
            case_of(tx, &caller, case_id).await?;
            let before = care_event_get(tx, &caller.council, case_id, id)
                .await?
                .ok_or(ServiceError::NotFound)?;
            if !admits(before.version) {
                return Err(ServiceError::Stale);
            }
            let mut event = before.clone();
            (change.edit)(&mut event)?;
            if event == before {
                return Ok(before);
            }
            let kind = CareEventKind::parse(&event.kind)
                .ok_or(StoreError::Corrupt("a care event's kind"))?;
            let details = event.details.as_object().cloned().unwrap_or_default();
            let faults = faults(kind, event.started_on, event.ended_on, &details);
            if !faults.is_empty() {
                return Err(ServiceError::Invalid(faults));
            }
            event.note_uncorrected(before.uncorrected().as_ref().unwrap_or(&before));
            event.updated_at = now;
            let event = care_event_update_in_txn(tx, &caller.council, event)
                .await?
                .ok_or(ServiceError::Stale)?;
            caller.record(tx, now, &event, change.why)?;
            Ok(event)
        })
        .await
}

pub async fn case_of(
    conn: &mut Conn,
    caller: &Caller,
    case_id: CaseId,
) -> Result<Case, ServiceError> {
    case_get(conn, &caller.council, &caller.scope, case_id).await?.ok_or(ServiceError::NotFound)
}

impl Audited for CareEvent {
    fn subject(&self) -> Subject {
        Subject {
            kind: "care_event",
            id: self.id.untyped(),
            version: self.version,
            case_id: Some(self.case_id),
        }
    }
}
