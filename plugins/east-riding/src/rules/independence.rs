//! ERY-CHAIR-02: the chair does not work for the council and did not in the clause's `window` before the appointment. For
//! an independent member this applies only to the service for children.
//!
//! Passes, with twelve months: appointed on 1 September 2025; the work for the council ended on 31 August 2024.
//! Fails: it ended on 1 September 2024, the first day of the twelve months; or it continues.

use chrono::NaiveDate;
use permanence_core::FactName;
use permanence_core::calendar::Offset;
use permanence_core::facts::FactValue;
use permanence_plugin::answering::flag;
use permanence_plugin::reading::period;
use permanence_plugin::{ClauseAnswer, CodedError, Context, Rule};

use crate::people::same;

const COUNCIL: &str = "council";
const SERVICE: &str = "children_families_and_schools_service";

/// An appointment, with the person's work at the time or before it.
struct Appointment<'a> {
    post: &'a str,
    appointed_on: Option<NaiveDate>,
    employer: Option<&'a str>,
    started_on: Option<NaiveDate>,
    ended: Ended,
}

/// What is known about the end of that work.
#[derive(Clone, Copy)]
enum Ended {
    On(NaiveDate),
    GoesOn,
    NotKnown,
}

pub(crate) fn answer(context: &Context<'_>, rule: &Rule) -> Result<ClauseAnswer, CodedError> {
    let window = period(context, rule, "window")?;
    let mut answer = ClauseAnswer::default();
    let facts = context.facts();
    let one = appointment(|name| facts.get(name));
    let several = facts.list("appointments").iter();
    let all = several.map(|entry| with_declaration(context, entry)).chain([one]);
    let mut failing: Vec<Appointment<'_>> =
        all.filter(|it| fails(it, window, context.as_of())).collect();
    // Report an appointment that certainly fails before one that may fail.
    failing.sort_by_key(|it| matches!(it.ended, Ended::NotKnown));
    if let Some(first) = failing.first()
        && let Some(mut finding) = flag(context, rule, "independence_condition_not_met")
    {
        if let Some(start) = window_start(first, window) {
            finding.evidence.insert("windowStartsOn".into(), start.to_string().into());
        }
        if matches!(first.ended, Ended::NotKnown)
            && let Ok(name) = FactName::new("employment_ended_on")
        {
            context.unsettled(&mut finding, &[name]);
        }
        answer.findings.push(finding);
    }
    Ok(answer)
}

/// An appointment with the latest declaration of that person, in which work without a last day goes on.
fn with_declaration<'a>(context: &Context<'a>, entry: &'a FactValue) -> Appointment<'a> {
    let mut declarations = context.facts().list("employment_declaration_forms").iter();
    let declared = declarations.rfind(|declaration| same(declaration, entry));
    let mut found = appointment(|name| entry.member(name).or_else(|| declared?.member(name)));
    if declared.is_some() && matches!(found.ended, Ended::NotKnown) {
        found.ended = Ended::GoesOn;
    }
    found
}

fn appointment<'a>(of: impl Fn(&str) -> Option<&'a FactValue>) -> Appointment<'a> {
    let code = |name: &str| of(name).and_then(FactValue::as_code).map(|code| code.as_str());
    let date = |name: &str| of(name).and_then(FactValue::as_date);
    let by_council = of("employed_by_council") == Some(&FactValue::Boolean(true));
    Appointment {
        post: code("panel_role").or_else(|| code("role")).unwrap_or("chair"),
        appointed_on: date("appointed_on"),
        employer: code("employed_by").or(by_council.then_some(COUNCIL)),
        started_on: date("employment_started_on"),
        ended: match of("employment_ended_on") {
            Some(FactValue::Date(day)) => Ended::On(*day),
            Some(_) => Ended::GoesOn,
            None if by_council => Ended::GoesOn,
            None => Ended::NotKnown,
        },
    }
}

fn window_start(appointment: &Appointment<'_>, window: Offset) -> Option<NaiveDate> {
    window.from(appointment.appointed_on?)
}

fn fails(appointment: &Appointment<'_>, window: Offset, as_of: NaiveDate) -> bool {
    // The service for children is part of the council. For an independent member, only this service counts.
    let ruled_out = matches!(
        (appointment.post, appointment.employer),
        ("chair" | "panel_chair", None | Some(COUNCIL | SERVICE))
            | ("independent_member", None | Some(SERVICE))
    );
    let begun = appointment.started_on.is_none_or(|day| day <= as_of);
    if !ruled_out || !begun {
        return false;
    }
    match appointment.ended {
        Ended::On(day) => window_start(appointment, window).is_some_and(|start| day >= start),
        // A missing end date only means something if the work itself is recorded.
        Ended::GoesOn | Ended::NotKnown => appointment.employer.is_some(),
    }
}
