//! Finds the few cases whose care events can be in conflict with a source, without loading the events.

use std::collections::HashSet;

use diesel::dsl::sql;
use diesel::prelude::*;
use diesel::sql_types::Bool;
use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use permanence_store::schema::care_events;
use permanence_store::{Conn, StoreError, of_cases};

/// True for every event for which `CareEvent::uncorrected` has a value, and for any other with that word in its details.
const MAY_BE_CORRECTED: &str = "CAST(details AS TEXT) LIKE '%uncorrected%'";

/// The cases among these with a care event that a user may have entered, corrected or withdrawn.
pub(super) async fn cases_with_edited_events(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<HashSet<CaseId>, StoreError> {
    let edited = || {
        let is_edited = care_events::source_key.is_null().or(sql::<Bool>(MAY_BE_CORRECTED));
        care_events::table.filter(is_edited).select(care_events::case_id)
    };
    let found: Vec<CaseId> = of_cases!(conn, council, cases, care_events, edited());
    Ok(found.into_iter().collect())
}
