//! Prepares the facts for the statutory rule on the assessment of needs before a pathway plan (regulations 40 and 42).

use chrono::{Days, Months, NaiveDate};

use super::input::{DayState, Input};

/// The age from which a child can be eligible.
pub(crate) const ELIGIBLE_AGE: u32 = 16;
/// The age from which time in care counts.
pub(crate) const COUNTED_FROM_AGE: u32 = 14;
/// The days in care that make a child eligible.
pub(crate) const TIME_IN_CARE: u64 = 13 * 7;

const ELIGIBLE: &str = "eligible_child_on";
pub(super) const ASSESSED: &str = "pathway_assessment_completed_on";

/// The day on which a child reaches an age.
pub fn birthday(born: NaiveDate, age: u32) -> Option<NaiveDate> {
    let day = born.checked_add_months(Months::new(age * 12))?;
    // A child who was born on 29 February is a year older on 1 March.
    if day.years_since(born) == Some(age) { Some(day) } else { day.succ_opt() }
}

pub(super) fn add(input: &mut Input<'_>) {
    let given = input.sent.date(ELIGIBLE).map(|day| (day, input.is_bound(ELIGIBLE)));
    let eligible = given.or_else(|| in_this_period(input));
    let Some((day, is_bound)) = eligible.filter(|(day, _)| *day <= input.as_of) else { return };
    input.set_start(ELIGIBLE, day, is_bound);
    if input.sent.is_absent(ASSESSED) {
        return input.withhold("ENG-PATHWAY-01");
    }
    input.set_known(ASSESSED, input.done(ASSESSED).map_or(DayState::None, DayState::Day));
}

/// The day of eligibility without earlier periods of care, and whether it may be earlier.
fn in_this_period(input: &Input<'_>) -> Option<(NaiveDate, bool)> {
    let began = "became_looked_after_on";
    let of_age = birthday(input.sent.date("date_of_birth")?, ELIGIBLE_AGE)?;
    let day = input.sent.date(began)?.checked_add_days(Days::new(TIME_IN_CARE))?.max(of_age);
    Some((day, day > of_age && input.is_bound(began)))
}
