//! Stores sittings, with their sessions, chairs and deadlines.
//!
//! Table `sittings`. A sitting keeps its id when it is moved, and is kept when it is cancelled.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::case::CaseStatus;
use permanence_core::panel::SittingDetails;
use permanence_core::panel::details::readable;
use permanence_store::ids::{CaseId, SittingId};
use permanence_store::keyset::{after, before};
use permanence_store::schema::{bookings, cases, sittings};
use permanence_store::{
    Conn, Document, Filters as _, Locked, Row as _, StoreError, Tx, load, on, row,
};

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
    let _: Vec<SittingId> = load!(tx, Locked(row))?;
    Ok(())
}

/// Locks a sitting until the end of the transaction, and returns it.
pub(crate) async fn sitting_get_locked_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: SittingId,
) -> Result<Option<Sitting>, StoreError> {
    let stored = sittings::table.find((council.as_str(), id));
    let row = on!(tx, get_result(Locked(stored.select(SittingRow::as_select())))).optional()?;
    Ok(row.map(SittingRow::record))
}

/// Returns a sitting, and whether one of its bookings has a slot or is for this case.
pub(crate) async fn sitting_get_for_case(
    conn: &mut Conn,
    council: &CouncilCode,
    id: SittingId,
    case: CaseId,
) -> Result<Option<(Sitting, bool)>, StoreError> {
    // This is an ordered subquery and not `EXISTS`: without statistics, only the order makes PostgreSQL use the index on the sitting.
    let rival = bookings::table
        .filter(bookings::council.eq(council.as_str()))
        .filter(bookings::sitting_id.eq(id))
        .filter(bookings::case_id.eq(case).or(bookings::slot_starts_at.is_not_null()))
        .order(bookings::id)
        .select(bookings::id);
    let (stored, has_rival) =
        (sittings::table.find((council.as_str(), id)), rival.single_value().is_not_null());
    let row: Option<(SittingRow, bool)> =
        on!(conn, get_result(stored.select((SittingRow::as_select(), has_rival)))).optional()?;
    Ok(row.map(|(row, has_rival)| (row.record(), has_rival)))
}

/// Locks a sitting and then a case. Returns the version of the sitting, and whether the case is open.
pub(crate) async fn sitting_lock_with_case_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    id: SittingId,
    case: CaseId,
) -> Result<Option<(i64, bool)>, StoreError> {
    // PostgreSQL locks the rows in the order of their tables in the statement.
    let both = sittings::table
        .inner_join(cases::table.on(cases::council.eq(sittings::council)))
        .filter(sittings::council.eq(council.as_str()))
        .filter(sittings::id.eq(id))
        .filter(cases::id.eq(case));
    let is_open = cases::status.eq(CaseStatus::Open.as_str());
    Ok(on!(tx, get_result(Locked(both.select((sittings::version, is_open))))).optional()?)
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
    let rows: Vec<SittingRow> = load!(conn, {
        let query = dsl::sittings
            .filter(dsl::council.eq(council.as_str()))
            .select(SittingRow::as_select())
            .limit(page.limit)
            .into_boxed::<Db>()
            .filter_some(filter.from, |day| dsl::held_on.ge(day))
            .filter_some(filter.to, |day| dsl::held_on.le(day))
            .filter_some(filter.panel.as_ref(), |panel| dsl::panel.eq(panel.as_str()))
            .filter_if(!status.is_empty(), dsl::status.eq_any(&status));
        if page.descending {
            query
                .filter_some(page.after, |(day, id)| before((dsl::held_on, dsl::id), (day, id)))
                .order((dsl::held_on.desc(), dsl::id.desc()))
        } else {
            query
                .filter_some(page.after, |(day, id)| after((dsl::held_on, dsl::id), (day, id)))
                .order((dsl::held_on.asc(), dsl::id.asc()))
        }
    })?;
    Ok(SittingRow::records(rows))
}

pub(crate) async fn sitting_list_by_ids(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[SittingId],
) -> Result<Vec<Sitting>, StoreError> {
    let of_council = sittings::table.filter(sittings::council.eq(council.as_str()));
    let named = of_council.filter(sittings::id.eq_any(ids));
    load!(conn, named.select(SittingRow::as_select())).map(SittingRow::records)
}
