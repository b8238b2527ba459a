//! The chair's approval of minutes, and their distribution. Both also apply to the tasks on minutes that the decisions of
//! the sitting have.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::life_cycle::MinutesMove;
use permanence_service::rights::Right;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::CaseScope;
use permanence_store::ids::{MinutesId, SittingId};

use super::extract::minutes_tasks;
use super::filing::MinutesToFile;
use super::record::{Minutes, MinutesStatus};
use super::service::{MinutesForCaller, load, shown};
use super::store::minutes_list_of_sitting;
use crate::decisions::decision_maker::{received_in_txn, sent_with};
use crate::due_work::{DueWorkFor, follow_change};
use crate::people::names::Names;
use crate::posts::approver::ApprovalCheck;
use crate::sittings::service::get as sitting;
use crate::sittings::store::sitting_lock_in_txn;
use crate::tasks::approval::Approval;
use crate::tasks::completion::Completion;
use crate::tasks::corrections::corrected_in_txn;
use crate::tasks::distribution::Sending;
use crate::tasks::judgement::{forbidden, is_approved, load_any};
use crate::tasks::minutes_steps::{MinutesProgress, MinutesStep, revision_of};
use crate::tasks::record::{Disclosure, FollowUpKind, FollowUpStanding, Task, TaskState};

/// Records the chair's approval. `read` are the digests of the text that the caller has read, if they send any.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the minutes are not a draft;
/// [`ServiceError::Invalid`] for a date in the future or before the sitting, or if the caller does not name the chair.
pub(crate) async fn approve(
    context: &CouncilContext,
    id: MinutesId,
    admits: Admits,
    read: &[String],
    on: Option<NaiveDate>,
    on_behalf_of: Option<String>,
    privileged: Option<CaseScope>,
) -> Result<MinutesForCaller, ServiceError> {
    let mut minutes = load(context, id, &admits).await?;
    let status = after_approval(&minutes)?;
    if !read.is_empty() {
        let (own, caller) = (minutes.clone(), &context.caller);
        let found =
            context.read(async |conn, _| shown(conn, caller, privileged.as_ref(), own).await);
        if found.await?.text.is_none_or(|text| !read.contains(&text)) {
            return Err(ServiceError::Stale);
        }
    }
    (minutes.status, minutes.details.sent_back) = (status, None);
    let on = dated(context, &minutes, on, "/approvedOn").await?;
    let me = context.caller.actor.id.clone();
    let named = on_behalf_of.filter(|name| !name.trim().is_empty());
    let approver =
        ApprovalCheck::of_sitting(minutes.sitting_id, on, named.is_some()).check(context).await?;
    minutes.details.on_behalf = approver.note;
    minutes.content.is_approved_by_successor = approver.is_successor;
    let by = match named {
        Some(name) => name,
        None if context.caller.rights.has(Right::PanelDecide) => {
            let names = Names::load(context, [], [], [me.clone()]).await?;
            names.by_reference(&me).map_or(me, str::to_owned)
        }
        None => {
            let message = "You record this approval for the chair, so their name is required.";
            return Err(ServiceError::invalid("/onBehalfOf", "required", message));
        }
    };
    (minutes.approved_on, minutes.approved_by) = (Some(on), Some(by));
    // Minutes are approved only once, so the approval also covers the items for which the chair stood down.
    // A restricted child's task stays open.
    let mut whole = context.clone();
    whole.caller.scope.all = true;
    let records = of_sitting(&whole, minutes.sitting_id, FollowUpKind::Record).await?;
    let open = |one: &Task| one.status != TaskState::Cancelled && !is_approved(one);
    let mut approvals = Vec::new();
    for record in records.into_iter().filter(open) {
        approvals.push(Approval::of(&whole, record, on).await?.without_filing());
    }
    let to_file = Box::pin(MinutesToFile::plan(context, &minutes, on)).await?;
    let write = context.work().write(async move |unit| {
        let earlier = minutes_list_of_sitting(unit.tx, unit.council, minutes.sitting_id).await?;
        for mut other in earlier.into_iter().filter(|other| other.id != id) {
            let Some(status) = other.status.after(MinutesMove::Supersede) else { continue };
            other.status = status;
            unit.update(other, None).await?;
        }
        let minutes = unit.update(minutes, None).await?;
        for approval in approvals {
            approval.store_in_txn(unit).await?;
        }
        corrected_in_txn(unit, &minutes).await?;
        if let Some(to_file) = to_file {
            to_file.store_in_txn(unit).await?;
        }
        Ok(shown(unit.tx, unit.caller, privileged.as_ref(), minutes).await?)
    });
    with_next_task(context, write.await?).await
}

/// Records to whom approved minutes were sent, and what was obtained for recipients outside the panel.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the minutes are not approved or were
/// sent; [`ServiceError::Refused`] with the clause if the policy does not allow it yet; [`ServiceError::Invalid`].
pub(crate) async fn distribute(
    context: &CouncilContext,
    id: MinutesId,
    admits: Admits,
    on: Option<NaiveDate>,
    sent_to: Vec<Code>,
    disclosure: Disclosure,
    privileged: Option<CaseScope>,
) -> Result<MinutesForCaller, ServiceError> {
    let mut minutes = load(context, id, &any_version()).await?;
    // Completing the last child's distribution task changes the minutes.
    // A client that did so does not know of that change, so the previous version is accepted too.
    let mut open = of_sitting(context, minutes.sitting_id, FollowUpKind::Distribution).await?;
    let is_by_tasks = minutes.status == MinutesStatus::Distributed
        && open.iter().any(|it| it.details.marks.minutes_version == Some(minutes.version));
    if !(admits(minutes.version) || (is_by_tasks && admits(minutes.version - 1))) {
        return Err(ServiceError::Stale);
    }
    let Some(status) = minutes.after_sending(&sent_to).or(is_by_tasks.then_some(minutes.status))
    else {
        return Err(not_to_send(&minutes));
    };
    minutes.status = status;
    let on = dated(context, &minutes, on, "/distributedOn").await?;
    let mut done = Completion { on: Some(on), note: None, details: disclosure.details() };
    done.sent_to(context, &sent_to)?;
    disclosure.check(context, on, Some(minutes.sitting_id), &sent_to).await?;
    open.retain(|one| one.status == TaskState::Open);
    refuse_early_sending(context, &open, on).await?;
    let mut sendings = Vec::new();
    for one in open {
        sendings.push(Sending::of(context, one, done.clone(), &sent_to).await?);
    }
    let recommended = sent_with(context, &minutes, &sent_to).await?;
    minutes.note_sending(on, &sent_to, disclosure);
    let today = context.services.today();
    let write = context.work().write(async move |unit| {
        sitting_lock_in_txn(unit.tx, unit.council, minutes.sitting_id).await?;
        let minutes = unit.update(minutes, None).await?;
        for sending in sendings {
            sending.store_in_txn(unit, today).await?;
        }
        received_in_txn(unit, recommended, on).await?;
        Ok(shown(unit.tx, unit.caller, privileged.as_ref(), minutes).await?)
    });
    with_next_task(context, write.await?).await
}

/// Completes a sitting's task to approve or distribute its minutes, by taking that step. Returns `None` for any other task.
pub(crate) async fn take_step(
    context: &CouncilContext,
    task: &Task,
    admits: &Admits,
    done: &Completion,
    sent_to: &[Code],
) -> Result<Option<Task>, ServiceError> {
    let (Some(step), Some(sitting_id)) = (MinutesStep::of(task), task.sitting_id) else {
        return Ok(None);
    };
    let may_take = step == MinutesStep::Distribute
        || (step == MinutesStep::Approve && context.caller.rights.has(Right::PanelDecide));
    if !may_take || task.status != TaskState::Open {
        return Ok(None);
    }
    let progress = context
        .read(async |conn, council| MinutesProgress::load(conn, council, sitting_id).await)
        .await?;
    let latest = progress
        .revisions
        .last()
        .filter(|it| admits(task.version) && it.number == revision_of(task));
    let id = latest.ok_or(ServiceError::Stale)?.id;
    dated(context, &load(context, id, &any_version()).await?, done.on, "/completedOn").await?;
    if step == MinutesStep::Approve {
        approve(context, id, any_version(), &[], done.on, None, None).await?;
    } else {
        let disclosure = Disclosure::of(done);
        distribute(context, id, any_version(), done.on, sent_to.to_vec(), disclosure, None).await?;
    }
    // The caller's note and evidence are stored on the task.
    let (task, mut done, today) =
        (load_any(context, task.id).await?, done.clone(), context.services.today());
    if step == MinutesStep::Distribute {
        done.sent_to(context, sent_to)?;
    }
    let write = context.work().write(async move |unit| match task.status {
        TaskState::Open => done.store_partial_in_txn(unit, task).await,
        _ => done.store_in_txn(unit, task, today).await,
    });
    write.await.map(Some)
}

pub(super) fn after_approval(minutes: &Minutes) -> Result<MinutesStatus, ServiceError> {
    let already = || ServiceError::Conflict("These minutes are already approved.".into());
    minutes.status.after(MinutesMove::Approve).ok_or_else(already)
}

pub(super) fn not_to_send(minutes: &Minutes) -> ServiceError {
    let reason = match minutes.status {
        MinutesStatus::Draft => "The chair has not approved these minutes yet.",
        MinutesStatus::Distributed => {
            "These minutes were already sent to every one of these roles."
        }
        _ => "A corrected revision replaces these minutes.",
    };
    ServiceError::Conflict(reason.into())
}

/// Checks that the policy allows each of these distributions on a day.
pub(crate) async fn refuse_early_sending(
    context: &CouncilContext,
    open: &[Task],
    on: NaiveDate,
) -> Result<(), ServiceError> {
    let refused = forbidden(context, &open.iter().collect::<Vec<_>>(), on).await?;
    refused.into_iter().next().map_or(Ok(()), |(_, error)| Err(error))
}

fn any_version() -> Admits {
    Arc::new(|_| true)
}

async fn with_next_task(
    context: &CouncilContext,
    minutes: MinutesForCaller,
) -> Result<MinutesForCaller, ServiceError> {
    follow_change(context, DueWorkFor::Sitting(minutes.shown.minutes.sitting_id)).await;
    Ok(minutes)
}

/// The given day, or today; not in the future and not before the sitting.
async fn dated(
    context: &CouncilContext,
    minutes: &Minutes,
    on: Option<NaiveDate>,
    pointer: &str,
) -> Result<NaiveDate, ServiceError> {
    let today = context.services.today();
    let on = on.unwrap_or(today);
    let (code, message) = if on > today {
        ("in_the_future", "The date must not be in the future.")
    } else if on < sitting(context, minutes.sitting_id).await?.held_on {
        ("out_of_order", "The date must not be before the date of the sitting.")
    } else {
        return Ok(on);
    };
    Err(ServiceError::invalid(pointer, code, message))
}

/// The tasks on minutes that the decisions of a sitting have.
pub(crate) async fn of_sitting(
    context: &CouncilContext,
    id: SittingId,
    kind: FollowUpKind,
) -> Result<Vec<Task>, ServiceError> {
    let (work, status) =
        (context.work(), vec![FollowUpStanding::Open, FollowUpStanding::Completed]);
    // The tasks are limited to the caller's scope, so that no one approves or sends an item that is hidden from them.
    work.list(async move |conn, caller| minutes_tasks(conn, caller, id, kind, status).await).await
}
