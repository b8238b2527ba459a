//! The law that applies to every council in England, as a small rulebook with its own citations.
//!
//! It is evaluated in addition to a council's policy and never replaces it: its findings are added to the council's,
//! its dates are returned separately from the council's results, and a council's stricter rule still applies.
//!
//! Each day is judged by the law in force on it. `docs/law.md` lists the clauses and their sources, which are published
//! at legislation.gov.uk under the Open Government Licence v3.0.
//!
//! A duty that no import shows (`recorded.json`) raises no finding until the child has one of its facts. Otherwise every list
//! would begin with hundreds of unknowns.

mod accommodation;
mod adoption;
mod approvals;
mod connected;
mod editions;
mod input;
pub(crate) mod pathway;
mod plan;
pub mod proceedings;
mod reviews;

use std::sync::OnceLock;

use chrono::NaiveDate;
use serde_json::{Map, Value};

pub use pathway::birthday;
pub use reviews::review_due_on;

use crate::code::FactName;
use crate::evaluation::{Answer, Capability, Question};
use crate::evaluator::{Evaluation, Extent};
use crate::facts::Facts;
use crate::rulebook::{CouncilPolicy, Policy};

/// The day up to which changes of the law were looked for.
pub const CHECKED_TO: Option<NaiveDate> = NaiveDate::from_ymd_opt(2026, 12, 28);

/// The law in force on a day; `None` only if the embedded rulebook is invalid, which a test of this module rules out.
pub fn on(day: NaiveDate) -> Option<&'static Policy> {
    static LAW: OnceLock<Option<CouncilPolicy>> = OnceLock::new();
    LAW.get_or_init(|| read().ok()).as_ref().and_then(|law| law.on(day))
}

/// Whether these rules apply to all of England, and are not a council's own.
pub(crate) fn is_law(policy: &Policy) -> bool {
    policy.council.code.as_str() == "england"
}

fn read() -> Result<CouncilPolicy, String> {
    let law = editions::Law::embedded().map_err(|error| error.to_string())?;
    CouncilPolicy::new(law.into_document()).map_err(|problems| {
        let texts: Vec<String> = problems.iter().map(ToString::to_string).collect();
        texts.join("\n")
    })
}

/// Whether the law reads a fact when it answers questions of a capability.
pub(crate) fn reads(capability: Capability, as_of: NaiveDate, fact: &FactName) -> bool {
    match capability {
        Capability::Checkpoints | Capability::Exceptions => on(as_of).is_some_and(|law| {
            law.capability_reads(capability, fact) || input::reads(fact.as_str())
        }),
        Capability::Decision => approvals::CONDITIONS.contains(&fact.as_str()),
        _ => false,
    }
}

/// Whether the law needs this fact even if its day is in the future. That is so for approvals and assessments that no import
/// shows: a future day means that the step is outstanding, whereas a missing fact means that nothing is known.
pub fn needs_later_day(fact: &FactName) -> bool {
    [
        approvals::PARENT_APPROVED,
        approvals::BY_OFFICER,
        approvals::BY_DIRECTOR,
        connected::APPROVED,
        connected::FULL,
        pathway::ASSESSED,
    ]
    .contains(&fact.as_str())
}

fn has_answers(capability: Capability, facts: &Facts) -> bool {
    match capability {
        Capability::Checkpoints | Capability::Exceptions => true,
        Capability::Decision => approvals::CONDITIONS.iter().any(|name| !facts.is_absent(name)),
        _ => false,
    }
}

/// Adds the law's answers to those of a council, one for each wanted capability: findings for due dates, for drift and
/// for decisions, dates for due dates.
pub fn beside<const N: usize>(
    wanted: [(Capability, Extent); N],
    question: &Question,
    answers: &mut [Answer; N],
) {
    if !wanted.iter().any(|(capability, _)| has_answers(*capability, &question.facts)) {
        return;
    }
    let Some(law) = on(question.as_of) else {
        return;
    };
    let (facts, quiet) = input::derive(&question.facts, question.as_of);
    let mut settled = Question { as_of: question.as_of, facts };
    crate::evaluator::inherit(&question.facts, &mut settled.facts);
    // No rule of the law is coded, so this cannot fail.
    let mut found = None;
    let ran = Evaluation::begin(law, wanted, &[&settled])
        .with_rule_answers(Vec::new(), |_, rule_answers| found = Some(rule_answers));
    let (Ok(()), Some(rule_answers)) = (ran, found) else {
        return;
    };
    for (((capability, extent), answer), rule_answers) in
        wanted.into_iter().zip(answers).zip(rule_answers)
    {
        let with_dates = capability == Capability::Checkpoints && extent != Extent::Findings;
        for rule_answer in rule_answers {
            let Some(clause) = rule_answer.clauses.first() else { continue };
            let is_unrecorded = quiet.unrecorded.contains(&clause.as_str());
            let is_proposed = quiet.proposed.contains(&clause.as_str());
            if !is_unrecorded && (!is_proposed || capability == Capability::Decision) {
                answer.findings.extend(rule_answer.answer.findings);
            }
            if with_dates {
                answer
                    .statute
                    .insert(clause.clone(), shown(rule_answer.answer.results, is_unrecorded));
            }
        }
    }
}

/// The results of a clause as they are returned: a due date is marked only if it is a non-working day, and nothing is
/// claimed about a duty that is not recorded.
fn shown(mut results: Map<String, Value>, is_unrecorded: bool) -> Map<String, Value> {
    results.retain(|name, value| name != "dueOnNonWorkingDay" || *value == true);
    for (name, value) in results.iter_mut().filter(|_| is_unrecorded) {
        if name.ends_with("Status") {
            *value = "not_known".into();
        } else if name.ends_with("Met") || name.ends_with("Missing") {
            *value = Value::Null;
        }
    }
    results
}

#[cfg(test)]
mod tests;
