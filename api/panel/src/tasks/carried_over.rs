//! What becomes of the tasks of a decision when a correction keeps its outcome.
//!
//! The stored tasks are not compared with what the policy asks for now, because the child's records and the tasks have changed since.
//! The policy is asked about the earlier decision and the corrected one on the same records, and only the difference is applied.

use permanence_store::ids::TaskId;

use super::record::{Cause, FollowUpKind, Task, TaskDetails, TaskState};
use super::service::Draft;
use crate::decisions::record::REVIEW;

/// The tasks of a corrected decision, sorted by what happens to them.
#[derive(Debug, Default)]
pub(crate) struct CarriedOver {
    /// The tasks that pass to the corrected decision, with their changes.
    pub(crate) kept: Vec<Task>,
    /// The tasks that the corrected decision does not have. A completed one stays completed.
    pub(crate) dropped: Vec<Task>,
    pub(crate) new: Vec<Draft>,
    /// Whether an action was added, dropped or changed.
    pub(crate) changes_actions: bool,
}

impl CarriedOver {
    /// Compares the tasks of two versions of a decision.
    ///
    /// `before` are the policy's tasks for the earlier version, and `after` are all tasks of the corrected one.
    /// `continued` has, for each action in `after` that the panel set, the stored action that it continues.
    pub(crate) fn of(
        mut stored: Vec<Task>,
        before: Vec<Draft>,
        after: Vec<Draft>,
        continued: &[Option<TaskId>],
    ) -> Self {
        let mut all = Self::default();
        let (actions, required): (Vec<Draft>, Vec<Draft>) =
            after.into_iter().partition(|it| is_of_panel(it.code.as_str(), &it.details));
        let own = stored.extract_if(.., |it| is_of_panel(it.code.as_str(), &it.details)).collect();
        all.add_actions(own, actions, continued);
        all.add_required(&mut stored, before, required);
        all.changes_actions |= all.new.iter().any(|it| it.kind == FollowUpKind::Action)
            || all.dropped.iter().any(|it| it.kind == FollowUpKind::Action);
        // The others arose later, such as notices and the tasks that follow the approval of the minutes.
        stored.retain(|it| !all.dropped.iter().any(|gone| it.cause() == Cause::Task(gone.id)));
        all.kept.append(&mut stored);
        all
    }

    fn add_actions(
        &mut self,
        mut stored: Vec<Task>,
        sent: Vec<Draft>,
        continued: &[Option<TaskId>],
    ) {
        let named: Vec<Option<Task>> =
            continued.iter().map(|id| take(&mut stored, |it| Some(it.id) == *id)).collect();
        for (draft, named) in sent.into_iter().zip(named) {
            let is_named = named.is_some();
            let is_alike = |task: &Task| {
                task.code == draft.code && task.details.description == draft.details.description
            };
            let found = named
                .or_else(|| {
                    take(&mut stored, |it| {
                        is_alike(it) && it.responsible_role == draft.responsible_role
                    })
                })
                .or_else(|| take(&mut stored, is_alike));
            let Some(old) = found else {
                self.new.push(draft);
                continue;
            };
            let mut task = old.clone();
            // A client that sends the first request again does not know of a date that a user has set since.
            if is_named || task.details.due_set_by.is_none() {
                task.set_due_on(draft.due_on);
            }
            hand_to(&mut task, &draft);
            task.code = draft.code;
            task.details.description = draft.details.description;
            task.details.assigned_to = draft.details.assigned_to;
            task.details.show_null("description");
            self.keep(&old, task);
        }
        // The form for a correction does not list cancelled actions. They are kept, so that they can still be reopened.
        let (cancelled, removed): (Vec<Task>, Vec<Task>) =
            stored.into_iter().partition(|it| it.status == TaskState::Cancelled);
        self.kept.extend(cancelled);
        self.dropped.extend(removed);
    }

    fn add_required(
        &mut self,
        stored: &mut Vec<Task>,
        mut before: Vec<Draft>,
        mut after: Vec<Draft>,
    ) {
        // A rule can require several tasks with one code, so the unchanged ones are matched first.
        after.retain(|draft| {
            let is_same = take(&mut before, |it| it == draft).is_some();
            self.kept.extend(is_same.then(|| take_task(stored, draft)).flatten());
            !is_same
        });
        for draft in after {
            let is_alike = |it: &Draft| (it.kind, &it.code) == (draft.kind, &draft.code);
            let earlier = take(&mut before, |it| {
                is_alike(it) && it.responsible_role == draft.responsible_role
            })
            .or_else(|| take(&mut before, is_alike));
            match (take_task(stored, earlier.as_ref().unwrap_or(&draft)), earlier) {
                (Some(old), Some(earlier)) => {
                    self.keep(&old, changed(old.clone(), &earlier, &draft))
                }
                (Some(task), None) => self.kept.push(task),
                (None, Some(_)) => {}
                (None, None) => self.new.push(draft),
            }
        }
        self.dropped.extend(before.iter().filter_map(|draft| take_task(stored, draft)));
    }

    fn keep(&mut self, old: &Task, task: Task) {
        let minuted = |task: &Task| {
            (
                task.code.clone(),
                task.details.description.clone(),
                task.responsible_role.clone(),
                task.due_on,
            )
        };
        self.changes_actions |= task.kind == FollowUpKind::Action && minuted(old) != minuted(&task);
        self.kept.push(task);
    }
}

/// Whether the panel itself set an action.
/// A review does not count: it follows from the review date, like a task of the policy.
fn is_of_panel(code: &str, details: &TaskDetails) -> bool {
    details.is_typed_at_panel() && code != REVIEW
}

/// Applies to a stored task each difference between the policy's `earlier` draft and its new one.
fn changed(mut task: Task, earlier: &Draft, draft: &Draft) -> Task {
    if earlier.due_on != draft.due_on && (task.details.due_set_by.is_none() || task.code == *REVIEW)
    {
        task.set_due_on(draft.due_on);
    }
    if earlier.responsible_role != draft.responsible_role {
        hand_to(&mut task, draft);
    }
    if earlier.clauses != draft.clauses {
        task.clauses.clone_from(&draft.clauses);
    }
    let (before, mut members) = (earlier.details.members(), draft.details.members());
    members.retain(|name, value| before.get(name) != Some(&*value));
    // The details of a closed task stay as they were recorded.
    if task.is_open() {
        task.details.replace_with(&members.into());
    }
    task
}

/// Gives a task the responsible role of a draft. If the role changes, an open task loses its assignee and its reminder.
fn hand_to(task: &mut Task, draft: &Draft) {
    if task.is_open() && task.responsible_role != draft.responsible_role {
        (task.assignee_id, task.remind_on, task.details.follows_worker) = (None, None, None);
    }
    task.responsible_role.clone_from(&draft.responsible_role);
}

/// Takes the stored task for a draft: of those with its code, the one that is most like it.
fn take_task(stored: &mut Vec<Task>, draft: &Draft) -> Option<Task> {
    let likeness = |task: &Task| {
        let members = draft.details.other.iter();
        let same = members.filter(|(name, value)| task.details.other.get(*name) == Some(value));
        (task.responsible_role == draft.responsible_role, same.count())
    };
    let alike = stored.iter().enumerate().filter(|(_, it)| {
        (it.kind, &it.code) == (draft.kind, &draft.code) && it.details.follow_up_id.is_none()
    });
    let (place, _) = alike.rev().max_by_key(|(_, it)| likeness(it))?;
    Some(stored.remove(place))
}

fn take<T>(all: &mut Vec<T>, is_it: impl Fn(&T) -> bool) -> Option<T> {
    all.iter().position(is_it).map(|place| all.remove(place))
}
