//! Chooses the slot of a booking that is put back on the agenda after it was removed for late papers.
//! Its old slot may have been given away.

use permanence_core::panel::places::{SITTING_FULL, check_free, from_waiting_list, overlaps};
use permanence_service::{CouncilContext, ServiceError};

use super::item::Item;
use super::record::Booking;

/// Returns the booking with its new slot: that of its sibling, its own if that is still free, or else the next free one.
pub(crate) fn returned(context: &CouncilContext, item: &Item) -> Result<Booking, ServiceError> {
    let (mut booking, mut sitting) = (item.booking.clone(), item.sitting.clone());
    sitting.know_parts_of_day(context.policy(sitting.held_on)?);
    let others = &item.others;
    if let Some(sibling) = others.iter().find(|it| it.is_listed() && it.is_heard_with(&booking)) {
        booking.session.clone_from(&sibling.session);
        (booking.slot_starts_at, booking.slot_ends_at) =
            (sibling.slot_starts_at, sibling.slot_ends_at);
    } else if others.iter().any(|other| overlaps(&booking, other)) {
        (booking.slot_starts_at, booking.slot_ends_at) = (None, None);
        let message = "Its time was given to another child, and no other is free. Make the sitting longer, or move a booking to another sitting.";
        let full = || ServiceError::conflict_at("/sittingId", SITTING_FULL, message);
        booking = from_waiting_list(&booking, &sitting, others).ok_or_else(full)?;
    }
    check_free(&booking, &sitting, others)?;
    Ok(booking)
}
