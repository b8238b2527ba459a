//! Says where the server gets a fact from, such as an imported return or a form, in words for a council officer.

use std::fmt;

use serde_json::Value;

use super::fact;
use super::record::RecordKind;
use super::source::{is_of_case, records_giving};
use crate::code::FactName;
use crate::evaluation::Capability;
use crate::lists::distinct;
use crate::rulebook::{About, Policy, ProcessStep};
use crate::vocabulary::{Supplier, Vocabulary};

/// The groups of facts that come with a request to the API, each with the words that describe it.
const OF_REQUESTS: [(&[&str], &str); 7] = [
    (fact::OF_SITTING, "the sitting or its attendance"),
    (fact::OF_BOOKING, "the booking"),
    (fact::OF_DECISION, "the decision or its tasks"),
    (fact::OF_DRIFT, "a tracker or an exception report"),
    (fact::OF_POSTS, "the posts of the user"),
    (fact::OF_REPORT, "the records of the report's period"),
    (fact::OF_MEMBERSHIP, "the members of the panel"),
];

/// The places from which the server takes a fact. It reads like "imported return or care events; form pen_picture".
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Origin(Vec<String>);

impl Origin {
    /// Where a shared fact comes from, unless a rulebook gives it further records.
    pub fn of_shared(name: &str) -> Self {
        let of_child = Vocabulary::shared().supplier(name).map(Supplier::words);
        let of_settings = (name == ProcessStep::TRACKED_FROM).then_some("the configuration");
        let places = of_child.into_iter().chain(of_requests(name)).chain(of_settings);
        Self(places.map(str::to_owned).collect())
    }

    /// Whether no record gives the fact, so that a user has to set it on each case.
    pub fn is_by_hand(&self) -> bool {
        self.0.is_empty()
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_by_hand() {
            f.write_str("entered by hand")
        } else {
            f.write_str(&self.0.join("; "))
        }
    }
}

pub(super) fn of_requests(name: &str) -> impl Iterator<Item = &'static str> {
    OF_REQUESTS.iter().filter(move |(group, _)| group.contains(&name)).map(|(_, words)| *words)
}

/// Where a fact comes from when a rule is asked about stored records.
pub fn origin(policy: &Policy, name: &FactName) -> Origin {
    let text = name.as_str();
    let only = |words: &str| Origin(vec![words.to_owned()]);
    if text == fact::AGE && policy.dictionary().wants(text) {
        return only("derived from date_of_birth");
    }
    if let Some(from) = policy.dictionary().derived_from(text) {
        let from: Vec<&str> = from.iter().map(FactName::as_str).collect();
        return only(&format!("derived from {}", from.join(", ")));
    }
    if text == ProcessStep::TRACKED_FROM {
        return Origin::of_shared(text);
    }
    if is_of_case(name) {
        return only(if text == fact::DATE_OF_BIRTH {
            "imported return or the case"
        } else {
            "the case"
        });
    }
    let kinds = records_giving(policy, name).into_iter();
    let mut places: Vec<String> = distinct(kinds.flat_map(|it| of_kind(policy, name, it)));
    if !policy.dictionary().wants(text) {
        places.extend(of_requests(text).map(str::to_owned));
    }
    places.extend(forms(policy, name, About::Council));
    if places.is_empty() {
        places.extend(elsewhere(policy, name).map(str::to_owned));
    }
    Origin(places)
}

fn of_kind(policy: &Policy, name: &FactName, kind: RecordKind) -> Vec<String> {
    let text = name.as_str();
    let recorded = policy.rulebook.recorded.iter();
    let mut recorded = recorded.filter(|it| it.from == kind && it.fact.as_ref() == Some(name));
    let words = match kind {
        RecordKind::CareEvent if recorded.next().is_some() => "care events",
        RecordKind::CareEvent
            if text == fact::FIRST_STATUTORY_REVIEW_ON
                && policy.rulebook.facts.contains_key(text) =>
        {
            return Vec::new();
        }
        RecordKind::CareEvent => {
            policy.dictionary().vocabulary().supplier(text).unwrap_or(Supplier::CareEvents).words()
        }
        RecordKind::Form => {
            let named = recorded.map(|it| it.only.get("form").and_then(Value::as_str));
            let named = named.map(|it| it.map_or("a form".to_owned(), |it| format!("form {it}")));
            return forms(policy, name, About::Case).chain(named).collect();
        }
        RecordKind::Booking
        | RecordKind::Paper
        | RecordKind::LegalAdvice
        | RecordKind::Recommendation
        | RecordKind::Decision
        | RecordKind::MinutesApproval => "panel records",
        RecordKind::FollowUp => "completed tasks",
        RecordKind::TrackerEntry | RecordKind::TrackerFeedback | RecordKind::TrackerMove => {
            "a tracker"
        }
        RecordKind::ExceptionReport => "exception reports",
    };
    vec![words.to_owned()]
}

/// The forms that have the fact as a field.
pub(super) fn forms(
    policy: &Policy,
    name: &FactName,
    about: About,
) -> impl Iterator<Item = String> {
    let forms = policy.rulebook.forms.iter().filter(move |form| form.about == about);
    let giving = forms.filter(|form| {
        fact::submissions_of(&form.code) == name.as_str()
            || form.fields().any(|(field, _)| name.is_camel(field))
    });
    giving.map(|form| format!("form {}", form.code))
}

/// Where a fact comes from, in words, if no record about a child gives it.
fn elsewhere(policy: &Policy, name: &FactName) -> Option<&'static str> {
    let rulebook = &policy.rulebook;
    let is_read = |by: &[Capability]| by.iter().any(|it| policy.capability_reads(*it, name));
    let mut fields = rulebook.trackers.iter().flat_map(|tracker| tracker.fields());
    if fields.any(|(field, _)| name.is_camel(field)) {
        Some("a tracker")
    } else if rulebook.duties.iter().any(|duty| duty.fact.as_ref() == Some(name)) {
        Some("completed duties")
    } else if rulebook.panels.iter().any(|it| fact::members_of(&it.code) == name.as_str()) {
        Some("the members of the panel")
    } else if is_read(&[Capability::Checkpoints, Capability::Exceptions]) {
        None
    } else if is_read(&[Capability::Booking, Capability::Paperwork]) {
        Some("entered by hand, or sent with the booking")
    } else if is_read(&[Capability::Decision, Capability::UrgentDecision, Capability::FollowUp]) {
        Some("entered by hand, or sent with the decision")
    } else {
        None
    }
}
