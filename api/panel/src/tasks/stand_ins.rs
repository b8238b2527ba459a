//! Removes duplicates from lists of tasks and from reminders, where two tasks cover the same work.
//! For example, a sitting's task to write the minutes stands in for the same task of each child, and a letter stands in for the action that it completes.

use permanence_core::Code;
use permanence_core::contract::code::MINUTES;
use permanence_core::contract::code::task::{BOOK_AGAIN, CORRECT_MINUTES};
use permanence_core::contract::record::RecordKind;
use permanence_core::rulebook::Policy;
use permanence_service::Caller;
use permanence_service::access::chairs::Chairing;
use permanence_service::{CouncilContext, ServiceError, Unit};
use permanence_store::ids::TaskId;
use permanence_store::of_cases::distinct;
use permanence_store::{Conn, StoreError};
use serde_json::Value;

use super::engine::apply_in_txn;
use super::minutes_steps::{MinutesStep, revision_of};
use super::record::FollowUpKind;
use super::record::{ON_MINUTES, Task, TaskState, Verdict};
use super::store::{task_list_of_booking, task_list_of_decision, task_list_of_sittings};
use crate::decisions::record::REVIEW;
use crate::minutes::store::revisions_of_sittings;

/// Which tasks on minutes a list shows, if both the sitting and its decisions have one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MinutesOf {
    Sitting,
    Children,
}

/// Leaves out either the sitting's task on minutes or those of its children, where both exist.
pub(crate) async fn without_duplicate_minutes(
    conn: &mut Conn,
    caller: &Caller,
    chairing: Option<&Chairing>,
    mut all: Vec<Task>,
    shown: MinutesOf,
) -> Result<Vec<Task>, StoreError> {
    let may_yield = |task: &Task| match shown {
        // Only its chair and a caller with all cases see the sitting's task.
        MinutesOf::Sitting => {
            (caller.scope.all || chairing.is_some_and(|own| own.has(task.sitting_id)))
                && task.case_id.is_some()
                && task.assignee_id.is_none()
                && [MINUTES, CORRECT_MINUTES].contains(&task.code.as_str())
        }
        MinutesOf::Children => MinutesStep::of(task).is_some() && revision_of(task) == 1,
    };
    let ids = distinct(all.iter().filter(|it| may_yield(it)).filter_map(|it| it.sitting_id));
    if ids.is_empty() {
        return Ok(all);
    }
    let others = task_list_of_sittings(
        conn,
        &caller.council,
        &ids,
        &[&ON_MINUTES[..], &[CORRECT_MINUTES]].concat(),
    )
    .await?;
    let stands_for = |other: &Task, one: &Task| match shown {
        MinutesOf::Sitting if other.code == *CORRECT_MINUTES => {
            other.status == TaskState::Open
                && one.code == *MINUTES
                && one.booking_id == other.booking_id
        }
        MinutesOf::Sitting => {
            other.status == TaskState::Open
                && MinutesStep::of(other)
                    .is_some_and(|step| step != MinutesStep::Distribute || one.kind == other.kind)
        }
        MinutesOf::Children => {
            other.case_id.is_some()
                && other.code != *CORRECT_MINUTES
                && other.kind == one.kind
                && other.status != TaskState::Cancelled
        }
    };
    all.retain(|one| {
        !may_yield(one)
            || !others.iter().any(|it| it.sitting_id == one.sitting_id && stands_for(it, one))
    });
    Ok(all)
}

/// Leaves out the review of a decision while its case still has to be booked.
pub(crate) async fn without_covered_reviews(
    conn: &mut Conn,
    caller: &Caller,
    all: Vec<Task>,
) -> Result<Vec<Task>, StoreError> {
    let mut kept = Vec::with_capacity(all.len());
    for one in all {
        let others = match one.booking_id.filter(|_| one.code == *REVIEW) {
            Some(id) => task_list_of_booking(conn, &caller.council, id).await?,
            None => Vec::new(),
        };
        let stands_for = |task: &Task| {
            task.code == *BOOK_AGAIN
                && task.status == TaskState::Open
                && (&task.responsible_role, task.assignee_id)
                    == (&one.responsible_role, one.assignee_id)
        };
        if !others.iter().any(stands_for) {
            kept.push(one);
        }
    }
    Ok(kept)
}

/// The actions that the rulebook lets another task complete, each with the code of that task.
/// An open letter is listed in place of such an action.
#[derive(Clone, Default)]
pub(crate) struct LetterActions(Vec<(Code, Value)>);

impl LetterActions {
    pub(crate) fn of(policy: &Policy) -> Self {
        let mut all = Vec::new();
        for entry in policy.rulebook.recorded.iter().filter(|it| it.from == RecordKind::FollowUp) {
            let Some(code) = entry.only.get("code") else { continue };
            all.extend(entry.completes.iter().map(|action| (action.clone(), code.clone())));
        }
        Self(all)
    }

    /// Cancels or reopens the actions that a letter completes, when the letter itself is cancelled or reopened.
    /// Otherwise they would appear on lists in its place.
    pub(super) async fn follow_in_txn(
        &self,
        unit: &mut Unit<'_>,
        letter: &Task,
    ) -> Result<(), ServiceError> {
        let Some(id) = letter.decision_id.filter(|_| letter.kind == FollowUpKind::Letter) else {
            return Ok(());
        };
        let mut all = task_list_of_decision(unit.tx, unit.council, id).await?;
        all.retain(|it| {
            self.0.iter().any(|(action, of)| *action == it.code && *of == letter.code.as_str())
        });
        let verdict = match letter.status {
            TaskState::Cancelled => Verdict::cancel(LETTER_DROPPED),
            _ => {
                all.retain(|it| it.details.cancelled_because.as_deref() == Some(LETTER_DROPPED));
                Verdict::Reopen
            }
        };
        apply_in_txn(unit, all, verdict, None).await
    }
}

/// The reason for cancelling an action whose letter a person has cancelled.
const LETTER_DROPPED: &str = "letter_dropped";

/// Leaves out each action that an open letter of the same decision will complete.
pub(crate) async fn without_covered_actions(
    conn: &mut Conn,
    caller: &Caller,
    all: Vec<Task>,
    LetterActions(actions): &LetterActions,
) -> Result<Vec<Task>, StoreError> {
    let mut kept = Vec::with_capacity(all.len());
    for one in all {
        let twin = actions.iter().find(|(action, _)| *action == one.code).zip(one.decision_id);
        let Some(((_, letter), id)) = twin else {
            kept.push(one);
            continue;
        };
        let stands_for = |task: &Task| {
            (task.kind, task.status, task.due_key <= one.due_key)
                == (FollowUpKind::Letter, one.status, true)
                && (&task.responsible_role, task.assignee_id)
                    == (&one.responsible_role, one.assignee_id)
                && *letter == task.code.as_str()
        };
        if !task_list_of_decision(conn, &caller.council, id).await?.iter().any(stands_for) {
            kept.push(one);
        }
    }
    Ok(kept)
}

/// The open tasks to write the minutes of a sitting that has none yet.
pub(crate) async fn without_minutes(
    context: &CouncilContext,
    tasks: &[Task],
) -> Result<Vec<TaskId>, ServiceError> {
    let to_write = tasks.iter().filter(|it| {
        it.status == TaskState::Open
            && it.case_id.is_none()
            && it.kind == FollowUpKind::Record
            && it.code == *MINUTES
    });
    let sittings = distinct(to_write.clone().filter_map(|it| it.sitting_id));
    if sittings.is_empty() {
        return Ok(Vec::new());
    }
    let read = context.work().list(async move |conn, caller| {
        revisions_of_sittings(conn, &caller.council, &sittings).await
    });
    let begun = read.await?;
    let lacks = |task: &&Task| begun.iter().all(|it| Some(it.sitting_id) != task.sitting_id);
    Ok(to_write.filter(lacks).map(|it| it.id).collect())
}
