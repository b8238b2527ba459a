//! Names of shared facts that clients use stay accepted.

use std::collections::BTreeMap;

use permanence_core::code::camel;
use permanence_core::facts::Dictionary;
use permanence_core::vocabulary::Vocabulary;

#[test]
fn every_name_of_a_shared_fact_leads_to_it() {
    let dictionary = Dictionary::new(Vocabulary::shared(), &BTreeMap::new());
    let names = include_str!("../accepted_names.txt").lines().filter(|line| !line.starts_with('#'));
    let mut checked = 0;
    for entry in names.flat_map(str::split_whitespace) {
        let (fact, older) = entry.split_once('=').unwrap_or((entry, ""));
        for name in older.split(',').filter(|name| !name.is_empty()).chain([fact]) {
            let found = dictionary.by_wire_name(&camel(name)).map(|(found, _)| found.as_str());
            assert_eq!(found, Some(fact), "{name}");
            checked += 1;
        }
    }
    assert!(checked > 250, "{checked}");
}
