//! The codes that a policy mentions, so that a code list can mark them.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use serde_json::Value;

use super::Rulebook;
use crate::code::Code;
use crate::vocabulary::{CodeList, Vocabulary};

impl Rulebook {
    /// The council's own code lists, with its panels among the panels and meetings. A decision of a panel that is not in this
    /// list would be lost to the rules.
    pub(super) fn codes_with_panels(&self) -> BTreeMap<Code, CodeList> {
        let (mut lists, shared) = (self.codes.clone(), Vocabulary::shared());
        let Some((name, known)) = shared.lists().get_key_value("panels_and_meetings") else {
            return lists;
        };
        for panel in self.panels.iter().filter(|panel| !known.codes.contains_key(&panel.code)) {
            lists.entry(name.clone()).or_default().codes.entry(panel.code.clone()).or_default();
        }
        lists
    }

    /// Every code in the clauses, panels, rules, forms, trackers and reports, and in the council's own code lists.
    #[must_use]
    pub fn mentioned_codes(&self) -> BTreeSet<String> {
        let mut found = BTreeSet::new();
        collect(&self.clauses, &mut found);
        collect(&self.panels, &mut found);
        collect(&self.rules, &mut found);
        collect(&self.derived, &mut found);
        collect(&self.forms, &mut found);
        collect(&self.filing, &mut found);
        collect(&self.trackers, &mut found);
        collect(&self.reports, &mut found);
        collect(&self.duties, &mut found);
        collect(&self.codes, &mut found);
        found
    }
}

fn collect(part: &impl Serialize, found: &mut BTreeSet<String>) {
    // A rulebook was read from JSON, so writing it as JSON cannot fail.
    if let Ok(value) = serde_json::to_value(part) {
        each_text(&value, &mut |text| {
            // A code, or several such as `head_of_service|chair`. Sentences contain spaces and are skipped.
            if !text.contains(' ') {
                found.extend(text.split('|').map(str::to_owned));
            }
        });
    }
}

/// Visits the texts in a value and the names of its members, at every depth.
pub(super) fn each_text(value: &Value, visit: &mut impl FnMut(&str)) {
    match value {
        Value::String(text) => visit(text),
        Value::Array(items) => items.iter().for_each(|item| each_text(item, visit)),
        Value::Object(members) => {
            for (name, value) in members {
                visit(name);
                each_text(value, visit);
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn codes_are_found_in_values_names_and_alternatives() {
        let rulebook = serde_json::json!({
            "edition": { "id": "1", "title": "Policy" },
            "clauses": [{
                "id": "ANY-QUORUM-01", "at": "1", "topic": "quorum", "kind": "text", "says": "The chair is present.",
                "values": { "seats": { "head_of_service|chair": 1 }, "mode": "in_person" }
            }]
        });
        let rulebook: Rulebook = serde_json::from_str(&rulebook.to_string()).unwrap();
        let found = rulebook.mentioned_codes();
        for code in ["head_of_service", "chair", "in_person"] {
            assert!(found.contains(code), "{code}");
        }
        assert!(!found.contains("social_worker"));
    }
}
