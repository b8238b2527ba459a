//! Notes the day of a sync.

use chrono::NaiveDate;
use diesel::{BoolExpressionMethods as _, ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_service::external::record::ReferredKind;
use permanence_store::ids::{CaseId, ImportId};
use permanence_store::schema::{external_refs, imports};
use permanence_store::{StoreError, Tx, on};

/// Moves the day of these cases in a system forward. Returns whether any has moved.
pub(super) async fn sync_renew_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    system: &str,
    cases: &[CaseId],
    day: NaiveDate,
) -> Result<bool, StoreError> {
    let behind = external_refs::table
        .filter(external_refs::council.eq(council.as_str()))
        .filter(external_refs::kind.eq(ReferredKind::Case.as_str()))
        .filter(external_refs::system.eq(system))
        .filter(external_refs::record_id.eq_any(cases))
        .filter(external_refs::synced_on.lt(day));
    Ok(on!(tx, execute(diesel::update(behind).set(external_refs::synced_on.eq(day))))? > 0)
}

/// Marks an import as the sync of the cases with these ids. Returns whether the day of any has moved.
pub(super) async fn sync_note_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    (import, system): (ImportId, &str),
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
