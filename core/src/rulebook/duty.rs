//! A council's recurring duties that concern no single child, such as a sitting, a meeting or a report.

use chrono::{Datelike, Days, NaiveDate};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::mistakes::Checker;
use crate::calendar::{Offset, Period, Unit};
use crate::code::{ClauseId, Code, FactName};

/// A repeating duty. The server keeps an action for each period on the to-do list of its role.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Duty {
    /// The code of its actions. Entries of `recorded` name it under `completes`.
    pub code: Code,
    /// Clauses that require it.
    pub clauses: Vec<ClauseId>,
    /// What to do, in one imperative sentence.
    pub next_step: String,
    /// The role that does it.
    pub responsible: Code,
    /// How often. Periods are those of the calendar: `1 weeks` from Monday, or a number of months that divides a year.
    pub every: Offset,
    /// The month, from 1 to 12, in which the first period of a year begins. Default: January.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_month: Option<u32>,
    /// Whether each period is counted from the day on which the duty was last done, and not by the calendar.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub from_last: bool,
    /// The panel whose sittings fulfil it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub panel: Option<Code>,
    /// A section of a tracker: the duty arises only while a child is in it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub section: Option<Code>,
    /// The fact under which the rules of reports and sittings get the days on which it was done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fact: Option<FactName>,
}

impl Duty {
    /// The calendar period of this duty that contains a day; `None` if `every` does not divide the calendar evenly.
    pub fn period_of(&self, day: NaiveDate) -> Option<Period> {
        let from = match (self.every.unit, u32::try_from(self.every.amount).ok()?) {
            (Unit::Weeks, 1) => {
                day.checked_sub_days(Days::new(day.weekday().num_days_from_monday().into()))?
            }
            (Unit::Years, 1) => self.first_day(day, 12)?,
            (Unit::CalendarMonths, months @ (1 | 2 | 3 | 4 | 6 | 12)) => {
                self.first_day(day, months)?
            }
            _ => return None,
        };
        Period::new(from, self.every.from(from)?.pred_opt()?)
    }

    fn first_day(&self, day: NaiveDate, months: u32) -> Option<NaiveDate> {
        let first = Some(self.first_month.unwrap_or(1)).filter(|it| (1..=12).contains(it))?;
        let passed = (day.month() + 12 - first) % months;
        day.with_day(1)?.checked_sub_months(chrono::Months::new(passed))
    }

    pub(super) fn check(&self, found: &mut Checker<'_>) {
        let rulebook = found.rulebook;
        if rulebook.duties.iter().filter(|other| other.code == self.code).count() > 1 {
            found.about(&self.code, "duplicate code");
        }
        if self.every.amount < 1 {
            found.about("every", "every must be at least 1");
        } else if !self.from_last && self.period_of(NaiveDate::default()).is_none() {
            let text = "without from_last, every must be 1 week or divide a year, and first_month be 1 to 12";
            found.about("every", text);
        }
        self.panel.iter().for_each(|panel| found.panel(panel));
        if let Some(section) = &self.section {
            let sections = rulebook.trackers.iter().flat_map(|tracker| &tracker.sections);
            found.among(section, "a section of a tracker", sections.map(|it| &it.code), "");
        }
        self.fact.iter().for_each(|fact| found.fact(fact));
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn periods_follow_the_calendar() {
        for (every, first_month, day, wanted) in [
            ("1 weeks", 1, "2026-03-08", Some("2026-03-02 2026-03-08")),
            ("1 calendar_months", 1, "2028-02-29", Some("2028-02-01 2028-02-29")),
            ("6 calendar_months", 4, "2026-03-31", Some("2025-10-01 2026-03-31")),
            ("1 years", 4, "2026-04-01", Some("2026-04-01 2027-03-31")),
            ("5 calendar_months", 1, "2026-04-01", None),
            ("1 years", 13, "2026-04-01", None),
        ] {
            let duty: Duty = serde_json::from_value(serde_json::json!({
                "code": "report", "clauses": [], "next_step": "Report.", "responsible": "panel_chair",
                "every": every, "first_month": first_month,
            }))
            .unwrap();
            let period = duty.period_of(day.parse().unwrap());
            let text = period.map(|period| format!("{} {}", period.from, period.to));
            assert_eq!(text.as_deref(), wanted, "{every} {day}");
        }
    }
}
