//! Decides from a child's records whether a stored task is still needed, when it is due, and to whom it is assigned.
//!
//! A task lasts as long as the time in care, legal status, plan or placement that it is about (its "span").
//! A task that was cancelled here opens again if the record that ended its span is corrected.

use chrono::NaiveDate;
use permanence_core::care::End;
use permanence_core::contract::code::RATIFY;
use permanence_core::contract::code::task::{BOOK_AGAIN, SEAL_CASE};
use permanence_core::contract::record::RecordKind;
use permanence_core::contract::tasks::is_due_at_sitting;
use permanence_core::scope::{Scope, Scoped};
use permanence_core::tasks::NO_LONGER_NEEDED;
use permanence_store::ids::{PersonId, TaskId};

use super::answers::rules_with_occasion;
use super::file::ChildFile;
use super::kinds::signatures::signed;
use crate::bookings::record::{CARE_ENDED, CASE_CLOSED};
use crate::decisions::record::REVIEW;
use crate::due_work::postponed::{brings_back, is_postponed};
use crate::tasks::record::{Cause, FollowUpKind, Task, Verdict, WantedTask, is_for_worker};

/// The reason for the cancellation, by what has ended.
const REASONS: [(Scope, &str); 4] = [
    (Scope::TimeInCare, CARE_ENDED),
    (Scope::LegalStatus, "legal_status_ended"),
    (Scope::Plan, "plan_ended"),
    (Scope::Placement, "placement_ended"),
];

/// The reason for cancelling a task whose request will not be heard again.
const REQUEST_ENDED: &str = "request_ended";

/// The reason for cancelling an action of a postponed request, when the next decision on that request requires the same action.
const ASKED_AGAIN: &str = "asked_again";

/// The changes that a stored task needs: to be cancelled, reopened, moved or reassigned.
pub(super) fn of(file: &ChildFile<'_>, task: &Task) -> Vec<Verdict> {
    let follows_timeline = follows_timeline(task);
    if !task.is_open() && !follows_timeline {
        return Vec::new();
    }
    let is_asked = |wanted: &WantedTask| {
        let asked = proposed(file, wanted);
        asked.is_same_as(task) && asked.cause() == task.cause()
    };
    if follows_timeline
        && !file.answers.occasions.iter().any(is_asked)
        && let Some(reason) = ended(file, task)
    {
        return vec![Verdict::cancel(reason)];
    }
    // Two kinds of task are not reopened: one that follows from a state of the records is created anew, and one of a withdrawn decision is not needed.
    let opens_again = !matches!(task.cause(), Cause::Condition(_)) && file.is_in_force(task);
    let moved = other_sitting(file, task).or_else(|| due_for_occasion(file, task));
    let moved = moved.map(|on| Verdict::DueOn(Some(on)));
    let all = opens_again.then_some(Verdict::Reopen).into_iter().chain(moved);
    all.chain([Verdict::Assign(assignee(file, task))]).collect()
}

/// The verdict on an open task that its kind does not want any more.
pub(super) fn without_cause(file: &ChildFile<'_>, task: &Task) -> Verdict {
    let is_closure = !file.is_open() && task.code != *SEAL_CASE;
    let because = if is_closure { CASE_CLOSED } else { NO_LONGER_NEEDED };
    signed(file, task).unwrap_or_else(|| Verdict::cancel(because))
}

/// Whether the time in care, plan or placement that a wanted task is about still goes on.
pub(super) fn lasts(file: &ChildFile<'_>, wanted: &WantedTask) -> bool {
    let task = proposed(file, wanted);
    !follows_timeline(&task) || end_of(file, &task).is_none()
}

/// Whether a task can end with the child's time in care, plan or placement.
/// Tasks that users created, and most of the server's own, cannot.
pub(super) fn follows_timeline(task: &Task) -> bool {
    if task.is_open() {
        let is_required = !task.clauses.is_empty()
            || task.code == *BOOK_AGAIN
            || task.details.set_by_panel == Some(true);
        return task.kind != FollowUpKind::Notice && is_required;
    }
    let because = task.details.cancelled_because.as_deref().filter(|_| task.is_dropped());
    because.is_some_and(|it| {
        [REQUEST_ENDED, ASKED_AGAIN].contains(&it)
            || REASONS.iter().any(|(_, reason)| it == *reason)
    })
}

fn proposed(file: &ChildFile<'_>, wanted: &WantedTask) -> Task {
    wanted.clone().into_task(TaskId::generate(), file.case.updated_at)
}

/// Why a task is no longer needed.
fn ended(file: &ChildFile<'_>, task: &Task) -> Option<&'static str> {
    let reason = |end: End| Some((end.on, REASONS.iter().find(|(of, _)| end.of == *of)?.1));
    let booking = file.booking(task.booking_id);
    let booking = booking.filter(|it| is_about_return(file, task) && is_postponed(file.policy, it));
    let of_request = booking.and_then(|it| file.request(it, file.stored).ended_on());
    let of_span = end_of(file, task).and_then(reason);
    let again = asked_again_on(file, task).map(|on| (on, ASKED_AGAIN));
    let mut ends = of_span.into_iter().chain(of_request.map(|on| (on, REQUEST_ENDED))).chain(again);
    // A user who opens a task again after the end still wants it done.
    ends.find(|(on, _)| task.details.reopened_on < Some(*on)).map(|(_, reason)| reason)
}

/// The day of a later decision on the same request that requires the same action.
fn asked_again_on(file: &ChildFile<'_>, task: &Task) -> Option<NaiveDate> {
    let is_required =
        |task: &Task| task.kind == FollowUpKind::Action && task.details.set_by_panel != Some(true);
    let own = file.booking(task.booking_id).filter(|it| is_postponed(file.policy, it))?;
    let decided_on = file.decided_on(task).filter(|_| is_required(task))?;
    let is_repeat = |it: &&Task| {
        let booking = file.booking(it.booking_id);
        it.code == task.code
            && is_required(it)
            && booking.is_some_and(|it| it.id != own.id && it.request_type == own.request_type)
    };
    let days = file.stored.iter().filter(is_repeat).filter_map(|it| file.decided_on(it));
    days.filter(|on| *on > decided_on).min()
}

/// The new due date of a task that is due at a sitting which was moved or cancelled. The date never moves into the past.
fn other_sitting(file: &ChildFile<'_>, task: &Task) -> Option<NaiveDate> {
    let (diary, due_on) = (file.diary, task.due_on.filter(|_| task.code != *RATIFY)?);
    let (panel, _) = diary.sittings.get(&task.sitting_id?)?;
    // The panel can have asked to see the case later than its policy would.
    let is_review = |it: &&Task| {
        it.code == *REVIEW && it.decision_id.is_some() && it.decision_id == task.decision_id
    };
    let review_on = file.stored.iter().find(is_review).and_then(|it| it.due_on);
    if let Some(on) = review_on.filter(|on| *on > due_on && brings_back(file.policy, task)) {
        return diary.days.first_from(panel, on).or(Some(on));
    }
    let day = diary.days.in_place_of(panel, due_on);
    let day = match is_due_at_sitting(file.policy, &task.code, &task.clauses) {
        true => day.or_else(|| diary.days.first_from(panel, due_on)),
        false => day.filter(|_| task.code == *REVIEW || task.code == *BOOK_AGAIN),
    };
    day.filter(|day| *day >= due_on.min(file.today))
}

/// The due date of a decision's task that replaced the same task of an occasion.
/// It follows the date that the occasion's task would have today.
fn due_for_occasion(file: &ChildFile<'_>, task: &Task) -> Option<NaiveDate> {
    let details = &task.details;
    let is_by_policy = details.set_by_panel != Some(true) && details.due_set_by.is_none();
    let decided_on = file.decided_on(task).filter(|_| is_by_policy)?;
    let is_replaced = |wanted: &&WantedTask| {
        (wanted.kind, &wanted.code) == (task.kind, &task.code)
            && wanted.occasion_on <= Some(decided_on)
    };
    file.answers.occasions.iter().find(is_replaced)?.due_on
}

/// The person who should have a task now.
/// It passes to the child's next social worker, and back to its role when its assignee leaves.
fn assignee(file: &ChildFile<'_>, task: &Task) -> Option<PersonId> {
    let (id, details) = (task.assignee_id?, &task.details);
    if let Some(about) = details.follow_up_id {
        // The notice that a task is overdue goes with the task, unless a user has assigned it.
        let about = file.stored.iter().find(|it| it.id == about && it.kind != FollowUpKind::Notice);
        return about
            .filter(|_| details.follows_worker.is_none())
            .map_or(Some(id), |it| assignee(file, it));
    }
    let Some(mut person) = file.panel.people.iter().find(|it| it.id == id) else {
        return Some(id);
    };
    // A task from an earlier release lacks `follows_worker`, so its role decides.
    if details.follows_worker.unwrap_or_else(|| is_for_worker(task))
        && person.reference != file.case.social_worker
    {
        person = file.worker()?;
    }
    (!person.has_left(file.today)).then_some(person.id)
}

/// Whether a task is about hearing its request again.
fn is_about_return(file: &ChildFile<'_>, task: &Task) -> bool {
    task.code == *REVIEW || brings_back(file.policy, task)
}

fn end_of(file: &ChildFile<'_>, task: &Task) -> Option<End> {
    let (of_cause, on) = span(file, task)?;
    let stated = file.policy.dictionary().scope(Scoped::Tasks, task.code.as_str());
    file.answers.timeline.end_of(stated.or(of_cause).unwrap_or_default(), on)
}

/// The scope and the day of the decision, the booking or the occasion that required a task.
fn span(file: &ChildFile<'_>, task: &Task) -> Option<(Option<Scope>, NaiveDate)> {
    let (dictionary, booking) = (file.policy.dictionary(), file.booking(task.booking_id));
    let decided_on = file.decided_on(task);
    let held_on = booking.and_then(|it| file.panel.held_on(it.sitting_id));
    let Some(on) = decided_on.or(held_on) else {
        let rule = rules_with_occasion(file.policy).find(|(rule, _)| rule.can_create(&task.code));
        let fact = rule.and_then(|(_, creates)| creates.occasion.as_ref());
        let scope = fact.and_then(|it| dictionary.scope(Scoped::Facts, it.as_str()));
        return Some((scope, task.details.occasion_on?));
    };
    // The letter and the minutes of a decision are always needed.
    if task.kind != FollowUpKind::Action {
        return Some((Some(Scope::Child), on));
    }
    let mut decisions = file.child()?.records_of(RecordKind::Decision);
    let outside_panel = decisions.find(|it| it.booking_id.is_none() && it.record.date == on);
    let scope = match booking {
        Some(booking) => dictionary.scope(Scoped::Requests, booking.request_type.as_str()),
        None => outside_panel.map(|it| it.record.scope(dictionary)),
    };
    // The child is still informed of a decision, and its actions are still done, after a move.
    let outlasts_move = task.decision_id.is_some() && !is_about_return(file, task);
    let scope = scope.map(|scope| match scope {
        _ if !outlasts_move => scope,
        Scope::Plan | Scope::PlanAndPlacement => Scope::Plan,
        _ => scope.min(Scope::TimeInCare),
    });
    Some((scope, on))
}
