//! Evaluates the rules of a capability for questions and combines their answers.
//!
//! It is the only evaluator: the server evaluates a plugin's data here, and calls the plugin's own code only for rules
//! marked `coded`. A rule that cannot be evaluated is an error, never a default answer.

mod certainty;
mod compose;
mod deadlines;
mod first_day;
mod follow_ups;
mod last_day;
mod one_rule;
mod prepared;
mod silence;
mod steps;
mod survey;
mod unknown;

use std::borrow::{Borrow, Cow};

use compose::compose;
pub use deadlines::{not_started, too_early_for};
pub(crate) use last_day::{REVIEWS_KNOWN_TO, inherit, is_read_for_limits};
use prepared::{AnswerKind, Prepared};
pub use steps::Evaluation;
pub use survey::{ApplyingClauses, Survey, Verdict};

use crate::code::ClauseId;
use crate::evaluation::{Answer, Capability, ClauseAnswer, Question};
use crate::mechanism::Coded;
use crate::rulebook::{ClauseKind, Creates, Policy, Rule};

/// Evaluates the rules that are written in code.
pub trait CodedRules {
    /// One answer for each question, in their order.
    fn answer(
        &self,
        rule: &Coded,
        questions: &[&Question],
    ) -> Result<Vec<ClauseAnswer>, EvaluationError>;

    /// The answers of several rules, in their order. The evaluator asks for all rules at once.
    fn answer_all(
        &self,
        rules: &[&Coded],
        questions: &[&Question],
    ) -> Result<Vec<Vec<ClauseAnswer>>, EvaluationError> {
        rules.iter().map(|rule| self.answer(rule, questions)).collect()
    }
}

/// For policies without coded rules: every coded rule is an error.
#[derive(Debug, Clone, Copy)]
pub struct NoCodedRules;

impl CodedRules for NoCodedRules {
    fn answer(&self, rule: &Coded, _: &[&Question]) -> Result<Vec<ClauseAnswer>, EvaluationError> {
        Err(EvaluationError::failed(&rule.name, "no code was given for it"))
    }
}

/// Why a question could not be answered. There is never a default answer instead.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum EvaluationError {
    /// The council has no such clause.
    #[error("the edition has no clause of this id")]
    NoSuchClause,
    /// The clause computes nothing: it is data or text.
    #[error("the clause is not of kind rule, there is nothing to evaluate")]
    NotARule,
    /// The clause's code failed.
    #[error("the coded rule {rule} failed: {reason}")]
    Failed {
        /// Its name.
        rule: String,
        /// What went wrong, for the log.
        reason: String,
    },
    /// The clause's code refused the question.
    #[error("the coded rule {rule} refused the question: {message}")]
    Refused {
        /// Its name.
        rule: String,
        /// Stable code.
        code: String,
        /// Its message.
        message: String,
        /// The clause that it cited.
        clause: Option<ClauseId>,
    },
}

impl EvaluationError {
    fn failed(rule: &impl ToString, reason: &str) -> Self {
        Self::Failed { rule: rule.to_string(), reason: reason.to_owned() }
    }
}

/// Answers one question of a capability.
pub fn evaluate(
    policy: &Policy,
    capability: Capability,
    question: &Question,
    coded: &dyn CodedRules,
) -> Result<Answer, EvaluationError> {
    let mut answers = evaluate_batch(policy, capability, &[question], coded)?;
    answers.pop().ok_or_else(|| EvaluationError::failed(&capability, "no answer"))
}

/// Answers many questions of a capability, in their order; coded rules are called once for all of them.
pub fn evaluate_batch(
    policy: &Policy,
    capability: Capability,
    questions: &[impl Borrow<Question>],
    coded: &dyn CodedRules,
) -> Result<Vec<Answer>, EvaluationError> {
    let wanted = [(capability, Extent::Whole)];
    let answers = evaluate_several(policy, wanted, questions, coded)?;
    Ok(answers.into_iter().flatten().collect())
}

/// How much of an answer is computed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Extent {
    /// All of it.
    Whole,
    /// Results and findings, for lists of many children. It leaves out the clauses behind each result and the topics on which the
    /// policy is silent. `byClause` has only the results on which clauses differ.
    Judgement,
    /// Only the findings.
    Findings,
}

/// Answers many questions of several capabilities: for each question one answer per capability, in their order. A rule
/// that belongs to more than one of them runs once.
pub fn evaluate_several<const N: usize>(
    policy: &Policy,
    wanted: [(Capability, Extent); N],
    questions: &[impl Borrow<Question>],
    coded: &dyn CodedRules,
) -> Result<Vec<[Answer; N]>, EvaluationError> {
    let questions: Vec<&Question> = questions.iter().map(Borrow::borrow).collect();
    let evaluation = Evaluation::begin(policy, wanted, &questions);
    let by_code = Prepared::ask(&evaluation.prepared, evaluation.coded_rules(), coded)?;
    evaluation.finish(by_code)
}

/// The answer of one rule to one question.
#[derive(Clone)]
pub(crate) struct RuleAnswer<'a> {
    /// The clauses that it answers for.
    pub(crate) clauses: Cow<'a, [ClauseId]>,
    /// The answer; its own list of clauses is empty.
    pub(crate) answer: ClauseAnswer,
    /// The rule.
    rule: &'a Rule,
    /// Whether its condition holds, or may hold.
    applies: bool,
    /// Whether its condition holds for certain.
    is_sure: bool,
    /// The task that the rule creates; `None` if the rule does not apply.
    creates: Option<&'a Creates>,
    /// Whether its findings are no longer drift, for example because the child is 18, so that `exceptions` leaves them out.
    drift_has_ended: bool,
}

impl RuleAnswer<'_> {
    fn findings_alone(&self) -> Self {
        Self {
            clauses: self.clauses.clone(),
            answer: ClauseAnswer {
                findings: self.answer.findings.clone(),
                ..ClauseAnswer::default()
            },
            ..*self
        }
    }
}

/// Answers a question for a single clause.
pub fn evaluate_clause(
    policy: &Policy,
    clause: &ClauseId,
    question: &Question,
    coded: &dyn CodedRules,
) -> Result<Answer, EvaluationError> {
    let entry = policy.clause(clause).ok_or(EvaluationError::NoSuchClause)?;
    if entry.kind != ClauseKind::Rule {
        return Err(EvaluationError::NotARule);
    }
    let rules: Vec<&Rule> = policy.rules_of(clause).collect();
    let mut rule_answers = Prepared::run_one(policy, &rules, question, coded, AnswerKind::Clause)?;
    for rule_answer in &mut rule_answers {
        rule_answer.answer.findings.retain(|finding| finding.clauses.contains(clause));
        for finding in &mut rule_answer.answer.findings {
            finding.clauses = vec![clause.clone()];
        }
        rule_answer.clauses = Cow::Owned(vec![clause.clone()]);
    }
    let capability = entry.capability();
    Ok(compose(policy, capability, question, rule_answers, Extent::Whole))
}
