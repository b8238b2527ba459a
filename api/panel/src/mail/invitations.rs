//! Works out which calendar invitations, updates and cancellations to send.
//! For each person and sitting, it compares when they are expected now with the last invitation that they were sent.
//!
//! The calendar entry and the person's list of agenda items are tracked separately, because a change to either can need its own message.

use chrono::{Days, NaiveDate, NaiveTime};
use itertools::Itertools as _;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_core::panel::Hours;
use permanence_core::rulebook::PostKind;
use permanence_service::{CouncilContext, JOBS_ACTOR};
use permanence_store::ids::BookingId;
use serde::{Deserialize, Serialize};

use super::news::{BOOKING_EMAIL, INVITE_TO_PANEL, News, PAPERS_REMINDER, Topic, roles_of};
use super::recipients::{Recipient, RoleContext};
use super::sent::SentLog;
use super::state::{MailState, SittingDay};
use super::{Invitation, Sender, text};
use crate::bookings::record::{Booking, BookingStatus};
use crate::calendars::entries::of_sitting;
use crate::calendars::entry::{Entry, invitation};
use crate::tasks::record::{FollowUpKind, Task, TaskState};

/// Members are invited this long before a sitting, so that a year's sittings do not arrive at once.
const NOTICE_FOR_MEMBERS: Days = Days::new(28);

/// A task to invite people to panel applies only to bookings that are made within this time of its occasion.
const INVITED_FOR: Days = Days::new(60);

const ENTRY: &str = "invitation:";

/// When and where a person is expected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct ExpectedAttendance {
    pub(super) day: NaiveDate,
    pub(super) starts: Option<NaiveTime>,
    pub(super) ends: Option<NaiveTime>,
    pub(super) place: Option<String>,
    /// The bookings for which the person attends.
    bookings: Vec<BookingId>,
}

impl ExpectedAttendance {
    fn has_entry_of(&self, other: &Self) -> bool {
        (self.day, self.starts, self.ends, &self.place)
            == (other.day, other.starts, other.ends, &other.place)
    }
}

/// One version of a person's calendar entry, or of the list of their items.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct InvitationVersion {
    pub(super) sequence: i64,
    pub(super) seat: ExpectedAttendance,
    pub(super) cancelled: bool,
}

/// The two keys under which a sitting's news is remembered: one for a person's calendar entry, and one for their items.
pub(super) fn abouts(day: &SittingDay) -> [String; 2] {
    [ENTRY, "items:"].map(|name| format!("{name}{}", day.sitting.id))
}

pub(super) fn changes_entry(news: &News<'_>) -> bool {
    news.about.starts_with(ENTRY)
}

/// The invitations, updates and cancellations that are due, and the news about each person's items.
pub(super) fn changes<'a>(state: &'a MailState<'_>, memory: &SentLog) -> Vec<News<'a>> {
    let mut all = Vec::new();
    for day in state.upcoming() {
        let ([entry, items], members, guests) =
            (abouts(day), state.members(day), guests(state, day));
        let from = day.sitting.held_on.checked_sub_days(NOTICE_FOR_MEMBERS);
        for to in &state.people {
            let last = |about: &str| to.id.and_then(|id| memory.last_offer(about, id));
            let sent = last(&entry).filter(|last| !last.cancelled).map(|last| &last.seat);
            // Earlier releases stored the list of items only with the calendar entry.
            let known = last(&items).or(last(&entry)).filter(|last| !last.cancelled);
            let before = known.map(|last| last.seat.bookings.clone()).unwrap_or_default();
            let is_member =
                members.contains(&to) && (last(&entry).is_some() || from <= Some(state.today));
            let own = guests.iter().filter(|it| it.to == to);
            let own = own.filter(|it| it.is_due || before.contains(&it.booking.id));
            let own: Vec<&Booking> = own.map(|guest| guest.booking).collect();
            let is_expected = day.takes_place() && (is_member || !own.is_empty());
            let wanted = is_expected.then(|| seat(day, &own, is_member));
            let Some(seat) = wanted.as_ref().or(last(&entry).map(|last| &last.seat)) else {
                continue;
            };
            // If the person's address has changed, the invitation is sent again.
            let sent = sent.filter(|_| !is_expected || !memory.went_elsewhere(&entry, to));
            let news = |about: &str, topic: Topic, seat: ExpectedAttendance| {
                let next = last(about).map_or(0, |last| last.sequence + 1);
                let sequence = next.max(day.sitting.version);
                let mut news = News::new(to, about, topic, Some(day));
                news.offer = Some(InvitationVersion { sequence, seat, cancelled: !is_expected });
                news
            };
            let change = entry_topic(state, day, to, &before, sent, wanted.as_ref());
            let mut topics = item_topics(state, day, to, &before, &own);
            if topics.is_empty() {
                // With no news about the items, their list is stored with the message about the calendar entry.
                topics.extend(change.clone());
            }
            all.extend(topics.into_iter().map(|topic| news(&items, topic, seat.clone())));
            let seat = ExpectedAttendance { bookings: before, ..seat.clone() };
            all.extend(change.map(|topic| news(&entry, topic, seat)));
        }
    }
    all
}

/// A person who is expected for one item.
struct Guest<'a> {
    to: &'a Recipient,
    booking: &'a Booking,
    /// Whether an invitation is due, if the person has not had one yet.
    is_due: bool,
}

/// Whether the policy says who is invited for a case, and on which day.
fn is_prescribed(state: &MailState<'_>) -> bool {
    state.prescribes(BOOKING_EMAIL) || state.prescribes(PAPERS_REMINDER)
}

/// The posts that attend for each item, unless the policy has its own notices.
pub(super) fn invited_posts<'a>(state: &MailState<'a>, day: &SittingDay) -> Vec<&'a str> {
    let posts = state.policy.panel(Some(day.sitting.panel.as_str())).map(|panel| &panel.members);
    let invited = posts.into_iter().flatten().filter(|post| post.part == PostKind::Invited);
    let all = invited.map(|post| post.role.as_str()).chain([SOCIAL_WORKER]).unique();
    if is_prescribed(state) { Vec::new() } else { all.collect() }
}

/// The holders of a post to invite for a child: the people whom the case names, or else the post's only holder.
pub(super) fn invited<'a>(
    state: &'a MailState<'_>,
    role: &str,
    place: RoleContext<'_>,
) -> Vec<&'a Recipient> {
    let people = state.in_role(role, place);
    let is_known = people.len() == 1 || role == TEAM_MANAGER || state.names(place, role);
    if is_known { people } else { Vec::new() }
}

fn guests<'a>(state: &'a MailState<'_>, day: &'a SittingDay) -> Vec<Guest<'a>> {
    let (usual, mut all) = (invited_posts(state, day), Vec::new());
    let is_heard = |it: &&Booking| it.is_listed() || it.status == BookingStatus::Decided;
    for booking in day.bookings.iter().filter(is_heard) {
        let people =
            usual.iter().flat_map(|role| invited(state, role, RoleContext::of(day, booking)));
        all.extend(people.map(|to| Guest { to, booking, is_due: true }));
        let mut roles: Vec<(&str, bool)> = Vec::new();
        for one in state.file.tasks(booking.case_id) {
            if let Some(is_due) = invites(one, day, booking) {
                roles.extend(roles_of(one).into_iter().map(|role| (role, is_due)));
            }
        }
        for (role, is_due) in roles {
            let people = state.in_role(role, RoleContext::of(day, booking));
            all.extend(people.into_iter().map(|to| Guest { to, booking, is_due }));
        }
        let named = state.attending(day, |entry| entry.booking_id == Some(booking.id));
        let named = named.into_iter().filter(|to| state.may_know(to, Some(booking.case_id)));
        all.extend(named.map(|to| Guest { to, booking, is_due: true }));
    }
    all
}

/// Whether a task invites people to this item. `None` if it does not; `Some(false)` if it did, and no new invitation is due.
fn invites(task: &Task, day: &SittingDay, booking: &Booking) -> Option<bool> {
    if task.kind == FollowUpKind::Action && task.code == *INVITE_TO_PANEL {
        let details = &task.details;
        let is_about_it = details.occasion_on?.checked_add_days(INVITED_FOR)? >= booking.booked_on;
        return (is_about_it && details.cancelled_by.is_none()).then_some(true);
    }
    let is_invitation = task.kind == FollowUpKind::Notice
        && [BOOKING_EMAIL, PAPERS_REMINDER].contains(&task.code.as_str())
        && (task.booking_id, task.sitting_id) == (Some(booking.id), Some(day.sitting.id));
    is_invitation.then(|| match task.status {
        TaskState::Open => true,
        // What a user has sent is not repeated, unless the date has changed.
        TaskState::Completed => {
            task.completed_by.as_deref() == Some(JOBS_ACTOR) || day.sitting.moved_from.is_some()
        }
        TaskState::Cancelled => false,
    })
}

/// A member is expected for the whole sitting, and others for the slots of their items.
fn seat(day: &SittingDay, own: &[&Booking], is_member: bool) -> ExpectedAttendance {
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
    let bookings: Vec<BookingId> = own.iter().map(|booking| booking.id).sorted().dedup().collect();
    ExpectedAttendance {
        day: sitting.held_on,
        starts,
        ends,
        place: sitting.location.clone(),
        bookings,
    }
}

/// Why a person's calendar entry changes, if it does.
fn entry_topic(
    state: &MailState<'_>,
    day: &SittingDay,
    to: &Recipient,
    before: &[BookingId],
    sent: Option<&ExpectedAttendance>,
    wanted: Option<&ExpectedAttendance>,
) -> Option<Topic> {
    let is_hidden =
        |id: &BookingId| !state.may_know(to, day.booking(Some(*id)).map(|it| it.case_id));
    Some(match (sent, wanted) {
        (Some(_), None) if !day.takes_place() => Topic::Cancelled,
        (Some(_), None) if before.iter().any(is_hidden) => Topic::Withdrawn,
        (Some(_), None) => Topic::NotExpected,
        (None, Some(new)) if new.bookings.is_empty() => Topic::SittingToAttend,
        (None, Some(_)) => new_item(state),
        (Some(old), Some(new)) if old.day != new.day => Topic::MovedFrom(old.day),
        (Some(old), Some(new)) if !old.has_entry_of(new) => Topic::Changed,
        _ => return None,
    })
}

/// The topic for a person's new item. If the policy only sends a reminder, the message does not ask them to attend.
fn new_item(state: &MailState<'_>) -> Topic {
    let only_reminds = is_prescribed(state) && !state.prescribes(BOOKING_EMAIL);
    if only_reminds { Topic::CaseListed } else { Topic::CaseToAttend }
}

/// Which items a person has gained or lost.
fn item_topics(
    state: &MailState<'_>,
    day: &SittingDay,
    to: &Recipient,
    before: &[BookingId],
    after: &[&Booking],
) -> Vec<Topic> {
    let mut topics = Vec::new();
    if !day.takes_place() {
        return topics;
    }
    if after.iter().any(|it| !before.contains(&it.id)) {
        topics.push(new_item(state));
    }
    for id in before.iter().filter(|id| after.iter().all(|it| it.id != **id)) {
        topics.extend(match day.booking(Some(*id)) {
            Some(it) if it.is_listed() || !state.may_know(to, Some(it.case_id)) => None,
            Some(it) if it.status == BookingStatus::RemovedFromList => Some(Topic::Removed(it.id)),
            _ => Some(Topic::TakenOff),
        });
    }
    topics
}

/// The calendar part of a message, if its news changes an entry.
pub(super) fn write(
    context: &CouncilContext,
    sender: &Sender,
    group: &[News<'_>],
    attendee: &str,
) -> Option<Invitation> {
    let news = group.iter().find(|one| changes_entry(one))?;
    let (day, offer) = news.day.zip(news.offer.as_ref())?;
    let method = if offer.cancelled { "CANCEL" } else { "REQUEST" };
    let entry = Entry {
        sequence: offer.sequence,
        changed_at: context.services.now(),
        note: Some(text::link(context, sender, &format!("sittings/{}", day.sitting.id))),
        place: offer.seat.place.clone(),
        day: offer.seat.day,
        starts: offer.seat.starts,
        ends: offer.seat.ends,
        ..of_sitting(context, &day.sitting)
    };
    let text = invitation(&entry, method, &sender.address, attendee);
    Some(Invitation { method, title: entry.summary(), text })
}
