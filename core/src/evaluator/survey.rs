//! Which clauses apply to a child, and which of their dates are still to be met. An answer shows neither: a rule that
//! does not apply and one that is met both give no finding.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use serde_json::Value;

use super::{Asked, CodedRules, EvaluationError, Part, Prepared};
use crate::code::{ClauseId, FactName};
use crate::evaluation::{Capability, Certainty, ClauseAnswer, Question};
use crate::mechanism::{Coded, Context, Mechanism};
use crate::rulebook::{Policy, Rule};

/// An edition whose time limits all return their date and status.
#[derive(Debug, Clone)]
pub struct Survey(Policy);

/// The clauses that apply to one child, each with its last days in time that are not met yet.
pub type Applying = BTreeMap<ClauseId, BTreeSet<NaiveDate>>;

impl Policy {
    /// The rules that are asked about every child: those of the weekly list, and the due dates that belong to no
    /// sitting, booking, decision or form.
    pub fn rules_about_children(&self) -> Vec<&Rule> {
        let is_about_children = |belongs: &[bool; 13]| {
            let mut own = Capability::ALL.into_iter().zip(belongs).filter(|(_, is)| **is);
            own.clone().any(|(it, _)| it == Capability::Exceptions)
                || own.all(|(it, _)| it == Capability::Checkpoints)
        };
        let rules = self.rules_of_several(Capability::ALL).into_iter();
        rules.filter(|(_, belongs)| is_about_children(belongs)).map(|(rule, _)| rule).collect()
    }
}

impl Survey {
    /// Prepares an edition.
    pub fn new(policy: &Policy) -> Self {
        let mut policy = policy.clone();
        let name = |result: &mut Option<FactName>, name: &str| {
            *result = result.take().or_else(|| FactName::new(name).ok());
        };
        for rule in &mut policy.rulebook.rules {
            match &mut rule.rule {
                Mechanism::DueDate(it) => {
                    name(&mut it.returns.due, "surveyed_on");
                    name(&mut it.returns.status, "surveyed");
                }
                Mechanism::Threshold(it) => {
                    name(&mut it.returns.due_from, "surveyed_on");
                    name(&mut it.returns.due, "surveyed");
                }
                _ => {}
            }
        }
        Self(policy)
    }

    /// The clauses that apply to a child. A time limit applies once its clock has started, and a rule with
    /// `for_each` if there is an entry. A coded rule applies if its conditions hold; its code is not called.
    pub fn of(&self, question: &Question) -> Result<Applying, EvaluationError> {
        let rules = self.0.rules_about_children();
        let parts = Prepared::run_one(&self.0, &rules, question, &WithoutCode, Asked::Capability)?;
        let mut applying = Applying::new();
        for part in parts {
            if let Some(days) = days_to_meet(&part, self.has_entry(part.rule, question)) {
                for clause in part.clauses.iter() {
                    applying.entry(clause.clone()).or_default().extend(&days);
                }
            }
        }
        Ok(applying)
    }

    /// `None` unless the rule runs for each entry of a list.
    fn has_entry(&self, rule: &Rule, question: &Question) -> Option<bool> {
        let each = rule.for_each.as_ref()?;
        let question = self.0.with_derived([rule], question);
        Some(each.has_entry(&Context::new(&self.0, question.as_of, &question.facts)))
    }
}

/// `None` if the rule does not apply, or a missing fact leaves that open.
fn days_to_meet(part: &Part<'_>, has_entry: Option<bool>) -> Option<Vec<NaiveDate>> {
    let result = |name: &Option<FactName>| part.said.results.get(&name.as_ref()?.camel());
    let day = |name: &Option<FactName>| result(name)?.as_str()?.parse::<NaiveDate>().ok();
    let (has_started, open) = match &part.rule.rule {
        Mechanism::DueDate(it) => {
            let (due, status) = (day(&it.returns.due), result(&it.returns.status));
            let is_open = matches!(status.and_then(Value::as_str), Some("open" | "overdue"));
            (due.is_some(), due.filter(|_| is_open))
        }
        Mechanism::Threshold(it) => {
            let due = day(&it.returns.due_from).and_then(|day| day.pred_opt());
            (due.is_some(), due.filter(|_| result(&it.returns.due).is_some_and(Value::is_boolean)))
        }
        _ => (true, None),
    };
    let findings = &part.said.findings;
    let is_raised = findings.iter().any(|it| it.certainty != Certainty::CannotBeKnown);
    let raised = findings.iter().filter_map(|it| it.due_on.or_else(|| it.ran_out_on?.pred_opt()));
    let days = raised.chain(open).filter(|_| !part.drift_has_ended);
    (part.is_sure && (has_entry.unwrap_or(has_started) || is_raised)).then(|| days.collect())
}

struct WithoutCode;

impl CodedRules for WithoutCode {
    fn answer(
        &self,
        _: &Coded,
        questions: &[&Question],
    ) -> Result<Vec<ClauseAnswer>, EvaluationError> {
        Ok(vec![ClauseAnswer::default(); questions.len()])
    }
}
