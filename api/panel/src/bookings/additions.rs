//! Adding papers and legal advice to a booking. Each addition increments the booking's version, so clients that read it
//! earlier must read it again.

use chrono::{DateTime, Utc};
use permanence_service::{Audited, Caller, ServiceError};
use permanence_store::Tx;
use permanence_store::ids::BookingId;

use super::record::Booking;
use super::store::{booking_get, booking_update_in_txn};

/// Returns the current state of the booking, which may have changed since the policy assessed it.
pub(crate) async fn current_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    id: BookingId,
) -> Result<Booking, ServiceError> {
    let found = booking_get(tx, &caller.council, id).await?;
    found.ok_or(ServiceError::NotFound)
}

/// Updates the booking after an addition, and records both the addition and the updated booking in the audit log.
pub(crate) async fn added_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    booking: Booking,
    added: &impl Audited,
    now: DateTime<Utc>,
) -> Result<Booking, ServiceError> {
    caller.record(tx, now, added, None)?;
    touched_in_txn(tx, caller, booking, now).await
}

/// Increments the version of a booking because one of its records changed.
pub(crate) async fn touched_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    mut booking: Booking,
    now: DateTime<Utc>,
) -> Result<Booking, ServiceError> {
    booking.updated_at = now;
    let booking =
        booking_update_in_txn(tx, &caller.council, booking).await?.ok_or(ServiceError::Stale)?;
    caller.record(tx, now, &booking, None)?;
    Ok(booking)
}
