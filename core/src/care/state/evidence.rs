//! Decides between the sources of a child, and compares the result with the status of the case.

use chrono::{Months, NaiveDate};

use super::{CareState, Doubt, Reading};
use crate::care::{ADULT_AGE, CareHistory};

/// Data that ends longer than this before a closure says nothing against it. A council may have only its yearly return.
const OUTDATED_AFTER: Months = Months::new(12);

/// What one source says about a child on a day.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct SourceState {
    /// Its answer.
    pub state: CareState,
    /// The last day of its data. For records that users keep, the day of the last change.
    pub known_on: NaiveDate,
    /// The first day of its latest time in care.
    pub since: Option<NaiveDate>,
    /// The first day of its latest episode.
    pub changed_on: Option<NaiveDate>,
    /// The first day of care that it has after the day in question.
    pub next_start: Option<NaiveDate>,
    /// Whether users or a sync keep it. Such a source comes before files.
    pub is_own: bool,
    /// Whether it can go out of date, unlike the records that users keep.
    pub is_delivered: bool,
    /// Whether newer data lacks the child.
    pub is_superseded: bool,
}

/// All that decides whether a child is in care.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Evidence {
    /// If two are equally new and agree, the first counts.
    pub sources: Vec<SourceState>,
    /// Date of birth.
    pub date_of_birth: Option<NaiveDate>,
    /// The value that a user has set for the fact `looked_after`, and its day.
    pub stated: Option<(bool, NaiveDate)>,
    /// The day of the closure, if the case is closed.
    pub closed_on: Option<NaiveDate>,
    /// The day on which a user last reopened the case.
    pub reopened_on: Option<NaiveDate>,
    /// Whether a source closes the case when the child leaves, unless it has a doubt.
    pub is_closed_by_source: bool,
}

impl SourceState {
    /// A file with this answer.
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
        }
    }

    /// What the episodes and reviews of a file say about the day `as_of`.
    pub fn of_history(history: &CareHistory, as_of: NaiveDate, known_on: NaiveDate) -> Self {
        let reading = Reading::of(history, as_of);
        // Short breaks are often recorded ahead.
        let later =
            history.episodes.iter().filter(|it| it.started_on > as_of && !it.is_short_break());
        Self {
            since: reading.since(),
            changed_on: reading.begun().last().map(|it| it.started_on),
            next_start: later.map(|it| it.started_on).min(),
            ..Self::new(reading.state, known_on)
        }
    }

    /// Whether it has a time in care that began when that of `other` was over.
    fn shows_return(&self, other: &Self) -> bool {
        let over_on = other.state.left_on().or(other.changed_on.filter(|_| other.has_ended()));
        self.state.may_be_in_care()
            && self.since.zip(over_on).is_some_and(|(since, over_on)| since >= over_on)
            && self.since != other.since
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

impl Evidence {
    /// The state on the day `as_of`. A start of care is in the future if it is also after `today`.
    ///
    /// A closed case is in doubt as long as current records have the child in care. No other closed case is.
    pub fn state(&self, as_of: NaiveDate, today: NaiveDate) -> CareState {
        let (recorded, source) = self.by_sources();
        let state = match (self.stated, recorded) {
            (Some((false, _)), CareState::InCare) => CareState::InDoubt(Doubt::DeniedByFact),
            (Some((false, day)), CareState::NoRecord) => CareState::Left(day),
            (Some((true, _)), state) if !state.may_be_in_care() => CareState::InCare,
            (_, state) => state,
        };
        let is_stated = self.stated.is_some_and(|(is_in_care, _)| is_in_care);
        match self.closed_on {
            Some(day) if day <= as_of => {
                self.when_closed(state, source.filter(|_| !is_stated), today.max(as_of))
            }
            _ => self.when_open(state, today.max(as_of)),
        }
    }

    /// The answer of the sources alone, and the source that gives it.
    pub fn by_sources(&self) -> (CareState, Option<&SourceState>) {
        let sources = || self.sources.iter().filter(|it| it.state != CareState::NoRecord);
        let is_overtaken = |own: &SourceState| sources().any(|it| it.shows_return(own));
        let rank = |it: &&SourceState| {
            let is_return = sources().any(|other| it.shows_return(other));
            (it.is_own && !is_overtaken(it), it.known_on, is_return)
        };
        let current = sources().filter(|it| !(it.is_own && is_overtaken(it)));
        let Some(first) = current.rev().max_by_key(rank).or_else(|| sources().next()) else {
            return (CareState::NoRecord, None);
        };
        let is_newer = |it: &SourceState| it.known_on > first.known_on;
        let is_as_new = |it: &SourceState| !first.is_own && it.known_on == first.known_on;
        let (doubt, other) = match first.state {
            CareState::Left(day) => {
                // A user can know of the end on the day itself, before any source does.
                let is_after =
                    |it: &SourceState| it.known_on > day || (!first.is_own && it.known_on == day);
                let contradicts = |it: &&SourceState| {
                    let has_later_change = !first.is_own && it.changed_on.or(it.since) > Some(day);
                    it.state == CareState::InCare
                        && (((is_newer(it) || is_as_new(it)) && is_after(it)) || has_later_change)
                };
                (Doubt::InCareElsewhere, sources().find(contradicts))
            }
            CareState::ShortBreaks => {
                let contradicts = |it: &&SourceState| {
                    it.state == CareState::InCare && (is_newer(it) || is_as_new(it))
                };
                (Doubt::InCareElsewhere, sources().find(contradicts))
            }
            CareState::InCare if first.is_own => {
                let has_left =
                    |it: &&SourceState| is_newer(it) && it.state.left_on() > first.changed_on;
                (Doubt::LeftElsewhere, sources().find(has_left))
            }
            state => return (state, Some(first)),
        };
        match other {
            Some(other) => (CareState::InDoubt(doubt), Some(other)),
            None => (first.state, Some(first)),
        }
    }

    fn when_open(&self, state: CareState, now: NaiveDate) -> CareState {
        let next_start = self.sources.iter().filter_map(|it| it.next_start).min();
        let is_kept_open = |left_on: NaiveDate| {
            self.closed_on.is_none()
                && (self.is_closed_by_source || self.reopened_on.is_some_and(|on| on >= left_on))
        };
        match (state, next_start) {
            (CareState::InCare | CareState::InDoubt(_), _) => state,
            (_, Some(start)) if start > now => CareState::InDoubt(Doubt::StartsInFuture),
            (CareState::Left(day), None) if is_kept_open(day) => {
                CareState::InDoubt(Doubt::KeptOpen)
            }
            _ => state,
        }
    }

    fn when_closed(
        &self,
        state: CareState,
        source: Option<&SourceState>,
        now: NaiveDate,
    ) -> CareState {
        let age = self.date_of_birth.and_then(|born| now.years_since(born));
        let is_outdated = |it: &SourceState| {
            let current_to = it.known_on.checked_add_months(OUTDATED_AFTER);
            it.is_superseded || (it.is_delivered && current_to < self.closed_on)
        };
        let is_adult = age.is_some_and(|age| age >= ADULT_AGE);
        let starts_later =
            self.sources.iter().any(|it| it.next_start > Some(now) && !is_outdated(it));
        match state {
            _ if !state.may_be_in_care() && starts_later && !is_adult => {
                CareState::InDoubt(Doubt::StartsInFuture)
            }
            _ if !state.may_be_in_care() => state,
            _ if is_adult || source.is_some_and(is_outdated) => CareState::NoRecord,
            // The closure agrees with the newer source.
            CareState::InDoubt(Doubt::LeftElsewhere) => source.map_or(state, |it| it.state),
            CareState::InCare | CareState::InDoubt(Doubt::InCareElsewhere) => {
                CareState::InDoubt(Doubt::ClosedInCare)
            }
            _ => state,
        }
    }
}
