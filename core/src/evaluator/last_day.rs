//! Works out the day up to which a rule's answer is reliable: the last day of the imported data that it reads.
//!
//! Sources end on different days, while records entered by users are always current. A rule's result is known up to the
//! earliest last day among the facts that it reads.

use std::collections::BTreeSet;

use chrono::NaiveDate;

use crate::code::FactName;
use crate::contract::fact::{
    LOOKED_AFTER, PLANS_COMPLETE, STEPS_UNKNOWN_UNTIL, UNDATED_PLAN_SEEN_ON,
};
use crate::evaluation::Question;
use crate::facts::{FactValue, Facts};

const RECORDS: &str = "records_known_to";
const BY_FACT: &str = "facts_known_to";
const BORN: &str = "date_of_birth";

/// The fact with the last day for which every review is on record.
pub(crate) const REVIEWS_KNOWN_TO: &str = "reviews_known_to";

/// The facts about reviews. If one of them has no day, it says that no further review was held.
const REVIEWS: [&str; 3] = ["reviews", "first_statutory_review_on", "second_statutory_review_on"];

/// The last day up to which all these facts are known; `None` if they are current.
pub(super) fn of(question: &Question, reads: &BTreeSet<FactName>) -> Option<NaiveDate> {
    let facts = &question.facts;
    let reviews_to = facts.date(REVIEWS_KNOWN_TO).filter(|to| *to < question.as_of);
    let records_to = facts.date(RECORDS);
    if reviews_to.or(records_to).is_none() && facts.list(BY_FACT).is_empty() {
        return None;
    }
    let known_to = |name: &str| {
        let value = facts.get(name).filter(|_| name != BORN)?;
        if reviews_to.is_some() && REVIEWS.contains(&name) && value.as_date().is_none() {
            return reviews_to;
        }
        if facts.is_absent(BY_FACT) { records_to } else { listed(facts, name) }
    };
    reads.iter().filter_map(|name| known_to(name.as_str())).min()
}

/// Whether the evaluator itself reads a fact for every rule on due dates and drift.
pub(crate) fn is_read_for_limits(fact: &FactName) -> bool {
    [RECORDS, BY_FACT, REVIEWS_KNOWN_TO, STEPS_UNKNOWN_UNTIL, PLANS_COMPLETE, UNDATED_PLAN_SEEN_ON]
        .contains(&fact.as_str())
}

/// Whether the server built the facts from records. In a question that a caller writes, a fact is often left out to say "not
/// yet".
pub(super) fn is_of_records(facts: &Facts) -> bool {
    !facts.is_absent(BY_FACT) || !facts.is_absent(RECORDS)
}

/// Gives each derived fact the last day of the facts that it comes from. A fact without one is known as far as the records are.
pub(crate) fn inherit(from: &Facts, derived: &mut Facts) {
    let mut entries = from.list(BY_FACT).to_vec();
    if let Some(to) = from.date(RECORDS).max(listed(from, LOOKED_AFTER)) {
        let is_listed = !from.is_absent(BY_FACT);
        let new = derived.iter().filter(|(name, _)| !is_listed || from.is_absent(name.as_str()));
        let new = FactValue::List(new.map(|(name, _)| FactValue::Code(name.to_code())).collect());
        let entry = [("known_to", FactValue::Date(to)), ("facts", new)];
        entries.push(FactValue::Record(entry.map(|(name, it)| (FactName::known(name), it)).into()));
    }
    for name in [RECORDS, REVIEWS_KNOWN_TO, BORN] {
        if let Some(value) = from.get(name).filter(|_| derived.is_absent(name)) {
            derived.insert(FactName::known(name), value.clone());
        }
    }
    derived.insert(FactName::known(BY_FACT), FactValue::List(entries));
}

fn listed(facts: &Facts, name: &str) -> Option<NaiveDate> {
    let has = |entry: &&FactValue| match entry.member("facts") {
        Some(FactValue::List(names)) => {
            names.iter().filter_map(FactValue::as_code).any(|code| code.as_str() == name)
        }
        _ => false,
    };
    facts.list(BY_FACT).iter().find(has)?.member("known_to")?.as_date()
}
