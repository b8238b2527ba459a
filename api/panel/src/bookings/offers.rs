//! Preconditions of the operations on a booking. Each operation and the booking's list of available operations use the same
//! checks.
//!
//! The error of a check is the reason in `notOffered`. The folder `offers` adds the checks of posts and of the policy.

use chrono::NaiveDate;
use permanence_core::life_cycle::BookingMove;
use permanence_service::ServiceError;

use super::record::{Booking, BookingStatus, is_deferred_by_closure, recommendation_of};

pub(super) type Check = Result<(), ServiceError>;

/// The status after a withdrawal.
pub(super) fn withdrawn(booking: &Booking) -> Result<BookingStatus, ServiceError> {
    let is_waiting = booking.is_waiting() || is_deferred_by_closure(booking);
    Ok(booking.after(if is_waiting { BookingMove::StopWaiting } else { BookingMove::Withdraw })?)
}

pub(super) fn has_begun(held_on: NaiveDate, today: NaiveDate) -> Check {
    refuse_if(held_on > today, "The sitting has not taken place yet. Defer the booking instead.")
}

pub(crate) fn takes_advice(booking: &Booking) -> Check {
    refuse_if(booking.status == BookingStatus::Withdrawn, "The booking is withdrawn.")
}

pub(crate) fn takes_recommendation(booking: &Booking) -> Check {
    booking.after(BookingMove::Decide)?;
    refuse_if(recommendation_of(booking).is_some(), "The booking already has a recommendation.")
}

fn refuse_if(is_refused: bool, reason: &str) -> Check {
    if is_refused { Err(ServiceError::Conflict(reason.into())) } else { Ok(()) }
}
