//! The mechanism `lookup`: a table of conditions and their results. The first row whose condition holds is used.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Context, MechanismLogic};
use crate::code::{Code, FactName};
use crate::condition::Condition;
use crate::evaluation::{ClauseAnswer, Effect};
use crate::facts::FactValue;
use crate::lists::distinct;
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Lookup {
    /// The rows.
    pub rows: Vec<Row>,
    /// Results if no row holds.
    #[serde(default)]
    pub otherwise: BTreeMap<FactName, Value>,
    /// Results that repeat a fact; null if it is unknown.
    #[serde(default)]
    pub repeats: BTreeMap<FactName, FactName>,
    /// The fact with the day from which the flag of a row holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<FactName>,
    /// A result that a fact should equal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub compare: Option<Compare>,
}

/// A row.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Row {
    /// Its condition; if absent, the row always holds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<Condition>,
    /// The results that it returns.
    pub gives: BTreeMap<FactName, Value>,
    /// Raised if this row is used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag: Option<Code>,
    /// The effect of the flag.
    #[serde(default = "super::flag")]
    pub effect: Effect,
}

/// A result that a fact should equal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Compare {
    /// The result.
    pub result: FactName,
    /// The fact.
    pub fact: FactName,
    /// Raised if they differ.
    pub flag: Code,
}

impl MechanismLogic for Lookup {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let row =
            self.rows.iter().find(|row| row.when.as_ref().is_none_or(|when| when.holds(context)));
        for (name, value) in row.map_or(&self.otherwise, |row| &row.gives) {
            answer.set(name, value.clone());
        }
        for (name, fact) in &self.repeats {
            let value = context.value(fact).map_or(Value::Null, FactValue::to_json);
            answer.set(name, value);
        }
        if let Some((flag, effect)) = row.and_then(|row| Some((row.flag.as_ref()?, row.effect))) {
            let mut finding = context.labelled(rule, flag, effect);
            if let Some(fact) = &self.since
                && let Some(since) = context.date(fact).filter(|day| *day <= context.as_of())
            {
                context.anchor(&mut finding, fact, since);
                finding.ran_out_on = Some(since);
            }
            answer.findings.push(finding);
        }
        if let Some(compare) = &self.compare
            && let Some(given) = context.value(&compare.fact)
            && let Some(computed) = answer.results.get(&compare.result.camel())
            && !computed.is_null()
            && given.to_json() != *computed
        {
            let finding = context.labelled(rule, &compare.flag, Effect::Flag);
            answer.findings.push(finding);
        }
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        for when in self.rows.iter().filter_map(|row| row.when.as_ref()) {
            when.facts(into);
        }
        into.extend(self.repeats.values().chain(&self.since).cloned());
        into.extend(self.compare.iter().map(|compare| compare.fact.clone()));
    }

    fn returns(&self) -> Vec<FactName> {
        let of_rows = self.rows.iter().flat_map(|row| row.gives.keys());
        distinct(of_rows.chain(self.otherwise.keys()).chain(self.repeats.keys()).cloned())
    }
}
