//! Queries for the cases that a request has changed or named, to decide what the audit log records about the request.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_store::audit::redaction::REDACTION;
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::of_cases::distinct;
use permanence_store::schema::audit_events;
use permanence_store::{Conn, Moment, StoreError, among, on};

use super::kinds::{CASE, of_cases};
use crate::Caller;

/// Filters these cases to those that the caller's request has changed. The actor is compared too, because clients choose their
/// request ids.
pub(super) async fn cases_changed_by(
    conn: &mut Conn,
    caller: &Caller,
    cases: &BTreeSet<CaseId>,
    since: DateTime<Utc>,
) -> Result<Vec<CaseId>, StoreError> {
    let cases: Vec<CaseId> = cases.iter().copied().collect();
    let changed = audit_events::table
        .filter(audit_events::council.eq(caller.council.as_str()))
        .filter(audit_events::occurred_at.ge(Moment::new(since)))
        .filter(audit_events::case_id.is_not_null())
        .filter(audit_events::document.is_not_null())
        .filter(among!(audit_events::case_id, &cases))
        .filter(audit_events::request_id.eq(&caller.request_id))
        .filter(audit_events::operation.eq(caller.operation))
        .select((audit_events::case_id, audit_events::actor));
    let found: Vec<(Option<CaseId>, String)> = on!(conn, load(changed))?;
    // The actor is compared here and not in SQL, where PostgreSQL without statistics would scan all events of the actor.
    let own = found.into_iter().filter(|(_, actor)| *actor == caller.actor.id);
    Ok(own.filter_map(|(case, _)| case).collect())
}

pub(super) async fn cases_of_records(
    conn: &mut Conn,
    council: &CouncilCode,
    records: &[AnyId],
) -> Result<Vec<CaseId>, StoreError> {
    // Cases are left out here, because the id of a case needs no look-up.
    let kinds = of_cases().map(|(kind, _)| kind).filter(|kind| *kind != CASE.name);
    let kinds: Vec<&str> = kinds.chain([REDACTION]).collect();
    let events = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::subject_kind.eq_any(kinds))
        .filter(audit_events::subject_id.eq_any(records))
        .filter(audit_events::document.is_not_null())
        .select(audit_events::case_id);
    let found: Vec<Option<CaseId>> = on!(conn, load(events))?;
    Ok(distinct(found.into_iter().flatten()))
}
