//! Turns the trend's exact sums into the values that a reader may see, by rounding them or hiding small ones.
//!
//! Subtracting two sums of twelve months reveals single months. So a reader who may not choose any period gets these sums rounded.

use chrono::{Datelike as _, NaiveDate};
use permanence_service::small_numbers::{SMALLEST, coarse};

use super::calculation::ExactTrend;
use super::measures::{Measure, Route, TrendUnit};
use super::months::YEAR;
use super::record::{TrendState, TrendValue};
use super::tally::{Count, Tally};
use crate::audience::{Audience, Precision};

/// A rounded median is a multiple of this many days.
const ROUNDED_DAYS: u32 = 30;

/// The trend for one reader.
pub struct VisibleTrend<'a> {
    counted: &'a ExactTrend,
    pub audience: &'a Audience,
    /// Whether 1 to 4 counted children are hidden from the reader.
    /// Subtracting the teams' numbers from the council's would reveal them, so all are rounded.
    pub hides_few: bool,
}

impl<'a> VisibleTrend<'a> {
    pub fn new(counted: &'a ExactTrend, audience: &'a Audience) -> Self {
        let hidden = |month: usize| counted.tallies.sum(Measure::InCare, [month]).yes.hidden;
        let mut months = 0..counted.calendar.last_days().len();
        let hides_few = audience.precision == Precision::Days
            && months.any(|month| (1..SMALLEST).contains(&u64::from(hidden(month))));
        Self { counted, audience, hides_few }
    }

    /// The index and the last day of each month that the reader gets.
    pub fn months(&self) -> impl Iterator<Item = (usize, NaiveDate)> {
        let months = self.counted.calendar.last_days().iter().copied().enumerate().skip(YEAR);
        let has_all = self.audience.precision != Precision::Quarters;
        months.filter(move |(_, day)| has_all || day.month().is_multiple_of(3))
    }

    pub fn values(&self, measure: Measure) -> Vec<TrendValue> {
        self.months().map(|(month, day)| self.value(measure, month, day)).collect()
    }

    pub fn is_rounded(&self, measure: Measure) -> bool {
        match self.audience.precision {
            Precision::Days => self.hides_few,
            Precision::Months => measure.is_of_year(),
            Precision::Quarters => true,
        }
    }

    fn value(&self, measure: Measure, month: usize, day: NaiveDate) -> TrendValue {
        let without_number = |state: TrendState| TrendValue::without_number(day, state);
        let Some(tally) = self.tally(measure, month) else {
            return without_number(TrendState::NotKnown);
        };
        let is_rounded = self.is_rounded(measure);
        if self.is_hidden(measure, month, &tally) {
            return without_number(TrendState::Hidden);
        }
        let number = |exact: u32| match is_rounded {
            true => u32::try_from(coarse(u64::from(exact))).unwrap_or(exact),
            false => exact,
        };
        let (yes, total) = (number(tally.yes.number), number(tally.total()));
        let most = number(tally.yes.number + tally.unknown.number);
        let known = without_number(TrendState::Known);
        let range = |lowest: u32, highest: u32| TrendValue {
            value: Some(lowest),
            highest: Some(highest).filter(|it| *it > lowest),
            ..known
        };
        match measure.unit() {
            _ if tally.unknown.number > 0 && tally.unknown.number == tally.total() => {
                without_number(TrendState::NotKnown)
            }
            TrendUnit::Children => range(yes, most),
            TrendUnit::Percent if total == 0 && measure.is_of_year() => {
                without_number(TrendState::NotKnown)
            }
            _ if total == 0 => without_number(TrendState::NoChildren),
            TrendUnit::Percent => {
                let percent = |part: u32| (100 * part + total / 2) / total;
                TrendValue {
                    count: Some(yes),
                    out_of: Some(total),
                    ..range(percent(yes), percent(most))
                }
            }
            TrendUnit::Days => match tally.median_days() {
                None => without_number(TrendState::NotKnown),
                Some(days) => {
                    let days = if is_rounded { days.next_multiple_of(ROUNDED_DAYS) } else { days };
                    TrendValue { count: Some(yes), ..range(days, days) }
                }
            },
        }
    }

    /// The sums for a measure in a month, or `None` if the records do not cover it.
    /// A percentage over a year uses the covered months, but a count or a median needs all twelve.
    fn tally(&self, measure: Measure, month: usize) -> Option<Tally> {
        let ExactTrend { calendar, tallies, covered } = self.counted;
        let last_day = |month: usize| calendar.last_days().get(month).copied();
        if !last_day(month).is_some_and(|day| covered.has(day)) {
            return None;
        }
        if !measure.is_of_year() {
            return Some(tallies.sum(measure, [month]));
        }
        let is_whole = |month: &usize| {
            let days = last_day(*month).and_then(|last| Some([last.with_day(1)?, last]));
            days.is_some_and(|days| days.into_iter().all(|day| covered.has(day)))
        };
        let mut year = (month + 1).saturating_sub(YEAR)..=month;
        let (Measure::ReachedHome(route) | Measure::TimeToHome(route)) = measure else {
            return Some(tallies.sum(measure, year.filter(is_whole)));
        };
        let is_known = match route {
            None | Some(Route::Adoption) => self.audience.knows_adoptions(),
            Some(Route::LongTermFostering) => true,
            // A team without any leavers may have lost them, because a case system can clear the team when it closes a case.
            Some(_) => self.audience.team.is_none() || covered.has_leavers,
        };
        let sum = tallies.sum(Measure::ReachedHome(route), year.clone());
        (is_known && year.all(|month| is_whole(&month))).then_some(sum)
    }

    fn is_hidden(&self, measure: Measure, month: usize, tally: &Tally) -> bool {
        let is_exact = !self.is_rounded(measure);
        match measure {
            Measure::TimeToHome(_) if self.audience.precision == Precision::Quarters => true,
            _ if is_small(tally.yes) || (is_exact && is_small(tally.unknown)) => true,
            Measure::ReachedHome(Some(route)) | Measure::TimeToHome(Some(route)) => {
                is_exact && self.second_hidden_route(month) == Some(route)
            }
            _ => is_exact && measure.unit() == TrendUnit::Percent && is_small(tally.no),
        }
    }

    /// If one route is hidden, the total would give it away, so the next smallest is hidden too.
    fn second_hidden_route(&self, month: usize) -> Option<Route> {
        let count = |route: Route| {
            self.tally(Measure::ReachedHome(Some(route)), month).map(|it| (route, it.yes))
        };
        let counts = Route::ALL.into_iter().filter_map(count).filter(|(_, it)| it.number > 0);
        let (hidden, others): (Vec<_>, Vec<_>) = counts.partition(|(_, it)| is_small(*it));
        let smallest = others.into_iter().min_by_key(|(_, it)| it.number);
        smallest.filter(|_| hidden.len() == 1).map(|(route, _)| route)
    }
}

fn is_small(count: Count) -> bool {
    count.hidden > 0 && u64::from(count.number) < SMALLEST
}
