//! Cases by their ids in other systems. Permissions: `cases.read` and `cases.write`, within the caller's scope.

use permanence_api_macros::op;

use super::external;
use super::routes::{CaseCreate, with_the_first};
use super::service::NewCase;
use super::views::CaseView;
use crate::app::State;
use crate::auth::{Authz, scope};
use crate::external::views::ExternalPath;
use crate::http::{Json, Path, PutCondition, Reply, Routes, Tagged};

/// Registers these routes.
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
    state: State,
) -> Reply<Tagged<CaseView>> {
    let case = external::get(&state.services, &who.caller(), &path.key()?).await?;
    Ok(CaseView::tagged(&case))
}

/// Create or update a case by its id in another system
///
/// Updates the case that has this id in `externalRefs`. Otherwise the case with this `reference` gets the id, and if there is
/// none, it is created. Members that are absent or null keep their value, so the request can be repeated at any time. A case
/// with the same reference and another id in that system returns 409.
#[op(put "/v1/councils/{council}/external/{system}/cases/{externalId}", tag = "Cases", also(409))]
async fn put_external_case(
    who: Authz<scope::CasesWrite>,
    path: Path<ExternalPath>,
    version: PutCondition,
    body: Json<CaseCreate>,
    state: State,
) -> Reply<Tagged<CaseView>> {
    let (caller, key) = (who.caller(), path.key()?);
    let new = NewCase::from(body.0);
    let case = external::put(&state.services, &caller, &key, version.admits(), new).await;
    Ok(CaseView::tagged(&case.map_err(|error| with_the_first(error, &caller))?))
}
