//! What one source says about a child's care, and how new that is.

use chrono::NaiveDate;

use super::{CareState, CleanedHistory, Doubt};
use crate::care::{CareHistory, Episode};

/// What one source says about a child on a day.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SourceState {
    /// Whether the source has the child in care.
    pub state: CareState,
    /// The last day of its data. For records that users keep, the day of the last change.
    pub known_on: NaiveDate,
    /// The first day of its latest time in care.
    pub since: Option<NaiveDate>,
    /// The first day of its latest episode.
    pub changed_on: Option<NaiveDate>,
    /// The first day of care that it has after the day in question.
    pub next_start: Option<NaiveDate>,
    /// Whether users or a sync keep the source up to date. Such a source takes precedence over files.
    pub is_own: bool,
    /// Whether the source is imported or synced, and so can go out of date.
    pub is_delivered: bool,
    /// Whether newer data lacks the child.
    pub is_superseded: bool,
    /// Whether its latest episode is a short break.
    pub has_short_breaks: bool,
}

impl SourceState {
    /// A running sync is not overruled by files or another system that are at most this many days newer, as after a weekend.
    pub const MARGIN: i64 = 3;

    /// The state of a file that gives this answer.
    pub const fn new(state: CareState, known_on: NaiveDate) -> Self {
        Self {
            state,
            known_on,
            since: None,
            changed_on: None,
            next_start: None,
            is_own: false,
            is_delivered: true,
            is_superseded: false,
            has_short_breaks: false,
        }
    }

    /// What the episodes and reviews of a file say about the day `as_of`.
    pub fn of_history(history: &CareHistory, as_of: NaiveDate, known_on: NaiveDate) -> Self {
        let reading = CleanedHistory::of(history, as_of);
        // Short breaks are often recorded ahead.
        let later =
            history.episodes.iter().filter(|it| it.started_on > as_of && !it.is_short_break());
        Self {
            since: reading.since(),
            changed_on: reading.begun().last().map(|it| it.started_on),
            next_start: later.map(|it| it.started_on).min(),
            has_short_breaks: reading.begun().last().is_some_and(Episode::is_short_break),
            ..Self::new(reading.state, known_on)
        }
    }

    /// Whether this source has a time in care that began after the time in care of `other` was over.
    pub(super) fn shows_return(&self, other: &Self) -> bool {
        let over_on = other.state.left_on().or(other.changed_on.filter(|_| other.has_ended()));
        self.state.may_be_in_care()
            && self.since.zip(over_on).is_some_and(|(since, over_on)| since >= over_on)
            && self.since != other.since
    }

    /// Whether its data is newer than that of `other`. A sync counts as current for some days.
    pub(super) fn is_newer_than(&self, other: &Self) -> bool {
        let margin = if other.is_own && other.is_delivered { Self::MARGIN } else { 0 };
        (self.known_on - other.known_on).num_days() > margin
    }

    /// The doubt if the source's episodes stop without an end of care, unless newer data has replaced them.
    pub(super) fn breaks_off(&self) -> Option<Doubt> {
        let is_gap = |it: &Doubt| matches!(it, Doubt::EndWithoutReason | Doubt::NextEpisodeMissing);
        self.state.doubt().filter(|it| is_gap(it) && !self.is_superseded)
    }

    /// Whether its last episode is over, with or without a reason for leaving.
    fn has_ended(&self) -> bool {
        use Doubt::{EndDoesNotFit, EndWithoutReason, NextEpisodeMissing, ReviewAfterEnd};
        matches!(
            self.state.doubt(),
            Some(EndDoesNotFit | EndWithoutReason | NextEpisodeMissing | ReviewAfterEnd)
        )
    }
}
