//! Decides whether a rule's `when` holds for a question, and what follows if a missing fact leaves that open.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Rule;
use crate::condition::Condition;
use crate::evaluation::{Certainty, Finding};
use crate::mechanism::Context;

/// What happens if a fact is missing that could change the answer.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum IfUnknown {
    /// A test of a missing fact fails, and a missing event has not happened.
    #[default]
    Ignore,
    /// The answer says that it cannot be known, and names the missing facts.
    Report,
}

impl IfUnknown {
    pub(super) fn is_default(&self) -> bool {
        *self == Self::Ignore
    }
}

impl Rule {
    /// Whether its `when` holds; `None` if the rule reports unknown facts and one of them could change that. The rule runs
    /// unless this is `Some(false)`.
    pub fn applies(&self, context: &Context<'_>) -> Option<bool> {
        let reports = self.if_unknown == IfUnknown::Report;
        self.when.as_ref().map_or(Some(true), |when| when.decided(context, reports))
    }

    /// Whether the rule's findings should name the missing facts that could satisfy it.
    pub(crate) fn reports_unknown(&self, context: &Context<'_>) -> bool {
        self.if_unknown == IfUnknown::Report
            && !self.certain_when.as_ref().is_some_and(|it| it.holds(context))
    }

    /// Marks a finding as unknown if a missing fact could make the required condition hold.
    pub(crate) fn doubt(&self, finding: &mut Finding, it: &Condition, context: &Context<'_>) {
        if self.reports_unknown(context) && it.settled(context).is_none() {
            finding.certainty = Certainty::CannotBeKnown;
            finding.lacks(it.missing(context));
        }
    }
}
