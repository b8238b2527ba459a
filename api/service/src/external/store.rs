//! Stores which record has an id of another system.
//!
//! Table `external_refs`, an index over the ids that records contain. An id belongs to one record of each kind.

use chrono::NaiveDate;
use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_store::ids::AnyId;
use permanence_store::schema::external_refs;
use permanence_store::{Conn, Prepared, StoreError, Tx, load, on};

use super::record::{ExternalRef, ReferredKind};

/// Gives an id to a record.
///
/// # Errors
/// [`StoreError::Duplicate`] if another record of this kind has it, or any database error.
pub async fn external_ref_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    (kind, record): (ReferredKind, AnyId),
    key: &ExternalRef,
) -> Result<(), StoreError> {
    let row = (
        external_refs::council.eq(council.as_str()),
        external_refs::kind.eq(kind.as_str()),
        external_refs::system.eq(&key.system),
        external_refs::external_id.eq(&key.id),
        external_refs::record_id.eq(record),
    );
    on!(tx, execute(Prepared(diesel::insert_into(external_refs::table).values(row))))?;
    Ok(())
}

/// Takes an id from the record that has it, if there is one.
pub async fn external_ref_release_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    kind: ReferredKind,
    key: &ExternalRef,
) -> Result<(), StoreError> {
    let row = external_refs::table.find((council.as_str(), kind.as_str(), &key.system, &key.id));
    on!(tx, execute(Prepared(diesel::delete(row))))?;
    Ok(())
}

/// Takes all ids from a record.
pub async fn external_ref_release_all_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    of: (ReferredKind, AnyId),
) -> Result<(), StoreError> {
    external_ref_take_all_in_txn(tx, council, of).await.map(drop)
}

/// The same; returns the system and the id of each, with the day of its last sync.
pub(super) async fn external_ref_take_all_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    (kind, record): (ReferredKind, AnyId),
) -> Result<Vec<(String, String, Option<NaiveDate>)>, StoreError> {
    let rows = external_refs::table
        .filter(external_refs::council.eq(council.as_str()))
        .filter(external_refs::kind.eq(kind.as_str()))
        .filter(external_refs::record_id.eq(record));
    let columns = (external_refs::system, external_refs::external_id, external_refs::synced_on);
    load!(tx, Prepared(diesel::delete(rows).returning(columns)))
}

pub(super) async fn external_ref_set_day_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    (kind, system, id): (ReferredKind, &str, &str),
    synced_on: NaiveDate,
) -> Result<(), StoreError> {
    let row = external_refs::table.find((council.as_str(), kind.as_str(), system, id));
    on!(tx, execute(diesel::update(row).set(external_refs::synced_on.eq(synced_on))))?;
    Ok(())
}

pub async fn external_ref_find(
    conn: &mut Conn,
    council: &CouncilCode,
    kind: ReferredKind,
    key: &ExternalRef,
) -> Result<Option<AnyId>, StoreError> {
    let row = external_refs::table.find((council.as_str(), kind.as_str(), &key.system, &key.id));
    Ok(on!(conn, get_result(row.select(external_refs::record_id))).optional()?)
}
