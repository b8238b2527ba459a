//! Cancels the open tasks of a time in care, a plan or a placement that has ended, and opens them again if that was a mistake.

use chrono::NaiveDate;
use permanence_core::care::{End, Timeline};
use permanence_core::contract::code::task::BOOK_AGAIN;
use permanence_core::contract::record::RecordKind;
use permanence_core::rulebook::Policy;
use permanence_core::scope::{Scope, Scoped};

use super::caused::{Wanted, cancel};
use super::file::{File, Shared};
use super::occasions::rules_with_occasion;
use crate::bookings::record::CARE_ENDED;
use crate::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState};

/// The reason for the cancellation, by what has ended.
const REASONS: [(Scope, &str); 3] = [
    (Scope::TimeInCare, CARE_ENDED),
    (Scope::Plan, "plan_ended"),
    (Scope::Placement, "placement_ended"),
];

pub(super) struct Spans<'a> {
    pub timeline: &'a Timeline,
    pub file: &'a File,
    pub shared: &'a Shared,
    pub policy: &'a Policy,
}

/// Whether the state of a task depends on the child's timeline. What users ask for themselves belongs to the child, and so do
/// the server's steps that keep the records of a panel in order.
pub(super) fn follows_timeline(task: &FollowUp) -> bool {
    let is_required = || {
        !task.clauses.is_empty()
            || task.code == *BOOK_AGAIN
            || task.details().set_by_panel == Some(true)
    };
    match task.status {
        FollowUpState::Open => task.kind != FollowUpKind::Notice && is_required(),
        FollowUpState::Cancelled => {
            let details = task.details();
            let because = details.cancelled_because.filter(|_| details.cancelled_by.is_none());
            REASONS.iter().any(|(_, reason)| because.as_deref() == Some(*reason))
        }
        FollowUpState::Completed => false,
    }
}

impl Spans<'_> {
    /// A task stays if the rules still want it for the same occasion.
    pub(super) fn follow(&self, tasks: &mut [FollowUp], wanted: &[Wanted]) {
        for task in tasks.iter_mut().filter(|task| follows_timeline(task)) {
            let details = task.details();
            if wanted.iter().any(|it| it.is(task) && details.occasion_on == Some(it.on)) {
                continue;
            }
            // A user who opens a task again after the end still wants it done.
            let end = self.end_of(task).filter(|end| details.reopened_on < Some(end.on));
            let reason = REASONS.iter().find(|(of, _)| end.is_some_and(|end| end.of == *of));
            // A task with an occasion is created again, and one of a withdrawn decision is not wanted.
            let comes_back = details.occasion_on.is_none()
                && task.decision_id.is_none_or(|id| self.shared.decided_on.contains_key(&id));
            match (task.status, reason) {
                (FollowUpState::Open, Some((_, reason))) => cancel(task, reason),
                (FollowUpState::Cancelled, None) if comes_back => {
                    task.status = FollowUpState::Open;
                    task.details.as_object_mut().map(|it| it.shift_remove("cancelledBecause"));
                }
                _ => {}
            }
        }
    }

    /// Whether the span of a wanted task lasts.
    pub(super) fn lasts(&self, wanted: &Wanted) -> bool {
        let draft = wanted.draft.clone().with(|details| details.occasion_on = Some(wanted.on));
        let task = draft.into_follow_up(wanted.origin, self.file.case.updated_at);
        !follows_timeline(&task) || self.end_of(&task).is_none()
    }

    /// Whether a task is about a booking that ended with the time in care, and the child is still out of care.
    pub(super) fn has_ended_booking(&self, wanted: &Wanted) -> bool {
        let booking = self.file.booking(wanted.origin.booking_id);
        booking.is_some_and(|it| it.status_reason.as_deref() == Some(CARE_ENDED))
            && self.timeline.in_care().is_none()
    }

    fn end_of(&self, task: &FollowUp) -> Option<End> {
        let (of_cause, on) = self.cause(task)?;
        let stated = self.policy.dictionary().scope(Scoped::Tasks, task.code.as_str());
        self.timeline.end_of(stated.or(of_cause).unwrap_or_default(), on)
    }

    /// The scope and the day of the decision, the booking or the occasion that required a task.
    fn cause(&self, task: &FollowUp) -> Option<(Option<Scope>, NaiveDate)> {
        let (dictionary, booking) = (self.policy.dictionary(), self.file.booking(task.booking_id));
        let decided_on = task.decision_id.and_then(|id| self.shared.decided_on.get(&id).copied());
        let held_on =
            booking.and_then(|it| self.shared.sittings.get(&it.sitting_id)).map(|it| it.0);
        let Some(on) = decided_on.or(held_on) else {
            let rule =
                rules_with_occasion(self.policy).find(|(rule, _)| rule.can_create(&task.code));
            let fact = rule.and_then(|(_, creates)| creates.occasion.as_ref());
            let scope = fact.and_then(|it| dictionary.scope(Scoped::Facts, it.as_str()));
            return Some((scope, task.details().occasion_on?));
        };
        // The letter and the minutes of a decision are owed whatever happens next.
        if task.kind != FollowUpKind::Action {
            return Some((Some(Scope::Child), on));
        }
        let mut decisions = self.file.child.as_ref()?.records_of(RecordKind::Decision);
        let outside_panel = decisions.find(|it| it.booking_id.is_none() && it.record.date == on);
        let scope = match booking {
            Some(booking) => dictionary.scope(Scoped::Requests, booking.request_type.as_str()),
            None => outside_panel.map(|it| it.record.scope(dictionary)),
        };
        Some((scope, on))
    }
}
