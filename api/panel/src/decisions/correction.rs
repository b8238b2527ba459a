//! Corrects a decision by replacing it with a new record, so that the history shows both.
//!
//! If the outcome and the carers stay the same, the tasks are kept (see `amendment.rs`).
//! Otherwise the earlier decision is withdrawn, and its effects are undone.

use permanence_cases::record::Case;
use permanence_core::contract::code::MINUTES;
use permanence_core::life_cycle::BookingMove;
use permanence_core::panel::are_same_carers;
use permanence_core::rulebook::FiledOn;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::Right;
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError, Unit};
use permanence_store::CaseScope;
use permanence_store::ids::{DecisionId, TaskId};

use super::amendment::Amendment;
use super::authority::check_authority;
use super::continued::ContinuedAction;
use super::decision_maker::decides_later;
use super::history::{self, is_history};
use super::judgement::{PlannedDecision, judge, judge_item};
use super::preparation::tasks_of;
use super::ratification::RatificationState;
use super::record::{Decision, DecisionKind, on_behalf_of};
use super::recorder::recorder;
use super::service::{self, DecisionWithTasks, NewDecision, add_tasks_in_txn, create_in_txn};
use super::withdrawal::{Withdrawal, refuse_for_siblings, withdraw_in_txn, withdrawn};
use super::{recommendation, urgent};
use crate::before_birth::refuse_before_pregnancy;
use crate::bookings::item::Item;
use crate::bookings::service::load;
use crate::tasks::corrections::{due_after, hand_over_in_txn, unfile_for_carers_in_txn};
use crate::tasks::creation::NewAction;
use crate::tasks::filing::files_decision;
use crate::tasks::judgement::is_approved;
use crate::tasks::record::Task;
use crate::tasks::service::Draft;
use crate::tasks::store::task_list_of_decision;
use crate::trackers::joining::DecisionTrackers;

/// A request to correct a decision.
pub(super) struct NewCorrection {
    pub(super) reason: String,
    pub(super) decision: NewDecision,
    /// For each action of `decision`, the earlier action that it continues.
    pub(super) continued: Vec<Option<TaskId>>,
}

/// The decision that replaces another, as the policy has accepted it.
#[derive(Clone)]
pub(super) struct Replacement {
    pub(super) decision: Decision,
    pub(super) case: Case,
    /// The agenda item, and the resulting state of any urgent decision that it ratifies.
    /// `None` for a decision without a booking.
    pub(super) heard: Option<(Item, RatificationState)>,
    pub(super) drafts: Vec<Draft>,
    /// The tasks that the policy would require for the earlier decision today.
    /// The correction changes only the tasks that differ from these.
    pub(super) before: Vec<Draft>,
}

/// Replaces a panel's decision with another on the same booking, which must pass the usual checks.
/// An imported or urgent decision is replaced by one of the same kind.
///
/// # Errors
/// Any error of withdrawing and of recording a decision.
pub(super) async fn correct(
    context: &CouncilContext,
    readable: &CaseScope,
    id: DecisionId,
    admits: Admits,
    NewCorrection { reason, decision: new, continued }: NewCorrection,
    once: Idempotent<DecisionWithTasks>,
) -> Result<Creation<DecisionWithTasks>, ServiceError> {
    let actions = new.actions.clone();
    // Errors are returned only after the idempotency check: a repeated request must get its first response, although the
    // decision is already replaced.
    let planned = async {
        let (old, case) = withdrawn(context, readable, id, &admits).await?;
        let mut replacement = Box::pin(plan(context, &old, case, new)).await?;
        replacement.decision.details.corrects = Some(id);
        let mut amendment = None;
        if keeps_outcome(&old, &replacement) {
            amendment = Some(Box::pin(Amendment::of(context, &old, &mut replacement)).await?);
        }
        Ok((old, replacement, amendment))
    };
    let planned: Result<_, ServiceError> = planned.await;
    let (work, following) = (context.work(), DecisionTrackers::of(context)?);
    let filing = context.policy(context.services.today())?.rulebook.filing.iter();
    let for_carers: Vec<String> =
        filing.filter(|it| it.on == FiledOn::Carers).map(|it| it.code().to_owned()).collect();
    work.create(once, async move |unit| {
        let (old, replacement, amendment) = planned?;
        let carers = &replacement.decision.details.carers;
        unfile_for_carers_in_txn(unit, &old, carers, &for_carers).await?;
        let (corrected_by, keeps_outcome) = (Some(replacement.decision.id), amendment.is_some());
        let why = Withdrawal { reason, corrected_by, keeps_outcome };
        let decided = match amendment {
            Some(it) => it.store_in_txn(unit, old, why, replacement, &continued).await?,
            None => replace_in_txn(unit, old, why, replacement, &continued, &actions).await?,
        };
        decided.tracked_in_txn(unit, &following).await
    })
    .await
}

/// Whether a correction keeps the outcome and the carers.
/// Naming carers where the decision had none does not count as a change.
fn keeps_outcome(old: &Decision, Replacement { decision: new, heard, .. }: &Replacement) -> bool {
    let (before, now) = (&old.details.carers, &new.details.carers);
    // A fact can turn a ratification into a refusal.
    let settles_alike = heard.as_ref().is_none_or(|(item, state)| {
        let mut urgent = item.child.urgent_decisions().filter(|it| it.settled_by == Some(old.id));
        old.details.ratifies == new.details.ratifies && urgent.all(|it| it.state == *state)
    });
    old.outcome == new.outcome
        && (before.is_empty() || are_same_carers(before, now))
        && settles_alike
}

async fn plan(
    context: &CouncilContext,
    old: &Decision,
    case: Case,
    mut new: NewDecision,
) -> Result<Replacement, ServiceError> {
    let below = |error: ServiceError| error.below("/decision");
    if is_history(old) {
        let mut decision = history::corrected(context, old, new).map_err(below)?;
        if decision.decided_on != old.decided_on {
            refuse_before_pregnancy(&case, "/decision/decidedOn", decision.decided_on)?;
        }
        check_authority(context, &decision, &case, true).await?;
        decision.details.recorded_by = Some(recorder(context).await?);
        return Ok(Replacement {
            decision,
            case,
            heard: None,
            drafts: Vec::new(),
            before: Vec::new(),
        });
    }
    refuse_for_siblings(&new).map_err(below)?;
    if !context.caller.rights.has(Right::PanelDecide) {
        let sent = new.on_behalf_of.filter(|it| !it.trim().is_empty());
        new.on_behalf_of = sent.or_else(|| on_behalf_of(old));
    }
    let Some(booking_id) = old.booking_id else {
        let planned = Box::pin(urgent::corrected(context, old, new)).await.map_err(below)?;
        let ((decision, case, drafts), before) = planned;
        return Ok(Replacement { decision, case, heard: None, drafts, before });
    };
    let mut item = load(context, booking_id).await?;
    let has_same_outcome = new.outcome == old.outcome;
    let PlannedDecision { item, decision, drafts, state } =
        if old.kind == DecisionKind::Recommendation {
            new.decided_on = new.decided_on.or(has_same_outcome.then_some(old.decided_on));
            Box::pin(recommendation::corrected(context, item, old, &new)).await.map_err(below)?
        } else {
            item.booking.status = item.booking.after(BookingMove::Reopen)?;
            // The original date is kept, so that a correction does not make the decision look late.
            let is_later =
                old.details.recommendation_id.is_some() || decides_later(context, &item, &new)?;
            new.decided_on =
                new.decided_on.or((has_same_outcome || is_later).then_some(old.decided_on));
            Box::pin(judge_item(context, item, &new)).await.map_err(below)?
        };
    let mut before = Vec::new();
    if has_same_outcome {
        let (sent, on) = (NewDecision::of(old), old.decided_on);
        let facts = judge(context, context.policy(on)?, &item, &sent, on).await?.facts;
        before = tasks_of(context, &item, old, &[], facts).await?;
    }
    Ok(Replacement { decision, case, heard: Some((item, state)), drafts, before })
}

/// Withdraws a decision, and records the one with another outcome or other carers.
async fn replace_in_txn(
    unit: &mut Unit<'_>,
    old: Decision,
    why: Withdrawal,
    Replacement { decision, case, heard, mut drafts, .. }: Replacement,
    continued: &[Option<TaskId>],
    actions: &[NewAction],
) -> Result<DecisionWithTasks, ServiceError> {
    let tasks = task_list_of_decision(unit.tx, unit.council, old.id).await?;
    let mut continued = ContinuedAction::among(&tasks, continued, actions)?;
    let mut done: Vec<Task> =
        continued.iter().map(|it| it.old.clone()).filter(|it| !it.is_open()).collect();
    // A completed filing task needs no undoing if the new decision is filed too, because the new note says that it replaces the old one.
    let is_filed_anew = |task: &&Task| {
        !task.is_open()
            && drafts.iter().any(|it| files_decision(&it.details) && it.code == task.code)
    };
    done.extend(tasks.iter().filter(is_filed_anew).cloned());
    withdraw_in_txn(unit, old, why, &done).await?;
    if tasks.iter().any(is_approved) {
        for draft in drafts.iter_mut().filter(|it| it.code == *MINUTES) {
            draft.due_on = draft.due_on.map(|on| on.max(due_after(local_day(unit.now))));
        }
    }
    let mut decided = match heard {
        Some((mut item, state)) => {
            // The withdrawal has changed the booking once.
            item.booking.version += 1;
            let (kind, planned) =
                (decision.kind, PlannedDecision { item, decision, drafts, state });
            match kind {
                DecisionKind::Recommendation => recommendation::write_in_txn(unit, planned).await?,
                _ => service::write_in_txn(unit, planned).await?,
            }
        }
        None => {
            let decision = create_in_txn(unit, decision, None).await?;
            add_tasks_in_txn(unit, decision, case, drafts).await?
        }
    };
    for new in &mut decided.tasks {
        if let Some(place) = continued.iter().position(|it| it.is_followed_by(new)) {
            *new = hand_over_in_txn(unit, continued.remove(place).old, new.clone()).await?;
        }
    }
    Ok(decided)
}
