//! Withdrawing a decision that was recorded by mistake, and correcting it. What followed from it is undone in the same
//! transaction; the earlier state stays in the history, with the reason.

use permanence_cases::record::Case;
use permanence_cases::store::case_get;
use permanence_core::contract::code::MINUTES;
use permanence_core::life_cycle::{BookingMove, DecisionMove};
use permanence_service::fact_sheet::local_day;
use permanence_service::records::RecordIds;
use permanence_service::rights::Right;
use permanence_service::{
    Admits, CouncilContext, Creation, Idempotent, ServiceError, Unit, current,
};
use permanence_store::CaseScope;
use permanence_store::ids::{BookingId, DecisionId, FollowUpId};

use super::authority::{check_authority, is_readable};
use super::continued::Continued;
use super::decision_maker::decides_later;
use super::history::{corrected, is_history};
use super::judgement::{Planned, judge_item};
use super::ratification::await_again_in_txn;
use super::recommendation::{self, forget};
use super::record::{DECISION_WITHDRAWN, Decision, DecisionKind, on_behalf_of};
use super::recorder::recorder;
use super::service::{
    Decided, NewDecision, add_follow_ups_in_txn, create_in_txn, get, write_in_txn,
};
use super::store::decision_get;
use super::urgent;
use crate::bookings::item::Item;
use crate::bookings::service::load;
use crate::bookings::store::booking_get;
use crate::follow_ups::corrections::{
    close_as_in_txn, due_after, hand_over_in_txn, is_closed_as, put_right_in_txn,
};
use crate::follow_ups::engine;
use crate::follow_ups::judgement::is_approved;
use crate::follow_ups::record::{FollowUpKind, FollowUpState, Task, Verdict};
use crate::follow_ups::service::{Draft, Origin};
use crate::follow_ups::store::follow_up_list_of_decision;
use crate::minutes::record::MinutesItem;
use crate::minutes::store::minutes_list_of_sitting;
use crate::sittings::store::sitting_lock_in_txn;

pub type Withdrawal = permanence_core::panel::Withdrawal<RecordIds>;

/// Withdraws a decision. Its booking is on the agenda again, its open follow-ups are cancelled, and an urgent decision that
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
) -> Result<Decided, ServiceError> {
    let (decision, _) = withdrawn(context, readable, id, &admits).await?;
    let withdrawal = Withdrawal { reason, corrected_by: None };
    context
        .work()
        .write(async move |unit| withdraw_in_txn(unit, decision, withdrawal, &[]).await)
        .await?;
    get(context, id).await
}

#[derive(Clone)]
enum Replacement {
    Judged(Box<Planned>),
    Past(Box<Decision>),
    Recommended(Box<(Item, Decision)>),
    Urgent(Box<(Decision, Case, Vec<Draft>)>),
}

/// Replaces a panel's decision by another one on the same booking, which follows the same rules as any other. A decision that
/// is history, or was made outside panel, is replaced by another such one.
/// `continued` has the earlier action that each new one continues.
///
/// # Errors
/// Any error of [`withdraw`] and of recording a decision.
pub(super) async fn correct(
    context: &CouncilContext,
    readable: &CaseScope,
    id: DecisionId,
    admits: Admits,
    (reason, new, continued): (String, NewDecision, Vec<Option<FollowUpId>>),
    once: Idempotent<Decided>,
) -> Result<Creation<Decided>, ServiceError> {
    let actions = new.actions.clone();
    // Errors are returned only after the idempotency check: a repeated request must get its first response, although the
    // decision is already withdrawn.
    let planned = async {
        let (decision, case) = withdrawn(context, readable, id, &admits).await?;
        if is_history(&decision) {
            let mut past =
                corrected(context, &decision, new).map_err(|error| error.below("/decision"))?;
            check_authority(context, &past, &case, true).await?;
            let by = recorder(context).await?;
            (past.details.corrects, past.details.recorded_by) = (Some(id), Some(by));
            return Ok((decision, Replacement::Past(Box::new(past))));
        }
        refuse_for_siblings(&new).map_err(|error| error.below("/decision"))?;
        let mut new = new;
        if !context.caller.rights.has(Right::PanelDecide) {
            let sent = new.on_behalf_of.filter(|it| !it.trim().is_empty());
            new.on_behalf_of = sent.or_else(|| on_behalf_of(&decision));
        }
        let Some(booking_id) = decision.booking_id else {
            let planned = Box::pin(urgent::corrected(context, &decision, new)).await;
            let planned = planned.map_err(|error| error.below("/decision"))?;
            return Ok((decision, Replacement::Urgent(Box::new(planned))));
        };
        let mut item = load(context, booking_id).await?;
        // The withdrawal, which comes first, changes the booking once.
        item.booking.version += 1;
        if decision.kind == DecisionKind::Recommendation {
            let planned = Box::pin(recommendation::corrected(context, item, &decision, &new)).await;
            let planned = planned.map_err(|error| error.below("/decision"))?;
            return Ok((decision, Replacement::Recommended(Box::new(planned))));
        }
        item.booking.status = item.booking.after(BookingMove::Reopen)?;
        // A correction does not make the decision maker late.
        let same_day = decides_later(context, &item, &new)?.then_some(decision.decided_on);
        new.decided_on = new.decided_on.or(same_day);
        let mut planned =
            judge_item(context, item, &new).await.map_err(|error| error.below("/decision"))?;
        planned.1.details.corrects = Some(id);
        Ok((decision, Replacement::Judged(Box::new(planned))))
    };
    let planned: Result<_, ServiceError> = planned.await;
    let work = context.work();
    work.create(once, async move |unit| {
        let (decision, replacement) = planned?;
        let corrected_by = Some(match &replacement {
            Replacement::Judged(planned) => planned.1.id,
            Replacement::Past(past) => past.id,
            Replacement::Urgent(planned) => planned.0.id,
            Replacement::Recommended(planned) => planned.1.id,
        });
        let mut kept = follow_up_list_of_decision(unit.tx, unit.council, decision.id).await?;
        let was_minuted = kept.iter().any(is_approved);
        let mut continued = Continued::among(&kept, &continued, &actions)?;
        kept.retain(|old| continued.iter().all(|it| it.old.id != old.id));
        // With the same outcome, what has been done need not be done again.
        kept.retain(|old| {
            let (outcome, drafts) = match &replacement {
                Replacement::Judged(planned) => (&planned.1.outcome, &planned.2),
                Replacement::Urgent(planned) => (&planned.0.outcome, &planned.2),
                Replacement::Past(_) | Replacement::Recommended(_) => return false,
            };
            let mut new =
                drafts.iter().map(|it| it.clone().into_follow_up(Origin::default(), unit.now));
            *outcome == decision.outcome && new.any(|new| is_closed_as(old, &new))
        });
        let closed =
            continued.iter().map(|it| &it.old).filter(|it| it.status != FollowUpState::Open);
        let done: Vec<Task> = kept.iter().chain(closed).cloned().collect();
        withdraw_in_txn(unit, decision, Withdrawal { reason, corrected_by }, &done).await?;
        let mut decided = match replacement {
            Replacement::Judged(mut planned) => {
                for draft in planned.2.iter_mut().filter(|it| was_minuted && it.code == *MINUTES) {
                    draft.due_on = draft.due_on.map(|on| on.max(due_after(local_day(unit.now))));
                }
                write_in_txn(unit, *planned).await?
            }
            Replacement::Urgent(planned) => {
                let (decision, case, drafts) = *planned;
                let decision = create_in_txn(unit, decision, None).await?;
                add_follow_ups_in_txn(unit, decision, case, drafts).await?
            }
            Replacement::Recommended(planned) => {
                return recommendation::write_in_txn(unit, *planned).await;
            }
            Replacement::Past(past) => {
                let case = case_get(unit.tx, unit.council, unit.scope, past.case_id).await?;
                let case = case.ok_or(ServiceError::NotFound)?;
                let decision = create_in_txn(unit, *past, None).await?;
                return Ok(Decided { decision, follow_ups: Vec::new(), case });
            }
        };
        for new in &mut decided.follow_ups {
            if let Some(place) = continued.iter().position(|it| it.is_followed_by(new)) {
                *new = hand_over_in_txn(unit, continued.remove(place).old, new.clone()).await?;
            } else if let Some(old) = kept.iter().find(|old| is_closed_as(old, new)) {
                *new = close_as_in_txn(unit, old, new.clone()).await?;
            }
        }
        Ok(decided)
    })
    .await
}

/// Whether the caller recorded a decision, and no approved minutes or letter have made it known.
pub(super) async fn is_own_slip(
    context: &CouncilContext,
    Decided { decision, follow_ups, .. }: &Decided,
) -> Result<bool, ServiceError> {
    let is_own =
        decision.details.recorded_by.as_ref().is_some_and(|it| it.id == context.caller.actor.id);
    // A letter that is opened again was issued all the same.
    let is_known = |it: &Task| {
        is_approved(it)
            || (it.kind == FollowUpKind::Letter
                && (it.details.sent_to.is_some() || it.details.marks.issued_sha256.is_some()))
    };
    let is_slip = is_own && !follow_ups.iter().any(is_known);
    let Some(id) = decision.sitting_id.filter(|_| is_slip) else {
        return Ok(is_slip && decision.kind == DecisionKind::Urgent);
    };
    let revisions = context
        .read(async |conn, council| minutes_list_of_sitting(conn, council, id).await)
        .await?;
    // A decision maker decides after the minutes of the recommendation.
    let is_minuted = |it: &MinutesItem| {
        Some(it.booking_id) == decision.booking_id
            && it.decision.as_ref().is_some_and(|it| {
                it.kind != DecisionKind::Recommendation
                    || decision.kind == it.kind
                    || it.decision_id == Some(decision.id)
            })
    };
    Ok(!revisions
        .iter()
        .any(|it| it.approved_on.is_some() && it.content.items.iter().any(is_minuted)))
}

/// Rejects a decision for several children where it replaces or ratifies that on one.
pub(super) fn refuse_for_siblings(new: &NewDecision) -> Result<(), ServiceError> {
    if !new.for_siblings {
        return Ok(());
    }
    let message = "This decision is about one child. Repeat the request for each sibling.";
    Err(ServiceError::invalid("/forSiblings", "not_allowed", message))
}

/// Loads a decision within the caller's scope that they can withdraw, and sets today as the date of its withdrawal.
async fn withdrawn(
    context: &CouncilContext,
    readable: &CaseScope,
    id: DecisionId,
    admits: &Admits,
) -> Result<(Decision, Case), ServiceError> {
    let Decided { decision, case, .. } = get(context, id).await?;
    let mut decision = current(Some(decision), admits)?;
    withdrawable(&decision)?;
    check_authority(context, &decision, &case, is_readable(readable, Some(&case))).await?;
    decision.withdrawn_on = Some(context.services.today());
    Ok((decision, case))
}

/// Stores the withdrawn decision, and undoes what followed from it, apart from the `kept` actions.
async fn withdraw_in_txn(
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
    let mut follow_ups = follow_up_list_of_decision(unit.tx, unit.council, decision.id).await?;
    follow_ups.retain(|it| !kept.contains(it));
    put_right_in_txn(unit, &decision, &follow_ups).await?;
    let mut plan = engine::plan(follow_ups, unit.now);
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
