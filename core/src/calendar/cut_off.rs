//! A clock-time cut-off before a sitting: "Thursday 13:00 before a Tuesday panel".

use chrono::{Datelike, Days, NaiveDate, NaiveDateTime, NaiveTime};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Weekday, working_days};

/// A weekday and time before a sitting, such as `{ weekday: thursday, time: "13:00:00" }`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct CutOff {
    /// The day. It is in the week (Monday to Sunday) before the sitting's week, unless `same_week` is set.
    pub weekday: Weekday,
    /// Local time, up to and including that minute.
    #[schemars(with = "String")]
    pub time: NaiveTime,
    /// Whether it is the last such day before the sitting: Tuesday 10 March for Thursday 12 March. If the weekday is the
    /// sitting's own or a later one, that day is still in the week before.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub same_week: bool,
}

impl CutOff {
    /// The cut-off for a sitting on that day, in local time.
    pub fn before(&self, sitting: NaiveDate) -> Option<NaiveDateTime> {
        let own = sitting.weekday().num_days_from_monday();
        let wanted = chrono::Weekday::from(self.weekday).num_days_from_monday();
        let back = if self.same_week && wanted < own { own - wanted } else { own + 7 - wanted };
        let day = sitting.checked_sub_days(Days::new(u64::from(back)))?;
        Some(day.and_time(self.time))
    }

    /// A recommended earlier time if the cut-off is not on a working day: the same time on the previous working day.
    pub fn advised(&self, cut_off: NaiveDateTime) -> Option<NaiveDateTime> {
        if working_days::is_working_day(cut_off.date()) {
            return None;
        }
        working_days::previous(cut_off.date()).map(|day| day.and_time(self.time))
    }

    /// Whether a moment meets the cut-off, which includes the whole of its minute.
    pub fn met(cut_off: NaiveDateTime, moment: NaiveDateTime) -> bool {
        moment < cut_off + chrono::TimeDelta::minutes(1)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn thursday_one_o_clock_before_a_tuesday() {
        let rule = CutOff {
            weekday: Weekday::Thursday,
            time: "13:00:00".parse().unwrap(),
            same_week: false,
        };
        let at = |day: &str| rule.before(day.parse().unwrap()).unwrap();
        assert_eq!(at("2025-06-24").to_string(), "2025-06-19 13:00:00");
        // A sitting that does not fit the pattern uses the Thursday of the week before its own.
        assert_eq!(at("2025-06-27").to_string(), "2025-06-19 13:00:00");
        assert!(CutOff::met(at("2025-06-24"), "2025-06-19T13:00:59".parse().unwrap()));
        assert!(!CutOff::met(at("2025-06-24"), "2025-06-19T13:01:00".parse().unwrap()));
        // Thursday 25 December 2025 is a bank holiday: the cut-off stays, and an earlier time is recommended.
        assert_eq!(at("2025-12-30").to_string(), "2025-12-25 13:00:00");
        assert_eq!(rule.advised(at("2025-12-30")).unwrap().to_string(), "2025-12-24 13:00:00");
        assert_eq!(rule.advised(at("2025-06-24")), None);
    }
}
