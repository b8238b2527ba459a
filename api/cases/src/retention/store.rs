//! Finds the changes of restrictions, on which sealing depends.

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::schema::audit_events;
use permanence_store::{Conn, Moment, StoreError, on};

use crate::protections::access::service::RESTRICT;

/// The times at which the restrictions of these cases were set or lifted.
pub(super) async fn restriction_changes(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[AnyId],
) -> Result<Vec<(Option<CaseId>, DateTime<Utc>)>, StoreError> {
    let changes = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::subject_kind.eq("case"))
        .filter(audit_events::subject_id.eq_any(cases))
        .filter(audit_events::operation.eq(RESTRICT))
        .filter(audit_events::document.is_not_null())
        .select((audit_events::case_id, audit_events::occurred_at));
    let rows: Vec<(Option<CaseId>, Moment)> = on!(conn, load(changes))?;
    Ok(rows.into_iter().map(|(case, at)| (case, at.utc())).collect())
}
