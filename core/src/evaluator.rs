//! Evaluates the rules of a capability for questions and combines their answers.
//!
//! It is the only evaluator: the server evaluates a plugin's data here, and calls the plugin's own code only for rules
//! marked `coded`. A rule that cannot be evaluated is an error, never a default answer.

mod certainty;
mod compose;
mod follow_ups;
mod inferred;
mod last_day;
mod one_rule;
mod survey;
mod unknown;

use std::borrow::{Borrow, Cow};

use compose::compose;
pub(crate) use last_day::{REVIEWS_KNOWN_TO, inherit, is_read_for_limits};
use one_rule::{answer, not_applicable};
pub use survey::{Applying, Survey};

use crate::code::ClauseId;
use crate::derived::Deriving;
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
}

/// For policies without coded rules: every coded rule is an error.
#[derive(Debug, Clone, Copy)]
pub struct NoCodedRules;

impl CodedRules for NoCodedRules {
    fn answer(&self, rule: &Coded, _: &[&Question]) -> Result<Vec<ClauseAnswer>, EvaluationError> {
        Err(EvaluationError::Failed {
            rule: rule.name.to_string(),
            reason: "no code was given for it".into(),
        })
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

/// Answers one question of a capability.
pub fn evaluate(
    policy: &Policy,
    capability: Capability,
    question: &Question,
    coded: &dyn CodedRules,
) -> Result<Answer, EvaluationError> {
    let mut answers = evaluate_batch(policy, capability, &[question], coded)?;
    answers.pop().ok_or_else(|| EvaluationError::Failed {
        rule: capability.to_string(),
        reason: "no answer".into(),
    })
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
    /// Results and findings, for caseloads: without the clauses behind each result and the topics on which the policy
    /// is silent. `byClause` has only the results on which clauses differ.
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
    let parts = parts(policy, wanted, &questions, coded)?;
    Ok(questions
        .into_iter()
        .zip(parts)
        .map(|(question, parts)| {
            let mut wanted = wanted.into_iter();
            parts.map(|parts| {
                let (capability, extent) = wanted.next().unzip();
                let extent = extent.unwrap_or(Extent::Whole);
                compose(policy, capability, question, parts, extent)
            })
        })
        .collect())
}

/// The answers of the rules of each capability to each question, before they are combined.
pub(crate) fn parts<'a, const N: usize>(
    policy: &'a Policy,
    wanted: [(Capability, Extent); N],
    questions: &[&Question],
    coded: &dyn CodedRules,
) -> Result<Vec<[Vec<Part<'a>>; N]>, EvaluationError> {
    let rules = policy.rules_of_several(wanted.map(|(capability, _)| capability));
    let run_once: Vec<&Rule> = rules.iter().map(|(rule, _)| *rule).collect();
    let parts = run(policy, &run_once, questions, coded, Asked::Capability)?;
    let belongs = |at: usize, capability: usize| {
        rules.get(at).and_then(|(_, belongs)| belongs.get(capability)).copied().unwrap_or_default()
    };
    Ok(parts
        .into_iter()
        .map(|mut parts| {
            std::array::from_fn(|capability| {
                let findings_alone =
                    wanted.get(capability).is_some_and(|(_, extent)| *extent == Extent::Findings);
                let mut own = Vec::with_capacity(parts.len());
                for (at, part) in &mut parts {
                    if !belongs(*at, capability) {
                        continue;
                    }
                    let again = (capability + 1..N).any(|later| belongs(*at, later));
                    own.extend(match (again, findings_alone) {
                        (true, true) => part.as_ref().map(Part::findings_alone),
                        (true, false) => part.clone(),
                        (false, _) => part.take(),
                    });
                }
                if wanted.get(capability).is_some_and(|(it, _)| *it == Capability::Exceptions) {
                    own.retain(|part| !part.drift_has_ended);
                }
                own
            })
        })
        .collect())
}

/// The answer of one rule to one question.
#[derive(Clone)]
pub(crate) struct Part<'a> {
    /// The clauses that it answers for.
    pub(crate) clauses: Cow<'a, [ClauseId]>,
    /// The answer; its own list of clauses is empty.
    pub(crate) said: ClauseAnswer,
    /// The rule.
    rule: &'a Rule,
    /// Whether its condition holds, or may hold.
    applies: bool,
    /// Whether its condition holds for certain.
    is_sure: bool,
    /// The follow-up that it creates; none if it does not apply.
    creates: Option<&'a Creates>,
    /// Whether it has findings that `exceptions` leaves out.
    drift_has_ended: bool,
}

impl Part<'_> {
    fn findings_alone(&self) -> Self {
        Self {
            clauses: self.clauses.clone(),
            said: ClauseAnswer { findings: self.said.findings.clone(), ..ClauseAnswer::default() },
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
    let mut parts = run(policy, &rules, &[question], coded, Asked::Clause)?;
    let parts = parts.pop().unwrap_or_default();
    let mut parts: Vec<Part<'_>> = parts.into_iter().filter_map(|(_, part)| part).collect();
    for part in &mut parts {
        part.said.findings.retain(|finding| finding.clauses.contains(clause));
        for finding in &mut part.said.findings {
            finding.clauses = vec![clause.clone()];
        }
        part.clauses = Cow::Owned(vec![clause.clone()]);
    }
    let capability = entry.capability();
    Ok(compose(policy, capability, question, parts, Extent::Whole))
}

/// Whether a question is for a capability or for a clause: a rule may concern only some of the questions to its
/// capability.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Asked {
    Capability,
    Clause,
}

/// The answers of rules to one question, each with the index of its rule.
type Parts<'a> = Vec<(usize, Option<Part<'a>>)>;

fn run<'a>(
    policy: &'a Policy,
    rules: &[&'a Rule],
    questions: &[&Question],
    coded: &dyn CodedRules,
    asked: Asked,
) -> Result<Vec<Parts<'a>>, EvaluationError> {
    let mut parts: Vec<Parts<'a>> =
        questions.iter().map(|_| Vec::with_capacity(rules.len())).collect();
    let mut questions: Vec<Deriving<'_>> =
        questions.iter().map(|question| Deriving::new(Cow::Borrowed(*question))).collect();
    for (at, rule) in rules.iter().enumerate() {
        questions.iter_mut().for_each(|question| question.add(policy, &rule.plan.to_run));
        let by_code = match rule.rule.coded() {
            Some(coded_rule) => {
                let questions: Vec<&Question> = questions.iter().map(|it| &*it.question).collect();
                let answers = coded.answer(coded_rule, &questions)?;
                if answers.len() != questions.len() {
                    return Err(EvaluationError::Failed {
                        rule: coded_rule.name.to_string(),
                        reason: "it returned a different number of answers than questions".into(),
                    });
                }
                Some(answers)
            }
            None => None,
        };
        let mut by_code = by_code.into_iter().flatten();
        for (question, parts) in questions.iter_mut().zip(&mut parts) {
            let given = by_code.next();
            let context = question.context(policy);
            let concerned = rule.concerns.as_ref().is_none_or(|it| it.holds(&context));
            if concerned || asked == Asked::Clause {
                let applies = rule.applies(&context);
                if applies != Some(false) {
                    question.add(policy, &rule.plan.all);
                }
                let context = question.context(policy);
                let mut said = match applies {
                    Some(false) => not_applicable(&context, rule),
                    _ => answer(&context, rule, given)?,
                };
                if applies.is_none() {
                    unknown::may_not_apply(&context, rule, &mut said);
                }
                let limit = if said.findings.is_empty() { None } else { policy.limit(rule) };
                certainty::settle(policy, rule, limit, &question.question, &mut said);
                let drift_has_ended = limit.is_some_and(|it| it.drift_has_ended(rule, &context));
                let clauses = Cow::Borrowed(rule.clauses.as_slice());
                let creates = rule.creates.as_ref().filter(|creates| {
                    applies == Some(true)
                        && creates.when.as_ref().is_none_or(|when| when.holds(&context))
                });
                let (applies, is_sure) = (applies != Some(false), applies == Some(true));
                parts.push((
                    at,
                    Some(Part { clauses, said, rule, applies, is_sure, creates, drift_has_ended }),
                ));
            }
        }
    }
    Ok(parts)
}
