//! Creates the task for the next step of each undecided request, such as finding it another sitting or obtaining the decision.
//! These tasks are built in and apply under every policy, so that no request is forgotten.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, task};
use permanence_core::contract::record::RecordKind;
use permanence_core::rulebook::Policy;
use permanence_core::tasks::{A_WEEK, Closer, ComesBack};
use permanence_service::fact_sheet::local_day;

use super::{ChildFile, TaskKind};
use crate::bookings::record::{Booking, BookingStatus, is_deferred_by_closure, recommendation_of};
use crate::decisions::record::DECISION_WITHDRAWN;
use crate::due_work::children::verdict::lasts;
use crate::due_work::postponed::{brings_back, is_postponed};
use crate::tasks::record::{Task, TaskState, WantedTask};
use crate::tasks::service::{Draft, Origin};

pub(super) const KIND: TaskKind = TaskKind {
    codes: &[
        task::NOT_REACHED,
        task::FIND_SITTING,
        task::BOOK_AGAIN,
        task::SEND_RECOMMENDATION,
        task::OBTAIN_DECISION,
    ],
    wanted,
};

fn wanted(file: &ChildFile<'_>, tasks: &[Task]) -> Vec<WantedTask> {
    let step = |booking: &Booking| {
        let held_on = file.panel.held_on(booking.sitting_id)?;
        let (draft, returns) = match file.is_open() {
            true => next_step(booking, held_on, tasks, file)?,
            false => (left_behind(booking, held_on, file)?, ComesBack::AfterAWeek),
        };
        let mut step = draft.since(held_on, Origin::from(booking), returns);
        // If this task is wanted again, the decision that completed it must have been withdrawn.
        let is_for_decision = step.code == *task::OBTAIN_DECISION;
        step.ended_by = is_for_decision.then_some(Closer::Record(RecordKind::Decision));
        Some(step).filter(|it| lasts(file, it))
    };
    file.bookings.iter().filter(|it| !file.has_ended(it)).filter_map(step).collect()
}

/// The task to withdraw a closed case's booking on a past sitting.
/// The booking is not removed automatically, because its decision may still have to be recorded.
fn left_behind(booking: &Booking, held_on: NaiveDate, file: &ChildFile<'_>) -> Option<Draft> {
    let since = listed_since(booking, held_on);
    own(task::NOT_REACHED, PANEL_ADMINISTRATOR, "withdrawBooking", since)
        .filter(|_| booking.is_listed() && held_on < file.today)
}

/// The day since which a listed item lacks its decision.
fn listed_since(booking: &Booking, held_on: NaiveDate) -> NaiveDate {
    match booking.status_reason.as_deref() {
        Some(DECISION_WITHDRAWN) => local_day(booking.updated_at).max(held_on),
        _ => held_on,
    }
}

/// The step without which a booking would never lead to a decision.
fn next_step(
    booking: &Booking,
    held_on: NaiveDate,
    tasks: &[Task],
    file: &ChildFile<'_>,
) -> Option<(Draft, ComesBack)> {
    let policy = file.policy;
    let (is_over, changed_on) = (held_on < file.today, local_day(booking.updated_at));
    let request = file.request(booking, tasks);
    let (code, operation, since) = match booking.status {
        BookingStatus::Listed if recommendation_of(booking).is_some() => {
            if let Some(step) = for_decision_maker(booking, held_on, file) {
                return Some((step, ComesBack::AfterAWeek));
            }
            (task::OBTAIN_DECISION, "recordDecision", listed_since(booking, held_on))
        }
        BookingStatus::Listed if is_over && request.successors().next().is_some() => {
            let draft = own(
                task::NOT_REACHED,
                PANEL_ADMINISTRATOR,
                "withdrawBooking",
                listed_since(booking, held_on),
            )?;
            let text = "This item has no decision, and its request has been booked again. Withdraw it, or record its decision if it was heard.";
            return Some((draft.saying(text), ComesBack::AfterAWeek));
        }
        BookingStatus::Listed if is_over => {
            (task::NOT_REACHED, "moveBooking", listed_since(booking, held_on))
        }
        BookingStatus::Decided if awaits_decision(booking, tasks, file) => {
            (task::OBTAIN_DECISION, "recordDecision", file.today)
        }
        // A later booking has taken over the request.
        _ if request.successors().next().is_some() => return None,
        _ if !booking.is_active() && request.ended_on().is_some() => return None,
        BookingStatus::RemovedFromList => (task::FIND_SITTING, "moveBooking", held_on),
        BookingStatus::Deferred if is_deferred_by_closure(booking) => {
            (task::FIND_SITTING, "moveBooking", local_day(file.case.updated_at))
        }
        BookingStatus::Deferred if is_over || !booking.is_waiting() => {
            let since = if booking.is_waiting() { held_on } else { changed_on };
            (task::FIND_SITTING, "moveBooking", since)
        }
        BookingStatus::Decided if is_postponed(policy, booking) => {
            let asks = |it: &&Task| it.decision_id.is_some() && brings_back(policy, it);
            let since = match request.own_tasks().find(asks).map(|it| it.status) {
                // The policy's own task comes first. The administrator steps in once that has missed its sitting.
                Some(TaskState::Open) => request.due_on().filter(|on| *on < file.today)?,
                Some(_) => {
                    request.due_on().and_then(|on| on.checked_sub_days(A_WEEK)).unwrap_or(held_on)
                }
                None => request
                    .review_on()
                    .and_then(|on| on.checked_sub_days(A_WEEK))
                    .unwrap_or(held_on),
            };
            (task::BOOK_AGAIN, "createBooking", since.max(held_on))
        }
        _ => return None,
    };
    let withdrawn = later(booking, file).filter(|it| it.status == BookingStatus::Withdrawn);
    let since = withdrawn.map(|it| local_day(it.updated_at)).fold(since, NaiveDate::max);
    let decider =
        file.answers.deciders.iter().find(|it| it.0 == booking.id && code == task::OBTAIN_DECISION);
    let post = responsible(policy, code).or(decider.map(|it| it.1.as_str()));
    let draft = own(code, post.unwrap_or(PANEL_ADMINISTRATOR), operation, since)?;
    let can_end = booking.is_active() || code == task::OBTAIN_DECISION;
    let returns = if can_end { ComesBack::AfterAWeek } else { ComesBack::UnlessCancelled };
    Some((draft, returns))
}

/// If the panel has a decision maker: the task to send them the recommendation, and from then on theirs to decide.
fn for_decision_maker(
    booking: &Booking,
    held_on: NaiveDate,
    file: &ChildFile<'_>,
) -> Option<Draft> {
    let made = file.panel.recommendations.get(&recommendation_of(booking)?)?;
    let recommends = file.policy.panel(Some(&made.panel))?.recommends.as_ref()?;
    Some(match made.received_on {
        Some(on) => {
            let role = recommends.to.first()?.as_str();
            let mut draft = own(task::OBTAIN_DECISION, role, "recordDecision", on)?;
            draft.due_on = recommends.within.and_then(|within| within.from(on)).or(draft.due_on);
            draft.clauses.clone_from(&recommends.clauses);
            draft
        }
        None => own(task::SEND_RECOMMENDATION, PANEL_ADMINISTRATOR, "distributeMinutes", held_on)?,
    })
}

/// The later bookings for the same request.
fn later<'a>(booking: &'a Booking, file: &'a ChildFile<'_>) -> impl Iterator<Item = &'a Booking> {
    let all = file.bookings.iter();
    all.filter(move |it| it.id > booking.id && it.request_type == booking.request_type)
}

/// The post that the policy makes responsible, if one of its rules creates a task with this code.
fn responsible<'a>(policy: &'a Policy, code: &str) -> Option<&'a str> {
    let code = Code::new(code).ok()?;
    let mut rules = policy.rulebook.rules.iter().filter(|rule| rule.can_create(&code));
    rules.find_map(|rule| rule.responsible.as_ref()).map(Code::as_str)
}

/// Whether the decision only recommends, and a user closed the policy's task to obtain the next one a week ago.
fn awaits_decision(booking: &Booking, tasks: &[Task], file: &ChildFile<'_>) -> bool {
    tasks.iter().any(|one| {
        one.code == *task::OBTAIN_DECISION
            && one.booking_id == Some(booking.id)
            && !one.is_open()
            && file.decided_on(one).is_some()
            && one.decision_id != recommendation_of(booking)
            && one.changed_on().checked_add_days(A_WEEK) <= Some(file.today)
    })
}

fn own(code: &str, role: &str, operation: &str, since: NaiveDate) -> Option<Draft> {
    Some(Draft::own(code, role, since.checked_add_days(A_WEEK)?)?.done_by(operation))
}
