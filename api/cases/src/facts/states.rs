//! Works out, for each source of a child's records, whether it shows the child in care. `care.rs` combines these
//! states into one answer.

use chrono::{Days, NaiveDate};
use permanence_core::care::{CareHistory, CareState, Doubt, FactSource, SourceState};
use permanence_core::contract::fact;
use permanence_service::fact_sheet::local_day;

use super::child::Child;
use super::record::ListedFacts;
use crate::care_history::history::EPISODE;
use crate::imported::{IN_CARE, Imported};
use crate::syncs::is_quiet;

/// A file still counts as current if it is at most this much older than the council's newest complete file.
pub(super) const AS_NEW: Days = Days::new(28);

impl ListedFacts {
    /// The child's state of care on `as_of` according to this list; `None` if the list does not say.
    pub fn care(&self, as_of: NaiveDate) -> Option<SourceState> {
        let fact = |name: &str| self.facts.iter().find(|it| it.name == name);
        let looked_after = fact(fact::LOOKED_AFTER)?;
        let (from, is_in_care) = (looked_after.holds_from?, looked_after.value == true);
        let has_breaks = fact(fact::SHORT_BREAKS_STARTED_ON).is_some_and(|it| !it.value.is_null());
        let state = match () {
            () if from > as_of => CareState::NoRecord,
            () if is_in_care && looked_after.known_on.is_some_and(|end| end <= as_of) => {
                CareState::InDoubt(Doubt::EndDoesNotFit)
            }
            () if is_in_care => CareState::InCare,
            () if has_breaks => CareState::ShortBreaks,
            () => CareState::Left(from),
        };
        let mut source = SourceState::new(state, looked_after.known_on.unwrap_or(self.known_on));
        source.since = Some(from);
        source.has_short_breaks = has_breaks;
        source.next_start = Some(from).filter(|from| is_in_care && *from > as_of);
        Some(source)
    }
}

impl Child {
    /// The child's state of care according to one history. `known_on` is the last day of its data about the child.
    pub(super) fn state_of(
        &self,
        history: &CareHistory,
        imported: &Imported,
        as_of: NaiveDate,
        known_on: NaiveDate,
    ) -> SourceState {
        let mut source = SourceState::of_history(history, as_of, known_on);
        let Some(last) = history.episodes.iter().rfind(|it| it.started_on <= as_of) else {
            return source;
        };
        if last.source.file.is_some() {
            let of_year = last.source.years.last().map(|year| self.coverage.known_to(*year));
            let data_to = of_year.or(last.source.known_on).unwrap_or(known_on);
            source.is_superseded = self.is_superseded(data_to);
            return source;
        }
        source.is_own = true;
        source.is_delivered = last.source.id.is_some();
        let synced_on = self.synced_on().filter(|_| source.is_delivered);
        source.known_on = synced_on.or_else(|| self.episodes_changed_on()).unwrap_or(as_of);
        let takes_back = imported.running_syncs().any(|(_, it)| it.takes_back_care == source.since);
        if source.is_delivered && takes_back {
            source.state = CareState::InDoubt(Doubt::TakenBack);
        }
        source
    }

    /// The child's state of care according to each list of one source.
    pub(super) fn states_listed_by(
        &self,
        by: FactSource,
        as_of: NaiveDate,
    ) -> impl Iterator<Item = SourceState> {
        let lists = self.listed.iter().filter(move |list| list.source == by);
        lists.filter_map(move |list| Some((list.care(as_of)?, list.known_on))).map(
            |(mut source, on)| {
                source.is_superseded = self.is_superseded(on);
                source
            },
        )
    }

    /// Adjusts `states`, which follow from the corrected records, for users' corrections. `given` are the states
    /// before those corrections.
    pub(super) fn with_corrections(
        &self,
        states: &mut Vec<SourceState>,
        given: &[SourceState],
        as_of: NaiveDate,
    ) {
        let corrected: Vec<SourceState> = states.clone();
        for wrong in given.iter().filter(|it| {
            corrected.iter().all(|own| own.state != it.state || own.known_on != it.known_on)
        }) {
            // The sources are extracts of one system, so they share its mistakes.
            if wrong.state.left_on().is_some() {
                states.retain(|it| it.state != wrong.state || !given.contains(it));
            }
            if wrong.state != CareState::InCare {
                continue;
            }
            let is_ended_here = |it: &&mut SourceState| {
                it.state.left_on().is_some() && given.iter().all(|old| old.state != it.state)
            };
            let is_ended = states.iter_mut().find(is_ended_here).map(|own| {
                // Imported data that is about as new as the edit contradicts it. Older data may simply have missed the
                // end of care.
                let edited_on = self.episodes_changed_on().unwrap_or(own.known_on);
                (own.is_own, own.known_on) = (true, edited_on - AS_NEW);
            });
            // An open case without episodes already has a question on the weekly list, so only a closed case needs
            // this.
            let is_withdrawn = self.case.closed_on.is_some()
                && corrected.iter().all(|it| it.state == CareState::NoRecord);
            // A sync that no longer sends the child cannot confirm the end.
            let is_dropped = wrong.is_own
                && is_quiet(wrong.known_on, as_of)
                && Some(wrong.known_on) < self.episodes_changed_on();
            if (is_ended.is_some() && !is_dropped) || is_withdrawn {
                let mut delivered = *wrong;
                delivered.is_own = false;
                states.push(delivered);
            }
        }
    }

    fn episodes_changed_on(&self) -> Option<NaiveDate> {
        let episodes = self.events.iter().chain(&self.withdrawn).filter(|it| it.kind == EPISODE);
        let own = episodes.filter(|it| {
            FactSource::of(&it.source) == FactSource::Api || it.uncorrected().is_some()
        });
        own.map(|it| local_day(it.updated_at)).max()
    }

    /// Whether the council has newer complete files than those of this day.
    fn is_superseded(&self, known_on: NaiveDate) -> bool {
        let newest = self.coverage.tables.get(IN_CARE).map(|it| it.to);
        known_on.checked_add_days(AS_NEW) < newest || self.absence().is_some()
    }
}
