//! The dates and periods of Derby's reports, with defaults if the question has none.

use chrono::{Datelike, Months, NaiveDate};
use permanence_core::calendar::{Offset, Period};
use permanence_plugin::reading::{number, period};
use permanence_plugin::{CodedError, Context, Rule};

/// The reporting periods of a clause, from `period` and `first_month` under its `values`.
pub(crate) struct Periods {
    length: Offset,
    first_month: u32,
}

impl Periods {
    pub(crate) fn of(context: &Context<'_>, rule: &Rule) -> Result<Self, CodedError> {
        let length = period(context, rule, "period")?;
        match u32::try_from(number(context, rule, "first_month")?) {
            Ok(first_month @ 1..=12) if length.amount > 0 => Ok(Self { length, first_month }),
            _ => Err(CodedError::Failed(
                "values.period must be above zero, and values.first_month from 1 to 12".to_owned(),
            )),
        }
    }

    /// The period in the question, or the one that begins or ends on a given date. Default: the last complete one.
    pub(crate) fn reported(&self, context: &Context<'_>) -> Option<Period> {
        let facts = context.facts();
        let from = |from| Period::new(from, self.length.from(from)?.pred_opt()?);
        let to = |to: NaiveDate| Period::new(self.length.back_from(to.succ_opt()?)?, to);
        context
            .period()
            .or_else(|| from(facts.date("from")?))
            .or_else(|| to(facts.date("to")?))
            .or_else(|| to(self.last_end(context.as_of())?))
    }

    /// The date in the question; by default the end of the last complete period.
    pub(crate) fn snapshot(&self, context: &Context<'_>) -> Option<NaiveDate> {
        asked(context).or_else(|| self.last_end(context.as_of()))
    }

    /// The end of the last complete period. A period counts as complete on its last day.
    fn last_end(&self, today: NaiveDate) -> Option<NaiveDate> {
        let tomorrow = today.succ_opt()?;
        let first_in = |year| NaiveDate::from_ymd_opt(year, self.first_month, 1);
        let first = first_in(tomorrow.year())
            .filter(|first| *first <= tomorrow)
            .or_else(|| first_in(tomorrow.year() - 1));
        let starts = std::iter::successors(first, |start| self.length.from(*start));
        starts.take_while(|start| *start <= tomorrow).last()?.pred_opt()
    }
}

/// The last day of the month in the question; by default of the last complete month.
pub(crate) fn end_of_month(context: &Context<'_>) -> Option<NaiveDate> {
    asked(context).or_else(|| context.as_of().succ_opt()?.with_day(1)?.pred_opt())
}

/// The last day of the month of a date.
pub(crate) fn month_end(day: NaiveDate) -> Option<NaiveDate> {
    day.with_day(1)?.checked_add_months(Months::new(1))?.pred_opt()
}

fn asked(context: &Context<'_>) -> Option<NaiveDate> {
    let facts = context.facts();
    facts
        .date("snapshot_on")
        .or_else(|| month_end(facts.date("month")?))
        .or_else(|| context.period().map(|period| period.to))
        .or_else(|| facts.date("to"))
}
