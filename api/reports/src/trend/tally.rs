//! Adds up what the children contribute to each measure in each month.

use std::collections::BTreeMap;
use std::ops::AddAssign;

use super::measures::Measure;

/// What one child's records say about a measure in a month.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Observation {
    pub measure: Measure,
    /// The index of the month in the calendar.
    pub month: usize,
    /// `None` if the records cannot tell.
    pub answer: Option<bool>,
    /// The time that a child waited for the home that they reached.
    pub wait: Option<Waited>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Waited {
    pub days: u32,
    /// Whether the records begin after the start of care.
    pub may_be_longer: bool,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Count {
    pub number: u32,
    /// How many of `number` are children whom the reader may not see, and whom a small number must not reveal.
    pub hidden: u32,
}

/// One measure in one month, or in several.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Tally {
    pub yes: Count,
    pub no: Count,
    pub unknown: Count,
    pub waits: Vec<Waited>,
}

#[derive(Debug, Clone, Default)]
pub struct Tallies(BTreeMap<(Measure, usize), Tally>);

impl AddAssign for Count {
    fn add_assign(&mut self, other: Self) {
        self.number += other.number;
        self.hidden += other.hidden;
    }
}

impl Tally {
    pub const fn total(&self) -> u32 {
        self.yes.number + self.no.number + self.unknown.number
    }

    /// The median wait, unless it depends on a wait whose length is not known.
    pub fn median_days(&self) -> Option<u32> {
        let shortest = median(self.waits.iter().map(|it| u64::from(it.days)).collect());
        let longest = |it: &Waited| u64::from(if it.may_be_longer { u32::MAX } else { it.days });
        let is_sure = shortest == median(self.waits.iter().map(longest).collect());
        shortest.filter(|_| is_sure).and_then(|days| u32::try_from(days).ok())
    }
}

impl Tallies {
    pub fn add(&mut self, observation: Observation, is_hidden: bool) {
        let tally = self.0.entry((observation.measure, observation.month)).or_default();
        let count = match observation.answer {
            Some(true) => &mut tally.yes,
            Some(false) => &mut tally.no,
            None => &mut tally.unknown,
        };
        *count += Count { number: 1, hidden: u32::from(is_hidden) };
        tally.waits.extend(observation.wait);
    }

    pub fn sum(&self, measure: Measure, months: impl IntoIterator<Item = usize>) -> Tally {
        let mut sum = Tally::default();
        for tally in months.into_iter().filter_map(|month| self.0.get(&(measure, month))) {
            sum.yes += tally.yes;
            sum.no += tally.no;
            sum.unknown += tally.unknown;
            sum.waits.extend(&tally.waits);
        }
        sum
    }
}

/// With an even number of values, the mean of the middle two, rounded up.
fn median(mut values: Vec<u64>) -> Option<u64> {
    values.sort_unstable();
    let lower = values.get(values.len().checked_sub(1)? / 2)?;
    Some((lower + values.get(values.len() / 2)?).div_ceil(2))
}
