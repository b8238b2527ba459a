//! Withdrawing a paper that was recorded by mistake. If it belongs to another child, it is recorded there as it was received.

use permanence_core::Code;
use permanence_core::life_cycle::PaperMove;
use permanence_service::external::record::refs_in;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, PaperworkId};
use permanence_store::{Conn, Tx};
use serde_json::Value;

use super::record::Paper;
use super::service::{NewPaper, plan, store_in_txn};
use super::store::{paper_get, paper_update_in_txn};
use crate::bookings::additions::{current_in_txn, touched_in_txn};
use crate::bookings::due::{assess, complete_in_txn};
use crate::bookings::service::{Judged, load_as_stored};
use crate::sittings::store::sitting_lock_in_txn;

/// Withdraws a paper, and does what follows for its item: it may come off the list because the paper is now missing.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it is already withdrawn, or the other
/// booking takes no more papers; [`ServiceError::Invalid`] if the other booking does not exist or is outside the caller's
/// scope.
pub async fn withdraw(
    context: &CouncilContext,
    id: PaperworkId,
    admits: Admits,
    reason: String,
    right_booking: Option<BookingId>,
) -> Result<Judged, ServiceError> {
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| paper_get(conn, council, id).await;
    let paper = context.services.store.read(read).await?.ok_or(ServiceError::NotFound)?;
    let mut item = load_as_stored(context, paper.booking_id).await?;
    if !admits(paper.version) {
        return Err(ServiceError::Stale);
    }
    if !paper.allows(PaperMove::Withdraw) {
        return Err(ServiceError::Conflict("The paper is already withdrawn.".into()));
    }
    let right = match right_booking {
        Some(booking) if booking == paper.booking_id => {
            let message = "The paper already belongs to this booking.";
            return Err(ServiceError::invalid("/rightBookingId", "unchanged", message));
        }
        Some(booking) => Some(plan(context, booking, again(&paper)).await.map_err(elsewhere)?),
        None => None,
    };
    item.papers.retain(|one| one.id != id);
    let (now, today) = (context.services.now(), context.services.today());
    let (judgement, due) = assess(context, &item, today).await?;
    let judged = Judged { item, judgement };
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        sitting_lock_in_txn(tx, &caller.council, judged.item.sitting.id).await?;
        let current = current_in_txn(tx, &caller, paper.booking_id).await?;
        let withdrawn = Paper { withdrawn_on: Some(today), updated_at: now, ..paper };
        let kept = paper_update_in_txn(tx, &caller.council, withdrawn).await?;
        caller.record(tx, now, &kept.ok_or(ServiceError::Stale)?, Some(reason))?;
        let booking = touched_in_txn(tx, &caller, current, now).await?;
        let mut judged = judged.with(booking);
        complete_in_txn(tx, &caller, &mut judged.item, due, now).await?;
        if let Some(right) = right {
            store_in_txn(tx, &caller, right, now).await?;
        }
        Ok(judged)
    };
    context.services.store.write(work).await
}

/// The same paper for another booking.
fn again(paper: &Paper) -> NewPaper {
    let reference = paper.details.get("reference").and_then(Value::as_str);
    NewPaper {
        document: paper.document.clone(),
        received_at: Some(paper.received_at),
        submitted_by: paper.submitted_by.clone().and_then(|role| Code::new(role).ok()),
        approvals: paper.approvals.clone(),
        contents: paper.contents.clone(),
        reference: reference.map(str::to_owned),
        external_refs: refs_in(&paper.details),
    }
}

fn elsewhere(error: ServiceError) -> ServiceError {
    match error {
        ServiceError::NotFound => ServiceError::invalid(
            "/rightBookingId",
            "not_found",
            "The booking does not exist or is outside your scope.",
        ),
        other => other,
    }
}
