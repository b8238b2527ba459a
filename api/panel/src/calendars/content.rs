//! The entries of a calendar, in iCalendar format (RFC 5545). They name no child: a calendar is copied to phones and shared.

use std::collections::{BTreeSet, HashMap};

use chrono::{DateTime, Days, Months, NaiveDate, NaiveTime, TimeDelta, Utc};
use icalendar::{Calendar, Class, Component as _, Event, EventLike as _, EventStatus, Property};
use permanence_cases::store_list::case_list_by_ids;
use permanence_core::calendar::london;
use permanence_core::contract::NamedDay;
use permanence_core::{Code, CouncilCode};
use permanence_service::access::hidden_cases;
use permanence_service::codes::{label, words};
use permanence_service::pages::cases_of;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, PersonId, SittingId};
use permanence_store::{CaseScope, Conn, StoreError};

use super::record::CalendarOf;
use crate::bookings::record::{Booking, BookingFilter, BookingStatus};
use crate::bookings::store::booking_list;
use crate::follow_ups::record::{FollowUp, FollowUpFilter, FollowUpStanding, TASKS};
use crate::follow_ups::store::follow_up_list;
use crate::members::record::{MemberFilter, PanelMember};
use crate::members::store::panel_member_list;
use crate::people::record::Person;
use crate::people::store::person_get;
use crate::sittings::record::{Sitting, SittingFilter, SittingPage, SittingStatus};
use crate::sittings::store::{sitting_get, sitting_list};

/// Maximum number of entries of each kind.
const MAX_ENTRIES: i64 = 1_000;

/// How often programs should read the calendar again.
const REFRESH: TimeDelta = TimeDelta::hours(1);

/// Writes a calendar.
pub(super) async fn write(
    context: &CouncilContext,
    of: &CalendarOf,
) -> Result<String, ServiceError> {
    let council = &context.council.policy().council.name;
    let (name, events) = match of {
        CalendarOf::Panel(panel) => {
            let sittings = sittings(context, Some(panel.clone())).await?;
            let events =
                sittings.iter().flat_map(|sitting| with_deadlines(context, sitting)).collect();
            (text(context, panel), events)
        }
        CalendarOf::Person(id) => of_person(context, *id).await?,
    };
    let mut calendar = Calendar::empty();
    calendar
        .append_property(Property::new("VERSION", "2.0"))
        .append_property(Property::new("PRODID", "-//permanence//calendar//EN"))
        .append_property(Property::new("CALSCALE", "GREGORIAN"))
        .append_property(Property::new("METHOD", "PUBLISH"))
        .name(&format!("{name}, {council}").replace(char::is_control, " "))
        .ttl(&REFRESH);
    calendar.extend::<_, Event>(events);
    Ok(calendar.to_string())
}

/// The label of a code in the policy of today.
fn text(context: &CouncilContext, code: &Code) -> String {
    match context.policy(context.services.today()) {
        Ok(policy) => label(policy, code.as_str()),
        Err(_) => code.to_string(),
    }
}

/// Sittings from one year ago on, also cancelled ones, so that programs remove them.
async fn sittings(
    context: &CouncilContext,
    panel: Option<Code>,
) -> Result<Vec<Sitting>, ServiceError> {
    let from = context.services.today().checked_sub_months(Months::new(12));
    let filter = SittingFilter { from, panel, ..SittingFilter::default() };
    let work = context.work();
    work.list(async move |conn, caller| {
        let page = SittingPage { descending: false, after: None, limit: MAX_ENTRIES };
        sitting_list(conn, &caller.council, &filter, page).await
    })
    .await
}

/// An entry with the members that every entry has.
fn entry(id: impl std::fmt::Display, version: i64, changed: DateTime<Utc>, summary: &str) -> Event {
    let mut event = Event::new();
    event
        .uid(&format!("{id}@permanence"))
        .sequence(u32::try_from(version).unwrap_or(u32::MAX))
        .timestamp(changed)
        .last_modified(changed)
        .class(Class::Confidential)
        .status(EventStatus::Confirmed)
        .summary(&escapable(summary));
    event
}

/// A text without control characters other than the line feed, which is the only one that the format can escape.
fn escapable(text: &str) -> String {
    text.replace("\r\n", "\n").replace(|one: char| one.is_control() && one != '\n', " ")
}

fn on_day(event: &mut Event, day: NaiveDate) {
    event.starts(day);
    if let Some(next) = day.checked_add_days(Days::new(1)) {
        event.ends(next);
    }
}

/// Sets the time of an entry, or the whole day if it has none.
fn at(event: &mut Event, day: NaiveDate, starts: Option<NaiveTime>, ends: Option<NaiveTime>) {
    let moment = |time: NaiveTime| london::moment(day.and_time(time)).to_utc();
    let Some(start) = starts.map(moment) else {
        return on_day(event, day);
    };
    event.starts(start);
    event.ends(ends.map(moment).filter(|end| *end > start).unwrap_or(start + TimeDelta::hours(1)));
}

fn of_sitting(context: &CouncilContext, sitting: &Sitting) -> Event {
    let name = text(context, &sitting.panel);
    let mut event = entry(sitting.id, sitting.version, sitting.updated_at, &name);
    at(&mut event, sitting.held_on, sitting.starts_at, sitting.ends_at);
    if let Some(location) = &sitting.location {
        event.location(&escapable(location));
    }
    if !takes_place(sitting) {
        event.status(EventStatus::Cancelled);
    }
    event
}

fn takes_place(sitting: &Sitting) -> bool {
    matches!(sitting.status, SittingStatus::Scheduled | SittingStatus::Held)
}

/// A sitting and its deadlines, such as that for papers.
fn with_deadlines(context: &CouncilContext, sitting: &Sitting) -> Vec<Event> {
    let named = sitting.deadlines.get("dates").cloned().unwrap_or_default();
    let days: Vec<NamedDay> = serde_json::from_value(named).unwrap_or_default();
    let panel = text(context, &sitting.panel);
    let mut events = vec![of_sitting(context, sitting)];
    for day in days {
        let summary =
            format!("{} ({panel}, {})", title(&day.name), sitting.held_on.format("%-d %B"));
        let id = format!("{}-{}-{}", sitting.id, day.name, day.clauses.len());
        let mut event = entry(id, sitting.version, sitting.updated_at, &summary);
        on_day(&mut event, day.on);
        if !takes_place(sitting) {
            event.status(EventStatus::Cancelled);
        }
        events.push(event);
    }
    events
}

/// The name of a date for people: `paperworkDueOn` as `Paperwork due`.
fn title(name: &str) -> String {
    words(name.strip_suffix("On").or(name.strip_suffix("At")).unwrap_or(name))
}

/// What a person has to know of: sittings of their panels, bookings of their cases, and their tasks.
async fn of_person(
    context: &CouncilContext,
    id: PersonId,
) -> Result<(String, Vec<Event>), ServiceError> {
    let (council, today) = (&context.caller.council, context.services.today());
    let read = async |conn: &mut Conn| person_get(conn, council, id).await;
    let found = context.services.store.read::<_, StoreError, _>(read).await?;
    let person = found.filter(|person| !person.has_left(today)).ok_or(ServiceError::NotFound)?;
    let reference = person.reference.clone().unwrap_or_default();
    // The creator of the calendar knows its address, so it has only what both may see.
    let mut hidden = hidden_cases(&context.services, council, &reference).await?;
    hidden.extend(hidden_cases(&context.services, council, &context.caller.actor.id).await?);
    let scope = CaseScope { all: true, hidden, ..CaseScope::default() };
    let (work, of) = (context.work(), person.clone());
    let (terms, bookings, places, tasks) = work
        .list(async move |conn, caller| gather(conn, &caller.council, &of, &scope, today).await)
        .await?;
    let mut events: Vec<Event> = Vec::new();
    for sitting in sittings(context, None).await? {
        let sits = |term: &PanelMember| {
            let in_office = term.from_on <= sitting.held_on
                && term.to_on.is_none_or(|until| until >= sitting.held_on);
            term.panel == sitting.panel && in_office
        };
        if terms.iter().any(sits) {
            events.push(of_sitting(context, &sitting));
        }
    }
    for booking in &bookings {
        if let Some(sitting) = places.get(&booking.sitting_id) {
            let summary = format!("{}: one of your cases", text(context, &sitting.panel));
            let mut event = entry(booking.id, booking.version, booking.updated_at, &summary);
            at(&mut event, sitting.held_on, booking.slot_starts_at, booking.slot_ends_at);
            events.push(event);
        }
    }
    events.extend(of_tasks(context, &person, &tasks).await?);
    Ok((person.name, events))
}

/// The entries for a person's tasks. Without a token their roles are not known, and so the only cases certainly in their scope
/// are those whose social worker they are. Tasks on other cases share one entry a day, which says nothing about them.
async fn of_tasks(
    context: &CouncilContext,
    person: &Person,
    tasks: &[FollowUp],
) -> Result<Vec<Event>, ServiceError> {
    let ids =
        cases_of(tasks.iter().filter(|task| task.due_on.is_some()).filter_map(|task| task.case_id));
    let work = context.work();
    let mut cases = work
        .list(async move |conn, caller| case_list_by_ids(conn, &caller.council, &ids).await)
        .await?;
    cases.retain(|case| case.social_worker.is_some() && case.social_worker == person.reference);
    let own: BTreeSet<CaseId> = cases.iter().map(|case| case.id).collect();
    context.services.record_read(&context.caller, own.iter().copied())?;
    let mut events = Vec::new();
    let mut others: BTreeSet<NaiveDate> = BTreeSet::new();
    for task in tasks {
        let Some(due_on) = task.due_on else { continue };
        if task.case_id.is_none_or(|id| own.contains(&id)) {
            let summary = format!("Due: {}", text(context, &task.code));
            let mut event = entry(task.id, task.version, task.updated_at, &summary);
            on_day(&mut event, due_on);
            events.push(event);
        } else {
            others.insert(due_on);
        }
    }
    for day in others {
        let id = format!("{}-{day}", person.id);
        let mut event = entry(id, 1, person.created_at, "Due: see your tasks");
        on_day(&mut event, day);
        events.push(event);
    }
    Ok(events)
}

type Gathered = (Vec<PanelMember>, Vec<Booking>, HashMap<SittingId, Sitting>, Vec<FollowUp>);

async fn gather(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &Person,
    scope: &CaseScope,
    today: NaiveDate,
) -> Result<Gathered, StoreError> {
    let mut terms = Vec::new();
    let mut bookings = Vec::new();
    let mut places = HashMap::new();
    if let Some(reference) = &person.reference {
        terms =
            panel_member_list(conn, council, &MemberFilter::default(), None, MAX_ENTRIES).await?;
        terms.retain(|term| term.person_ref.as_ref() == Some(reference));
        let own = CaseScope {
            worker: Some(reference.clone()),
            hidden: scope.hidden.clone(),
            ..CaseScope::default()
        };
        let listed =
            BookingFilter { status: vec![BookingStatus::Listed], ..BookingFilter::default() };
        bookings = booking_list(conn, council, &own, &listed, None, MAX_ENTRIES).await?;
        for booking in &bookings {
            if !places.contains_key(&booking.sitting_id)
                && let Some(sitting) = sitting_get(conn, council, booking.sitting_id).await?
            {
                places.insert(sitting.id, sitting);
            }
        }
    }
    let filter = FollowUpFilter {
        assignee: Some(person.id),
        status: vec![FollowUpStanding::Open],
        today,
        ..FollowUpFilter::default()
    };
    let mut tasks = Vec::new();
    for kind in TASKS {
        tasks.extend(
            follow_up_list(conn, council, scope, kind, &filter, (None, MAX_ENTRIES)).await?,
        );
    }
    Ok((terms, bookings, places, tasks))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_of_a_date_is_for_people() {
        assert_eq!(title("paperworkDueOn"), "Paperwork due");
        assert_eq!(title("minutesDueAt"), "Minutes due");
    }
}
