//! Stores which record has an id of another system.
//!
//! Table `external_refs`, an index over the ids that records contain. An id belongs to one record of each kind.

use chrono::NaiveDate;
use diesel::dsl::{exists, not};
use diesel::sql_types::Text;
use diesel::{BoolExpressionMethods as _, ExpressionMethods as _, IntoSql as _, QueryDsl as _};
use itertools::Itertools as _;
use permanence_core::{CouncilCode, identifier};
use permanence_store::ids::AnyId;
use permanence_store::schema::external_refs;
use permanence_store::types::Uid;
use permanence_store::{Conn, Prepared, StoreError, Tx, load, on};

use super::record::{ExternalRef, ReferredKind};
use crate::spelled_like;
use crate::store_padding::trim;

/// The rows of the ids that a system has for a kind of record.
#[diesel::dsl::auto_type(no_type_alias)]
fn of_system<'a>(council: &'a str, kind: &'a str, system: &'a str) -> _ {
    external_refs::table
        .filter(external_refs::council.eq(council))
        .filter(external_refs::kind.eq(kind))
        .filter(external_refs::system.eq(system))
}

/// The rows that have an id, with any padding.
macro_rules! with_id {
    ($council:expr, $kind:expr, $key:expr) => {
        of_system($council.as_str(), $kind.as_str(), &$key.system).filter(spelled_like!(
            external_refs::external_id,
            &$key.id,
            identifier::id(&$key.id)
        ))
    };
}

/// Gives an id to a record.
///
/// # Errors
/// [`StoreError::Duplicate`] if another record of this kind has it, or any database error.
pub async fn external_ref_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    kind: ReferredKind,
    record: AnyId,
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

/// Gives an id to a record, unless another record has the id with any padding. Returns whether the record got it.
pub(super) async fn external_ref_create_unused_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    kind: ReferredKind,
    record: AnyId,
    key: &ExternalRef,
) -> Result<bool, StoreError> {
    let of_others = with_id!(council, kind, key).filter(external_refs::record_id.ne(record));
    let row = diesel::select((
        council.as_str().into_sql::<Text>(),
        kind.as_str().into_sql::<Text>(),
        key.system.as_str().into_sql::<Text>(),
        key.id.as_str().into_sql::<Text>(),
        record.into_sql::<Uid>(),
    ));
    let unused = row.filter(not(exists(of_others.select(external_refs::record_id))));
    let insert = diesel::insert_into(external_refs::table).values(unused).into_columns((
        external_refs::council,
        external_refs::kind,
        external_refs::system,
        external_refs::external_id,
        external_refs::record_id,
    ));
    Ok(on!(tx, execute(insert))? > 0)
}

/// Takes an id from the record that has it, if there is one.
pub async fn external_ref_release_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    kind: ReferredKind,
    key: &ExternalRef,
) -> Result<(), StoreError> {
    let rows = with_id!(council, kind, key);
    on!(tx, execute(Prepared(diesel::delete(rows))))?;
    Ok(())
}

/// Removes all ids of a record. Returns the system and the id of each, with the day of its last sync.
pub(super) async fn external_ref_take_all_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    kind: ReferredKind,
    record: AnyId,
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
    kind: ReferredKind,
    system: &str,
    id: &str,
    synced_on: NaiveDate,
) -> Result<(), StoreError> {
    let row = external_refs::table.find((council.as_str(), kind.as_str(), system, id));
    on!(tx, execute(diesel::update(row).set(external_refs::synced_on.eq(synced_on))))?;
    Ok(())
}

/// The record that has an id, with any padding.
pub async fn external_ref_find(
    conn: &mut Conn,
    council: &CouncilCode,
    kind: ReferredKind,
    key: &ExternalRef,
) -> Result<Option<AnyId>, StoreError> {
    let columns = (external_refs::external_id, external_refs::record_id);
    let rows: Vec<(String, AnyId)> = load!(conn, with_id!(council, kind, key).select(columns))?;
    Ok(identifier::closest(&key.id, rows, |it| &it.0).map(|it| it.1))
}

/// Looks up these ids of a system, ignoring padding. Returns each as it is stored, with its record.
pub async fn external_ref_list(
    conn: &mut Conn,
    council: &CouncilCode,
    kind: ReferredKind,
    system: &str,
    sent: &[String],
) -> Result<Vec<(String, AnyId)>, StoreError> {
    let read: Vec<&str> = sent.iter().map(|it| identifier::id(it)).unique().collect();
    let padded: Vec<&String> = sent.iter().filter(|it| identifier::bare(it) != *it).collect();
    let unpadded = trim(external_refs::external_id, identifier::PADDING);
    let rows = of_system(council.as_str(), kind.as_str(), system)
        .filter(unpadded.eq_any(read).or(external_refs::external_id.eq_any(padded)))
        .select((external_refs::external_id, external_refs::record_id));
    load!(conn, rows)
}
