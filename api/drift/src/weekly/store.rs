//! Reads what has changed in a council since an earlier time.

use std::collections::HashSet;
use std::sync::Arc;

use chrono::{DateTime, Utc};
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_core::care::Coverage;
use permanence_store::coverage::import_coverage_at;
use permanence_store::ids::CaseId;
use permanence_store::schema::audit_events;
use permanence_store::{Conn, Moment, StoreError, on};

/// A council's records at an earlier time.
pub(super) struct Past {
    pub(super) at: DateTime<Utc>,
    /// The periods that the imports covered then.
    pub(super) coverage: Arc<Coverage>,
    /// Those of the cases in question with a record that has changed since.
    pub(super) changed: HashSet<CaseId>,
}

/// `None` if the council had no case at that time.
pub(super) async fn past_at(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    at: DateTime<Utc>,
) -> Result<Option<Past>, StoreError> {
    let changes = || {
        audit_events::table
            .filter(audit_events::council.eq(council.as_str()))
            .filter(audit_events::case_id.is_not_null())
            .filter(audit_events::document.is_not_null())
            .select(audit_events::case_id)
    };
    let before: Vec<Option<CaseId>> =
        on!(conn, load(changes().filter(audit_events::occurred_at.lt(Moment::new(at))).limit(1)))?;
    if before.is_empty() {
        return Ok(None);
    }
    // The time is compared here, so that the query uses the index of cases.
    let of_cases = changes()
        .filter(audit_events::case_id.eq_any(cases))
        .select((audit_events::case_id, audit_events::occurred_at));
    let rows: Vec<(Option<CaseId>, Moment)> = on!(conn, load(of_cases))?;
    let changed = rows.into_iter().filter_map(|(id, when)| id.filter(|_| when.utc() >= at));
    let coverage = Arc::new(import_coverage_at(conn, council, at).await?);
    Ok(Some(Past { at, coverage, changed: changed.collect() }))
}
