//! The mechanism `closed_list`: checks that a code is one of those allowed, such as an option, an outcome, a request type or a
//! role that may do something.
//!
//! An unknown code is not checked, unless the rule says when it is required.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Context, MechanismLogic, codes, give, names};
use crate::code::{Code, FactName};
use crate::condition::Condition;
use crate::evaluation::{ClauseAnswer, Effect};
use crate::facts::FactValue;
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ClosedList {
    /// The fact that is checked: a code or a list of codes.
    pub fact: FactName,
    /// The allowed codes.
    #[serde(default)]
    pub allowed: Vec<Code>,
    /// The allowed codes by the code of another fact; `allowed` applies to a code without a list.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub allowed_by: Option<By>,
    /// When the code is required: without it the request is not accepted. The finding is certain if the code is known
    /// to be none, and uncertain if the fact is absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub needed_when: Option<Condition>,
    /// Raised for any other code.
    pub error: Code,
    /// The effect of that error; `flag` accepts the request and reports it.
    #[serde(default = "block")]
    pub effect: Effect,
    /// Names of the results.
    #[serde(default)]
    pub returns: ClosedListResultNames,
}

fn block() -> Effect {
    Effect::Block
}

/// Lists of allowed codes by the code of a fact.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct By {
    /// The fact.
    pub fact: FactName,
    /// Its codes and what each allows.
    pub lists: BTreeMap<Code, Vec<Code>>,
}

/// Names of the results; a result without a name is not returned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Returns")]
pub struct ClosedListResultNames {
    /// Whether the request is accepted.
    pub accepted: Option<FactName>,
    /// The error code if it is rejected.
    pub error: Option<FactName>,
    /// The allowed codes.
    pub allowed: Option<FactName>,
    /// Whether the code is in the list.
    pub in_list: Option<FactName>,
}

impl ClosedList {
    /// The codes that are allowed on the facts of a question.
    pub(crate) fn allowed_in(&self, context: &Context<'_>) -> &[Code] {
        let listed = self.allowed_by.as_ref().and_then(|by| by.lists.get(context.code(&by.fact)?));
        listed.unwrap_or(&self.allowed)
    }
}

impl MechanismLogic for ClosedList {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let allowed = self.allowed_in(context);
        let given: Vec<&Code> =
            context.entries(&self.fact).into_iter().filter_map(FactValue::as_code).collect();
        let lacking = given.is_empty()
            && self.needed_when.as_ref().is_some_and(|needed| needed.holds(context));
        let wrong = lacking || given.iter().any(|code| !allowed.contains(code));
        let refused = wrong && self.effect == Effect::Block;
        let it = &self.returns;
        give(answer, &it.allowed, codes(allowed));
        if lacking || !given.is_empty() {
            give(answer, &it.in_list, !wrong);
            give(answer, &it.accepted, !refused);
            give(answer, &it.error, refused.then_some(self.error.as_str()));
        }
        if wrong {
            let vocabulary = context.policy().dictionary().vocabulary();
            let mut finding = context.finding(rule, &self.error, self.effect, |label| {
                // A refusal goes to the program that sent the code, so it shows codes. Other findings are for people, so they
                // show labels.
                let name = |code: &Code| match refused {
                    true => code.to_string(),
                    false => vocabulary.label(code).to_lowercase(),
                };
                let list: Vec<_> = allowed.iter().map(name).collect();
                format!("{label}. Allowed: {}.", list.join(", "))
            });
            if lacking {
                context.unsettled(&mut finding, std::slice::from_ref(&self.fact));
            }
            answer.findings.push(finding);
        }
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        into.insert(self.fact.clone());
        into.extend(self.allowed_by.iter().map(|by| by.fact.clone()));
        if let Some(needed) = &self.needed_when {
            needed.facts(into);
        }
    }

    fn returns(&self) -> Vec<FactName> {
        let it = &self.returns;
        names([&it.accepted, &it.error, &it.allowed, &it.in_list])
    }
}
