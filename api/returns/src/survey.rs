//! Collects the dates of one table before any of them is used, to find out in which order they write day and month, and
//! in which collection years they are.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use chrono::NaiveDate;
use permanence_core::care::CollectionYear;

use super::dates::{DateCell, Order};
use super::format::Role;

/// A child in care has a review at least once in this many days.
pub(super) const DAYS_PER_REVIEW: i64 = 183;
/// With dates on fewer days in that time, a list shows no steady work.
const MIN_BUSY_DAYS: i64 = 20;
/// A gap between dates suggests missing data if it is longer than this, and would usually have dates on five days.
const MAX_PAUSE_DAYS: i64 = 28;

#[derive(Debug, Clone, Default)]
pub(super) struct Survey {
    /// The number of cells that are only valid with the day first, and of those that are only valid with the month
    /// first.
    only_day_first: u32,
    only_month_first: u32,
    /// The row and column of the first cell of each of these kinds.
    first_day_first: Option<(u32, &'static str)>,
    first_month_first: Option<(u32, &'static str)>,
    day_first: Years,
    month_first: Years,
    /// The dates of single days, in both readings.
    days: BTreeMap<(Order, NaiveDate), Day>,
    /// The columns of list 8 that have a value in any row.
    pub(super) filled: BTreeSet<&'static str>,
    /// Hashes of the references in an Annex A list.
    pub(super) children: HashSet<u64>,
    /// The number of cells with the date of a review.
    pub(super) reviews: u32,
    /// The number of child references with and without a digit.
    pub(super) numbered: u32,
    pub(super) unnumbered: u32,
}

/// The number of dates on one day, by their role.
#[derive(Debug, Clone, Copy, Default)]
struct Day {
    within: u32,
    starts: u32,
    drawn: u32,
    /// Whether any date of this day is not that of a review. Only reviews are recorded before they happen.
    has_event: bool,
}

/// The evidence that a table's dates give for or against the day in its file name.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Evidence {
    earlier: u32,
    later: u32,
    has_later_event: bool,
}

pub(super) type Years = BTreeMap<CollectionYear, Tally>;

#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Tally {
    /// The number of dates that are in the year of the return.
    pub(super) within: u32,
    /// The number of dates that are in the year of the return or earlier.
    pub(super) starts: u32,
    /// The first and the last of these dates.
    pub(super) first: Option<NaiveDate>,
    pub(super) last: Option<NaiveDate>,
}

/// The order in which a table writes day and month, according to its dates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum OrderEvidence {
    /// Only one order makes all dates valid, apart from typing errors.
    One(Order),
    /// Both orders make all dates valid.
    Either,
    /// No order makes all dates valid.
    Neither,
}

impl Survey {
    /// Adds a cell that should contain a date.
    pub(super) fn note(&mut self, written: DateCell, role: Option<Role>, is_review: bool) {
        if let DateCell::Numbers { day_first, month_first } = written {
            self.only_day_first += u32::from(month_first.is_none());
            self.only_month_first += u32::from(day_first.is_none());
        }
        let Some(role) = role else { return };
        self.reviews += u32::from(is_review);
        for (years, order) in
            [(&mut self.day_first, Order::DayFirst), (&mut self.month_first, Order::MonthFirst)]
        {
            let Some(day) = written.day(order) else { continue };
            let one = |wanted: Role| u32::from(role == wanted);
            let dates = self.days.entry((order, day)).or_default();
            dates.within += one(Role::Within);
            dates.starts += one(Role::Start);
            dates.drawn += one(Role::Drawn);
            dates.has_event |= !is_review;
            if role != Role::Drawn {
                let tally = Tally::of(day, one(Role::Within), one(Role::Start));
                years.entry(CollectionYear::holding(day)).or_default().add(&tally);
            }
        }
    }

    /// Records where the cell that was added last is.
    pub(super) fn locate(&mut self, row: u32, column: &'static str) {
        if self.only_day_first > 0 {
            self.first_day_first.get_or_insert((row, column));
        }
        if self.only_month_first > 0 {
            self.first_month_first.get_or_insert((row, column));
        }
    }

    /// The row and column of the first date in the rarer order.
    pub(super) fn first_in_other_order(&self) -> Option<(u32, &'static str)> {
        if self.only_day_first < self.only_month_first {
            self.first_day_first
        } else {
            self.first_month_first
        }
    }

    pub(super) fn order(&self) -> OrderEvidence {
        // More exceptions than these suggest joined exports, whose ambiguous dates would be misread.
        let are_mistyped = |few: u32, many: u32| few <= many / 100 || (few == 1 && many >= 3);
        match (self.only_day_first, self.only_month_first) {
            (0, 0) => OrderEvidence::Either,
            (many, few) if are_mistyped(few, many) => OrderEvidence::One(Order::DayFirst),
            (few, many) if are_mistyped(few, many) => OrderEvidence::One(Order::MonthFirst),
            _ => OrderEvidence::Neither,
        }
    }

    /// The latest day, up to `today`, on which something in a list had happened. One review long after all else was booked.
    pub(super) fn latest_past(&self, order: Order, today: NaiveDate) -> Option<NaiveDate> {
        let mut days = self.up_to(order, today).rev().filter(|(_, dates)| dates.drawn > 0);
        let (last, dates) = days.next()?;
        let before = days.next().map(|(day, _)| day);
        before.filter(|day| !dates.has_event && self.stops(order, *day, last)).or(Some(last))
    }

    /// Whether a list stops at `from`: it has so many dates up to that day that it cannot lack any up to `to` by chance.
    pub(super) fn stops(&self, order: Order, from: NaiveDate, to: NaiveDate) -> bool {
        let days = self.up_to(order, from).rev().filter(|(_, dates)| dates.drawn > 0);
        let busy: i64 =
            days.map(|(day, _)| i64::from((from - day).num_days() < DAYS_PER_REVIEW)).sum();
        let pause = (to - from).num_days();
        busy >= MIN_BUSY_DAYS && pause > MAX_PAUSE_DAYS && busy * pause >= 5 * DAYS_PER_REVIEW
    }

    /// The dates of a collection year up to a day.
    pub(super) fn tally(&self, order: Order, year: CollectionYear, last: NaiveDate) -> Tally {
        let mut tally = Tally::default();
        let days = self.up_to(order, last.min(year.last_day()));
        for (day, dates) in days.filter(|(day, _)| *day >= year.first_day()) {
            tally.add(&Tally::of(day, dates.within, dates.starts));
        }
        tally
    }

    /// Adds what the dates up to the day `last` say about the day in the table's name.
    pub(super) fn weigh(
        &self,
        order: Order,
        named: NaiveDate,
        last: NaiveDate,
        sum: &mut Evidence,
    ) {
        for (day, dates) in self.up_to(order, last) {
            let count = if day <= named { &mut sum.earlier } else { &mut sum.later };
            *count += dates.within + dates.starts + dates.drawn;
            sum.has_later_event |= day > named && dates.has_event;
        }
    }

    fn up_to(
        &self,
        order: Order,
        last: NaiveDate,
    ) -> impl DoubleEndedIterator<Item = (NaiveDate, Day)> {
        let days = self.days.range((order, NaiveDate::MIN)..=(order, last));
        days.map(|((_, day), dates)| (*day, *dates))
    }

    /// The dates, read in this order.
    pub(super) fn years(&self, order: Order) -> &Years {
        match order {
            Order::DayFirst => &self.day_first,
            Order::MonthFirst => &self.month_first,
        }
    }
}

impl Evidence {
    /// Whether anything but a review is dated after the day.
    pub(super) const fn has_later_event(self) -> bool {
        self.has_later_event
    }

    /// Whether the files can have been produced on the named day: all that follows it is a minority of booked reviews.
    pub(super) const fn supports_name(self) -> bool {
        !self.has_later_event && self.later <= self.earlier
    }
}

impl Tally {
    const fn of(day: NaiveDate, within: u32, starts: u32) -> Self {
        Self { within, starts, first: Some(day), last: Some(day) }
    }

    pub(super) fn add(&mut self, other: &Self) {
        self.within += other.within;
        self.starts += other.starts;
        self.first = [self.first, other.first].into_iter().flatten().min();
        self.last = self.last.max(other.last);
    }
}

#[cfg(test)]
mod tests {
    use super::super::dates::written;
    use super::*;

    fn order(cells: &[&str]) -> OrderEvidence {
        let mut survey = Survey::default();
        for cell in cells {
            survey.note(written(cell), Some(Role::Within), false);
        }
        survey.order()
    }

    #[test]
    fn one_unambiguous_cell_decides_the_order_of_all() {
        assert_eq!(order(&["03/02/2025", "2025-12-31"]), OrderEvidence::Either);
        assert_eq!(order(&["03/02/2025", "13/02/2025"]), OrderEvidence::One(Order::DayFirst));
        assert_eq!(order(&["03/02/2025", "01/30/2014"]), OrderEvidence::One(Order::MonthFirst));
        assert_eq!(order(&["13/02/2025", "01/30/2014"]), OrderEvidence::Neither);
        assert_eq!(order(&["13/13/2025", "x"]), OrderEvidence::Either);
    }
}
