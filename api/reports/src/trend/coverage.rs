//! Works out for which days the records have every child who was in care. The trend shows "not known" for other months.
//!
//! A source without the children who have left would show too few children in earlier months, and no one who reached a home.

use std::collections::BTreeSet;

use chrono::{Months, NaiveDate};
use permanence_cases::facts::child::Child;
use permanence_cases::facts::past::PastCare;
use permanence_core::care::CollectionYear;
use permanence_service::fact_sheet::local_day;

/// In every council, some child leaves care within this time.
const BETWEEN_LEAVERS: Months = Months::new(6);

/// What the children's records show about their sources.
#[derive(Debug, Clone, Default)]
pub struct Sources {
    /// The years of the imported returns.
    returns: BTreeSet<CollectionYear>,
    /// The earliest day from which all children are on record: when the first child was stored, or as an extract declares.
    complete_from: Option<NaiveDate>,
    /// The days on which children left care for the last time.
    left_on: BTreeSet<NaiveDate>,
    /// The last day of the data of each child in care.
    known_to: Vec<NaiveDate>,
}

/// The days for which no child is missing.
#[derive(Debug, Clone)]
pub struct CoveredDays {
    returns: BTreeSet<CollectionYear>,
    from: NaiveDate,
    to: NaiveDate,
    /// Whether any counted child has left care.
    pub has_leavers: bool,
}

impl Sources {
    pub fn add(&mut self, child: &Child, past: &PastCare, today: NaiveDate) {
        self.returns.extend(&child.coverage.episodes);
        let stored_on = child.first_day.unwrap_or_else(|| local_day(child.case.created_at));
        let days = [self.complete_from, Some(stored_on), past.extract_from];
        self.complete_from = days.into_iter().flatten().min();
        match past.timeline.times_in_care().last().and_then(|it| it.ended_on).or(past.left_on) {
            Some(on) => self.left_on.extend([on]),
            None => self.known_to.push(past.complete.episodes.to.unwrap_or(today)),
        }
    }

    /// Works out the covered days.
    /// Before `complete_from`, the data is trusted as far back as it shows children leaving care at regular intervals.
    pub fn covered(mut self, today: NaiveDate) -> CoveredDays {
        // The median, because a few children are always behind, or typed in by hand.
        self.known_to.sort_unstable();
        let to = self.known_to.get(self.known_to.len() / 2).copied().unwrap_or(today);
        let earlier = |from: NaiveDate, on: &NaiveDate| {
            if on.checked_add_months(BETWEEN_LEAVERS) >= Some(from) { from.min(*on) } else { from }
        };
        let from = self
            .complete_from
            .map_or(NaiveDate::MAX, |from| self.left_on.iter().rev().fold(from.min(to), earlier));
        CoveredDays { returns: self.returns, from, to, has_leavers: !self.left_on.is_empty() }
    }
}

impl CoveredDays {
    pub fn has(&self, day: NaiveDate) -> bool {
        day <= self.to && (self.from <= day || self.returns.contains(&CollectionYear::holding(day)))
    }
}
