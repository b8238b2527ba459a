//! Gives a booking its place on a sitting: the session that hears it and a free slot, or else a place on the waiting list.

use chrono::NaiveTime;

use super::hours::NO_SUCH_SESSION;
use super::{Booking, Hours, Sitting, SittingSession, WAITING};
use crate::code::Code;
use crate::ids::Ids;
use crate::life_cycle::BookingMove;
use crate::rejection::Rejection;
use crate::rejection::with_choices;

/// Code of the error for a slot that is taken.
pub const SLOT_TAKEN: &str = "slot_taken";

/// Code of the error for a sitting or session without a free place.
pub const SITTING_FULL: &str = "sitting_full";

/// A place on a sitting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SittingPlace<I: Ids> {
    pub sitting_id: I::Sitting,
    /// Session. Default: the session that hears this type of request.
    pub session: Option<Code>,
    /// Start of the slot. Default: the first free slot, if slots have a fixed length.
    pub slot_starts_at: Option<NaiveTime>,
    /// End of the slot. Default: the start plus the slot length.
    pub slot_ends_at: Option<NaiveTime>,
    /// Whether to put the booking on the waiting list if the sitting is full.
    pub or_wait: bool,
    /// The booking of a sibling with whom the case is heard as one item; it gives the session and the slot.
    pub with: Option<I::Booking>,
}

/// Sets the session and the slot of a booking among the others of its sitting.
///
/// `service` is that of the case. `new_item` becomes the id of the item if the booking joins a sibling who has none yet.
pub fn place<I: Ids>(
    booking: &mut Booking<I>,
    place: &SittingPlace<I>,
    service: Option<&str>,
    sitting: &Sitting<I>,
    others: &mut [Booking<I>],
    new_item: I::Item,
) -> Result<(), Rejection> {
    booking.item_id = None;
    if let Some(with) = place.with {
        return join(booking, with, new_item, others);
    }
    // If the case's service does not decide which session hears it, use the first session with a free place.
    if place.session.is_none() {
        for session in sitting.sessions_for(&booking.request_type, service) {
            let within = SittingPlace { session: Some(session.session.clone()), ..place.clone() };
            if placed(booking, &within, service, sitting, others).is_ok() {
                return Ok(());
            }
        }
    }
    match placed(booking, place, service, sitting, others) {
        Err(Rejection::ConflictAt(fault)) if place.or_wait && fault.code == SITTING_FULL => {
            (booking.slot_starts_at, booking.slot_ends_at) = (None, None);
            booking.status = booking.after(BookingMove::Defer)?;
            booking.status_reason = Some(WAITING.to_owned());
            Ok(())
        }
        placed => placed,
    }
}

/// Joins the item of a sibling: both are heard together and share one place.
fn join<I: Ids>(
    booking: &mut Booking<I>,
    with: I::Booking,
    new_item: I::Item,
    others: &mut [Booking<I>],
) -> Result<(), Rejection> {
    let sibling = others.iter_mut().find(|other| other.id == with && other.is_listed());
    let Some(sibling) = sibling else {
        let message = "There is no such booking on the agenda of the sitting.";
        return Err(Rejection::invalid("/withBookingId", "not_found", message));
    };
    if sibling.case_id == booking.case_id {
        let message = "Only bookings of different children can be heard together.";
        return Err(Rejection::invalid("/withBookingId", "same_case", message));
    }
    let item = sibling.item_id.unwrap_or(new_item);
    sibling.item_id = Some(item);
    booking.item_id = Some(item);
    booking.session = sibling.session.clone();
    (booking.slot_starts_at, booking.slot_ends_at) = (sibling.slot_starts_at, sibling.slot_ends_at);
    Ok(())
}

fn placed<I: Ids>(
    booking: &mut Booking<I>,
    place: &SittingPlace<I>,
    service: Option<&str>,
    sitting: &Sitting<I>,
    others: &[Booking<I>],
) -> Result<(), Rejection> {
    let unknown = || {
        let message = with_choices(NO_SUCH_SESSION, sitting.sessions.iter().map(|it| &it.session));
        Rejection::invalid("/session", "unknown_code", message)
    };
    let session = match &place.session {
        Some(code) => Some(sitting.session(Some(code)).ok_or_else(unknown)?),
        None => sitting.session_for(&booking.request_type, service),
    };
    booking.session = session.map(|session| session.session.clone());
    let hours = Hours::of(sitting, session);
    (booking.slot_starts_at, booking.slot_ends_at) =
        match (place.slot_starts_at, place.slot_ends_at) {
            (Some(start), end) => {
                let end = end.or(hours.slot.map(|slot| start + slot));
                if end.is_some_and(|end| end <= start) {
                    let message = "The slot must end after it starts.";
                    return Err(Rejection::invalid("/slotEndTime", "out_of_order", message));
                }
                hours.check(start, end, place.slot_ends_at.is_some())?;
                (Some(start), end)
            }
            (None, Some(_)) => {
                let message = "A slot with an end needs a start too.";
                return Err(Rejection::invalid("/slotStartTime", "missing_member", message));
            }
            (None, None) if hours.has_slots() => {
                let (start, end) = next_slot(&hours, session, others).ok_or_else(no_free_slot)?;
                (Some(start), Some(end))
            }
            (None, None) => (None, None),
        };
    check_free(booking, sitting, others)
}

/// The slots of a session that no booking overlaps, in order.
pub fn free_slots<I: Ids>(
    hours: &Hours,
    session: Option<&SittingSession>,
    others: &[Booking<I>],
) -> impl Iterator<Item = (NaiveTime, NaiveTime)> {
    let session = session.map(|session| &session.session);
    hours.slots().filter(move |(start, end)| {
        !others
            .iter()
            .any(|other| other.holds_place() && shares_time(session, *start, Some(*end), other))
    })
}

/// The first free slot of a session in which no other session has an item either, because they often share a room. If there is
/// none, the sessions run side by side.
fn next_slot<I: Ids>(
    hours: &Hours,
    session: Option<&SittingSession>,
    others: &[Booking<I>],
) -> Option<(NaiveTime, NaiveTime)> {
    free_slots(hours, session, others).min_by_key(|(start, end)| {
        let mut heard = others.iter().filter(|it| it.holds_place());
        heard.any(|it| shares_time(it.session.as_ref(), *start, Some(*end), it))
    })
}

/// How many more items a session can hear; `None` without a limit.
pub fn places_left<I: Ids>(
    sitting: &Sitting<I>,
    session: Option<&SittingSession>,
    others: &[Booking<I>],
) -> Option<u16> {
    let left = |most: Option<u16>, heard: usize| {
        most.map(|most| most.saturating_sub(u16::try_from(heard).unwrap_or(u16::MAX)))
    };
    // Siblings who are heard together need one place.
    let is_first = |index: usize, other: &Booking<I>| {
        let before = others.iter().take(index);
        !before.filter(|one| one.holds_place()).any(|one| one.is_heard_with(other))
    };
    let heard = || {
        let all = others.iter().enumerate().filter(|(_, other)| other.holds_place());
        all.filter(|(index, other)| is_first(*index, other)).map(|(_, other)| other)
    };
    let code = session.map(|session| &session.session);
    let in_session = heard().filter(|other| other.session.as_ref() == code).count();
    let of_session = left(session.and_then(|session| session.capacity), in_session);
    of_session.into_iter().chain(left(sitting.capacity, heard().count())).min()
}

/// Rejects a booking whose slot is taken, or whose session is full.
pub fn check_free<I: Ids>(
    booking: &Booking<I>,
    sitting: &Sitting<I>,
    others: &[Booking<I>],
) -> Result<(), Rejection> {
    if others.iter().any(|other| overlaps(booking, other)) {
        return Err(slot_taken());
    }
    let others: Vec<Booking<I>> =
        others.iter().filter(|other| other.id != booking.id).cloned().collect();
    if others.iter().any(|other| other.holds_place() && other.is_heard_with(booking)) {
        return Ok(());
    }
    if places_left(sitting, sitting.session(booking.session.as_ref()), &others) == Some(0) {
        let message = "The sitting or session is full.";
        return Err(Rejection::conflict_at("/sittingId", SITTING_FULL, message));
    }
    Ok(())
}

/// Whether a booking needs the time of another one that holds its place.
pub fn overlaps<I: Ids>(one: &Booking<I>, other: &Booking<I>) -> bool {
    one.id != other.id
        && !one.is_heard_with(other)
        && other.holds_place()
        && one
            .slot_starts_at
            .is_some_and(|start| shares_time(one.session.as_ref(), start, one.slot_ends_at, other))
}

/// Whether a slot of a session overlaps that of a booking. Two slots without an end overlap if they start together.
fn shares_time<I: Ids>(
    session: Option<&Code>,
    from: NaiveTime,
    to: Option<NaiveTime>,
    other: &Booking<I>,
) -> bool {
    let Some(start) = other.slot_starts_at else { return false };
    let (to, end) = (to.unwrap_or(from), other.slot_ends_at.unwrap_or(start));
    session == other.session.as_ref() && ((from < end && start < to) || from == start)
}

/// The rejection of a slot that another booking has.
pub fn slot_taken() -> Rejection {
    let message = "The slot is taken or overlaps another booking in the same session.";
    Rejection::conflict_at("/slotStartTime", SLOT_TAKEN, message)
}

fn no_free_slot() -> Rejection {
    let message = "The sitting or session has no free slot left.";
    Rejection::conflict_at("/sittingId", SITTING_FULL, message)
}

/// Moves a booking from the waiting list to a free place, if its session has one.
pub fn from_waiting_list<I: Ids>(
    waiting: &Booking<I>,
    sitting: &Sitting<I>,
    bookings: &[Booking<I>],
) -> Option<Booking<I>> {
    let session = sitting.session(waiting.session.as_ref());
    if places_left(sitting, session, bookings) == Some(0) {
        return None;
    }
    let hours = Hours::of(sitting, session);
    let mut listed = waiting.clone();
    if hours.has_slots() {
        let (start, end) = next_slot(&hours, session, bookings)?;
        (listed.slot_starts_at, listed.slot_ends_at) = (Some(start), Some(end));
    }
    listed.status = waiting.status.after(BookingMove::Relocate)?;
    listed.status_reason = None;
    Some(listed)
}

/// Why a second booking of a case is refused.
pub const BOOKED_TWICE: &str =
    "The case is already booked on this sitting for the same type of request.";

/// Checks that a booking can have its place among the others of its sitting, or has to wait for one.
pub fn check_place<I: Ids>(
    booking: &Booking<I>,
    sitting: &Sitting<I>,
    others: &[Booking<I>],
) -> Result<(), Rejection> {
    if let Some(start) = booking.slot_starts_at {
        let hours = Hours::of(sitting, sitting.session(booking.session.as_ref()));
        hours.check(start, booking.slot_ends_at, false)?;
    }
    if !booking.is_waiting() {
        check_free(booking, sitting, others)?;
    } else if from_waiting_list(booking, sitting, others).is_some() {
        return Err(slot_taken());
    }
    let twice = others.iter().any(|other| {
        other.id != booking.id
            && other.case_id == booking.case_id
            && other.request_type == booking.request_type
            && (other.is_active() || other.is_waiting())
    });
    match twice {
        true => Err(Rejection::Conflict(BOOKED_TWICE)),
        false => Ok(()),
    }
}
