//! Turns sittings, their deadlines and their bookings into calendar entries.

use std::collections::HashMap;

use chrono::{NaiveDate, TimeDelta};
use icalendar::EventStatus;
use permanence_core::Code;
use permanence_core::calendar::london;
use permanence_core::contract::NamedDay;
use permanence_core::panel::Hours;
use permanence_service::CouncilContext;
use permanence_service::codes::{label, words};

use super::entry::Entry;
use crate::bookings::record::{Booking, BookingStatus};
use crate::bookings::terms::{self, PAPERS_DUE};
use crate::sittings::deadlines::stored_list;
use crate::sittings::record::{Sitting, SittingStatus};

/// Length of the entry for a deadline with a time.
const DEADLINE: TimeDelta = TimeDelta::minutes(15);

/// How much each change of a booking adds to the sequence number of its entry.
/// It exceeds any version of a sitting, so that the number also rises when the booking moves to a sitting with a lower version.
const BOOKING_STEP: i64 = 10_000;

/// The label of a code in the policy of today.
pub(crate) fn text(context: &CouncilContext, code: &Code) -> String {
    match context.policy(context.services.today()) {
        Ok(policy) => label(policy, code.as_str()),
        Err(_) => code.to_string(),
    }
}

fn day_text(day: NaiveDate) -> String {
    day.format("%-d %B").to_string()
}

pub(crate) fn of_sitting(context: &CouncilContext, sitting: &Sitting) -> Entry {
    let title = text(context, &sitting.panel);
    Entry {
        note: sitting
            .moved_from
            .map(|day| format!("The sitting was moved from {}.", day_text(day))),
        place: sitting.location.clone(),
        starts: sitting.starts_at,
        ends: sitting.ends_at,
        status: match sitting.status {
            SittingStatus::Scheduled | SittingStatus::Held => EventStatus::Confirmed,
            SittingStatus::Cancelled | SittingStatus::Skipped => EventStatus::Cancelled,
        },
        ..Entry::new(&sitting.id, sitting.version, sitting.updated_at, title, sitting.held_on)
    }
}

/// A sitting and its deadlines, such as that for papers.
pub(super) fn with_deadlines(context: &CouncilContext, sitting: &Sitting) -> Vec<Entry> {
    let own = of_sitting(context, sitting);
    let mut entries = vec![own.clone()];
    let mut seen: HashMap<String, usize> = HashMap::new();
    for day in stored_list::<NamedDay>(sitting, "dates") {
        let id = format!("{}-{}-{}", sitting.id, day.name, day.clauses.len());
        // Clauses can give several dates of one name.
        let id = match *seen.entry(id.clone()).and_modify(|count| *count += 1).or_insert(1) {
            1 => id,
            count => format!("{id}-{count}"),
        };
        entries.push(deadline(id, &day, &own));
    }
    entries
}

/// The entry for a deadline. It is updated and cancelled together with the entry `of`.
fn deadline(id: String, day: &NamedDay, of: &Entry) -> Entry {
    let name = day.name.strip_suffix("On").or(day.name.strip_suffix("At")).unwrap_or(&day.name);
    let starts = day.at.as_deref().and_then(london::parse).map(|moment| moment.time());
    let time = starts.map(|time| time.format(" at %H:%M").to_string()).unwrap_or_default();
    Entry {
        id,
        title: format!("{}{time} ({}, {})", words(name), of.title, day_text(of.day)),
        place: None,
        day: day.on,
        starts,
        ends: starts.map(|time| time + DEADLINE),
        ..of.clone()
    }
}

/// The slot of a booking and the deadline for its papers. If it was moved, also a cancelled entry on the sitting `before`.
pub(super) fn of_booking(
    context: &CouncilContext,
    booking: &Booking,
    sitting: &Sitting,
    before: Option<&Sitting>,
) -> Vec<Entry> {
    let was_heard = |sitting: &Sitting| {
        booking.details.adjournments.iter().any(|one| one.sitting_id == sitting.id)
    };
    let on = |sitting: &Sitting, versions: i64| {
        let whole = of_sitting(context, sitting);
        Entry {
            id: booking.id.to_string(),
            sequence: booking.version * BOOKING_STEP + versions.min(BOOKING_STEP - 1),
            changed_at: booking.updated_at.max(whole.changed_at),
            title: format!("{}: one of your cases", whole.title),
            ..whole
        }
    };
    let mut slot = on(sitting, sitting.version);
    let hours = Hours::of(sitting, sitting.session(booking.session.as_ref()));
    (slot.starts, slot.ends) = match booking.slot_starts_at {
        Some(start) => (Some(start), booking.slot_ends_at),
        None => (hours.first, hours.closes_at),
    };
    // The title gets a fixed word, because the stored reason is free text and can name the child.
    let (status, why) = match booking.status {
        BookingStatus::Listed | BookingStatus::Decided => (slot.status, ""),
        _ if slot.status == EventStatus::Cancelled => (slot.status, ""),
        BookingStatus::Deferred if was_heard(sitting) => (slot.status, " (adjourned)"),
        BookingStatus::Deferred if booking.is_waiting() => {
            (EventStatus::Tentative, " (waiting list)")
        }
        BookingStatus::Deferred => (EventStatus::Cancelled, " (deferred)"),
        BookingStatus::RemovedFromList => (EventStatus::Cancelled, " (papers missing)"),
        BookingStatus::Withdrawn => (EventStatus::Cancelled, " (withdrawn)"),
    };
    slot.status = status;
    let dates: Vec<NamedDay> = stored_list(sitting, "dates");
    let due = dates.into_iter().filter(|day| PAPERS_DUE.contains(&day.name.as_str()));
    let due = due.min_by_key(|day| (day.on, day.at.is_none()));
    let due = terms::papers_due(context, booking, sitting).or(due);
    let papers = due.map(|day| deadline(format!("{}-papers", booking.id), &day, &slot));
    slot.title.push_str(why);
    let left =
        before.filter(|before| before.id != sitting.id && !was_heard(before)).map(|before| {
            let former = on(before, before.version + sitting.version);
            Entry {
                id: format!("{}-{}", booking.id, before.id),
                changed_at: former.changed_at.max(sitting.updated_at),
                title: format!("{} (moved to {})", former.title, day_text(sitting.held_on)),
                status: EventStatus::Cancelled,
                ..former
            }
        });
    [Some(slot), papers, left].into_iter().flatten().collect()
}
