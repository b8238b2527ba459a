//! Applies the caller's scope to an attendance list.
//!
//! Some parts of a list are about one child: declared interests, and people who attend for a single item.
//! A caller who cannot see that child must not read these parts, nor remove them by replacing the list.

use std::collections::{BTreeMap, BTreeSet};

use permanence_cases::store::case_get;
use permanence_core::panel::Absence;
use permanence_service::Caller;
use permanence_store::ids::{AttendanceId, BookingId, CaseId};
use permanence_store::{Conn, StoreError};

use super::record::{Attendance, Capacity, Interest};
use crate::bookings::record::Booking;
use crate::bookings::store::booking_get;

/// The bookings that a caller may see, with their cases.
#[derive(Debug, Clone, Default)]
pub struct VisibleBookings {
    cases: BTreeMap<BookingId, CaseId>,
    /// The bookings that have moved to another sitting.
    moved: BTreeSet<BookingId>,
}

impl VisibleBookings {
    /// Finds the visible bookings of a sitting, including those that its list still names after they have moved to another sitting.
    pub(crate) async fn of(
        conn: &mut Conn,
        caller: &Caller,
        bookings: &[Booking],
        attendance: &[Attendance],
    ) -> Result<Self, StoreError> {
        let mut all: BTreeMap<BookingId, CaseId> =
            bookings.iter().map(|booking| (booking.id, booking.case_id)).collect();
        let named = attendance.iter().flat_map(Attendance::bookings);
        let moved: BTreeSet<BookingId> = named.filter(|id| !all.contains_key(id)).collect();
        for &id in &moved {
            let found = booking_get(conn, &caller.council, id).await?;
            all.extend(found.map(|booking| (id, booking.case_id)));
        }
        let mut visible = BTreeMap::new();
        for (booking, case) in all {
            if case_get(conn, &caller.council, &caller.scope, case).await?.is_some() {
                visible.insert(booking, case);
            }
        }
        Ok(Self { cases: visible, moved })
    }

    /// The case of a booking, if the caller may see it.
    pub(crate) fn case_of(&self, booking: BookingId) -> Option<CaseId> {
        self.cases.get(&booking).copied()
    }

    /// Each booking with its case.
    pub(super) fn all(&self) -> impl Iterator<Item = (BookingId, CaseId)> + '_ {
        self.cases.iter().map(|(booking, case)| (*booking, *case))
    }

    pub(crate) fn has(&self, booking: BookingId) -> bool {
        self.cases.contains_key(&booking)
    }

    /// Adds to a new list what the caller could not see in the stored one. It also keeps that a person stood down for a booking that has
    /// moved, unless the list states that interest again: a client builds its list from the agenda, which no longer has the booking.
    pub(super) fn keep_hidden(
        &self,
        stored: &[Attendance],
        list: &mut Vec<Attendance>,
    ) -> Result<(), StoreError> {
        let is_hidden =
            |old: &&Attendance| !old.is_absent() && old.booking_id.is_some_and(|id| !self.has(id));
        let (hidden, others): (Vec<&Attendance>, Vec<&Attendance>) =
            stored.iter().partition(is_hidden);
        let mut kept: Vec<Attendance> = hidden.into_iter().cloned().collect();
        for (old, place) in others.iter().zip(places(&others, list)) {
            let stated = place.and_then(|it| list.get(it)).map(Attendance::interests);
            let is_stated = |id: BookingId| stated.iter().flatten().any(|it| it.booking_id == id);
            let mut interests = old.interests();
            interests.retain(|it| {
                let id = it.booking_id;
                !self.has(id) || (it.stands_down && self.moved.contains(&id) && !is_stated(id))
            });
            match place.and_then(|place| list.get_mut(place)) {
                Some(new) => {
                    // A person who stood down must stay identified, even if the new list leaves out their id.
                    if new.person_ref.is_none() && interests.iter().any(|it| it.stands_down) {
                        new.person_ref = old.person();
                    }
                    new.edit_details(|details| details.interests.extend(interests))?;
                }
                None => {
                    for interest in interests {
                        kept.push(absent(old, interest)?);
                    }
                }
            }
        }
        list.extend(kept.into_iter().map(|old| Attendance { id: AttendanceId::generate(), ..old }));
        Ok(())
    }
}

/// The index of each stored person in the new list. People are matched by member id or reference, or else by role.
fn places(stored: &[&Attendance], list: &[Attendance]) -> Vec<Option<usize>> {
    let by_identity = |old: &&Attendance| {
        let same =
            list.iter().enumerate().filter(|(_, new)| is_same_person(old, new) == Some(true));
        let closest =
            same.min_by_key(|(_, new)| (new.role != old.role, new.booking_id != old.booking_id));
        closest.map(|(place, _)| place)
    };
    let mut places: Vec<Option<usize>> = stored.iter().map(by_identity).collect();
    let mut taken: BTreeSet<usize> = places.iter().flatten().copied().collect();
    for (old, place) in stored.iter().zip(&mut places).filter(|(_, place)| place.is_none()) {
        *place = list.iter().enumerate().position(|(place, new)| {
            new.role == old.role && is_same_person(old, new).is_none() && !taken.contains(&place)
        });
        // An absent person has one entry for each interest.
        taken.extend(place.filter(|_| !old.is_absent()));
    }
    places
}

/// Whether two entries are for the same person. `None` if they share no kind of id that could be compared.
fn is_same_person(one: &Attendance, other: &Attendance) -> Option<bool> {
    let references = one.person().zip(other.person()).map(|(one, other)| one == other);
    references.or(one.member_id().zip(other.member_id()).map(|(one, other)| one == other))
}

/// Keeps the interest of someone who was taken off the list. Without `person_ref` the entry gives no access.
pub(crate) fn absent(old: &Attendance, interest: Interest) -> Result<Attendance, StoreError> {
    let mut entry = Attendance {
        booking_id: Some(interest.booking_id),
        capacity: Capacity::Observer,
        person_ref: None,
        substitute_for: None,
        ..old.clone()
    };
    entry.edit_details(|details| {
        details.absent = Some(Absence { person_ref: old.person() });
        details.interests = vec![interest];
    })?;
    Ok(entry)
}
