//! Checks that the lawyer confirmed the advice to the administrator (BRA-LEGAL-ADVICE-04).
//!
//! Advice on 10 June 2025 without a confirmation: flagged from 11 June. Confirmed by the chair: still flagged.
//! No advice, or the lawyer's statement that none was needed: nothing to confirm.

use permanence_plugin::answering::{flag, give, overdue, raise};
use permanence_plugin::reading::day;
use permanence_plugin::{ClauseAnswer, Context, Rule};

use super::legal_advice::{Mode, recorded};
use crate::ask::{word, yes};

fn confirmed(context: &Context<'_>) -> bool {
    let facts = context.facts();
    // If only the person who confirmed is recorded, that counts as a confirmation.
    let by_whom = facts.is_absent("legal_advice_confirmed_on")
        && facts.is_absent("legal_advice_confirmed")
        && yes(context, "confirmed_by");
    let confirmed = by_whom
        || yes(context, "legal_advice_confirmed_on")
        || yes(context, "legal_advice_confirmed");
    confirmed
        && word(context, "confirmed_by").is_none_or(|role| role == "local_authority_lawyer")
        && word(context, "confirmed_to").is_none_or(|role| role == "panel_administrator")
}

pub(super) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let given = context.facts().boolean("legal_advice_given") != Some(false)
        && recorded(context).iter().any(|advice| advice.mode != Mode::NotRequired);
    let day =
        ["panel_date", "given_on", "legal_advice_given"].iter().find_map(|name| day(context, name));
    let passed = day.is_none_or(|day| context.as_of() > day);
    let by_task = context.facts().date("advice_confirmed_by_task_on");
    let open = given && passed && !confirmed(context) && by_task.is_none_or(|on| Some(on) < day);
    give(&mut answer, "legal_advice_unconfirmed", open);
    if open
        && let Some(finding) = raise(&mut answer, flag(context, rule, "legal_advice_unconfirmed"))
    {
        finding.since = day;
        overdue(finding, day);
    }
    answer
}
