//! The released functions that return [`Shown`]. The server does not call them.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::CaseScope;
use permanence_store::ids::{MinutesId, SittingId};

use crate::follow_ups::record::Disclosure;
use crate::minutes::service::{self, MinutesChanges, MinutesForCaller, Shown};
use crate::minutes::sign_off;

impl From<MinutesForCaller> for Shown {
    fn from(found: MinutesForCaller) -> Self {
        found.shown
    }
}

/// Drafts the minutes of a sitting.
pub async fn draft(
    context: &CouncilContext,
    id: SittingId,
    reason: Option<String>,
    privileged: Option<CaseScope>,
    once: Idempotent<Shown>,
) -> Result<Creation<Shown>, ServiceError> {
    service::draft_for_caller(context, id, reason, privileged, once).await
}

pub async fn get(
    context: &CouncilContext,
    id: MinutesId,
    privileged: Option<CaseScope>,
) -> Result<Shown, ServiceError> {
    Ok(service::get_for_caller(context, id, privileged).await?.shown)
}

/// Changes a draft.
pub async fn update(
    context: &CouncilContext,
    id: MinutesId,
    admits: Admits,
    changes: MinutesChanges,
    privileged: Option<CaseScope>,
) -> Result<Shown, ServiceError> {
    Ok(service::update_for_caller(context, id, admits, changes, privileged).await?.shown)
}

/// Records the chair's approval.
pub async fn approve(
    context: &CouncilContext,
    id: MinutesId,
    admits: Admits,
    on: Option<NaiveDate>,
    on_behalf_of: Option<String>,
    privileged: Option<CaseScope>,
) -> Result<Shown, ServiceError> {
    Ok(sign_off::approve_for_caller(context, id, admits, on, on_behalf_of, privileged).await?.shown)
}

/// Records to whom approved minutes were sent.
pub async fn distribute(
    context: &CouncilContext,
    id: MinutesId,
    admits: Admits,
    on: Option<NaiveDate>,
    sent_to: Vec<Code>,
    privileged: Option<CaseScope>,
) -> Result<Shown, ServiceError> {
    let sent = (on, sent_to, Disclosure::default());
    Ok(sign_off::distribute_for_caller(context, id, admits, sent, privileged).await?.shown)
}
