//! Keeps a task with a person who can do it: it passes to a child's new social worker, and back to its role when a person leaves.

use std::collections::HashMap;

use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_store::ids::{FollowUpId, PersonId};

use super::file::{File, Shared};
use crate::follow_ups::record::{FollowUp, FollowUpState};

pub(super) fn follow_people(tasks: &mut [FollowUp], file: &File, shared: &Shared) {
    let worker = shared.worker(&file.case).filter(|person| !person.has_left(shared.today));
    let is_own = |task: &FollowUp| task.status == FollowUpState::Open && about(task).is_none();
    for task in tasks.iter_mut().filter(|task| is_own(task)) {
        let Some(person) = shared.people.iter().find(|it| Some(it.id) == task.assignee_id) else {
            continue;
        };
        // Released versions did not note this, so the role decides.
        let follows = task.details().follows_worker.unwrap_or_else(|| is_for_worker(task));
        if follows && person.reference != file.case.social_worker {
            task.assignee_id = worker.map(|worker| worker.id);
        } else if person.has_left(shared.today) {
            task.assignee_id = None;
        }
    }
    // The notice that a task is overdue goes with the task.
    let assignees: HashMap<FollowUpId, Option<PersonId>> =
        tasks.iter().map(|task| (task.id, task.assignee_id)).collect();
    for notice in tasks.iter_mut().filter(|it| it.status == FollowUpState::Open) {
        let is_copied = notice.assignee_id.is_some() && notice.details().follows_worker.is_none();
        if let Some(assignee) =
            about(notice).filter(|_| is_copied).and_then(|id| assignees.get(&id))
        {
            notice.assignee_id = *assignee;
        }
    }
}

/// The follow-up that a notice is about.
fn about(notice: &FollowUp) -> Option<FollowUpId> {
    notice.details().follow_up_id
}

pub(super) fn is_for_worker(task: &FollowUp) -> bool {
    task.responsible_role.as_ref().is_some_and(|role| *role == *SOCIAL_WORKER)
}
