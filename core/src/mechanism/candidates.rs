//! The mechanism `candidates`: returns every entry of a list whose condition holds, such as the sections of a tracker that fit a
//! child or the routes that are open.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Context, MechanismLogic};
use crate::code::FactName;
use crate::condition::Condition;
use crate::evaluation::ClauseAnswer;
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Candidates {
    /// The candidates, in the order of the result.
    pub of: Vec<Candidate>,
    /// Name of the result: the list of candidates that fit.
    pub returns: FactName,
}

/// An entry that may fit.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Candidate {
    /// Its name, as the council writes it.
    pub name: String,
    /// When it fits.
    pub when: Condition,
}

impl MechanismLogic for Candidates {
    fn answer(&self, context: &Context<'_>, _: &Rule, answer: &mut ClauseAnswer) {
        let fit: Vec<Value> = self
            .of
            .iter()
            .filter(|one| one.when.holds(context))
            .map(|one| one.name.clone().into())
            .collect();
        answer.set(&self.returns, fit);
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        self.of.iter().for_each(|one| one.when.facts(into));
    }

    fn returns(&self) -> Vec<FactName> {
        vec![self.returns.clone()]
    }
}
