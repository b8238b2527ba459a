//! Implements `if_unknown: report`: a rule whose conditions depend on a missing fact still runs, and its answer is marked as
//! uncertain.

use serde_json::Value;

use crate::evaluation::{Certainty, ClauseAnswer, Effect};
use crate::mechanism::{Context, Mechanism};
use crate::rulebook::{IfUnknown, Rule};

/// Limits the answer of a rule that ran although a missing fact could make its `when` false.
pub(super) fn may_not_apply(context: &Context<'_>, rule: &Rule, answer: &mut ClauseAnswer) {
    answer.findings.retain(|finding| finding.effect != Effect::CreateAction);
    if let Mechanism::CreateActions(_) = rule.rule {
        rule.rule.works().not_applicable(answer);
    }
    let Some(when) = rule.when.as_ref().filter(|_| !answer.findings.is_empty()) else { return };
    let missing = when.missing(context);
    for finding in &mut answer.findings {
        finding.certainty = Certainty::CannotBeKnown;
        finding.lacks(missing.iter().cloned());
    }
}

/// Sets results to unknown if they would claim more than the uncertain findings do.
pub(super) fn withdraw_results(rule: &Rule, answer: &mut ClauseAnswer) {
    let mut findings = answer.findings.iter();
    if rule.if_unknown == IfUnknown::Ignore
        || answer.findings.is_empty()
        || findings.any(|finding| finding.certainty != Certainty::CannotBeKnown)
    {
        return;
    }
    super::certainty::withdraw_status(rule, answer);
    let (status, stated) = match &rule.rule {
        Mechanism::DueDate(it) => (&it.returns.status, [&it.returns.late, &it.returns.within]),
        Mechanism::MustBeRecorded(it) => (&None, [&it.returns.met, &None]),
        Mechanism::Requirements(it) => (&None, [&it.returns.met, &None]),
        _ => return,
    };
    status.iter().for_each(|name| answer.set(name, "not_known"));
    stated.into_iter().flatten().for_each(|name| answer.set(name, Value::Null));
}
