//! Ending a question about a child's records. Permission: `exceptions.accept`, within the caller's scope.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::{Json, Path, Reply, Routes, Tagged};

use crate::confirmations;
use crate::routes_path::CasePath;
use crate::views::CaseView;

pub fn configure(routes: &mut Routes) {
    routes.add(confirm_records);
}

/// A manager's word that unusual records are right.
#[dto(input)]
pub struct RecordsConfirm {
    /// Code of the question, as on the list `questions`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "reviews_within_a_week")]
    pub code: String,
    /// Why the records are right, recorded in the history. For an end of care, the weekly page shows it too.
    #[rule(len(1, 2000))]
    #[schema(example = "The placement broke down, so a second review was held.")]
    pub reason: String,
    /// Whether to take an earlier confirmation back instead. Default: false.
    #[schema(example = false)]
    pub withdraw: Option<bool>,
}

/// Confirm that unusual records are right
///
/// Ends a finding that asks you to check records, such as two reviews within a week, until those records change. The weekly list
/// has these findings under `questions`, and the response has the remaining ones in `warnings`. The records count as before.
/// Missing data cannot be confirmed, and returns 422.
///
/// Confirming an end of care closes the case, and the printed weekly list names the child for four weeks. Reopening the case
/// takes that confirmation back.
///
/// Until doubtful records are corrected or confirmed, a child who counts as in care keeps their overdue findings, even if the
/// case is closed. If the files have a doubtful end of care, the due dates after that day are under missing data.
///
/// The check `end_does_not_fit` asks whether the reason for an end of care fits the child, for example their age or legal status.
/// It uses the age on the day after the end of care, skips a condition whose value the records lack, and does not apply to
/// adults.
///
/// A finding about an imported record that is dated after the end of care lasts for a year. If the last episode ends without a
/// reason, an Annex A list that has the child in care ends the finding only if the list is over four weeks newer.
#[op(post "/v1/councils/{council}/cases/{caseId}/confirmation", tag = "Cases", also(409))]
async fn confirm_records(
    who: Authz<scope::ExceptionsAccept>,
    path: Path<CasePath>,
    body: Json<RecordsConfirm>,
) -> Reply<Tagged<CaseView>> {
    let (context, id) = (who.context()?, path.case_id.into());
    let RecordsConfirm { code, reason, withdraw } = body.0;
    let case = match withdraw.unwrap_or_default() {
        true => confirmations::withdraw(&context, id, &code, reason).await?,
        false => confirmations::confirm(&context, id, &code, reason).await?,
    };
    CaseView::warned(&context, &case).await
}
