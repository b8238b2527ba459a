//! Withdrawing a decision that was recorded by mistake. What followed from it is undone in the same transaction; the earlier
//! state stays in the history, with the reason.

use permanence_cases::record::Case;
use permanence_core::life_cycle::{BookingMove, DecisionMove};
use permanence_service::records::RecordIds;
use permanence_service::{Admits, CouncilContext, ServiceError, Unit, current};
use permanence_store::CaseScope;
use permanence_store::ids::{BookingId, DecisionId};

use super::authority::{check_authority, is_readable};
use super::history::is_history;
use super::ratification::await_again_in_txn;
use super::recommendation::forget;
use super::record::{DECISION_WITHDRAWN, Decision, DecisionKind};
use super::service::{DecisionWithTasks, NewDecision, get};
use super::store::decision_get;
use crate::bookings::store::booking_get;
use crate::minutes::store::minutes_list_of_sitting;
use crate::sittings::store::sitting_lock_in_txn;
use crate::tasks::corrections::{is_in_approved_minutes, put_right_in_txn};
use crate::tasks::engine;
use crate::tasks::judgement::is_approved;
use crate::tasks::record::{FollowUpKind, Task, Verdict};
use crate::tasks::store::task_list_of_decision;

pub type Withdrawal = permanence_core::panel::Withdrawal<RecordIds>;

/// Withdraws a decision. Its booking is on the agenda again, its open tasks are cancelled, and an urgent decision that
/// it ratified or refused awaits ratification again. What was already sent or approved gets a task to put it right.
/// `readable` has the cases that the caller can open.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it is already withdrawn, or if the
/// panel has ratified or refused it.
pub(super) async fn withdraw(
    context: &CouncilContext,
    readable: &CaseScope,
    id: DecisionId,
    admits: Admits,
    reason: String,
) -> Result<DecisionWithTasks, ServiceError> {
    let (decision, _) = withdrawn(context, readable, id, &admits).await?;
    let withdrawal = Withdrawal { reason, corrected_by: None, keeps_outcome: false };
    context
        .work()
        .write(async move |unit| withdraw_in_txn(unit, decision, withdrawal, &[]).await)
        .await?;
    get(context, id).await
}

/// Whether the caller recorded a decision, and no approved minutes or letter have made it known.
pub(super) async fn is_own_slip(
    context: &CouncilContext,
    DecisionWithTasks { decision, tasks, .. }: &DecisionWithTasks,
) -> Result<bool, ServiceError> {
    let is_own =
        decision.details.recorded_by.as_ref().is_some_and(|it| it.id == context.caller.actor.id);
    // A letter counts as issued even if its task has been reopened since.
    let is_known = |task: &Task| {
        is_approved(task)
            || (task.kind == FollowUpKind::Letter
                && (task.details.sent_to.is_some() || task.details.marks.issued_sha256.is_some()))
    };
    let is_slip = is_own && !tasks.iter().any(is_known);
    let Some(id) = decision.sitting_id.filter(|_| is_slip) else {
        return Ok(is_slip && decision.kind == DecisionKind::Urgent);
    };
    let revisions = context
        .read(async |conn, council| minutes_list_of_sitting(conn, council, id).await)
        .await?;
    Ok(!is_in_approved_minutes(decision, &revisions))
}

/// Refuses `forSiblings` in a correction or a ratification, which is always about one child.
pub(super) fn refuse_for_siblings(new: &NewDecision) -> Result<(), ServiceError> {
    if !new.for_siblings {
        return Ok(());
    }
    let message = "This decision is about one child. Repeat the request for each sibling.";
    Err(ServiceError::invalid("/forSiblings", "not_allowed", message))
}

/// Loads a decision within the caller's scope that they can withdraw, and sets today as the date of its withdrawal.
pub(super) async fn withdrawn(
    context: &CouncilContext,
    readable: &CaseScope,
    id: DecisionId,
    admits: &Admits,
) -> Result<(Decision, Case), ServiceError> {
    let DecisionWithTasks { decision, case, .. } = get(context, id).await?;
    let mut decision = current(Some(decision), admits)?;
    withdrawable(&decision)?;
    check_authority(context, &decision, &case, is_readable(readable, Some(&case))).await?;
    decision.withdrawn_on = Some(context.services.today());
    Ok((decision, case))
}

/// Stores the withdrawn decision, and undoes what followed from it, apart from the `kept` actions.
pub(super) async fn withdraw_in_txn(
    unit: &mut Unit<'_>,
    mut decision: Decision,
    withdrawal: Withdrawal,
    kept: &[Task],
) -> Result<(), ServiceError> {
    if let Some(sitting_id) = decision.sitting_id {
        sitting_lock_in_txn(unit.tx, unit.council, sitting_id).await?;
    }
    let why = Some(withdrawal.reason.clone());
    decision.details.withdrawal = Some(withdrawal);
    let decision = unit.update(decision, why.clone()).await?;
    let mut tasks = task_list_of_decision(unit.tx, unit.council, decision.id).await?;
    tasks.retain(|it| !kept.contains(it));
    put_right_in_txn(unit, &decision, &tasks).await?;
    let mut plan = engine::plan(tasks, unit.now);
    plan.judge(|_, _| [Verdict::cancel(DECISION_WITHDRAWN)]);
    engine::store_in_txn(unit, plan, None).await?;
    if let Some(id) = decision.booking_id {
        let found = booking_get(unit.tx, unit.council, id).await?;
        let mut booking = found.ok_or(ServiceError::NotFound)?;
        if decision.kind == DecisionKind::Recommendation {
            forget(&mut booking)?;
        } else {
            booking.status = booking.after(BookingMove::Reopen)?;
            booking.status_reason = Some(DECISION_WITHDRAWN.into());
        }
        unit.update(booking, why).await?;
    }
    if let Some(urgent) = decision.details.ratifies {
        let found = decision_get(unit.tx, unit.council, urgent).await?;
        let urgent = found.ok_or(ServiceError::NotFound)?;
        await_again_in_txn(unit, urgent, decision.id).await?;
    }
    Ok(())
}

pub(crate) fn withdrawable(decision: &Decision) -> Result<(), ServiceError> {
    if !decision.allows(DecisionMove::Withdraw) {
        return Err(ServiceError::Conflict("The decision is already withdrawn.".into()));
    }
    let settled = decision.details.ratification.as_ref().is_some_and(|it| it.is_settled());
    if decision.kind == DecisionKind::Urgent && settled {
        let reason =
            "The panel has ratified or refused this decision. Withdraw the panel's decision first.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    Ok(())
}

/// The booking on which a decision is corrected; `None` for history, and for a decision outside panel.
pub(crate) fn corrected_on(decision: &Decision) -> Option<BookingId> {
    decision.booking_id.filter(|_| !is_history(decision))
}
