//! Marks in a record what has to be checked before it is given to the child or their representative.

use chrono::{DateTime, NaiveDate};
use permanence_panel::papers::record::PRIVILEGED_DOCUMENT;
use serde_json::Value;

use crate::history::service::pointer_to;

/// Records that may be withheld as a whole: legal advice, who has access to a restricted case, and holds.
const RESTRICTED_KINDS: [&str; 3] = ["legal_advice", "case_access", "hold"];

/// Members that may be withheld.
const RESTRICTED: [&str; 2] = ["advice", "privileged"];

/// Members about other people.
const OTHERS: [&str; 18] = [
    "approvedBy",
    "assigneeId",
    "carer",
    "carers",
    "completedBy",
    "files",
    "interests",
    "livesWithChild",
    "person",
    "personId",
    "personName",
    "personRef",
    "present",
    "recipient",
    "relationship",
    "siblings",
    "signedBy",
    "socialWorker",
];

/// Members with text about the child.
const OWN: [&str; 4] = ["givenName", "familyName", "childName", "reference"];

/// Parts of a record that have to be checked, as JSON Pointers. The empty pointer is the whole record.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Marks {
    /// Parts that may be withheld.
    pub restricted: Vec<String>,
    /// Parts about other people, and free text that may name them.
    pub third_party: Vec<String>,
}

impl Marks {
    #[must_use]
    pub fn of(kind: &str, document: &Value) -> Self {
        let mut marks = Self::default();
        let is_advice = document.get("document").is_some_and(|code| code == PRIVILEGED_DOCUMENT);
        if RESTRICTED_KINDS.contains(&kind) || (kind == "paperwork" && is_advice) {
            marks.restricted.push(String::new());
        }
        marks.examine("", "", document);
        marks
    }

    fn examine(&mut self, pointer: &str, name: &str, value: &Value) {
        if is_empty(value) {
            return;
        }
        if RESTRICTED.contains(&name) {
            self.restricted.push(pointer.to_owned());
        }
        let is_free_text = value.as_str().is_some_and(is_prose) && !OWN.contains(&name);
        if OTHERS.contains(&name) || is_free_text {
            self.third_party.push(pointer.to_owned());
            return;
        }
        match value {
            Value::Object(members) => {
                for (member, value) in members {
                    self.examine(&pointer_to(pointer, member), member, value);
                }
            }
            Value::Array(values) => {
                for (index, value) in values.iter().enumerate() {
                    self.examine(&format!("{pointer}/{index}"), name, value);
                }
            }
            _ => {}
        }
    }
}

/// Whether a value says nothing.
pub(super) fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(values) => values.is_empty(),
        Value::Object(members) => members.is_empty(),
        _ => false,
    }
}

/// Whether a text was written by a person: codes, ids and dates have no spaces.
fn is_prose(text: &str) -> bool {
    text.trim().contains(char::is_whitespace)
        && text.parse::<NaiveDate>().is_err()
        && DateTime::parse_from_rfc3339(text).is_err()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn text_and_people_are_marked_but_codes_and_the_child_are_not() {
        let decision = json!({
            "reference": "CH 1", "givenName": "Wren Ada", "outcome": "approved", "decidedOn": "2026-03-02",
            "rationale": "Her aunt agrees.", "dissent": [{ "role": "chair", "view": "Too soon." }], "conditions": [],
            "socialWorker": "sw-1", "assigneeId": null,
        });
        let marks = Marks::of("decision", &decision);
        assert_eq!(marks.restricted, Vec::<String>::new());
        assert_eq!(marks.third_party, ["/rationale", "/dissent/0/view", "/socialWorker"]);
    }

    #[test]
    fn privileged_parts_are_marked() {
        let item = json!({ "privileged": "The lawyer said.", "discussion": null });
        assert_eq!(Marks::of("minutes_item", &item).restricted, ["/privileged"]);
        let advice = json!({ "advice": "Wait.", "givenBy": "lawyer" });
        assert_eq!(Marks::of("legal_advice", &advice).restricted, ["", "/advice"]);
    }
}
