//! Leaves out a value that another fact shows to be out of date, such as "no match" for a child who lives with adopters.

use super::{CareValue, ChosenFact, FactSource, SettledFacts, SourcedValue, is_merged, reviews};
use crate::scope::{Scope, Scoped};
use crate::vocabulary::Vocabulary;

const HAS_PLAN: &str = "has_permanence_plan";
const MATCHED: &str = "matched_on";
const SECOND: &str = "second_statutory_review_on";

pub(super) fn correct(settled: &mut SettledFacts) {
    earlier_time_in_care(settled);
    plan(settled);
    if value(settled, MATCHED).is_some_and(CareValue::is_none)
        && value(settled, "placement_type").is_some_and(|it| it == "adoptive_placement")
    {
        settled.remove(MATCHED);
    }
    second_review(settled);
}

fn value<'a>(settled: &'a SettledFacts, name: &str) -> Option<&'a CareValue> {
    settled.get(name).map(|fact| &fact.sourced.value)
}

/// Drops the facts of a list that is older than the present time in care, because they describe an earlier time in care.
fn earlier_time_in_care(settled: &mut SettledFacts) {
    let began = settled.get("became_looked_after_on").filter(|it| !it.sourced.may_be_earlier);
    let Some(began) = began.and_then(|it| it.sourced.value.day()) else { return };
    let shared = Vocabulary::shared();
    settled.retain(|name, it| {
        let is_old = it.by.is_import() && it.sourced.known_on < began;
        // No single list makes a fact out of date that is merged from several sources.
        !is_old || is_merged(name) || shared.scope(Scoped::Facts, name) == Some(Scope::Child)
    });
}

/// Drops a "no plan" or an inferred plan if another source has a dated plan, and a "no plan" if there is a decision to place for
/// adoption.
fn plan(settled: &mut SettledFacts) {
    if value(settled, "permanence_plan_on").and_then(CareValue::day).is_some() {
        let is_inferred = |it: &ChosenFact| matches!(it.by, FactSource::Api | FactSource::Ssda903);
        if settled.get(HAS_PLAN).is_some_and(|it| it.sourced.value == false || is_inferred(it)) {
            settled.remove(HAS_PLAN);
        }
    } else if value(settled, HAS_PLAN).is_some_and(|it| *it == false)
        && let Some(decided) = settled.get("shobpa_decision").filter(|it| it.sourced.value == true)
    {
        settled.insert(HAS_PLAN.into(), decided.clone());
    }
}

/// Drops a statutory return's "no second review" if a later source has more reviews.
fn second_review(settled: &mut SettledFacts) {
    if !value(settled, SECOND).is_some_and(CareValue::is_none) {
        return;
    }
    let Some(list) = settled.get(reviews::LIST) else { return };
    if settled.contains_key(reviews::FROM) {
        settled.remove(SECOND);
    } else if let Some(second) = list.sourced.value.as_list().and_then(|it| it.get(1)?.review()) {
        let sourced = SourcedValue { value: second.on.into(), ..list.sourced };
        settled.insert(SECOND.into(), ChosenFact { by: list.by, sourced });
    }
}
