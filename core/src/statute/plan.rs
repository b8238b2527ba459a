//! Prepares the facts for the statutory rules on the plan for permanence: whether the child needs one, has one, and by when.

use chrono::NaiveDate;

use super::adoption;
use super::input::{DayState, Input};
use super::reviews::{Reviews, SECOND_WITHIN, Series};
use crate::facts::FactValue;

/// The day on which regulation 47B came into force.
const REMAND_EXEMPT_FROM: Option<NaiveDate> = NaiveDate::from_ymd_opt(2013, 4, 19);

const LIMIT: &str = "second_statutory_review_due_on";

pub(super) fn add(input: &mut Input<'_>, reviews: &Reviews, series: Series) {
    if is_only_remanded(input) {
        return;
    }
    input.set_yes("needs_permanence_plan");
    if is_for_adoption(input) {
        input.set_yes("has_permanence_plan");
    }
    let facts = input.sent;
    if let Some(day) = facts.date("second_statutory_review_on").filter(|day| *day > input.as_of) {
        input.set_day("second_statutory_review_arranged_on", day);
    }
    let has_none = facts.boolean("has_permanence_plan") == Some(false)
        || facts.get("permanence_plan_on") == Some(&FactValue::None);
    let is_unknown = input.is_of_records()
        && !is_for_adoption(input)
        && ["has_permanence_plan", "permanence_plan_on"].iter().all(|name| facts.is_absent(name));
    let may_have_none = has_none || is_unknown;
    let first = series.first.day().or_else(|| reviews.first_due());
    let Some(limit) = first.and_then(|first| first.checked_add_months(SECOND_WITHIN)) else {
        return;
    };
    let second_on_record = reviews.days().nth(1);
    let is_past = second_on_record.is_some() || facts.date("reviews_known_from") > Some(limit);
    // A dated plan is not reported as late if the day of the second review is only estimated.
    match series.second {
        DayState::None if may_have_none => input.set_day(LIMIT, limit),
        DayState::Unknown
            if (may_have_none || is_past) && input.past("permanence_plan_on").is_none() =>
        {
            input.set_bound(LIMIT, second_on_record.map_or(limit, |day| day.min(limit)));
        }
        _ => {}
    }
}

fn is_only_remanded(input: &Input<'_>) -> bool {
    input.is("legal_status", "remand")
        && input.sent.boolean("looked_after_before_remand") != Some(true)
        && Some(input.as_of) >= REMAND_EXEMPT_FROM
}

/// Whether adoption has been decided. A placement order implies it, unless the decision was reversed.
fn is_for_adoption(input: &Input<'_>) -> bool {
    match (input.sent.boolean("shobpa_decision"), input.sent.date("shobpa_decision_on")) {
        (Some(false), _) => false,
        (_, Some(_)) => input.in_period("shobpa_decision_on").is_some(),
        (Some(true), None) => true,
        (None, None) => input.in_period("shobpa_decision").is_some() || adoption::has_order(input),
    }
}
