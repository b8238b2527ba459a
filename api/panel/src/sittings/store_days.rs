//! Stores every day for which a sitting was planned, also after the sitting moved.
//!
//! Table `sitting_days`. A season that is created again leaves these days out.

use chrono::NaiveDate;
use diesel::sql_types::Text;
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::{Code, CouncilCode};
use permanence_store::ids::SittingId;
use permanence_store::schema::sitting_days;
use permanence_store::{Conn, StoreError, Tx, load, on};

use super::record::Sitting;

/// Adds the current day of a sitting, unless it is stored already.
pub async fn sitting_day_add_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    sitting: &Sitting,
) -> Result<(), StoreError> {
    let row = (
        sitting_days::council.eq(council.as_str()),
        sitting_days::panel.eq(sitting.panel.as_str()),
        sitting_days::held_on.eq(sitting.held_on),
        sitting_days::sitting_id.eq(sitting.id),
    );
    let insert = diesel::insert_into(sitting_days::table).values(row);
    on!(tx, execute(insert.on_conflict_do_nothing()))?;
    Ok(())
}

/// Lists the days of a panel in a period for which a sitting was ever planned, each with its sittings.
pub async fn sitting_day_list(
    conn: &mut Conn,
    council: &CouncilCode,
    panel: &Code,
    from: NaiveDate,
    to: NaiveDate,
) -> Result<Vec<(NaiveDate, SittingId)>, StoreError> {
    load!(
        conn,
        sitting_days::table
            .filter(sitting_days::council.eq(council.as_str()))
            .filter(sitting_days::panel.eq(panel.as_str()))
            .filter(sitting_days::held_on.ge(from))
            .filter(sitting_days::held_on.le(to))
            .order((sitting_days::held_on.asc(), sitting_days::sitting_id.asc()))
            .select((sitting_days::held_on, sitting_days::sitting_id))
    )
}

/// Locks the calendar of a panel until the end of the transaction, so that two requests do not create the same sitting.
///
/// A new sitting has no row that could be locked, so PostgreSQL locks the panel's name. SQLite allows only one writer.
pub async fn sitting_days_lock_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    panel: &Code,
) -> Result<(), StoreError> {
    if let Conn::Pg(shared) = tx.either() {
        let lock = diesel::sql_query("SELECT pg_advisory_xact_lock(hashtextextended($1, 0))")
            .bind::<Text, _>(format!("sittings/{council}/{panel}"));
        let locked = diesel_async::RunQueryDsl::execute(lock, &mut shared.diesel()).await;
        shared.noted(locked)?;
    }
    Ok(())
}
