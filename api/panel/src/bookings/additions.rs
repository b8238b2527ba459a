//! Reads a booking again inside the transaction that changes it, to detect concurrent changes.
//! Adding a paper or legal advice counts as a change, and increments the booking's version.

use permanence_service::{ServiceError, Unit};
use permanence_store::ids::BookingId;

use super::record::Booking;
use super::store::booking_get;
use crate::sittings::store::sitting_lock_in_txn;

/// Returns the current state of the booking, which may have changed since the policy assessed it.
pub(crate) async fn current_in_txn(
    unit: &mut Unit<'_>,
    id: BookingId,
) -> Result<Booking, ServiceError> {
    let found = booking_get(unit.tx, unit.council, id).await?;
    found.ok_or(ServiceError::NotFound)
}

/// Locks the sitting of a booking, and returns the booking as it is stored, unless it has changed since it was seen.
pub(crate) async fn unchanged_in_txn(
    unit: &mut Unit<'_>,
    seen: &Booking,
) -> Result<Booking, ServiceError> {
    sitting_lock_in_txn(unit.tx, unit.council, seen.sitting_id).await?;
    let booking = current_in_txn(unit, seen.id).await?;
    (booking.version == seen.version).then_some(booking).ok_or(ServiceError::Stale)
}
