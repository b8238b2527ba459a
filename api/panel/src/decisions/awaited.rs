//! Handles a decision that the policy treats as only a recommendation, which it shows by requiring the task `obtain_decision`.
//! The booking then accepts a second, awaited decision, and the first record becomes its recommendation.

use permanence_core::contract::code::task::OBTAIN_DECISION;
use permanence_core::contract::record::RecordKind;
use permanence_core::life_cycle::BookingMove;
use permanence_service::fact_sheet::local_day;
use permanence_service::{ServiceError, Unit};
use permanence_store::ids::DecisionId;

use super::judgement::PlannedDecision;
use super::record::{Decision, DecisionKind};
use super::store::decision_get;
use super::withdrawal::Withdrawal;
use crate::bookings::additions::unchanged_in_txn;
use crate::bookings::item::Item;
use crate::bookings::record::{Booking, recommendation_of};
use crate::tasks::engine::apply_in_txn;
use crate::tasks::record::Verdict;

/// If an item awaits a second decision, returns it as listed, with the first decision as its recommendation.
/// Any other item is returned unchanged.
pub(super) fn as_recommended(mut item: Item) -> Result<Item, ServiceError> {
    if let Some(first) = item.awaited.as_ref().and_then(|task| task.decision_id) {
        reopen(&mut item.booking, first)?;
    }
    Ok(item)
}

fn reopen(booking: &mut Booking, first: DecisionId) -> Result<(), ServiceError> {
    booking.status = booking.after(BookingMove::Reopen)?;
    booking.details.recommendation_id = Some(first);
    Ok(())
}

/// Turns the first decision into a recommendation, reopens the booking for the awaited decision, and completes the task to obtain it.
pub(super) async fn make_room_in_txn(
    unit: &mut Unit<'_>,
    PlannedDecision { item, decision, drafts, .. }: &mut PlannedDecision,
) -> Result<(), ServiceError> {
    let Some(task) = item.awaited.take() else { return Ok(()) };
    let Some(id) = task.decision_id else { return Ok(()) };
    if drafts.iter().any(|draft| draft.code == *OBTAIN_DECISION) {
        let reason =
            "The panel's recommendation is already recorded. The decision on it is awaited.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    let mut booking = unchanged_in_txn(unit, &item.booking).await?;
    // A booking has one recommendation, and the later one applies.
    if let Some(earlier) = recommendation_of(&booking) {
        let mut earlier = load(unit, earlier).await?;
        let reason = "The panel's recommendation was recorded again.".to_owned();
        earlier.withdrawn_on = Some(local_day(unit.now));
        let withdrawal = Withdrawal { reason, corrected_by: Some(id), keeps_outcome: false };
        earlier.details.withdrawal = Some(withdrawal);
        unit.update(earlier, None).await?;
    }
    let mut first = load(unit, id).await?;
    first.kind = DecisionKind::Recommendation;
    unit.update(first, None).await?;
    reopen(&mut booking, id)?;
    item.booking = unit.update(booking, None).await?;
    let open = Some(task).filter(|it| it.completed_on.is_none());
    apply_in_txn(unit, open, Verdict::DoneBy(RecordKind::Decision, decision.decided_on), None).await
}

async fn load(unit: &mut Unit<'_>, id: DecisionId) -> Result<Decision, ServiceError> {
    decision_get(unit.tx, unit.council, id).await?.ok_or(ServiceError::NotFound)
}
