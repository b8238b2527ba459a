//! Opening a follow-up again that was completed by mistake. The completion stays in the history, with the reason.

use permanence_core::contract::code::RATIFY;
use permanence_core::life_cycle::FollowUpMove;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::Tx;
use permanence_store::ids::FollowUpId;
use serde_json::Value;

use super::completion::{change_in_txn, load_in_txn};
use super::record::FollowUp;

/// Details that a completion adds.
const OF_COMPLETION: [&str; 3] = ["sentTo", "reference", "evidence"];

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
    let (now, caller) = (context.services.now(), context.caller.clone());
    let work = async move |tx: &mut Tx| {
        let follow_up = load_in_txn(tx, &caller, id, &admits).await?;
        if follow_up.code == *RATIFY {
            let reason = "The panel's decision completed this. Withdraw that decision instead.";
            return Err(ServiceError::Conflict(reason.into()));
        }
        let undo = |follow_up: &mut FollowUp| {
            follow_up.completed_on = None;
            follow_up.completed_by = None;
            follow_up.note = None;
            if let Value::Object(details) = &mut follow_up.details {
                details.retain(|name, _| !OF_COMPLETION.contains(&name.as_str()));
            }
            Ok(())
        };
        change_in_txn(tx, &caller, follow_up, FollowUpMove::Reopen, Some(reason), now, undo).await
    };
    context.services.store.write(work).await
}
