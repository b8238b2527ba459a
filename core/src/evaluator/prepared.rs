//! Prepares a question so that rules can run on it one after the other. It holds the derived facts worked out so far, and the
//! answers that the council's plugin gave for the coded rules.

use std::borrow::Cow;

use super::one_rule;
use super::{CodedRules, EvaluationError, RuleAnswer, certainty, first_day, unknown};
use crate::derived::Deriving;
use crate::evaluation::{ClauseAnswer, Question};
use crate::mechanism::Coded;
use crate::rulebook::{Policy, Rule, RuleId};

/// What is asked of a rule.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AnswerKind {
    /// Its findings for a capability; it has none if it does not apply.
    Findings,
    /// Its answer for a capability; it may concern only some of the questions.
    Capability,
    /// Its answer for one of its clauses.
    Clause,
}

pub(super) struct Prepared<'q> {
    pub(super) facts: Deriving<'q>,
    /// The answers of the coded rules that are still to run; the next one is the last.
    by_code: Vec<ClauseAnswer>,
}

impl<'q> Prepared<'q> {
    /// Prepares questions for these rules, which must then run in this order. Also returns the coded rules among them.
    pub(super) fn all<'r>(
        policy: &Policy,
        rules: impl Iterator<Item = &'r Rule>,
        questions: &[&'q Question],
    ) -> (Vec<Self>, Vec<&'r Coded>) {
        let new = |it: &&'q Question| Self {
            facts: Deriving::new(Cow::Borrowed(*it)),
            by_code: Vec::new(),
        };
        let mut all: Vec<Self> = questions.iter().map(new).collect();
        let mut coded: Vec<&Coded> = Vec::new();
        for (rule, own) in rules.filter_map(|rule| Some((rule, rule.rule.coded()?))) {
            all.iter_mut().for_each(|it| it.facts.add(policy, &rule.plan.to_run));
            coded.push(own);
        }
        (all, coded)
    }

    /// The questions with the derived facts that the coded rules read.
    pub(super) fn questions(all: &[Self]) -> Vec<&Question> {
        all.iter().map(|it| &*it.facts.question).collect()
    }

    /// Asks the coded rules, if there are any.
    pub(super) fn ask(
        all: &[Self],
        coded: &[&Coded],
        code: &dyn CodedRules,
    ) -> Result<Vec<Vec<ClauseAnswer>>, EvaluationError> {
        if coded.is_empty() {
            Ok(Vec::new())
        } else {
            code.answer_all(coded, &Self::questions(all))
        }
    }

    /// Hands each question the answers that the coded rules gave to it.
    pub(super) fn note(
        all: &mut [Self],
        coded: &[&Coded],
        mut answers: Vec<Vec<ClauseAnswer>>,
    ) -> Result<(), EvaluationError> {
        answers.resize_with(coded.len(), Vec::new);
        for (rule, answers) in coded.iter().zip(answers).rev() {
            if answers.len() != all.len() {
                let reason = "it returned a different number of answers than questions";
                return Err(EvaluationError::failed(&rule.name, reason));
            }
            all.iter_mut().zip(answers).for_each(|(it, answer)| it.by_code.push(answer));
        }
        Ok(())
    }

    /// The answers of these rules to a single question.
    pub(super) fn run_one<'a>(
        policy: &'a Policy,
        rules: &[&'a Rule],
        question: &'q Question,
        code: &dyn CodedRules,
        answer_kind: AnswerKind,
    ) -> Result<Vec<RuleAnswer<'a>>, EvaluationError> {
        let mut rule_answers = Vec::new();
        let (mut all, coded) = Self::all(policy, rules.iter().copied(), &[question]);
        let answers = Self::ask(&all, &coded, code)?;
        Self::note(&mut all, &coded, answers)?;
        for mut question in all {
            for rule in rules {
                rule_answers.extend(question.run(policy, rule, answer_kind)?);
            }
        }
        Ok(rule_answers)
    }

    /// The answer of the next rule; `None` if it has nothing to say.
    pub(super) fn run<'a>(
        &mut self,
        policy: &'a Policy,
        rule: &'a Rule,
        answer_kind: AnswerKind,
    ) -> Result<Option<RuleAnswer<'a>>, EvaluationError> {
        if let Some((question, day)) = first_day::with_start(policy, rule, &self.facts.question) {
            let mut own =
                Prepared { facts: Deriving::new(Cow::Owned(question)), by_code: Vec::new() };
            let mut rule_answer = own.run(policy, rule, answer_kind)?;
            rule_answer.iter_mut().for_each(|it| first_day::hide_start(&mut it.answer, day));
            return Ok(rule_answer);
        }
        let given = rule.rule.coded().and_then(|_| self.by_code.pop());
        let facts = &mut self.facts;
        facts.add(policy, &rule.plan.to_run);
        let context = facts.context(policy);
        if answer_kind != AnswerKind::Clause
            && rule.concerns.as_ref().is_some_and(|it| !it.holds(&context))
        {
            return Ok(None);
        }
        let applies = rule.applies(&context);
        if applies != Some(false) {
            facts.add(policy, &rule.plan.all);
        } else if answer_kind == AnswerKind::Findings {
            return Ok(None);
        }
        let context = facts.context(policy);
        let mut answer = match applies {
            Some(false) => one_rule::not_applicable(&context, rule),
            _ => one_rule::answer(&context, rule, given)?,
        };
        if applies.is_none() {
            unknown::may_not_apply(&context, rule, &mut answer);
        }
        let limit = if answer.findings.is_empty() { None } else { policy.limit(rule) };
        certainty::settle(policy, rule, limit, &facts.question, &mut answer);
        for finding in &mut answer.findings {
            finding.rule = RuleId::of(rule, policy, facts.question.as_of);
        }
        let drift_has_ended = limit.is_some_and(|it| it.drift_has_ended(rule, &context));
        let clauses = Cow::Borrowed(rule.clauses.as_slice());
        let creates = rule.creates.as_ref().filter(|creates| {
            applies == Some(true) && creates.when.as_ref().is_none_or(|when| when.holds(&context))
        });
        let (applies, is_sure) = (applies != Some(false), applies == Some(true));
        Ok(Some(RuleAnswer { clauses, answer, rule, applies, is_sure, creates, drift_has_ended }))
    }
}
