//! Summarises attendance for the minutes: who sat on the panel, who came for single cases, and who declared an interest.
//!
//! The minutes store one entry for a person who attended throughout, and otherwise one entry for each booking that they attended.

use std::collections::HashMap;

use itertools::Itertools as _;
use permanence_core::rulebook::Policy;
use permanence_service::codes::label;
use permanence_store::ids::{AttendanceId, BookingId};

use super::record::{MinutesContent, MinutesItem, MinutesPerson};
use crate::attendance::record::{Attendance, Capacity};

/// A person who came for the sitting.
pub(super) struct Seat {
    pub(super) person: MinutesPerson,
    /// When they arrived or left, if they missed an item.
    pub(super) note: Option<String>,
}

fn is_visitor(person: &MinutesPerson) -> bool {
    person.booking_id.is_some()
        && matches!(person.capacity, Some(Capacity::Presenter | Capacity::Observer))
}

fn is_alike(person: &MinutesPerson, other: &MinutesPerson) -> bool {
    (&person.role, &person.name, person.capacity) == (&other.role, &other.name, other.capacity)
}

impl MinutesContent {
    /// The people who came for the sitting as a whole and heard some of these cases, each once.
    pub(super) fn seats(&self, cases: &[MinutesItem]) -> Vec<Seat> {
        let mut people: Vec<Vec<MinutesPerson>> = Vec::new();
        for entry in self.present_for(cases).into_iter().filter(|it| !is_visitor(it)) {
            // Two entries without a name are two people if they are at the same item.
            let is_theirs = |own: &&mut Vec<MinutesPerson>| {
                let is_apart = |person: &MinutesPerson| {
                    person.booking_id.zip(entry.booking_id).is_some_and(|(one, other)| one != other)
                };
                own.iter().all(|it| is_alike(it, &entry) && (it.name.is_some() || is_apart(it)))
            };
            match people.iter_mut().find(is_theirs) {
                Some(own) => own.push(entry),
                None => people.push(vec![entry]),
            }
        }
        let heard = || cases.iter().filter(|it| it.postponed.is_none() || it.discussion.is_some());
        let all = heard().filter_map(|it| it.number).sorted().dedup().collect_vec();
        let seat = |own: Vec<MinutesPerson>| {
            let attends = |item: &&MinutesItem| {
                own.iter().any(|it| it.booking_id.is_none_or(|id| id == item.booking_id))
            };
            let numbers =
                heard().filter(attends).filter_map(|it| it.number).sorted().dedup().collect_vec();
            Some(Seat { note: note(&all, &numbers), person: own.into_iter().next()? })
        };
        people.into_iter().filter_map(seat).collect()
    }

    /// The workers and guests who came for these cases, each once.
    pub(super) fn visitors(&self, cases: &[MinutesItem]) -> Vec<MinutesPerson> {
        let mut all: Vec<MinutesPerson> = Vec::new();
        for person in self.present_for(cases).into_iter().filter(is_visitor) {
            let is_repeated = |it: &MinutesPerson| {
                is_alike(it, &person) && (it.name.is_some() || it.booking_id != person.booking_id)
            };
            if !all.iter().any(is_repeated) {
                all.push(person);
            }
        }
        all
    }
}

/// A note on when a person was away, given the numbers of all items and of those that they attended.
/// It names a missed item, so it stays true for a reader who does not see every item.
fn note(all: &[u32], own: &[u32]) -> Option<String> {
    let missed = all.iter().filter(|it| !own.contains(it)).collect_vec();
    let (first, last) = (missed.first()?, missed.last()?);
    Some(match missed.len() {
        _ if !own.is_empty() && all.starts_with(own) => format!("left before item {first}"),
        _ if !own.is_empty() && all.ends_with(own) => format!("arrived after item {last}"),
        1 => format!("away for item {first}"),
        _ => format!("away for items {}", missed.iter().join(", ")),
    })
}

/// What a minute says of a person who stood down for a sibling. Their interest is about that child, so it is left out.
const STOOD_DOWN: &str = "Stood down for this case.";

/// The interests in a booking, one line for each. `item` are the bookings that are heard together.
pub(super) fn interests(
    policy: &Policy,
    attendance: &[Attendance],
    names: &HashMap<AttendanceId, String>,
    id: BookingId,
    item: &[BookingId],
) -> Vec<String> {
    let mut lines = Vec::new();
    for entry in attendance {
        let who =
            names.get(&entry.id).cloned().unwrap_or_else(|| label(policy, entry.role.as_str()));
        for one in entry.interests().into_iter().filter(|one| one.booking_id == id) {
            let stop = if one.interest.ends_with(['.', '!', '?']) { "" } else { "." };
            let stood_down = one.stands_down.then(|| format!("{stop} {STOOD_DOWN}"));
            lines.push(format!("{who}: {}{}", one.interest, stood_down.unwrap_or_default()));
        }
        let of_sibling = format!("{who}: {STOOD_DOWN}");
        if entry.stands_down_for(item)
            && !entry.stands_down_for(&[id])
            && !lines.contains(&of_sibling)
        {
            lines.push(of_sibling);
        }
    }
    lines
}

/// The interests in siblings who are heard together. A person who stood down for all of them is mentioned once.
pub(super) fn joint_interests<'a>(together: &[&'a MinutesItem]) -> Vec<&'a str> {
    let all = together.iter().flat_map(|it| &it.interests).map(String::as_str).collect_vec();
    let is_repeated = |line: &str| {
        let who = line.strip_suffix(STOOD_DOWN).filter(|it| it.ends_with(": "));
        who.is_some_and(|who| {
            all.iter().any(|it| *it != line && it.starts_with(who) && it.ends_with(STOOD_DOWN))
        })
    };
    all.iter().copied().filter(|it| !is_repeated(it)).unique().collect()
}
