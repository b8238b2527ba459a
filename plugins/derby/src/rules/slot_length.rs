//! DER-SLOT-02: a Special Guardianship or Staying Put case has a slot of the length under `slot_minutes`.
//!
//! Passes: from 11:00 to 11:30.
//! Fails: from 10:45 to 11:00.

use permanence_core::evaluation::Effect;
use permanence_core::facts::FactValue;
use permanence_plugin::answering::finding;
use permanence_plugin::reading::number;
use permanence_plugin::{ClauseAnswer, CodedError, Context, Rule};

pub(crate) fn answer(context: &Context<'_>, rule: &Rule) -> Result<ClauseAnswer, CodedError> {
    let mut answer = ClauseAnswer::default();
    let time = |name: &str| match context.facts().get(name) {
        Some(FactValue::Time(time)) => Some(*time),
        _ => None,
    };
    let slot = time("slot_starts_at").zip(time("slot_ends_at"));
    let Some(((start, end), kind)) = slot.zip(context.code("request_type")) else {
        return Ok(answer);
    };
    let minutes = number(context, rule, &format!("slot_minutes.{kind}"))?;
    if (end - start).num_minutes() < minutes {
        let message =
            format!("The slot is shorter than the {minutes} minutes that this case needs.");
        answer.findings.extend(finding(context, rule, "slot_too_short", Effect::Flag, &message));
    }
    Ok(answer)
}
