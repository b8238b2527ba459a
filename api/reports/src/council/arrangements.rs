//! Derives the facts that a policy's reports need about permanence from a child's timeline:
//! whether the child is in long-term care, and whether the home that a panel agreed (the arrangement) has lasted.

use chrono::NaiveDate;
use permanence_cases::facts::sheet::Sheet;
use permanence_core::care::{Home, LegalStatus, PlacementGroup, TimeInCare, Timeline};
use permanence_core::code::camel;
use permanence_core::contract::code::is_favourable;
use permanence_core::contract::record::day;
use permanence_core::contract::{fact, long_term_care_after};
use permanence_core::facts::Dictionary;
use permanence_core::option::PermanenceOption;
use permanence_core::rulebook::{Policy, ProcessStep};
use permanence_core::{Code, Facts};
use serde_json::{Value, json};

/// Whether a child in this placement is in long-term care on a day.
pub(super) fn is_long_term(
    policy: &Policy,
    sheet: &Sheet<'_>,
    current: &Home,
    on: NaiveDate,
) -> bool {
    let since = sheet.day(fact::BECAME_LOOKED_AFTER_ON);
    let long_from = since.and_then(|since| long_term_care_after(policy).from(since));
    current.is_long_term || long_from.is_some_and(|day| day <= on)
}

/// The fact `permanence_decision`: the day of the last favourable decision whose arrangement continues.
/// Without one it is a boolean: whether adoption is decided, which these panels do not do, or the home was long-term before their decisions were recorded.
/// `facts` has the council's settings.
pub(super) fn permanence_decision(
    policy: &Policy,
    sheet: &Sheet<'_>,
    facts: &Facts,
    current: &Home,
) -> Value {
    let holds = |(on, decision): &(NaiveDate, Value)| {
        let outcome = decision.get(fact::OUTCOME).and_then(|it| Code::new(it.as_str()?).ok());
        outcome.is_some_and(|it| is_favourable(policy.dictionary(), &it))
            && ended_on(&sheet.timeline, *on).is_none()
    };
    let last = sheet.decisions().into_iter().filter(holds).map(|(on, _)| on).max();
    let status = sheet.timeline.in_care().and_then(|time| time.legal_statuses.last());
    let for_adoption = status.is_some_and(|it| it.status == LegalStatus::PlacementOrder)
        || current.group == Some(PlacementGroup::Adoptive);
    last.map_or(Value::Bool(for_adoption || was_long_term(sheet, facts, current)), |on| json!(on))
}

/// Whether the placement was already long-term when the council began to record its panels here, and no panel has refused it since.
fn was_long_term(sheet: &Sheet<'_>, facts: &Facts, current: &Home) -> bool {
    let first_day =
        facts.date(ProcessStep::TRACKED_FROM).or_else(|| facts.date(fact::STEPS_UNKNOWN_UNTIL));
    let coded_on = sheet.timeline.in_care().and_then(TimeInCare::long_term_since);
    current.is_long_term
        && coded_on.max(Some(current.started_on)).max(recoded_on(sheet, current)) < first_day
        && facts.date(fact::MATCH_REFUSED_ON).is_none()
}

/// The day on which a source changed this placement's code to long-term, which the episode itself does not show.
/// It can be after the day of the sheet.
fn recoded_on(sheet: &Sheet<'_>, current: &Home) -> Option<NaiveDate> {
    let on = sheet.child.imported().recoded_long_term_on?;
    let then = sheet.child.timeline(&Dictionary::default(), on).ok()?;
    let has_moved = homes(&then).any(|home| home.started_on > current.started_on);
    (!has_moved).then_some(on)
}

/// All of the child's `panel_decisions`, each with the end of its arrangement and whether it was made outside panel.
pub(super) fn decisions(sheet: &Sheet<'_>) -> Vec<Value> {
    let said = sheet.said.iter().find(|it| it.name == fact::PANEL_DECISIONS);
    let recorded = || sheet.decisions().into_iter().map(|(_, entry)| entry).collect();
    let mut all: Vec<Value> =
        said.and_then(|it| it.value.as_array().cloned()).unwrap_or_else(recorded);
    all.sort_by_key(|entry| entry.get(camel(fact::DECIDED_ON)).and_then(day));
    for members in all.iter_mut().filter_map(Value::as_object_mut) {
        let decided_on = members.get(&camel(fact::DECIDED_ON)).and_then(day);
        if let Some(on) = decided_on.and_then(|on| ended_on(&sheet.timeline, on)) {
            members.entry(camel(fact::ENDED_ON)).or_insert(json!(on));
        }
        if !members.contains_key(fact::FORUM) {
            members.entry(camel(fact::DECIDED_OUTSIDE_PANEL)).or_insert(json!(true));
        }
    }
    all
}

/// The placements of all times in care, in order.
pub(super) fn homes(timeline: &Timeline) -> impl DoubleEndedIterator<Item = &Home> {
    timeline.times_in_care().iter().flat_map(|time| &time.placements)
}

/// The day on which the child left the home that was agreed on a day: the foster home of that day, or the first one after it.
///
/// A child whose care ends by an order or by coming of age stays in that home, until a new placement begins.
fn ended_on(timeline: &Timeline, agreed_on: NaiveDate) -> Option<NaiveDate> {
    let next_after = |day: NaiveDate| homes(timeline).map(|it| it.started_on).find(|on| *on > day);
    let then = homes(timeline).rfind(|home| home.started_on <= agreed_on);
    let Some(then) = then.filter(|it| it.ended_on.is_none_or(|end| end >= agreed_on)) else {
        return next_after(agreed_on);
    };
    let home = homes(timeline).find(|it| it.started_on >= then.started_on && it.is_foster_care());
    let home = home.unwrap_or(then);
    let stays = |on: NaiveDate| {
        let left = timeline.times_in_care().iter().find(|time| time.ended_on == Some(on));
        timeline.is_coming_of_age(on)
            || left.and_then(|time| PermanenceOption::ordered_at(time.end?)).is_some()
    };
    home.ended_on.filter(|on| !stays(*on)).or_else(|| next_after(home.started_on))
}
