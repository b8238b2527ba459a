//! Starts a repeating deadline for a permanence plan whose date is unknown, because the plan already existed on the council's
//! first day with this service.
//!
//! Without a start the deadline would never fall due, although these children have waited longest. So it counts from the
//! council's first day.

use chrono::NaiveDate;

use crate::code::{FactName, camel};
use crate::contract::fact;
use crate::evaluation::{ClauseAnswer, Question};
use crate::facts::FactValue;
use crate::mechanism::Mechanism;
use crate::rulebook::{Policy, ProcessStep, Rule};

/// The question with a start for the plan, and the council's first day; `None` for any other rule or plan.
pub(super) fn with_start(
    policy: &Policy,
    rule: &Rule,
    question: &Question,
) -> Option<(Question, NaiveDate)> {
    let (Mechanism::DueDate(due), facts) = (&rule.rule, &question.facts) else { return None };
    let seen_on = due.then_every.and_then(|_| facts.date(fact::UNDATED_PLAN_SEEN_ON))?;
    let first_day = facts.date(ProcessStep::TRACKED_FROM).filter(|day| seen_on <= *day)?;
    let mut starts = due.from.iter().flat_map(|it| policy.dictionary().sources(&it.fact));
    if !starts.any(|it| *it == fact::OPTION_CHOSEN_ON) || !facts.is_absent(fact::OPTION_CHOSEN_ON) {
        return None;
    }
    // If a step was due before the council's first day, the mechanism allows a whole period after that day.
    let earliest = facts.date(fact::BECAME_LOOKED_AFTER_ON).map_or(seen_on, |on| on.min(seen_on));
    let start = if rule.step.is_some() { earliest } else { first_day };
    let mut question = question.clone();
    question.facts.insert(FactName::known(fact::OPTION_CHOSEN_ON), FactValue::Date(start));
    Some((question, first_day))
}

/// Removes the assumed start from the findings, so that none shows it as the day of the plan.
pub(super) fn hide_start(answer: &mut ClauseAnswer, first_day: NaiveDate) {
    for finding in &mut answer.findings {
        finding.evidence.remove(&camel(fact::OPTION_CHOSEN_ON));
        finding.since = finding.since.map(|since| since.max(first_day));
    }
}
