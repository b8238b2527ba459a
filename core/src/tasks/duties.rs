//! Creates the tasks for a council's recurring duties, such as a monthly report: one action for each period. A record that shows
//! the duty as done completes the action, which opens again if that record is removed.

use chrono::NaiveDate;

use super::{Cause, Closer, Plan, SERVER, Verdict, WantedTask};
use crate::calendar::Period;
use crate::contract::record::RecordKind;
use crate::ids::Ids;
use crate::panel::Task;
use crate::panel::{FollowUpKind, TaskState};
use crate::rulebook::{Duty, Policy, Recorded};

/// The most periods of one duty that get an action at once, such as after a long pause.
const MAX_AT_ONCE: usize = 4;

/// What the council's records say about one duty.
#[derive(Debug, Clone)]
pub struct Records<'a> {
    /// The policy that has the duty.
    pub policy: &'a Policy,
    /// The duty.
    pub duty: &'a Duty,
    /// The day up to which actions are created.
    pub as_of: NaiveDate,
    /// The days for which a record shows the duty as done, in order. Only a sitting can be in the future.
    pub done_on: Vec<NaiveDate>,
    /// The day from which the council has the duty; `None` if it does not have it yet.
    pub start: Option<NaiveDate>,
    /// The day on which the present rules came into service.
    pub activated_on: Option<NaiveDate>,
    /// Periods that ended before this day get no action: it is too late to do their duties.
    pub since: NaiveDate,
}

/// The entries of the rulebook that name records which show a duty as done.
pub fn completing<'a>(policy: &'a Policy, duty: &'a Duty) -> impl Iterator<Item = &'a Recorded> {
    policy.rulebook.recorded.iter().filter(move |entry| entry.completes.contains(&duty.code))
}

/// Whether the duty is done through tracker entries. An entry keeps only its latest content, so the actions have to keep the
/// duty's history.
pub fn is_of_trackers(policy: &Policy, duty: &Duty) -> bool {
    completing(policy, duty).any(|entry| entry.from != RecordKind::Form)
}

/// Whether an action shows that its duty was done, even if other records disagree.
pub fn shows_done<I: Ids>(policy: &Policy, duty: &Duty, action: &Task<I>) -> bool {
    action.status == TaskState::Completed
        && (action.closer() == Some(Closer::User) || is_of_trackers(policy, duty))
}

impl<'a> Records<'a> {
    /// A duty that has not begun, and has never been done.
    pub const fn new(policy: &'a Policy, duty: &'a Duty, as_of: NaiveDate) -> Self {
        Self {
            policy,
            duty,
            as_of,
            done_on: Vec::new(),
            start: None,
            activated_on: None,
            since: as_of,
        }
    }

    /// Updates the actions of this duty in a plan so that they agree with the records.
    pub fn follow<I: Ids>(&self, plan: &mut Plan<I>, today: NaiveDate) {
        plan.judge(|action, _| self.verdict(action, today));
        plan.want(&self.wanted(plan.tasks()), |_| None);
        plan.judge(|action, _| self.verdict(action, today));
    }

    fn verdict<I: Ids>(&self, action: &Task<I>, today: NaiveDate) -> Option<Verdict<I>> {
        let Cause::Period(from) = action.cause() else { return None };
        match self.done_in(Period { from, to: action.due_key }) {
            Some(on) => Some(Verdict::Complete { on: on.min(today), by: SERVER.to_owned() }),
            None => (action.status == TaskState::Completed
                && !shows_done(self.policy, self.duty, action)
                && action.due_key >= self.since)
                .then_some(Verdict::Reopen),
        }
    }

    fn done_in(&self, period: Period) -> Option<NaiveDate> {
        let counts =
            |on: &NaiveDate| *on >= period.from && (self.duty.from_last || *on <= period.to);
        self.done_on.iter().copied().find(counts)
    }

    fn wanted<I: Ids>(&self, actions: &[Task<I>]) -> Vec<WantedTask<I>> {
        let Some(start) = self.start.filter(|start| *start <= self.as_of) else {
            return Vec::new();
        };
        // An upgrade or a reload can add a duty. No one could record it before, so earlier periods get no action.
        let begun = actions.iter().filter_map(|action| match action.cause() {
            Cause::Period(from) => Some(from),
            _ => None,
        });
        let known = self.activated_on.map_or(start, |on| begun.fold(on, Ord::min).max(start));
        let mut periods = match (self.duty.from_last, actions.iter().any(Task::is_open)) {
            (false, _) => self.of_calendar(known.max(self.since)),
            (true, false) => Vec::from_iter(self.after_last(start, known, actions)),
            (true, true) => Vec::new(),
        };
        periods.retain(|it| self.done_in(*it).is_none() || is_of_trackers(self.policy, self.duty));
        periods.into_iter().map(|period| self.action(period)).collect()
    }

    /// The latest periods of the calendar from a day on, oldest first.
    fn of_calendar(&self, first: NaiveDate) -> Vec<Period> {
        let before = |period: &Period| self.duty.period_of(period.from.pred_opt()?);
        let all = std::iter::successors(self.duty.period_of(self.as_of), before);
        let mut periods: Vec<Period> =
            all.take_while(|it| it.to >= first).take(MAX_AT_ONCE).collect();
        periods.reverse();
        periods
    }

    /// The period that follows the last day on which the duty was done.
    fn after_last<I: Ids>(
        &self,
        start: NaiveDate,
        known: NaiveDate,
        closed: &[Task<I>],
    ) -> Option<Period> {
        let duty = self.duty;
        let done = closed.iter().filter(|it| shows_done(self.policy, duty, it));
        let days = self.done_on.iter().copied().chain(done.filter_map(|it| it.completed_on));
        let (mut from, counted_from) = match days.max() {
            Some(last) if last >= start => (last.succ_opt()?, last),
            _ => (known, known),
        };
        let mut to = duty.every.from(counted_from)?;
        // An action that was cancelled, or done on the first day of its period, must not stop later periods from getting one.
        while closed.iter().any(|action| action.due_key == to) {
            if closed.iter().any(|it| it.due_key == to && it.status == TaskState::Cancelled) {
                (from, to) = (to.succ_opt()?, duty.every.from(to)?);
            } else {
                to = to.succ_opt()?;
            }
        }
        Period::new(from, to)
    }

    fn action<I: Ids>(&self, period: Period) -> WantedTask<I> {
        let duty = self.duty;
        let action = WantedTask {
            responsible_role: Some(duty.responsible.clone()),
            due_on: Some(period.to),
            clauses: duty.clauses.clone(),
            ..WantedTask::new(FollowUpKind::Action, duty.code.clone())
        };
        action.with(|details| {
            details.description = Some(duty.next_step.clone());
            (details.period_from, details.period_to) = (Some(period.from), Some(period.to));
        })
    }
}
