//! The released form of an access, and the released functions that use it.

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_service::{Admits, Caller, Creation, Idempotent, ServiceError, Services, audited};
use permanence_store::ids::{CaseAccessId, CaseId};
use permanence_store::{Conn, StoreError, Tx};
use serde::{Deserialize, Serialize};

use crate::protections::access::record::{self as live, AccessFilter, Grant};
use crate::protections::access::service::{self, NewAccess};
use crate::protections::access::{emergency, store};
use crate::record::Case;

/// The released form of [`live::CaseAccess`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CaseAccess {
    pub id: CaseAccessId,
    pub case_id: CaseId,
    pub person: String,
    pub reason: String,
    pub emergency: bool,
    #[serde(default)]
    pub excluded: bool,
    /// The stored form of a [`Grant`].
    pub granted_by: String,
    pub until_at: Option<DateTime<Utc>>,
    pub revoked_at: Option<DateTime<Utc>>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

/// The released form of [`service::Restriction`].
#[derive(Debug, Clone, PartialEq)]
pub struct Restriction {
    pub case: Case,
    pub access: Vec<CaseAccess>,
}

impl CaseAccess {
    #[must_use]
    pub fn is_current(&self, now: DateTime<Utc>) -> bool {
        live::CaseAccess::from(self.clone()).is_current(now)
    }

    #[must_use]
    pub fn ends_with_post(&self) -> bool {
        Grant::from(self.granted_by.clone()).ends_with_post
    }
}

audited!(CaseAccess as CASE_ACCESS, case_id);

impl From<live::CaseAccess> for CaseAccess {
    fn from(live: live::CaseAccess) -> Self {
        Self {
            id: live.id,
            case_id: live.case_id,
            person: live.person,
            reason: live.reason,
            emergency: live.emergency,
            excluded: live.excluded,
            granted_by: live.grant.into(),
            until_at: live.until_at,
            revoked_at: live.revoked_at,
            version: live.version,
            created_at: live.created_at,
            updated_at: live.updated_at,
        }
    }
}

impl From<CaseAccess> for live::CaseAccess {
    fn from(released: CaseAccess) -> Self {
        Self {
            id: released.id,
            case_id: released.case_id,
            person: released.person,
            reason: released.reason,
            emergency: released.emergency,
            excluded: released.excluded,
            grant: released.granted_by.into(),
            until_at: released.until_at,
            revoked_at: released.revoked_at,
            version: released.version,
            created_at: released.created_at,
            updated_at: released.updated_at,
            loan: None,
        }
    }
}

impl From<service::Restriction> for Restriction {
    fn from(live: service::Restriction) -> Self {
        Self { case: live.case, access: live.access.into_iter().map(Into::into).collect() }
    }
}

pub async fn get(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
) -> Result<Restriction, ServiceError> {
    Ok(service::get(services, caller, case_id).await?.into())
}

pub async fn set(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    admits: Admits,
    restricted: bool,
    people: Option<Vec<String>>,
    reason: String,
) -> Result<Restriction, ServiceError> {
    Ok(service::set(services, caller, case_id, admits, restricted, people, reason).await?.into())
}

pub async fn grant(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    new: NewAccess,
    once: Idempotent<CaseAccess>,
) -> Result<Creation<CaseAccess>, ServiceError> {
    Ok(service::grant(services, caller, case_id, (new, None), once.into_live())
        .await?
        .into_released())
}

pub async fn take(
    services: &Services,
    caller: &Caller,
    reference: String,
    reason: String,
    once: Idempotent<CaseAccess>,
) -> Result<Creation<CaseAccess>, ServiceError> {
    let taken = emergency::take(services, caller, reference, reason, once.into_live()).await?;
    Ok(taken.into_released())
}

pub async fn revoke(
    services: &Services,
    caller: &Caller,
    id: CaseAccessId,
    admits: Admits,
    reason: String,
) -> Result<CaseAccess, ServiceError> {
    Ok(service::revoke(services, caller, id, admits, reason).await?.into())
}

pub async fn list(
    services: &Services,
    caller: &Caller,
    filter: AccessFilter,
    after: Option<CaseAccessId>,
    limit: u16,
) -> Result<(Vec<CaseAccess>, Option<CaseAccessId>), ServiceError> {
    let (found, next) = service::list(services, caller, filter, after, limit).await?;
    Ok((found.into_iter().map(Into::into).collect(), next))
}

pub async fn case_access_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    record: &CaseAccess,
) -> Result<(), StoreError> {
    store::case_access_create_in_txn(tx, council, &record.clone().into()).await
}

pub async fn case_access_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseAccessId,
) -> Result<Option<CaseAccess>, StoreError> {
    Ok(store::case_access_get(conn, council, id).await?.map(Into::into))
}

pub async fn case_access_list(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &AccessFilter,
    after: Option<CaseAccessId>,
    limit: i64,
) -> Result<Vec<CaseAccess>, StoreError> {
    let found = store::case_access_list(conn, council, filter, after, limit).await?;
    Ok(found.into_iter().map(Into::into).collect())
}

pub async fn case_access_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    record: CaseAccess,
) -> Result<Option<CaseAccess>, StoreError> {
    let loan = store::case_access_get(tx, council, record.id).await?.and_then(|it| it.loan);
    let record = live::CaseAccess { loan, ..record.into() };
    Ok(store::case_access_update_in_txn(tx, council, record).await?.map(Into::into))
}
