//! Reads one case. Permission: `cases.read`, within the caller's scope.
//! The route is in this crate because its response says whether a merge can be undone, which depends on all records of the case.

use permanence_api_macros::op;
use permanence_cases::retention::views::tag;
use permanence_cases::routes::CasePath;
use permanence_cases::single::UnscopedCase;
use permanence_cases::views::CaseView;
use permanence_http::auth::{PendingAuthz, scope};
use permanence_http::{Path, Reply, Routes, Tagged};

use super::views_case::case_view;

pub fn configure(routes: &mut Routes) {
    routes.add(get_case);
}

/// Get a case
///
/// Returns the current state of the case and how long it must be kept. The `ETag` changes with either.
///
/// `retention` depends on whether the child was adopted or has died. The day of an adoption order is the latest end of an episode
/// with `E11` or `E12`, or the fact `adoptionOrderOn`. A death is an episode that ends with `E2`, with no later care event.
///
/// A child counts as adopted on an unknown day if the case has one of these:
///
/// - A care event `adoption`. Its date is that of the council's decision, not of the order.
/// - An adoption order that is dated before the birth.
/// - A reason for closure such as "Adopted", unless the last episode ended for another reason.
///
/// Withdrawn records do not count. Nor does an earlier adoption in `previous_permanence`, because another agency keeps that
/// record.
#[op(get "/v1/councils/{council}/cases/{caseId}", tag = "Cases")]
async fn get_case(
    who: PendingAuthz<scope::CasesRead>,
    path: Path<CasePath>,
) -> Reply<Tagged<CaseView>> {
    let (services, council, principal) = who.parts();
    let (found, list) =
        UnscopedCase::read(services, council, &principal.subject, path.case_id.into()).await?;
    let who = who.complete(list).await?;
    let (services, caller) = (who.services(), who.caller());
    let (case, retention) = found.for_caller(services, &caller).await?;
    let view = case_view(services, &caller, &case, &retention).await;
    Ok(Tagged::with_tag(view, tag(&case, &retention)))
}
