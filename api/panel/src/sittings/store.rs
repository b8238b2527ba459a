//! Stores sittings, with their sessions, chairs and deadlines.
//!
//! Table `sittings`. A sitting keeps its id when it is moved, and is kept when it is cancelled.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::panel::SittingDetails;
use permanence_core::panel::details::readable;
use permanence_store::ids::SittingId;
use permanence_store::keyset::{after, before};
use permanence_store::schema::sittings;
use permanence_store::{Conn, Document, Locked, Row as _, StoreError, Tx, on, row};

use super::record::{Sitting, SittingFilter, SittingPage};

row! {
    SittingRow(Sitting) in sittings {
        key { id }
        fields {
            panel, held_on, starts_at, ends_at, sessions, chair_role, location, status, off_pattern,
            off_pattern_reason, moved_from, deadlines, version, created_at, updated_at,
            capacity, slot_minutes,
        }
        write |sitting| { details: Document(sitting.details.clone()) }
        read { details: readable::<SittingDetails>(details.0)? }
    }
    create sitting_create_in_txn;
    get sitting_get(SittingId);
    update sitting_update_in_txn;
}

/// Locks a sitting until the end of the transaction. This serialises changes to its bookings, attendance and decisions.
pub async fn sitting_lock_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: SittingId,
) -> Result<(), StoreError> {
    let row = sittings::table.find((council.as_str(), id)).select(sittings::id);
    let _: Vec<SittingId> = on!(tx, load(Locked(row)))?;
    Ok(())
}

/// Locks a sitting in the same way, and returns it.
pub(crate) async fn sitting_get_locked_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: SittingId,
) -> Result<Option<Sitting>, StoreError> {
    let stored = sittings::table.find((council.as_str(), id));
    let row = on!(tx, get_result(Locked(stored.select(SittingRow::as_select())))).optional()?;
    Ok(row.map(SittingRow::record))
}

/// Lists sittings in date order.
pub async fn sitting_list(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &SittingFilter,
    page: SittingPage<'_>,
) -> Result<Vec<Sitting>, StoreError> {
    use sittings::dsl;
    let status: Vec<&str> = filter.status.iter().map(|status| status.as_str()).collect();
    let rows: Vec<SittingRow> = on!(
        conn,
        load({
            let mut query = dsl::sittings
                .filter(dsl::council.eq(council.as_str()))
                .select(SittingRow::as_select())
                .limit(page.limit)
                .into_boxed::<Db>();
            if let Some(from) = filter.from {
                query = query.filter(dsl::held_on.ge(from));
            }
            if let Some(to) = filter.to {
                query = query.filter(dsl::held_on.le(to));
            }
            if let Some(panel) = &filter.panel {
                query = query.filter(dsl::panel.eq(panel.as_str()));
            }
            if !status.is_empty() {
                query = query.filter(dsl::status.eq_any(&status));
            }
            if page.descending {
                if let Some((day, id)) = page.after {
                    query = query.filter(before((dsl::held_on, dsl::id), (day, id)));
                }
                query.order((dsl::held_on.desc(), dsl::id.desc()))
            } else {
                if let Some((day, id)) = page.after {
                    query = query.filter(after((dsl::held_on, dsl::id), (day, id)));
                }
                query.order((dsl::held_on.asc(), dsl::id.asc()))
            }
        })
    )?;
    Ok(SittingRow::records(rows))
}
