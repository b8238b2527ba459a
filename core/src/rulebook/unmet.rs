//! The key `unmet` of a rule: a finding that the rule raises if one of its own results says that something is missing.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::Rule;
use crate::code::{Code, FactName};
use crate::condition::Condition;
use crate::evaluation::{ClauseAnswer, Effect};
use crate::mechanism::{Context, Mechanism};

/// A result that tells whether something required is there, and the finding that is raised if it is not.
///
/// `false` and a list with entries mean that something is missing. A rule that raised another finding raises no second
/// one.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Unmet {
    /// The result.
    pub result: FactName,
    /// Code of the finding.
    pub flag: Code,
    /// Condition under which it is raised; always if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub when: Option<Condition>,
}

impl Unmet {
    /// Raises the finding if the answer says that something is missing.
    pub(crate) fn raise(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let lacks = match answer.results.get(&self.result.camel()) {
            Some(Value::Bool(met)) => !met,
            Some(Value::Array(missing)) => !missing.is_empty(),
            _ => false,
        };
        let applies = self.when.as_ref().is_none_or(|when| when.holds(context));
        if lacks && applies && answer.findings.is_empty() {
            let mut finding = context.labelled(rule, &self.flag, Effect::Flag);
            if let (Mechanism::Checklist(list), None) = (&rule.rule, &rule.message) {
                finding.message = list.naming_missing(&finding.message, context);
            }
            answer.findings.push(finding);
        }
    }
}
