//! Checks which operations minutes offer the caller: approving them, sending them back, and distributing them today.

use permanence_service::CouncilContext;
use permanence_service::rights::Right;
use permanence_store::ids::SittingId;

use super::{Check, Checks};
use crate::minutes::record::{Minutes, MinutesStatus};
use crate::minutes::sign_off::{of_sitting, refuse_early_sending};
use crate::posts::approver::ApprovalCheck;
use crate::posts::service::Posts;
use crate::tasks::record::{FollowUpKind, TaskState};

/// The checks for one revision.
/// Lists can call this too, because only a sitting's draft and its revision in force need queries.
pub(crate) async fn checks(context: &CouncilContext, minutes: &Minutes) -> Checks {
    match minutes.status {
        _ if !context.caller.rights.has(Right::PanelRecord) => Vec::new(),
        MinutesStatus::Draft => of_draft(context, minutes.sitting_id).await,
        MinutesStatus::Approved | MinutesStatus::Distributed => {
            vec![("distributeMinutes", may_go_out(context, minutes.sitting_id).await)]
        }
        MinutesStatus::Superseded => Vec::new(),
    }
}

pub(crate) async fn of_draft(context: &CouncilContext, id: SittingId) -> Checks {
    if !Posts::are_required(context) {
        return Vec::new();
    }
    let chairs =
        ApprovalCheck::of_sitting(id, context.services.today(), false).check(context).await;
    let chairs = chairs.map(drop);
    vec![("approveSittingMinutes", chairs.clone()), ("sendMinutesBack", chairs)]
}

/// Checks that the policy allows the minutes of a sitting to be sent today.
pub(super) async fn may_go_out(context: &CouncilContext, id: SittingId) -> Check {
    let mut open = of_sitting(context, id, FollowUpKind::Distribution).await?;
    open.retain(|it| it.status == TaskState::Open);
    refuse_early_sending(context, &open, context.services.today()).await
}
