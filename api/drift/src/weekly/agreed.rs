//! Loads the tasks that people have agreed for the children on the weekly list. These are tasks that a person or the
//! panel set, and that are open or were lately done or dropped.

use std::collections::HashMap;

use chrono::Days;
use itertools::Itertools as _;
use permanence_core::contract::code::OTHER_ACTION;
use permanence_core::rulebook::Policy;
use permanence_panel::people::names::Names;
use permanence_panel::tasks::record::{ABOUT_BOOKING, Task, TaskState};
use permanence_panel::tasks::store::recent_actions_of_cases;
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{CaseId, PersonId};

use super::lists::Weekly;
use super::notes::{Note, Notes};

/// How long a closed task is still shown: long enough for a monthly meeting to see what was done.
const DONE_IS_SHOWN: Days = Days::new(35);

/// The agreed tasks of each child, the earliest due date first.
#[derive(Default)]
pub(super) struct AgreedTasks(HashMap<CaseId, Vec<Task>>);

impl AgreedTasks {
    /// Loads the agreed tasks of these cases. `context` has the caller's scope for the records of panels.
    pub(super) async fn load(
        context: &CouncilContext,
        ids: Vec<CaseId>,
    ) -> Result<Self, ServiceError> {
        let today = context.services.today();
        let from = today.checked_sub_days(DONE_IS_SHOWN).unwrap_or(today);
        let read = context.work().shown(async move |conn, caller, seal| {
            let mut all =
                recent_actions_of_cases(conn, &caller.council, &caller.scope, &ids, from).await?;
            all.retain(|it| {
                is_set_by_person(it) && !is_taken_back(it) && !seal.hides(it.id.untyped())
            });
            Ok::<_, StoreError>(all)
        });
        Ok(Self(read.await?.into_iter().filter_map(|it| Some((it.case_id?, it))).into_group_map()))
    }

    pub(super) fn assignees(&self) -> Vec<PersonId> {
        self.0.values().flatten().filter_map(|it| it.assignee_id).collect()
    }

    pub(super) fn of(&self, id: CaseId) -> &[Task] {
        self.0.get(&id).map_or(&[], Vec::as_slice)
    }

    /// The next open task of each child, as a note for the weekly page.
    pub(super) fn notes(&self, lists: &Weekly, names: &Names, policy: &Policy) -> Notes {
        let notes = lists.children().filter_map(|child| {
            let next = self.of(child.case.id).iter().find(|it| it.status == TaskState::Open)?;
            Some((child.case.reference.clone(), note(next, names, policy)))
        });
        notes.collect()
    }
}

fn is_set_by_person(task: &Task) -> bool {
    let is_about_booking = task.details.other.contains_key(ABOUT_BOOKING);
    (task.code == *OTHER_ACTION && !is_about_booking) || task.details.set_by_panel == Some(true)
}

/// Whether the task was cancelled by the server, or by the person who asked for it. A meeting does not need to see
/// that.
fn is_taken_back(task: &Task) -> bool {
    let by = &task.details.cancelled_by;
    task.status == TaskState::Cancelled && (by.is_none() || *by == task.details.asked_by)
}

pub(super) fn note(task: &Task, names: &Names, policy: &Policy) -> Note {
    let assignee = task.assignee_id.and_then(|id| names.person(id)).map(str::to_owned);
    let post = task.responsible_role.as_ref().map(|it| label(policy, it.as_str()));
    let text = task.details.description.clone();
    Note {
        text: text.unwrap_or_else(|| label(policy, task.code.as_str())),
        who: assignee.or(post).unwrap_or_default(),
        by: task.due_on,
    }
}
