//! Checks for a permanence plan at a statutory review if only a list of reviews is known (BRA-CHECKPOINT-03).
//!
//! Reviews on 12 February and 7 May 2025: a plan of 7 May was in time, a plan of 8 May was not.
//! On 6 May the second review has not been held yet, so the first one counts.

use chrono::NaiveDate;
use permanence_core::calendar::Offset;
use permanence_core::facts::FactValue;
use permanence_core::{Certainty, FactName};
use permanence_plugin::answering::{flag, give, raise};
use permanence_plugin::reading::{day, entries, integer, member, member_day, period, value};
use permanence_plugin::{ClauseAnswer, CodedError, Context, Rule};

use crate::ask::yes;

/// The review to check.
#[derive(Default)]
struct Review {
    /// 1 for the first; `None` if unknown.
    number: Option<i64>,
    /// Its date. If it is unknown, a plan that exists on the `as_of` date is enough.
    on: Option<NaiveDate>,
    /// Whether the review's own record says that there was a plan.
    had_plan: Option<bool>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Status {
    Presented,
    DueAtSecond,
    MissingAtSecond,
    NotKnown,
}

/// The listed reviews that were held by the `as_of` date, each with its recorded number or else its position.
fn listed(context: &Context<'_>) -> Vec<Review> {
    let day_of = |entry: &FactValue| entry.as_date().or_else(|| member_day(entry, &["review_on"]));
    let mut reviews: Vec<(Option<NaiveDate>, &FactValue)> = entries(context, "reviews")
        .into_iter()
        .map(|entry| (day_of(entry), entry))
        .filter(|(on, _)| on.is_none_or(|on| on <= context.as_of()))
        .collect();
    reviews.sort_by_key(|(on, _)| *on);
    reviews
        .into_iter()
        .zip(1..)
        .map(|((on, entry), place)| Review {
            number: member(entry, &["review_number"]).and_then(integer).or(Some(place)),
            on,
            had_plan: match entry.member("has_permanence_plan") {
                Some(FactValue::Boolean(has_plan)) => Some(*has_plan),
                _ => member_day(entry, &["permanence_plan_on"])
                    .map(|plan| on.is_none_or(|on| plan <= on)),
            },
        })
        .collect()
}

/// The review with the number in the question, else the second or a later one of the list, else the last one.
fn judged(context: &Context<'_>) -> Option<Review> {
    let asked = value(context, "review_number").and_then(integer);
    let wanted = |review: &Review| match (review.number, asked) {
        (Some(number), Some(asked)) => number == asked,
        (Some(number), None) => number >= 2,
        (None, _) => false,
    };
    let mut reviews = listed(context);
    match reviews.iter().position(wanted) {
        Some(place) => Some(reviews.swap_remove(place)),
        None => reviews.pop(),
    }
}

fn status(context: &Context<'_>) -> Status {
    let review = judged(context).unwrap_or_default();
    let plan = day(context, "permanence_plan_on");
    let in_time = plan.is_some_and(|plan| review.on.is_none_or(|on| plan <= on));
    let presented = yes(context, "has_permanence_plan") || review.had_plan.unwrap_or(in_time);
    match review.number {
        _ if presented => Status::Presented,
        Some(number) if number >= 2 => Status::MissingAtSecond,
        Some(_) => Status::DueAtSecond,
        None => Status::NotKnown,
    }
}

/// The day of the second review. If the records begin late, it is assumed to be within this period from the start of care.
fn missing_from(context: &Context<'_>, within: Offset) -> Option<NaiveDate> {
    let begins_late = !context.facts().is_absent("reviews_known_from");
    let care = day(context, "became_looked_after_on").filter(|_| begins_late);
    let latest = care.and_then(|care| within.from(care)?.succ_opt());
    let listed = judged(context)?.on?;
    Some(latest.map_or(listed, |latest| latest.min(listed)))
}

/// Raises a flag. It is certain if the record of a review says that there was no plan.
fn no_plan(answer: &mut ClauseAnswer, context: &Context<'_>, rule: &Rule, code: &str) {
    let no_plan_recorded = judged(context).is_some_and(|review| review.had_plan == Some(false));
    let Some(finding) = raise(answer, flag(context, rule, code)) else {
        return;
    };
    if no_plan_recorded {
        finding.certainty = Certainty::Certain;
        finding.missing.clear();
    }
    // If the records begin late, the only review in them may be a later one than the first.
    if status(context) == Status::DueAtSecond
        && !context.facts().is_absent("reviews_known_from")
        && let Ok(second) = FactName::new("second_statutory_review_on")
    {
        context.unsettled(finding, &[second]);
    }
}

pub(super) fn answer(context: &Context<'_>, rule: &Rule) -> Result<ClauseAnswer, CodedError> {
    let mut answer = ClauseAnswer::default();
    let status = status(context);
    let name = match status {
        Status::Presented => Some("presented"),
        Status::DueAtSecond => Some("due_at_second_review"),
        Status::MissingAtSecond => Some("plan_missing_at_second_review"),
        Status::NotKnown => None,
    };
    give(&mut answer, "plan_status", name);
    if status == Status::MissingAtSecond {
        no_plan(&mut answer, context, rule, "plan_missing_at_second_review");
        let within = period(context, rule, "plan_due_after_start_of_care")?;
        if let Some(finding) = answer.findings.last_mut() {
            finding.ran_out_on = missing_from(context, within);
        }
    }
    Ok(answer)
}

/// The warning at the first review, which is not drift yet.
pub(super) fn first_review(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    if status(context) == Status::DueAtSecond {
        no_plan(&mut answer, context, rule, "due_at_second_review");
    }
    answer
}
