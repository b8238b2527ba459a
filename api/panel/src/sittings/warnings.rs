//! Warns of a sitting that is in the past or far ahead. A mistyped year is the usual cause.

use chrono::{Months, NaiveDate};

use super::page::date_text;
use crate::unusual::Unusual;

/// How far ahead councils plan their sittings, at most.
const PLANNED_AHEAD: Months = Months::new(36);

pub(super) fn of_day(pointer: &str, day: NaiveDate, today: NaiveDate) -> Option<Unusual> {
    let (code, when, next_step) = if day < today {
        ("sitting_in_past", "in the past", "That is right only if the panel sat on that day.")
    } else if Some(day) > today.checked_add_months(PLANNED_AHEAD) {
        ("sitting_far_ahead", "more than three years ahead", "Check the year.")
    } else {
        return None;
    };
    let message = format!("{} is {when}. Today is {}.", date_text(day), date_text(today));
    Some(Unusual { pointer: pointer.to_owned(), code, message, next_step })
}
