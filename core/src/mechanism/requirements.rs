//! The mechanism `requirements`: several conditions that must all hold. Each one that does not gives its own reason, in the order
//! of the clause.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Context, MechanismLogic, codes, give, names};
use crate::code::{Code, FactName};
use crate::condition::Condition;
use crate::evaluation::{ClauseAnswer, Effect};
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Requirements {
    /// The conditions, in the order of the clause.
    pub all: Vec<Requirement>,
    /// The effect of a reason; `block` rejects the request.
    #[serde(default = "reason")]
    pub effect: Effect,
    /// Names of the results.
    #[serde(default)]
    pub returns: RequirementsResultNames,
}

/// One condition that must hold.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Requirement {
    /// The reason given while it does not hold.
    pub reason: Code,
    /// The condition.
    pub requires: Condition,
    /// Facts without which the reason cannot be certain.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub settled_by: Vec<FactName>,
}

/// Names of the results; a result without a name is not returned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Returns")]
pub struct RequirementsResultNames {
    /// Whether all conditions hold.
    pub met: Option<FactName>,
    /// The reasons; empty if all conditions hold.
    pub reasons: Option<FactName>,
    /// Whether the request is accepted.
    pub accepted: Option<FactName>,
    /// The error code if it is rejected: the first reason.
    pub error: Option<FactName>,
}

fn reason() -> Effect {
    Effect::Reason
}

impl MechanismLogic for Requirements {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let reports = rule.reports_unknown(context);
        let is_met = |one: &Requirement| one.requires.decided(context, reports) == Some(true);
        let lacking: Vec<&Requirement> = self.all.iter().filter(|one| !is_met(one)).collect();
        let reasons: Vec<&Code> = lacking.iter().map(|one| &one.reason).collect();
        let it = &self.returns;
        give(answer, &it.met, reasons.is_empty());
        give(answer, &it.reasons, codes(reasons.iter().copied()));
        give(answer, &it.accepted, reasons.is_empty());
        give(answer, &it.error, reasons.first().map(|code| code.as_str()));
        let settled = rule.certain_when.as_ref().is_some_and(|it| it.holds(context));
        for one in lacking {
            let mut finding = context.labelled(rule, &one.reason, self.effect);
            if !settled {
                context.unsettled(&mut finding, &one.settled_by);
            }
            rule.doubt(&mut finding, &one.requires, context);
            answer.findings.push(finding);
        }
    }

    fn not_applicable(&self, answer: &mut ClauseAnswer) {
        give(answer, &self.returns.reasons, Value::Array(Vec::new()));
        give(answer, &self.returns.error, Value::Null);
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        for one in &self.all {
            one.requires.facts(into);
            into.extend(one.settled_by.iter().cloned());
        }
    }

    fn returns(&self) -> Vec<FactName> {
        let it = &self.returns;
        names([&it.met, &it.reasons, &it.accepted, &it.error])
    }
}
