//! The waiting list of a full sitting: bookings that get the next free place, in the order in which they were made.
//!
//! A waiting booking is deferred and has no slot. Its papers can already be submitted, and if no place becomes free it can be
//! moved to another sitting like any deferred booking.

use permanence_cases::closure::refuse_closed_in_txn;
use permanence_core::panel::places::from_waiting_list;
use permanence_service::{ServiceError, Unit};
use permanence_store::ids::SittingId;

use super::record::SittingStatus;
use super::store::sitting_get_locked_in_txn;
use crate::bookings::store::booking_list_of_sitting;
pub use permanence_core::panel::WAITING;

/// Gives the free places of a sitting to the bookings on its waiting list.
pub(crate) async fn fill_places_in_txn(
    unit: &mut Unit<'_>,
    id: SittingId,
) -> Result<(), ServiceError> {
    let sitting = sitting_get_locked_in_txn(unit.tx, unit.council, id).await?;
    let Some(sitting) = sitting.filter(|sitting| sitting.status == SittingStatus::Scheduled) else {
        return Ok(());
    };
    let mut bookings = booking_list_of_sitting(unit.tx, unit.council, id).await?;
    for index in 0..bookings.len() {
        let Some(waiting) = bookings.get(index).filter(|one| one.is_waiting()) else { continue };
        let Some(listed) = from_waiting_list(waiting, &sitting, &bookings) else {
            continue;
        };
        match refuse_closed_in_txn(unit.tx, unit.council, listed.case_id).await {
            // A case that was closed while it waited gets no place.
            Err(ServiceError::ConflictAt(_)) => continue,
            other => other?,
        }
        let kept = unit.update(listed, None).await?;
        if let Some(place) = bookings.get_mut(index) {
            *place = kept;
        }
    }
    Ok(())
}
