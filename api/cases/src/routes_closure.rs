//! Closing and reopening cases. Permission: `cases.write`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::{IfMatch, Json, Path, Reply, Routes, Tagged};

use crate::closure;
use crate::routes_path::CasePath;
use crate::views::CaseView;

pub fn configure(routes: &mut Routes) {
    routes.add(close_case).add(reopen_case);
}

/// Closure of a case.
#[dto(input)]
pub struct CaseClose {
    /// Date of closure, not in the future. Default: today.
    #[schema(example = "2026-03-02")]
    pub closed_on: Option<NaiveDate>,
    /// Reason for closure.
    #[rule(len(1, 2000))]
    #[schema(example = "Adopted.")]
    pub reason: String,
}

/// Reopening of a case.
#[dto(input)]
pub struct CaseReopen {
    /// Reason for reopening, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = "Returned to care.")]
    pub reason: String,
}

/// Close a case
///
/// Closes the case, and defers its bookings on sittings that have not taken place. The case and its history are kept, and records
/// of the time before the closure can still be corrected. New work on the child returns 409 with the code `case_closed`:
/// bookings, tracker entries, exception reports, urgent decisions, and care events after the closure. Closing a closed case
/// returns 409 too.
///
/// `reopenCase` opens the case again. So does a new or changed episode that puts a child who had left back in care, if it is
/// dated up to the day of the closure. To record a later episode, reopen the case first.
///
/// If current records show that the child is still in care, the response has `warnings`, and the child stays on the weekly list,
/// also under `questions`. They do not stay on it if they are an adult, if the files or the sync have dropped them, or if the
/// data ends over a year before the closure.
#[op(put "/v1/councils/{council}/cases/{caseId}/closure", tag = "Cases", also(409))]
async fn close_case(
    who: Authz<scope::CasesWrite>,
    path: Path<CasePath>,
    version: IfMatch,
    body: Json<CaseClose>,
) -> Reply<Tagged<CaseView>> {
    let (closed_on, reason) = (body.closed_on, body.0.reason.clone());
    let admits = admits(version);
    let (context, id) = (who.context()?, path.case_id.into());
    let case = closure::close(&context, id, admits, closed_on, reason).await?;
    CaseView::warned(&context, &case).await
}

/// Reopen a case
///
/// The case accepts new work again. Its history keeps the closure and the reopening, each with its reason. Reopening a case
/// that is open returns 409.
#[op(post "/v1/councils/{council}/cases/{caseId}/reopening", tag = "Cases", also(409))]
async fn reopen_case(
    who: Authz<scope::CasesWrite>,
    path: Path<CasePath>,
    version: IfMatch,
    body: Json<CaseReopen>,
) -> Reply<Tagged<CaseView>> {
    let (id, reason) = (path.case_id.into(), body.0.reason);
    let case = closure::reopen(who.services(), &who.caller(), id, admits(version), reason).await?;
    CaseView::warned(&who.context()?, &case).await
}
