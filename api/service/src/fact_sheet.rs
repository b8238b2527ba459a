//! Builds the facts of a policy question from records and from the request.

use std::collections::BTreeSet;

use chrono::{DateTime, NaiveDate, NaiveTime, Utc};
use permanence_core::calendar::london;
use permanence_core::evaluation::{Capability, Certainty, Effect, Finding};
use permanence_core::facts::{Dictionary, FactValue};
use permanence_core::rulebook::Policy;
use permanence_core::{Code, FactName, Facts};
use serde_json::{Map, Value};

use crate::{Fault, ServiceError};

/// Facts under construction. A fact that is not set remains unknown.
#[derive(Debug, Clone, Default)]
pub struct FactSheet(Facts);

impl From<Facts> for FactSheet {
    fn from(facts: Facts) -> Self {
        Self(facts)
    }
}

impl FactSheet {
    #[must_use]
    pub fn into_facts(self) -> Facts {
        self.0
    }

    pub fn set(&mut self, name: &str, value: Option<FactValue>) -> &mut Self {
        if let (Ok(name), Some(value)) = (FactName::new(name), value) {
            self.0.insert(name, value);
        }
        self
    }

    pub fn code(&mut self, name: &str, code: Option<&Code>) -> &mut Self {
        self.set(name, code.cloned().map(FactValue::Code))
    }

    pub fn day(&mut self, name: &str, day: Option<NaiveDate>) -> &mut Self {
        self.set(name, day.map(FactValue::Date))
    }

    pub fn time(&mut self, name: &str, time: Option<NaiveTime>) -> &mut Self {
        self.set(name, time.map(FactValue::Time))
    }

    pub fn moment(&mut self, name: &str, at: Option<DateTime<Utc>>) -> &mut Self {
        self.set(name, at.map(local))
    }

    pub fn text(&mut self, name: &str, text: Option<&str>) -> &mut Self {
        self.set(name, text.map(|text| FactValue::Text(text.to_owned())))
    }

    pub fn answer(&mut self, name: &str, answer: Option<bool>) -> &mut Self {
        self.set(name, answer.map(FactValue::Boolean))
    }

    /// Adds facts from stored JSON. Facts that the dictionary does not accept are left out: they were validated when they were
    /// stored.
    pub fn read(&mut self, members: &Map<String, Value>, dictionary: &Dictionary) -> &mut Self {
        // Unknown names are skipped first, because parsing one searches for similar names to suggest, which is slow.
        let known = members.iter().filter(|(name, _)| dictionary.by_wire_name(name).is_some());
        for (name, value) in known {
            let one = Map::from_iter([(name.clone(), value.clone())]);
            if let Ok(facts) = Facts::read_stored(&one, dictionary) {
                for (name, value) in facts.iter() {
                    self.0.insert(name.clone(), value.clone());
                }
            }
        }
        self
    }
}

/// Converts a timestamp to local time.
#[must_use]
pub fn local(at: DateTime<Utc>) -> FactValue {
    FactValue::DateTime(london::local(at))
}

/// The local day of a moment.
#[must_use]
pub fn local_day(at: DateTime<Utc>) -> NaiveDate {
    london::local(at).date()
}

/// Builds a record from the members that have a value.
#[must_use]
pub fn record<const N: usize>(members: [(&str, Option<FactValue>); N]) -> FactValue {
    let members =
        members.into_iter().filter_map(|(name, value)| Some((FactName::new(name).ok()?, value?)));
    FactValue::Record(members.collect())
}

#[must_use]
pub fn code_list(codes: &[Code]) -> FactValue {
    FactValue::List(codes.iter().cloned().map(FactValue::Code).collect())
}

/// Completes typed facts with the `others`, which have to be read from their JSON. Also returns the names of those whose value
/// the dictionary does not accept.
pub fn with_accepted(
    mut typed: Facts,
    others: Map<String, Value>,
    dictionary: &Dictionary,
) -> (Facts, BTreeSet<FactName>) {
    let (converted, rejected) = read_accepted(others, dictionary);
    for (name, value) in converted.iter() {
        if typed.is_absent(name.as_str()) {
            typed.insert(name.clone(), value.clone());
        }
    }
    (typed, rejected)
}

fn read_accepted(
    mut members: Map<String, Value>,
    dictionary: &Dictionary,
) -> (Facts, BTreeSet<FactName>) {
    members.retain(|name, _| dictionary.by_wire_name(name).is_some());
    if let Ok(facts) = Facts::read_stored(&members, dictionary) {
        return (facts, BTreeSet::new());
    }
    let mut sheet = FactSheet::default();
    sheet.read(&members, dictionary);
    let names = members.keys().filter_map(|wire| Some(dictionary.by_wire_name(wire)?.0));
    let rejected = names.filter(|name| sheet.0.is_absent(name.as_str())).cloned().collect();
    (sheet.0, rejected)
}

/// A finding which says that the rules lacked some facts, because the council's dictionary does not accept their values.
pub fn not_accepted(
    policy: &Policy,
    capability: Capability,
    rejected: &BTreeSet<FactName>,
) -> Option<Finding> {
    let is_read = |name: &&FactName| policy.capability_reads(capability, name);
    let missing: Vec<String> = rejected.iter().filter(is_read).map(FactName::camel).collect();
    let code = Code::new("fact_not_accepted").ok().filter(|_| !missing.is_empty())?;
    let message = format!(
        "The council's rulebook does not accept the recorded value of {}, so its rules cannot read it. Correct the record or the rulebook.",
        missing.join(", ")
    );
    let finding = Finding::new(code, Effect::Flag, message);
    Some(Finding { certainty: Certainty::CannotBeKnown, missing, ..finding })
}

/// Reads facts from a request; every error has a pointer below `base`.
pub fn read_sent(
    base: &str,
    members: &Map<String, Value>,
    dictionary: &Dictionary,
) -> Result<Facts, ServiceError> {
    Facts::read(members, dictionary).map_err(|errors| {
        let fault = |error: permanence_core::FactError| {
            Fault::new(format!("{base}{}", error.pointer), error.code, sentence(&error.message))
        };
        ServiceError::Invalid(errors.into_iter().map(fault).collect())
    })
}

/// Formats a message as a sentence.
pub fn sentence(text: &str) -> String {
    let mut chars = text.chars();
    let first: String = chars.next().map(|c| c.to_uppercase().collect()).unwrap_or_default();
    format!("{first}{}.", chars.as_str().trim_end_matches('.'))
}
