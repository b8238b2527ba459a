//! Booking a case again after the panel has postponed it. The new booking takes over the papers and the legal advice of the
//! earlier one, and refers to it.

use permanence_core::contract::fact;
use permanence_service::codes::postpones;
use permanence_service::external::record::set_refs;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::StoreError;
use permanence_store::ids::{BookingId, LegalAdviceId, PaperId};

use super::item::Item;
use super::record::ABOUT;
use super::record::{Booking, BookingStatus};
use super::service::{load_as_stored, unknown_booking_at};
use crate::legal_advice::record::LegalAdvice;
use crate::papers::record::{AFTER_DECISION, Paper};

/// What a booking takes over from an earlier one.
#[derive(Debug, Clone, Default)]
pub(crate) struct CarriedRecords {
    pub(crate) papers: Vec<Paper>,
    pub(crate) advice: Vec<LegalAdvice>,
}

/// Returns copies of the papers and the legal advice of an earlier booking.
///
/// # Errors
/// [`ServiceError::Invalid`] if the earlier booking does not exist or is about something else; [`ServiceError::ConflictAt`]
/// if its decision did not postpone it.
pub(super) async fn carried_over(
    context: &CouncilContext,
    earlier: BookingId,
    booking: &mut Booking,
) -> Result<CarriedRecords, ServiceError> {
    let pointer = "/continuesId";
    let loaded = load_as_stored(context, earlier).await;
    let item = loaded.map_err(|error| unknown_booking_at(pointer, error))?;
    let before = &item.booking;
    if (before.case_id, &before.request_type) != (booking.case_id, &booking.request_type) {
        let message = "The booking must have the same case and type of request.";
        return Err(ServiceError::invalid(pointer, "not_found", message));
    }
    let policy = context.policy(item.sitting.held_on)?;
    let outcome = before.status_reason.clone().map(permanence_core::Code::new);
    let was_postponed = before.status == BookingStatus::Decided
        && matches!(outcome, Some(Ok(outcome)) if postpones(policy, &outcome));
    if !was_postponed {
        let message = "The panel has not postponed this booking. Move a booking that has no decision instead.";
        return Err(ServiceError::conflict_at(pointer, "not_postponed", message));
    }
    if let Some(about) = before.facts.get(ABOUT) {
        booking.facts.entry(ABOUT).or_insert_with(|| about.clone());
    }
    // After a move, or with another subject, the request may be about other carers.
    let today = context.services.today();
    let facts = item.child.facts(context.policy(today)?.dictionary(), today)?;
    let has_moved = facts.date(fact::PLACEMENT_STARTED_ON) > Some(item.sitting.held_on);
    if !has_moved && booking.about() == before.about() {
        booking.details.carers.clone_from(&before.details.carers);
    }
    let again = |mut paper: Paper| -> Result<Paper, StoreError> {
        let earlier = paper.id;
        // An id in another system can belong to only one paper, so the copy gets none.
        set_refs(&mut paper.details, Vec::new());
        paper.edit_details(|details| {
            details.carried_from = Some(earlier);
            details.other.shift_remove(AFTER_DECISION);
        })?;
        Ok(Paper {
            id: PaperId::generate(),
            booking_id: booking.id,
            version: 1,
            created_at: booking.created_at,
            updated_at: booking.created_at,
            ..paper
        })
    };
    let advised = |advice: LegalAdvice| LegalAdvice {
        id: LegalAdviceId::generate(),
        booking_id: Some(booking.id),
        version: 1,
        created_at: booking.created_at,
        updated_at: booking.created_at,
        ..advice
    };
    Ok(CarriedRecords {
        papers: item.papers.into_iter().map(again).collect::<Result<_, _>>()?,
        advice: item.advice.into_iter().map(advised).collect(),
    })
}

/// Stores what a new booking takes over.
pub(super) async fn carry_over_in_txn(
    unit: &mut Unit<'_>,
    item: &Item,
) -> Result<(), ServiceError> {
    for paper in &item.papers {
        unit.create(paper, None).await?;
    }
    for advice in &item.advice {
        unit.create(advice, None).await?;
    }
    Ok(())
}
