//! Reopens a task that was completed or cancelled by mistake. The mistake stays in the history, with the reason.

use chrono::NaiveDate;
use permanence_core::contract::code::{MINUTES, PANEL_ADMINISTRATOR, RATIFY};
use permanence_core::life_cycle::TaskMove;
use permanence_service::fact_sheet::local_day;
use permanence_service::{Admits, CouncilContext, ServiceError, Unit};
use permanence_store::ids::{SittingId, TaskId};

use super::completion::{apply_move, load_in_txn, store_change_in_txn};
use super::corrections::{due_after, sends_again_in_txn};
use super::engine::add_in_txn;
use super::for_post::check_change;
use super::judgement::load_any;
use super::minutes_steps::{MinutesProgress, MinutesStep};
use super::plausibility::refuse_blank;
use super::record::{Task, TaskState, apologies_of};
use super::service::{Draft, Origin};
use super::stand_ins::LetterActions;
use crate::decisions::store::decision_get;

/// Opens a task of any kind again that is completed, or that a person has cancelled.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it is open, if the server cancelled it,
/// or if a decision of the panel completed it.
pub async fn reopen(
    context: &CouncilContext,
    id: TaskId,
    admits: Admits,
    reason: String,
) -> Result<Task, ServiceError> {
    let found = load_any(context, id).await?;
    check_change(context, &found).await?;
    refuse_if_withdrawn(context, &found).await?;
    refuse_blank(&reason, "/reason", "Say why it is reopened.")?;
    let (work, today) = (context.work(), context.services.today());
    let letters = LetterActions::of(context.policy(today)?);
    work.write(async move |unit| {
        let mut task = load_in_txn(unit, id, &admits).await?;
        open_again(&mut task, &reason, today)?;
        letters.follow_in_txn(unit, &task).await?;
        sends_again_in_txn(unit, &task).await?;
        store_change_in_txn(unit, task, Some(reason)).await
    })
    .await
}

pub(crate) fn open_again(
    task: &mut Task,
    reason: &str,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    reopenable(task)?;
    apply_move(task, TaskMove::Reopen)?;
    task.forget_completion();
    (task.details.cancelled_by, task.details.cancelled_because) = (None, None);
    (task.details.reopened_on, task.details.marks.corrected_from) = (Some(today), None);
    task.details.reopened_because = Some(reason.to_owned());
    Ok(())
}

/// Refuses to reopen a cancelled task of a withdrawn decision.
/// The withdrawal marks only open tasks, so one that a user cancelled earlier needs this check.
pub(crate) async fn refuse_if_withdrawn(
    context: &CouncilContext,
    task: &Task,
) -> Result<(), ServiceError> {
    let Some(id) = task.decision_id.filter(|_| task.status == TaskState::Cancelled) else {
        return Ok(());
    };
    let decision =
        context.read(async |conn, council| decision_get(conn, council, id).await).await?;
    if decision.is_some_and(|it| it.withdrawn_on.is_some()) {
        let reason = "The decision that required this was withdrawn or corrected.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    Ok(())
}

pub(super) fn reopenable(task: &Task) -> Result<(), ServiceError> {
    if apologies_of(task).is_some_and(|it| it.withdrawn_on.is_some()) {
        return Err(ServiceError::Conflict("The member has taken these apologies back.".into()));
    }
    if task.status == TaskState::Cancelled && task.details.cancelled_by.is_none() {
        let reason = "The records show that this is no longer needed, so the server cancelled it.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    if task.code == *RATIFY {
        let reason = "The panel's decision completed this. Withdraw that decision instead.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    let is_done = task.status != TaskState::Cancelled;
    if is_done
        && matches!(MinutesStep::of(task), Some(MinutesStep::Approve | MinutesStep::Distribute))
    {
        let reason = "This follows the minutes. Draft a corrected revision instead.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    Ok(())
}

/// Opens a sitting's task to write the minutes again. Each child's own task stays done, because the chair did get the minutes on that day.
pub(crate) async fn write_again_in_txn(
    unit: &mut Unit<'_>,
    id: SittingId,
) -> Result<(), ServiceError> {
    let (progress, today) =
        (MinutesProgress::load(unit.tx, unit.council, id).await?, local_day(unit.now));
    let Some(mut task) = progress.task(MinutesStep::Write).cloned() else {
        let draft = Draft::own(MINUTES, PANEL_ADMINISTRATOR, due_after(today)).map(|it| {
            let draft = Draft { kind: MinutesStep::Write.kind(), ..it };
            draft
                .with(|it| (it.revision, it.reopened_on) = (Some(progress.revision()), Some(today)))
        });
        let origin = Origin { sitting_id: Some(id), ..Origin::default() };
        return add_in_txn(unit, origin, draft).await.map(drop);
    };
    if !task.is_open() && task.due_on < Some(today) {
        task.set_due_on(Some(due_after(today)));
    }
    task.forget_completion();
    (task.status, task.details.reopened_on) = (TaskState::Open, Some(today));
    unit.update(task, None).await.map(drop)
}
