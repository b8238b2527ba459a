//! Decides whether two sets of records with the same reference are about the same child.

use std::collections::BTreeSet;

use chrono::{Datelike as _, NaiveDate};
use permanence_core::care::FactSource;

/// What identifies a child besides the reference.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Identity {
    /// The dates of birth that the records give.
    pub births: BTreeSet<NaiveDate>,
    /// The days on which an episode or a time in care began or ended, by source.
    pub days: BTreeSet<(FactSource, NaiveDate)>,
    /// The ids of the episodes in SSD extracts.
    pub episode_ids: BTreeSet<String>,
}

impl Identity {
    /// Whether the records are about different children. Another date of birth is only a correction if the same source
    /// repeats a day or an episode of the child's care, or if it looks like a typing error and the care does not contradict that.
    #[must_use]
    pub fn conflicts_with(&self, other: &Self) -> bool {
        if self.births.is_empty()
            || other.births.is_empty()
            || !self.births.is_disjoint(&other.births)
            || !self.days.is_disjoint(&other.days)
            || !self.episode_ids.is_disjoint(&other.episode_ids)
        {
            return false;
        }
        let is_mistyped =
            self.births.iter().any(|one| other.births.iter().any(|two| is_near(*one, *two)));
        let may_be_same_care =
            self.days.is_empty() || other.days.is_empty() || self.shares_day_with(other);
        !(is_mistyped && may_be_same_care)
    }

    /// Whether the records show that they are about the same child: by the date of birth, or without one by a day of care.
    #[must_use]
    pub fn agrees_with(&self, other: &Self) -> bool {
        if self.births.is_empty() || other.births.is_empty() {
            return self.shares_day_with(other);
        }
        !self.births.is_disjoint(&other.births)
    }

    fn shares_day_with(&self, other: &Self) -> bool {
        self.days.iter().any(|(_, one)| other.days.iter().any(|(_, two)| one == two))
    }
}

/// Whether only one of day, month and year differs, or day and month are swapped.
fn is_near(one: NaiveDate, two: NaiveDate) -> bool {
    let same = [one.day() == two.day(), one.month() == two.month(), one.year() == two.year()];
    same.into_iter().filter(|is_same| *is_same).count() >= 2
        || (one.day(), one.month(), one.year()) == (two.month(), two.day(), two.year())
}
