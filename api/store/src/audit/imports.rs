//! Reads from the audit log what an import changed, so that it can be undone, and what users corrected.

use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::record::CaseEvent;
use super::rows::AuditRow;
use crate::ids::{CaseId, ImportId};
use crate::of_cases::distinct;
use crate::schema::audit_events;
use crate::{Conn, StoreError, load};

/// The operation recorded for changes made by imports.
pub const IMPORTED: &str = "createImport";
/// The kinds of record that both imports and users write.
pub const CORRECTED_KINDS: [&str; 2] = ["case", "care_event"];

/// Filters these cases to those in which a user, and not an import, has changed the case or a care event.
pub async fn audit_cases_corrected(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<CaseId>, StoreError> {
    let by_users = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::case_id.eq_any(cases))
        .filter(audit_events::document.is_not_null())
        .filter(audit_events::import_id.is_null())
        .filter(audit_events::operation.ne(IMPORTED))
        .select((audit_events::case_id, audit_events::subject_kind));
    let rows: Vec<(Option<CaseId>, String)> = load!(conn, by_users)?;
    // The kind is compared here, so that the query uses the index of cases.
    let rows = rows.into_iter().filter(|(_, kind)| CORRECTED_KINDS.contains(&kind.as_str()));
    Ok(distinct(rows.filter_map(|(case_id, _)| case_id)))
}

/// The cases changed by an import, in order, with their positions in the chain.
pub async fn audit_cases_of_import(
    conn: &mut Conn,
    council: &CouncilCode,
    import_id: ImportId,
    after: i64,
    limit: i64,
) -> Result<Vec<(i64, CaseId)>, StoreError> {
    let imported = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::import_id.eq(import_id))
        .filter(audit_events::operation.eq(IMPORTED))
        .filter(audit_events::seq.gt(after))
        .order(audit_events::seq.asc())
        .limit(limit)
        .select((audit_events::seq, audit_events::case_id));
    let rows: Vec<(i64, Option<CaseId>)> = load!(conn, imported)?;
    Ok(rows.into_iter().filter_map(|(seq, case_id)| Some((seq, case_id?))).collect())
}

/// Every change to the records of these cases that no redaction has removed, oldest first.
pub async fn audit_changes_of_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<Vec<CaseEvent>, StoreError> {
    let changes = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::case_id.eq_any(cases))
        .filter(audit_events::document.is_not_null());
    let mut rows: Vec<AuditRow> = load!(conn, changes.select(AuditRow::as_select()))?;
    // Sorted here, so that the query uses the index of cases.
    rows.sort_by_key(|row| row.seq);
    let mut events = Vec::new();
    for row in rows {
        let import_id = row.import_id;
        let of_row = row.into_events()?.into_iter().filter(|event| !event.is_removed());
        events.extend(of_row.map(|event| CaseEvent { import_id, event }));
    }
    Ok(events)
}

/// Cases of an import that were changed by a user or another import after a position in the chain.
///
/// The second value is the last position examined; `None` at the end of the chain.
pub async fn audit_cases_changed_after(
    conn: &mut Conn,
    council: &CouncilCode,
    import_id: ImportId,
    after: i64,
    limit: i64,
) -> Result<(Vec<CaseId>, Option<i64>), StoreError> {
    let by_others = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::seq.gt(after))
        .filter(audit_events::document.is_not_null())
        .filter(audit_events::case_id.is_not_null())
        .filter(audit_events::import_id.is_null().or(audit_events::import_id.ne(import_id)))
        .order(audit_events::seq.asc())
        .limit(limit)
        .select((audit_events::seq, audit_events::case_id));
    let rows: Vec<(i64, Option<CaseId>)> = load!(conn, by_others)?;
    let next = rows.last().map(|(seq, _)| *seq);
    let changed: Vec<CaseId> = distinct(rows.into_iter().filter_map(|(_, case_id)| case_id));
    let imported = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::import_id.eq(import_id))
        .filter(audit_events::case_id.eq_any(&changed))
        .filter(audit_events::document.is_not_null())
        .select(audit_events::case_id)
        .distinct();
    let of_import: Vec<Option<CaseId>> = load!(conn, imported)?;
    Ok((of_import.into_iter().flatten().collect(), next))
}
