//! The mechanism `must_be_recorded`: checks that something is recorded once the rule applies, such as a plan, a meeting, a reason
//! or a consent.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Context, MechanismLogic, give, names};
use crate::code::{Code, FactName};
use crate::condition::Condition;
use crate::evaluation::{ClauseAnswer, Effect};
use crate::rulebook::Rule;

/// Parameters.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct MustBeRecorded {
    /// The condition that must hold.
    pub requires: Condition,
    /// Raised while it does not hold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub flag: Option<Code>,
    /// The effect of the flag; `block` rejects the request.
    #[serde(default = "super::flag")]
    pub effect: Effect,
    /// The fact with the day from which it is required.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<FactName>,
    /// Names of the results.
    #[serde(default)]
    pub returns: MustBeRecordedResultNames,
}

/// Names of the results; a result without a name is not returned.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Returns")]
pub struct MustBeRecordedResultNames {
    /// Whether it holds.
    pub met: Option<FactName>,
    /// Whether the flag is raised.
    pub raised: Option<FactName>,
    /// The flag in a list, which is empty if it is not raised.
    pub reasons: Option<FactName>,
    /// Whether the request is accepted.
    pub accepted: Option<FactName>,
    /// The error code if it is rejected.
    pub error: Option<FactName>,
}

impl MechanismLogic for MustBeRecorded {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let decided = self.requires.decided(context, rule.reports_unknown(context));
        let met = decided == Some(true);
        let raised = self.flag.as_ref().filter(|_| !met);
        give(answer, &self.returns.met, decided);
        give(answer, &self.returns.raised, decided.map(|met| !met));
        give(answer, &self.returns.reasons, super::codes(raised));
        give(answer, &self.returns.accepted, met);
        give(answer, &self.returns.error, raised.map(|code| code.as_str()));
        if let Some(flag) = raised {
            let mut finding = context.labelled(rule, flag, self.effect);
            rule.doubt(&mut finding, &self.requires, context);
            if let Some((fact, since)) =
                self.since.as_ref().and_then(|fact| Some((fact, context.date(fact)?)))
            {
                context.anchor(&mut finding, fact, since);
                finding.ran_out_on = Some(since);
            }
            answer.findings.push(finding);
        }
    }

    fn not_applicable(&self, answer: &mut ClauseAnswer) {
        give(answer, &self.returns.raised, false);
        give(answer, &self.returns.reasons, Value::Array(Vec::new()));
        give(answer, &self.returns.accepted, true);
        give(answer, &self.returns.error, Value::Null);
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        self.requires.facts(into);
        into.extend(self.since.clone());
    }

    fn returns(&self) -> Vec<FactName> {
        let it = &self.returns;
        names([&it.met, &it.raised, &it.reasons, &it.accepted, &it.error])
    }
}
