//! Warns if the date of a meeting on a submitted form looks wrong: in the future, before the child's birth, or on a day without a recorded review.
//! The date matters because time limits run from it.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_cases::care_events::history::REVIEW;
use permanence_cases::facts::child::Child;
use permanence_cases::unusual::before_birth;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::FactName;
use permanence_core::contract::record::{RecordKind, day};
use permanence_core::rulebook::{Policy, Recorded};
use permanence_core::weekly::long_date;
use serde_json::{Map, Value};

use super::record::FormSubmission;

/// The shared fact that makes a form the record of a statutory review.
const OF_REVIEW: &str = "endorsing_review_on";

/// The warnings on a form's dates. A date that is the same as in the earlier content, `before`, is not checked.
pub(super) fn warnings(
    policy: &Policy,
    child: &Child,
    before: &Map<String, Value>,
    form: &FormSubmission,
    today: NaiveDate,
) -> Vec<RecordWarning> {
    let is_it = |code: &Value| code == form.form.as_str();
    let reads_form = |it: &&Recorded| {
        let codes = it.only.get("form").filter(|_| it.from == RecordKind::Form);
        codes.is_some_and(|it| is_it(it) || it.as_array().is_some_and(|all| all.iter().any(is_it)))
    };
    let entries = policy.rulebook.recorded.iter().filter(reads_form);
    let fields: BTreeSet<_> = entries.clone().filter_map(|it| it.dated_by.as_ref()).collect();
    let warning = |field: &FactName| {
        let name = field.camel();
        let on = day(form.content.get(&name).filter(|it| Some(*it) != before.get(&name))?)?;
        if on > today {
            let message = "The day of this record has not come yet. From then on it counts as having happened.";
            return Some(RecordWarning::new("in_the_future", message, "Check the day."));
        }
        let is_review = entries.clone().any(|it| {
            it.dated_by.as_ref() == Some(field)
                && it.fact.as_ref().is_some_and(|it| *it == OF_REVIEW)
        });
        before_birth(&child.case, Some(on))
            .or_else(|| is_review.then(|| no_review(policy, child, on, today)).flatten())
    };
    fields.into_iter().filter_map(warning).collect()
}

fn no_review(
    policy: &Policy,
    child: &Child,
    on: NaiveDate,
    today: NaiveDate,
) -> Option<RecordWarning> {
    let timeline = child.timeline(policy.dictionary(), today).ok()?;
    let present = timeline.in_care().map_or(&[][..], |it| &it.reviews);
    let is_recorded = child.events.iter().any(|it| it.kind == REVIEW && it.started_on == Some(on));
    if is_recorded || present.contains(&on) {
        return None;
    }
    let nearest = present.iter().min_by_key(|it| (**it - on).abs());
    let nearest = nearest.map(|it| format!(" The nearest was on {}.", long_date(*it)));
    let message = format!("No review is on record for this day.{}", nearest.unwrap_or_default());
    Some(RecordWarning::new(
        "no_review_that_day",
        message,
        "Correct the day, or record that review too.",
    ))
}
