//! The periods that the sources of a history cover, and so what a missing record means.
//!
//! A missing record means "it did not happen" only on a day that the sources cover. Before the first covered year, in a
//! year that was not imported, and after the last day that a return is complete for, it means nothing.
//!
//! A file with a review from before its collection year has all of that child's reviews since then. A child whose last
//! episode ended without a reason for leaving care is known up to that day.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use serde::{Deserialize, Serialize};

use super::CollectionYear;

/// The periods that the sources of a history cover. Without them nothing can be concluded from a missing record.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Coverage {
    /// Collection years whose episodes were read.
    pub episodes: Vec<CollectionYear>,
    /// Collection years whose reviews were read.
    pub reviews: Vec<CollectionYear>,
    /// Collection years whose decisions on placing for adoption were read.
    pub adoption_decisions: Vec<CollectionYear>,
    /// The last day for which the return of a year is known to be complete, if it was extracted before the year ended.
    /// A year without an entry is complete to 31 March.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub known_to: BTreeMap<CollectionYear, NaiveDate>,
    /// How new each imported table is, by its name and, for the return, its year.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub tables: BTreeMap<String, Delivery>,
    /// The last day of the SSD extracts and syncs, if the council has said that no more will follow.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub feed_ends_on: Option<NaiveDate>,
}

/// How new an imported table is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Delivery {
    /// The last day of its data.
    pub to: NaiveDate,
    /// The day on which it was produced, if the name of its file or folder states it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub drawn_on: Option<NaiveDate>,
    /// The number of dates from which the last day was estimated; 0 if it is not an estimate.
    #[serde(default)]
    pub dates: u32,
}

/// An unbroken run of days on which no record can be missing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Run {
    /// Its first day.
    pub from: NaiveDate,
    /// Its last day.
    pub to: NaiveDate,
}

impl Run {
    /// Whether it includes the day.
    #[must_use]
    pub fn has(&self, day: NaiveDate) -> bool {
        self.from <= day && day <= self.to
    }
}

impl Coverage {
    /// Adds what another source covers.
    ///
    /// If there are two returns for one year, the one that is complete to the later day counts, provided that it has
    /// the same tables: a later file with only episodes says nothing about the reviews of its months.
    pub fn add(&mut self, other: &Self) {
        let mut known_to = BTreeMap::new();
        for year in self.years().chain(other.years()) {
            let to = self.known_with(other, year);
            if to < year.last_day() {
                known_to.insert(year, to);
            }
        }
        self.known_to = known_to;
        for (mine, theirs) in [
            (&mut self.episodes, &other.episodes),
            (&mut self.reviews, &other.reviews),
            (&mut self.adoption_decisions, &other.adoption_decisions),
        ] {
            mine.extend(theirs.iter().copied());
            mine.sort_unstable();
            mine.dedup();
        }
    }

    /// The run of covered days that includes `day`. `years` are the collection years that were read of one table.
    #[must_use]
    pub fn run_with(&self, years: &[CollectionYear], day: NaiveDate) -> Option<Run> {
        self.runs(years).into_iter().find(|run| run.has(day))
    }

    /// The last run of covered days that begins on or before `day`. `years` are the collection years that were read of one table.
    #[must_use]
    pub fn last_run(&self, years: &[CollectionYear], day: NaiveDate) -> Option<Run> {
        let mut runs = self.runs(years).into_iter().rev();
        runs.find(|run| run.from <= day)
    }

    /// Leaves out every day after this one.
    pub(super) fn end_on(&mut self, last: NaiveDate) {
        self.known_to = self.years().map(|year| (year, self.known_to(year).min(last))).collect();
    }

    /// The runs of days that these years cover, in order.
    fn runs(&self, years: &[CollectionYear]) -> Vec<Run> {
        let mut years = years.to_vec();
        years.sort_unstable();
        years.dedup();
        let mut runs: Vec<Run> = Vec::new();
        for year in years {
            let (from, to) = (year.first_day(), self.known_to(year));
            match runs.last_mut() {
                _ if to < from => {}
                Some(run) if run.to.succ_opt() == Some(from) => run.to = to,
                _ => runs.push(Run { from, to }),
            }
        }
        runs
    }

    /// The last day for which the return of a year is complete.
    pub fn known_to(&self, year: CollectionYear) -> NaiveDate {
        let last = year.last_day();
        self.known_to.get(&year).map_or(last, |to| last.min(*to))
    }

    fn known_with(&self, other: &Self, year: CollectionYear) -> NaiveDate {
        let (mine, theirs) = (self.tables(year), other.tables(year));
        let whole = |own: [bool; 3]| {
            let pairs = own.into_iter().zip(mine.into_iter().zip(theirs));
            pairs.into_iter().all(|(own, (one, two))| own || !(one || two))
        };
        let (mine_to, theirs_to) = (self.known_to(year), other.known_to(year));
        match (whole(mine), whole(theirs)) {
            (true, true) => mine_to.max(theirs_to),
            (true, false) => mine_to,
            (false, true) => theirs_to,
            (false, false) => mine_to.min(theirs_to),
        }
    }

    /// Which tables of a year were read.
    fn tables(&self, year: CollectionYear) -> [bool; 3] {
        [&self.episodes, &self.reviews, &self.adoption_decisions].map(|years| years.contains(&year))
    }

    fn years(&self) -> impl Iterator<Item = CollectionYear> {
        let tables = [&self.episodes, &self.reviews, &self.adoption_decisions];
        tables.into_iter().flatten().copied()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn day(text: &str) -> NaiveDate {
        text.parse().unwrap()
    }

    fn years<const N: usize>(years: [i32; N]) -> Vec<CollectionYear> {
        years.map(CollectionYear::starting).to_vec()
    }

    /// A return with episodes and reviews, complete to a day.
    fn drawn(year: i32, to: Option<&str>) -> Coverage {
        Coverage {
            episodes: years([year]),
            reviews: years([year]),
            known_to: to.map(|to| (CollectionYear::starting(year), day(to))).into_iter().collect(),
            ..Coverage::default()
        }
    }

    fn run(from: &str, to: &str) -> Option<Run> {
        Some(Run { from: day(from), to: day(to) })
    }

    #[test]
    fn a_year_without_an_entry_is_complete_to_31_march() {
        let coverage = drawn(2025, None);
        let all = |on: &str| coverage.run_with(&coverage.reviews, day(on));
        assert_eq!(all("2025-03-31"), None);
        assert_eq!(all("2025-04-01"), run("2025-04-01", "2026-03-31"));
        assert_eq!(all("2026-03-31"), run("2025-04-01", "2026-03-31"));
        assert_eq!(all("2026-04-01"), None);
    }

    #[test]
    fn a_year_that_was_extracted_early_ends_a_run() {
        let mut coverage = drawn(2024, Some("2024-10-15"));
        coverage.add(&drawn(2023, None));
        coverage.add(&drawn(2025, None));
        let years = coverage.reviews.clone();
        let with = |on: &str| coverage.run_with(&years, day(on));
        assert_eq!(with("2024-10-15"), run("2023-04-01", "2024-10-15"));
        assert_eq!(with("2024-10-16"), None);
        let last = |on: &str| coverage.last_run(&years, day(on));
        assert_eq!(last("2023-03-31"), None);
        assert_eq!(last("2025-03-31"), run("2023-04-01", "2024-10-15"));
        assert_eq!(last("2027-01-01"), run("2025-04-01", "2026-03-31"));
    }

    #[test]
    fn a_later_extract_of_a_year_counts_in_any_order() {
        let (october, january, whole) =
            (drawn(2025, Some("2025-10-15")), drawn(2025, Some("2026-01-20")), drawn(2025, None));
        let both = |one: &Coverage, two: &Coverage| {
            let mut sum = one.clone();
            sum.add(two);
            let mut other_way = two.clone();
            other_way.add(one);
            assert_eq!(sum, other_way);
            sum
        };
        assert_eq!(both(&october, &january), january);
        assert_eq!(both(&october, &whole), whole);
        assert_eq!(both(&october, &october), october);
        assert_eq!(both(&Coverage::default(), &october), october);
    }

    #[test]
    fn a_later_file_without_reviews_does_not_complete_them() {
        let mut coverage = drawn(2025, Some("2025-10-15"));
        coverage.add(&Coverage { episodes: years([2025]), ..Coverage::default() });
        assert_eq!(coverage, drawn(2025, Some("2025-10-15")));
    }

    #[test]
    fn stored_coverage_is_read_with_and_without_last_complete_days() {
        let old = r#"{"episodes":[2024,2025],"reviews":[2025],"adoptionDecisions":[]}"#;
        let coverage: Coverage = serde_json::from_str(old).unwrap();
        assert_eq!(serde_json::to_string(&coverage).unwrap(), old);
        let early = drawn(2025, Some("2025-10-15"));
        let value = serde_json::to_value(&early).unwrap();
        assert_eq!(value["knownTo"]["2025"], "2025-10-15");
        assert_eq!(serde_json::from_value::<Coverage>(value).unwrap(), early);
    }
}
