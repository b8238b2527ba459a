//! Everything about one child in one response. Permission: `cases.read`, within the caller's scope; each list also requires its
//! own permission.

use permanence_api_macros::op;
use permanence_cases::facts::child::child_of;
use permanence_cases::record::Case;
use permanence_cases::routes::CasePath;
use permanence_cases::service as cases;
use permanence_http::auth::{Authz, Scope, scope};
use permanence_http::{Json, Path, Reply, Routes};
use permanence_panel::due_work::{DueWorkFor, Extent, catch_up};
use permanence_service::CouncilContext;
use permanence_service::access::is_in_scope;

use super::views::CaseOverview;
use super::views_parts::{PermittedContexts, overview};

pub fn configure(routes: &mut Routes) {
    routes.add(get_case_overview);
}

/// The caller's context under a further permission `T`, or `None` if they lack it.
pub(crate) async fn context_with<T: Scope>(
    who: &Authz<impl Scope>,
) -> Reply<Option<CouncilContext>> {
    who.if_permitted::<T>().await?.map(|who| who.context()).transpose()
}

/// Get a case with its records
///
/// Returns the data for a screen about one child: the case with its facts, care events, bookings, decisions, open tasks,
/// findings, exception reports, tracker entries and forms. It also has what the council's rules say about the child's route, plan
/// and tracking. Each list has at most 200 entries, and names the operation that returns them all.
///
/// The rules read the child's present time in care, placement and plan. A time in care ends when the child leaves care. A
/// placement ends with a change of carer (an episode whose `start` is `P` or `B`). A temporary stay, such as in hospital, ends
/// the placement only if the records show a breakdown or another home. A breakdown ends the match too, but not the plan.
///
/// A plan ends with a plan for another option, on its `endedOn`, or when the decision for adoption is reversed. Adoption, early
/// permanence and fostering for adoption count as one plan. The latest plan wins, from any source. `permanencePlanOn` is
/// the date of the first plan in this time in care, and `optionChosenOn` that of the present plan.
#[op(get "/v1/councils/{council}/cases/{caseId}/overview", tag = "Cases", also(422, 503))]
async fn get_case_overview(
    who: Authz<scope::CasesRead>,
    path: Path<CasePath>,
) -> Reply<Json<CaseOverview>> {
    let (context, today) = (who.context()?, who.services().today());
    let case = cases::get(&context.services, &context.caller, path.case_id.into()).await?;
    let permitted = PermittedContexts {
        panel: covering(context_with::<scope::PanelRead>(&who).await?, &case).await?,
        drift: covering(context_with::<scope::ExceptionsRead>(&who).await?, &case).await?,
        forms: covering(context_with::<scope::FormsRead>(&who).await?, &case).await?,
    };
    let extent = if permitted.panel.is_some() { Extent::All } else { Extent::Status };
    catch_up(&context, DueWorkFor::Case(case.id), extent).await?;
    let child = child_of(&context, case.id).await?;
    let sheet = child.sheet(context.policy(today)?.dictionary(), today)?;
    Ok(Json(overview(&context, &permitted, &sheet).await?))
}

/// Keeps a context only if its scope includes the case. A permission that comes from another role may cover fewer cases.
async fn covering(reader: Option<CouncilContext>, case: &Case) -> Reply<Option<CouncilContext>> {
    let Some(reader) = reader else { return Ok(None) };
    Ok(is_in_scope(&reader.caller.scope, case).then_some(reader))
}
