//! Opening a follow-up again that was completed by mistake. The completion stays in the history, with the reason.

use permanence_core::contract::code::RATIFY;
use permanence_core::life_cycle::FollowUpMove;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::ids::FollowUpId;

use super::completion::{apply_move, load_in_txn, store_change_in_txn};
use super::for_post::check_change;
use super::judgement::load_any;
use super::minutes_steps::Step;
use super::record::FollowUp;

/// Opens a completed follow-up of any kind again.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it is not completed, or was completed by
/// a decision of the panel.
pub async fn reopen(
    context: &CouncilContext,
    id: FollowUpId,
    admits: Admits,
    reason: String,
) -> Result<FollowUp, ServiceError> {
    check_change(context, &load_any(context, id).await?).await?;
    let (work, today) = (context.work(), context.services.today());
    work.write(async move |unit| {
        let mut follow_up = load_in_txn(unit, id, &admits).await?;
        reopenable(&follow_up)?;
        apply_move(&mut follow_up, FollowUpMove::Reopen)?;
        follow_up.forget_completion();
        follow_up.set_details(|details| details.reopened_on = Some(today));
        store_change_in_txn(unit, follow_up, Some(reason)).await
    })
    .await
}

pub(super) fn reopenable(follow_up: &FollowUp) -> Result<(), ServiceError> {
    if follow_up.code == *RATIFY {
        let reason = "The panel's decision completed this. Withdraw that decision instead.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    if matches!(Step::of(follow_up), Some(Step::Approve | Step::Distribute)) {
        let reason = "This follows the minutes. Draft a corrected revision instead.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    Ok(())
}
