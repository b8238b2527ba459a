//! Works out the day up to which each imported fact is known. After that day the import cannot show whether something happened.

use std::collections::BTreeMap;

use chrono::NaiveDate;

use super::{Account, CareValue, ChosenFact, GROUPS, SettledFacts, SourcedValue};

const RECORDS: &str = "records_known_to";

/// Sets `records_known_to` to the day of the latest import that has the child.
pub(super) fn add(settled: &mut SettledFacts, accounts: &[Account]) {
    let imports = accounts.iter().filter(|account| account.by.is_import());
    let days = imports.flat_map(|it| it.facts.values().map(|sourced| (sourced.known_on, it.by)));
    if let Some((known_on, by)) = days.max_by_key(|(day, by)| (*day, std::cmp::Reverse(*by))) {
        let sourced = SourcedValue { value: known_on.into(), known_on, may_be_earlier: false };
        settled.insert(RECORDS.into(), ChosenFact { by, sourced });
    }
}

/// The imported facts, by the last day on which they are known.
#[must_use]
pub fn last_days(settled: &SettledFacts) -> Vec<(NaiveDate, Vec<&str>)> {
    let records_to = settled.get(RECORDS).and_then(|it| it.sourced.value.day());
    let mut days: BTreeMap<NaiveDate, Vec<&str>> = BTreeMap::new();
    for (name, fact) in settled {
        if let Some(to) = known_to(settled, name, fact, records_to) {
            days.entry(to).or_default().push(name);
        }
    }
    days.into_iter().collect()
}

fn known_to(
    settled: &SettledFacts,
    name: &str,
    fact: &ChosenFact,
    records_to: Option<NaiveDate>,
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
        CareValue::None | CareValue::Answer(false) if name != "second_statutory_review_on" => {
            Some(fact.sourced.known_on)
        }
        _ => records_to,
    }
}
