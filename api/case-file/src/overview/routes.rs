//! Everything about one child in one response. Permission: `cases.read`, within the caller's scope; each list also requires its
//! own permission.

use permanence_api_macros::op;
use permanence_cases::routes::CasePath;
use permanence_http::auth::{Authz, Scope, scope};
use permanence_http::{Json, Path, Reply, Routes};
use permanence_panel::people::names::Names;
use permanence_service::CouncilContext;

use super::service::{Readers, overview};
use super::views::CaseOverview;

pub fn configure(routes: &mut Routes) {
    routes.add(get_case_overview);
}

/// The context for another permission of the caller; `None` without it.
async fn also<T: Scope>(who: &Authz<scope::CasesRead>) -> Reply<Option<CouncilContext>> {
    who.if_permitted::<T>().await?.map(|who| who.context()).transpose()
}

/// Get a case with its records
///
/// Returns the case with its facts, care events, bookings, decisions, open tasks, findings of drift, reports, tracker entries
/// and forms, and what the council's rules say about its route, plan and tracking, for a screen about one child. Each list has
/// the entries of the operation that it names, at most 200.
#[op(get "/v1/councils/{council}/cases/{caseId}/overview", tag = "Cases", also(422, 503))]
async fn get_case_overview(
    who: Authz<scope::CasesRead>,
    path: Path<CasePath>,
) -> Reply<Json<CaseOverview>> {
    let readers = Readers {
        panel: also::<scope::PanelRead>(&who).await?,
        drift: also::<scope::ExceptionsRead>(&who).await?,
        forms: also::<scope::FormsRead>(&who).await?,
    };
    let found = overview(who.services(), &who.caller(), readers, path.case_id.into()).await?;
    let mut view = CaseOverview::of(found)?;
    let references = view.case.people.iter().filter_map(|one| one.person.clone());
    let names = Names::load(&who.context()?, [], [], references).await?;
    for one in view.case.people.iter_mut().filter(|one| one.name.is_none()) {
        one.name = one.person.as_ref().and_then(|it| names.by_reference(it)).map(str::to_owned);
    }
    Ok(Json(view))
}
