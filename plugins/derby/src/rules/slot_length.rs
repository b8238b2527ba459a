//! DER-SLOT-02: a Special Guardianship or Staying Put case has half an hour.
//!
//! Passes: from 11:00 to 11:30.
//! Fails: from 10:45 to 11:00.

use chrono::TimeDelta;
use permanence_core::evaluation::Effect;
use permanence_core::facts::FactValue;
use permanence_plugin::answering::finding;
use permanence_plugin::{ClauseAnswer, Context, Rule};

const LENGTH: TimeDelta = TimeDelta::minutes(30);

pub(crate) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let time = |name: &str| match context.facts().get(name) {
        Some(FactValue::Time(time)) => Some(*time),
        _ => None,
    };
    let slot = time("slot_starts_at").zip(time("slot_ends_at"));
    if slot.is_some_and(|(start, end)| end - start < LENGTH) {
        let message = "The slot is shorter than the half hour that this case needs.";
        answer.findings.extend(finding(context, rule, "slot_too_short", Effect::Flag, message));
    }
    answer
}
