//! Finds the last change of each case's protections in the audit log.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_service::audit::kinds::{CASE_ACCESS, HOLD};
use permanence_store::schema::audit_events;
use permanence_store::{Conn, StoreError, on};

use super::record::{Positions, Protected};
use crate::merged::{MERGE, UNDO_MERGE};
use crate::protections::access::service::RESTRICT;

pub(super) async fn protection_positions(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Positions, StoreError> {
    let changes = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::document.is_not_null())
        .filter(audit_events::subject_id.is_not_null())
        .select((audit_events::case_id, audit_events::seq));
    let of_records =
        changes.filter(audit_events::subject_kind.eq_any([HOLD.name, CASE_ACCESS.name]));
    let of_cases = changes
        .filter(audit_events::operation.eq_any([RESTRICT, MERGE, UNDO_MERGE]))
        .filter(audit_events::case_id.is_not_null());
    let mut events: Vec<(Protected, i64)> = on!(conn, load(of_records.union_all(of_cases)))?;
    events.sort_unstable();
    Ok(events.into_iter().collect())
}
