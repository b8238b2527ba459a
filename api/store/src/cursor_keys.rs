//! The key of each council that encrypts the cursors of its lists.
//!
//! Table `cursor_keys`. All servers on one database share the keys, so a cursor is valid on each of them and after a restart.

use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;

use super::conn::on;
use super::schema::cursor_keys;
use super::{Conn, StoreError, Tx};

/// The key of a council; `None` before its first list.
pub async fn cursor_key_get(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<Vec<u8>>, StoreError> {
    let row = cursor_keys::table.find(council.as_str()).select(cursor_keys::key);
    Ok(on!(conn, get_result(row)).optional()?)
}

pub async fn cursor_key_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    key: &[u8],
) -> Result<(), StoreError> {
    let row = (cursor_keys::council.eq(council.as_str()), cursor_keys::key.eq(key));
    on!(tx, execute(diesel::insert_into(cursor_keys::table).values(row).on_conflict_do_nothing()))?;
    Ok(())
}
