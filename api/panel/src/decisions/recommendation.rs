//! A panel's recommendation on an item, for councils where somebody else decides. The item stays on the list, and the later
//! decision refers to the recommendation.

use permanence_core::life_cycle::BookingMove;
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::ids::{BookingId, DecisionId};
use permanence_store::{StoreError, Tx};
use serde_json::{Value, json};

use super::judgement::{check, decision, not_before_sitting, quorum, refuse_without_quorum};
use super::record::DecisionKind;
use super::recorder::recorder;
use super::service::{Decided, NewDecision, decided_by_whom, held_in_txn, keep};
use super::store::decision_create_in_txn;
use crate::bookings::additions::touched_in_txn;
use crate::bookings::item::Item;
use crate::bookings::record::{Booking, BookingStatus};
use crate::bookings::service::load;
use crate::bookings::store::booking_get;
use crate::follow_ups::service::Origin;
use crate::sittings::store::sitting_lock_in_txn;

/// Member of a booking's details that refers to its recommendation.
pub(super) const RECOMMENDATION: &str = "recommendationId";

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
    let now = context.services.now();
    // Errors are returned only after the idempotency check: a repeated request must get its first response.
    let planned = plan(context, id, &admits, &new).await;
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        once.run_in_txn(tx, now, async |tx| {
            let (item, recommendation) = planned?;
            let (sitting_id, version) = (item.sitting.id, item.booking.version);
            sitting_lock_in_txn(tx, &caller.council, sitting_id).await?;
            let found = booking_get(tx, &caller.council, id).await?;
            let mut booking = found.ok_or(ServiceError::NotFound)?;
            if booking.version != version {
                return Err(ServiceError::Stale);
            }
            let stored = decision_create_in_txn(tx, &caller.council, &recommendation).await;
            stored.map_err(|error| match error {
                StoreError::Duplicate(_) => {
                    ServiceError::Conflict("The booking already has a recommendation.".into())
                }
                other => other.into(),
            })?;
            caller.record(tx, now, &recommendation, None)?;
            booking.note(RECOMMENDATION, json!(recommendation.id));
            let booking = touched_in_txn(tx, &caller, booking, now).await?;
            held_in_txn(tx, &caller, sitting_id, now).await?;
            let origin = Origin { decision_id: Some(recommendation.id), ..Origin::from(&booking) };
            keep(tx, &caller, origin, (recommendation, item.child.case), Vec::new()).await
        })
        .await
    };
    context.services.store.write(work).await
}

async fn plan(
    context: &CouncilContext,
    id: BookingId,
    admits: &Admits,
    new: &NewDecision,
) -> Result<(Item, super::record::Decision), ServiceError> {
    let item = load(context, id).await?;
    if !admits(item.booking.version) {
        return Err(ServiceError::Stale);
    }
    decided_by_whom(context, new)?;
    let today = context.services.today();
    let on = new.decided_on.unwrap_or(item.sitting.held_on);
    not_before_sitting(on, item.sitting.held_on, today)?;
    check(context, new, on, today)?;
    item.booking.after(BookingMove::Decide)?;
    let judged = quorum(context, &item, on).await?;
    refuse_without_quorum(&judged.answer)?;
    let kind = DecisionKind::Recommendation;
    let by = "panel".to_owned();
    let mut made = decision(context, item.booking.case_id, kind, new, on, by, &judged);
    made.booking_id = Some(id);
    made.sitting_id = Some(item.sitting.id);
    made.operation = permanence_core::Capability::Quorum.as_str().to_owned();
    made.findings = serde_json::to_value(&judged.answer.findings).map_err(StoreError::from)?;
    made.quorum = serde_json::to_value(&judged.answer).map_err(StoreError::from)?;
    made.details = json!({
        "chair": item.chaired_by(),
        "recordedBy": recorder(context).await?,
        "onBehalfOf": new.on_behalf_of,
    });
    Ok((item, made))
}

/// Removes a withdrawn recommendation from its booking.
///
/// # Errors
/// [`ServiceError::Conflict`] if it was already decided on.
pub(super) fn forget(booking: &mut Booking) -> Result<(), ServiceError> {
    if booking.status == BookingStatus::Decided {
        let reason = "A decision followed this recommendation. Withdraw the decision first.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    booking.note(RECOMMENDATION, Value::Null);
    Ok(())
}

/// The id of the recommendation on a booking.
#[must_use]
pub fn recommendation_of(booking: &Booking) -> Option<DecisionId> {
    booking.details.get(RECOMMENDATION)?.as_str()?.parse().ok()
}
