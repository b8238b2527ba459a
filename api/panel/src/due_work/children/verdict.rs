//! Says from the records whether a stored task is still needed, when it is due, and to whom it is assigned. A task that was
//! cancelled here opens again if the record that ended it is corrected.

use chrono::NaiveDate;
use permanence_core::care::{End, Timeline};
use permanence_core::contract::code::RATIFY;
use permanence_core::contract::code::task::BOOK_AGAIN;
use permanence_core::contract::record::RecordKind;
use permanence_core::contract::tasks::is_due_at_sitting;
use permanence_core::rulebook::Policy;
use permanence_core::scope::{Scope, Scoped};
use permanence_store::ids::PersonId;

use super::caused::{Wanted, cancel};
use super::file::{File, Shared};
use super::occasions::rules_with_occasion;
use crate::bookings::record::CARE_ENDED;
use crate::decisions::record::REVIEW;
use crate::due_work::postponed::{brings_back, is_postponed};
use crate::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState, is_for_worker};

/// The reason for the cancellation, by what has ended.
const REASONS: [(Scope, &str); 4] = [
    (Scope::TimeInCare, CARE_ENDED),
    (Scope::LegalStatus, "legal_status_ended"),
    (Scope::Plan, "plan_ended"),
    (Scope::Placement, "placement_ended"),
];

/// Why a task was cancelled whose request will not be heard again.
const REQUEST_ENDED: &str = "request_ended";

/// What the records say about one task.
struct Verdict {
    /// Why it is no longer needed.
    ended: Option<&'static str>,
    due_on: Option<NaiveDate>,
    assignee: Option<PersonId>,
}

pub(super) struct Records<'a> {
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
            because.is_some_and(|it| {
                it == REQUEST_ENDED || REASONS.iter().any(|(_, reason)| it == *reason)
            })
        }
        FollowUpState::Completed => false,
    }
}

impl Records<'_> {
    /// Applies the verdict to each task. `wanted` are those that the rules want for an occasion.
    pub(super) fn follow(&self, tasks: &mut [FollowUp], wanted: &[Wanted]) {
        for task in
            tasks.iter_mut().filter(|it| it.status == FollowUpState::Open || follows_timeline(it))
        {
            let Verdict { ended, due_on, assignee } = self.verdict(task, wanted);
            // A task with an occasion is created again, and one of a withdrawn decision is not wanted.
            let comes_back = task.details().occasion_on.is_none()
                && task.decision_id.is_none_or(|id| self.shared.decided_on.contains_key(&id));
            match (task.status, ended) {
                (FollowUpState::Open, Some(reason)) => cancel(task, reason),
                (FollowUpState::Cancelled, None) if comes_back => {
                    task.status = FollowUpState::Open;
                    task.details.as_object_mut().map(|it| it.shift_remove("cancelledBecause"));
                }
                _ => {}
            }
            if task.status == FollowUpState::Open {
                (task.due_on, task.due_key) = (due_on, due_on.unwrap_or(task.due_key));
                task.assignee_id = assignee;
            }
        }
    }

    fn verdict(&self, task: &FollowUp, wanted: &[Wanted]) -> Verdict {
        let is_wanted =
            wanted.iter().any(|it| it.is(task) && task.details().occasion_on == Some(it.on));
        Verdict {
            ended: if follows_timeline(task) && !is_wanted { self.ended(task) } else { None },
            due_on: self.other_sitting(task).or(task.due_on),
            assignee: self.assignee(task),
        }
    }

    fn ended(&self, task: &FollowUp) -> Option<&'static str> {
        let of_span = self
            .end_of(task)
            .and_then(|end| Some((end.on, REASONS.iter().find(|(of, _)| end.of == *of)?.1)));
        let booking = self
            .file
            .booking(task.booking_id)
            .filter(|it| self.is_about_return(task) && is_postponed(self.policy, it));
        let of_request = booking.and_then(|it| {
            self.file.request(it, &self.file.follow_ups, self.shared, self.policy).ended_on()
        });
        let mut ends = of_span.into_iter().chain(of_request.map(|on| (on, REQUEST_ENDED)));
        // A user who opens a task again after the end still wants it done.
        ends.find(|(on, _)| task.details().reopened_on < Some(*on)).map(|(_, reason)| reason)
    }

    /// The new day of a task that is due at a sitting which does not take place then. It never moves into the past.
    fn other_sitting(&self, task: &FollowUp) -> Option<NaiveDate> {
        let (diary, due_on) = (&self.shared.diary, task.due_on.filter(|_| task.code != *RATIFY)?);
        let (panel, _) = diary.sittings.get(&task.sitting_id?)?;
        // The panel can have asked to see the case later than its policy would.
        let is_review = |it: &&FollowUp| {
            it.code == *REVIEW && it.decision_id.is_some() && it.decision_id == task.decision_id
        };
        let review_on = self.file.follow_ups.iter().find(is_review).and_then(|it| it.due_on);
        if let Some(on) = review_on.filter(|on| *on > due_on && brings_back(self.policy, task)) {
            return diary.days.first_from(panel, on).or(Some(on));
        }
        let day = diary.days.in_place_of(panel, due_on);
        let day = match is_due_at_sitting(self.policy, &task.code, &task.clauses) {
            true => day.or_else(|| diary.days.first_from(panel, due_on)),
            false => day.filter(|_| task.code == *REVIEW || task.code == *BOOK_AGAIN),
        };
        day.filter(|day| *day >= due_on.min(self.shared.today))
    }

    /// A task passes to the child's next social worker, and back to its role when its assignee leaves.
    fn assignee(&self, task: &FollowUp) -> Option<PersonId> {
        let (id, details) = (task.assignee_id?, task.details());
        if let Some(about) = details.follow_up_id {
            // The notice that a task is overdue goes with the task, unless a user has assigned it.
            let about = self
                .file
                .follow_ups
                .iter()
                .find(|it| it.id == about && it.kind != FollowUpKind::Notice);
            return about
                .filter(|_| details.follows_worker.is_none())
                .map_or(Some(id), |it| self.assignee(it));
        }
        let Some(mut person) = self.shared.people.iter().find(|it| it.id == id) else {
            return Some(id);
        };
        // Released versions did not note this, so the role decides.
        if details.follows_worker.unwrap_or_else(|| is_for_worker(task))
            && person.reference != self.file.case.social_worker
        {
            person = self.shared.worker(&self.file.case)?;
        }
        (!person.has_left(self.shared.today)).then_some(person.id)
    }

    /// Whether a task is about hearing its request again.
    fn is_about_return(&self, task: &FollowUp) -> bool {
        task.code == *REVIEW || brings_back(self.policy, task)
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
        // The letter and the minutes of a decision are always needed.
        if task.kind != FollowUpKind::Action {
            return Some((Some(Scope::Child), on));
        }
        let mut decisions = self.file.child.as_ref()?.records_of(RecordKind::Decision);
        let outside_panel = decisions.find(|it| it.booking_id.is_none() && it.record.date == on);
        let scope = match booking {
            Some(booking) => dictionary.scope(Scoped::Requests, booking.request_type.as_str()),
            None => outside_panel.map(|it| it.record.scope(dictionary)),
        };
        // The child is still told of a decision, and its actions are still done, after a move.
        let outlasts_move = task.decision_id.is_some() && !self.is_about_return(task);
        let scope = scope.map(|scope| match scope {
            _ if !outlasts_move => scope,
            Scope::Plan | Scope::PlanAndPlacement => Scope::Plan,
            _ => scope.min(Scope::TimeInCare),
        });
        Some((scope, on))
    }
}
