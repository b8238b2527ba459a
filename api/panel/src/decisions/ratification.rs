//! Ratifying a decision made outside panel. The council's policy determines whether ratification is required, and at
//! which sitting.
//!
//! The case is booked on a sitting as usual. The panel's decision on that booking follows the same rules as any other.
//! Whichever operation records it, it ratifies or refuses the urgent decision. A decision that only defers the booking leaves the ratification open.

use chrono::{Days, NaiveDate};
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::contract::code::is_favourable;
use permanence_core::life_cycle::DecisionMove;
use permanence_core::rulebook::Policy;
use permanence_core::{Answer, Code};
use permanence_service::calendar::SittingDays;
use permanence_service::codes::postpones;
use permanence_service::{
    Admits, CouncilContext, Creation, Idempotent, ServiceError, Unit, current,
};
use permanence_store::ids::{BookingId, CaseId, DecisionId, TaskId};

use super::judgement::{PlannedDecision, judge_item};
use super::record::{Decision, DecisionFilter, DecisionKind};
use super::service::{DecisionWithTasks, NewDecision, get, list, write_in_txn};
use super::store::decision_get;
use super::withdrawal::refuse_for_siblings;
use crate::bookings::item::Item;
use crate::bookings::record::Booking;
use crate::bookings::service::load;
use crate::panel_file::record::{FilePart, PanelFile};
use crate::tasks::engine::of_decision_in_txn;
use crate::tasks::record::TaskDetails;
use crate::tasks::record::{Plan, Task, TaskState, Verdict};
use crate::tasks::service::Draft;
use crate::trackers::joining::DecisionTrackers;
pub use permanence_core::contract::code::RATIFY;
pub use permanence_core::panel::RatificationState;

pub use super::record::Ratification;

/// Returns two lists of open tasks to ratify a decision: those whose case is not booked yet, and those whose sitting is still to come.
pub(crate) async fn steps_to_ratify(
    context: &CouncilContext,
    tasks: &[Task],
) -> Result<(Vec<TaskId>, Vec<TaskId>), ServiceError> {
    let open = tasks.iter().filter(|it| it.code == *RATIFY && it.status == TaskState::Open);
    let cases: Vec<CaseId> = open.clone().filter_map(|it| it.case_id).collect();
    if cases.is_empty() {
        return Ok(Default::default());
    }
    let file =
        PanelFile::of_cases(cases).read(context, [FilePart::Bookings, FilePart::Sittings]).await?;
    let heard_on = |task: &Task| {
        // A task that an earlier release created does not name the type of request.
        let request = task.details.request_type.as_ref();
        let bookings = task.case_id.into_iter().flat_map(|id| file.bookings(id));
        let own = bookings
            .filter(|it| it.is_active() && request.is_none_or(|own| *own == it.request_type));
        own.filter_map(|it| file.held_on(it.sitting_id)).max()
    };
    let with = |is_it: &dyn Fn(Option<NaiveDate>) -> bool| {
        open.clone().filter(|it| is_it(heard_on(it))).map(|it| it.id).collect()
    };
    Ok((with(&|on| on.is_none()), with(&|on| on > Some(context.services.today()))))
}

/// Returns the ratification that the policy requires, with the action for it, if any.
pub(super) fn asked_for(answers: [&Answer; 2]) -> Option<(Ratification, Draft)> {
    let all = answers.into_iter().flat_map(|answer| &answer.follow_ups);
    let mut asked = all.filter(|one| one.code == *RATIFY).map(Draft::from);
    let mut action = asked.next()?;
    asked.for_each(|other| action.add(other));
    Some(awaited(action))
}

/// The ratification at the panel's next sitting, with its task.
/// It is for an urgent decision that needs the panel although the policy has no rule on it.
pub(super) async fn at_next_sitting(
    context: &CouncilContext,
    panel: &Code,
    decided_on: NaiveDate,
) -> Result<Option<(Ratification, Draft)>, ServiceError> {
    let from = decided_on.max(context.services.today());
    let days = SittingDays::since(context, from).await?;
    let next = from.succ_opt().and_then(|day| days.first_from(panel.as_str(), day));
    let due_on = next.or_else(|| from.checked_add_days(Days::new(28)));
    Ok(due_on.and_then(|on| Draft::own(RATIFY, PANEL_ADMINISTRATOR, on)).map(awaited))
}

fn awaited(mut action: Draft) -> (Ratification, Draft) {
    action.details = TaskDetails::default();
    let action = action
        .saying("Book the case on that sitting. The panel's decision on it completes this task.");
    let ratification = Ratification {
        state: RatificationState::Awaited,
        due_on: action.due_on,
        clauses: action.clauses.clone(),
        decision_id: None,
    };
    (ratification, action)
}

/// Records the panel's decision on the booking for an urgent decision, and updates the urgent decision accordingly.
///
/// # Errors
/// Any error of recording a decision; [`ServiceError::Conflict`] if the urgent decision is not awaiting ratification;
/// [`ServiceError::Invalid`] if the booking belongs to another case, panel or type of request.
pub async fn ratify(
    context: &CouncilContext,
    id: DecisionId,
    admits: Admits,
    booking_id: BookingId,
    new: NewDecision,
    once: Idempotent<DecisionWithTasks>,
) -> Result<Creation<DecisionWithTasks>, ServiceError> {
    // Errors are returned only after the idempotency check: a repeated request must get its first response, although
    // the ratification is no longer open.
    let planned = plan(context, id, &admits, booking_id, &new).await;
    let (work, following) = (context.work(), DecisionTrackers::of(context)?);
    work.create(once, async move |unit| {
        write_in_txn(unit, planned?).await?.tracked_in_txn(unit, &following).await
    })
    .await
}

async fn plan(
    context: &CouncilContext,
    id: DecisionId,
    admits: &Admits,
    booking_id: BookingId,
    new: &NewDecision,
) -> Result<PlannedDecision, ServiceError> {
    let urgent = get(context, id).await?.decision;
    is_urgent(&urgent)?;
    let urgent = current(Some(urgent), admits)?;
    ratifiable(&urgent)?;
    refuse_for_siblings(new).map_err(|error| error.below("/decision"))?;
    let item = load(context, booking_id).await.map_err(|error| match error {
        ServiceError::NotFound => {
            other_item("The booking does not exist or is outside your scope.")
        }
        other => other,
    })?;
    if !is_on_same_request(&urgent, &item.booking) {
        return Err(other_item(
            "The booking must have the same case and type of request as the urgent decision.",
        ));
    }
    if !is_its_panel(context.policy(item.sitting.held_on)?, &urgent, &item) {
        return Err(other_item("The booking must be on a sitting of the panel that ratifies."));
    }
    let PlannedDecision { item, mut decision, drafts, state } =
        judge_item(context, item, new).await.map_err(|error| error.below("/decision"))?;
    if decision.decided_on < urgent.decided_on {
        return Err(ServiceError::invalid(
            "/decision/decidedOn",
            "out_of_order",
            "The date must not be before the date of the urgent decision.",
        ));
    }
    decision.details.ratifies = Some(id);
    Ok(PlannedDecision { item, decision, drafts, state })
}

pub(crate) fn ratifiable(urgent: &Decision) -> Result<(), ServiceError> {
    is_urgent(urgent)?;
    if !is_awaited(urgent) {
        return Err(ServiceError::Conflict("This decision is not awaiting ratification.".into()));
    }
    Ok(())
}

fn is_urgent(urgent: &Decision) -> Result<(), ServiceError> {
    if urgent.kind != DecisionKind::Urgent {
        let reason = "Only decisions made outside panel can be ratified.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    Ok(())
}

pub(crate) fn is_on_same_request(urgent: &Decision, booking: &Booking) -> bool {
    booking.case_id == urgent.case_id
        && urgent.details.request_type.as_ref() == Some(&booking.request_type)
}

fn is_awaited(urgent: &Decision) -> bool {
    urgent.details.ratification.as_ref().is_some_and(|it| !it.is_settled())
        && urgent.allows(DecisionMove::Ratify)
}

/// Whether the item's panel is the one that ratifies an urgent decision.
/// If a later edition has given the request to another panel, that panel ratifies.
fn is_its_panel(hearing: &Policy, urgent: &Decision, item: &Item) -> bool {
    let own = urgent.details.panel.as_ref().and_then(|code| hearing.panel(Some(code.as_str())));
    own.is_none_or(|own| own.code == item.sitting.panel || !own.hears(&item.booking.request_type))
}

/// Links a panel's decision to the latest urgent decision on the same request that awaits ratification, or that the corrected decision had settled.
/// Returns whether the outcome ratifies an urgent decision, refuses it, or leaves it open.
pub(super) async fn note_ratified(
    context: &CouncilContext,
    item: &Item,
    decision: &mut Decision,
    outcome: &Code,
) -> Result<RatificationState, ServiceError> {
    let policy = context.policy(decision.decided_on)?;
    let (case_id, to) = (Some(decision.case_id), Some(decision.decided_on));
    let filter = DecisionFilter { case_id, to, ..DecisionFilter::default() };
    let (earlier, _) = list(context, filter, true, None, 200).await?;
    let is_corrected = |urgent: &Decision| {
        item.decision_id.is_some()
            && urgent.details.ratification.as_ref().and_then(|it| it.decision_id)
                == item.decision_id
    };
    let urgent = earlier.iter().find(|it| {
        (is_awaited(it) || is_corrected(it))
            && it.details.request_type.as_ref() == Some(&item.booking.request_type)
            && is_its_panel(policy, it, item)
    });
    decision.details.ratifies = urgent.map(|it| it.id);
    Ok(match outcome {
        outcome if postpones(policy, outcome) => RatificationState::Awaited,
        outcome if is_favourable(policy.dictionary(), outcome) => RatificationState::Ratified,
        _ => RatificationState::Refused,
    })
}

fn other_item(message: &str) -> ServiceError {
    ServiceError::invalid("/bookingId", "not_found", message)
}

/// Settles the urgent decision that a panel's decision is about, and completes the action to ratify it.
pub(super) async fn settle_in_txn(
    unit: &mut Unit<'_>,
    panels: &Decision,
    state: RatificationState,
) -> Result<(), ServiceError> {
    let Some(id) = panels.details.ratifies else { return Ok(()) };
    let found = decision_get(unit.tx, unit.council, id).await?.filter(is_awaited);
    let mut urgent = found.ok_or(ServiceError::Stale)?;
    let ratification = urgent.details.ratification.as_mut();
    let Some(ratification) = ratification.filter(|_| state != RatificationState::Awaited) else {
        return Ok(());
    };
    (ratification.state, ratification.decision_id) = (state, Some(panels.id));
    if state == RatificationState::Ratified {
        urgent.ratified_on = Some(panels.decided_on);
        urgent.ratified_by = Some(panels.decided_by.clone());
    }
    unit.update(urgent, None).await?;
    let by = unit.caller.actor.id.clone();
    move_action(unit, id, Verdict::Complete { on: panels.decided_on, by }).await
}

/// Opens the ratification of an urgent decision again, because the panel's decision on it was withdrawn.
pub(crate) async fn await_again_in_txn(
    unit: &mut Unit<'_>,
    mut urgent: Decision,
    withdrawn: DecisionId,
) -> Result<(), ServiceError> {
    let by_this = |it: &&mut Ratification| it.decision_id == Some(withdrawn);
    // A decision that only deferred the booking left the ratification open.
    let Some(ratification) = urgent.details.ratification.as_mut().filter(by_this) else {
        return Ok(());
    };
    ratification.state = RatificationState::Awaited;
    ratification.decision_id = None;
    urgent.ratified_on = None;
    urgent.ratified_by = None;
    let urgent = unit.update(urgent, None).await?;
    move_action(unit, urgent.id, Verdict::Reopen).await
}

/// Completes or reopens the task to ratify a decision. A cancelled task stays cancelled.
async fn move_action(
    unit: &mut Unit<'_>,
    urgent: DecisionId,
    verdict: Verdict,
) -> Result<(), ServiceError> {
    let is_it = |it: &Task| it.code == *RATIFY && it.status != TaskState::Cancelled;
    let follow = |plan: &mut Plan| plan.judge(|it, _| is_it(it).then(|| verdict.clone()));
    of_decision_in_txn(unit, urgent, follow).await
}
