//! An evaluation in two phases. Between them the caller asks the council's plugin for the answers of the coded rules, so it need
//! not block while they run.

use super::compose::compose;
use super::prepared::{Asked, Prepared};
use super::{EvaluationError, Extent, Part};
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
        self.with_parts(by_code, |question, parts| {
            let mut wanted = wanted.into_iter();
            answers.push(parts.map(|parts| {
                let (capability, extent) = wanted.next().unzip();
                compose(policy, capability, question, parts, extent.unwrap_or(Extent::Whole))
            }));
        })?;
        Ok(answers)
    }

    /// Passes on each question with the answers of the rules of each capability, before they are combined.
    pub(crate) fn with_parts(
        self,
        by_code: Vec<Vec<ClauseAnswer>>,
        mut take: impl FnMut(&Question, [Vec<Part<'a>>; N]),
    ) -> Result<(), EvaluationError> {
        let Self { policy, wanted, rules, coded, mut prepared } = self;
        Prepared::note(&mut prepared, &coded, by_code)?;
        for mut question in prepared {
            let mut parts: [Vec<Part<'a>>; N] =
                std::array::from_fn(|_| Vec::with_capacity(rules.len()));
            for (rule, belongs) in &rules {
                let asking = || wanted.iter().zip(belongs).filter(|(_, belongs)| **belongs);
                let asked = match asking().all(|((_, extent), _)| *extent == Extent::Findings) {
                    true => Asked::Findings,
                    false => Asked::Capability,
                };
                let Some(part) = question.run(policy, rule, asked)? else { continue };
                let has_ended = part.drift_has_ended;
                let mut own = (parts.iter_mut().zip(wanted).zip(belongs))
                    .filter(|((_, (it, _)), belongs)| {
                        **belongs && !(has_ended && *it == Capability::Exceptions)
                    })
                    .map(|((parts, (_, extent)), _)| (parts, extent));
                // The last capability gets the rule's answer itself, which saves a copy.
                let Some((last, _)) = own.next_back() else { continue };
                for (parts, extent) in own {
                    parts.push(if extent == Extent::Findings {
                        part.findings_alone()
                    } else {
                        part.clone()
                    });
                }
                last.push(part);
            }
            take(&question.facts.question, parts);
        }
        Ok(())
    }
}
