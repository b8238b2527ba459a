//! Prevents the approval of a redaction from removing more than its preview showed.
//!
//! Data that was added after the request is found in the audit log, so the preview is not stored.

use std::collections::BTreeSet;

use permanence_cases::access::service::RESTRICT;
use permanence_cases::merged::MERGE;
use permanence_service::audit::kinds::{CASE_ACCESS, HOLD};
use permanence_service::{JOBS_ACTOR, ServiceError, Unit};
use permanence_store::audit::record::AuditEvent;
use permanence_store::audit::redaction::REDACTION;
use permanence_store::audit::{AuditFilter, audit_list};
use permanence_store::ids::RedactionId;

use super::gather::GatheredPieces;
use super::piece::{Piece, PieceLocation, State};

/// Refuses a plan that reaches a later merge, deletes a later version, or edits a record that got the data later.
pub(super) async fn refuse(
    unit: &mut Unit<'_>,
    id: RedactionId,
    plan: &GatheredPieces,
) -> Result<(), ServiceError> {
    let subject = Some((REDACTION.to_owned(), id.untyped()));
    let filter = AuditFilter { subject, changes_only: true, ..AuditFilter::default() };
    let request = audit_list(unit.tx, unit.council, &filter, None, false, 1).await?;
    let asked = request.first().map_or(0, |event| event.seq);

    let mut events = plan.rows.iter().flat_map(|row| &row.events);
    let is_own = |event: &AuditEvent| event.case_id.is_some_and(|id| plan.cases.contains(&id));
    let merge = events.find(|it| it.seq > asked && it.operation == MERGE && is_own(it));

    let changed = plan.changed().filter_map(|piece| Some((piece, event_of(plan, piece)?)));
    let (earlier, later): (Vec<_>, Vec<_>) = changed.partition(|(_, event)| event.seq < asked);
    let seen: BTreeSet<_> = earlier.iter().map(|(piece, _)| piece.id).collect();
    let unseen = later.into_iter().find(|(piece, event)| {
        !is_bookkeeping(event) && (piece.state == State::Removed || !seen.contains(&piece.id))
    });
    let Some(event) = merge.or(unseen.map(|(_, event)| event)) else { return Ok(()) };
    let message = format!(
        "The records have changed since the request (`{}`), so an approval would remove more than its preview had. Reject it, and ask again.",
        event.operation
    );
    Err(ServiceError::conflict_at("", "preview_changed", message))
}

fn event_of<'a>(plan: &'a GatheredPieces, piece: &Piece) -> Option<&'a AuditEvent> {
    match piece.location {
        PieceLocation::Event(row, index) => plan.rows.get(row)?.events.get(index),
        PieceLocation::Reason(row) => plan.rows.get(row)?.events.first(),
        PieceLocation::Record(_) | PieceLocation::Response(_) => None,
    }
}

/// Whether an event may come between request and approval: a change of access or holds, a restriction, or the server's own work.
fn is_bookkeeping(event: &AuditEvent) -> bool {
    [CASE_ACCESS.name, HOLD.name].contains(&event.subject_kind.as_str())
        || event.operation == RESTRICT
        || event.actor.id == JOBS_ACTOR
}
