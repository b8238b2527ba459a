//! Restricting a case, giving people access to it, and excluding people from it.

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_service::pages::{one_more, page};
use permanence_service::{
    Admits, Caller, Creation, Idempotent, ServiceError, Services, Unit, audited, current,
};
use permanence_store::Conn;
use permanence_store::ids::{CaseAccessId, CaseId};

use super::record::{AccessFilter, CaseAccess};
use super::store::{case_access_get, case_access_list};
use crate::merged::unmerged_in_txn;
use crate::protections::service::logged;
use crate::record::Case;
use crate::service::case_of;

pub use super::emergency::take;

/// The operation in the audit log that sets or lifts a restriction.
pub const RESTRICT: &str = "setCaseRestriction";

/// A case with the people who have access to it.
#[derive(Debug, Clone, PartialEq)]
pub struct Restriction {
    pub case: Case,
    /// Current access and exclusions, oldest first.
    pub access: Vec<CaseAccess>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewAccess {
    /// The person, by the `sub` claim of their tokens.
    pub person: String,
    pub reason: String,
    /// End of the access; `None` if it is open-ended.
    pub until_at: Option<DateTime<Utc>>,
    /// Whether it excludes the person instead.
    pub excluded: bool,
}

/// Returns who has access to a case.
pub async fn get(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
) -> Result<Restriction, ServiceError> {
    let now = services.now();
    let found = services.work(caller).list(async move |conn, caller| {
        let case = case_of(conn, caller, case_id).await?;
        let access = current_access(conn, &caller.council, case_id, now).await?;
        Ok::<_, ServiceError>(Restriction { case, access })
    });
    found.await
}

/// The current access to a case; no case has more than a few hundred.
async fn current_access(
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
pub async fn set(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    admits: Admits,
    restricted: bool,
    people: Option<Vec<String>>,
    reason: String,
) -> Result<Restriction, ServiceError> {
    let changed = services.work(caller).write(async move |unit| {
        let mut case = current(Some(unmerged_in_txn(unit, case_id).await?), &admits)?;
        if case.restricted != restricted {
            case.restricted = restricted;
            case = unit.update(case, Some(reason.clone())).await?;
        }
        let mut access = current_access(unit.tx, unit.council, case_id, unit.now).await?;
        if restricted {
            // Someone has to go on working with the child.
            let worker = || case.social_worker.clone().into_iter().collect();
            for person in people.unwrap_or_else(worker) {
                if access.iter().all(|one| one.person != person) {
                    let reason = reason.clone();
                    let new = NewAccess { person, reason, until_at: None, excluded: false };
                    let new = CaseAccess::new(unit, case_id, new);
                    unit.create(&new, None).await?;
                    access.push(new);
                }
            }
        }
        Ok(Restriction { case, access })
    });
    logged(services, &caller.council, changed).await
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
    let granted = services.work(caller).create(once, async move |unit| {
        unmerged_in_txn(unit, case_id).await?;
        if new.until_at.is_some_and(|until| until <= unit.now) {
            let message = "The access must end in the future.";
            return Err(ServiceError::invalid("/untilAt", "in_the_past", message));
        }
        let others = current_access(unit.tx, unit.council, case_id, unit.now).await?;
        if !new.excluded && others.iter().any(|one| one.excluded && one.person == new.person) {
            let message = "This person is excluded from the case. Revoke the exclusion first.";
            return Err(ServiceError::invalid("/person", "excluded", message));
        }
        let access = CaseAccess::new(unit, case_id, new);
        unit.create(&access, None).await?;
        Ok(access)
    });
    logged(services, &caller.council, granted).await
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
    let revoked = services.work(caller).write(async move |unit| {
        let found = case_access_get(unit.tx, unit.council, id).await?;
        let found = found.filter(|access| !unit.scope.hidden.contains(&access.case_id));
        let mut access = current(found, &admits)?;
        if !access.is_current(unit.now) {
            return Err(ServiceError::Conflict("The access has already ended.".into()));
        }
        access.revoked_at = Some(unit.now);
        unit.update(access, Some(reason)).await
    });
    logged(services, &caller.council, revoked).await
}

/// Lists accesses, also those that ended. Also returns the cursor of the next page, if there is one.
pub async fn list(
    services: &Services,
    caller: &Caller,
    filter: AccessFilter,
    after: Option<CaseAccessId>,
    limit: u16,
) -> Result<(Vec<CaseAccess>, Option<CaseAccessId>), ServiceError> {
    let found = services.work(caller).list(async move |conn, caller| {
        case_access_list(conn, &caller.council, &filter, after, one_more(limit)).await
    });
    Ok(page(found.await?, limit, |access| access.id))
}

impl CaseAccess {
    pub(super) fn new(unit: &Unit<'_>, case_id: CaseId, new: NewAccess) -> Self {
        Self {
            id: CaseAccessId::generate(),
            case_id,
            person: new.person,
            reason: new.reason,
            emergency: false,
            excluded: new.excluded,
            granted_by: unit.caller.actor.id.clone(),
            until_at: new.until_at,
            revoked_at: None,
            version: 1,
            created_at: unit.now,
            updated_at: unit.now,
        }
    }

    #[must_use]
    pub fn is_current(&self, now: DateTime<Utc>) -> bool {
        self.revoked_at.is_none() && self.until_at.is_none_or(|until| until > now)
    }
}

audited!(CaseAccess as CASE_ACCESS, case_id);
