//! The order and the numbers of the items of a sitting, which its agenda and its minutes share.

use std::collections::BTreeMap;

use chrono::NaiveTime;
use permanence_store::ids::BookingId;

use super::record::{Sitting, SittingSession};
use crate::bookings::record::{Booking, BookingStatus};

/// Whether a booking is an item of its sitting. A postponed one is, because the minutes record it.
fn is_item(booking: &Booking) -> bool {
    booking.holds_place() || booking.status == BookingStatus::Deferred
}

/// The number of each item, in the order of time. Brothers and sisters who are heard together share a number.
///
/// It needs all bookings of the sitting, so that an item has the same number for every reader.
pub(crate) fn numbers(sitting: &Sitting, bookings: &[Booking]) -> BTreeMap<BookingId, u32> {
    let mut items: Vec<&Booking> = bookings.iter().filter(|booking| is_item(booking)).collect();
    items.sort_by_key(|booking| place(sitting, booking));
    let (mut numbers, mut last): (BTreeMap<BookingId, u32>, u32) = (BTreeMap::new(), 0);
    for booking in &items {
        let siblings = items.iter().filter(|other| booking.is_heard_with(other));
        let shared = siblings.filter_map(|other| numbers.get(&other.id)).next().copied();
        if shared.is_none() {
            last += 1;
        }
        numbers.insert(booking.id, shared.unwrap_or(last));
    }
    numbers
}

/// The key by which items are sorted. Items without a time come last, and the order of the sessions breaks ties.
fn place(
    sitting: &Sitting,
    booking: &Booking,
) -> (bool, Option<NaiveTime>, Option<usize>, BookingId) {
    let is_own = |session: &SittingSession| Some(&session.session) == booking.session.as_ref();
    let session = sitting.sessions.iter().position(is_own);
    (booking.slot_starts_at.is_none(), booking.slot_starts_at, session, booking.id)
}
