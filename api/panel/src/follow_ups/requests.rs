//! A task as one person's request to another: asking along with another change, and what the asker hears back.

use chrono::TimeDelta;
use permanence_cases::record::Case;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::{Right, Role};
use permanence_service::{Caller, CouncilContext, ServiceError, Unit};
use permanence_store::StoreError;
use permanence_store::ids::FollowUpId;

use super::completion::Completion;
use super::own::{OwnAction, is_own, store_asked_in_txn};
use super::record::{FollowUpState, Task, TaskDetails};
use super::store::{follow_up_get, own_actions_changed_since};

/// How long an answer is news. It outlasts a usual leave.
const NEWS_FOR: TimeDelta = TimeDelta::days(14);

/// Creates the caller's request about a case. `details` adds to its details.
pub async fn ask_in_txn(
    unit: &mut Unit<'_>,
    new: OwnAction,
    case: &Case,
    details: &TaskDetails,
) -> Result<FollowUpId, ServiceError> {
    let mut action = new.into_follow_up(Some(case), unit.now)?;
    action.details.replace_with(details);
    store_asked_in_txn(unit, &mut action).await?;
    Ok(action.id)
}

/// Completes a request that the caller has just met, if it is still open.
pub async fn answer_in_txn(
    unit: &mut Unit<'_>,
    id: FollowUpId,
    note: &str,
) -> Result<(), ServiceError> {
    let Some(task) = follow_up_get(unit.tx, unit.council, id).await?.filter(Task::is_open) else {
        return Ok(());
    };
    let done = Completion { note: Some(note.to_owned()), ..Completion::default() };
    let today = local_day(unit.now);
    done.store_in_txn(unit, task, today).await.map(drop)
}

/// Whether a reviewing officer asked for it, who can take it back without the permission for actions.
pub(crate) fn is_officers_request(caller: &Caller, task: &Task) -> bool {
    caller.rights.has_role(Role::IndependentReviewingOfficer)
        && !caller.rights.has(Right::ActionsWrite)
        && is_own(task)
        && task.details.asked_by.as_ref() == Some(&caller.actor.id)
}

/// The number of the caller's requests that someone else has lately done, dropped or put off.
pub async fn count_news(context: &CouncilContext) -> Result<usize, ServiceError> {
    let from = context.services.now() - NEWS_FOR;
    let read = context.work().shown(async move |conn, caller, seal| {
        let all = own_actions_changed_since(conn, &caller.council, &caller.scope, from).await?;
        let shown = all.iter().filter(|it| !seal.hides(it.id.untyped()));
        Ok::<_, StoreError>(shown.filter(|it| is_news(it, &caller.actor.id)).count())
    });
    read.await
}

fn is_news(task: &Task, user: &str) -> bool {
    let details = &task.details;
    details.asked_by.as_deref() == Some(user)
        && match task.status {
            FollowUpState::Open => details.put_off_from.is_some(),
            FollowUpState::Completed => task.completed_by.as_deref() != Some(user),
            FollowUpState::Cancelled => details.cancelled_by.as_deref() != Some(user),
        }
}
