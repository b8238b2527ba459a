//! Restricting a case, giving people access to it, and excluding people from it.

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_service::pages::{one_more, page};
use permanence_service::{
    Admits, Audited, Caller, Creation, Idempotent, ServiceError, Services, Subject,
};
use permanence_store::ids::{CaseAccessId, CaseId};
use permanence_store::{Conn, Tx};

use super::record::{AccessFilter, CaseAccess};
use super::store::{
    case_access_create_in_txn, case_access_get, case_access_list, case_access_update_in_txn,
};
use crate::record::Case;
use crate::store::{case_get, case_update_in_txn};

pub use super::emergency::take;

/// A case with the people who have access to it.
#[derive(Debug, Clone, PartialEq)]
pub struct Restriction {
    /// The case.
    pub case: Case,
    /// Current access and exclusions, oldest first.
    pub access: Vec<CaseAccess>,
}

/// New access to a restricted case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewAccess {
    /// The person, by the `sub` claim of their tokens.
    pub person: String,
    /// Reason.
    pub reason: String,
    /// End of the access; `None` if it is open-ended.
    pub until_at: Option<DateTime<Utc>>,
    /// Whether it excludes the person instead.
    pub excluded: bool,
}

/// Returns who has access to a case.
///
/// # Errors
/// [`ServiceError::NotFound`].
pub async fn get(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
) -> Result<Restriction, ServiceError> {
    let (council, scope, now) = (caller.council.clone(), caller.scope.clone(), services.now());
    let work = async move |conn: &mut Conn| {
        let found = case_get(conn, &council, &scope, case_id).await?;
        let case = found.ok_or(ServiceError::NotFound)?;
        Ok::<_, ServiceError>(Restriction {
            access: current(conn, &council, case_id, now).await?,
            case,
        })
    };
    services.store.list(work).await
}

/// The current access to a case; no case has more than a few hundred.
async fn current(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
    now: DateTime<Utc>,
) -> Result<Vec<CaseAccess>, ServiceError> {
    let filter = AccessFilter { case_id: Some(case_id), ..AccessFilter::default() };
    let mut access = case_access_list(conn, council, &filter, None, 1_000).await?;
    access.retain(|one| one.is_current(now));
    Ok(access)
}

/// Restricts a case, or ends its restriction. People who already have access keep it.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`].
pub async fn set(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    admits: Admits,
    restricted: bool,
    people: Option<Vec<String>>,
    reason: String,
) -> Result<Restriction, ServiceError> {
    let (now, caller) = (services.now(), caller.clone());
    let work = async move |tx: &mut Tx| {
        let found = case_get(tx, &caller.council, &caller.scope, case_id).await?;
        let mut case = found.ok_or(ServiceError::NotFound)?;
        if !admits(case.version) {
            return Err(ServiceError::Stale);
        }
        if case.restricted != restricted {
            case.restricted = restricted;
            case.updated_at = now;
            let kept = case_update_in_txn(tx, &caller.council, case).await?;
            case = kept.ok_or(ServiceError::Stale)?;
            caller.record(tx, now, &case, Some(reason.clone()))?;
        }
        let mut access = current(tx, &caller.council, case_id, now).await?;
        if restricted {
            // Someone has to go on working with the child.
            let worker = || case.social_worker.clone().into_iter().collect();
            for person in people.unwrap_or_else(worker) {
                if access.iter().all(|one| one.person != person) {
                    let new = NewAccess {
                        person,
                        reason: reason.clone(),
                        until_at: None,
                        excluded: false,
                    };
                    let new = CaseAccess::new(case_id, new, &caller, now);
                    case_access_create_in_txn(tx, &caller.council, &new).await?;
                    caller.record(tx, now, &new, None)?;
                    access.push(new);
                }
            }
        }
        Ok(Restriction { case, access })
    };
    services.store.write(work).await
}

/// Gives a person access to a case, or excludes them from it.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Invalid`] if the access would already have ended, or the person is
/// excluded.
pub async fn grant(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    new: NewAccess,
    once: Idempotent<CaseAccess>,
) -> Result<Creation<CaseAccess>, ServiceError> {
    let (now, caller) = (services.now(), caller.clone());
    let work = async move |tx: &mut Tx| {
        once.run_in_txn(tx, now, async |tx| {
            let case = case_get(tx, &caller.council, &caller.scope, case_id).await?;
            case.ok_or(ServiceError::NotFound)?;
            if new.until_at.is_some_and(|until| until <= now) {
                let message = "The access must end in the future.";
                return Err(ServiceError::invalid("/untilAt", "in_the_past", message));
            }
            let current = current(tx, &caller.council, case_id, now).await?;
            if !new.excluded && current.iter().any(|one| one.excluded && one.person == new.person) {
                let message = "This person is excluded from the case. Revoke the exclusion first.";
                return Err(ServiceError::invalid("/person", "excluded", message));
            }
            let access = CaseAccess::new(case_id, new, &caller, now);
            case_access_create_in_txn(tx, &caller.council, &access).await?;
            caller.record(tx, now, &access, None)?;
            Ok(access)
        })
        .await
    };
    services.store.write(work).await
}

/// Ends a person's access to a case, or their exclusion.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it has already ended.
pub async fn revoke(
    services: &Services,
    caller: &Caller,
    id: CaseAccessId,
    admits: Admits,
    reason: String,
) -> Result<CaseAccess, ServiceError> {
    let (now, caller) = (services.now(), caller.clone());
    let work = async move |tx: &mut Tx| {
        let found = case_access_get(tx, &caller.council, id).await?;
        let found = found.filter(|access| !caller.scope.hidden.contains(&access.case_id));
        let mut access = found.ok_or(ServiceError::NotFound)?;
        if !admits(access.version) {
            return Err(ServiceError::Stale);
        }
        if !access.is_current(now) {
            return Err(ServiceError::Conflict("The access has already ended.".into()));
        }
        access.revoked_at = Some(now);
        access.updated_at = now;
        let kept = case_access_update_in_txn(tx, &caller.council, access).await?;
        let access = kept.ok_or(ServiceError::Stale)?;
        caller.record(tx, now, &access, Some(reason))?;
        Ok(access)
    };
    services.store.write(work).await
}

/// Lists accesses, also those that ended. Also returns the cursor of the next page, if there is one.
pub async fn list(
    services: &Services,
    caller: &Caller,
    filter: AccessFilter,
    after: Option<CaseAccessId>,
    limit: u16,
) -> Result<(Vec<CaseAccess>, Option<CaseAccessId>), ServiceError> {
    let council = caller.council.clone();
    let work = async move |conn: &mut Conn| {
        case_access_list(conn, &council, &filter, after, one_more(limit)).await
    };
    let found = services.store.list(work).await?;
    Ok(page(found, limit, |access| access.id))
}

impl CaseAccess {
    pub(super) fn new(
        case_id: CaseId,
        new: NewAccess,
        caller: &Caller,
        now: DateTime<Utc>,
    ) -> Self {
        Self {
            id: CaseAccessId::generate(),
            case_id,
            person: new.person,
            reason: new.reason,
            emergency: false,
            excluded: new.excluded,
            granted_by: caller.actor.id.clone(),
            until_at: new.until_at,
            revoked_at: None,
            version: 1,
            created_at: now,
            updated_at: now,
        }
    }

    /// Whether it applies at this time.
    #[must_use]
    pub fn is_current(&self, now: DateTime<Utc>) -> bool {
        self.revoked_at.is_none() && self.until_at.is_none_or(|until| until > now)
    }
}

impl Audited for CaseAccess {
    fn subject(&self) -> Subject {
        Subject {
            kind: "case_access",
            id: self.id.untyped(),
            version: self.version,
            case_id: Some(self.case_id),
        }
    }
}
