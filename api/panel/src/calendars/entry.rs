//! Writes calendar entries in iCalendar format (RFC 5545), for calendar feeds and for invitations by email.

use chrono::{DateTime, Days, NaiveDate, NaiveTime, TimeDelta, Utc};
use icalendar::{Calendar, Component as _, Event, EventLike as _, EventStatus, Property};
use permanence_core::calendar::london;

/// How often programs should read the calendar again.
const REFRESH: TimeDelta = TimeDelta::hours(1);

/// The end of a calendar without entries: the format requires a component, and programs do not show this one.
const EMPTY: &str = "BEGIN:VTIMEZONE\r\nTZID:UTC\r\nBEGIN:STANDARD\r\nDTSTART:19700101T000000\r\n\
    TZOFFSETFROM:+0000\r\nTZOFFSETTO:+0000\r\nEND:STANDARD\r\nEND:VTIMEZONE\r\nEND:VCALENDAR";

/// An entry of a calendar. It names no child: a calendar is copied to phones and shared.
#[derive(Debug, Clone)]
pub(crate) struct Entry {
    /// Identifies the entry through all its changes.
    pub id: String,
    /// The entry's revision. It rises with each change, and never falls.
    pub sequence: i64,
    pub changed_at: DateTime<Utc>,
    pub title: String,
    pub note: Option<String>,
    pub place: Option<String>,
    pub day: NaiveDate,
    /// London time; without it the entry is for the whole day.
    pub starts: Option<NaiveTime>,
    /// Default: an hour after the start.
    pub ends: Option<NaiveTime>,
    pub status: EventStatus,
}

impl Entry {
    /// An entry for a whole day.
    pub(super) fn new(
        id: &impl ToString,
        sequence: i64,
        changed_at: DateTime<Utc>,
        title: String,
        day: NaiveDate,
    ) -> Self {
        Self {
            id: id.to_string(),
            sequence,
            changed_at,
            title,
            note: None,
            place: None,
            day,
            starts: None,
            ends: None,
            status: EventStatus::Confirmed,
        }
    }

    /// The title, with the status in front, because some calendar programs do not show the status.
    pub(crate) fn summary(&self) -> String {
        let prefix = match self.status {
            EventStatus::Cancelled => "Cancelled: ",
            EventStatus::Tentative => "Not confirmed: ",
            EventStatus::Confirmed => "",
        };
        format!("{prefix}{}", self.title)
    }

    /// Writes the entry. It has no `CLASS`, because some programs show a private entry only as "Busy".
    pub(super) fn event(&self) -> Event {
        let mut event = Event::new();
        event
            .uid(&format!("{}@permanence", self.id))
            .sequence(i32::try_from(self.sequence).unwrap_or(i32::MAX).unsigned_abs())
            .timestamp(self.changed_at)
            .last_modified(self.changed_at)
            .status(self.status)
            .summary(&escapable(&self.summary()));
        if let Some(note) = &self.note {
            event.description(&escapable(note));
        }
        if let Some(place) = &self.place {
            event.location(&escapable(place));
        }
        let moment = |time: NaiveTime| london::moment(self.day.and_time(time)).to_utc();
        if let Some(start) = self.starts.map(moment) {
            let end = self.ends.map(moment).filter(|end| *end > start);
            event.starts(start).ends(end.unwrap_or(start + TimeDelta::hours(1)));
        } else {
            event
                .starts(self.day)
                .ends(self.day.checked_add_days(Days::new(1)).unwrap_or(self.day));
        }
        event
    }
}

/// A text without control characters other than the line feed, which is the only one that the format can escape.
fn escapable(text: &str) -> String {
    text.replace("\r\n", "\n").replace(|one: char| one.is_control() && one != '\n', " ")
}

fn with_method(method: &str) -> Calendar {
    let mut calendar = Calendar::empty();
    calendar
        .append_property(Property::new("VERSION", "2.0"))
        .append_property(Property::new("PRODID", "-//permanence//calendar//EN"))
        .append_property(Property::new("CALSCALE", "GREGORIAN"))
        .append_property(Property::new("METHOD", method));
    calendar
}

/// Writes the invitation to an entry, or its cancellation (RFC 5546). No reply is requested, because none would be read.
pub(crate) fn invitation(entry: &Entry, method: &str, organiser: &str, attendee: &str) -> String {
    let uri = |address: &str| format!("mailto:{}", address.replace(char::is_control, ""));
    let mut attendee = Property::new("ATTENDEE", uri(attendee));
    attendee.add_parameter("ROLE", "REQ-PARTICIPANT").add_parameter("RSVP", "FALSE");
    let mut event = entry.event();
    // A cancellation for one person has no status: that would be about the whole event (3.2.5).
    if method == "CANCEL" && entry.status != EventStatus::Cancelled {
        event.remove_status();
    }
    event.add_property("ORGANIZER", uri(organiser)).append_multi_property(attendee);
    let mut calendar = with_method(method);
    calendar.push(event);
    calendar.to_string()
}

/// Writes a calendar to which programs subscribe.
pub(super) fn calendar(name: &str, entries: &[Entry]) -> String {
    let mut calendar = with_method("PUBLISH");
    calendar.name(&name.replace(char::is_control, " ")).ttl(&REFRESH);
    calendar.extend::<_, Event>(entries.iter().map(Entry::event));
    let text = calendar.to_string();
    match text.rsplit_once("END:VCALENDAR").filter(|_| entries.is_empty()) {
        Some((before, after)) => format!("{before}{EMPTY}{after}"),
        None => text,
    }
}
