//! Leaves out a value that another fact shows to be out of date, such as "no match" for a child who lives with adopters.

use std::collections::BTreeMap;

use serde_json::Value;

use super::{ChosenFact, FactSource, GROUPS, SourcedValue, day, reviews};
use crate::scope::{Scope, Scoped};
use crate::vocabulary::Vocabulary;

const HAS_PLAN: &str = "has_permanence_plan";
const MATCHED: &str = "matched_on";
const SECOND: &str = "second_statutory_review_on";

type Facts = BTreeMap<String, ChosenFact>;

pub(super) fn correct(settled: &mut Facts) {
    earlier_time_in_care(settled);
    plan(settled);
    if value(settled, MATCHED).is_some_and(Value::is_null)
        && value(settled, "placement_type").is_some_and(|it| it == "adoptive_placement")
    {
        settled.remove(MATCHED);
    }
    second_review(settled);
}

fn value<'a>(settled: &'a Facts, name: &str) -> Option<&'a Value> {
    settled.get(name).map(|fact| &fact.sourced.value)
}

/// Drops the facts of a list that is older than the present time in care, because they describe an earlier time in care.
fn earlier_time_in_care(settled: &mut Facts) {
    let began = settled.get("became_looked_after_on").filter(|it| !it.sourced.may_be_earlier);
    let Some(began) = began.and_then(|it| day(&it.sourced.value)) else { return };
    let shared = Vocabulary::shared();
    settled.retain(|name, it| {
        // These facts are merged from several sources, so no single list makes them out of date.
        let is_merged = GROUPS.iter().any(|group| group.contains(&name.as_str()))
            || reviews::NAMES.contains(&name.as_str());
        let is_old = it.by.is_import() && it.sourced.known_on < began;
        !is_old || is_merged || shared.scope(Scoped::Facts, name) == Some(Scope::Child)
    });
}

/// Drops a "no plan" or an inferred plan if another source has a dated plan, and a "no plan" if there is a decision to place for
/// adoption.
fn plan(settled: &mut Facts) {
    if value(settled, "permanence_plan_on").and_then(day).is_some() {
        let is_inferred = |it: &ChosenFact| matches!(it.by, FactSource::Api | FactSource::Ssda903);
        if settled.get(HAS_PLAN).is_some_and(|it| it.sourced.value == false || is_inferred(it)) {
            settled.remove(HAS_PLAN);
        }
    } else if value(settled, HAS_PLAN).is_some_and(|it| it == false)
        && let Some(decided) = settled.get("shobpa_decision").filter(|it| it.sourced.value == true)
    {
        settled.insert(HAS_PLAN.to_owned(), decided.clone());
    }
}

/// Drops a statutory return's "no second review" if a later source has more reviews.
fn second_review(settled: &mut Facts) {
    if !value(settled, SECOND).is_some_and(Value::is_null) {
        return;
    }
    let Some(list) = settled.get(reviews::LIST) else { return };
    if settled.contains_key(reviews::FROM) {
        settled.remove(SECOND);
    } else if let Some(on) = list.sourced.value.get(1).and_then(|review| review.get("reviewOn")) {
        let sourced = SourcedValue { value: on.clone(), ..list.sourced.clone() };
        settled.insert(SECOND.to_owned(), ChosenFact { by: list.by, sourced });
    }
}
