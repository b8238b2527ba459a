//! Turns a [`Sheet`] into the facts of a policy question, with the names and types of the council's dictionary.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_core::care::{CareValue, last_days};
use permanence_core::contract::fact;
use permanence_core::{FactName, Facts, statute};
use permanence_service::fact_sheet::with_accepted;
use serde_json::Map;

use super::of_case;
use super::sheet::Sheet;

/// The facts of a question before the dictionary has checked them.
pub(super) struct QuestionValues<'a> {
    values: BTreeMap<&'a str, Cow<'a, CareValue>>,
    /// The facts whose sources have ended, by the last day on which they are known.
    pub(super) known_to: Vec<(NaiveDate, Vec<&'a str>)>,
}

impl<'a> QuestionValues<'a> {
    /// Sets a fact, or makes it unknown.
    pub(super) fn set(&mut self, name: &'a str, value: Option<impl Into<CareValue>>) {
        match value {
            Some(value) => self.values.insert(name, Cow::Owned(value.into())),
            None => self.values.remove(name),
        };
    }

    /// Sets a fact if there is a value. Otherwise the value from the records stays.
    pub(super) fn add(&mut self, name: &'a str, value: Option<impl Into<CareValue>>) {
        if value.is_some() {
            self.set(name, value);
        }
    }
}

impl Sheet<'_> {
    /// The facts for a question. Later dates are left out, unless the dictionary marks the fact as planned or the law needs them.
    pub fn facts(&self) -> Facts {
        self.facts_and_rejected().0
    }

    /// The result of [`Sheet::facts`], and the names of the facts that are unknown only because the dictionary does
    /// not accept their value.
    pub fn facts_and_rejected(&self) -> (Facts, BTreeSet<FactName>) {
        let (dictionary, mut typed, mut others) = (self.dictionary, Facts::default(), Map::new());
        for (name, value) in self.question_values() {
            if let Some((own, value)) = dictionary.typed(name, &value) {
                typed.insert(own.clone(), value);
            } else if let Some((own, _)) = dictionary.by_name(name) {
                others.insert(own.camel(), value.to_json());
            }
        }
        let (mut facts, mut rejected) = with_accepted(typed, others, dictionary);
        rejected.extend(self.rejected.iter().filter(|it| facts.is_absent(it.as_str())).cloned());
        facts.retain(|name, value| {
            value.as_date().is_none_or(|day| day <= self.as_of)
                || dictionary.get(name.as_str()).is_some_and(|fact| fact.planned)
                || statute::needs_later_day(name)
        });
        (facts, rejected)
    }

    fn question_values(&self) -> BTreeMap<&str, Cow<'_, CareValue>> {
        let values =
            self.settled.iter().map(|(name, it)| (name.as_str(), Cow::Borrowed(&it.sourced.value)));
        let mut all =
            QuestionValues { values: values.collect(), known_to: last_days(&self.settled) };
        self.add_last_days(&mut all);
        of_case::add_facts(self, &mut all);
        // A fact set by name is exact and current, even if the value in the records is not.
        let names = |names: Vec<&str>| -> CareValue {
            let others = names
                .into_iter()
                .filter(|name| self.user_facts_in_force().all(|it| it.name != *name));
            others.map(|name| CareValue::Text(name.into())).collect()
        };
        let bounds = self.settled.iter().filter(|(_, it)| it.sourced.may_be_earlier);
        let bounds: Vec<&str> = bounds.map(|(name, _)| name.as_str()).collect();
        all.add(fact::LOWER_BOUNDS, (!bounds.is_empty()).then(|| names(bounds)));
        let source = |(to, facts): (NaiveDate, _)| {
            CareValue::Record(vec![(fact::KNOWN_TO, to.into()), (fact::FACTS, names(facts))])
        };
        let sources: CareValue =
            std::mem::take(&mut all.known_to).into_iter().map(source).collect();
        all.set(fact::FACTS_KNOWN_TO, Some(sources));
        let own_name = |name: &str| self.dictionary.by_name(name).map(|(own, _)| own);
        for said in self.user_facts_in_force() {
            // The records can give the same fact under an older name.
            let name = said.name.as_str();
            all.values.retain(|other, _| own_name(other) != own_name(name));
            all.values.extend(self.value_of(said).map(|it| (name, Cow::Borrowed(it))));
        }
        all.values
    }
}
