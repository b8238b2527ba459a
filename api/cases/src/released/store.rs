//! Queries that only released paths need.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use permanence_store::schema::case_facts;
use permanence_store::{Conn, StoreError, of_cases};

use crate::facts::record::CaseFact;

/// Lists all facts of several cases, grouped by case.
pub async fn case_fact_list_for_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<CaseFact>, StoreError> {
    let in_force = case_facts::table.filter(case_facts::withdrawn_on.is_null());
    let sorted = in_force.order((case_facts::case_id, case_facts::name));
    Ok(of_cases!(conn, council, cases, case_facts, sorted.select(CaseFact::as_select())))
}
