//! Marks the parts of a record that an officer must check before an export goes to the child or their representative.
//!
//! A text is marked unless it is known to be a code, a date, an id or the child's own name.

use permanence_cases::disposed::text::is_value;
use permanence_core::Code;
use permanence_core::code::snake;
use permanence_core::rulebook::Policy;
use permanence_panel::papers::record::PRIVILEGED_DOCUMENT;
use serde_json::Value;

use super::glossary::{STAFF, TECHNICAL, care_label};
use super::quotes::Withheld;
use super::record::Marks;
use super::wording::is_own_format;
use crate::history::service::{RecordVersion, pointer_to};

/// Records that may be withheld as a whole: legal advice, who has access to a restricted case, and holds.
const RESTRICTED_KINDS: [&str; 3] = ["legal_advice", "case_access", "hold"];

/// Fields that may be withheld.
const RESTRICTED: [&str; 3] = ["advice", "earlierWordings", "privileged"];

/// The facts that a decision copies from legal advice.
const ADVICE_FACTS: [&str; 5] =
    ["exceptionalReason", "givenBy", "givenOn", "legalAdvice", "legalAdviceConfirmedOn"];

/// Fields about other people, besides those in [`STAFF`].
#[rustfmt::skip]
const OTHERS: [&str; 12] = [
    "carer", "carers", "files", "interests", "livesWithChild", "paragraphs", "personId", "personName", "present", "recipient",
    "relationship", "siblings",
];

/// Fields of a case that identify the child, and so need no check.
#[rustfmt::skip]
pub(super) const OWN: [&str; 9] =
    ["givenName", "familyName", "childName", "reference", "references", "formerReferences", "otherReference", "ssdPersonId", "id"];

/// Fields in which a single word is a code, even if none of the council's code lists has it.
#[rustfmt::skip]
const CODES: [&str; 21] = [
    "about", "capacity", "code", "decidedBy", "document", "form", "kind", "list", "minutesStatus", "mode", "panel", "role",
    "service", "session", "sex", "source", "state", "status", "system", "team", "tracker",
];

/// Marks the records of one child.
pub(super) struct Marker<'a> {
    pub policy: &'a Policy,
    /// Texts that are withheld. Any other text that quotes one of them is marked as restricted.
    pub withheld: Withheld,
}

impl Marker<'_> {
    /// Adds the reasons given in a restricted record, such as why a person has access to the case, to the withheld texts.
    pub fn learn(&mut self, record: &RecordVersion) {
        if is_restricted(record) {
            for reason in texts_of(&record.document, &["reason"]) {
                self.withheld.add(reason);
            }
        }
    }

    pub fn of(&self, record: &RecordVersion) -> Marks {
        let mut marks = Marks::default();
        let has = |pointer: &str| record.document.pointer(pointer).is_some_and(|it| !is_empty(it));
        if is_restricted(record) {
            marks.restricted.push(String::new());
        }
        // A paper is often withdrawn because it is about another child.
        if has("/withdrawnOn") && has("/details/files") {
            marks.restricted.push("/details/files".to_owned());
        }
        let is_of_child = ["case", "minutes_item"].contains(&record.kind.as_str());
        self.examine(&mut marks, is_of_child, "", "", &record.document, false);
        marks
    }

    /// Marks the field `name` at `pointer`, and all below it.
    /// `within` says that an enclosing field is already marked as about other people.
    fn examine(
        &self,
        marks: &mut Marks,
        is_of_child: bool,
        pointer: &str,
        name: &str,
        value: &Value,
        within: bool,
    ) {
        if is_empty(value) {
            return;
        }
        let is_own = name == "childName" || (is_of_child && OWN.contains(&name));
        let typed = value.as_str().filter(|text| !is_own && !self.is_code(pointer, name, text));
        let is_fact = pointer.contains("/facts/") || pointer.contains("/evidence/");
        let is_paper = value.get("document").is_some_and(|it| it == PRIVILEGED_DOCUMENT);
        let is_of_advice = is_fact && (is_paper || ADVICE_FACTS.contains(&name));
        if RESTRICTED.contains(&name)
            || is_of_advice
            || typed.is_some_and(|text| self.withheld.is_quoted_in(text))
        {
            marks.restricted.push(pointer.to_owned());
        }
        let is_others = is_about_others(name) || typed.is_some();
        if is_others && !within {
            marks.third_party.push(pointer.to_owned());
        }
        let mut examine = |pointer: String, name, value| {
            self.examine(marks, is_of_child, &pointer, name, value, within || is_others);
        };
        match value {
            Value::Object(members) => {
                members.iter().for_each(|(it, value)| examine(pointer_to(pointer, it), it, value));
            }
            Value::Array(values) => {
                (0..)
                    .zip(values)
                    .for_each(|(at, value)| examine(format!("{pointer}/{at}"), name, value));
            }
            _ => {}
        }
    }

    /// Whether a text is a code, a date or an id, and so cannot contain a person's name.
    fn is_code(&self, pointer: &str, name: &str, text: &str) -> bool {
        let dictionary = self.policy.dictionary();
        let is_listed = |code: Code| {
            text.contains('_')
                || dictionary
                    .vocabulary()
                    .lists()
                    .iter()
                    .any(|(_, list)| list.codes.contains_key(&code))
        };
        let is_word = !text.trim().contains(char::is_whitespace);
        let is_named =
            TECHNICAL.contains(&name) || (CODES.contains(&name) && Code::new(text).is_ok());
        (is_word && is_named && !is_own_format(pointer))
            || Code::new(text).is_ok_and(is_listed)
            || dictionary.get(&snake(text)).is_some()
            || care_label(name, text).is_some()
            || is_value(text)
    }
}

/// Whether a record, or a change of one, may be withheld as a whole.
fn is_restricted(record: &RecordVersion) -> bool {
    let is = |name: &str, code: &str| record.document.get(name).is_some_and(|it| it == code);
    let is_advice = is("document", PRIVILEGED_DOCUMENT) || is("about", PRIVILEGED_DOCUMENT);
    RESTRICTED_KINDS.contains(&record.kind.as_str())
        || (record.kind == "paperwork" && is_advice)
        || is("operation", "setCaseRestriction")
}

pub(super) fn is_about_others(member: &str) -> bool {
    OTHERS.contains(&member) || STAFF.contains(&member)
}

/// The texts of the fields with these names, at any depth.
pub(super) fn texts_of<'a>(value: &'a Value, names: &[&str]) -> Vec<&'a str> {
    match value {
        Value::Object(members) => {
            let own = names.iter().filter_map(|name| members.get(*name)?.as_str());
            own.chain(members.values().flat_map(|value| texts_of(value, names))).collect()
        }
        Value::Array(values) => values.iter().flat_map(|value| texts_of(value, names)).collect(),
        _ => Vec::new(),
    }
}

/// Whether a value is null, or an empty text, list or object.
pub(super) fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(values) => values.is_empty(),
        Value::Object(members) => members.is_empty(),
        _ => false,
    }
}
