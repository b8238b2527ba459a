//! Whether a further statutory review is needed (BRA-CHECKPOINT-04), and the date on which the outcome to review became known.
//!
//! Second review on 7 May 2025, assessment finished on 2 June: a further review is needed from 7 May, the outcome is known from
//! 2 June, and the need ends with a review on or after that day. Assessment finished by the second review: never needed.

use chrono::NaiveDate;
use permanence_core::facts::FactValue;
use permanence_plugin::answering::{flag, give, json_day, raise};
use permanence_plugin::reading::{contains, day, member};
use permanence_plugin::{ClauseAnswer, Context, Rule};
use serde_json::Value;

use crate::ask::{first_day, word, yes};

/// Whether this is recorded as the trigger.
fn set_off(context: &Context<'_>, trigger: &str) -> bool {
    word(context, "trigger") == Some(trigger) || contains(context, "triggers", trigger)
}

/// Whether a new care option emerged, after the second review.
fn new_option(context: &Context<'_>, second: Option<NaiveDate>) -> bool {
    let later = |on: NaiveDate| second.is_none_or(|second| on > second);
    match first_day(context, &["new_option_emerged_on", "new_option_emerged"]) {
        Some(on) => later(on),
        None => yes(context, "new_option_emerged") || set_off(context, "new_option_emerged"),
    }
}

/// The completion dates of the assessments that were not finished by the second review; `None` for one that is still open.
fn unfinished(context: &Context<'_>, second: Option<NaiveDate>) -> Vec<Option<NaiveDate>> {
    let facts = context.facts();
    let done = |on: Option<NaiveDate>| on.filter(|on| *on <= context.as_of());
    let late = |on: Option<NaiveDate>| match (on, second) {
        (Some(on), Some(second)) => on > second,
        (Some(_), None) => false,
        (None, second) => second.is_some(),
    };
    let mut open: Vec<Option<NaiveDate>> = facts
        .list("assessments")
        .iter()
        .filter(|entry| entry.member("completed") != Some(&FactValue::Boolean(true)))
        .filter(|entry| {
            let started = member(entry, &["started_on"]).and_then(FactValue::as_date);
            !matches!((started, second), (Some(started), Some(second)) if started > second)
        })
        .map(|entry| member(entry, &["completed_on"]).and_then(FactValue::as_date))
        .filter(|on| late(*on))
        .map(done)
        .collect();
    let single = facts.date("assessment_completed_on");
    // An assessment that is known to be unfinished.
    let unended =
        second.is_some() && facts.get("assessment_completed_on") == Some(&FactValue::None);
    let stated = yes(context, "assessments_incomplete_at_second_review")
        || set_off(context, "assessments_incomplete_at_second_review");
    if stated {
        if open.is_empty() {
            open.push(done(single));
        }
    } else if unended || (single.is_some() && late(single)) {
        open.push(done(single));
    }
    open
}

/// Whether the review is needed, and the day on which the outcome became known.
fn need(context: &Context<'_>) -> (bool, Option<NaiveDate>) {
    let second = context.facts().date("second_statutory_review_on");
    let reviewed = second.is_none_or(|second| context.as_of() >= second);
    let open = if reviewed { unfinished(context, second) } else { Vec::new() };
    let new_option = new_option(context, second);
    let known = day(context, "outcome_known_on").or_else(|| {
        let all: Option<Vec<NaiveDate>> = open.iter().copied().collect();
        all.and_then(|days| days.into_iter().max())
    });
    let held = day(context, "further_review_held_on")
        .is_some_and(|held| known.is_some_and(|known| held >= known));
    // Any stored review after the second counts, once all that it has to look at is known.
    let emerged = first_day(context, &["new_option_emerged_on", "new_option_emerged"]);
    let ready = if open.is_empty() {
        known.max(emerged)
    } else {
        known.map(|on| emerged.map_or(on, |new| on.max(new)))
    };
    let last = day(context, "last_review_on").filter(|last| Some(*last) > second);
    let stored = last.zip(ready).is_some_and(|(last, ready)| last >= ready);
    ((!open.is_empty() || new_option) && !held && !stored, known)
}

/// The finding for the weekly list.
pub(super) fn due(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let (required, known) = need(context);
    if required
        && let Some(finding) = raise(&mut answer, flag(context, rule, "further_review_required"))
    {
        finding.since = known.max(day(context, "new_option_emerged_on"));
        finding.ran_out_on = finding.since;
    }
    answer
}

pub(super) fn answer(context: &Context<'_>, _: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let (required, known) = need(context);
    give(&mut answer, "further_review_required", required);
    give(
        &mut answer,
        "convened_by",
        if required { "independent_reviewing_officer".into() } else { Value::Null },
    );
    give(&mut answer, "outcome_known_on", json_day(known));
    answer
}
