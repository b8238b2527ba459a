//! Finds the last change of each case's protections in the audit log, and stores those of lost cases.

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use diesel::sql_types::Bool;
use permanence_core::CouncilCode;
use permanence_service::audit::kinds::{CASE, CASE_ACCESS, HOLD};
use permanence_service::spelled_like;
use permanence_store::ids::CaseId;
use permanence_store::schema::{audit_events, cases, lost_protections};
use permanence_store::{Conn, Document, Moment, StoreError, Tx, load_together, on};

use super::record::{Positions, Protected, Protections};
use super::returned::LOG_ACTOR;
use crate::merged::{MERGE, UNDO_MERGE};
use crate::protections::access::service::RESTRICT;
use crate::record::Case;

pub(super) async fn protection_positions(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Positions, StoreError> {
    // Any change of a restricted case can take a worker off it.
    let last_change = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::case_id.eq(cases::id.nullable()))
        .filter(audit_events::subject_kind.eq(CASE.name))
        .filter(audit_events::document.is_not_null())
        .order(audit_events::seq.desc())
        .select(audit_events::seq);
    let restricted = cases::table
        .filter(cases::council.eq(council.as_str()))
        .filter(cases::restricted)
        .select((cases::id, last_change.single_value()));
    let restricted: Vec<(CaseId, Option<i64>)> = on!(conn, load(restricted))?;
    let mut events: Vec<(Protected, i64)> =
        restricted.into_iter().filter_map(|(id, seq)| Some((Some(id), seq?))).collect();
    events.extend(changes(conn, council).await?.into_iter().map(|(of, seq, _)| (of, seq)));
    events.sort_unstable();
    Ok(events.into_iter().collect())
}

/// The last change of each restriction, access or hold that did not come from the destruction log.
pub(super) async fn changed_by_people(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Positions, StoreError> {
    let mut events = changes(conn, council).await?;
    events.sort_unstable();
    Ok(events.into_iter().filter(|it| it.2 != LOG_ACTOR).map(|(of, seq, _)| (of, seq)).collect())
}

/// A logged change with its case, its position and its author.
type ChangeRow = (Protected, i64, String);

/// Every logged change of a restriction, access or hold.
async fn changes(conn: &mut Conn, council: &CouncilCode) -> Result<Vec<ChangeRow>, StoreError> {
    let changes = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::document.is_not_null())
        .filter(audit_events::subject_id.is_not_null())
        .select((audit_events::case_id, audit_events::seq, audit_events::actor));
    let of_records =
        changes.filter(audit_events::subject_kind.eq_any([HOLD.name, CASE_ACCESS.name]));
    let of_cases = changes.filter(audit_events::operation.eq_any([RESTRICT, MERGE, UNDO_MERGE]));
    load_together! { conn;
        of_records: ChangeRow = of_records;
        of_cases: ChangeRow = of_cases;
    }
    // With a condition on the case in the query, SQLite would read every event of every case.
    Ok(of_records.into_iter().chain(of_cases.into_iter().filter(|it| it.0.is_some())).collect())
}

/// The time and the user of an event.
pub(super) async fn author(
    conn: &mut Conn,
    council: &CouncilCode,
    position: i64,
) -> Result<Option<(DateTime<Utc>, String)>, StoreError> {
    let event = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::seq.eq(position))
        .select((audit_events::occurred_at, audit_events::actor));
    let found: Vec<(Moment, String)> = on!(conn, load(event))?;
    Ok(found.into_iter().next().map(|(at, by)| (at.utc(), by)))
}

pub(crate) async fn case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<CaseId>, StoreError> {
    Ok(on!(conn, load(cases::table.filter(cases::council.eq(council.as_str())).select(cases::id)))?)
}

/// Like [`lost_list`], but `None` if another case has this case's reference with other padding, which the unique index
/// allows. Every new case needs both answers, so they share a statement.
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

/// The protections of the council's lost cases, each with the digest of a reference.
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
