//! A child's times in care, each with its placements, legal statuses and plans. Each of these is a *span*: a stretch of days with
//! a start and perhaps an end.
//!
//! A record such as a form or a decision belongs to a span, which its [`Scope`] names, and stops counting when that span ends.
//! All code that needs to know whether a record still counts asks [`Timeline::end_of`].
//!
//! - The day of a move or a new plan belongs to the new span, and the last day in care to the old one.
//! - A record between two times in care belongs to the next. A plan or a match does so only within six months of the admission,
//!   and if that is nearer than the last day in care.
//! - Short breaks are not a time in care, and turning 18 ends no span.
//! - Annex A list 8 shows only the present. If no list has the end of a span, it ends with the last list that showed it.
//!
//! A fact without a scope has the scope of the shared fact with its name, or else of the record that gives it. An action has the
//! scope of the event that caused it. Episodes and relatives belong to the child. Scopes never apply to a question that sends its
//! own facts.

mod booked;
mod changes;
mod moves;
mod plans;
mod rewind;
mod seen;
mod subjects;

use chrono::{Months, NaiveDate};

pub use changes::SpanChange;
pub use moves::Home;
pub(crate) use plans::is_adoption_option;
pub use plans::{Plan, PlanEntry, PlanSource};
pub use seen::EarlierSpan;
pub use subjects::About;
pub use subjects::is_same_plan;

use super::spells::{is_admission, starts_time_in_care};
use super::state::CleanedHistory;
use super::{ADULT_AGE, CareHistory, Doubt, EndReason, Episode, LegalStatus, Placement};
use crate::scope::Scope;

/// A plan or a match that is dated more than this long before an admission does not belong to that time in care.
const PREPARES_ADMISSION: Months = Months::new(6);
/// Two sources that date something at most this many days apart mean the same thing.
const SAME_WITHIN_DAYS: i64 = 7;

/// The spans of a child's care as of a day.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Timeline {
    times: Vec<TimeInCare>,
    /// The plans since the last time in care, or before the first.
    proposed: Vec<Plan>,
    ends: Vec<End>,
    changes: Vec<SpanChange>,
    date_of_birth: Option<NaiveDate>,
    as_of: NaiveDate,
    /// Contradictions in the records, each with the day of its record.
    doubts: Vec<(NaiveDate, Doubt)>,
    /// The days on which short breaks began.
    breaks: Vec<NaiveDate>,
}

/// An unbroken time in care. Short breaks do not count as one.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct TimeInCare {
    /// The first day on record.
    pub started_on: NaiveDate,
    /// Whether it may have begun before the records do.
    pub may_be_earlier: bool,
    /// The day on which the child left care. If that is not recorded, the first day of the next time in care.
    pub ended_on: Option<NaiveDate>,
    /// Why the child left care.
    pub end: Option<EndReason>,
    /// Its episodes in order, each once.
    pub episodes: Vec<Episode>,
    /// Its placements in order, one for each carer.
    pub placements: Vec<Home>,
    /// Its legal statuses in order.
    pub legal_statuses: Vec<Status>,
    /// Its plans in order.
    pub plans: Vec<Plan>,
    /// The days of its statutory reviews in order, each once.
    pub reviews: Vec<NaiveDate>,
    /// The first day on which a plan or a match can have been made for it.
    prepared_from: NaiveDate,
}

/// An unbroken time with one legal status.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Status {
    /// The first day on record.
    pub started_on: NaiveDate,
    /// The day on which it ended.
    pub ended_on: Option<NaiveDate>,
    /// The status.
    pub status: LegalStatus,
}

/// The end of a span.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct End {
    /// What ended: [`Scope::TimeInCare`], [`Scope::Plan`], [`Scope::Placement`] or [`Scope::LegalStatus`].
    pub of: Scope,
    /// The day.
    pub on: NaiveDate,
    /// The scope whose records stop counting. The end of a time in care also ends every span within it.
    scope: Scope,
    /// Records from this day on are not affected, because they belong to the next span.
    keeps_from: NaiveDate,
}

impl Timeline {
    /// The times in care of a history. `others` are the histories of further sources: they add earlier episodes, and reviews.
    pub fn of(history: &CareHistory, others: &[CareHistory], as_of: NaiveDate) -> Self {
        let mut timeline = Self { date_of_birth: history.date_of_birth, as_of, ..Self::default() };
        let all = std::iter::once(history).chain(others);
        let readings: Vec<CleanedHistory<'_>> =
            all.map(|it| CleanedHistory::of(it, as_of)).collect();
        let sources = || readings.iter().map(|it| it.history.as_ref());
        // The other sources only fill gaps, so only the first source's contradictions are reported.
        timeline.doubts.extend(readings.iter().take(1).flat_map(|it| &it.doubts));
        let breaks = sources().flat_map(|it| &it.episodes).filter(|it| it.is_short_break());
        timeline.breaks.extend(breaks.map(|it| it.started_on));
        let mut episodes: Vec<&Episode> = Vec::new();
        for source in sources() {
            let first = episodes.iter().map(|it| it.started_on).min();
            episodes.extend(source.episodes.iter().filter(|episode| {
                first.is_none_or(|first| is_well_after(first, episode.started_on))
                    && !episode.is_short_break()
            }));
        }
        episodes.retain(|episode| episode.started_on <= as_of);
        episodes.sort_by_key(|it| (it.started_on, it.ended_on.unwrap_or(NaiveDate::MAX)));
        for time in episodes.chunk_by(|earlier, later| !starts_time_in_care(earlier, later)) {
            timeline.add_time(time, sources().next().unwrap_or(history));
        }
        for source in sources() {
            timeline.add_reviews(source.reviews.iter().map(|review| review.held_on));
        }
        timeline
    }

    /// The times in care, in order.
    pub fn times_in_care(&self) -> &[TimeInCare] {
        &self.times
    }

    /// The time in care that has not ended.
    pub fn in_care(&self) -> Option<&TimeInCare> {
        self.times.last().filter(|time| time.ended_on.is_none())
    }

    /// The contradictions in the episodes and reviews of the present time in care.
    pub fn doubts(&self) -> impl Iterator<Item = Doubt> {
        self.dated_doubts().map(|(_, doubt)| doubt)
    }

    /// Like [`Self::doubts`], each with the first day of the later of the two records that contradict each other.
    pub fn dated_doubts(&self) -> impl Iterator<Item = (NaiveDate, Doubt)> {
        let since = self.in_care().map_or(NaiveDate::MAX, |time| time.started_on);
        self.doubts.iter().copied().filter(move |(day, _)| *day >= since)
    }

    /// Whether a day, not later than the timeline's own, is known to be outside every time in care and not after a short break.
    /// With `may_prepare`, the months before an admission count as part of its time in care.
    pub fn is_outside_care(&self, day: NaiveDate, may_prepare: bool) -> bool {
        let may_have = |time: &TimeInCare| {
            let from = if may_prepare { time.prepared_from } else { time.started_on };
            (time.may_be_earlier || from <= day) && time.ended_on.is_none_or(|end| day <= end)
        };
        day <= self.as_of
            && !self.times.is_empty()
            && !self.times.iter().any(may_have)
            && self.breaks.iter().all(|start| *start > day)
    }

    /// Ends the spans of a child who has left care. Without this call they stay as on the last day in care, so that a panel or an
    /// export can still read what led there. Turning 18 ends nothing, because support for a young adult builds on these records.
    #[must_use]
    pub fn closed(mut self) -> Self {
        let left_on = self.times.last().and_then(|time| time.ended_on);
        if let Some(on) = left_on.filter(|on| !self.is_coming_of_age(*on)) {
            self.end_care(on, NaiveDate::MAX);
        }
        self
    }

    /// Whether a day is the last before the 18th birthday, or later.
    pub fn is_coming_of_age(&self, day: NaiveDate) -> bool {
        self.date_of_birth.and_then(|born| day.succ_opt()?.years_since(born)) >= Some(ADULT_AGE)
    }

    /// The end of the span to which a record of this scope and day belongs; `None` while it lasts.
    pub fn end_of(&self, scope: Scope, day: NaiveDate) -> Option<End> {
        if scope == Scope::Child {
            return None;
        }
        let ends = self.ends.iter().filter(|end| day < end.keeps_from).copied();
        let own = ends.filter(|end| end.scope == scope || end.scope == Scope::TimeInCare);
        let unprepared =
            self.times.iter().filter(|time| day < time.prepared_from).map(|time| End {
                of: Scope::TimeInCare,
                on: time.started_on,
                scope,
                keeps_from: time.prepared_from,
            });
        own.chain(unprepared.filter(|_| scope != Scope::TimeInCare)).min_by_key(|end| end.on)
    }

    /// Whether a record of this scope and day still counts, because its span has not ended.
    pub fn counts(&self, scope: Scope, day: NaiveDate) -> bool {
        self.end_of(scope, day).is_none()
    }

    /// The first day, from `day` on, on which a record of this scope can be dated and still count.
    pub fn counts_from(&self, scope: Scope, day: NaiveDate) -> NaiveDate {
        let next = |day: &NaiveDate| Some(self.end_of(scope, *day)?.keeps_from);
        std::iter::successors(Some(day), next).last().unwrap_or(day)
    }

    /// Whether a day is too early for a plan of the latest time in care.
    pub fn is_before_latest_care(&self, day: NaiveDate) -> bool {
        self.times.last().is_some_and(|time| day < time.prepared_from)
    }

    fn add_time(&mut self, episodes: &[&Episode], history: &CareHistory) {
        let (Some(first), Some(last)) = (episodes.first(), episodes.last()) else { return };
        self.admit(first.started_on, !is_admission(first, history));
        self.add_placements(episodes);
        let Some(time) = self.times.last_mut() else { return };
        for episode in episodes {
            time.episodes.push((*episode).clone());
            let before = time.legal_statuses.last_mut();
            let known = before.as_ref().map(|it| it.status);
            if let Some(status) = episode.legal_status.filter(|it| Some(*it) != known) {
                let started_on = episode.started_on;
                before.into_iter().for_each(|it| it.ended_on = Some(started_on));
                time.legal_statuses.push(Status { started_on, ended_on: None, status });
            }
        }
        let left_on = last.ended_on.filter(|on| *on <= self.as_of);
        if let Some((on, end)) = left_on.zip(last.end.filter(|end| end.ends_care())) {
            time.end = Some(end);
            time.leave(on);
        }
        let starts = time.legal_statuses.iter().map(|status| status.started_on);
        for (previous, on) in starts.clone().zip(starts.skip(1)).collect::<Vec<_>>() {
            self.end(Scope::LegalStatus, on, &[Scope::LegalStatus]);
            self.change(Scope::LegalStatus, previous, on, false);
        }
    }

    /// Begins a time in care, and ends the one before it.
    fn admit(&mut self, started_on: NaiveDate, may_be_earlier: bool) {
        let prepared = started_on.checked_sub_months(PREPARES_ADMISSION);
        let mut prepared_from = prepared.filter(|_| !may_be_earlier).unwrap_or(NaiveDate::MIN);
        if let Some(before) = self.times.last_mut() {
            let recorded = before.ended_on.or_else(|| before.episodes.last()?.ended_on);
            let left_on = recorded.map_or(started_on, |on| on.min(started_on));
            before.leave(left_on);
            self.end_care(left_on, started_on);
            // A plan that is dated between two times in care belongs to the nearer of them.
            prepared_from = prepared_from.max(started_on - (started_on - left_on) / 2);
        }
        let time = TimeInCare { started_on, may_be_earlier, prepared_from, ..Default::default() };
        self.times.push(time);
    }

    /// Ends a time in care. A record of its last day belongs to it, unless the next time in care begins on the same day.
    fn end_care(&mut self, on: NaiveDate, next: NaiveDate) {
        let keeps_from = on.succ_opt().unwrap_or(on).min(next);
        self.ends.push(End { of: Scope::TimeInCare, on, scope: Scope::TimeInCare, keeps_from });
    }

    /// Ends a plan, a placement or a legal status. What is recorded on that day belongs to the next one.
    fn end(&mut self, of: Scope, on: NaiveDate, scopes: &[Scope]) {
        self.ends.extend(scopes.iter().map(|scope| End { of, on, scope: *scope, keeps_from: on }));
    }

    /// Adds reviews, except those within a week of a review that is already on the timeline.
    pub fn add_reviews(&mut self, days: impl Iterator<Item = NaiveDate> + Clone) {
        for time in &mut self.times {
            let within = time.started_on..=time.ended_on.unwrap_or(self.as_of);
            let mut new: Vec<NaiveDate> = days.clone().filter(|day| within.contains(day)).collect();
            new.sort_unstable();
            for day in new {
                if time.reviews.iter().all(|it| is_well_after(day.max(*it), day.min(*it))) {
                    time.reviews.push(day);
                }
            }
            time.reviews.sort_unstable();
        }
    }
}

impl TimeInCare {
    /// The first day from which every foster placement is coded as long-term.
    pub fn long_term_since(&self) -> Option<NaiveDate> {
        let coded = self.episodes.iter().rev().filter_map(|episode| {
            Some((
                episode.started_on,
                episode.placement.and_then(Placement::is_long_term_fostering)?,
            ))
        });
        coded.take_while(|(_, is_long_term)| *is_long_term).last().map(|(day, _)| day)
    }

    fn leave(&mut self, on: NaiveDate) {
        self.ended_on = Some(on);
        self.placements.last_mut().into_iter().for_each(|last| last.ended_on = Some(on));
        self.legal_statuses.last_mut().into_iter().for_each(|last| last.ended_on = Some(on));
    }
}

pub(super) fn is_well_after(later: NaiveDate, earlier: NaiveDate) -> bool {
    (later - earlier).num_days() > SAME_WITHIN_DAYS
}
