//! What only released rulebooks and Rust callers need.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use serde_json::Value;

use super::{Rulebook, current_facts};
use crate::care::{Timeline, Told};
use crate::code::FactName;
use crate::contract::fact;
use crate::contract::record::Record;
use crate::facts::Dictionary;

/// As [`current_facts`], for a child of whom no span has ended.
pub fn recorded_facts<'a>(
    records: impl Iterator<Item = &'a Record> + Clone,
    dictionary: &Dictionary,
    as_of: NaiveDate,
    known: impl Fn(&FactName) -> Option<Value>,
) -> BTreeMap<String, Told> {
    current_facts(records, dictionary, &Timeline::default(), as_of, known)
}

/// A rulebook may use a name for a derived fact, or as an older name, that has since become a shared fact.
pub(super) fn free_own_names(rulebook: &Rulebook, dictionary: &mut Dictionary) {
    let aliases = rulebook.facts.values().flat_map(|fact| &fact.aliases);
    for name in rulebook.derived.keys().chain(aliases) {
        let is_newer =
            fact::OF_TIMELINE.contains(&name.as_str()) || *name == fact::UNDATED_PLAN_SEEN_ON;
        if is_newer && !rulebook.facts.contains_key(name) {
            dictionary.remove(name.as_str());
        }
    }
}
