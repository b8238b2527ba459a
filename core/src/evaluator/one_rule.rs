//! Runs one rule on one question: checks its conditions, runs its mechanism, and checks the answer of a coded rule.

use serde_json::Value;

use super::EvaluationError;
use crate::evaluation::ClauseAnswer;
use crate::facts::FactValue;
use crate::mechanism::Context;
use crate::rulebook::Rule;

pub(super) fn not_applicable(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    rule.rule.works().not_applicable(&mut answer);
    // A rule that does not apply rejects nothing; if a missing fact could make it apply, the result is unknown.
    if let Some(accepted @ Value::Bool(true)) = answer.results.get_mut("accepted")
        && rule.when.as_ref().is_some_and(|when| when.settled(context).is_none())
    {
        *accepted = Value::Null;
    }
    for (name, value) in &rule.otherwise {
        answer.set(name, value.clone());
    }
    answer
}

/// Runs the mechanism of a rule: once, or for each entry.
pub(super) fn work(context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
    match &rule.for_each {
        Some(each) => each.answer(context, rule, answer),
        None => rule.rule.works().answer(context, rule, answer),
    }
    repeat(context, rule, answer);
}

fn repeat(context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
    for (name, fact) in &rule.repeats {
        answer.set(name, context.value(fact).map_or(Value::Null, FactValue::to_json));
    }
}

/// Sets `since` on the findings that lack it, from the day that the rule returns under that name.
fn date_step(context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
    let fact = rule.step.and_then(|_| rule.repeats.get("since"));
    let Some((fact, day)) = fact.and_then(|it| Some((it, context.date(it)?))) else { return };
    for finding in answer.findings.iter_mut().filter(|it| it.since.is_none()) {
        context.anchor(finding, fact, day);
        finding.ran_out_on = Some(day);
    }
}

pub(super) fn answer(
    context: &Context<'_>,
    rule: &Rule,
    by_code: Option<ClauseAnswer>,
) -> Result<ClauseAnswer, EvaluationError> {
    let mut answer = ClauseAnswer::default();
    match by_code {
        Some(given) => {
            // The library may cite only some of the rule's clauses, but no others.
            let mut cited = given.findings.iter().flat_map(|finding| &finding.clauses);
            if let Some(strange) = cited.find(|id| !rule.clauses.contains(id)) {
                let reason = "the answer cites a clause that the rule does not implement";
                return Err(EvaluationError::failed(strange, reason));
            }
            answer.results = given.results;
            answer.findings = given.findings;
            repeat(context, rule, &mut answer);
        }
        None => work(context, rule, &mut answer),
    }
    for (name, value) in rule.fixed_results() {
        answer.set(name, value.clone());
    }
    for unmet in &rule.unmet {
        unmet.raise(context, rule, &mut answer);
    }
    date_step(context, rule, &mut answer);
    rule.plan.explain(context, &mut answer);
    for finding in &mut answer.findings {
        if finding.clauses.is_empty() {
            finding.clauses = rule.clauses.clone();
        }
        if finding.responsible_role.is_none() {
            finding.responsible_role = rule.responsible.clone();
        }
        if finding.matter.is_none() {
            finding.matter = rule.matter.clone();
        }
        if finding.next_step.is_none() {
            finding.next_step = rule.next_step.clone();
        }
    }
    Ok(answer)
}
