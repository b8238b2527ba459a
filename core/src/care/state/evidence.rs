//! Decides whether a child is in care when several sources have a view, and compares the answer with the status of the case. A
//! contradiction gives a [`Doubt`].

use chrono::{Months, NaiveDate};

use super::episodes::is_long_after;
use super::{CareState, Doubt, Involvement, SourceState};
use crate::care::ADULT_AGE;

/// Data that ends more than this long before the closure of a case cannot contradict the closure. A council may have only its
/// yearly return.
const OUTDATED_AFTER: Months = Months::new(12);

/// All that decides whether a child is in care.
#[derive(Debug, Clone, Default)]
pub struct Evidence {
    /// What each source says. If two are equally new and agree, the first is used.
    pub sources: Vec<SourceState>,
    /// Date of birth.
    pub date_of_birth: Option<NaiveDate>,
    /// The value that a user has set for the fact `looked_after`, and its day.
    pub stated: Option<(bool, NaiveDate)>,
    /// The day of the closure, if the case is closed.
    pub closed_on: Option<NaiveDate>,
    /// The day on which a user last reopened the case.
    pub reopened_on: Option<NaiveDate>,
    /// Whether an import or a sync closes the case when the child leaves care without any doubt.
    pub is_closed_by_source: bool,
    /// The days of the records that only a child in care can have, each with the doubt that it casts on an earlier end of care.
    pub records: Vec<(NaiveDate, Doubt)>,
    /// The last day of the newest import that had a row about the child's care refused. That row may be a record that only a
    /// child in care can have.
    pub refused_to: Option<NaiveDate>,
    /// The first day of care that a user has set as a fact.
    pub stated_start: Option<NaiveDate>,
    /// What the facts, which the rules will read, say about the child.
    pub in_facts: Option<Involvement>,
}

impl Evidence {
    /// The state on the day `as_of`. A start of care is in the future if it is also after `today`.
    ///
    /// A closed case is in doubt as long as current records have the child in care. No other closed case is.
    pub fn state(&self, as_of: NaiveDate, today: NaiveDate) -> CareState {
        let (recorded, source) = self.recorded(as_of);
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

    /// Accepts the recorded end of care on this day, as a manager has confirmed it. A source that has the child in care still
    /// casts doubt on it.
    pub fn confirm_end(&mut self, left_on: NaiveDate) {
        self.records.clear();
        for source in &mut self.sources {
            if source.state.doubt().is_some_and(Doubt::is_about_recorded_end) {
                source.state = CareState::Left(left_on);
            }
        }
    }

    /// The state according to the sources, unless a later record casts doubt on an end of care. Imports use it to close and
    /// reopen cases.
    pub fn recorded(&self, as_of: NaiveDate) -> (CareState, Option<&SourceState>) {
        let (state, source) = self.by_sources();
        let Some(left_on) = state.left_on().filter(|_| !self.is_adult(as_of)) else {
            return (state, source);
        };
        let is_explained = self.has_other_status()
            || self.sources.iter().any(|it| it.has_short_breaks || it.next_start.is_some());
        let later =
            self.records.iter().filter(|(on, _)| is_long_after(*on, left_on) && *on <= as_of);
        match later.map(|(_, doubt)| *doubt).min().filter(|_| !is_explained) {
            // The doubt remains, however old the source that shows the end of care is.
            Some(doubt) => (CareState::InDoubt(doubt), None),
            None if self.refused_to >= Some(left_on) => {
                (CareState::InDoubt(Doubt::RowRefused), source)
            }
            None => (state, source),
        }
    }

    /// The answer of the sources alone, and the source that gives it.
    pub fn by_sources(&self) -> (CareState, Option<&SourceState>) {
        let sources = || self.sources.iter().filter(|it| it.state != CareState::NoRecord);
        let is_overtaken = |own: &SourceState| sources().any(|it| it.shows_return(own));
        let rank = |source: &&SourceState| {
            let is_return = sources().any(|other| source.shows_return(other));
            (source.is_own && !is_overtaken(source), source.known_on, is_return)
        };
        let current = sources().filter(|it| !(it.is_own && is_overtaken(it)));
        let Some(first) = current.rev().max_by_key(rank).or_else(|| sources().next()) else {
            return (CareState::NoRecord, None);
        };
        let is_newer = |it: &SourceState| it.is_newer_than(first);
        let is_as_new = |it: &SourceState| !first.is_own && it.known_on == first.known_on;
        let (doubt, other) = match first.state {
            CareState::Left(day) => {
                // A user can know that care has ended on the day itself, before any source shows it.
                let is_after =
                    |it: &SourceState| it.known_on > day || (!first.is_own && it.known_on == day);
                let contradicts = |other: &&SourceState| {
                    let has_later_change =
                        !first.is_own && other.changed_on.or(other.since) > Some(day);
                    other.state == CareState::InCare
                        && (((is_newer(other) || is_as_new(other)) && is_after(other))
                            || has_later_change)
                };
                (Doubt::InCareElsewhere, sources().find(contradicts))
            }
            CareState::ShortBreaks => {
                let contradicts = |other: &&SourceState| {
                    other.state == CareState::InCare && (is_newer(other) || is_as_new(other))
                };
                (Doubt::InCareElsewhere, sources().find(contradicts))
            }
            CareState::InCare if first.is_own => {
                let has_left =
                    |it: &&SourceState| is_newer(it) && it.state.left_on() > first.changed_on;
                (Doubt::LeftElsewhere, sources().find(has_left))
            }
            // Only episodes show what has changed, so an Annex A list does not fill a gap in them.
            CareState::InCare => {
                let mut others = sources().filter(|it| !first.shows_return(it));
                let gap = others.find_map(SourceState::breaks_off);
                return (gap.map_or(first.state, CareState::InDoubt), Some(first));
            }
            state => return (state, Some(first)),
        };
        match other {
            Some(other) => (CareState::InDoubt(doubt), Some(other)),
            None => (first.state, Some(first)),
        }
    }

    fn is_adult(&self, day: NaiveDate) -> bool {
        self.date_of_birth.and_then(|born| day.years_since(born)) >= Some(ADULT_AGE)
    }

    /// Whether the child has a legal status outside care, such as a supervision order, which explains an open case.
    const fn has_other_status(&self) -> bool {
        matches!(self.in_facts, Some(Involvement::OtherStatus | Involvement::ShortBreaks))
    }

    fn when_open(&self, state: CareState, now: NaiveDate) -> CareState {
        let next_start = self.sources.iter().filter_map(|it| it.next_start).min();
        let is_kept_open = |left_on: NaiveDate| {
            self.closed_on.is_none()
                && !self.has_other_status()
                && (self.is_closed_by_source || self.reopened_on.is_some_and(|on| on >= left_on))
        };
        match (state, next_start) {
            _ if self.stated_start > Some(now) => CareState::InDoubt(Doubt::StartsInFuture),
            // Rules read only the facts. If the facts do not have the child in care, no rule checks the child, so that must be
            // reported.
            (CareState::InCare, _) if self.in_facts.is_some_and(|it| it != Involvement::InCare) => {
                CareState::InDoubt(Doubt::InCareElsewhere)
            }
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
        let is_outdated = |source: &SourceState| {
            let current_to = source.known_on.checked_add_months(OUTDATED_AFTER);
            source.is_superseded || (source.is_delivered && current_to < self.closed_on)
        };
        let is_adult = self.is_adult(now);
        let starts_later =
            self.sources.iter().any(|it| it.next_start > Some(now) && !is_outdated(it));
        match state {
            _ if !state.may_be_in_care() && starts_later && !is_adult => {
                CareState::InDoubt(Doubt::StartsInFuture)
            }
            _ if !state.may_be_in_care() => state,
            _ if is_adult || source.is_some_and(is_outdated) => CareState::NoRecord,
            // The closure of the case agrees with the newer source, so there is no doubt.
            CareState::InDoubt(Doubt::LeftElsewhere) => source.map_or(state, |it| it.state),
            CareState::InCare | CareState::InDoubt(Doubt::InCareElsewhere | Doubt::RowRefused) => {
                CareState::InDoubt(Doubt::ClosedInCare)
            }
            _ => state,
        }
    }
}
