//! Chooses and validates the period of a report. Some callers may ask only for whole months or quarters; see [`Precision`].

use chrono::{Datelike as _, Months, NaiveDate};
use permanence_core::calendar::Period;
use permanence_http::Reply;
use permanence_http::problem::Problem;

use crate::audience::Precision;

/// The days that a request names.
#[derive(Debug, Clone, Copy)]
pub(super) struct RequestedPeriod {
    pub(super) from: Option<NaiveDate>,
    pub(super) to: Option<NaiveDate>,
}

impl RequestedPeriod {
    /// Fills in the defaults, and checks that the caller may ask for this period.
    /// `usual_start` gives the default first day for a last day.
    /// The limit to whole months or quarters keeps a caller from isolating one day by comparing two periods.
    pub(super) fn allowed(
        self,
        precision: Precision,
        usual_start: impl Fn(NaiveDate) -> Option<NaiveDate>,
        today: NaiveDate,
    ) -> Reply<Period> {
        let (months, code, message) = match precision {
            Precision::Days => {
                let to = self.to.unwrap_or(today);
                return period(self.from.or_else(|| usual_start(to)), to, today);
            }
            Precision::Months => {
                (1, "not_whole_months", "For your role, the period must consist of whole months.")
            }
            Precision::Quarters => (
                3,
                "not_whole_quarters",
                "Without access to all cases, a report on the council must consist of whole quarters of a year. For any other period, ask for a team whose cases you can read.",
            ),
        };
        let begins = |day: NaiveDate| day.day() == 1 && day.month0().is_multiple_of(months);
        let ends = |day: &NaiveDate| day.succ_opt().is_some_and(begins);
        let back_from = |day: NaiveDate| std::iter::successors(Some(day), NaiveDate::pred_opt);
        let to = self.to.or_else(|| back_from(today).find(ends)).unwrap_or(today);
        let from = self.from.or_else(|| back_from(usual_start(to)?).find(|day| begins(*day)));
        let period = period(from, to, today)?;
        match (begins(period.from), ends(&period.to)) {
            (true, true) => Ok(period),
            (_, false) => Err(Problem::bad_query("/periodTo", code, message)),
            (false, _) => Err(Problem::bad_query("/periodFrom", code, message)),
        }
    }
}

/// Whether a reader's numbers for a period are rounded.
pub(super) fn is_rounded(precision: Precision, period: Period) -> bool {
    match precision {
        Precision::Days => false,
        Precision::Months => period.to.with_day(1) != Some(period.from),
        Precision::Quarters => true,
    }
}

fn period(from: Option<NaiveDate>, to: NaiveDate, today: NaiveDate) -> Reply<Period> {
    let year_before = || to.succ_opt()?.checked_sub_months(Months::new(12));
    let from = from.or_else(year_before).unwrap_or(to);
    let (code, message) = if to > today {
        ("in_the_future", "The last day must not be in the future.")
    } else if from > to {
        ("out_of_order", "The last day is before the first day.")
    } else if let Some(period) = Period::new(from, to) {
        return Ok(period);
    } else {
        ("too_long", "The period must not be longer than 40 years.")
    };
    Err(Problem::bad_query("/periodTo", code, message))
}
