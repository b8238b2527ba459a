//! Sums up the audit log of a case by person and day. One screen makes several requests, so their number says nothing.

use std::collections::BTreeMap;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::merged::with_duplicates;
use permanence_cases::service::case_of;
use permanence_service::fact_sheet::local_day;
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::Conn;
use permanence_store::audit::AuditFilter;
use permanence_store::audit::read_journal::ReadKind;
use permanence_store::audit::record::{Actor, AuditEvent};
use permanence_store::ids::CaseId;

use crate::history::store::for_each_event;

/// What a person did with a child's records.
#[dto(code)]
pub enum ReaderAction {
    /// They were shown something about the child, also in a list of children.
    Read,
    /// They added or changed a record.
    Changed,
    /// They asked for a record or a change, and were refused.
    Refused,
}

/// The requests of one person in one role on one day that did the same: read, changed or were refused.
pub(super) struct Visit {
    pub actor: Actor,
    pub action: ReaderAction,
    pub first_at: DateTime<Utc>,
    pub last_at: DateTime<Utc>,
    /// The position of its first event in the log.
    pub seq: i64,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    day: NaiveDate,
    person: String,
    role: Option<String>,
    action: &'static str,
}

/// The visits to a case and to the duplicates that were merged into it, in any order.
pub(super) async fn visits(
    context: &CouncilContext,
    case_id: CaseId,
) -> Result<Vec<Visit>, ServiceError> {
    context.services.reads.drain(&context.services.store).await?;
    let read = async move |conn: &mut Conn, caller: &Caller| {
        let case = case_of(conn, caller, case_id).await?;
        let mut visits = BTreeMap::new();
        for id in with_duplicates(&case) {
            let filter = AuditFilter { case_id: Some(id), ..AuditFilter::default() };
            for_each_event(conn, &caller.council, &filter, |event| add(&mut visits, event)).await?;
        }
        Ok::<_, ServiceError>(visits.into_values().collect())
    };
    context.work().list(read).await
}

fn add(visits: &mut BTreeMap<Key, Visit>, event: AuditEvent) {
    let Some(action) = action_of(&event) else { return };
    let AuditEvent { actor, occurred_at: at, seq, .. } = event;
    let (person, role) = (actor.id.clone(), actor.role.clone());
    let key = Key { day: local_day(at), person, role, action: action.as_str() };
    let visit =
        visits.entry(key).or_insert(Visit { actor, action, first_at: at, last_at: at, seq });
    (visit.first_at, visit.last_at) = (visit.first_at.min(at), visit.last_at.max(at));
}

/// What an event did to the case. A read of the audit log gives `None`, because it shows nothing of the records.
fn action_of(event: &AuditEvent) -> Option<ReaderAction> {
    match event.subject_kind.as_str() {
        kind if kind == ReadKind::RefusedAttempt.as_str() => Some(ReaderAction::Refused),
        kind if kind == ReadKind::AuditLog.as_str() => None,
        _ if event.subject_version.is_none() && event.document.is_none() => {
            Some(ReaderAction::Read)
        }
        _ => Some(ReaderAction::Changed),
    }
}
