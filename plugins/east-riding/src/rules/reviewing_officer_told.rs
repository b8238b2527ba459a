//! ERY-ACTION-04: the reviewing officer is informed of each significant event and each setback.
//!
//! Passes: a setback on 12 August, informed on 12 August or later.
//! Fails: a setback on 12 August and no message; or a message on 11 August, which was about something else.

use chrono::NaiveDate;
use permanence_core::FactName;
use permanence_core::code::camel;
use permanence_core::evaluation::Certainty;
use permanence_core::facts::FactValue;
use permanence_plugin::answering::{flag, give};
use permanence_plugin::reading::member_day;
use permanence_plugin::{ClauseAnswer, Code, Context, Rule};
use serde_json::{Value, json};

use crate::reading::is_stored;

const INFORMED: &str = "independent_reviewing_officer_informed_on";

/// An event that is relevant to the plan.
struct Event<'a> {
    what: &'a str,
    on: Option<NaiveDate>,
    informed: Informed,
}

/// What is known about the date on which the reviewing officer was informed.
#[derive(Clone, Copy)]
enum Informed {
    On(NaiveDate),
    NotYet,
    NotKnown,
}

impl Informed {
    fn of(given: Option<&FactValue>) -> Self {
        match given {
            Some(value) => value.as_date().map_or(Self::NotYet, Self::On),
            None => Self::NotKnown,
        }
    }
}

pub(crate) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let all = events(context);
    // The message may be in a second record of the same event.
    let is_told = |event: &Event<'_>| {
        all.iter().any(|it| (it.what, it.on) == (event.what, event.on) && was_informed(context, it))
    };
    let uninformed: Vec<&Event<'_>> = all
        .iter()
        .filter(|event| event.on.is_none_or(|on| on <= context.as_of()) && !is_told(event))
        .collect();
    let listed: Vec<Value> = uninformed
        .iter()
        .map(|event| json!({ "event": event.what, "occurredOn": event.on }))
        .collect();
    give(&mut answer, "events", listed);
    if !uninformed.is_empty()
        && let Some(mut finding) = flag(context, rule, "independent_reviewing_officer_not_informed")
    {
        let known = |event: &&Event<'_>| !matches!(event.informed, Informed::NotKnown);
        if !uninformed.iter().any(known)
            && !is_stored(context)
            && let Ok(name) = FactName::new(INFORMED)
        {
            context.unsettled(&mut finding, &[name]);
        }
        let undated = |event: &&Event<'_>| {
            event.on.is_none()
                && matches!(event.informed, Informed::On(informed) if informed <= context.as_of())
        };
        if uninformed.iter().all(undated) {
            finding.certainty = Certainty::CannotBeKnown;
            finding.missing =
                uninformed.iter().map(|event| format!("{}On", camel(event.what))).collect();
        }
        finding.since = uninformed.iter().filter_map(|event| event.on).min();
        finding.ran_out_on = finding.since;
        answer.findings.push(finding);
    }
    answer
}

fn was_informed(context: &Context<'_>, event: &Event<'_>) -> bool {
    match event.informed {
        // If the date of the event is unknown, it is also unknown whether the message came after it.
        Informed::On(informed) => {
            informed <= context.as_of() && event.on.is_some_and(|on| informed >= on)
        }
        Informed::NotYet | Informed::NotKnown => false,
    }
}

fn events<'a>(context: &Context<'a>) -> Vec<Event<'a>> {
    let informed = Informed::of(context.facts().get(INFORMED));
    let listed = context.facts().list("events").iter();
    let mut events: Vec<Event<'a>> = listed.map(|event| listed_event(event, informed)).collect();
    for (what, fact) in [("significant_event", "significant_event_on"), ("setback", "setback_on")] {
        let given = context.facts().get(fact);
        if given.is_some_and(FactValue::is_yes) {
            let on = given.and_then(FactValue::as_date);
            events.push(Event { what, on, informed });
        }
    }
    // A date without a trigger is that of a significant event. This clause does not apply to other triggers.
    let on = context.facts().date("event_on");
    let what = match context.facts().code("trigger").map(Code::as_str) {
        Some("setback") => Some("setback"),
        Some("significant_event") => Some("significant_event"),
        Some(_) => None,
        None => on.map(|_| "significant_event"),
    };
    events.extend(what.map(|what| Event { what, on, informed }));
    events
}

/// An event of the list. If it has no date for the message of its own, that of the question applies.
fn listed_event(event: &FactValue, informed: Informed) -> Event<'_> {
    let what = event.member("event").and_then(FactValue::as_code);
    let what = what.map_or("significant_event", Code::as_str);
    let informed = event.member(INFORMED).map_or(informed, |own| Informed::of(Some(own)));
    Event { what, on: member_day(event, &["occurred_on"]), informed }
}
