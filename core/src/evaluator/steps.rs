//! An evaluation in two phases. Between them the caller asks the council's plugin for the answers of the coded rules, so it need
//! not block while they run.

use super::compose::compose;
use super::prepared::{AnswerKind, Prepared};
use super::{EvaluationError, Extent, RuleAnswer};
use crate::evaluation::{Answer, Capability, ClauseAnswer, Question};
use crate::mechanism::Coded;
use crate::rulebook::{Policy, Rule};

/// Does the work of [`evaluate_several`](super::evaluate_several) for a caller that must not block while the coded rules run.
pub struct Evaluation<'a, const N: usize> {
    policy: &'a Policy,
    wanted: [(Capability, Extent); N],
    /// Each rule, and to which of the capabilities it belongs.
    rules: Vec<(&'a Rule, [bool; N])>,
    coded: Vec<&'a Coded>,
    pub(super) prepared: Vec<Prepared<'a>>,
}

impl<'a, const N: usize> Evaluation<'a, N> {
    /// Works out the facts that the coded rules read.
    pub fn begin(
        policy: &'a Policy,
        wanted: [(Capability, Extent); N],
        questions: &[&'a Question],
    ) -> Self {
        let rules = policy.rules_of_several(wanted.map(|(capability, _)| capability));
        let (prepared, coded) = Prepared::all(policy, rules.iter().map(|it| it.0), questions);
        Self { policy, wanted, rules, coded, prepared }
    }

    /// The rules that the council's code has to answer.
    pub fn coded_rules(&self) -> &[&'a Coded] {
        &self.coded
    }

    /// The questions as these rules get them.
    pub fn questions(&self) -> Vec<&Question> {
        Prepared::questions(&self.prepared)
    }

    /// Runs the other rules. `by_code` has the answers of each coded rule to each question, in their order.
    pub fn finish(
        self,
        by_code: Vec<Vec<ClauseAnswer>>,
    ) -> Result<Vec<[Answer; N]>, EvaluationError> {
        let (policy, wanted) = (self.policy, self.wanted);
        let mut answers = Vec::with_capacity(self.prepared.len());
        self.with_rule_answers(by_code, |question, rule_answers| {
            let mut wanted = wanted.into_iter();
            answers.push(rule_answers.map(|rule_answers| {
                let (capability, extent) = wanted.next().unzip();
                compose(policy, capability, question, rule_answers, extent.unwrap_or(Extent::Whole))
            }));
        })?;
        Ok(answers)
    }

    /// Passes on each question with the answers of the rules of each capability, before they are combined.
    pub(crate) fn with_rule_answers(
        self,
        by_code: Vec<Vec<ClauseAnswer>>,
        mut take: impl FnMut(&Question, [Vec<RuleAnswer<'a>>; N]),
    ) -> Result<(), EvaluationError> {
        let Self { policy, wanted, rules, coded, mut prepared } = self;
        Prepared::note(&mut prepared, &coded, by_code)?;
        for mut question in prepared {
            let mut rule_answers: [Vec<RuleAnswer<'a>>; N] =
                std::array::from_fn(|_| Vec::with_capacity(rules.len()));
            for (rule, belongs) in &rules {
                let asking = || wanted.iter().zip(belongs).filter(|(_, belongs)| **belongs);
                let asked = match asking().all(|((_, extent), _)| *extent == Extent::Findings) {
                    true => AnswerKind::Findings,
                    false => AnswerKind::Capability,
                };
                let Some(rule_answer) = question.run(policy, rule, asked)? else { continue };
                let has_ended = rule_answer.drift_has_ended;
                let mut own = (rule_answers.iter_mut().zip(wanted).zip(belongs))
                    .filter(|((_, (it, _)), belongs)| {
                        **belongs && !(has_ended && *it == Capability::Exceptions)
                    })
                    .map(|((rule_answers, (_, extent)), _)| (rule_answers, extent));
                // The last capability gets the rule's answer itself, which saves a copy.
                let Some((last, _)) = own.next_back() else { continue };
                for (rule_answers, extent) in own {
                    rule_answers.push(if extent == Extent::Findings {
                        rule_answer.findings_alone()
                    } else {
                        rule_answer.clone()
                    });
                }
                last.push(rule_answer);
            }
            take(&question.facts.question, rule_answers);
        }
        Ok(())
    }
}
