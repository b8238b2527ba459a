//! Finds the kinds of record that give a fact about a child, so that staff can be told where to enter it.

use super::fact;
use super::record::RecordKind;
use crate::code::FactName;
use crate::rulebook::{About, Policy};
use crate::vocabulary::Supplier;

/// Whether a fact is a member of the case itself.
pub fn is_of_case(name: &FactName) -> bool {
    *name == fact::DATE_OF_BIRTH || *name == fact::SERVICE || fact::OF_CASE.contains(&name.as_str())
}

/// The names of all kinds of record from which the server takes a fact: those of [`records_giving`], `case` and `sitting`.
pub fn places(policy: &Policy, name: &FactName) -> Vec<String> {
    let is_in = |names: &[&str]| names.contains(&name.as_str());
    let of_request = [
        (is_of_case(name), "case"),
        (is_in(fact::OF_SITTING), "sitting"),
        (is_in(fact::OF_BOOKING), "booking"),
        (is_in(fact::OF_DECISION), "decision"),
    ];
    let own = of_request.into_iter().filter(|(gives, _)| *gives).map(|(_, it)| it.to_owned());
    let kinds = records_giving(policy, name).into_iter();
    let kinds = kinds.filter_map(|kind| serde_json::json!(kind).as_str().map(str::to_owned));
    let mut places: Vec<String> = own.chain(kinds).collect();
    places.sort();
    places.dedup();
    places
}

/// The kinds of record that give a fact about a child. If there is none and the fact is not [of the
/// case](is_of_case), a user sets it by name, or sends it with a request.
pub fn records_giving(policy: &Policy, name: &FactName) -> Vec<RecordKind> {
    let (text, wire) = (name.as_str(), name.camel());
    let rulebook = &policy.rulebook;
    let is_wanted = policy.dictionary().wants(text);
    let is_on_demand = fact::ON_DEMAND.contains(&text) || text == fact::PLACEMENTS;
    let supplier =
        policy.dictionary().vocabulary().supplier(text).filter(|_| is_wanted || !is_on_demand);
    let of_events = supplier.is_some_and(|it| !matches!(it, Supplier::Case | Supplier::Panel))
        || text.ends_with("_assessment_completed_on");
    let mut forms = rulebook.forms.iter().filter(|form| form.about == About::Case);
    let of_forms = !fact::OF_THE_OCCASION.contains(&text)
        && forms.any(|form| form.fields().any(|(field, _)| field == wire));
    let mut heard = rulebook.panels.iter().flat_map(|panel| fact::heard_by(&panel.code));
    let of_decisions = heard.any(|heard| heard == text)
        || [fact::PANEL_HEARINGS, fact::PANEL_DECISIONS].contains(&text);
    let built_in = [
        (of_events, RecordKind::CareEvent),
        (of_forms, RecordKind::Form),
        (text == fact::PANEL_DATE, RecordKind::Booking),
        (is_wanted && text == fact::RECOMMENDED_ON, RecordKind::Recommendation),
        (of_decisions, RecordKind::Decision),
    ];
    let stated = rulebook.recorded.iter().filter(|entry| entry.fact.as_ref() == Some(name));
    let mut kinds: Vec<RecordKind> = built_in
        .into_iter()
        .filter_map(|(gives, kind)| gives.then_some(kind))
        .chain(stated.map(|entry| entry.from))
        .collect();
    kinds.sort();
    kinds.dedup();
    kinds
}
