//! What a child's care episodes say about permanence: whether the care is long-term, and whether what a panel agreed has held.

use chrono::{Months, NaiveDate};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::child::Child;
use permanence_cases::facts::stated::Stated;
use permanence_core::care::{CodedValue as _, EndReason};
use permanence_core::code::camel;
use permanence_core::contract::code::is_favourable;
use permanence_core::contract::record::day;
use permanence_core::contract::{fact, long_term_care_after};
use permanence_core::option::PermanenceOption;
use permanence_core::rulebook::Policy;
use permanence_core::{FactValue, Facts};
use serde_json::{Value, json};

use super::records::Placement;

/// Placements that are recorded as long-term foster care in the statutory return.
const LONG_TERM_FOSTERING: [&str; 2] = ["U1", "U4"];

/// The first letter of the return's codes for foster care, and for a placement for adoption.
const FOSTER_CARE: char = 'U';
const FOR_ADOPTION: char = 'A';

/// The legal status of a child with a placement order.
const PLACEMENT_ORDER: &str = "E1";

const ADULT: Months = Months::new(18 * 12);

/// Whether a child in this placement is in long-term care on a day.
pub(super) fn is_long_term(
    policy: &Policy,
    facts: &Facts,
    current: &Placement,
    on: NaiveDate,
) -> bool {
    let since = facts.date(fact::BECAME_LOOKED_AFTER_ON);
    let long_from = since.and_then(|since| long_term_care_after(policy).from(since));
    LONG_TERM_FOSTERING.contains(&current.code.as_str()) || long_from.is_some_and(|day| day <= on)
}

/// The day of the last favourable decision whose arrangement goes on. Without one: whether adoption is decided, which is
/// not the work of these panels.
pub(super) fn permanence_decision(
    policy: &Policy,
    child: &Child,
    placements: &[Placement],
    until: NaiveDate,
) -> Value {
    let decisions = child.stated.iter().filter_map(|record| match record {
        Stated::Decision(decision) => Some(decision),
        _ => None,
    });
    let days = decisions
        .filter(|decision| is_favourable(policy.dictionary(), &decision.outcome))
        .map(|decision| decision.decided_on);
    let last = days.filter(|on| *on <= until && ended_on(child, placements, *on).is_none()).max();
    let begun = episodes(child).filter(|it| it.started_on.is_some_and(|start| start <= until));
    let for_adoption = begun.max_by_key(|it| it.started_on).is_some_and(|episode| {
        said(episode, "legalStatus") == PLACEMENT_ORDER
            || said(episode, "placement").starts_with(FOR_ADOPTION)
    });
    last.map_or(Value::Bool(for_adoption), |on| json!(on))
}

/// The child's `panel_decisions`, each with the end of its arrangement and whether it was made outside panel.
pub(super) fn decisions(child: &Child, facts: &Facts, placements: &[Placement]) -> Vec<Value> {
    let complete = |decision: &FactValue| {
        let mut entry = decision.to_json();
        let decided_on = entry.get(camel(fact::DECIDED_ON)).and_then(day);
        let ended = decided_on.and_then(|on| ended_on(child, placements, on));
        let is_outside = decision.member(fact::FORUM).is_none();
        if let Value::Object(members) = &mut entry {
            if let Some(on) = ended {
                members.entry(camel(fact::ENDED_ON)).or_insert(json!(on));
            }
            if is_outside {
                members.entry(camel(fact::DECIDED_OUTSIDE_PANEL)).or_insert(json!(true));
            }
        }
        entry
    };
    facts.list(fact::PANEL_DECISIONS).iter().map(complete).collect()
}

/// The day on which the child left the home that was agreed on a day: the foster home of that day, or the first one after it.
///
/// A child whose care ends by an order or by coming of age stays in that home, until a new placement begins.
fn ended_on(child: &Child, placements: &[Placement], agreed_on: NaiveDate) -> Option<NaiveDate> {
    let next_after = |day: NaiveDate| {
        placements.iter().map(|placement| placement.started_on).find(|start| *start > day)
    };
    let then = placements.iter().rfind(|placement| placement.started_on <= agreed_on);
    let Some(then) = then.filter(|it| it.ended_on.is_none_or(|end| end >= agreed_on)) else {
        return next_after(agreed_on);
    };
    let mut onwards = placements.iter().filter(|it| it.started_on >= then.started_on);
    let home = onwards.find(|it| it.code.starts_with(FOSTER_CARE)).unwrap_or(then);
    let left = home.ended_on.filter(|end| !stays(child, *end));
    left.or_else(|| next_after(home.started_on))
}

/// Whether the care that ended on a day left the child in the same home.
fn stays(child: &Child, ended_on: NaiveDate) -> bool {
    let of_age =
        child.case.date_of_birth.and_then(|born| born.checked_add_months(ADULT)?.pred_opt());
    let by_order = |episode: &CareEvent| {
        let reason = EndReason::ALL.iter().find(|it| it.code() == said(episode, "end"));
        episode.ended_on == Some(ended_on)
            && reason.is_some_and(|reason| PermanenceOption::ordered_at(*reason).is_some())
    };
    of_age.is_some_and(|day| day <= ended_on) || episodes(child).any(by_order)
}

fn episodes(child: &Child) -> impl Iterator<Item = &CareEvent> {
    child.events.iter().filter(|event| event.kind == "episode" && event.withdrawn_on.is_none())
}

fn said<'a>(episode: &'a CareEvent, name: &str) -> &'a str {
    episode.details.get(name).and_then(Value::as_str).unwrap_or_default()
}
