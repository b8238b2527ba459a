//! Checks the date to which a court has extended care proceedings. A mistyped date would switch off the check on their
//! length, or show a breach of years.

use chrono::{Months, NaiveDate, TimeDelta};
use permanence_core::statute::proceedings::is_of_earlier;
use permanence_core::weekly::long_date;
use permanence_service::Fault;

use super::sheet::Sheet;

pub const EXTENDED_TO: &str = "proceedings_extended_to";

/// The 26 weeks and one extension, by section 32 of the Children Act 1989. A court's timetable can reach further.
pub const USUAL_REACH: TimeDelta = TimeDelta::weeks(34);

const MAX_REACH: Months = Months::new(24);

/// The error message if `to` is too far after the day on which the extension is entered.
pub fn too_far(to: NaiveDate, entered_on: NaiveDate) -> Option<&'static str> {
    (Some(to) > entered_on.checked_add_months(MAX_REACH)).then_some(
        "A court extends proceedings by eight weeks at a time, and this day is over two years away. Check the year.",
    )
}

impl Sheet<'_> {
    /// The error if the child's proceedings cannot have been extended to `to`: it is too far ahead, or before they
    /// began.
    pub fn fault_of_extension(&self, to: NaiveDate, entered_on: NaiveDate) -> Option<Fault> {
        if let Some(message) = too_far(to, entered_on) {
            return Some(Fault::new("/value", "in_the_future", message));
        }
        let on = |name| self.day(name);
        let began = on("proceedings_issued_on").or_else(|| on("interim_care_order_on"));
        began.filter(|it| to < *it && !is_of_earlier(EXTENDED_TO, to, &self.timeline)).map(|began| {
            let message = format!(
                "This day is before the proceedings, which the records show from {}. Check the year.",
                long_date(began)
            );
            Fault::new("/value", "out_of_order", message)
        })
    }
}
