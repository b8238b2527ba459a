//! The mechanism `same_grade`: checks that a substitute has the same grade as the member whom they replace.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::attendees::{AttendanceFacts, SUBSTITUTE_GRADE, is_same_role};
use super::doubt;
use crate::code::{Code, FactName};
use crate::contract::fact;
use crate::evaluation::{ClauseAnswer, Effect};
use crate::facts::FactType;
use crate::mechanism::{Context, MechanismLogic};
use crate::rulebook::{Rule, Rulebook};

const RESULTS: [&str; 2] = ["accepted", "error"];

/// Refuses a substitute whose grade differs from the member's, apart from capitals and spaces. A grade that is not recorded
/// is flagged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct SameGrade {
    /// The roles whose substitutes are checked, such as `[iro_manager]`. Default: all.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub of: Vec<Code>,
    /// Code of the refusal and of the flag, such as `substitute_grade_differs`.
    pub error: Code,
    /// The facts that say who attends, if questions use more than `present`; as for `quorum`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub given: Vec<FactName>,
}

/// The members of an attendance entry with the two grades.
pub(super) fn members() -> [(&'static str, FactType); 2] {
    [fact::GRADE, fact::MEMBER_GRADE]
        .map(|name| (name, FactType::OneOf(vec![FactType::Text, FactType::Integer])))
}

impl MechanismLogic for SameGrade {
    fn answer(&self, context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
        let is_checked =
            |role: &Code| self.of.is_empty() || self.of.iter().any(|own| is_same_role(own, role));
        let mut is_refused = false;
        for place in AttendanceFacts::new(context, &self.given).places() {
            let Some(grades) = place.grades.as_ref().filter(|_| place.role.is_none_or(is_checked))
            else {
                continue;
            };
            let unknown = [SUBSTITUTE_GRADE, fact::MEMBER_GRADE].into_iter().zip(grades);
            let unknown: Vec<&str> =
                unknown.filter(|(_, grade)| grade.is_none()).map(|(name, _)| name).collect();
            let (effect, says) = match place.has_other_grade() {
                true => (Effect::Block, "this one has another"),
                false if unknown.is_empty() => continue,
                false => (Effect::Flag, "whether this one has cannot be known"),
            };
            is_refused |= effect == Effect::Block;
            let mut finding = context.finding(rule, &self.error, effect, |_| {
                format!("A substitute has the same grade as the member; {says}.")
            });
            if let Some(role) = place.role {
                finding.evidence.insert("substituteFor".into(), role.as_str().into());
            }
            if !unknown.is_empty() {
                doubt(&mut finding, unknown);
            }
            answer.findings.push(finding);
        }
        let [accepted, error] = RESULTS;
        answer.results.insert(accepted.into(), (!is_refused).into());
        answer.results.insert(error.into(), is_refused.then_some(self.error.as_str()).into());
    }

    fn facts(&self, into: &mut BTreeSet<FactName>) {
        AttendanceFacts::facts(&self.given, into);
    }

    fn of_attendees(&self) -> Vec<(&'static str, FactType)> {
        members().into()
    }

    fn returns(&self) -> Vec<FactName> {
        FactName::all(RESULTS).collect()
    }

    fn problems(&self, _: &Rulebook) -> Vec<String> {
        AttendanceFacts::problems(&self.given)
    }
}
