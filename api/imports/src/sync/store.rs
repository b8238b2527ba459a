//! The queries of the sync: the day on which a system last sent each case, and whether that system sends reviews.

use chrono::NaiveDate;
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, NullableExpressionMethods as _,
    QueryDsl as _,
};
use permanence_cases::record::CaseStatus;
use permanence_core::CouncilCode;
use permanence_service::audit::kinds::{RECOVERY, SYNC_DAY};
use permanence_service::external::record::ReferredKind;
use permanence_store::ids::{CaseId, ImportId};
use permanence_store::schema::{audit_events, cases, external_refs, imports, review_senders};
use permanence_store::{Conn, StoreError, Tx, on};

/// Whether the database was restored after the system's last request that updated the sync day of any case.
pub(super) async fn has_recovery_since_sync(
    conn: &mut Conn,
    council: &CouncilCode,
    system: &str,
) -> Result<bool, StoreError> {
    let of_kind = |kind: &'static str| {
        audit_events::table
            .filter(audit_events::council.eq(council.as_str()))
            .filter(audit_events::subject_kind.eq(kind))
            // Must match the condition of the index.
            .filter(audit_events::document.is_not_null())
            .filter(audit_events::subject_id.is_not_null())
    };
    let last = diesel::dsl::max(audit_events::seq);
    let recovered: Option<i64> = on!(conn, get_result(of_kind(RECOVERY.name).select(last)))?;
    let Some(recovered) = recovered else { return Ok(false) };
    let requests = imports::table
        .filter(imports::council.eq(council.as_str()))
        .filter(imports::system.eq(system))
        .select(imports::id.nullable());
    let of_system = || of_kind(SYNC_DAY.name).filter(audit_events::subject_id.eq_any(requests));
    let synced: Option<i64> = on!(conn, get_result(of_system().select(last)))?;
    Ok(synced.is_some_and(|synced| synced < recovered))
}

/// The open cases that a system has synced, each with its id in that system and the day of its last sync.
pub(super) async fn open_days_by_id(
    conn: &mut Conn,
    council: &CouncilCode,
    system: &str,
) -> Result<Vec<(CaseId, String, Option<NaiveDate>)>, StoreError> {
    let open = cases::table
        .filter(cases::council.eq(council.as_str()))
        .filter(cases::status.eq(CaseStatus::Open.as_str()))
        .select(cases::id);
    let synced = external_refs::table
        .filter(external_refs::council.eq(council.as_str()))
        .filter(external_refs::kind.eq(ReferredKind::Case.as_str()))
        .filter(external_refs::system.eq(system))
        .filter(external_refs::synced_on.is_not_null())
        .filter(external_refs::record_id.eq_any(open))
        .select((external_refs::record_id, external_refs::external_id, external_refs::synced_on));
    Ok(on!(conn, load(synced))?)
}

/// Sets the day on which a system last synced these cases. Returns whether that changed any.
pub(super) async fn sync_day_set_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    system: &str,
    cases: &[CaseId],
    day: NaiveDate,
) -> Result<bool, StoreError> {
    if cases.is_empty() {
        return Ok(false);
    }
    let others = external_refs::table
        .filter(external_refs::council.eq(council.as_str()))
        .filter(external_refs::kind.eq(ReferredKind::Case.as_str()))
        .filter(external_refs::system.eq(system))
        .filter(external_refs::record_id.eq_any(cases))
        .filter(external_refs::synced_on.ne(day));
    Ok(on!(tx, execute(diesel::update(others).set(external_refs::synced_on.eq(day))))? > 0)
}

/// Stores the system's name in the import, and sets the sync day of the cases with these external ids.
/// Returns whether that changed any day.
pub(super) async fn sync_note_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import: ImportId,
    system: &str,
    ids: &[String],
    day: NaiveDate,
) -> Result<bool, StoreError> {
    let run = imports::table.find((council.as_str(), import));
    on!(tx, execute(diesel::update(run).set(imports::system.eq(system))))?;
    let behind = external_refs::table
        .filter(external_refs::council.eq(council.as_str()))
        .filter(external_refs::kind.eq(ReferredKind::Case.as_str()))
        .filter(external_refs::system.eq(system))
        .filter(external_refs::external_id.eq_any(ids))
        .filter(external_refs::synced_on.is_null().or(external_refs::synced_on.ne(day)));
    Ok(on!(tx, execute(diesel::update(behind).set(external_refs::synced_on.eq(day))))? > 0)
}

pub(super) async fn is_review_sender(
    conn: &mut Conn,
    council: &CouncilCode,
    system: &str,
) -> Result<bool, StoreError> {
    let row = review_senders::table.find((council.as_str(), system));
    let count: i64 = on!(conn, get_result(row.count()))?;
    Ok(count > 0)
}

pub(super) async fn review_sender_note_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    system: &str,
) -> Result<(), StoreError> {
    let row = (review_senders::council.eq(council.as_str()), review_senders::system.eq(system));
    let insert = diesel::insert_into(review_senders::table).values(row);
    on!(tx, execute(insert.on_conflict_do_nothing()))?;
    Ok(())
}
