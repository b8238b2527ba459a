//! Keeps each person's calendar in step with a sitting: it compares where they are expected with what they were sent last.

use chrono::{Days, NaiveDate, NaiveTime};
use icalendar::EventStatus;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_core::panel::Hours;
use permanence_core::rulebook::Part;
use permanence_service::{CouncilContext, JOBS_ACTOR};
use permanence_store::ids::BookingId;
use serde::{Deserialize, Serialize};

use super::news::{BOOKING_EMAIL, INVITE_TO_PANEL, News, PAPERS_REMINDER, Topic, roles_of};
use super::recipients::{Place, Recipient};
use super::sent::Memory;
use super::state::{Day, State};
use super::{Invitation, Sender, text};
use crate::bookings::record::{Booking, BookingStatus};
use crate::calendars::entries::of_sitting;
use crate::calendars::entry::{Entry, invitation};
use crate::follow_ups::record::{FollowUp, FollowUpKind, FollowUpState};

/// Members are invited this long before a sitting, so that a year's sittings do not arrive at once.
const NOTICE_FOR_MEMBERS: Days = Days::new(28);

/// An action to invite people is not about a sitting that is further from it than this.
const INVITED_FOR: Days = Days::new(60);

/// When and where a person is expected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Seat {
    pub(super) day: NaiveDate,
    pub(super) starts: Option<NaiveTime>,
    pub(super) ends: Option<NaiveTime>,
    pub(super) place: Option<String>,
    /// Their own items.
    bookings: Vec<BookingId>,
}

/// One version of a person's calendar entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Offer {
    pub(super) sequence: i64,
    pub(super) seat: Seat,
    pub(super) cancelled: bool,
}

pub(super) fn about(day: &Day) -> String {
    format!("invitation:{}", day.sitting.id)
}

/// The invitations, updates and cancellations that are due.
pub(super) fn changes<'a>(state: &'a State<'_>, memory: &Memory) -> Vec<News<'a>> {
    let mut all = Vec::new();
    for day in state.upcoming() {
        let (about, members, guests) = (about(day), state.members(day), guests(state, day));
        let from = day.sitting.held_on.checked_sub_days(NOTICE_FOR_MEMBERS);
        for to in &state.records.people {
            let last = to.id.and_then(|id| memory.last_offer(&about, id));
            let sent = last.filter(|last| !last.cancelled).map(|last| &last.seat);
            let is_member = members.contains(&to) && (last.is_some() || from <= Some(state.today));
            let had = |id: &BookingId| sent.is_some_and(|seat| seat.bookings.contains(id));
            let own = guests.iter().filter(|it| it.to == to && (it.is_due || had(&it.booking.id)));
            let own: Vec<&Booking> = own.map(|guest| guest.booking).collect();
            let is_expected = day.takes_place() && (is_member || !own.is_empty());
            let wanted = is_expected.then(|| seat(day, &own, is_member));
            // A new address has not had the invitation.
            let sent =
                sent.filter(|_| wanted.as_ref() != sent || !memory.went_elsewhere(&about, to));
            let Some(seat) = wanted.as_ref().or(sent).filter(|_| wanted.as_ref() != sent) else {
                continue;
            };
            let offer = Offer {
                sequence: last.map_or(0, |last| last.sequence + 1).max(day.sitting.version),
                seat: seat.clone(),
                cancelled: !is_expected,
            };
            for topic in topics(state, (day, to), sent, wanted.as_ref()) {
                let mut news = News::new(to, &about, topic, Some(day));
                news.offer = Some(offer.clone());
                all.push(news);
            }
        }
    }
    all
}

/// A person who is expected for one item.
struct Guest<'a> {
    to: &'a Recipient,
    booking: &'a Booking,
    /// Whether they are to be invited if they have not been.
    is_due: bool,
}

/// Whether the policy says who is invited for a case, and on which day.
fn is_prescribed(state: &State<'_>) -> bool {
    state.prescribes(BOOKING_EMAIL) || state.prescribes(PAPERS_REMINDER)
}

fn guests<'a>(state: &'a State<'_>, day: &'a Day) -> Vec<Guest<'a>> {
    let sitting = &day.sitting;
    let mut usual: Vec<&str> = Vec::new();
    if !is_prescribed(state) {
        let posts = state.policy.panel(Some(sitting.panel.as_str())).map(|panel| &panel.members);
        let invited = posts.into_iter().flatten().filter(|post| post.part == Part::Invited);
        usual.extend(invited.map(|post| post.role.as_str()).chain([SOCIAL_WORKER]));
    }
    let mut all = Vec::new();
    let is_heard = |it: &&Booking| it.is_listed() || it.status == BookingStatus::Decided;
    for booking in day.bookings.iter().filter(is_heard) {
        // Of the other invited posts, only the case can say which holder has to do with the child.
        let is_of_case = |role: &&&str| {
            [SOCIAL_WORKER, TEAM_MANAGER].contains(role)
                || state.names(Place::of(day, booking), role)
        };
        let mut roles: Vec<(&str, bool)> =
            usual.iter().filter(is_of_case).map(|role| (*role, true)).collect();
        for one in state.records.follow_ups.iter().filter(|it| it.case_id == Some(booking.case_id))
        {
            if let Some(is_due) = invites(one, day, booking) {
                roles.extend(roles_of(one).into_iter().map(|role| (role, is_due)));
            }
        }
        for (role, is_due) in roles {
            let people = state.in_role(role, Place::of(day, booking));
            all.extend(people.into_iter().map(|to| Guest { to, booking, is_due }));
        }
        let named = state.attending(day, |entry| entry.booking_id == Some(booking.id));
        let named = named.into_iter().filter(|to| state.may_know(to, Some(booking.case_id)));
        all.extend(named.map(|to| Guest { to, booking, is_due: true }));
    }
    all
}

/// If a follow-up invites for this item: whether its people are to get a calendar entry that they do not have yet.
fn invites(one: &FollowUp, day: &Day, booking: &Booking) -> Option<bool> {
    if one.kind == FollowUpKind::Action && one.code == *INVITE_TO_PANEL {
        let details = one.details();
        let is_about_it = details.occasion_on?.checked_add_days(INVITED_FOR)? >= booking.booked_on;
        return (is_about_it && details.cancelled_by.is_none()).then_some(true);
    }
    let is_invitation = one.kind == FollowUpKind::Notice
        && [BOOKING_EMAIL, PAPERS_REMINDER].contains(&one.code.as_str())
        && (one.booking_id, one.sitting_id) == (Some(booking.id), Some(day.sitting.id));
    is_invitation.then(|| match one.status {
        FollowUpState::Open => true,
        // What a user has sent is not repeated, unless the date has changed.
        FollowUpState::Completed => {
            one.completed_by.as_deref() == Some(JOBS_ACTOR) || day.sitting.moved_from.is_some()
        }
        FollowUpState::Cancelled => false,
    })
}

/// A member is expected for the whole sitting, and others for the slots of their items.
fn seat(day: &Day, own: &[&Booking], is_member: bool) -> Seat {
    let sitting = &day.sitting;
    let slot = |booking: &&Booking| {
        let hours = Hours::of(sitting, sitting.session(booking.session.as_ref()));
        match booking.slot_starts_at {
            Some(start) => (Some(start), booking.slot_ends_at),
            None => (hours.first, hours.closes_at),
        }
    };
    let (starts, ends) = match is_member {
        true => (sitting.starts_at, sitting.ends_at),
        false => (
            own.iter().filter_map(|it| slot(it).0).min(),
            own.iter().filter_map(|it| slot(it).1).max(),
        ),
    };
    let mut bookings: Vec<BookingId> = own.iter().map(|booking| booking.id).collect();
    bookings.sort_unstable();
    bookings.dedup();
    Seat { day: sitting.held_on, starts, ends, place: sitting.location.clone(), bookings }
}

/// What has changed for a person. Without any topic there is no message.
fn topics(
    state: &State<'_>,
    (day, to): (&Day, &Recipient),
    sent: Option<&Seat>,
    wanted: Option<&Seat>,
) -> Vec<Topic> {
    if !day.takes_place() {
        return vec![Topic::Cancelled];
    }
    let items = |seat: Option<&Seat>| seat.map(|seat| seat.bookings.clone()).unwrap_or_default();
    let (before, after) = (items(sent), items(wanted));
    let mut topics = Vec::new();
    if after.iter().any(|id| !before.contains(id)) {
        // A reminder does not say that the social worker has to attend.
        let only_reminds = is_prescribed(state) && !state.prescribes(BOOKING_EMAIL);
        topics.push(if only_reminds { Topic::CaseListed } else { Topic::CaseToAttend });
    }
    for id in before.iter().filter(|id| !after.contains(id)) {
        topics.extend(match day.booking(Some(*id)) {
            Some(it) if it.is_listed() || !state.may_know(to, Some(it.case_id)) => None,
            Some(it) if it.status == BookingStatus::RemovedFromList => Some(Topic::Removed(it.id)),
            _ => Some(Topic::TakenOff),
        });
    }
    let is_hidden =
        |id: &BookingId| !state.may_know(to, day.booking(Some(*id)).map(|it| it.case_id));
    topics.extend(match (sent, wanted) {
        (Some(_), None) if before.iter().any(is_hidden) => Some(Topic::Withdrawn),
        (Some(_), None) => Some(Topic::NotExpected),
        (None, _) if after.is_empty() => Some(Topic::SittingToAttend),
        (Some(old), Some(new)) if old.day != new.day => Some(Topic::MovedFrom(old.day)),
        (Some(old), Some(new))
            if (old.starts, old.ends, &old.place) != (new.starts, new.ends, &new.place) =>
        {
            Some(Topic::Changed)
        }
        _ => None,
    });
    topics
}

/// The calendar part of a message, if its news changes an entry.
pub(super) fn write(
    context: &CouncilContext,
    sender: &Sender,
    group: &[News<'_>],
    attendee: &str,
) -> Option<Invitation> {
    let (day, offer) = group.iter().find_map(|one| one.day.zip(one.offer.as_ref()))?;
    let (method, status) = match offer.cancelled {
        true => ("CANCEL", EventStatus::Cancelled),
        false => ("REQUEST", EventStatus::Confirmed),
    };
    let entry = Entry {
        sequence: offer.sequence,
        changed_at: context.services.now(),
        note: Some(text::link(context, sender, &format!("sittings/{}", day.sitting.id))),
        place: offer.seat.place.clone(),
        day: offer.seat.day,
        starts: offer.seat.starts,
        ends: offer.seat.ends,
        status,
        ..of_sitting(context, &day.sitting)
    };
    Some(Invitation { method, text: invitation(&entry, method, &sender.address, attendee) })
}
