//! The released queries on bookings. The server does not call them.

use std::collections::BTreeMap;

use permanence_core::CouncilCode;
use permanence_store::ids::{BookingId, DecisionId, SittingId};
use permanence_store::{CaseScope, Conn, StoreError, Tx};

use super::bookings_record::{Booking, Item, Placed, all};
use crate::bookings::record::{self as live, BookingFilter};
use crate::bookings::{item, lists, store};

/// Inserts a booking.
pub async fn booking_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    record: &Booking,
) -> Result<(), StoreError> {
    store::booking_create_in_txn(tx, council, &record.clone().into()).await
}

/// Returns the booking with this id.
pub async fn booking_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: BookingId,
) -> Result<Option<Booking>, StoreError> {
    Ok(store::booking_get(conn, council, id).await?.map(Booking::from))
}

/// Returns the booking with its next version, or `None` if its version is no longer the stored one. Later fields keep their values.
pub async fn booking_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    record: Booking,
) -> Result<Option<Booking>, StoreError> {
    let Some(mut stored) = store::booking_get(tx, council, record.id).await? else {
        return Ok(None);
    };
    *stored = record;
    Ok(store::booking_update_in_txn(tx, council, stored).await?.map(Booking::from))
}

/// Lists the bookings of a sitting, oldest first.
pub async fn booking_list_of_sitting(
    conn: &mut Conn,
    council: &CouncilCode,
    sitting_id: SittingId,
) -> Result<Vec<Booking>, StoreError> {
    store::booking_list_of_sitting(conn, council, sitting_id).await.map(all)
}

/// Lists bookings of cases within the scope, oldest first.
pub async fn booking_list(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    filter: &BookingFilter,
    after: Option<BookingId>,
    limit: i64,
) -> Result<Vec<Booking>, StoreError> {
    store::booking_list(conn, council, scope, filter, after, limit).await.map(all)
}

/// Lists the active bookings, oldest first, with their sittings.
pub async fn booking_list_placed(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &BookingFilter,
    after: Option<BookingId>,
    limit: i64,
) -> Result<Vec<Placed>, StoreError> {
    store::booking_list_placed(conn, council, filter, after, limit).await.map(all)
}

/// Loads an item if its case is within the scope.
pub async fn item_load(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    id: BookingId,
) -> Result<Option<Item>, StoreError> {
    Ok(item::item_load(conn, council, scope, id).await?.map(Item::from))
}

/// The decision on each of these bookings that has one.
pub async fn decisions_of(
    conn: &mut Conn,
    council: &CouncilCode,
    bookings: impl IntoIterator<Item = &Booking>,
) -> Result<BTreeMap<BookingId, DecisionId>, StoreError> {
    let bookings: Vec<live::Booking> = all(bookings.into_iter().cloned().collect());
    lists::decisions_of(conn, council, &bookings).await
}
