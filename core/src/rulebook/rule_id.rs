//! An id for a rule of the law or of a council's policy, so that a finding can be traced back to its rule. Rules have no names,
//! and one clause can have several.

use chrono::NaiveDate;

use super::{Policy, Rule};
use crate::statute;

/// The position of a rule in its edition. It is never stored, because the positions change with the next edition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RuleId {
    /// For a rule of the law: a day on which its edition is in force.
    law_on: Option<NaiveDate>,
    index: usize,
}

impl RuleId {
    /// The id of a rule; `None` if the rule does not belong to this edition.
    pub(crate) fn of(rule: &Rule, edition: &Policy, as_of: NaiveDate) -> Option<Self> {
        let index = edition.rulebook.rules.element_offset(rule)?;
        Some(Self { law_on: statute::is_law(edition).then_some(as_of), index })
    }

    /// The rule itself. `policy` is the council's edition that was asked.
    pub fn rule(self, policy: &Policy) -> Option<&Rule> {
        let edition = match self.law_on {
            Some(day) => statute::on(day)?,
            None => policy,
        };
        edition.rulebook.rules.get(self.index)
    }
}
