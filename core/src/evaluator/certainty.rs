//! Decides how certain a finding is, in the same way for every mechanism, for coded rules and for the law.
//!
//! If a time limit expired by the last day of the data, the finding holds as of that day. If it expired later, the result
//! is unknown, and neither the message nor the status says that it is overdue.

use chrono::NaiveDate;
use serde_json::Value;

use super::{last_day, one_rule, silence, unknown};
use crate::code::camel;
use crate::evaluation::{Certainty, ClauseAnswer, Effect, Finding, Question};
use crate::mechanism::{Context, Mechanism};
use crate::rulebook::{Limit, Policy, ProcessStep, Rule};

/// The words that are put into a message to say that the finding is uncertain.
const WHETHER: &str = "not show whether this applies:";

/// Lowers the certainty of a rule's findings to what the data can show. `limit` is given for rules on due dates and drift.
pub(super) fn settle(
    policy: &Policy,
    rule: &Rule,
    limit: Option<&Limit>,
    question: &Question,
    answer: &mut ClauseAnswer,
) {
    if answer.findings.is_empty() {
        return;
    }
    leave_out_untracked(rule, question, answer);
    if let Some(limit) = limit {
        let now = Context::new(policy, question.as_of, &question.facts);
        for finding in &mut answer.findings {
            silence::settle(&now, rule, finding);
            silence::doubt_if_never_recorded(&now, rule, finding);
        }
        let mut is_of_records = last_day::is_of_records(&question.facts);
        if let Some(last) = last_day::of(question, &limit.reads) {
            is_of_records = true;
            let then = Context::new(policy, last, &question.facts);
            for flag in answer.findings.iter_mut().filter(|it| it.effect == Effect::Flag) {
                flag.known_to = Some(last);
                if last < question.as_of && !was_raised(&then, rule, limit, flag) {
                    flag.certainty = Certainty::CannotBeKnown;
                    flag.missing.push(Finding::NEWER_DATA.to_owned());
                }
            }
        }
        if is_of_records && !answer.findings.is_empty() && answer.findings.iter().all(is_unknown) {
            withdraw_status(rule, answer);
        }
    }
    unknown::withdraw_results(rule, answer);
    answer.findings.iter_mut().filter(|it| is_unknown(it)).for_each(reword);
}

fn is_unknown(finding: &Finding) -> bool {
    finding.certainty == Certainty::CannotBeKnown
}

/// Whether a flag was already raised on an earlier day. If the finding has no date, the rule is run again as of that day.
fn was_raised(then: &Context<'_>, rule: &Rule, limit: &Limit, flag: &Finding) -> bool {
    if let Some(day) = first_day(flag) {
        return day <= then.as_of();
    }
    if !limit.is_drift {
        return true;
    }
    // The question's derived facts were worked out for the later day, so work them out again.
    let question = (!rule.plan.all.is_empty())
        .then(|| Question { as_of: then.as_of(), facts: then.facts().clone() });
    let question = question.as_ref().map(|it| then.policy().with_derived([rule], it));
    let then =
        &question.as_ref().map_or(*then, |it| Context::new(then.policy(), it.as_of, &it.facts));
    let mut earlier = ClauseAnswer::default();
    one_rule::work(then, rule, &mut earlier);
    rule.unmet.iter().for_each(|unmet| unmet.raise(then, rule, &mut earlier));
    rule.applies(then) != Some(false)
        && (rule.rule.coded().is_some() || earlier.findings.iter().any(|it| it.code == flag.code))
}

fn first_day(flag: &Finding) -> Option<NaiveDate> {
    flag.ran_out_on.or(flag.since)
}

/// A one-off step that was due before the council began to record such steps raises no flag, unless the question asks
/// for those too.
fn leave_out_untracked(rule: &Rule, question: &Question, answer: &mut ClauseAnswer) {
    let Some(from) = rule.tracked_from(ProcessStep::Once, &question.facts) else { return };
    let is_untracked = |finding: &Finding| {
        finding.effect == Effect::Flag
            && finding.due_on.or(first_day(finding)).is_some_and(|due| due < from)
    };
    if answer.findings.iter().all(is_untracked) {
        withdraw_status(rule, answer);
    }
    if question.facts.is_absent(ProcessStep::WITH_EARLIER) {
        return answer.findings.retain(|it| !is_untracked(it));
    }
    for finding in answer.findings.iter_mut().filter(|it| is_untracked(it)) {
        finding.certainty = Certainty::CannotBeKnown;
        finding.missing = vec![camel(ProcessStep::TRACKED_FROM)];
    }
}

/// Sets to unknown the results that only repeat the findings, such as the status.
pub(super) fn withdraw_status(rule: &Rule, answer: &mut ClauseAnswer) {
    let raised = match &rule.rule {
        Mechanism::DueDate(it) => it.returns.overdue.as_ref(),
        Mechanism::Threshold(it) => it.returns.due.as_ref(),
        Mechanism::MustBeRecorded(it) => it.returns.raised.as_ref(),
        _ => None,
    };
    if let Some(name) = raised {
        answer.set(name, Value::Null);
    }
    for (name, value) in &mut answer.results {
        let is_status = name == "status" || name.ends_with("Status");
        if *value == "overdue" {
            *value = "not_known".into();
        } else if is_status && answer.findings.iter().any(|it| *value == it.code.as_str()) {
            *value = Value::Null;
        }
    }
}

fn reword(finding: &mut Finding) {
    // A coded rule may pass on another rule's finding, whose message is already reworded.
    if finding.message.contains(WHETHER) {
        return;
    }
    let claim = &finding.message;
    finding.message = match finding.known_to.filter(|_| finding.missing == [Finding::NEWER_DATA]) {
        Some(last) => format!("The data ends on {last} and does {WHETHER} \"{claim}\""),
        None => format!("The records do {WHETHER} \"{claim}\""),
    };
}
