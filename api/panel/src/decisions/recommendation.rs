//! A panel's recommendation on an item, for councils where another role decides. The item stays on the list, and the later
//! decision refers to the recommendation.

use permanence_core::contract::code::PANEL;
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError, Unit};
use permanence_store::StoreError;
use permanence_store::ids::BookingId;

use super::hearing::Hearing;
use super::judgement::{check, not_before_sitting};
use super::outcomes::{outcomes_of, require_among};
use super::preparation::decision;
use super::record::{Decision, DecisionKind};
use super::recorder::{note_posts, recorder};
use super::service::{
    Decided, NewDecision, add_follow_ups_in_txn, create_in_txn, decided_by_whom, held_in_txn,
};
use crate::bookings::additions::unchanged_in_txn;
use crate::bookings::item::Item;
use crate::bookings::offers::takes_recommendation;
use crate::bookings::record::{Booking, BookingStatus};
use crate::bookings::service::load;

/// Records what the panel recommends. The council's rules for decisions apply only to the decision that follows.
///
/// # Errors
/// [`ServiceError::Refused`] if the panel is not quorate; [`ServiceError::NotFound`]; [`ServiceError::Stale`];
/// [`ServiceError::Conflict`] if the item is not on the agenda or has a recommendation; [`ServiceError::Invalid`].
pub async fn recommend(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    new: NewDecision,
    once: Idempotent<Decided>,
) -> Result<Creation<Decided>, ServiceError> {
    // Errors are returned only after the idempotency check: a repeated request must get its first response.
    let planned = async {
        let item = load(context, id).await?;
        if !admits(item.booking.version) {
            return Err(ServiceError::Stale);
        }
        plan(context, item, &new).await
    };
    let planned = planned.await;
    context.work().create(once, async move |unit| write_in_txn(unit, planned?).await).await
}

pub(super) async fn write_in_txn(
    unit: &mut Unit<'_>,
    (item, recommendation): (Item, Decision),
) -> Result<Decided, ServiceError> {
    let mut booking = unchanged_in_txn(unit, &item.booking).await?;
    let recommendation = create_in_txn(unit, recommendation, None).await?;
    booking.details.recommendation_id = Some(recommendation.id);
    unit.update(booking, None).await?;
    held_in_txn(unit, item.sitting.id).await?;
    add_follow_ups_in_txn(unit, recommendation, item.child.case, Vec::new()).await
}

/// The recommendation that replaces another one. The decision maker's time does not start again.
pub(super) async fn corrected(
    context: &CouncilContext,
    mut item: Item,
    old: &Decision,
    new: &NewDecision,
) -> Result<(Item, Decision), ServiceError> {
    let of_decision = [
        ("/timescale", new.timescale.is_some()),
        ("/chairDecision", new.chair_decision.is_some()),
        ("/decidedBy", new.decided_by.as_ref().is_some_and(|it| *it != *PANEL)),
        ("/actions", !new.actions.is_empty()),
        ("/facts", !new.facts.is_empty()),
        ("/reviewOn", new.review_on.is_some()),
    ];
    if let Some((pointer, _)) = of_decision.into_iter().find(|(_, is_sent)| *is_sent) {
        let message = "A recommendation does not have this field.";
        return Err(ServiceError::invalid(pointer, "not_allowed", message));
    }
    forget(&mut item.booking)?;
    // The head of service can correct what the panel recorded.
    item.decision_id = Some(old.id);
    let (item, mut made) = plan(context, item, new).await?;
    made.details.corrects = Some(old.id);
    made.details.minutes_received_on = old.details.minutes_received_on;
    Ok((item, made))
}

async fn plan(
    context: &CouncilContext,
    item: Item,
    new: &NewDecision,
) -> Result<(Item, Decision), ServiceError> {
    decided_by_whom(context, new)?;
    let today = context.services.today();
    let on = new.decided_on.unwrap_or(item.sitting.held_on);
    not_before_sitting(on, item.sitting.held_on, today)?;
    check(context, new, on)?;
    takes_recommendation(&item.booking)?;
    let file = Hearing::file_of(context, &item, false).await?;
    let hearing = Hearing::of(&item, &file);
    let judged = hearing.quorum(context, on).await?;
    hearing.may_decide(context, &judged.answer, on, false)?;
    let kind = DecisionKind::Recommendation;
    let by = PANEL.to_owned();
    let mut made = decision(context, item.booking.case_id, kind, new, on, by, &judged);
    made.booking_id = Some(item.booking.id);
    made.sitting_id = Some(item.sitting.id);
    made.operation = permanence_core::Capability::Quorum.as_str().to_owned();
    require_among(&outcomes_of(context, &item)?, &new.outcome)?;
    made.findings = serde_json::to_value(&judged.answer.findings).map_err(StoreError::from)?;
    made.quorum = serde_json::to_value(&judged.answer).map_err(StoreError::from)?;
    made.details.chair = item.chaired_by();
    made.details.recorded_by = Some(recorder(context).await?);
    made.details.on_behalf_of.clone_from(&new.on_behalf_of);
    note_posts(context, &mut made, &item.child.case, Some(&item)).await?;
    Ok((item, made))
}

/// Removes a withdrawn recommendation from its booking.
///
/// # Errors
/// [`ServiceError::Conflict`] if it was already decided on.
pub(super) fn forget(booking: &mut Booking) -> Result<(), ServiceError> {
    forgettable(booking)?;
    booking.details.recommendation_id = None;
    Ok(())
}

pub(crate) fn forgettable(booking: &Booking) -> Result<(), ServiceError> {
    if booking.status == BookingStatus::Decided {
        let reason = "A decision followed this recommendation. Withdraw the decision first.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    Ok(())
}
