//! The whole months that a trend reads.

use chrono::{Datelike as _, NaiveDate};

/// Number of months in the report.
pub const SHOWN: usize = 36;
/// Number of months over which events are added up. One month has too few children for a share or a median.
pub const YEAR: usize = 12;

/// The months of the report and the year before them, the earliest first.
#[derive(Debug, Clone)]
pub struct Calendar {
    last_days: Vec<NaiveDate>,
}

impl Calendar {
    /// Ends with the last month that is over.
    pub fn before(today: NaiveDate) -> Self {
        let previous = |day: &NaiveDate| day.with_day(1)?.pred_opt();
        let latest_first = std::iter::successors(previous(&today), previous);
        let mut last_days: Vec<NaiveDate> = latest_first.take(SHOWN + YEAR).collect();
        last_days.reverse();
        Self { last_days }
    }

    /// The last day of each month. A month's place in this list is its index.
    pub fn last_days(&self) -> &[NaiveDate] {
        &self.last_days
    }

    /// The index of a day's month, if the calendar has it.
    pub fn index_of(&self, day: NaiveDate) -> Option<usize> {
        let index = self.last_days.partition_point(|last| *last < day);
        self.last_days.get(index).filter(|last| last.with_day(1) <= Some(day)).map(|_| index)
    }
}
