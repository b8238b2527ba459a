//! Surveys which clauses apply to a child, and which of their due dates are still to be met. An ordinary answer shows neither: a
//! rule that does not apply and a rule that is met both give no finding.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use serde_json::Value;

use super::{AnswerKind, CodedRules, EvaluationError, Prepared, RuleAnswer};
use crate::code::{ClauseId, FactName};
use crate::contract::Output;
use crate::evaluation::{Capability, Certainty, ClauseAnswer, Effect, Finding, Question};
use crate::mechanism::{Coded, Context, Mechanism};
use crate::rulebook::{Policy, Rule};

/// A copy of an edition in which every time limit returns its date and status.
#[derive(Debug, Clone)]
pub struct Survey(Policy);

/// The clauses that apply to one child, each with its last days in time that are not met yet.
pub type ApplyingClauses = BTreeMap<ClauseId, BTreeSet<NaiveDate>>;

/// What a clause does in one case.
#[derive(Debug, Clone, Default)]
pub struct Verdict {
    /// The clause's conditions hold, and its time limit has started if it has one.
    pub applies: bool,
    /// The clause flags or refuses something, or finds a paper or the quorum missing.
    pub fires: bool,
    /// What the clause asks for was done. A repeating deadline is met while it is not overdue.
    pub is_met: bool,
    /// The clause creates a task.
    pub has_task: bool,
    /// The facts without which its finding cannot be known, by their names in the API.
    pub missing: Vec<String>,
    /// The due date, if the clause fires.
    pub due_on: Option<NaiveDate>,
}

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
    pub fn of(&self, question: &Question) -> Result<ApplyingClauses, EvaluationError> {
        let rules = self.0.rules_about_children();
        let rule_answers =
            Prepared::run_one(&self.0, &rules, question, &WithoutCode, AnswerKind::Capability)?;
        let mut applying = ApplyingClauses::new();
        for rule_answer in rule_answers {
            if let Some(days) =
                days_to_meet(&rule_answer, self.has_entry(rule_answer.rule, question))
            {
                for clause in rule_answer.clauses.iter() {
                    applying.entry(clause.clone()).or_default().extend(&days);
                }
            }
        }
        Ok(applying)
    }

    /// What a clause does with these facts. Its code is not called.
    pub fn verdict(
        &self,
        clause: &ClauseId,
        question: &Question,
    ) -> Result<Verdict, EvaluationError> {
        let rules: Vec<&Rule> = self.0.rules_of(clause).collect();
        let rule_answers =
            Prepared::run_one(&self.0, &rules, question, &WithoutCode, AnswerKind::Capability)?;
        let mut verdict = Verdict::default();
        for rule_answer in rule_answers.iter().filter(|rule_answer| rule_answer.applies) {
            let findings =
                rule_answer.answer.findings.iter().filter(|it| it.effect != Effect::CreateAction);
            let (unknown, known): (Vec<&Finding>, Vec<&Finding>) =
                findings.partition(|it| it.certainty == Certainty::CannotBeKnown);
            verdict.missing.extend(unknown.iter().flat_map(|it| it.missing.clone()));
            let Some(open) = days_to_meet(rule_answer, self.has_entry(rule_answer.rule, question))
            else {
                continue;
            };
            let result = |name: &str| rule_answer.answer.results.get(name);
            let (lacks, is_done) = match &rule_answer.rule.rule {
                Mechanism::DueDate(it) => {
                    (false, it.flag.is_some() && (open.is_empty() || it.then_every.is_some()))
                }
                Mechanism::Checklist(it) => {
                    let missing = it
                        .returns
                        .missing
                        .as_ref()
                        .and_then(|name| result(&name.camel())?.as_array());
                    (missing.is_some_and(|entries| !entries.is_empty()), true)
                }
                Mechanism::CreateActions(_)
                | Mechanism::CutOff(_)
                | Mechanism::TargetSitting(_) => (false, false),
                _ => (result(Output::Quorate.name()) == Some(&Value::Bool(false)), true),
            };
            let fires = lacks || !known.is_empty();
            verdict.applies = true;
            verdict.fires |= fires;
            verdict.is_met |= is_done && !fires && unknown.is_empty();
            verdict.has_task |= rule_answer.creates.is_some_and(|it| it.if_given.is_none());
            verdict.due_on = verdict.due_on.or(known.iter().find_map(|it| it.due_on));
        }
        verdict.is_met &= !verdict.fires;
        Ok(verdict)
    }

    /// Whether the rule's list has an entry; `None` unless the rule runs for each entry of a list.
    fn has_entry(&self, rule: &Rule, question: &Question) -> Option<bool> {
        let each = rule.for_each.as_ref()?;
        let question = self.0.with_derived([rule], question);
        Some(each.has_entry(&Context::new(&self.0, question.as_of, &question.facts)))
    }
}

/// The due dates of a rule that are not met yet; `None` if the rule does not apply, or a missing fact leaves that open.
fn days_to_meet(rule_answer: &RuleAnswer<'_>, has_entry: Option<bool>) -> Option<Vec<NaiveDate>> {
    let result = |name: &Option<FactName>| rule_answer.answer.results.get(&name.as_ref()?.camel());
    let day = |name: &Option<FactName>| result(name)?.as_str()?.parse::<NaiveDate>().ok();
    let (has_started, open) = match &rule_answer.rule.rule {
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
    let findings = &rule_answer.answer.findings;
    let is_raised = findings.iter().any(|it| it.certainty != Certainty::CannotBeKnown);
    let raised = findings.iter().filter_map(|it| it.due_on.or_else(|| it.ran_out_on?.pred_opt()));
    let days = raised.chain(open).filter(|_| !rule_answer.drift_has_ended);
    (rule_answer.is_sure && (has_entry.unwrap_or(has_started) || is_raised)).then(|| days.collect())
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
