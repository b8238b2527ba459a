//! The released functions on minutes. The server does not call them.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_core::{Code, CouncilCode};
use permanence_service::{Admits, CouncilContext, Creation, Idempotent, ServiceError};
use permanence_store::ids::{CaseId, MinutesId, SittingId};
use permanence_store::{CaseScope, Conn, StoreError, Tx};

use super::minutes_record::Minutes;
use crate::follow_ups::record::{Disclosure, FollowUp};
use crate::minutes::service::{self, MinutesChanges, MinutesForCaller};
use crate::minutes::{record as live, sign_off, store};

/// The released form of [`service::Shown`].
#[derive(Debug, Clone, PartialEq)]
pub struct Shown {
    pub minutes: Minutes,
    pub restricted: BTreeSet<CaseId>,
    pub unsent: Vec<FollowUp>,
}

impl From<MinutesForCaller> for Shown {
    fn from(found: MinutesForCaller) -> Self {
        let live = found.shown;
        Self { minutes: live.minutes.into(), restricted: live.restricted, unsent: live.unsent }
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
    Ok(service::get_for_caller(context, id, privileged).await?.into())
}

/// Changes a draft.
pub async fn update(
    context: &CouncilContext,
    id: MinutesId,
    admits: Admits,
    changes: MinutesChanges,
    privileged: Option<CaseScope>,
) -> Result<Shown, ServiceError> {
    Ok(service::update_for_caller(context, id, admits, (changes, Vec::new()), privileged)
        .await?
        .into())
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
    Ok(sign_off::approve_for_caller(context, id, admits, on, on_behalf_of, privileged)
        .await?
        .into())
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
    Ok(sign_off::distribute_for_caller(context, id, admits, sent, privileged).await?.into())
}

/// Lists the revisions of a sitting's minutes, the first one first.
pub async fn list(context: &CouncilContext, id: SittingId) -> Result<Vec<Minutes>, ServiceError> {
    Ok(service::list(context, id).await?.into_iter().map(Into::into).collect())
}

pub async fn minutes_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    record: &Minutes,
) -> Result<(), StoreError> {
    store::minutes_create_in_txn(tx, council, &record.clone().into()).await
}

pub async fn minutes_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: MinutesId,
) -> Result<Option<Minutes>, StoreError> {
    Ok(store::minutes_get(conn, council, id).await?.map(Into::into))
}

pub async fn minutes_list_of_sitting(
    conn: &mut Conn,
    council: &CouncilCode,
    sitting_id: SittingId,
) -> Result<Vec<Minutes>, StoreError> {
    let found = store::minutes_list_of_sitting(conn, council, sitting_id).await?;
    Ok(found.into_iter().map(Into::into).collect())
}

/// Each entry keeps the stored values of the fields that the released form lacks.
pub async fn minutes_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    record: Minutes,
) -> Result<Option<Minutes>, StoreError> {
    let Some(stored) = store::minutes_get(tx, council, record.id).await? else { return Ok(None) };
    let mut changed = live::Minutes::from(record);
    changed.content.is_approved_by_successor = stored.content.is_approved_by_successor;
    for old in stored.content.items {
        if let Some(new) =
            changed.content.items.iter_mut().find(|it| it.booking_id == old.booking_id)
        {
            new.discussed_with = old.discussed_with;
            new.earlier_wordings = old.earlier_wordings;
        }
    }
    Ok(store::minutes_update_in_txn(tx, council, changed).await?.map(Into::into))
}
