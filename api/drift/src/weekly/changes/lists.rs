//! Finds out whether a child has joined or left the list of long waits, or the list of questions, since the earlier
//! day. If one warning or question only replaces another, that is not a change.

use permanence_core::Code;
use permanence_core::weekly::{Difference, Reason, WaitState, long_date};

use super::{Change, ChangeKind, Comparison};
use crate::weekly::snapshot::Topic;
use crate::weekly::words::{home, why_not_accepted};

impl<'a> Comparison<'a, '_> {
    /// The change of list, if any. If `has_ended`, another change already says why the child has left the lists.
    pub(super) fn of_lists(&self, has_ended: bool) -> Option<Change<'a>> {
        let (wait, question) = (self.now(Topic::Wait), self.now(Topic::Question));
        let (waited, was_asked) =
            (self.was_accepted(Topic::Wait), self.was_accepted(Topic::Question));
        match (wait, question) {
            (Some(_), _)
                if self.differences.contains(&Difference::HomeLost) && waited != Some(true) =>
            {
                None
            }
            (Some(reason), _) => self.start_of(ChangeKind::NewlyWaiting, reason, waited),
            _ if has_ended || self.has_found_home() => None,
            _ if waited.is_some() => Some(self.end_of_wait(question)),
            (None, Some(reason)) => self.start_of(ChangeKind::NewQuestion, reason, was_asked),
            (None, None) => {
                let is_open = !self.child.tracked.questions.is_empty();
                let words = "The records no longer raise a question.";
                (was_asked.is_some() && !is_open).then(|| self.change(ChangeKind::OffList, words))
            }
        }
    }

    /// The child's first reason of this topic today, preferring a reason whose delay is not accepted.
    fn now(&self, topic: Topic) -> Option<&'a Reason> {
        let all = self.child.matters().filter(|it| it.0 == topic).map(|it| it.1);
        all.min_by_key(|it| it.accepted_until.is_some())
    }

    /// Whether all earlier matters of a topic were accepted; `None` if there were none.
    fn was_accepted(&self, topic: Topic) -> Option<bool> {
        let all = self.before.matters.iter().filter(|it| it.topic == topic);
        all.map(|it| it.is_accepted).min()
    }

    /// The change for a reason that the child has today. `was_accepted` is `None` if the reason is new; the kind of
    /// change is then `cause`.
    pub(super) fn start_of(
        &self,
        cause: ChangeKind,
        reason: &'a Reason,
        was_accepted: Option<bool>,
    ) -> Option<Change<'a>> {
        let message = &reason.message;
        // After a new plan, the child can wait for another reason.
        let was_wait = |matter: &Code| {
            let mut before = self.before.matters.iter();
            before.any(|it| it.topic == Topic::Wait && it.name.as_ref() == Some(matter))
        };
        let overtaken = self.child.overtaken.iter().find(|(matter, _)| {
            *matter == reason.matter || (cause == ChangeKind::NewlyWaiting && was_wait(matter))
        });
        let why = overtaken.map(|(_, difference)| why_not_accepted(*difference));
        Some(match (was_accepted, reason.accepted_until, why) {
            (Some(true), Some(_), _) => return None,
            (_, Some(day), _) => {
                self.change(ChangeKind::Accepted, format!("Until {}: {message}", long_date(day)))
            }
            // A delay can be accepted, and the acceptance ended by a change, within the same week.
            (Some(was_accepted), None, Some(why)) if was_accepted || self.has_changed() => {
                self.listing(ChangeKind::AcceptanceEnded, format!("{why} {message}"), reason)
            }
            (Some(true), None, _) => self.listing(ChangeKind::AcceptanceEnded, message, reason),
            (Some(false), None, _) => return None,
            (None, None, _) => self.listing(cause, message, reason),
        })
    }

    /// Whether something that ends an acceptance has happened since the earlier day.
    fn has_changed(&self) -> bool {
        self.differences.iter().any(|it| it.ends_acceptance())
    }

    fn end_of_wait(&self, question: Option<&'a Reason>) -> Change<'a> {
        let tracked = &self.child.tracked;
        let has_lost_plan = tracked.progress.as_ref().is_some_and(|it| it.has_plan != Some(true))
            && self
                .before
                .matters
                .iter()
                .filter_map(|it| it.name.as_ref())
                .any(|it| OF_THE_PLAN.contains(&it.as_str()));
        let why = match (tracked.wait.as_ref(), question) {
            (Some(wait), _) if wait.state == WaitState::Waiting => {
                format!("Still without a permanent home, for {}.", wait.words)
            }
            _ if has_lost_plan => {
                let words =
                    "The plan is now missing or cannot be read, so the child may still be waiting.";
                return self.change(ChangeKind::NotKnown, words);
            }
            (Some(wait), _) if wait.state == WaitState::HasHome => home(self.child),
            (_, Some(question)) => format!("Now under questions: {}", question.message),
            (Some(wait), None) if wait.state == WaitState::Independent => {
                "Preparing for independence, without a permanent home.".to_owned()
            }
            _ => "The match with these carers is still to be confirmed.".to_owned(),
        };
        let words = format!("No longer waiting too long. {why}");
        Change { new: question, ..self.change(ChangeKind::OffList, words) }
    }
}

/// The matters of the warnings that need a known plan.
const OF_THE_PLAN: [&str; 3] =
    ["plan_and_legal_status_disagree", "plan_and_placement_disagree", "plan_past_its_date"];
