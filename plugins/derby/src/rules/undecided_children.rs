//! DER-REPORT-03: children in long-term care without a permanence decision on the last day of a half-year, with the reasons.
//!
//! Example: five children on 30 September 2025, two of them undecided, one of these without a reason: count 2, and
//! `rationale_missing` for that child.

use chrono::NaiveDate;
use permanence_core::evaluation::Effect;
use permanence_core::facts::FactValue;
use permanence_plugin::answering::{finding, give, json_day};
use permanence_plugin::reading::member;
use permanence_plugin::{ClauseAnswer, CodedError, Context, Rule};
use serde_json::{Value, json};

use crate::period::Periods;

pub(crate) fn answer(context: &Context<'_>, rule: &Rule) -> Result<ClauseAnswer, CodedError> {
    let mut answer = ClauseAnswer::default();
    let Some(snapshot) = Periods::of(context, rule)?.snapshot(context) else {
        return Ok(answer);
    };
    let mut listed = Vec::new();
    // Decisions after the `as_of` date do not exist yet.
    let by = snapshot.min(context.as_of());
    for child in in_long_term_care(context).filter(|child| !is_decided(child, by)) {
        let reference = child.member("child").map_or(Value::Null, FactValue::to_json);
        let reason = member(child, &["reason"]);
        listed.push(json!({ "child": reference, "reason": reason.map(FactValue::to_json) }));
        let message =
            "A child in long-term care has no permanence decision, and no reason is given.";
        if reason.is_none()
            && let Some(mut finding) =
                finding(context, rule, "rationale_missing", Effect::Flag, message)
        {
            finding.evidence.insert("child".into(), reference);
            answer.findings.push(finding);
        }
    }
    give(&mut answer, "snapshot_on", json_day(Some(snapshot)));
    give(&mut answer, "count", listed.len());
    give(&mut answer, "children", listed);
    Ok(answer)
}

/// Children marked as being in long-term care; all children if the list has no such marks.
pub(crate) fn in_long_term_care<'a>(
    context: &Context<'a>,
) -> impl Iterator<Item = &'a FactValue> + use<'a> {
    let children = context.facts().list("children");
    let unmarked = children.iter().all(|child| child.member("in_long_term_care").is_none());
    children.iter().filter(move |child| {
        unmarked || child.member("in_long_term_care") == Some(&FactValue::Boolean(true))
    })
}

/// Whether permanence was decided by a date.
pub(crate) fn is_decided(child: &FactValue, by: NaiveDate) -> bool {
    let decision = child.member("permanence_decision");
    decision.is_some_and(|decision| match decision.as_date() {
        Some(day) => day <= by,
        None => decision.is_yes(),
    })
}
