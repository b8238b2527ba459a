//! Parses days, months and times of day; only their exact formats are accepted.

use chrono::{Datelike, Months, NaiveDate, NaiveTime};
use serde_json::Value;

use crate::calendar::london;
use crate::facts::{FactType, FactValue};

pub(crate) fn date(value: &Value) -> Option<NaiveDate> {
    let text = value.as_str().filter(|text| london::fits(text, "0000-00-00"))?;
    let (year, month, day) = (text.get(..4)?, text.get(5..7)?, text.get(8..)?);
    NaiveDate::from_ymd_opt(year.parse().ok()?, month.parse().ok()?, day.parse().ok()?)
}

/// A month, or the month of a day, as its first day.
pub(super) fn month(text: &str) -> Option<NaiveDate> {
    let day = match text.len() {
        7 => format!("{text}-01"),
        _ => text.to_owned(),
    };
    date(&Value::String(day))?.with_day(1)
}

/// A month as its last day.
pub(super) fn month_end(text: &str) -> Option<NaiveDate> {
    let first = date(&Value::String(format!("{text}-01")))?;
    first.checked_add_months(Months::new(1))?.pred_opt()
}

pub(super) fn time(text: &str) -> Option<NaiveTime> {
    [("00:00", "%H:%M"), ("00:00:00", "%H:%M:%S")]
        .into_iter()
        .find(|(shape, _)| london::fits(text, shape))
        .and_then(|(_, format)| NaiveTime::parse_from_str(text, format).ok())
}

/// The day of a moment that was sent for a date. A member may have this form under an older name.
pub(super) fn day_of_moment(value: &Value, kind: &FactType) -> Option<FactValue> {
    let text = value.as_str().filter(|_| *kind == FactType::Date)?;
    Some(FactValue::Date(london::parse(text)?.date()))
}
