//! The facts worked out from a care history, each with the record that shows it.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use serde_json::{Map, Value, json};

use crate::care::spells::Start;
use crate::care::{CareValue, Source};
use crate::code::camel;

/// A fact with its source.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CareFact {
    /// Its value.
    pub value: CareValue,
    /// Whether the true date may be earlier.
    pub may_be_earlier: bool,
    /// The record that shows it; `None` if it follows from the history as a whole.
    pub source: Option<Source>,
}

/// All facts of a history, by name in snake case.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CareFacts(BTreeMap<&'static str, CareFact>);

impl CareFacts {
    /// One fact; `None` if it is unknown.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&CareFact> {
        self.0.get(name)
    }

    /// Every fact in the order of names.
    pub fn iter(&self) -> impl Iterator<Item = (&'static str, &CareFact)> {
        self.0.iter().map(|(name, fact)| (*name, fact))
    }

    /// The names of the facts whose true date may be earlier.
    #[must_use]
    pub fn lower_bounds(&self) -> Vec<&'static str> {
        self.iter().filter(|(_, fact)| fact.may_be_earlier).map(|(name, _)| name).collect()
    }

    /// The facts as members of a policy question: names in camel case, with `lowerBounds` if there are any.
    #[must_use]
    pub fn to_json(&self) -> Map<String, Value> {
        let mut facts: Map<String, Value> =
            self.iter().map(|(name, fact)| (camel(name), fact.value.to_json())).collect();
        let bounds = self.lower_bounds();
        if !bounds.is_empty() {
            facts.insert("lowerBounds".to_owned(), json!(bounds));
        }
        facts
    }

    pub(super) fn set(&mut self, name: &'static str, value: CareValue, source: Option<&Source>) {
        self.0.insert(name, CareFact { value, may_be_earlier: false, source: source.cloned() });
    }

    pub(super) fn none(&mut self, name: &'static str) {
        self.set(name, CareValue::None, None);
    }

    pub(super) fn set_day(&mut self, name: &'static str, day: NaiveDate, source: Option<&Source>) {
        self.set(name, CareValue::Day(day), source);
    }

    pub(super) fn start(&mut self, name: &'static str, start: Start<'_>) {
        let fact = CareFact {
            value: CareValue::Day(start.on),
            may_be_earlier: start.may_be_earlier,
            source: Some(start.shown_by.source.clone()),
        };
        self.0.insert(name, fact);
    }
}
