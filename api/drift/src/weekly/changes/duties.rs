//! Finds the duties of a child that have become overdue since the earlier list, and those that are not overdue any
//! more.

use permanence_core::Code;
use permanence_core::weekly::{Difference, Reason, WaitState, long_date};

use super::{Change, ChangeKind, Comparison};
use crate::steps::UNLISTED_PLACEMENT;
use crate::weekly::snapshot::{Matter, Topic};

/// The age from which the law allows supported accommodation.
const BAN_ENDS_AT: u32 = 16;

impl<'a> Comparison<'a, '_> {
    /// The changes of duties. If `has_ended`, the child has left the lists, and that change explains the duties that
    /// have gone.
    pub(super) fn of_duties(&self, has_ended: bool) -> Vec<Change<'a>> {
        let now = || self.child.matters().filter(|it| it.0 == Topic::Duty).map(|it| it.1);
        let begun = now().filter_map(|reason| {
            let before = self.before.matters.iter().find(|it| self.is_same(it, reason));
            self.start_of(ChangeKind::NewlyOverdue, reason, before.map(|it| it.is_accepted))
        });
        let before = self.before.matters.iter().filter(|it| it.topic == Topic::Duty && !has_ended);
        let ended = before.filter(|it| !now().any(|reason| self.is_same(it, reason)));
        begun.chain(ended.filter_map(|it| self.end_of_duty(it.name.as_ref()))).collect()
    }

    /// Whether an earlier `matter` is this duty. A report of version 1.0 has no names of matters: it listed a missing
    /// plan as a question, and cannot have had a duty that fell due later.
    fn is_same(&self, matter: &Matter, duty: &Reason) -> bool {
        match &matter.name {
            None if self.child.tracked.is_question(duty) => matter.topic != Topic::Wait,
            None => matter.topic == Topic::Duty && duty.due_on < Some(self.since),
            Some(_) => matter.is(Topic::Duty, duty),
        }
    }

    fn end_of_duty(&self, name: Option<&Code>) -> Option<Change<'a>> {
        let (now, tracked) = (&self.child.now, &self.child.tracked);
        let mut questions = tracked.questions.iter();
        if questions.any(|it| it.code == UNLISTED_PLACEMENT && Some(&it.matter) == name) {
            return None;
        }
        let label = name.map_or("The duty".to_owned(), Code::label);
        let is_done = match name {
            Some(name) => now.has_resolved(name, self.since),
            None => now.unknown.iter().all(|it| self.child.unchecked.has_reason(it)),
        };
        if !is_done {
            let words = format!("{label}: the records no longer show whether it is overdue.");
            return Some(self.change(ChangeKind::NotKnown, words));
        }
        let placement = self.child.situation.placement.as_ref();
        let is_supported = placement.is_some_and(|it| it == "supported_accommodation");
        if name.map_or(is_supported, |it| it == "unregistered_accommodation")
            && self.has_turned(BAN_ENDS_AT)
        {
            let words = format!("{label}: the ban ended on the 16th birthday.");
            return Some(self.change(ChangeKind::DutyEnded, words));
        }
        let reviewed_on = tracked.progress.as_ref().and_then(|it| it.last_review_on);
        let has_moved =
            [Difference::Carers, Difference::HomeLost].map(|it| self.differences.contains(&it));
        if has_moved.contains(&true) && reviewed_on <= Some(self.known_to) {
            let words = format!("{label}: no longer overdue, after the move.");
            return Some(self.change(ChangeKind::DutyEnded, words));
        }
        let what = match reviewed_on.filter(|_| name.is_some_and(|it| it == "statutory_review")) {
            Some(day) => format!("last held on {}", long_date(day)),
            None => "no longer overdue".to_owned(),
        };
        let waits = match tracked.state() {
            Some(WaitState::Waiting) => " The child has no permanent home yet.",
            _ => "",
        };
        Some(self.change(ChangeKind::DutyDone, format!("{label}: {what}.{waits}")))
    }
}
