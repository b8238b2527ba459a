//! Restricting a case, giving people access to it, lending it, and excluding people from it.

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_service::access::readers::Guard;
use permanence_service::access::store_readers::guards;
use permanence_service::fact_sheet::local_day;
use permanence_service::pages::{one_more, whole_page};
use permanence_service::{
    Admits, Caller, Creation, Idempotent, ServiceError, Services, Unit, current,
};
use permanence_store::Conn;
use permanence_store::ids::{CaseAccessId, CaseId};

use super::effect::AccessEffect;
use super::record::{AccessFilter, CaseAccess, Grant, Loan};
use super::store::{case_access_get, case_access_list, restricted_case_list};
use crate::if_unusual::IfUnusual;
use crate::merged::unmerged_in_txn;
use crate::protections::causes::{self, RestrictionCause, is_waiting};
use crate::protections::service::logged;
use crate::record::Case;
use crate::store::case_of;
use crate::views_warnings::RecordWarning;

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

/// The new access, with a warning if it may not work as intended.
pub type Granted = (CaseAccess, Option<RecordWarning>);

/// Returns who has access to a case.
pub async fn get(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
) -> Result<Restriction, ServiceError> {
    let now = services.now();
    let found = services.work(caller).list(async move |conn, caller| {
        let case = case_of(conn, caller, case_id).await?;
        let access =
            guard_of(conn, &caller.council, case_id, now).await?.current().cloned().collect();
        Ok::<_, ServiceError>(Restriction { case, access })
    });
    found.await
}

/// Who may see a case.
pub(super) async fn guard_of(
    conn: &mut Conn,
    council: &CouncilCode,
    case_id: CaseId,
    now: DateTime<Utc>,
) -> Result<Guard, ServiceError> {
    Ok(guards(conn, council, &[case_id], now).await?.remove(&case_id).unwrap_or_default())
}

/// Restricts a case, or ends its restriction with all its causes. People who already have access keep it.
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
        let (is_new, before) = (!case.restricted || is_waiting(&case), case.clone());
        let is_sealed_and_waiting = [RestrictionCause::Adoption, RestrictionCause::AwaitingList]
            .into_iter()
            .all(|cause| case.restriction(cause).is_some());
        match restricted {
            true => case
                .restrict(causes::Restriction::new(RestrictionCause::Person, local_day(unit.now))),
            // A person who clears the waiting cases has not decided about an adoption.
            false if is_sealed_and_waiting => case.lift(RestrictionCause::AwaitingList),
            false => case.lift_all(),
        }
        if case != before {
            case = unit.update(case, Some(reason.clone())).await?;
        }
        let access = match restricted {
            true => admit(unit, &case, people.as_deref(), is_new, &reason).await?,
            false => guard_of(unit.tx, unit.council, case_id, unit.now)
                .await?
                .current()
                .cloned()
                .collect(),
        };
        Ok(Restriction { case, access })
    });
    logged(services, &caller.council, changed).await
}

/// Gives `people` access to a restricted case. Without that list, its social worker gets access while they hold that
/// post. If the restriction `is_new`, the case's other staff lose their access. Returns the current access and
/// exclusions.
pub(crate) async fn admit(
    unit: &mut Unit<'_>,
    case: &Case,
    people: Option<&[String]>,
    is_new: bool,
    reason: &str,
) -> Result<Vec<CaseAccess>, ServiceError> {
    let guard = guard_of(unit.tx, unit.council, case.id, unit.now).await?;
    let mut access: Vec<CaseAccess> = guard.current().cloned().collect();
    let given = |person: &String| {
        let (person, reason) = (person.clone(), reason.to_owned());
        granted(unit, case.id, NewAccess { person, reason, until_at: None, excluded: false })
    };
    let mut wanted: Vec<CaseAccess> = people.into_iter().flatten().map(given).collect();
    if let Some(people) = people {
        // An expired grant overrides the access that the person's post would give.
        let left_out = guard.named.iter().filter(|it| is_new && !people.contains(it));
        wanted.extend(left_out.map(|it| CaseAccess { until_at: Some(unit.now), ..given(it) }));
    } else if let Some(worker) = case.social_worker.as_ref().filter(|it| guard.named.contains(*it))
    {
        let mut with_post = given(worker);
        with_post.grant.ends_with_post = true;
        wanted.push(with_post);
    }
    for new in wanted {
        if access.iter().all(|one| one.person != new.person || one.loan.is_some()) {
            unit.create(&new, None).await?;
            access.extend(new.is_current(unit.now).then_some(new));
        }
    }
    Ok(access)
}

/// Gives a person access to a case, or excludes them from it.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Invalid`] if the access would already have ended or opens nothing, or the
/// person is excluded.
pub async fn grant(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    new: NewAccess,
    loan: Option<Loan>,
    ask: IfUnusual,
    once: Idempotent<Granted>,
) -> Result<Creation<Granted>, ServiceError> {
    let granted = services.work(caller).create(once, async move |unit| {
        let case = unmerged_in_txn(unit, case_id).await?;
        if new.until_at.is_some_and(|until| until <= unit.now) {
            let message = "The access must end in the future.";
            return Err(ServiceError::invalid("/untilAt", "in_the_past", message));
        }
        if loan.is_some() && new.excluded {
            return Err(ServiceError::invalid(
                "/loan",
                "contradiction",
                "An exclusion cannot be a loan.",
            ));
        }
        if loan.is_some() && new.until_at.is_none() {
            return Err(ServiceError::invalid("/untilAt", "required", "A loan needs an end."));
        }
        let others = guard_of(unit.tx, unit.council, case_id, unit.now).await?;
        if !new.excluded && others.current().any(|one| one.excluded && one.person == new.person) {
            let message = "This person is excluded from the case. Revoke the exclusion first.";
            return Err(ServiceError::invalid("/person", "excluded", message));
        }
        let access = CaseAccess { loan, ..granted(unit, case_id, new) };
        if others.current().any(|one| adds_nothing(&access, one)) {
            let message = match access.excluded {
                true => "This person is excluded already.",
                false => "This person has this access already. To shorten it, end it first.",
            };
            return Err(ServiceError::invalid("/person", "already_exists", message));
        }
        let effect = AccessEffect::of(unit.tx, unit.council, &case, &access, local_day(unit.now));
        let warning = Box::pin(effect).await?.accepted()?;
        ask.check(&warning)?;
        unit.create(&access, None).await?;
        Ok((access, warning))
    });
    logged(services, &caller.council, granted).await
}

/// Whether an earlier record already gives the same access for at least as long. With two such records, revoking one
/// would have no effect.
fn adds_nothing(new: &CaseAccess, earlier: &CaseAccess) -> bool {
    (&new.person, new.excluded, new.loan) == (&earlier.person, earlier.excluded, earlier.loan)
        && !earlier.emergency
        && !earlier.grant.ends_with_post
        && earlier.until_at.is_none_or(|end| new.until_at.is_some_and(|it| it <= end))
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
    Ok(whole_page(found.await?, limit, |access| access.id))
}

/// The restricted cases from which the caller is not excluded.
pub(super) async fn list_restricted(
    services: &Services,
    caller: &Caller,
    after: Option<CaseId>,
    limit: u16,
) -> Result<(Vec<Case>, Option<CaseId>), ServiceError> {
    let found = services.work(caller).list(async move |conn, caller| {
        restricted_case_list(conn, &caller.council, &caller.scope.hidden, after, one_more(limit))
            .await
    });
    Ok(whole_page(found.await?, limit, |case| case.id))
}

pub(crate) fn granted(unit: &Unit<'_>, case_id: CaseId, new: NewAccess) -> CaseAccess {
    CaseAccess {
        id: CaseAccessId::generate(),
        case_id,
        person: new.person,
        reason: new.reason,
        emergency: false,
        excluded: new.excluded,
        // Convert the id as the store does, so that the response equals later reads.
        grant: Grant::from(unit.caller.actor.id.clone()),
        until_at: new.until_at,
        revoked_at: None,
        version: 1,
        created_at: unit.now,
        updated_at: unit.now,
        loan: None,
    }
}
