//! DER-RECORD-02: a delay in the Special Guardianship timetable needs a recorded reason.
//!
//! Passes: requested on 6 January 2025, unfinished on 3 April, with a reason.
//! Fails: the same without a reason; the twelve weeks ended on 31 March.
//! The clauses on the twelve weeks and on the panel after them decide whether there is a delay.

use chrono::NaiveDate;
use permanence_core::evaluation::{Certainty, Effect, Question};
use permanence_core::facts::FactValue;
use permanence_core::{Answer, ClauseId, NoCodedRules, evaluate_clause};
use permanence_plugin::answering::finding;
use permanence_plugin::{ClauseAnswer, CodedError, Context, Rule};

/// The clause on the twelve weeks for the assessment.
const ASSESSMENT: &str = "DER-DEADLINE-03";
/// The clause on the first panel after them.
const PANEL: &str = "DER-DEADLINE-04";

/// A delay: its first day, and the facts that would settle whether there is one.
struct Delay {
    on: Option<NaiveDate>,
    missing: Vec<String>,
}

pub(crate) fn answer(context: &Context<'_>, rule: &Rule) -> Result<ClauseAnswer, CodedError> {
    let mut answer = ClauseAnswer::default();
    let requested_on = context.facts().date("formal_request_received_on");
    if requested_on.is_none_or(|requested_on| is_explained(context, requested_on)) {
        return Ok(answer);
    }
    let message = "The Special Guardianship timetable is delayed, and no reason is recorded.";
    if let Some(slip) = slip(context)?
        && let Some(mut finding) =
            finding(context, rule, "delay_reason_missing", Effect::Flag, message)
    {
        finding.ran_out_on = slip.on;
        if !slip.missing.is_empty() {
            finding.missing.extend(slip.missing);
            finding.certainty = Certainty::CannotBeKnown;
        }
        answer.findings.push(finding);
    }
    Ok(answer)
}

/// Whether there is a reason. One that was noted before the request is about an earlier request.
fn is_explained(context: &Context<'_>, requested_on: NaiveDate) -> bool {
    let facts = context.facts();
    let is_earlier = facts.date("delay_reason_noted_on").is_some_and(|day| day < requested_on);
    let reason = facts.get("delay_reason").filter(|_| !is_earlier);
    reason.into_iter().chain(facts.list("delay_reasons")).any(FactValue::is_answered)
}

/// The delay of the timetable, if any: of the assessment or of the panel.
fn slip(context: &Context<'_>) -> Result<Option<Delay>, CodedError> {
    let assessment = ask(context, ASSESSMENT)?;
    let result = |name: &str| assessment.results.get(name)?.as_str();
    if result("status") == Some("completed_late") {
        let due: Option<NaiveDate> = result("dueDate").and_then(|due| due.parse().ok());
        return Ok(Some(Delay { on: due.and_then(|due| due.succ_opt()), missing: Vec::new() }));
    }
    let panel = ask(context, PANEL)?;
    let mut missed = assessment.findings.into_iter().chain(panel.findings);
    Ok(missed.next().map(|missed| Delay { on: missed.ran_out_on, missing: missed.missing }))
}

/// The answer of another clause to the same question.
fn ask(context: &Context<'_>, clause: &str) -> Result<Answer, CodedError> {
    let question = Question { as_of: context.as_of(), facts: context.facts().clone() };
    let clause = ClauseId::new(clause).map_err(|_| CodedError::NotAnswered)?;
    evaluate_clause(context.policy(), &clause, &question, &NoCodedRules)
        .map_err(|_| CodedError::NotAnswered)
}
