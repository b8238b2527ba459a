//! The chair sends a draft of minutes back. The task to write them opens again, with the chair's comment.

use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::CaseScope;
use permanence_store::ids::MinutesId;

use super::record::SentBack;
use super::service::{MinutesForCaller, editable, load, shown};
use crate::due_work::{DueWorkFor, follow_change};
use crate::posts::approver::ApprovalCheck;
use crate::sittings::store::sitting_lock_in_txn;
use crate::tasks::reopening::write_again_in_txn;

/// Sends a draft back to its writer with the chair's comment.
///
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
    ApprovalCheck::of_sitting(sitting_id, on, false).check(context).await?;
    minutes.details.sent_back = Some(SentBack { on, comment });
    let write = context.work().write(async move |unit| {
        sitting_lock_in_txn(unit.tx, unit.council, sitting_id).await?;
        let minutes = unit.update(minutes, None).await?;
        write_again_in_txn(unit, sitting_id).await?;
        Ok(shown(unit.tx, unit.caller, privileged.as_ref(), minutes).await?)
    });
    let found = write.await?;
    follow_change(context, DueWorkFor::Sitting(sitting_id)).await;
    Ok(found)
}
