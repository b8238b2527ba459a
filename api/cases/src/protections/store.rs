//! Finds the last change of each case's protections in the audit log, and stores those of lost cases.

use diesel::prelude::*;
use diesel::sql_types::Bool;
use permanence_core::CouncilCode;
use permanence_service::audit::kinds::{CASE_ACCESS, HOLD};
use permanence_service::spelled_like;
use permanence_store::ids::CaseId;
use permanence_store::schema::{audit_events, cases, lost_protections};
use permanence_store::{Conn, Document, StoreError, Tx, on};

use super::record::{Positions, Protected, Protections};
use crate::merged::{MERGE, UNDO_MERGE};
use crate::protections::access::service::RESTRICT;
use crate::record::Case;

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

pub(super) async fn case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<CaseId>, StoreError> {
    Ok(on!(conn, load(cases::table.filter(cases::council.eq(council.as_str())).select(cases::id)))?)
}

/// The same as [`lost_list`]; `None` if another case has the reference of this one with padding, which the unique index allows.
/// Every new case needs both, so they share a statement.
pub(super) async fn lost_list_unless_used(
    conn: &mut Conn,
    council: &CouncilCode,
    case: &Case,
) -> Result<Option<Vec<(String, Protections)>>, StoreError> {
    let lost =
        lost_protections::table.filter(lost_protections::council.eq(council.as_str())).select((
            false.into_sql::<Bool>(),
            lost_protections::digest,
            lost_protections::protections,
        ));
    let others = cases::table
        .filter(cases::council.eq(council.as_str()))
        .filter(spelled_like!(cases::reference, &case.reference, &case.reference))
        .filter(cases::id.ne(case.id))
        .select((true.into_sql::<Bool>(), cases::reference, cases::details));
    let rows: Vec<(bool, String, Document)> = on!(conn, load(lost.union_all(others)))?;
    let lines = rows.into_iter().map(|(is_case, digest, line)| match is_case {
        true => Ok(None),
        false => Ok(Some((digest, serde_json::from_value(line.0)?))),
    });
    lines.collect()
}

/// Each with the digest of a reference.
pub(super) async fn lost_list(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<(String, Protections)>, StoreError> {
    let all = lost_protections::table
        .filter(lost_protections::council.eq(council.as_str()))
        .select((lost_protections::digest, lost_protections::protections));
    let rows: Vec<(String, Document)> = on!(conn, load(all))?;
    rows.into_iter().map(|(digest, line)| Ok((digest, serde_json::from_value(line.0)?))).collect()
}

pub(super) async fn lost_create_in_txn(
    tx: &mut Tx,
    digest: &str,
    line: &Protections,
) -> Result<(), StoreError> {
    let row = (
        lost_protections::council.eq(line.council.as_str()),
        lost_protections::digest.eq(digest),
        lost_protections::position.eq(line.position),
        lost_protections::protections.eq(Document(serde_json::to_value(line)?)),
    );
    on!(
        tx,
        execute(diesel::insert_into(lost_protections::table).values(row).on_conflict_do_nothing())
    )?;
    Ok(())
}

pub(super) async fn lost_remove_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    digest: &str,
) -> Result<(), StoreError> {
    let rows = lost_protections::table
        .filter(lost_protections::council.eq(council.as_str()))
        .filter(lost_protections::digest.eq(digest));
    on!(tx, execute(diesel::delete(rows)))?;
    Ok(())
}
