//! Unbroken stretches within a history: the period of care, the placement with one carer, one legal status.
//!
//! Interpretation, because the return records episodes and not stretches:
//! - An episode that ended on the day in question is over; one that ends later is still open on that day.
//! - Of two episodes that are open on the same day, the later one counts.
//! - A temporary placement (T0 to T4) neither starts nor ends a placement: a child who returns to the same home is
//!   still in the same placement. [`mod@super::homes`] decides whether a placement continues.
//! - If the records do not show whether a placement continues, the later start is used, and the true one may be
//!   earlier.
//! - If the first known episode of a stretch did not begin with the change in question, the stretch began earlier than
//!   the records show.
//! - An open episode that is missing from the returns that contain the next one ended on an unrecorded day, and there
//!   may have been other episodes in between.

use chrono::NaiveDate;

use super::codes::{EpisodeStart, LegalStatus, PlacementGroup};
use super::homes::{GoesOn, goes_on, group};
use super::{CareHistory, Episode};

/// A start, and whether the true one may be earlier.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Start<'a> {
    pub(super) on: NaiveDate,
    pub(super) may_be_earlier: bool,
    /// The episode that gives the date.
    pub(super) shown_by: &'a Episode,
}

/// The state of a child's care on one day.
pub(super) struct CareOnDay<'a> {
    pub(super) as_of: NaiveDate,
    /// Episodes that began on or before the day, in order, the latest last.
    known: Vec<&'a Episode>,
    pub(super) history: &'a CareHistory,
}

impl<'a> CareOnDay<'a> {
    /// The state on a day. Short breaks are left out, because no clock runs during them.
    pub(super) fn on(history: &'a CareHistory, as_of: NaiveDate) -> Self {
        let begun = history.episodes.iter().filter(|episode| episode.started_on <= as_of);
        let mut known: Vec<&Episode> = begun.filter(|episode| !episode.is_short_break()).collect();
        known.sort_by_key(|episode| episode.started_on);
        Self { as_of, known, history }
    }

    /// The latest episode, open or not.
    pub(super) fn latest(&self) -> Option<&'a Episode> {
        self.known.last().copied()
    }

    /// The episode that is open on the day.
    pub(super) fn current(&self) -> Option<&'a Episode> {
        self.known.iter().rev().copied().find(|episode| self.is_open(episode))
    }

    fn is_open(&self, episode: &Episode) -> bool {
        episode.ended_on.is_none_or(|end| end > self.as_of)
    }

    /// The episodes of the period of care that the current episode belongs to, latest first.
    pub(super) fn period(&self) -> Vec<&'a Episode> {
        self.current().map_or_else(Vec::new, |current| self.period_to(current))
    }

    /// The episodes that began on or before the day, the latest last.
    pub(super) fn episodes(&self) -> &[&'a Episode] {
        &self.known
    }

    /// An episode and those before it in its period of care, latest first.
    pub(super) fn period_to(&self, current: &Episode) -> Vec<&'a Episode> {
        let mut period: Vec<&Episode> = Vec::new();
        let latest_first = self.known.iter().rev().copied();
        for episode in latest_first.filter(|episode| episode.started_on <= current.started_on) {
            let is_broken = |next: &&Episode| {
                starts_time_in_care(episode, next)
                    || is_left_out(episode, next)
                    || has_gap(episode, next)
            };
            if period.last().is_some_and(is_broken) {
                break;
            }
            period.push(episode);
        }
        period
    }

    /// When the child became looked after, this time.
    pub(super) fn care(&self) -> Option<Start<'a>> {
        let period = self.period();
        let first = period.last().copied()?;
        Some(Start {
            on: first.started_on,
            may_be_earlier: !is_admission(first, self.history),
            shown_by: first,
        })
    }

    /// When the present placement began, and its last episode that was not temporary.
    pub(super) fn placement(&self) -> Option<(Start<'a>, &'a Episode)> {
        let period = self.period();
        let lasting: Vec<(usize, &Episode)> = period
            .iter()
            .copied()
            .enumerate()
            .filter(|(_, episode)| group(episode) != Some(PlacementGroup::Temporary))
            .collect();
        let &(_, latest) = lasting.first()?;
        let mut first = latest;
        let mut place = lasting.first()?.0;
        let start = |first: &'a Episode, may_be_earlier| {
            let start = Start { on: first.started_on, may_be_earlier, shown_by: first };
            Some((start, latest))
        };
        for &(at, earlier) in lasting.iter().skip(1) {
            let temporary_between = at > place + 1;
            match goes_on(earlier, first, temporary_between) {
                GoesOn::Yes => {}
                GoesOn::No => return start(first, false),
                GoesOn::Unknown => return start(first, true),
            }
            first = earlier;
            place = at;
        }
        // If the records begin with a temporary stay, the child may have been in the same home before that stay.
        let after_temporary = period.len() > place + 1 && !self.period_is_whole();
        let kept_carer = first.start.is_none_or(EpisodeStart::keeps_carer);
        start(first, kept_carer || after_temporary)
    }

    /// When the present legal status began.
    pub(super) fn legal_status(&self) -> Option<(Start<'a>, LegalStatus)> {
        let status = self.current()?.legal_status?;
        let period = self.period();
        let run = period.iter().take_while(|episode| episode.legal_status == Some(status));
        let (place, &first) = run.enumerate().last()?;
        let reaches_the_edge = place + 1 == period.len();
        let start = Start {
            on: first.started_on,
            may_be_earlier: reaches_the_edge
                && !first.start.is_some_and(EpisodeStart::changes_legal_status),
            shown_by: first,
        };
        Some((start, status))
    }

    /// The episode in this period of care with which another legal status replaced a placement order.
    pub(super) fn placement_order_ended(&self) -> Option<&'a Episode> {
        let period = self.period();
        let is_order = |it: &Episode| Some(it.legal_status? == LegalStatus::PlacementOrder);
        period
            .iter()
            .zip(period.iter().skip(1))
            .find(|(later, earlier)| {
                is_order(earlier) == Some(true) && is_order(later) == Some(false)
            })
            .map(|(later, _)| *later)
    }

    pub(super) fn period_is_whole(&self) -> bool {
        self.care().is_some_and(|start| !start.may_be_earlier)
    }

    pub(super) fn period_has(&self, status: LegalStatus) -> bool {
        self.period().iter().any(|episode| episode.legal_status == Some(status))
    }
}

/// Whether the first known episode of a time in care is its true beginning. Short breaks before it are not part of that time.
pub(super) fn is_admission(first: &Episode, history: &CareHistory) -> bool {
    let leads_to_it = |it: &Episode| it.is_short_break() && it.ended_on == Some(first.started_on);
    first.starts_care() || history.episodes.iter().any(leads_to_it)
}

/// Whether the child left care between two consecutive episodes. Any other gap between them is a gap in the records.
pub(super) fn starts_time_in_care(episode: &Episode, next: &Episode) -> bool {
    let is_start = next.starts_care();
    match episode.end {
        // If there was no day out of care in between, an episode coded as a start of care is a move with the wrong code.
        Some(end) => end.ends_care() || (is_start && has_gap(episode, next)),
        None => is_start || (next.start.is_none() && has_gap(episode, next)),
    }
}

fn has_gap(episode: &Episode, next: &Episode) -> bool {
    episode.ended_on.is_some_and(|end| (next.started_on - end).num_days() > 1)
}

/// Whether an open episode is missing from every return that contains the next one.
fn is_left_out(episode: &Episode, next: &Episode) -> bool {
    let last_seen = episode.source.years.last();
    let next_seen = next.source.years.first();
    episode.ended_on.is_none() && last_seen.zip(next_seen).is_some_and(|(one, two)| one < two)
}
