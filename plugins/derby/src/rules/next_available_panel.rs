//! DER-BOOKING-03: a deferred case goes to the next sitting with a free slot in its session.
//!
//! Example: deferred on 29 October 2025: to 26 November, or to 31 December if November is full.
//! A sitting has a free slot unless it is listed as full, or as many cases are booked as the given capacity allows.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::facts::FactValue;
use permanence_plugin::answering::{give, json_day};
use permanence_plugin::reading::{day, integer, member_day};
use permanence_plugin::{ClauseAnswer, Context};

/// Facts that may contain the date of the deferral, the most specific first.
const DEFERRED: [&str; 4] = ["deferred_on", "panel_date", "presented_at_panel_on", "decided_on"];

pub(crate) fn answer(context: &Context<'_>) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let deferred = DEFERRED.into_iter().find_map(|name| day(context, name));
    let target =
        context.panel().zip(deferred.and_then(|on| on.succ_opt())).and_then(|(panel, from)| {
            context.first_sitting(panel, from, |sitting| has_room(context, sitting))
        });
    give(&mut answer, "target_panel_on", json_day(target));
    answer
}

fn has_room(context: &Context<'_>, sitting: NaiveDate) -> bool {
    let facts = context.facts();
    let full = facts.list("full_sittings").iter();
    if full.filter_map(FactValue::as_date).any(|day| day == sitting) {
        return false;
    }
    let session = session_of(context, |name| facts.code(name));
    if free(context, sitting, session).is_some_and(|free| free <= 0) {
        return false;
    }
    let Some(capacity) = capacity(context, session) else {
        return true;
    };
    let booked = at_sitting(facts.list("bookings"), sitting)
        .map(|entry| session_of(context, |name| entry.member(name)?.as_code()))
        .filter(|theirs| may_be_same(*theirs, session))
        .count();
    i64::try_from(booked).is_ok_and(|booked| booked < capacity)
}

/// The recorded number of free slots of a sitting; if recorded by session, that of the session.
fn free(context: &Context<'_>, sitting: NaiveDate, session: Option<&Code>) -> Option<i64> {
    let number = |entry: &FactValue| entry.member("free_slots").and_then(integer);
    at_sitting(context.facts().list("free_slots"), sitting)
        .filter(|entry| may_be_same(entry.member("session").and_then(FactValue::as_code), session))
        .filter_map(number)
        .reduce(|all, more| all + more)
}

fn at_sitting(entries: &[FactValue], sitting: NaiveDate) -> impl Iterator<Item = &FactValue> {
    entries.iter().filter(move |entry| member_day(entry, &["panel_date"]) == Some(sitting))
}

/// Whether two sessions are the same, or one of them is unknown.
fn may_be_same(one: Option<&Code>, other: Option<&Code>) -> bool {
    one.is_none() || other.is_none() || one == other
}

/// The number of cases that a session can hear: one number for all sessions, or one for each.
fn capacity(context: &Context<'_>, session: Option<&Code>) -> Option<i64> {
    match context.facts().get("slot_capacity")? {
        FactValue::Integer(number) => Some(*number),
        each => integer(each.member(session?.as_str())?),
    }
}

/// The given session, else the only one for this request type and service.
fn session_of<'a>(
    context: &Context<'a>,
    code: impl Fn(&str) -> Option<&'a Code>,
) -> Option<&'a Code> {
    let (request_type, service) = (code("request_type"), code("service"));
    code("session").or_else(|| match context.panel()?.sessions_for(request_type, service)[..] {
        [session] => Some(&session.code),
        _ => None,
    })
}
