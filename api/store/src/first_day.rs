//! The day of a council's first import of children, from which a child who is only in files is checked.
//!
//! Table `first_days`. A database that had imported children before it had this table has the day of that migration.

use chrono::NaiveDate;
use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_core::calendar::london;

use crate::coverage::is_not_undone;
use crate::ids::ImportId;
use crate::schema::{audit_events, first_days, imports};
use crate::{Conn, Moment, StoreError, Tx, load, on};

/// The kinds of record that an import of children writes, and a table of staff, facts or decisions does not.
const CARE_RECORDS: [&str; 2] = ["care_event", "source_facts"];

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

/// If this import gave the day, replaces it with that of the earliest other import of children, or removes it.
pub async fn first_day_undo_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    import: ImportId,
) -> Result<(), StoreError> {
    let row = first_days::table.find(council.as_str()).filter(first_days::import_id.eq(import));
    if on!(tx, execute(diesel::delete(row)))? == 0 {
        return Ok(());
    }
    let others = imports::table
        .filter(imports::council.eq(council.as_str()))
        .filter(imports::system.is_null())
        .filter(imports::dry_run.eq(false))
        .filter(is_not_undone())
        .order(imports::id.asc());
    let others: Vec<ImportId> = load!(tx, others.select(imports::id))?;
    for other in others {
        let written = audit_events::table
            .filter(audit_events::council.eq(council.as_str()))
            .filter(audit_events::import_id.eq(other))
            .filter(audit_events::subject_kind.eq_any(CARE_RECORDS))
            .order(audit_events::seq.asc())
            .limit(1);
        let mut first: Vec<Moment> = load!(tx, written.select(audit_events::occurred_at))?;
        if let Some(at) = first.pop() {
            let day = london::local(at.utc()).date();
            return first_day_create_in_txn(tx, council, other, day).await;
        }
    }
    Ok(())
}
