//! The life cycle of a booking: a case on the list of a sitting until it is decided, deferred or withdrawn.

use super::{LifeCycle, Row};

pub use crate::panel::BookingStatus as BookingState;

/// What can happen to a booking.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum BookingMove {
    /// The policy takes the case off the list because papers are missing.
    Remove,
    /// The papers turn out to have been there in time.
    Restore,
    /// The chair keeps the case on the list although papers are missing.
    Keep,
    /// The case is put off.
    Defer,
    /// The panel has begun with the case, and goes on at another sitting.
    Adjourn,
    /// The case is withdrawn.
    Withdraw,
    /// The case is withdrawn while it waits for a place on a full sitting.
    StopWaiting,
    /// The case gets another sitting or another slot.
    Relocate,
    /// A decision is recorded.
    Decide,
    /// The decision is withdrawn.
    Reopen,
}

impl LifeCycle for BookingState {
    type Move = BookingMove;

    const FIRST: Self = Self::Listed;

    const TABLE: &'static [Row<Self>] = &[
        (BookingMove::Remove, &[Self::Listed], Self::RemovedFromList),
        (BookingMove::Restore, &[Self::RemovedFromList], Self::Listed),
        (BookingMove::Keep, &[Self::RemovedFromList], Self::Listed),
        (BookingMove::Defer, &[Self::Listed, Self::RemovedFromList], Self::Deferred),
        (BookingMove::Adjourn, &[Self::Listed], Self::Deferred),
        (BookingMove::Withdraw, &[Self::Listed, Self::RemovedFromList], Self::Withdrawn),
        (BookingMove::StopWaiting, &[Self::Deferred], Self::Withdrawn),
        (
            BookingMove::Relocate,
            &[Self::Listed, Self::RemovedFromList, Self::Deferred],
            Self::Listed,
        ),
        (BookingMove::Decide, &[Self::Listed], Self::Decided),
        (BookingMove::Reopen, &[Self::Decided], Self::Listed),
    ];
}
