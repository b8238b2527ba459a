//! Works out the day up to which each imported fact is known. After that day the import cannot show whether something happened.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use serde_json::{Value, json};

use super::{Account, ChosenFact, GROUPS, SourcedValue, day};

const RECORDS: &str = "records_known_to";

/// Sets `records_known_to` to the day of the latest import that has the child.
pub(super) fn add(settled: &mut BTreeMap<String, ChosenFact>, accounts: &[Account]) {
    let imports = accounts.iter().filter(|account| account.by.is_import());
    let days = imports.flat_map(|it| it.facts.values().map(|sourced| (sourced.known_on, it.by)));
    if let Some((known_on, by)) = days.max_by_key(|(day, by)| (*day, std::cmp::Reverse(*by))) {
        let sourced = SourcedValue { value: json!(known_on), known_on, may_be_earlier: false };
        settled.insert(RECORDS.to_owned(), ChosenFact { by, sourced });
    }
}

/// The value of `facts_known_to`: the imported facts, by the last day on which they are known.
pub(super) fn by_fact(settled: &BTreeMap<String, ChosenFact>) -> Value {
    let mut days: BTreeMap<NaiveDate, Vec<&str>> = BTreeMap::new();
    for (name, fact) in settled {
        if let Some(to) = known_to(settled, name, fact) {
            days.entry(to).or_default().push(name);
        }
    }
    days.into_iter().map(|(to, names)| json!({ "knownTo": to, "facts": names })).collect()
}

fn known_to(
    settled: &BTreeMap<String, ChosenFact>,
    name: &str,
    fact: &ChosenFact,
) -> Option<NaiveDate> {
    if let Some(group) = GROUPS.iter().find(|group| group.contains(&name)) {
        // The sources of a group agree, so the latest source confirms the others. The group's first fact holds its state.
        let state = group.first().and_then(|first| settled.get(*first)).unwrap_or(fact);
        let is_imported = fact.by.is_import() && state.by.is_import();
        return is_imported.then_some(state.sourced.known_on.max(fact.sourced.known_on));
    }
    match &fact.sourced.value {
        _ if !fact.by.is_import() => None,
        // Only a "not yet" goes out of date when its source ends. Reviews have a separate last day.
        Value::Null | Value::Bool(false) if name != "second_statutory_review_on" => {
            Some(fact.sourced.known_on)
        }
        _ => day(&settled.get(RECORDS)?.sourced.value),
    }
}
