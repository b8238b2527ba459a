//! Builds the view of a single case, including which operations the caller can use on it.

use permanence_cases::merged::merged_into;
use permanence_cases::record::Case;
use permanence_cases::retention::Retention;
use permanence_cases::views::{CaseOffers, CaseView};
use permanence_service::rights::Right;
use permanence_service::{Caller, Services};

use crate::merge::undo;

pub(super) async fn case_view(
    services: &Services,
    caller: &Caller,
    case: &Case,
    retention: &Retention,
) -> CaseView {
    let mut view = CaseView::new(case, Some(retention), &caller.access.seal);
    if let Some(into) = merged_into(case).filter(|_| caller.rights.has(Right::CasesWrite)) {
        let check = undo::check(services, caller, [into, case.id]).await;
        view.operations.require([("undoCaseMerge", check)]);
    }
    view.checked(case, &CaseOffers::of_one(services, caller, Some(case)).await)
}
