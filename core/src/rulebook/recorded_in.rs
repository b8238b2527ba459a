//! The key `states.recorded_in` of a rule: where staff record the step that clears the rule's findings, such as a form or a care
//! event.

use serde::Deserialize;
use serde_json::Value;

use super::Rule;
use super::mistakes::Checker;
use crate::contract::record::CARE_EVENT_KINDS;
use crate::{Code, FactName};

/// The key under `states` that holds the place. Unlike the other keys there, it is not a result.
const KEY: &str = "recorded_in";

/// The value of `states.recorded_in`, such as `{ form: care_plan }`.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RecordedIn {
    /// A fact that staff set by name.
    Fact(FactName),
    /// A form about the case.
    Form(Code),
    /// A care event of this kind.
    CareEvent(Code),
    /// An open task of the child with one of these codes; with no code, any action that the panel set.
    Tasks(Vec<Code>),
    /// A new entry on this tracker.
    Tracker(Code),
    /// The child's present entry on this tracker.
    TrackerEntry(Code),
    /// A decision outside panel on this type of request.
    Decision(Code),
    /// An exception report.
    ExceptionReport,
    /// An exception report with which a manager accepts the delay.
    AcceptedDelay,
}

impl Rule {
    /// Where the step is recorded; `None` if the rule does not state it, or states it wrongly.
    pub fn recorded_in(&self) -> Option<RecordedIn> {
        RecordedIn::deserialize(self.states.get(KEY)?).ok()
    }

    /// The fixed results of `states`.
    pub(crate) fn fixed_results(&self) -> impl Iterator<Item = (&FactName, &Value)> {
        self.states.iter().filter(|(name, _)| **name != KEY || self.recorded_in().is_none())
    }

    pub(super) fn check_recorded_in(&self, found: &mut Checker<'_>) {
        let rulebook = found.rulebook;
        match self.recorded_in() {
            Some(RecordedIn::Fact(name)) => found.fact(&name),
            Some(RecordedIn::Form(code)) => {
                let forms = rulebook.forms.iter().map(|it| &it.code);
                found.among(&code, "a form of this rulebook", forms, "Add it under forms");
            }
            Some(RecordedIn::CareEvent(kind)) => {
                found.among(
                    &kind,
                    "a kind of care event",
                    CARE_EVENT_KINDS,
                    "Choose one such as review",
                );
            }
            Some(RecordedIn::Tracker(code) | RecordedIn::TrackerEntry(code)) => {
                let trackers = rulebook.trackers.iter().map(|it| &it.code);
                found.among(&code, "a tracker of this rulebook", trackers, "Add it under trackers");
            }
            Some(RecordedIn::Tasks(codes)) => found.listed("actions", &codes),
            Some(RecordedIn::Decision(request)) => found.listed("request_types", [&request]),
            None if self.states.contains_key(KEY) => {
                found.about(KEY, "recorded_in takes one place, such as { form: care_plan } or { fact: visited_on }");
            }
            _ => {}
        }
    }
}
