//! Converts a care history to the named facts that rules use, as of a day.
//!
//! A fact that the history does not show is left out (unknown); one that it shows to be none is `None`. Records dated
//! after the day are ignored. Facts whose true date may be earlier are marked, so that a finding based on them has the
//! certainty `at_least`.
//!
//! Conclusions from a missing record are drawn only for days that the sources [cover](super::Coverage). A continuing
//! state, such as an open episode, is known up to the last covered day and is assumed to continue after it.
//! So is "none": `records_known_to` tells the evaluator which findings this leaves unknown.

mod break_limits;
pub(super) mod last_seen;
mod leaving;
mod reviews;
mod short_breaks;
mod statutory;
mod values;

use chrono::NaiveDate;

use super::Timeline;
use crate::scope::Scope;
pub use values::{CareFact, CareFacts};

use super::{CareValue, ReviewOn};

use super::CareHistory;
use super::codes::{LegalStatus, PlacementGroup, Provider};
use super::spells::CareOnDay;
use crate::option::PermanenceOption;

/// The facts of a history as of a day.
#[must_use]
pub fn facts(history: &CareHistory, as_of: NaiveDate) -> CareFacts {
    let mut facts = CareFacts::default();
    let (history, known_to) = last_seen::known(history, as_of);
    let history = history.as_ref();
    if let Some(day) = known_to {
        facts.set_day("records_known_to", day, None);
    }
    if let Some(born) = history.date_of_birth.filter(|born| *born <= as_of) {
        facts.set_day("date_of_birth", born, None);
    }
    let standing = CareOnDay::on(history, as_of);
    if let Some(current) = standing.current() {
        facts.set("looked_after", CareValue::Answer(true), Some(&current.source));
        in_care(&mut facts, &standing);
    } else {
        out_of_care(&mut facts, &standing);
        short_breaks::add(&mut facts, &standing);
    }
    reviews::add(&mut facts, &standing);
    adoption_decision(&mut facts, &standing);
    statutory::add(&mut facts, &standing);
    leaving::add(&mut facts, &standing);
    facts
}

fn in_care(facts: &mut CareFacts, standing: &CareOnDay<'_>) {
    for name in PermanenceOption::order_facts() {
        facts.none(name);
    }
    if let Some(start) = standing.care() {
        facts.start("became_looked_after_on", start);
    }
    if let Some((start, status)) = standing.legal_status() {
        facts.set("legal_status", CareValue::code(status.fact()), Some(&start.shown_by.source));
        if status == LegalStatus::PlacementOrder {
            facts.start("placement_order_on", start);
            facts.none("placement_order_revoked_on");
        } else if let Some(ended) = standing.placement_order_ended() {
            facts.none("placement_order_on");
            facts.set_day("placement_order_revoked_on", ended.started_on, Some(&ended.source));
        } else {
            facts.none("placement_order_on");
            if standing.period_is_whole() && !standing.period_has(LegalStatus::PlacementOrder) {
                facts.none("placement_order_revoked_on");
            }
        }
    }
    placement(facts, standing);
}

fn placement(facts: &mut CareFacts, standing: &CareOnDay<'_>) {
    let Some((start, latest)) = standing.placement() else {
        return;
    };
    let Some(placement) = latest.placement else {
        return;
    };
    let group = placement.group();
    let Some(kind) = group.fact() else { return };
    facts.set("placement_type", CareValue::code(kind), Some(&latest.source));
    facts.start("placement_started_on", start);
    match group {
        PlacementGroup::Adoptive => facts.start("placed_for_adoption_on", start),
        _ => facts.none("placed_for_adoption_on"),
    }
    if let Some(value) = provider_type(group, latest.provider) {
        facts.set("provider_type", value, Some(&latest.source));
    }
    if let Some(matched) = placement.is_long_term_fostering() {
        facts.set("matched", CareValue::Answer(matched), Some(&latest.source));
    }
}

/// The type of provider of a child's carers, as policies name it; `None` if unknown.
#[must_use]
pub fn provider_type(group: PlacementGroup, provider: Option<Provider>) -> Option<CareValue> {
    match (group, provider) {
        (PlacementGroup::ConnectedPerson, _) => Some(CareValue::code("connected_person")),
        (PlacementGroup::Foster, Some(Provider::Own)) => Some(CareValue::code("in_house")),
        (PlacementGroup::Foster, Some(Provider::Private | Provider::Voluntary)) => {
            Some(CareValue::code("ifa"))
        }
        (PlacementGroup::Foster, Some(Provider::OtherCouncil | Provider::OtherPublic)) => {
            Some(CareValue::code("other_council"))
        }
        // The provider of the foster carers is unknown or impossible.
        (PlacementGroup::Foster, _) => None,
        _ => Some(CareValue::None),
    }
}

fn out_of_care(facts: &mut CareFacts, standing: &CareOnDay<'_>) {
    let Some(latest) = standing.latest() else { return };
    let Some((ended_on, end)) = latest.ended_on.zip(latest.end) else { return };
    let source = Some(&latest.source);
    facts.set("looked_after", CareValue::Answer(false), source);
    facts.none("legal_status");
    facts.none("placement_type");
    facts.none("placement_started_on");
    facts.none("placement_order_on");
    if let Some(name) = PermanenceOption::ordered_at(end).and_then(PermanenceOption::order_fact) {
        facts.set_day(name, ended_on, source);
    }
}

/// The decision that a child should be placed for adoption. While it is in force, adoption is the plan.
fn adoption_decision(facts: &mut CareFacts, standing: &CareOnDay<'_>) {
    let CareOnDay { history, as_of, .. } = *standing;
    let latest =
        history.adoption_decisions.iter().rev().find(|decision| decision.decided_on <= as_of);
    let latest = latest.filter(|decision| {
        Timeline::of(history, &[], as_of).counts(Scope::TimeInCare, decision.decided_on)
    });
    let known_to = facts.get("records_known_to").and_then(|fact| fact.value.day());
    let last = known_to.map_or(as_of, |to| to.min(as_of));
    match latest {
        Some(decision) if decision.reversed_on.is_none_or(|on| on > as_of) => {
            facts.set("shobpa_decision", CareValue::Answer(true), Some(&decision.source));
            facts.set_day("shobpa_decision_on", decision.decided_on, Some(&decision.source));
            let option = CareValue::code(PermanenceOption::ADOPTION.code());
            facts.set("option", option, Some(&decision.source));
            let care = standing.care();
            if care.is_some_and(|care| care.may_be_earlier || care.on <= decision.decided_on) {
                facts.set("has_permanence_plan", CareValue::Answer(true), Some(&decision.source));
            }
        }
        Some(decision) => {
            facts.set("shobpa_decision", CareValue::Answer(false), Some(&decision.source));
            facts.none("shobpa_decision_on");
        }
        // A return lists every decision in force in its year, so a child in care without a listed decision has none.
        None if standing.current().is_some()
            && history.coverage.run_with(&history.coverage.adoption_decisions, last).is_some() =>
        {
            facts.set("shobpa_decision", CareValue::Answer(false), None);
            facts.none("shobpa_decision_on");
        }
        None => {}
    }
}

#[cfg(test)]
mod tests;
