//! Cleans up the episodes and reviews of one source as of a day: drops duplicates, resolves overlaps, and notes each
//! contradiction as a [`Doubt`].
//!
//! The facts and the timeline are built from the result, so they agree: a child is in care if its last episode does not end care.
//! The stored records never change.

use std::borrow::Cow;

use chrono::{Months, NaiveDate};

use super::{CareState, Doubt};
use crate::care::spells::starts_time_in_care;
use crate::care::timeline::is_well_after;
use crate::care::{
    ADULT_AGE, CareHistory, EndReason, Episode, EpisodeStart, Leaver, LegalStatus, Placement,
    PlacementGroup,
};

/// The longest time that the law allows between two statutory reviews.
const MAX_REVIEW_GAP: Months = Months::new(6);

/// A series of short breaks is over after this long without a break.
pub(in crate::care) const SERIES_ENDS_AFTER: Months = MAX_REVIEW_GAP;

/// A record may be dated this many days after the end of care, because it is often dated by its write-up.
const WRITE_UP_DAYS: i64 = 14;

/// An overlap that ended this long ago can change no present duty.
const OVERLAP_MATTERS_FOR: Months = Months::new(12);

/// A history as of a day, with its duplicates and overlaps resolved.
pub(in crate::care) struct CleanedHistory<'a> {
    pub history: Cow<'a, CareHistory>,
    pub state: CareState,
    /// Other contradictions, each with the first day of the record that has it.
    pub doubts: Vec<(NaiveDate, Doubt)>,
    as_of: NaiveDate,
}

impl<'a> CleanedHistory<'a> {
    pub fn of(history: &'a CareHistory, as_of: NaiveDate) -> Self {
        let (history, state) = (Cow::Borrowed(history), CareState::NoRecord);
        let mut reading = Self { history, state, doubts: Vec::new(), as_of };
        if !reading.history.episodes.is_sorted_by_key(order) {
            reading.episodes().sort_by_key(order);
        }
        reading.drop_second_entries();
        let end_doubt = reading.end_earlier_episodes();
        let break_doubt = reading.continue_orders();
        reading.join_overlaps();
        reading.count_reviews_once();
        reading.state = match (reading.last_episode(), end_doubt.or(break_doubt)) {
            (CareState::InCare | CareState::InDoubt(Doubt::EndWithoutReason), Some(doubt)) => {
                CareState::InDoubt(doubt)
            }
            (state, _) => state,
        };
        reading
    }

    /// The episodes that have begun.
    pub fn begun(&self) -> &[Episode] {
        let all = &self.history.episodes;
        all.get(..all.partition_point(|it| it.started_on <= self.as_of)).unwrap_or_default()
    }

    /// The first day of the latest time in care.
    pub fn since(&self) -> Option<NaiveDate> {
        let mut times = self.begun().chunk_by(|one, next| !starts_time_in_care(one, next));
        Some(times.next_back()?.first()?.started_on)
    }

    fn episodes(&mut self) -> &mut Vec<Episode> {
        &mut self.history.to_mut().episodes
    }

    fn edit(&mut self, at: usize, change: impl FnOnce(&mut Episode)) {
        self.episodes().get_mut(at).into_iter().zip([change]).for_each(|(it, change)| change(it));
    }

    fn pair(&self, at: usize) -> Option<(&Episode, &Episode)> {
        self.begun().get(at).zip(self.begun().get(at + 1))
    }

    fn is_open(&self, episode: &Episode) -> bool {
        episode.ended_on.is_none_or(|end| end > self.as_of)
    }

    fn is_adult(&self) -> bool {
        let age = self.history.date_of_birth.and_then(|born| self.as_of.years_since(born));
        age.is_some_and(|age| age >= ADULT_AGE)
    }

    /// Whether an overlap of two episodes is recent enough to report. `until` is its last day, if it has ended.
    fn is_recent_overlap(&self, until: Option<NaiveDate>) -> bool {
        until
            .and_then(|on| on.checked_add_months(OVERLAP_MATTERS_FOR))
            .is_none_or(|on| on >= self.as_of)
    }

    /// Keeps only the longer of two episodes with the same first day. An episode that ends on its first day is not a duplicate of
    /// the next.
    fn drop_second_entries(&mut self) {
        let mut at = 0;
        while let Some((one, next)) = self.pair(at) {
            let day = one.started_on;
            if day == next.started_on && one.ended_on != Some(day) && !next.is_short_break() {
                let matters = self.is_recent_overlap(next.ended_on.and(one.ended_on));
                self.episodes().remove(at);
                self.doubts.extend(matters.then_some((day, Doubt::Overlap)));
            } else {
                at += 1;
            }
        }
    }

    /// Handles an earlier episode that is still open although the last episode ends care. The child counts as in care, unless
    /// something shows that the open episode is over.
    fn end_earlier_episodes(&mut self) -> Option<Doubt> {
        let (count, last) = (self.begun().len(), self.begun().last()?.clone());
        if !last.is_short_break() && (self.is_open(&last) || !last.ends_care()) {
            return None;
        }
        let is_final = last.end == Some(EndReason::Died) || self.is_adult();
        for at in (0..count - 1).rev() {
            let (open, next) = self.pair(at)?;
            if !self.is_open(open) || open.is_short_break() {
                continue;
            }
            let next_day = next.started_on;
            let is_second_entry = !is_well_after(next_day, open.started_on)
                && (open.legal_status, open.placement) == (next.legal_status, next.placement);
            let is_continued = !next.starts_care()
                && !is_second_entry
                && !next.is_short_break()
                && self.begun().iter().all(|it| it.ended_on != Some(next_day));
            let is_superseded =
                open.is_from_file() && last.is_from_file() && !has_same_origin(open, &last);
            if is_final || is_continued || is_superseded {
                self.edit(at, |it| (it.ended_on, it.end) = (Some(next_day), None));
                continue;
            }
            let has_ended = !self.is_open(&last) && last.ends_care();
            self.episodes().drain(at + 1..count);
            if has_ended {
                return Some(Doubt::NeverEnded);
            }
            self.doubts.push((next_day, Doubt::Overlap));
            break;
        }
        None
    }

    /// A child under a care order cannot have the status of short breaks, so such a stay is a temporary one. Returns a doubt if it
    /// is the last episode.
    fn continue_orders(&mut self) -> Option<Doubt> {
        let (mut at, mut doubt) = (0, None);
        while let Some((one, next)) = self.pair(at) {
            let status = one.legal_status.filter(|it| it.is_order());
            let continues = status.is_some()
                && next.is_short_break()
                && ((one.end == Some(EndReason::NextEpisode)
                    && one.ended_on == Some(next.started_on))
                    || (doubt.is_some() && one.end.is_none()));
            // Going home from such a stay does not end the care order.
            let end = next.end.filter(|reason| {
                *reason == EndReason::NextEpisode || !ends_only_a_break(*reason) || self.is_adult()
            });
            doubt = continues.then_some(Doubt::BreakUnderOrder);
            at += 1;
            if continues {
                let stay = Some(Placement::Temporary);
                self.edit(at, |it| (it.legal_status, it.placement, it.end) = (status, stay, end));
            }
        }
        doubt
    }

    /// Resolves episodes that overlap, because a child cannot be admitted while already in care.
    fn join_overlaps(&mut self) {
        for at in 0..self.begun().len() {
            let Some((one, next)) = self.pair(at) else { break };
            if one.is_short_break() || next.is_short_break() {
                continue;
            }
            let day = next.started_on;
            let overlaps = one.ended_on.is_none_or(|end| end > day);
            let is_change = next.start.is_some_and(|it| it != EpisodeStart::StartedCare);
            let (is_same, files) =
                (has_same_origin(one, next), [one, next].map(Episode::is_from_file));
            if overlaps && (is_same || (next.starts_care() && files != [true; 2])) {
                // A doubtful admission changes since when the child is in care, so it matters however long ago it was.
                let matters =
                    next.starts_care() || one.ends_care() || self.is_recent_overlap(one.ended_on);
                // A file may be too old to show that the child had left.
                let was_in_care =
                    (is_same || files == [false; 2]) && self.has_recent_record(one, day);
                if next.starts_care() && !one.ends_care() && was_in_care {
                    let start = match one.placement == next.placement {
                        true => EpisodeStart::LegalStatus,
                        false => EpisodeStart::PlacementAndCarer,
                    };
                    self.edit(at + 1, |it| it.start = Some(start));
                }
                self.doubts.extend(matters.then_some((day, Doubt::Overlap)));
            } else if one.ends_care() && one.ended_on == Some(day) && is_change {
                self.doubts.push((day, Doubt::EndBeforeChange));
            }
        }
    }

    /// Whether the episode began, or the child had a review, in the months before a day. Otherwise its end was probably forgotten.
    fn has_recent_record(&self, episode: &Episode, day: NaiveDate) -> bool {
        let reviews = self.history.reviews.iter().map(|it| it.held_on).filter(|on| *on < day);
        let last = reviews.fold(episode.started_on, NaiveDate::max);
        last.checked_add_months(MAX_REVIEW_GAP).is_none_or(|due| day <= due)
    }

    /// Keeps only the first of two reviews that are within a week of each other in one time in care. The doubt is not reported
    /// once a later review is held, because no duty depends on it then.
    fn count_reviews_once(&mut self) {
        let mut at = 0;
        while let Some([one, next]) = self.history.reviews.get(at..at + 2) {
            let (first, second) = (one.held_on, next.held_on);
            let is_admission =
                |it: &Episode| it.starts_care() && first < it.started_on && it.started_on <= second;
            if !(first..=self.as_of).contains(&second)
                || is_well_after(second, first)
                || self.begun().iter().any(is_admission)
            {
                at += 1;
                continue;
            }
            self.history.to_mut().reviews.remove(at + 1);
            let is_later = |on: NaiveDate| is_well_after(on, second) && on <= self.as_of;
            let matters =
                first < second && !self.history.reviews.iter().any(|it| is_later(it.held_on));
            self.doubts.extend(matters.then_some((second, Doubt::ReviewsTooClose)));
        }
    }

    /// The state that the last episode shows. A reason for leaving care that does not fit the child is ignored.
    fn last_episode(&mut self) -> CareState {
        let Some(last) = self.begun().last() else { return CareState::NoRecord };
        let Some(ended_on) = last.ended_on.filter(|_| !self.is_open(last)) else {
            return if last.is_short_break() { CareState::ShortBreaks } else { CareState::InCare };
        };
        match last.end {
            _ if last.is_short_break()
                && (!last.ends_care()
                    || is_between_breaks(self.history.date_of_birth, last, self.as_of)) =>
            {
                CareState::ShortBreaks
            }
            None => CareState::InDoubt(Doubt::EndWithoutReason),
            Some(EndReason::NextEpisode) => CareState::InDoubt(Doubt::NextEpisodeMissing),
            Some(_) if self.is_adult() || last.is_short_break() => CareState::Left(ended_on),
            Some(end) if !end.fits(&self.leaver(ended_on)) => {
                self.edit(self.begun().len() - 1, |it| it.end = None);
                CareState::InDoubt(Doubt::EndDoesNotFit)
            }
            Some(_) if self.has_review_after(ended_on) => CareState::InDoubt(Doubt::ReviewAfterEnd),
            Some(_) => CareState::Left(ended_on),
        }
    }

    /// The child at the end of the latest time in care.
    fn leaver(&self, left_on: NaiveDate) -> Leaver {
        use LegalStatus::{PoliceDetention, Remand, YouthRehabilitationOrder};
        let since = self.since();
        let latest_first = || self.begun().iter().rev().filter(|it| Some(it.started_on) >= since);
        let mut homes = latest_first().map(|it| it.placement.map(Placement::group));
        let home = homes.find(|it| *it != Some(PlacementGroup::Temporary)).flatten();
        let status = latest_first().next().and_then(|it| it.legal_status);
        // The records show a remand in place of a care order, although the order goes on.
        let is_under_order = latest_first()
            .filter_map(|it| it.legal_status)
            .find(|it| !matches!(it, Remand | PoliceDetention | YouthRehabilitationOrder))
            .is_some_and(LegalStatus::is_order);
        Leaver { is_under_order, ..Leaver::new(self.history.date_of_birth, left_on, status, home) }
    }

    fn has_review_after(&self, left_on: NaiveDate) -> bool {
        let mut days = self.history.reviews.iter().map(|it| it.held_on);
        days.any(|on| is_long_after(on, left_on) && on <= self.as_of)
    }
}

/// Whether a record is dated too long after the end of care to belong to that time in care.
#[must_use]
pub fn is_long_after(day: NaiveDate, left_on: NaiveDate) -> bool {
    (day - left_on).num_days() > WRITE_UP_DAYS
}

/// Whether a child whose last single break has ended may have another one of the same series on this day.
pub(in crate::care) fn is_between_breaks(
    born: Option<NaiveDate>,
    last: &Episode,
    day: NaiveDate,
) -> bool {
    let over_on = last.ended_on.and_then(|end| end.checked_add_months(SERIES_ENDS_AFTER));
    last.legal_status == Some(LegalStatus::ShortBreaksEach)
        && last.end.is_none_or(ends_only_a_break)
        && over_on.is_some_and(|over_on| day <= over_on)
        && born.and_then(|born| day.years_since(born)) < Some(ADULT_AGE)
}

/// Whether a reason is one with which a single short break usually ends.
const fn ends_only_a_break(end: EndReason) -> bool {
    use EndReason::{HomePlanned, HomeUnplanned, NextEpisode, OtherHome, OtherReason};
    matches!(end, NextEpisode | HomePlanned | HomeUnplanned | OtherHome | OtherReason)
}

fn order(episode: &Episode) -> (NaiveDate, NaiveDate) {
    (episode.started_on, episode.ended_on.unwrap_or(NaiveDate::MAX))
}

/// Whether two episodes come from the same data. Otherwise one is newer, and the older data could not show the end of its
/// episode.
fn has_same_origin(one: &Episode, other: &Episode) -> bool {
    let origin = |episode: &Episode| {
        let source = &episode.source;
        (
            source.years.last().copied(),
            source.known_on,
            episode.is_from_file() || source.id.is_some(),
        )
    };
    let (one_origin, other_origin) = (origin(one), origin(other));
    // An episode that has ended appears only in the return of its own year.
    one_origin == other_origin || (one.ended_on.is_some() && one_origin.2 == other_origin.2)
}
