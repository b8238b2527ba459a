//! Restricted cases. Permission: `access.manage`; `cases.read` for access in an emergency.

use chrono::{DateTime, Utc};
use permanence_api_macros::{dto, op};
use permanence_core::identifier::owned_id;
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::{admits, once};
use permanence_http::values::Reason;
use permanence_http::{
    Created, Idempotency, IfMatch, Json, Listing, Page, Path, Query, Reply, Routes, Tagged,
};
use permanence_service::ServiceError;
use uuid::Uuid;

use super::readers::readers;
use super::record::{AccessFilter, CaseAccess, LoanKind};
use super::service::{Granted, NewAccess};
use super::views::{CaseAccessView, CaseRestriction, RestrictedCase, shown, unknown_person};
use super::{emergency, service};
use crate::if_unusual::IfUnusual;
use crate::routes_path::CasePath;
use crate::users::{PERSON_UNKNOWN, find_all};
use crate::views_warnings::RecordWarning;

pub fn configure(routes: &mut Routes) {
    routes
        .add(get_case_restriction)
        .add(set_case_restriction)
        .add(list_restricted_cases)
        .add(grant_case_access)
        .add(list_case_access)
        .add(revoke_case_access)
        .add(take_emergency_access);
}

/// Path of an access.
#[dto(path)]
pub struct CaseAccessPath {
    /// Id of the access.
    pub access_id: Uuid,
}

/// A page of restricted cases.
#[dto(query, paged)]
pub struct ListRestrictedCases {}

/// Filters of a list of accesses.
#[dto(query, paged)]
pub struct ListCaseAccess {
    /// Only access to this case.
    pub case_id: Option<Uuid>,
    /// Only access of this person.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub person: Option<String>,
    /// Only access that was taken in an emergency, or only access that was granted.
    pub emergency: Option<bool>,
    /// Whether to list exclusions instead of access.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub excluded: bool,
}

/// Restriction of a case.
#[dto(input)]
pub struct CaseRestrictionSet {
    /// Whether the case is hidden from everyone without access to it.
    pub restricted: bool,
    /// People who get access, each named as for `grantCaseAccess`. Default: the staff whom the case names. Staff whom
    /// it names later get access with their post.
    #[rule(items(0, 100))]
    #[schema(example = json!(["sw-104"]))]
    pub people: Option<Vec<String>>,
    /// Reason, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "The child's aunt works for the council.")]
    pub reason: String,
}

/// New access to a restricted case, a loan or an exclusion.
#[dto(input)]
pub struct CaseAccessGrant {
    /// The person: the `sub` claim of their tokens, or the name, the email address or any id in their record.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub person: String,
    /// Reason, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "Takes over the case.")]
    pub reason: String,
    /// End of the access. Absent: open-ended.
    #[schema(example = json!(null))]
    pub until_at: Option<DateTime<Utc>>,
    /// Whether to exclude the person from the case instead. Default: false.
    #[serde(default)]
    #[schema(example = false)]
    pub excluded: bool,
    /// `read` or `write` lends the case: it is in the person's scope until `untilAt`, whether it is restricted or not.
    #[schema(value_type = Option<String>, pattern = "^(read|write)$", max_length = 5, example = json!(null))]
    pub loan: Option<LoanKind>,
    /// Whether to refuse the request if it would have warnings, so that you can ask the user first. The response is then 422,
    /// and each error has the code `unusual`. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

/// Request for access in an emergency.
#[dto(input)]
pub struct EmergencyAccess {
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Reason, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "The child is missing tonight.")]
    pub reason: String,
}

/// Get the restriction of a case
///
/// Returns whether the case is restricted, and who can open it today and why. This gives no access to the case itself.
#[op(get "/v1/councils/{council}/cases/{caseId}/restriction", tag = "Cases")]
async fn get_case_restriction(
    who: Authz<scope::AccessManage>,
    path: Path<CasePath>,
) -> Reply<Tagged<CaseRestriction>> {
    let found = service::get(who.services(), &who.caller(), path.case_id.into()).await?;
    Ok(shown(&found, &readers(who.services(), &who.caller(), &found.case).await?))
}

/// Restrict a case
///
/// A restricted case and all its records are hidden from everyone without access to it, whatever their role: they look like
/// records that do not exist. Reports still count the child. With `restricted` set to false, every cause of the restriction
/// ends, and everyone with the usual permissions can read the case again. With true, no import can lift it. A sealed case that
/// also waits for a list of restricted records loses only that cause, and needs a second request.
///
/// When a user saves a record of a sitting, such as its minutes, the parts about a child who is hidden from them stay unchanged.
///
/// The server restricts a case when it stores an adoption order. Such a case is called sealed. If you lift the seal, the case is
/// not sealed again for that order. Withdrawing an adoption does not lift the seal, but creates the task `check_seal`. If you
/// complete the task `seal_adopted_case` without restricting the case, the task returns after a week.
///
/// If a sealed child returns to care, staff need a grant to read the care events, decisions and carers up to the order. They
/// also need it for the panel records, tasks, forms and notes that were entered before the return was recorded. Without it, the
/// case's history, earlier states and export return 403.
#[op(put "/v1/councils/{council}/cases/{caseId}/restriction", tag = "Cases", also(409))]
async fn set_case_restriction(
    who: Authz<scope::AccessManage>,
    path: Path<CasePath>,
    version: IfMatch,
    body: Json<CaseRestrictionSet>,
) -> Reply<Tagged<CaseRestriction>> {
    let CaseRestrictionSet { restricted, people, reason } = body.0;
    let (caller, id, admits) = (who.caller(), path.case_id.into(), admits(version));
    let texts: Vec<String> = people.iter().flatten().map(owned_id).collect();
    let ids = find_all(who.services(), &caller, texts.clone()).await?;
    let people =
        people.map(|_| ids.into_iter().zip(texts).map(|(id, text)| id.unwrap_or(text)).collect());
    let set = service::set(who.services(), &caller, id, admits, restricted, people, reason).await?;
    Ok(shown(&set, &readers(who.services(), &caller, &set.case).await?))
}

/// Give access to a case
///
/// The person can then read and change a restricted case as far as their roles allow it. Giving access to a case that is not
/// restricted has no effect until it is. With `loan`, any case is added to their scope until `untilAt`.
///
/// Access is refused for a person who has left, and for another child's social worker, who needs a loan. If the server does not know
/// that the person's role covers the child, `findings` has a warning. So has an exclusion of someone whom the case names.
///
/// With `excluded` the case is hidden from the person instead, whether it is restricted or not. No role, access or emergency
/// overrides this, and the person cannot revoke it. An exclusion of a person who has no record with a user id, and is not in the audit
/// log, returns 422 `person_unknown`: add them with `createPerson` first.
///
/// If you exclude another system from a case, its sync is refused for that child.
///
/// Three tasks ask for a decision on access:
///
/// - `give_case_access` ends when the posts in its `details.posts` have access, or the work passes to someone else.
/// - `check_case_access` ends when it is completed, or the person who was newly named on the case gets a grant or an exclusion.
///   For an emergency access it ends only when it is completed.
/// - `oversee_restricted_child` ends when its cause is put right, or when the child's manager, a reviewing officer or a head of
///   service has access.
///
/// For these tasks, the server learns who holds a post from each person's record, their appointments, and the roles with which
/// they worked in the last four weeks.
#[op(post "/v1/councils/{council}/cases/{caseId}/access", tag = "Cases", also(409))]
async fn grant_case_access(
    who: Authz<scope::AccessManage>,
    path: Path<CasePath>,
    key: Idempotency,
    body: Json<CaseAccessGrant>,
) -> Reply<Created<CaseAccessView>> {
    let ask = IfUnusual::sent(body.refuse_if_unusual);
    let caller = who.caller();
    let CaseAccessGrant { person, reason, until_at, excluded, loan, .. } = body.0;
    let (id, text) = (path.case_id.into(), owned_id(person));
    let found = find_all(who.services(), &caller, vec![text.clone()]).await?.pop().flatten();
    let is_unknown = found.is_none();
    // A mistyped grant opens nothing, but a mistyped exclusion would leave the case open.
    let Some(person) = found.or((!excluded).then_some(text)) else {
        let message = "No user has this id, email address or name, or several have. Add the person to the staff with their user id, and then exclude them.";
        return Err(ServiceError::invalid("/person", PERSON_UNKNOWN, message).into());
    };
    let new = NewAccess { person, reason, until_at, excluded };
    let answer = answer(&caller.council);
    let warned = move |(access, warning): &Granted| {
        let unknown = (is_unknown && warning.is_some()).then(|| unknown_person(access));
        answer(access, unknown.as_ref().or(warning.as_ref()))
    };
    let (once, created) = once(&key, &caller, warned);
    let made =
        service::grant(who.services(), &caller, id, new, loan.map(Into::into), ask, once).await?;
    created(made)
}

/// List restricted cases
///
/// Returns the reference of each restricted or sealed case, with the day and the cause of each restriction, oldest case first.
/// Use it to find a case that an import, a sync or the server has restricted. This gives no access to the cases, and leaves out
/// those from which the caller is excluded.
#[op(get "/v1/councils/{council}/restricted-cases", tag = "Cases")]
async fn list_restricted_cases(
    who: Authz<scope::AccessManage>,
    query: Query<ListRestrictedCases>,
    listing: Listing,
) -> Reply<Page<RestrictedCase>> {
    let after = listing.after(&query.0)?;
    let (found, next) =
        service::list_restricted(who.services(), &who.caller(), after, query.limit).await?;
    listing.page(found.iter().map(RestrictedCase::from), next)
}

/// List access to restricted cases
///
/// Returns who had and has access to restricted cases, oldest first, also access that was taken in an emergency.
#[op(get "/v1/councils/{council}/case-access", tag = "Cases")]
async fn list_case_access(
    who: Authz<scope::AccessManage>,
    query: Query<ListCaseAccess>,
    listing: Listing,
) -> Reply<Page<CaseAccessView>> {
    let after = listing.after(&query.0)?;
    let caller = who.caller();
    let filter = AccessFilter {
        case_id: query.case_id.map(Into::into),
        person: query.person.as_ref().map(owned_id),
        emergency: query.emergency,
        excluded: Some(query.excluded),
        hidden: caller.scope.hidden.clone(),
    };
    let (found, next) = service::list(who.services(), &caller, filter, after, query.limit).await?;
    listing.page(found.iter().map(CaseAccessView::from), next)
}

/// Take back access to a restricted case
///
/// The person can no longer read the case. What they read before stays in the audit log. It also ends an exclusion.
#[op(post "/v1/councils/{council}/case-access/{accessId}/revocation", tag = "Cases", also(409))]
async fn revoke_case_access(
    who: Authz<scope::AccessManage>,
    path: Path<CaseAccessPath>,
    version: IfMatch,
    body: Json<Reason>,
) -> Reply<Tagged<CaseAccessView>> {
    let (caller, id, admits) = (who.caller(), path.access_id.into(), admits(version));
    let access = service::revoke(who.services(), &caller, id, admits, body.0.reason).await?;
    Ok(Tagged::new(CaseAccessView::from(&access), access.version))
}

/// Take access to a restricted case in an emergency
///
/// For a caller whose role covers the child, but who has no access to the restricted case. The access lasts for 24 hours. It
/// is recorded with its reason, and `listCaseAccess` shows it to those who manage access. `caseId` in the response is the id
/// of the case.
///
/// Emergency access allows only reading, and the response is 409 if the caller is another system or their access
/// was revoked. Ending a loan does not count as that. With the setting `emergency_outside_scope`, a social worker or team manager
/// can also read an unrestricted case outside their scope.
///
/// A person who is excluded from the case cannot take emergency access to it.
#[op(post "/v1/councils/{council}/emergency-access", tag = "Cases", also(404, 409))]
async fn take_emergency_access(
    who: Authz<scope::CasesRead>,
    key: Idempotency,
    body: Json<EmergencyAccess>,
) -> Reply<Created<CaseAccessView>> {
    let who = who.without_sealed_cases();
    let caller = who.caller();
    let EmergencyAccess { reference, reason } = body.0;
    let answer = answer(&caller.council);
    let (once, created) = once(&key, &caller, move |access: &CaseAccess| answer(access, None));
    created(emergency::take(who.services(), &caller, reference, reason, once).await?)
}

fn answer(
    council: &permanence_core::CouncilCode,
) -> impl Fn(&CaseAccess, Option<&RecordWarning>) -> Reply<Created<CaseAccessView>>
+ Clone
+ Send
+ Sync
+ 'static {
    let council = council.clone();
    move |access: &CaseAccess, warning: Option<&RecordWarning>| {
        let location = format!("/v1/councils/{council}/case-access?caseId={}", access.case_id);
        let findings = Vec::from_iter(warning.and_then(RecordWarning::finding));
        Ok(Created::new(CaseAccessView { findings, ..access.into() }, location, access.version))
    }
}
