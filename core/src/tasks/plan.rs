//! Compares the tasks that the records call for with the stored tasks, and returns the rows that the server has to create or
//! change.

use chrono::{DateTime, NaiveDate, Utc};

use super::{Cause, WantedTask};
use crate::calendar::london;
use crate::contract::record::RecordKind;
use crate::ids::Ids;
use crate::panel::FollowUpKind;
use crate::panel::Task;

/// The reason for cancelling a task whose cause is gone.
pub const NO_LONGER_NEEDED: &str = "no_longer_needed";

/// The reason for cancelling a notice whose task is no longer open.
const TASK_CLOSED: &str = "follow_up_closed";

/// What the records say about a stored task.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Verdict<I: Ids> {
    /// It is no longer needed, for the reason with this code.
    Cancel(String),
    /// The problem that the task asked someone to solve has ended.
    Complete {
        /// The day of completion.
        on: NaiveDate,
        /// The user whose request ended the cause, or [`SERVER`](super::SERVER).
        by: String,
    },
    /// A record of this kind and day shows that the work was done.
    DoneBy(RecordKind, NaiveDate),
    /// The record that closed it is gone.
    Reopen,
    /// It has this due date.
    DueOn(Option<NaiveDate>),
    /// It passes to this person, or back to its role.
    Assign(Option<I::Person>),
}

impl<I: Ids> Verdict<I> {
    /// [`Self::Cancel`] with a code.
    pub fn cancel(because: &str) -> Self {
        Self::Cancel(because.to_owned())
    }
}

/// The tasks of a child, a sitting or the council as they should be.
#[derive(Debug, Clone)]
pub struct Plan<I: Ids> {
    stored: Vec<Task<I>>,
    /// The stored tasks in their order, then the new tasks.
    tasks: Vec<Task<I>>,
    now: DateTime<Utc>,
    new_id: fn() -> I::Task,
}

/// The rows to write.
#[derive(Debug, Clone, PartialEq)]
pub struct Changes<I: Ids> {
    /// The tasks as they were read.
    pub stored: Vec<Task<I>>,
    /// Each changed task, with whether it was open.
    pub changed: Vec<(Task<I>, bool)>,
    /// The tasks to create.
    pub new: Vec<Task<I>>,
}

impl<I: Ids> Changes<I> {
    /// Whether there is nothing to write.
    pub const fn is_empty(&self) -> bool {
        self.changed.is_empty() && self.new.is_empty()
    }
}

impl<I: Ids> Plan<I> {
    /// A plan that changes nothing yet. New tasks get the time `now`, and ids from `new_id`.
    pub fn new(
        stored: impl IntoIterator<Item = Task<I>>,
        now: DateTime<Utc>,
        new_id: fn() -> I::Task,
    ) -> Self {
        let stored: Vec<Task<I>> = stored.into_iter().collect();
        Self { tasks: stored.clone(), stored, now, new_id }
    }

    /// The stored tasks as they should be, then the new ones.
    pub fn tasks(&self) -> &[Task<I>] {
        &self.tasks
    }

    /// Makes the wanted tasks the only open tasks of their kind. `unwanted` says what happens to any other open task, and returns
    /// `None` for a task of another kind.
    pub fn want(
        &mut self,
        wanted: &[WantedTask<I>],
        unwanted: impl Fn(&Task<I>) -> Option<Verdict<I>>,
    ) {
        let (known, today) = (self.tasks.len(), london::local(self.now).date());
        let mut kept = Vec::new();
        for it in wanted {
            let mut new = it.clone().into_task((self.new_id)(), self.now);
            let mut same: Vec<&mut Task<I>> = self.tasks.iter_mut().take(known).collect();
            same.retain(|one| one.is_same_as(&new));
            let before = kept.len();
            // A user can reopen a task after a new task has replaced it. Both then stay open.
            for open in same.iter_mut().filter(|one| one.is_open()) {
                update(open, it);
                kept.push(open.id);
            }
            if kept.len() == before
                && let Some(due_on) = it.due_after(same.iter().map(|one| &**one), today)
            {
                new.apply(Verdict::DueOn(due_on));
                self.tasks.push(new);
            }
        }
        let others = self.tasks.iter_mut().take(known);
        for task in others.filter(|one| one.is_open() && !kept.contains(&one.id)) {
            unwanted(task).into_iter().for_each(|verdict| task.apply(verdict));
        }
    }

    /// Whether [`Self::want`] would create this task.
    pub fn lacks(&self, wanted: &WantedTask<I>) -> bool {
        let new = wanted.clone().into_task((self.new_id)(), self.now);
        let mut same = self.tasks.iter().filter(|one| one.is_same_as(&new));
        let today = london::local(self.now).date();
        wanted.due_after(same.clone(), today).is_some() && !same.any(Task::is_open)
    }

    /// Adds tasks whose cause arises with them, such as those of a new decision.
    pub fn add(&mut self, new: impl IntoIterator<Item = WantedTask<I>>) {
        self.tasks.extend(new.into_iter().map(|it| it.into_task((self.new_id)(), self.now)));
    }

    /// Applies the verdicts that a function returns for each task. The function also gets all tasks of the plan.
    pub fn judge<V: IntoIterator<Item = Verdict<I>>>(
        &mut self,
        verdicts: impl Fn(&Task<I>, &[Task<I>]) -> V,
    ) {
        let all: Vec<V> = self.tasks.iter().map(|task| verdicts(task, &self.tasks)).collect();
        for (task, own) in self.tasks.iter_mut().zip(all) {
            own.into_iter().for_each(|verdict| task.apply(verdict));
        }
    }

    /// Cancels the notices about those tasks of the plan that are closed.
    pub fn end_notices(&mut self) {
        self.judge(|notice, all| {
            let Cause::Task(id) = notice.cause() else { return None };
            let is_closed = all.iter().any(|it| it.id == id && !it.is_open());
            (is_closed && notice.kind == FollowUpKind::Notice).then(|| Verdict::cancel(TASK_CLOSED))
        });
    }

    /// The difference from the stored tasks, after [`Self::end_notices`].
    pub fn changes(mut self) -> Changes<I> {
        self.end_notices();
        let new = self.tasks.split_off(self.stored.len());
        let pairs = self.tasks.into_iter().zip(&self.stored).filter(|(task, old)| task != *old);
        let changed = pairs.map(|(task, old)| (task, old.is_open())).collect();
        Changes { stored: self.stored, changed, new }
    }
}

fn update<I: Ids>(open: &mut Task<I>, wanted: &WantedTask<I>) {
    open.details.occasion_on = wanted.occasion_on.or(open.details.occasion_on);
    if wanted.updates_details {
        open.details.replace_with(&wanted.details);
    }
    if wanted.updates_due_date && wanted.due_on.is_some() {
        open.apply(Verdict::DueOn(wanted.due_on));
    }
}
