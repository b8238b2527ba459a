//! Stores a council's *first day*: the day of its first import of children. For a child who is known only from imported files,
//! checks begin on that day.
//!
//! Table `first_days`. If a database had imported children before this table existed, its first day is that of its first case if
//! it had a booking, and otherwise that of the migration.

use chrono::NaiveDate;
use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;

use crate::ids::ImportId;
use crate::schema::first_days;
use crate::{Conn, StoreError, Tx, on};

pub async fn first_day_get(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<NaiveDate>, StoreError> {
    let row = first_days::table.find(council.as_str()).select(first_days::began_on);
    Ok(on!(conn, get_result(row)).optional()?)
}

/// Does nothing if the council has a first day.
pub async fn first_day_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import: ImportId,
    day: NaiveDate,
) -> Result<(), StoreError> {
    let row = (
        first_days::council.eq(council.as_str()),
        first_days::began_on.eq(day),
        first_days::import_id.eq(import),
    );
    on!(tx, execute(diesel::insert_into(first_days::table).values(row).on_conflict_do_nothing()))?;
    Ok(())
}

/// Removes the first day if this import set it.
pub async fn first_day_undo_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import: ImportId,
) -> Result<(), StoreError> {
    let row = first_days::table.find(council.as_str()).filter(first_days::import_id.eq(import));
    on!(tx, execute(diesel::delete(row)))?;
    Ok(())
}
