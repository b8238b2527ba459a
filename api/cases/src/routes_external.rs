//! Cases by their ids in other systems. Permissions: `cases.read` and `cases.write`, within the caller's scope.

use permanence_api_macros::op;
use permanence_http::auth::{Authz, scope};
use permanence_http::external::ExternalPath;
use permanence_http::{Json, Path, PutCondition, Reply, Routes, Tagged};

use crate::external::{self, CHILD_ID, EPISODE_ID, only_ids};
use crate::protections::causes::open_for_export;
use crate::routes::{CaseCreate, with_location_of_duplicate};
use crate::service::NewCase;
use crate::views::CaseView;

pub fn configure(routes: &mut Routes) {
    routes.add(get_external_case).add(put_external_case);
}

/// Get a case by its id in another system
///
/// Returns the case that has this id in `externalRefs`.
#[op(get "/v1/councils/{council}/external/{system}/cases/{externalId}", tag = "Cases")]
async fn get_external_case(
    who: Authz<scope::CasesRead>,
    path: Path<ExternalPath>,
) -> Reply<Tagged<CaseView>> {
    let case = external::get(who.services(), &who.caller(), &path.key()?).await?;
    CaseView::tagged(who.services(), &who.caller(), &case).await
}

/// Create or update a case by its id in another system
///
/// Updates the case that has this id in `externalRefs`. If no case has it, the case with this `reference` gets the id, even if
/// the reference differs in leading zeros or letter case. If there is no such case either, one is created. If the case with this
/// reference has another id in that system, the response is 409.
///
/// Fields that are absent or null keep their value, so the request can be repeated at any time. Ids in systems that
/// `externalRefs` does not name stay too. To end an allocation, name `socialWorker` and `team` in `clear`.
///
/// The role `integration_client` can give an id of `la_child_id` or `social_care_episode_id` also to a case that only the server's
/// seal hides from it, because `exportAdoptions` needs them. The response then has none of the child's personal details.
///
/// Write the id in the path as percent-encoded UTF-8. Two cases cannot share an id, but a case and a person can.
#[op(put "/v1/councils/{council}/external/{system}/cases/{externalId}", tag = "Cases", also(409))]
async fn put_external_case(
    who: Authz<scope::CasesWrite>,
    path: Path<ExternalPath>,
    version: PutCondition,
    body: Json<CaseCreate>,
) -> Reply<Tagged<CaseView>> {
    let (mut caller, key) = (who.caller(), path.key()?);
    let is_for_export = [CHILD_ID, EPISODE_ID].contains(&key.system.as_str());
    let sealed = match is_for_export {
        true => open_for_export(who.services(), who.principal(), &mut caller).await?,
        false => Vec::new(),
    };
    let worker = body.social_worker.clone().map(Some);
    let people = crate::views_people::read(&who, body.people.as_deref(), worker)?;
    let (cleared, new, admits) = (body.cleared()?, NewCase::from(body.0), version.admits());
    let case = external::put(who.services(), &caller, &key, admits, new, people, &cleared).await;
    let case = case.map_err(|error| with_location_of_duplicate(error, &caller))?;
    let case = if sealed.contains(&case.id) { only_ids(case) } else { case };
    CaseView::tagged(who.services(), &caller, &case).await
}
