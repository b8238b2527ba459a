//! Ranks the children on the weekly list and the tracker, so that the most urgent come first.

use chrono::{Datelike as _, NaiveDate};
use serde::{Deserialize, Serialize};

use super::{Basis, Progress, Reason, Situation};

/// The value of a whole life, because delays are compared as millionths of the child's life so far.
const WHOLE: i64 = 1_000_000;

/// The place of a child on a list; the smallest comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Rank(Option<Basis>, i64);

impl Rank {
    /// The rule of [`Rank::by_delay`], for readers of a list.
    pub const RULE: &'static str = "Legal duties come first, then the council's policy. Within each, the child for whom the delay is the largest part of their life comes first.";

    /// Ranks by [`Rank::RULE`]. Without a date of birth the delay counts as a whole life, so that a gap in the data does not move
    /// a child down.
    pub fn by_delay(reason: &Reason, child: &Situation, as_of: NaiveDate) -> Self {
        let delay = i64::from(reason.days_overdue(as_of).unwrap_or(0));
        Self(Some(reason.basis), -share_of_life(delay, child, as_of))
    }

    /// Ranks first the child who has waited for the largest part of their life.
    pub fn by_wait(since: NaiveDate, child: &Situation, as_of: NaiveDate) -> Self {
        Self(None, -share_of_life((as_of - since).num_days(), child, as_of))
    }

    /// Ranks by stage, and within a stage by the longest time in it.
    pub fn by_stage(progress: &Progress) -> Self {
        let since = progress.since.map_or(0, |day| day.num_days_from_ce());
        Self(None, progress.stage as i64 * i64::from(i32::MAX) + i64::from(since))
    }

    /// Ranks the earliest day first.
    pub fn by_day(day: Option<NaiveDate>) -> Self {
        Self(None, day.map_or(i64::MAX, |day| day.num_days_from_ce().into()))
    }
}

fn share_of_life(days: i64, child: &Situation, as_of: NaiveDate) -> i64 {
    let life = child.date_of_birth.map_or(days, |born| (as_of - born).num_days());
    days * WHOLE / life.max(1)
}
