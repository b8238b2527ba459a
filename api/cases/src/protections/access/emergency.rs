//! Access that a caller takes in an emergency: to a restricted case, or if the council allows it, to one outside their scope.

use chrono::TimeDelta;
use permanence_core::case::RestrictionCause;
use permanence_service::access::is_in_scope;
use permanence_service::access::store::excluded_case_ids;
use permanence_service::audit::kinds::EMERGENCY_ACCESS;
use permanence_service::rights::Role;
use permanence_service::{Caller, Creation, Idempotent, ServiceError, Services, Subject, Unit};
use permanence_store::CaseScope;
use permanence_store::ids::CaseId;
use serde_json::json;

use super::record::{AccessFilter, CaseAccess, Loan};
use super::service::{NewAccess, granted};
use super::store::case_access_list;
use crate::store::case_find_by_reference;

/// How long emergency access lasts.
const DURATION: TimeDelta = TimeDelta::hours(24);

/// Takes access for a day. It stays on record with its reason.
///
/// # Errors
/// [`ServiceError::NotFound`] if the caller could not see a case with this reference even if it was not restricted;
/// [`ServiceError::Conflict`] if the caller already has access, is another system or has had their access revoked, or if the
/// case is sealed after an adoption.
pub async fn take(
    services: &Services,
    caller: &Caller,
    reference: String,
    reason: String,
    once: Idempotent<CaseAccess>,
) -> Result<Creation<CaseAccess>, ServiceError> {
    if caller.actor.role.as_deref() == Some(Role::IntegrationClient.as_str()) {
        let reason = "Only a person can take access in an emergency, not another system.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    // Only the scope of a social worker or a manager has a worker.
    let may_borrow =
        caller.scope.worker.is_some() && services.allows_emergency_outside_scope(&caller.council);
    let taken = services.work(caller).create(once, async move |unit| {
        let (case_id, loan) = hidden_case(unit, &reference, may_borrow).await?;
        if was_revoked(unit, case_id).await? {
            let reason = "Your access to this case was revoked. Ask for it to be granted.";
            return Err(ServiceError::Conflict(reason.into()));
        }
        let (person, until_at) = (unit.caller.actor.id.clone(), Some(unit.now + DURATION));
        let new = NewAccess { person, reason, until_at, excluded: false };
        let access = CaseAccess { emergency: true, loan, ..granted(unit, case_id, new) };
        unit.create(&access, Some(access.reason.clone())).await?;
        // Log a notice that the access needs review. It names no case, so the feed and webhooks can deliver it
        // although the case is hidden.
        let id = access.id.untyped();
        let notice = Subject { kind: EMERGENCY_ACCESS.name, id, version: 1, case_id: None };
        unit.audit_as(notice, &json!({ "id": id, "version": 1 }), None)?;
        Ok(access)
    });
    taken.await
}

/// The case with this reference, if only its restriction hides it from the caller. With `may_borrow`, also an
/// unrestricted case outside the caller's scope, which is returned with a loan.
async fn hidden_case(
    unit: &mut Unit<'_>,
    reference: &str,
    may_borrow: bool,
) -> Result<(CaseId, Option<Loan>), ServiceError> {
    let found = case_find_by_reference(unit.tx, unit.council, reference).await?;
    let case = found.ok_or(ServiceError::NotFound)?;
    let hidden = excluded_case_ids(unit.tx, unit.council, &unit.caller.actor.id, unit.now).await?;
    let is_hidden = unit.scope.hidden.contains(&case.id);
    let unrestricted = CaseScope { hidden, ..unit.scope.clone() };
    if !is_in_scope(&unrestricted, &case) {
        let is_lent = may_borrow && !is_hidden && !case.restricted;
        return is_lent.then_some((case.id, Some(Loan::Read))).ok_or(ServiceError::NotFound);
    }
    if !is_hidden {
        return Err(ServiceError::Conflict("You already have access to this case.".into()));
    }
    // The seal protects a child's new identity, which a day's access would give away for good. The refusal does not name the cause.
    if case.restriction(RestrictionCause::Adoption).is_some() {
        let reason =
            "This case cannot be opened in an emergency. Ask the head of service for access.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    Ok((case.id, None))
}

/// Whether the caller's access was revoked, and none was granted since. A loan that was ended early does not count as
/// revoked.
async fn was_revoked(unit: &mut Unit<'_>, case_id: CaseId) -> Result<bool, ServiceError> {
    let filter = AccessFilter {
        case_id: Some(case_id),
        person: Some(unit.caller.actor.id.clone()),
        excluded: Some(false),
        ..AccessFilter::default()
    };
    let all = case_access_list(unit.tx, unit.council, &filter, None, i64::from(i32::MAX)).await?;
    let is_handed_back =
        |it: &&CaseAccess| it.loan.is_some() && !it.emergency && it.revoked_at.is_some();
    let latest = all.iter().filter(|it| !is_handed_back(it)).max_by_key(|access| access.updated_at);
    Ok(latest.is_some_and(|access| access.revoked_at.is_some()))
}
