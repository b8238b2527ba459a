//! Withdrawing a paper that was recorded by mistake. If it belongs to another child, it is recorded there as it was received.

use permanence_core::Code;
use permanence_core::life_cycle::PaperMove;
use permanence_service::external::record::refs_in;
use permanence_service::{Admits, CouncilContext, ServiceError, Unit};
use permanence_store::StoreError;
use permanence_store::ids::{BookingId, PaperId};

use super::files::load;
use super::record::{Paper, remove_content};
use super::service::{DatedPaper, ItemAfterChange, NewPaper, plan, store_in_txn};
use super::store::paper_list_of_case;
use crate::bookings::service::{AssessedItem, unknown_booking_at};

/// Withdraws a paper, and does what follows for its item: it may come off the list because the paper is now missing.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it is already withdrawn, or the other
/// booking takes no more papers; [`ServiceError::Invalid`] if the other booking does not exist or is outside the caller's
/// scope.
pub async fn withdraw(
    context: &CouncilContext,
    id: PaperId,
    admits: Admits,
    reason: String,
    right_booking: Option<BookingId>,
) -> Result<AssessedItem, ServiceError> {
    let (mut paper, mut item) = load(context, id).await?;
    if !admits(paper.version) {
        return Err(ServiceError::Stale);
    }
    if !paper.allows(PaperMove::Withdraw) {
        return Err(ServiceError::Conflict("The paper is already withdrawn.".into()));
    }
    let work = context.work();
    let right = match right_booking {
        Some(booking) if booking == paper.booking_id => {
            let message = "The paper already belongs to this booking.";
            return Err(ServiceError::invalid("/rightBookingId", "unchanged", message));
        }
        Some(booking) => {
            let planned = plan(context, booking, copy_of(&paper), work.now).await;
            let (mut copy, changed) =
                planned.map_err(|error| unknown_booking_at("/rightBookingId", error))?;
            copy.edit_details(|details| details.files = paper.files()).map_err(StoreError::from)?;
            Some((copy, changed))
        }
        None => None,
    };
    item.papers.retain(|one| one.id != id);
    paper.withdrawn_on = Some(context.services.today());
    let changed = ItemAfterChange::assess(context, item).await?;
    work.write(async move |unit| {
        let booking = changed.lock_in_txn(unit).await?;
        if let Some((moved, _)) = &right {
            if moved.case_id != paper.case_id {
                empty_copies(unit, &paper).await?;
            }
            remove_content(&mut paper.details);
        }
        unit.update(paper, Some(reason)).await?;
        let judged = changed.finish_in_txn(unit, booking).await?;
        if let Some((copy, changed)) = right {
            store_in_txn(unit, copy, changed).await?;
        }
        Ok(judged)
    })
    .await
}

/// The same paper for another booking.
fn copy_of(paper: &Paper) -> DatedPaper {
    let new = NewPaper {
        document: paper.document.clone(),
        received_at: Some(paper.received_at),
        submitted_by: paper.submitted_by.clone().and_then(|role| Code::new(role).ok()),
        approvals: paper.approvals.clone(),
        contents: paper.contents.clone(),
        reference: paper.reference(),
        link: paper.link(),
        external_refs: refs_in(&paper.details),
    };
    DatedPaper(new, paper.written_on())
}

/// Removes the content from the copies of a paper that was submitted for the wrong child.
/// Booking a postponed request again makes such copies.
async fn empty_copies(unit: &mut Unit<'_>, wrong: &Paper) -> Result<(), ServiceError> {
    // A copy keeps the type and the time of receipt.
    let content = |paper: &Paper| {
        (paper.document.clone(), paper.received_at, paper.files(), paper.reference(), paper.link())
    };
    for mut paper in paper_list_of_case(unit.tx, unit.council, wrong.case_id).await? {
        let is_copy = paper.booking_id != wrong.booking_id && content(&paper) == content(wrong);
        if is_copy && remove_content(&mut paper.details) {
            unit.update(paper, None).await?;
        }
    }
    Ok(())
}
