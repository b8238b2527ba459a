//! What was agreed for each child on a server: the actions that a person typed, if they are open or were lately done or dropped.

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

/// A meeting that is held once a month still sees what was done since the last one.
const DONE_IS_SHOWN: Days = Days::new(35);

/// The actions of each child, the earliest due date first.
#[derive(Default)]
pub(super) struct Agreed(HashMap<CaseId, Vec<Task>>);

impl Agreed {
    /// Those on these cases. `context` has the reader's scope for the records of panels.
    pub(super) async fn load(
        context: &CouncilContext,
        ids: Vec<CaseId>,
    ) -> Result<Self, ServiceError> {
        let today = context.services.today();
        let from = today.checked_sub_days(DONE_IS_SHOWN).unwrap_or(today);
        let read = context.work().shown(async move |conn, caller, seal| {
            let mut all =
                recent_actions_of_cases(conn, &caller.council, &caller.scope, &ids, from).await?;
            all.retain(|it| is_typed(it) && !is_taken_back(it) && !seal.hides(it.id.untyped()));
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

    /// The next action of each child, for the weekly page.
    pub(super) fn notes(&self, lists: &Weekly, names: &Names, policy: &Policy) -> Notes {
        let notes = lists.children().filter_map(|child| {
            let next = self.of(child.case.id).iter().find(|it| it.status == TaskState::Open)?;
            Some((child.case.reference.clone(), note(next, names, policy)))
        });
        notes.collect()
    }
}

fn is_typed(action: &Task) -> bool {
    let is_about_booking = action.details.other.contains_key(ABOUT_BOOKING);
    (action.code == *OTHER_ACTION && !is_about_booking) || action.details.set_by_panel == Some(true)
}

/// Whether the server or the person who asked for it has cancelled it. Neither is news for a meeting.
fn is_taken_back(action: &Task) -> bool {
    let by = &action.details.cancelled_by;
    action.status == TaskState::Cancelled && (by.is_none() || *by == action.details.asked_by)
}

pub(super) fn note(action: &Task, names: &Names, policy: &Policy) -> Note {
    let assignee = action.assignee_id.and_then(|id| names.person(id)).map(str::to_owned);
    let post = action.responsible_role.as_ref().map(|it| label(policy, it.as_str()));
    let text = action.details.description.clone();
    Note {
        text: text.unwrap_or_else(|| label(policy, action.code.as_str())),
        who: assignee.or(post).unwrap_or_default(),
        by: action.due_on,
    }
}
