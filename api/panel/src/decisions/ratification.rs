//! Ratifying a decision made outside panel. The council's policy determines whether ratification is required, and at
//! which sitting.
//!
//! The case is booked on a sitting as usual. The panel's decision on that booking follows the same rules as any other;
//! it ratifies or refuses the urgent decision. A decision that only defers the booking leaves the ratification open.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::store::case_get;
use permanence_core::contract::code::is_favourable;
use permanence_core::life_cycle::{DecisionMove, FollowUpMove};
use permanence_core::{Answer, ClauseId};
use permanence_service::codes::postpones;
use permanence_service::{Admits, Caller, CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::ids::{BookingId, DecisionId};
use permanence_store::{Conn, Tx};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::judgement::{Planned, judge_item};
use super::record::{Decision, DecisionKind};
use super::service::{Decided, NewDecision, write_in_txn};
use super::store::{decision_get, decision_update_in_txn};
use super::withdrawal::alone;
use crate::bookings::service::load;
use crate::follow_ups::service::Draft;
use crate::follow_ups::store::{follow_up_list_of_decision, follow_up_update_in_txn};
pub use permanence_core::contract::code::RATIFY;

/// Member of a decision's details that stores its ratification.
const PLACE: &str = "ratification";

/// Status of a ratification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RatificationState {
    /// The panel has not decided yet.
    Awaited,
    /// Ratified by the panel.
    Ratified,
    /// Refused by the panel.
    Refused,
}

/// The required ratification of a decision made outside panel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Ratification {
    /// Status.
    pub state: RatificationState,
    /// Date of the sitting at which the policy requires ratification, if it gives one.
    pub due_on: Option<NaiveDate>,
    /// Clauses that require ratification.
    pub clauses: Vec<ClauseId>,
    /// Id of the panel's decision that ratified or refused it.
    pub decision_id: Option<DecisionId>,
}

impl Ratification {
    /// Returns the ratification that the policy requires, with the action for it, if any.
    pub(crate) fn asked_for<'a>(
        answers: impl IntoIterator<Item = &'a Answer>,
    ) -> Option<(Self, Draft)> {
        let all = answers.into_iter().flat_map(|answer| &answer.follow_ups);
        let mut asked = all.filter(|one| one.code == *RATIFY).map(Draft::from);
        let mut action = asked.next()?;
        asked.for_each(|other| action.add(other));
        action.details = Map::new();
        let ratification = Self {
            state: RatificationState::Awaited,
            due_on: action.due_on,
            clauses: action.clauses.clone(),
            decision_id: None,
        };
        Some((ratification, action))
    }

    /// Returns the ratification of a decision, if one is required.
    #[must_use]
    pub fn of(decision: &Decision) -> Option<Self> {
        serde_json::from_value(decision.details.get(PLACE)?.clone()).ok()
    }

    /// Stores the ratification in the details of a decision.
    pub(crate) fn note_on(&self, decision: &mut Decision) {
        if let Value::Object(details) = &mut decision.details {
            details.insert(PLACE.to_owned(), json!(self));
        }
    }
}

/// Records the panel's decision on the booking for an urgent decision, and updates the urgent decision accordingly.
///
/// # Errors
/// Any error of recording a decision; [`ServiceError::Conflict`] if the urgent decision is not awaiting ratification;
/// [`ServiceError::Invalid`] if the booking belongs to another case or type of request.
pub async fn ratify(
    context: &CouncilContext,
    id: DecisionId,
    admits: Admits,
    booking_id: BookingId,
    new: NewDecision,
    once: Idempotent<Decided>,
) -> Result<Creation<Decided>, ServiceError> {
    let now = context.services.now();
    // Errors are returned only after the idempotency check: a repeated request must get its first response, although
    // the ratification is no longer open.
    let planned = plan(context, id, &admits, booking_id, &new).await;
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        once.run_in_txn(tx, now, async |tx| {
            let (urgent, planned) = planned?;
            settle_in_txn(tx, &caller, urgent, &planned.1).await?;
            write_in_txn(tx, &caller, planned).await
        })
        .await
    };
    context.services.store.write(work).await
}

/// Returns the updated urgent decision, and the panel's decision to store.
async fn plan(
    context: &CouncilContext,
    id: DecisionId,
    admits: &Admits,
    booking_id: BookingId,
    new: &NewDecision,
) -> Result<(Decision, Planned), ServiceError> {
    let mut urgent = load_urgent(context, id).await?;
    if !admits(urgent.version) {
        return Err(ServiceError::Stale);
    }
    let awaited = Ratification::of(&urgent)
        .filter(|ratification| ratification.state == RatificationState::Awaited)
        .filter(|_| urgent.allows(DecisionMove::Ratify));
    let Some(mut ratification) = awaited else {
        return Err(ServiceError::Conflict("This decision is not awaiting ratification.".into()));
    };
    alone(new).map_err(|error| error.below("/decision"))?;
    let item = load(context, booking_id).await.map_err(|error| match error {
        ServiceError::NotFound => {
            other_item("The booking does not exist or is outside your scope.")
        }
        other => other,
    })?;
    let asked = urgent.details.get("requestType").and_then(Value::as_str);
    if item.booking.case_id != urgent.case_id || asked != Some(item.booking.request_type.as_str()) {
        return Err(other_item(
            "The booking must have the same case and type of request as the urgent decision.",
        ));
    }
    let (item, mut decision, drafts) =
        judge_item(context, item, new).await.map_err(|error| error.below("/decision"))?;
    if decision.decided_on < urgent.decided_on {
        return Err(ServiceError::invalid(
            "/decision/decidedOn",
            "out_of_order",
            "The date must not be before the date of the urgent decision.",
        ));
    }
    if let Value::Object(details) = &mut decision.details {
        details.insert("ratifies".into(), json!(urgent.id));
    }
    let policy = context.policy(decision.decided_on)?;
    if !postpones(policy, &decision.outcome) {
        if is_favourable(policy.dictionary(), &decision.outcome) {
            ratification.state = RatificationState::Ratified;
            urgent.ratified_on = Some(decision.decided_on);
            urgent.ratified_by = Some(decision.decided_by.clone());
        } else {
            ratification.state = RatificationState::Refused;
        }
        ratification.decision_id = Some(decision.id);
        ratification.note_on(&mut urgent);
    }
    Ok((urgent, (item, decision, drafts)))
}

fn other_item(message: &str) -> ServiceError {
    ServiceError::invalid("/bookingId", "not_found", message)
}

/// Loads the urgent decision if its case is within the caller's scope.
async fn load_urgent(context: &CouncilContext, id: DecisionId) -> Result<Decision, ServiceError> {
    let (council, scope) = (&context.caller.council, &context.caller.scope);
    let urgent = context
        .services
        .store
        .read(async |conn: &mut Conn| {
            let found = decision_get(conn, council, id).await?;
            let decision = found.ok_or(ServiceError::NotFound)?;
            let seen = case_get(conn, council, scope, decision.case_id).await?;
            seen.map(|_| decision).ok_or(ServiceError::NotFound)
        })
        .await?;
    if urgent.kind == DecisionKind::Urgent {
        Ok(urgent)
    } else {
        Err(ServiceError::Conflict("Only decisions made outside panel can be ratified.".into()))
    }
}

/// Stores the updated urgent decision, and completes its ratification action unless the ratification is still open.
async fn settle_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    urgent: Decision,
    panels: &Decision,
) -> Result<(), ServiceError> {
    let now = panels.created_at;
    let settled = Ratification::of(&urgent)
        .is_some_and(|ratification| ratification.state != RatificationState::Awaited);
    let urgent = Decision { updated_at: now, ..urgent };
    let kept =
        decision_update_in_txn(tx, &caller.council, urgent).await?.ok_or(ServiceError::Stale)?;
    caller.record(tx, now, &kept, None)?;
    if !settled {
        return Ok(());
    }
    let all = follow_up_list_of_decision(tx, &caller.council, kept.id).await?;
    for mut action in all.into_iter().filter(|one| one.code == *RATIFY) {
        let Some(status) = action.status.after(FollowUpMove::Complete) else {
            continue;
        };
        action.status = status;
        action.completed_on = Some(panels.decided_on);
        action.completed_by = Some(caller.actor.id.clone());
        action.updated_at = now;
        let action = follow_up_update_in_txn(tx, &caller.council, action)
            .await?
            .ok_or(ServiceError::Stale)?;
        caller.record(tx, now, &action, None)?;
    }
    Ok(())
}

/// Opens the ratification of an urgent decision again, because the panel's decision on it was withdrawn.
pub(crate) async fn await_again_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    mut urgent: Decision,
    withdrawn: DecisionId,
    now: DateTime<Utc>,
) -> Result<(), ServiceError> {
    let by_this = |ratification: &Ratification| ratification.decision_id == Some(withdrawn);
    // A decision that only deferred the booking left the ratification open.
    let Some(mut ratification) = Ratification::of(&urgent).filter(by_this) else {
        return Ok(());
    };
    ratification.state = RatificationState::Awaited;
    ratification.decision_id = None;
    ratification.note_on(&mut urgent);
    urgent.ratified_on = None;
    urgent.ratified_by = None;
    urgent.updated_at = now;
    let urgent =
        decision_update_in_txn(tx, &caller.council, urgent).await?.ok_or(ServiceError::Stale)?;
    caller.record(tx, now, &urgent, None)?;
    let all = follow_up_list_of_decision(tx, &caller.council, urgent.id).await?;
    for mut action in all.into_iter().filter(|one| one.code == *RATIFY) {
        let Some(status) = action.status.after(FollowUpMove::Reopen) else {
            continue;
        };
        action.status = status;
        action.completed_on = None;
        action.completed_by = None;
        action.updated_at = now;
        let action = follow_up_update_in_txn(tx, &caller.council, action)
            .await?
            .ok_or(ServiceError::Stale)?;
        caller.record(tx, now, &action, None)?;
    }
    Ok(())
}
