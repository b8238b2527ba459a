//! Detects changes that affect minutes after the chair has read or approved them.
//! It compares a corrected revision with the approved one, and approved minutes with the attendance and forms as they are now.

use itertools::Itertools as _;
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::contract::code::task::CORRECT_MINUTES;
use permanence_core::tasks::{ComesBack, NO_LONGER_NEEDED};
use permanence_service::fact_sheet::local_day;
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, SittingId, TaskId};

use super::draft::{drafted, up_to_date};
use super::record::{Minutes, MinutesContent, MinutesItem};
use super::service::{VisibleMinutes, shown};
use super::store::minutes_list_of_sitting;
use crate::sittings::store::sitting_lock_in_txn;
use crate::tasks::corrections::due_after;
use crate::tasks::engine::{self, own_work};
use crate::tasks::minutes_steps::MinutesStep;
use crate::tasks::record::{Task, Verdict};
use crate::tasks::service::{Draft, Origin, get};
use crate::tasks::store::task_list_of_sittings;

const LOG_TARGET: &str = "permanence_api::panel::minutes";

/// How a child's part of a revision compares with the one that the chair approved before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Change {
    New,
    Same,
    Changed,
}

/// Says for each child whether their part of the minutes differs from the last approved revision.
pub(crate) async fn of_children(
    context: &CouncilContext,
    minutes: &Minutes,
) -> Result<Vec<(CaseId, Change)>, ServiceError> {
    let cases = minutes.content.items.iter().map(|it| it.case_id).unique();
    let Some(earlier) = last_approved(context, minutes.sitting_id).await? else {
        return Ok(cases.map(|id| (id, Change::New)).collect());
    };
    let read = context.read(async |conn, council| {
        let server = Caller::of_jobs(council);
        let before = shown(conn, &server, None, earlier).await?.shown;
        Ok((before, shown(conn, &server, None, minutes.clone()).await?.shown))
    });
    let (before, now) = read.await?;
    let change = |id: CaseId| match part(&before, id) {
        None => Change::New,
        earlier if earlier == part(&now, id) => Change::Same,
        Some(_) => Change::Changed,
    };
    Ok(cases.map(|id| (id, change(id))).collect())
}

/// One child's part of the minutes, without the ids and notes that would differ even if the text is the same.
fn part(minutes: &VisibleMinutes, id: CaseId) -> Option<MinutesContent> {
    let mut content = minutes.clone().only(Some(id)).ok()?.minutes.content;
    content.is_approved_by_successor = false;
    for item in &mut content.items {
        (item.later_decision, item.discussed_with) = (None, None);
        for made in item.decision.iter_mut().chain(&mut item.recommendation) {
            (made.decision_id, made.withdrawn_on, made.corrected_on) = (None, None, None);
        }
    }
    Some(content)
}

/// Creates a task to correct approved minutes if they disagree with the attendance or an item's form.
/// It is called after such a change is stored, so an error here is only logged.
pub(crate) async fn follow_records(context: &CouncilContext, id: SittingId) {
    if let Err(fault) = Box::pin(compare_records(context, id)).await {
        let error = &fault as &dyn std::error::Error;
        tracing::warn!(target: LOG_TARGET, error, "approved minutes were not compared with a changed record");
    }
}

async fn compare_records(context: &CouncilContext, id: SittingId) -> Result<(), ServiceError> {
    let Some(approved) = last_approved(context, id).await? else { return Ok(()) };
    let server = of_server(context);
    let (old, new) = (&approved.content, &drafted(&server, id, Some(&approved.content)).await?);
    let is_same = |before: &MinutesItem| {
        let now = new.items.iter().find(|it| it.booking_id == before.booking_id);
        now.is_none_or(|now| {
            (&now.chair, &now.interests, &now.forms)
                == (&before.chair, &before.interests, &before.forms)
        })
    };
    let agrees = has_same(&old.present, &new.present)
        && has_same(&old.apologies, &new.apologies)
        && old.items.iter().all(is_same);
    let write = own_work(context).write(async move |unit| {
        sitting_lock_in_txn(unit.tx, unit.council, id).await?;
        let mut own =
            task_list_of_sittings(unit.tx, unit.council, &[id], &[CORRECT_MINUTES]).await?;
        own.retain(|it| it.case_id.is_none());
        let text = "The attendance or a form has changed since the chair approved the minutes.";
        let draft =
            Draft::own(CORRECT_MINUTES, PANEL_ADMINISTRATOR, due_after(local_day(unit.now)));
        let wanted = draft.filter(|_| !agrees).map(|it| {
            let origin = Origin { sitting_id: Some(id), ..Origin::default() };
            it.done_by("draftMinutes").saying(text).wanted(origin).returning(ComesBack::AtOnce)
        });
        let mut plan = engine::plan(own, unit.now);
        plan.want(wanted.as_slice(), |_| Some(Verdict::cancel(NO_LONGER_NEEDED)));
        engine::store_in_txn(unit, plan, None).await.map(drop)
    });
    write.await
}

/// Reads a task.
/// For a task to approve minutes, it first stores the draft as the records now give it, because the task's version follows the draft's.
pub(crate) async fn task_with_text(
    context: &CouncilContext,
    id: TaskId,
) -> Result<Task, ServiceError> {
    let task = Box::pin(get(context, id)).await?;
    match task
        .sitting_id
        .filter(|_| MinutesStep::of(&task) == Some(MinutesStep::Approve) && task.is_open())
    {
        Some(sitting_id) => Box::pin(refresh_draft(context, sitting_id)).await?,
        None => return Ok(task),
    }
    Box::pin(get(context, id)).await
}

async fn refresh_draft(context: &CouncilContext, id: SittingId) -> Result<(), ServiceError> {
    let read = context.read(async |conn, council| minutes_list_of_sitting(conn, council, id).await);
    let Some(stored) = read.await?.pop() else { return Ok(()) };
    let now = up_to_date(&of_server(context), stored.clone()).await?;
    if now == stored {
        return Ok(());
    }
    match own_work(context).write(async move |unit| unit.update(now, None).await).await {
        // Another request has stored it.
        Ok(_) | Err(ServiceError::Stale) => Ok(()),
        Err(other) => Err(other),
    }
}

fn of_server(context: &CouncilContext) -> CouncilContext {
    let mut server = context.clone();
    server.caller = Caller::of_jobs(&context.caller.council);
    server
}

/// Whether two lists have the same entries, in any order.
fn has_same<T: PartialEq>(one: &[T], other: &[T]) -> bool {
    let count = |all: &[T], entry: &T| all.iter().filter(|it| *it == entry).count();
    one.len() == other.len() && one.iter().all(|it| count(one, it) == count(other, it))
}

async fn last_approved(
    context: &CouncilContext,
    id: SittingId,
) -> Result<Option<Minutes>, ServiceError> {
    let read = context.read(async |conn, council| minutes_list_of_sitting(conn, council, id).await);
    Ok(read.await?.into_iter().rfind(|it| it.approved_on.is_some()))
}
