//! Withdrawing a decision that was recorded by mistake, and correcting it. What followed from it is undone in the same
//! transaction; the earlier state stays in the history, with the reason.

use chrono::{DateTime, Utc};
use permanence_core::life_cycle::{BookingMove, DecisionMove};
use permanence_service::{Admits, Caller, CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::Tx;
use permanence_store::ids::DecisionId;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::judgement::judge_item;
use super::ratification::{Ratification, RatificationState, await_again_in_txn};
use super::recommendation::forget;
use super::record::{Decision, DecisionKind};
use super::service::{Decided, NewDecision, get, write_in_txn};
use super::store::{decision_get, decision_update_in_txn};
use crate::bookings::service::load;
use crate::bookings::store::{booking_get, booking_update_in_txn};
use crate::follow_ups::cancellation::cancel_in_txn;
use crate::follow_ups::store::follow_up_list_of_decision;
use crate::sittings::store::sitting_lock_in_txn;

/// Members of a decision's details that refer to the withdrawal and to the corrected decision.
const WITHDRAWAL: &str = "withdrawal";
const CORRECTS: &str = "corrects";

/// Why a decision was withdrawn.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Withdrawal {
    /// Reason.
    pub reason: String,
    /// Id of the decision that replaces it, if it was corrected.
    pub corrected_by: Option<DecisionId>,
}

impl Withdrawal {
    /// Returns the withdrawal of a decision, if it was withdrawn.
    #[must_use]
    pub fn of(decision: &Decision) -> Option<Self> {
        serde_json::from_value(decision.details.get(WITHDRAWAL)?.clone()).ok()
    }
}

/// Returns the id of the decision that this one corrects.
#[must_use]
pub fn corrects(decision: &Decision) -> Option<DecisionId> {
    decision.details.get(CORRECTS)?.as_str()?.parse().ok()
}

/// Withdraws a decision. Its booking is on the agenda again, its open follow-ups are cancelled, and an urgent decision that
/// it ratified or refused awaits ratification again.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it is already withdrawn, or if the
/// panel has ratified or refused it.
pub async fn withdraw(
    context: &CouncilContext,
    id: DecisionId,
    admits: Admits,
    reason: String,
) -> Result<Decided, ServiceError> {
    let decision = load_withdrawable(context, id, &admits).await?;
    let (now, caller) = (context.services.now(), context.caller.clone());
    let decision = Decision { withdrawn_on: Some(context.services.today()), ..decision };
    let work = async move |tx: &mut Tx| {
        let withdrawal = Withdrawal { reason, corrected_by: None };
        withdraw_in_txn(tx, &caller, decision, withdrawal, now).await
    };
    context.services.store.write(work).await?;
    get(context, id).await
}

/// Replaces a panel's decision by another one on the same booking, which follows the same rules as any other.
///
/// # Errors
/// Any error of [`withdraw`] and of recording a decision; [`ServiceError::Conflict`] for a decision outside panel, and for
/// one that ratified or refused such a decision.
pub async fn correct(
    context: &CouncilContext,
    id: DecisionId,
    admits: Admits,
    reason: String,
    new: NewDecision,
    once: Idempotent<Decided>,
) -> Result<Creation<Decided>, ServiceError> {
    let (now, today) = (context.services.now(), context.services.today());
    // Errors are returned only after the idempotency check: a repeated request must get its first response, although the
    // decision is already withdrawn.
    let planned = async {
        let decision = load_withdrawable(context, id, &admits).await?;
        let is_panels = decision.details.get("ratifies").is_none()
            && decision.kind != DecisionKind::Recommendation;
        let booking_id = decision.booking_id.filter(|_| is_panels);
        let Some(booking_id) = booking_id else {
            let reason = "Withdraw this decision, and record another one as you recorded it.";
            return Err(ServiceError::Conflict(reason.into()));
        };
        alone(&new).map_err(|error| error.below("/decision"))?;
        let mut item = load(context, booking_id).await?;
        item.booking.status = item.booking.after(BookingMove::Reopen)?;
        // The withdrawal, which comes first, changes the booking once.
        item.booking.version += 1;
        let (item, mut corrected, drafts) =
            judge_item(context, item, &new).await.map_err(|error| error.below("/decision"))?;
        if let Value::Object(details) = &mut corrected.details {
            details.insert(CORRECTS.into(), json!(id));
        }
        Ok((Decision { withdrawn_on: Some(today), ..decision }, (item, corrected, drafts)))
    };
    let planned = planned.await;
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        once.run_in_txn(tx, now, async |tx| {
            let (decision, planned) = planned?;
            let withdrawal = Withdrawal { reason, corrected_by: Some(planned.1.id) };
            withdraw_in_txn(tx, &caller, decision, withdrawal, now).await?;
            write_in_txn(tx, &caller, planned).await
        })
        .await
    };
    context.services.store.write(work).await
}

/// Rejects a decision for several children where it replaces or ratifies that on one.
pub(super) fn alone(new: &NewDecision) -> Result<(), ServiceError> {
    if !new.for_siblings {
        return Ok(());
    }
    let message = "This decision is about one child. Repeat the request for each sibling.";
    Err(ServiceError::invalid("/forSiblings", "not_allowed", message))
}

/// Loads a decision within the caller's scope that can be withdrawn.
async fn load_withdrawable(
    context: &CouncilContext,
    id: DecisionId,
    admits: &Admits,
) -> Result<Decision, ServiceError> {
    let Decided { decision, .. } = get(context, id).await?;
    if !admits(decision.version) {
        return Err(ServiceError::Stale);
    }
    if !decision.allows(DecisionMove::Withdraw) {
        return Err(ServiceError::Conflict("The decision is already withdrawn.".into()));
    }
    let settled = Ratification::of(&decision)
        .is_some_and(|ratification| ratification.state != RatificationState::Awaited);
    if decision.kind == DecisionKind::Urgent && settled {
        let reason =
            "The panel has ratified or refused this decision. Withdraw the panel's decision first.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    Ok(decision)
}

/// Stores the withdrawn decision, and undoes what followed from it.
async fn withdraw_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    mut decision: Decision,
    withdrawal: Withdrawal,
    now: DateTime<Utc>,
) -> Result<(), ServiceError> {
    if let Some(sitting_id) = decision.sitting_id {
        sitting_lock_in_txn(tx, &caller.council, sitting_id).await?;
    }
    let why = Some(withdrawal.reason.clone());
    if let Value::Object(details) = &mut decision.details {
        details.insert(WITHDRAWAL.into(), json!(withdrawal));
    }
    decision.updated_at = now;
    let decision =
        decision_update_in_txn(tx, &caller.council, decision).await?.ok_or(ServiceError::Stale)?;
    caller.record(tx, now, &decision, why.clone())?;
    let follow_ups = follow_up_list_of_decision(tx, &caller.council, decision.id).await?;
    cancel_in_txn(tx, caller, follow_ups, "decision_withdrawn", now).await?;
    if let Some(id) = decision.booking_id {
        let found = booking_get(tx, &caller.council, id).await?;
        let mut booking = found.ok_or(ServiceError::NotFound)?;
        if decision.kind == DecisionKind::Recommendation {
            forget(&mut booking)?;
        } else {
            booking.status = booking.after(BookingMove::Reopen)?;
            booking.status_reason = Some("decision_withdrawn".into());
        }
        booking.updated_at = now;
        let booking = booking_update_in_txn(tx, &caller.council, booking)
            .await?
            .ok_or(ServiceError::Stale)?;
        caller.record(tx, now, &booking, why)?;
    }
    let ratified = decision.details.get("ratifies").and_then(Value::as_str);
    if let Some(urgent) = ratified.and_then(|id| id.parse().ok()) {
        let found = decision_get(tx, &caller.council, urgent).await?;
        let urgent = found.ok_or(ServiceError::NotFound)?;
        await_again_in_txn(tx, caller, urgent, decision.id, now).await?;
    }
    Ok(())
}
