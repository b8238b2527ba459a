//! An offset from a day, as policies state them: `14 calendar_days`, `-7 working_days`, `6 calendar_months`, `26 weeks`.

use std::fmt;
use std::str::FromStr;

use chrono::{Days, Months, NaiveDate};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::working_days;
use crate::facts::closest_word;

/// The unit of an offset.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    /// Every day counts.
    CalendarDays,
    /// Monday to Friday without bank holidays; the day counted from is day 0.
    WorkingDays,
    /// Periods of seven calendar days.
    Weeks,
    /// The same day number, or the last day of a shorter month.
    CalendarMonths,
    /// Twelve calendar months.
    Years,
}

const UNITS: [Unit; 5] =
    [Unit::CalendarDays, Unit::WorkingDays, Unit::Weeks, Unit::CalendarMonths, Unit::Years];

impl Unit {
    fn code(self) -> &'static str {
        match self {
            Self::CalendarDays => "calendar_days",
            Self::WorkingDays => "working_days",
            Self::Weeks => "weeks",
            Self::CalendarMonths => "calendar_months",
            Self::Years => "years",
        }
    }
}

/// A number of units after a day, or before it when negative. Written as text, such as `14 calendar_days`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(try_from = "OffsetText", into = "String")]
#[schemars(with = "String")]
pub struct Offset {
    /// The number of units; negative means before.
    pub amount: i32,
    /// The unit.
    pub unit: Unit,
}

/// The text is not a valid offset.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "an offset is a whole number and one of calendar_days, working_days, weeks, calendar_months, years"
)]
pub struct OffsetError;

/// The text of an offset in a rulebook before it is parsed, so that an error can suggest what was meant.
#[derive(Deserialize)]
#[serde(transparent)]
struct OffsetText(String);

impl TryFrom<OffsetText> for Offset {
    type Error = String;
    fn try_from(text: OffsetText) -> Result<Self, String> {
        Self::read(&text.0)
    }
}

impl Offset {
    /// Parses the text of a rulebook. The error is for the rulebook's author, and suggests the closest valid wording.
    pub fn read(text: &str) -> Result<Self, String> {
        let units = UNITS.map(Unit::code);
        text.parse().map_err(|OffsetError| {
            let choices = units.join(", ");
            let parts = text.trim().split_once(' ');
            let Some((amount, unit)) = parts.filter(|(amount, _)| amount.parse::<i64>().is_ok())
            else {
                return format!(
                    "a period is a whole number in digits and a unit, such as 10 working_days. The units are {choices}."
                );
            };
            let unit = unit.trim();
            if units.contains(&unit) {
                return format!("{amount} is too large for a period. The limit is 10000.");
            }
            let plural = format!("{}s", unit.to_lowercase().trim_end_matches('s'));
            let meant = match plural.as_str() {
                "days" => Some("calendar_days or working_days"),
                "months" => Some("calendar_months"),
                other => closest_word(other, &units),
            };
            match meant {
                Some(meant) => format!("{unit} is not a unit. Did you mean {meant}?"),
                None => format!("{unit} is not a unit. Choose from {choices}."),
            }
        })
    }

    /// The day at this offset from `day`; `None` if it is outside the supported calendar.
    pub fn from(self, day: NaiveDate) -> Option<NaiveDate> {
        let count = self.amount.unsigned_abs();
        let days = |n: u32| Days::new(u64::from(n));
        match (self.unit, self.amount < 0) {
            (Unit::CalendarDays, false) => day.checked_add_days(days(count)),
            (Unit::CalendarDays, true) => day.checked_sub_days(days(count)),
            (Unit::Weeks, false) => day.checked_add_days(days(count.checked_mul(7)?)),
            (Unit::Weeks, true) => day.checked_sub_days(days(count.checked_mul(7)?)),
            (Unit::CalendarMonths, false) => day.checked_add_months(Months::new(count)),
            (Unit::CalendarMonths, true) => day.checked_sub_months(Months::new(count)),
            (Unit::Years, false) => day.checked_add_months(Months::new(count.checked_mul(12)?)),
            (Unit::Years, true) => day.checked_sub_months(Months::new(count.checked_mul(12)?)),
            (Unit::WorkingDays, _) => working_days::shift(day, self.amount),
        }
    }

    /// The day at this offset before `day`.
    pub fn back_from(self, day: NaiveDate) -> Option<NaiveDate> {
        Self { amount: self.amount.checked_neg()?, ..self }.from(day)
    }
}

impl fmt::Display for Offset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.amount, self.unit.code())
    }
}

impl FromStr for Offset {
    type Err = OffsetError;
    fn from_str(text: &str) -> Result<Self, OffsetError> {
        let (amount, unit) = text.trim().split_once(' ').ok_or(OffsetError)?;
        let unit = UNITS.into_iter().find(|it| it.code() == unit.trim()).ok_or(OffsetError)?;
        let amount: i32 = amount.parse().map_err(|_| OffsetError)?;
        if amount.unsigned_abs() > 10_000 {
            return Err(OffsetError);
        }
        Ok(Self { amount, unit })
    }
}

impl TryFrom<String> for Offset {
    type Error = OffsetError;
    fn try_from(text: String) -> Result<Self, OffsetError> {
        text.parse()
    }
}

impl From<Offset> for String {
    fn from(offset: Offset) -> String {
        offset.to_string()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn months_clamp_and_weeks_are_days() {
        for (from, offset, to) in [
            ("2024-08-31", "6 calendar_months", "2025-02-28"),
            ("2023-08-31", "6 calendar_months", "2024-02-29"),
            ("2024-02-29", "12 calendar_months", "2025-02-28"),
            ("2025-01-31", "4 calendar_months", "2025-05-31"),
            ("2025-01-06", "26 weeks", "2025-07-07"),
            ("2025-09-24", "-7 calendar_days", "2025-09-17"),
            ("2025-04-30", "5 working_days", "2025-05-08"),
            ("2025-03-31", "-1 calendar_months", "2025-02-28"),
            ("2024-02-29", "4 years", "2028-02-29"),
        ] {
            let offset: Offset = offset.parse().unwrap();
            assert_eq!(offset.from(from.parse().unwrap()).unwrap().to_string(), to);
        }
        assert!("six weeks".parse::<Offset>().is_err());
        assert!("6 fortnights".parse::<Offset>().is_err());
    }

    #[test]
    fn a_wrong_unit_is_answered_with_the_right_one() {
        for (text, end) in [
            ("6 months", "months is not a unit. Did you mean calendar_months?"),
            ("1 month", "Did you mean calendar_months?"),
            ("10 days", "Did you mean calendar_days or working_days?"),
            ("10 working days", "Did you mean working_days?"),
            ("1 week", "Did you mean weeks?"),
            ("6 fortnights", "weeks, calendar_months, years."),
            ("six weeks", "weeks, calendar_months, years."),
            ("20000 weeks", "The limit is 10000."),
        ] {
            let error = serde_json::from_value::<Offset>(text.into()).unwrap_err().to_string();
            assert!(error.ends_with(end), "{text}: {error}");
        }
    }

    proptest! {
        #[test]
        fn text_round_trips_and_weeks_are_seven_days(amount in -500i32..500, start in 0i64..20_000) {
            let offset = Offset { amount, unit: Unit::Weeks };
            prop_assert_eq!(offset.to_string().parse::<Offset>().unwrap(), offset);
            let day = NaiveDate::from_ymd_opt(2000, 1, 1).unwrap() + chrono::Duration::days(start);
            prop_assert_eq!((offset.from(day).unwrap() - day).num_days(), i64::from(amount) * 7);
        }
    }
}
