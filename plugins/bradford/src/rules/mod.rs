//! The rules that data cannot express, one file for each, named after its decision.

mod approvals;
mod carried_actions;
mod chair_decision;
mod decision_actions;
mod legal_advice;
mod legal_advice_confirmed;
mod plan_at_review;

use permanence_plugin::{ClauseAnswer, CodedError, Context, Rule};

/// The answer of the coded rule with this name.
pub(crate) fn answer(
    name: &str,
    context: &Context<'_>,
    rule: &Rule,
) -> Result<ClauseAnswer, CodedError> {
    Ok(match name {
        "approvals" => approvals::answer(context, rule),
        "carried_actions" => carried_actions::answer(context, rule),
        "chair_decision" => chair_decision::answer(context, rule),
        "decision_actions" => decision_actions::answer(context, rule),
        "legal_advice" => legal_advice::answer(context, rule),
        "legal_advice_confirmed" => legal_advice_confirmed::answer(context, rule),
        "plan_at_first_review" => plan_at_review::first_review(context, rule),
        "plan_at_review" => plan_at_review::answer(context, rule)?,
        _ => return Err(CodedError::NotAnswered),
    })
}
