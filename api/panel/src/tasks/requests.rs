//! Tasks that one person asks another to do.
//! This file creates and completes them as part of other changes, and counts those that others have lately answered.

use chrono::TimeDelta;
use permanence_cases::record::Case;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::{Right, Role};
use permanence_service::{Caller, CouncilContext, ServiceError, Unit};
use permanence_store::StoreError;
use permanence_store::ids::TaskId;

use super::completion::Completion;
use super::own::{StandaloneTask, is_own, store_asked_in_txn};
use super::record::{Task, TaskDetails, TaskState};
use super::store::{asked_or_cancelled_since, task_get};

/// How long an answered request is counted as news. It is longer than a usual leave.
const NEWS_FOR: TimeDelta = TimeDelta::days(14);

/// Creates a task about a case on the caller's request. `details` are added to the task's details.
pub async fn ask_in_txn(
    unit: &mut Unit<'_>,
    new: StandaloneTask,
    case: &Case,
    details: &TaskDetails,
) -> Result<TaskId, ServiceError> {
    let mut action = new.into_task(Some(case), unit.now)?;
    action.details.replace_with(details);
    store_asked_in_txn(unit, &mut action).await?;
    Ok(action.id)
}

/// Completes a requested task whose work the caller has just done, if it is still open.
pub async fn answer_in_txn(
    unit: &mut Unit<'_>,
    id: TaskId,
    note: &str,
) -> Result<(), ServiceError> {
    let Some(task) = task_get(unit.tx, unit.council, id).await?.filter(Task::is_open) else {
        return Ok(());
    };
    let done = Completion { note: Some(note.to_owned()), ..Completion::default() };
    let today = local_day(unit.now);
    done.store_in_txn(unit, task, today).await.map(drop)
}

/// Whether the caller is a reviewing officer who asked for this task. They can cancel it without `actions.write`.
pub(crate) fn is_officers_request(caller: &Caller, task: &Task) -> bool {
    caller.rights.has_role(Role::IndependentReviewingOfficer)
        && !caller.rights.has(Right::ActionsWrite)
        && is_own(task)
        && task.details.asked_by.as_ref() == Some(&caller.actor.id)
}

/// What others have lately done to tasks, and the caller should learn.
#[derive(Debug, Clone, Copy)]
pub struct AnsweredRequests {
    /// The number of the caller's requests that someone else has done, dropped or put off.
    pub requests: usize,
    /// For a manager, the number of other tasks about their children that someone else has dropped.
    pub dropped: usize,
}

pub async fn count_news(context: &CouncilContext) -> Result<AnsweredRequests, ServiceError> {
    let from = context.services.now() - NEWS_FOR;
    let read = context.work().shown(async move |conn, caller, seal| {
        let mut all = asked_or_cancelled_since(conn, &caller.council, &caller.scope, from).await?;
        all.retain(|it| !seal.hides(it.id.untyped()));
        let (user, is_manager) = (&caller.actor.id, caller.rights.has_role(Role::TeamManager));
        let (requests, others): (Vec<_>, Vec<_>) = all.iter().partition(|it| is_news(it, user));
        let dropped = others.into_iter().filter(|it| is_manager && is_dropped_by_other(it, user));
        Ok::<_, StoreError>(AnsweredRequests { requests: requests.len(), dropped: dropped.count() })
    });
    read.await
}

/// Whether someone other than `user` cancelled a child's task.
/// It does not count if the person who asked for the task took it back.
fn is_dropped_by_other(task: &Task, user: &str) -> bool {
    let TaskDetails { cancelled_by, asked_by, .. } = &task.details;
    task.status == TaskState::Cancelled
        && task.case_id.is_some()
        && cancelled_by != asked_by
        && cancelled_by.as_ref().is_some_and(|it| it != user)
}

fn is_news(task: &Task, user: &str) -> bool {
    let details = &task.details;
    details.asked_by.as_deref() == Some(user)
        && match task.status {
            TaskState::Open => details.put_off_from.is_some(),
            TaskState::Completed => task.completed_by.as_deref() != Some(user),
            TaskState::Cancelled => details.cancelled_by.as_deref() != Some(user),
        }
}
