//! Completing tasks: actions, records, distribution, notices and letters.
//!
//! Each task is completed once. Completion after the due date is accepted and counts as late.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::contract::code::MINUTES;
use permanence_core::life_cycle::TaskMove;
use permanence_service::codes::known_code;
use permanence_service::{Admits, CouncilContext, ServiceError, Unit, current};
use permanence_store::ids::TaskId;

use super::distribution::Sending;
use super::engine::end_notices_in_txn;
use super::for_post::check_change;
use super::judgement::{load, refuse_forbidden};
use super::minutes_steps::{MinutesStep, pass_to_children_in_txn};
use super::of_council::is_of_council;
use super::record::{Disclosure, FollowUpKind, Task, TaskDetails, TaskState};
use super::service::visible;
use super::siblings::{complete_twins_in_txn, was_done_with_sibling};
use super::store::task_get;
use crate::sittings::store::sitting_lock_in_txn;

/// What a user states when completing a task.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Completion {
    /// Date of completion. Default: today.
    pub on: Option<NaiveDate>,
    pub note: Option<String>,
    /// What the completion adds to the details of the task.
    pub details: TaskDetails,
}

impl Completion {
    /// Adds the recipients.
    ///
    /// # Errors
    /// [`ServiceError::Invalid`] for an unknown role.
    pub(crate) fn sent_to(
        &mut self,
        context: &CouncilContext,
        roles: &[Code],
    ) -> Result<(), ServiceError> {
        let policy = context.policy(context.services.today())?;
        for (index, role) in roles.iter().enumerate() {
            known_code(policy, "roles", &format!("/sentTo/{index}"), role)?;
        }
        self.details.sent_to = Some(roles.to_vec());
        Ok(())
    }

    /// Completes a task if it has not changed since it was read.
    ///
    /// # Errors
    /// [`ServiceError::Conflict`] if it is not open; [`ServiceError::Invalid`] for a date in the future.
    pub(crate) async fn store_in_txn(
        self,
        unit: &mut Unit<'_>,
        mut task: Task,
        today: NaiveDate,
    ) -> Result<Task, ServiceError> {
        apply_move(&mut task, TaskMove::Complete)?;
        let on = self.on.unwrap_or(today);
        if on > today {
            let message = "The date of completion must not be in the future.";
            return Err(ServiceError::invalid("/completedOn", "in_the_future", message));
        }
        task.completed_on = Some(on);
        task.completed_by = Some(unit.caller.actor.id.clone());
        task.note = self.note;
        task.details.replace_with(&self.details);
        store_change_in_txn(unit, task, None).await
    }

    /// Stores only the note and the details, because a required recipient is still missing.
    pub(crate) async fn store_partial_in_txn(
        self,
        unit: &mut Unit<'_>,
        mut task: Task,
    ) -> Result<Task, ServiceError> {
        apply_move(&mut task, TaskMove::Edit)?;
        task.note = self.note;
        task.details.replace_with(&self.details);
        store_change_in_txn(unit, task, None).await
    }
}

/// Marks a document as distributed, with its recipients. A distribution of minutes, or one that a record of the
/// child started, stays open while a required recipient is missing.
///
/// # Errors
/// Any error of [`complete`]; [`ServiceError::Invalid`] for an unknown role.
pub async fn complete_distribution(
    context: &CouncilContext,
    id: TaskId,
    admits: Admits,
    mut done: Completion,
    sent_to: Vec<Code>,
) -> Result<Task, ServiceError> {
    done.sent_to(context, &sent_to)?;
    let (kind, today) = (FollowUpKind::Distribution, context.services.today());
    let (task, on) = (load(context, kind, id).await?, done.on.unwrap_or(today));
    let is_due = admits(task.version) && task.status == TaskState::Open;
    let is_minutes = task.code == *MINUTES;
    let is_checked = is_minutes || task.details.occasion_on.is_some();
    if !is_checked || !is_due || on > today {
        return complete_allowed(context, kind, id, admits, done).await;
    }
    refuse_forbidden(context, &task, on).await?;
    if is_minutes {
        Disclosure::of(&done).check(context, on, task.sitting_id, &sent_to).await?;
    }
    let done = done.for_post(context, &task).await?;
    let sitting = task.sitting_id;
    let sending = Sending::of(context, task, done, &sent_to).await?;
    let write = context.work().write(async move |unit| {
        // The sitting is locked, so that of two concurrent distributions one knows that it is the last.
        if let Some(id) = sitting {
            sitting_lock_in_txn(unit.tx, unit.council, id).await?;
        }
        sending.store_in_txn(unit, today).await
    });
    write.await
}

/// Marks a notice as sent. Without recipients it was sent to the role for which it is.
///
/// # Errors
/// Any error of [`complete`]; [`ServiceError::Invalid`] for an unknown role, or if no recipient is known.
pub async fn complete_notice(
    context: &CouncilContext,
    id: TaskId,
    admits: Admits,
    mut done: Completion,
    sent_to: Vec<Code>,
) -> Result<Task, ServiceError> {
    let notice = load(context, FollowUpKind::Notice, id).await?;
    check_change(context, &notice).await?;
    let sent_to = match notice.responsible_role {
        Some(role) if sent_to.is_empty() => vec![role],
        _ => sent_to,
    };
    if sent_to.is_empty() {
        let message = "The policy names no recipient, so at least one is required.";
        return Err(ServiceError::invalid("/sentTo", "required", message));
    }
    done.sent_to(context, &sent_to)?;
    complete(context, id, admits, done).await
}

/// Completes a task if the council's policy allows it on this day.
pub async fn complete_allowed(
    context: &CouncilContext,
    kind: FollowUpKind,
    id: TaskId,
    admits: Admits,
    done: Completion,
) -> Result<Task, ServiceError> {
    let today = context.services.today();
    let task = load(context, kind, id).await?;
    let on = done.on.unwrap_or(today);
    refuse_approval(&task)?;
    // Anything else that is wrong with the request is reported first.
    if admits(task.version) && task.status == TaskState::Open && on <= today {
        refuse_forbidden(context, &task, on).await?;
    }
    let done = done.for_post(context, &task).await?;
    complete(context, id, admits, done).await
}

/// Completes a task that [`load`] has returned.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the task is not open;
/// [`ServiceError::Invalid`] for a date in the future.
async fn complete(
    context: &CouncilContext,
    id: TaskId,
    admits: Admits,
    done: Completion,
) -> Result<Task, ServiceError> {
    let (work, today) = (context.work(), context.services.today());
    work.write(async move |unit| {
        let found = match visible(unit.tx, unit.caller, id).await {
            // A task of the council is outside every scope.
            // `load` has already checked that the caller has it through their post.
            Err(ServiceError::NotFound) => {
                let found = task_get(unit.tx, unit.council, id).await?;
                found.filter(is_of_council).ok_or(ServiceError::NotFound)?
            }
            found => found?,
        };
        let task = admitted(found, &admits)?;
        done.store_in_txn(unit, task, today).await
    })
    .await
}

/// Loads a task of any kind within the caller's scope.
pub(crate) async fn load_in_txn(
    unit: &mut Unit<'_>,
    id: TaskId,
    admits: &Admits,
) -> Result<Task, ServiceError> {
    admitted(visible(unit.tx, unit.caller, id).await?, admits)
}

fn admitted(found: Task, admits: &Admits) -> Result<Task, ServiceError> {
    // A record can complete a task just before a client does.
    // The client does not know of that change, so the previous version is accepted too.
    if found.is_completed_by_record() && admits(found.version - 1) {
        return Ok(found);
    }
    current(Some(found), admits)
}

/// Changes the status of a task, as in completing or cancelling it. Call this before making other changes to the task.
///
/// # Errors
/// [`ServiceError::Conflict`] if the move is not possible.
pub(crate) fn apply_move(task: &mut Task, wanted: TaskMove) -> Result<(), ServiceError> {
    // A user's completion replaces an automatic one.
    // Likewise a client may draft each sibling's letter, although the first letter already completed them all.
    let is_redone = wanted == TaskMove::Edit
        && task.kind == FollowUpKind::Letter
        && was_done_with_sibling(task);
    if is_redone || (wanted == TaskMove::Complete && task.is_completed_by_record()) {
        task.forget_completion();
        task.status = TaskState::Open;
    }
    task.status = status_after(task, wanted)?;
    Ok(())
}

pub(super) fn status_after(task: &Task, wanted: TaskMove) -> Result<TaskState, ServiceError> {
    let reason = match wanted {
        TaskMove::Reopen => "This is not completed.",
        _ => "This is already completed or cancelled.",
    };
    task.status.after(wanted).ok_or_else(|| ServiceError::Conflict(reason.into()))
}

/// Stores a task after [`apply_move`]. Closing it also ends its notices, and completing it completes those of siblings.
pub(crate) async fn store_change_in_txn(
    unit: &mut Unit<'_>,
    task: Task,
    why: Option<String>,
) -> Result<Task, ServiceError> {
    let task = unit.update(task, why).await?;
    pass_to_children_in_txn(unit, &task).await?;
    if task.status != TaskState::Open {
        end_notices_in_txn(unit, &task).await?;
        complete_twins_in_txn(unit, &task).await?;
    }
    Ok(task)
}

fn refuse_approval(task: &Task) -> Result<(), ServiceError> {
    if MinutesStep::of(task) == Some(MinutesStep::Approve) {
        return Err(ServiceError::Conflict(
            "The chair's approval of the minutes completes this.".into(),
        ));
    }
    Ok(())
}
