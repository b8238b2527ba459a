//! The chair sends a draft of minutes back. The task to write them opens again, with the chair's comment.

use permanence_core::contract::code::{MINUTES, PANEL_ADMINISTRATOR};
use permanence_service::fact_sheet::local_day;
use permanence_service::{Admits, CouncilContext, ServiceError, Unit};
use permanence_store::CaseScope;
use permanence_store::ids::{MinutesId, SittingId};

use super::record::SentBack;
use super::service::{MinutesForCaller, editable, load, shown};
use crate::due_work::{About, follow_change};
use crate::follow_ups::corrections::due_after;
use crate::follow_ups::engine::add_in_txn;
use crate::follow_ups::minutes_steps::{Progress, Step};
use crate::follow_ups::record::FollowUpState;
use crate::follow_ups::service::{Draft, Origin};
use crate::posts::approver::Approving;
use crate::sittings::store::sitting_lock_in_txn;

/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the minutes are not a draft;
/// [`ServiceError::Invalid`] if the caller is not the one who approves them.
pub(super) async fn send_back(
    context: &CouncilContext,
    id: MinutesId,
    admits: Admits,
    comment: String,
    privileged: Option<CaseScope>,
) -> Result<MinutesForCaller, ServiceError> {
    let (mut minutes, on) = (load(context, id, &admits).await?, context.services.today());
    editable(&minutes)?;
    if comment.trim().is_empty() {
        return Err(ServiceError::invalid("/comment", "required", "Say what is to be changed."));
    }
    let sitting_id = minutes.sitting_id;
    Approving::of_sitting(sitting_id, on, false).check(context).await?;
    minutes.details.sent_back = Some(SentBack { on, comment });
    let write = context.work().write(async move |unit| {
        sitting_lock_in_txn(unit.tx, unit.council, sitting_id).await?;
        let minutes = unit.update(minutes, None).await?;
        write_again_in_txn(unit, sitting_id).await?;
        Ok(shown(unit.tx, unit.caller, privileged.as_ref(), minutes).await?)
    });
    let found = write.await?;
    follow_change(context, About::Sitting(sitting_id)).await;
    Ok(found)
}

/// Each child's own task stays done, because the chair did get the minutes on that day.
async fn write_again_in_txn(unit: &mut Unit<'_>, id: SittingId) -> Result<(), ServiceError> {
    let (progress, today) = (Progress::load(unit.tx, unit.council, id).await?, local_day(unit.now));
    let Some(mut task) = progress.task(Step::Write).cloned() else {
        let draft = Draft::own(MINUTES, PANEL_ADMINISTRATOR, due_after(today)).map(|it| {
            let draft = Draft { kind: Step::Write.kind(), ..it };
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
    (task.status, task.details.reopened_on) = (FollowUpState::Open, Some(today));
    unit.update(task, None).await.map(drop)
}
