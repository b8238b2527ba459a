//! Stores how many bytes of each [read journal](super::read_journal) have been moved to the audit log.
//!
//! Table `read_journals`.

use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;

use crate::conn::on;
use crate::ids::JournalId;
use crate::schema::read_journals;
use crate::{Conn, Prepared, StoreError, Tx};

/// The stored position of a journal: how many of its bytes are in the audit.
pub(super) async fn position_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: JournalId,
) -> Result<i64, StoreError> {
    let row = read_journals::table.find((council.as_str(), id)).select(read_journals::position);
    let position: Option<i64> = on!(conn, get_result(row)).optional()?;
    Ok(position.unwrap_or(0))
}

/// Advances the stored position of a journal, unless another process has changed it.
pub(super) async fn position_move_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: JournalId,
    from: i64,
    to: i64,
) -> Result<bool, StoreError> {
    use read_journals::dsl;
    let count = if from == 0 {
        let row = (dsl::council.eq(council.as_str()), dsl::journal.eq(id), dsl::position.eq(to));
        let insert = diesel::insert_into(dsl::read_journals).values(row).on_conflict_do_nothing();
        on!(tx, execute(insert))?
    } else {
        let row = dsl::read_journals.find((council.as_str(), id)).filter(dsl::position.eq(from));
        on!(tx, execute(Prepared(diesel::update(row).set(dsl::position.eq(to)))))?
    };
    Ok(count == 1)
}

/// Removes the position of a journal whose file is gone.
pub(super) async fn position_forget_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: JournalId,
) -> Result<(), StoreError> {
    on!(tx, execute(diesel::delete(read_journals::table.find((council.as_str(), id)))))?;
    Ok(())
}
