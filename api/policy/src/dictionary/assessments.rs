//! Builds the code list of the kinds of assessment that the policy or the law needs, so that a form can offer them.

use std::collections::BTreeMap;

use permanence_core::Code;
use permanence_core::code::snake;
use permanence_core::contract::fact;
use permanence_core::contract::record::RecordKind;
use permanence_core::labels::{Label, Labels};
use permanence_core::rulebook::Policy;
use serde_json::Value;

/// Every council has these, whether a rule reads them or not.
const USUAL: [&str; 2] = ["child_and_family_assessment", "special_guardianship"];

/// Adds the list `assessments`, unless the policy has one. `lists` has the names of facts already.
pub(super) fn add_to(lists: &mut BTreeMap<String, Labels>, policy: &Policy) {
    let mut kinds: Vec<String> = USUAL.map(str::to_owned).into();
    let read = lists.get("facts").into_iter().flat_map(|it| &it.codes).filter(|(_, it)| it.used);
    for (name, _) in read {
        let name = snake(name);
        let Some(kind) = name.strip_suffix("_assessment_completed_on") else { continue };
        // The outcome of an assessment is read under the exact code of its kind.
        let has_outcome = policy.dictionary().get(&fact::outcome_of(kind)).is_some();
        kinds.push(if has_outcome { kind.to_owned() } else { format!("{kind}_assessment") });
    }
    let of_events = policy.rulebook.recorded.iter().filter(|it| it.from == RecordKind::CareEvent);
    for wanted in of_events.filter_map(|it| it.only.get("assessment")) {
        let any = wanted.as_array().map_or(std::slice::from_ref(wanted), Vec::as_slice);
        let any: Vec<&str> = any.iter().filter_map(Value::as_str).collect();
        if !kinds.iter().any(|it| any.contains(&it.as_str())) {
            kinds.extend(any.last().map(|it| (*it).to_owned()));
        }
    }
    let labelled = |code: Code| {
        let text = policy.dictionary().vocabulary().label(&code);
        (code.to_string(), Label { text, group: None, used: true })
    };
    let codes = kinds.into_iter().filter_map(|it| Code::new(it).ok()).map(labelled).collect();
    let title = "Kinds of assessment".to_owned();
    lists.entry("assessments".to_owned()).or_insert(Labels { title, open: true, codes });
}
