//! The mechanism `count`: counts the events in the period of the question.
//!
//! An event without a day counts, because nothing shows that it is outside the period.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Context, MechanismLogic};
use crate::code::FactName;
use crate::evaluation::ClauseAnswer;
use crate::facts::FactValue;
use crate::rulebook::{Rule, Rulebook};

/// Parameters.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Count {
    /// The fact that lists the events: days, or entries with a day.
    pub events: FactName,
    /// The member of an entry with the day of the event; the first day in the entry if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on: Option<FactName>,
    /// The member of an entry that says whether it counts; an entry of `events` counts unless it says no.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub marked: Option<FactName>,
    /// A fact that lists events of several kinds; only those with a yes under `marked` count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub also_in: Option<FactName>,
    /// Name of the result.
    pub returns: FactName,
}

impl Count {
    /// The entries of a list that had happened by the day in question.
    fn happened<'a>(&self, context: &Context<'a>, list: &FactName) -> Vec<&'a FactValue> {
        if self.on.is_none() {
            return context.entries(list);
        }
        let entries = context.facts().list(list.as_str()).iter();
        entries.filter(|it| self.day_of(it).is_none_or(|day| day <= context.as_of())).collect()
    }

    fn day_of(&self, entry: &FactValue) -> Option<NaiveDate> {
        entry.as_date().or_else(|| match &self.on {
            Some(on) => entry.member(on.as_str())?.as_date(),
            None => entry.member_date(),
        })
    }

    /// Whether the entry is marked as one that counts.
    fn mark(&self, entry: &FactValue) -> Option<bool> {
        match entry.member(self.marked.as_ref()?.as_str()) {
            Some(FactValue::Boolean(counts)) => Some(*counts),
            _ => None,
        }
    }
}

impl MechanismLogic for Count {
    fn answer(&self, context: &Context<'_>, _: &Rule, answer: &mut ClauseAnswer) {
        let period = context.period();
        let own = self.happened(context, &self.events).into_iter();
        let own = own.filter(|entry| self.mark(entry) != Some(false));
        let others = self.also_in.iter().flat_map(|list| self.happened(context, list));
        let others = others.filter(|entry| self.mark(entry) == Some(true));
        let within = |entry: &&FactValue| match (period, self.day_of(entry)) {
            (Some(period), Some(day)) => period.contains(day),
            _ => true,
        };
        answer.set(&self.returns, own.chain(others).filter(within).count());
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.extend(self.also_in.iter().chain([&self.events]).cloned());
        into.extend(FactName::all(Context::PERIOD));
    }

    fn returns(&self) -> Vec<FactName> {
        vec![self.returns.clone()]
    }

    fn problems(&self, _: &Rulebook) -> Vec<String> {
        if self.also_in.is_some() && self.marked.is_none() {
            return vec![
                "a count with also_in needs marked, which says which of its entries count".into(),
            ];
        }
        Vec::new()
    }
}
