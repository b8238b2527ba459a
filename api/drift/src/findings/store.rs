//! Reads the cases to assess.

use permanence_cases::merged::merged_into;
use permanence_cases::record::{Case, CaseCursor, CaseFilter, CasePage, CaseSort};
use permanence_cases::store::case_list;
use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use permanence_store::{CaseScope, Conn, StoreError};

/// The cases that follow a given one, oldest first and without merged duplicates.
pub async fn cases_after(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    filter: &CaseFilter,
    after: Option<CaseId>,
    limit: i64,
) -> Result<Vec<Case>, StoreError> {
    let (mut found, mut after, mut limit) = (Vec::new(), after.map(CaseCursor::Created), limit);
    // Callers treat a short page as the last page, so read one more case for each duplicate that is left out.
    while limit > 0 {
        let page =
            CasePage { sort: CaseSort::Created, descending: false, after: after.as_ref(), limit };
        let cases = case_list(conn, council, scope, filter, page).await?;
        after = cases.last().map(|last| CaseCursor::Created(last.id));
        limit = cases.iter().map(|case| i64::from(merged_into(case).is_some())).sum();
        found.extend(cases.into_iter().filter(|case| merged_into(case).is_none()));
    }
    Ok(found)
}
