//! Collects what a child's sources and case say about their care, for [`Evidence::state`], and finds the other doubts.

use chrono::{Days, NaiveDate};
use itertools::Itertools as _;
use permanence_core::care::{
    CareHistory, CareState, CollectionYear, Doubt, Evidence, SourceState, Teller, Timeline,
};
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use permanence_returns::format::Table;
use permanence_service::fact_sheet::local_day;
use serde_json::Value;

use super::child::Child;
use super::record::ListedFacts;
use super::said::entered_on;
use super::sheet::Sheet;
use crate::care_history::history::{EPISODE, PLACED_FOR_ADOPTION, REVIEW};
use crate::care_history::kinds::CareEventKind;
use crate::care_history::record::CareEvent;
use crate::imported::{IMPORT_UNDONE, IN_CARE, details_of, is_imported};
use crate::merged::merged_into;

/// A file that is at most this much older than the council's newest complete one is as new as that.
const AS_NEW: Days = Days::new(28);

impl Sheet<'_> {
    /// Whether the child is in care on the day of the sheet.
    pub fn care(&self, today: NaiveDate) -> CareState {
        let case = &self.child.case;
        if merged_into(case).is_some() || case.closed_reason.as_deref() == Some(IMPORT_UNDONE) {
            return CareState::NoRecord;
        }
        // They can hold the only sign that the child is still in care.
        let Ok(details) = details_of(case) else {
            return CareState::InDoubt(Doubt::InCareElsewhere);
        };
        let mut evidence = Evidence::default();
        evidence.sources.clone_from(&self.states);
        // Such a row keeps an open case open, and closing the case must not end that question.
        if details.imported.has_refused_row && case.closed_on.is_some() {
            let ended =
                evidence.sources.iter_mut().filter(|it| !it.is_own && it.state.left_on().is_some());
            ended.for_each(|it| it.state = CareState::InDoubt(Doubt::InCareElsewhere));
        }
        let is_from_files = evidence.by_sources().1.is_some_and(|it| !it.is_own);
        let has_breaks = self.history.episodes.last().is_some_and(|it| it.is_short_break());
        evidence.is_closed_by_source = !has_breaks
            && (details.imported.has_synced_episodes() || (is_imported(case) && is_from_files));
        evidence.date_of_birth = case.date_of_birth;
        evidence.closed_on = case.closed_on;
        evidence.reopened_on = details.reopened.map(|it| it.on);
        let stated = self.said_today().find(|it| it.name == fact::LOOKED_AFTER);
        evidence.stated = stated.and_then(|it| Some((it.value.as_bool()?, entered_on(it))));
        let is_open = case.closed_on.is_none_or(|on| on > self.as_of);
        let since = self.value(fact::BECAME_LOOKED_AFTER_ON).and_then(day);
        let has_status = self.value("legal_status").is_some_and(|it| !it.is_null());
        // Rules read only the facts, so a child whom these do not have in care must not pass as checked.
        match evidence.state(self.as_of, today) {
            _ if is_open && since > Some(today.max(self.as_of)) => {
                CareState::InDoubt(Doubt::StartsInFuture)
            }
            CareState::InCare if self.value(fact::LOOKED_AFTER) != Some(&Value::Bool(true)) => {
                CareState::InDoubt(Doubt::InCareElsewhere)
            }
            // Another legal status, such as a supervision order, explains the open case.
            CareState::InDoubt(Doubt::KeptOpen) if has_status => evidence.by_sources().0,
            state => state,
        }
    }

    /// All contradictions in the records of a child whose state is `care`. A child who has left has none.
    pub fn doubts(&self, care: CareState) -> Vec<Doubt> {
        let mut doubts: Vec<Doubt> = care.doubt().into_iter().collect();
        if care.may_be_in_care() {
            doubts.extend(doubts_of_records(&self.timeline, &self.child.events));
        }
        doubts
    }
}

/// The contradictions in the present time in care, and the events that fit no time in care.
pub fn doubts_of_records(timeline: &Timeline, events: &[CareEvent]) -> Vec<Doubt> {
    let Some(first) = timeline.in_care().and(timeline.times_in_care().first()) else {
        return Vec::new();
    };
    let plan = CareEventKind::PermanencePlan.as_str();
    let events = events.iter().filter(|it| it.withdrawn_on.is_none());
    let outside = events.clone().filter_map(|event| {
        let (on, kind) = (event.started_on?, event.kind.as_str());
        // A file can have the reviews of an earlier time in care without its episodes.
        let is_comparable = Teller::of(&event.source) == Teller::Api
            || on > first.started_on
            || event.is_in_return_of(CollectionYear::holding(on));
        // A plan may prepare an admission, but not if it is entered after a later one.
        let is_replaced = |other: &CareEvent| {
            other.kind == plan
                && other.source_key.is_none()
                && other.id < event.id
                && other.started_on > Some(on)
        };
        let (doubt, may_prepare) = match kind {
            REVIEW => (Doubt::ReviewOutsideCare, false),
            PLACED_FOR_ADOPTION => (Doubt::PlanOutsideCare, true),
            _ if kind == plan => (Doubt::PlanOutsideCare, !events.clone().any(is_replaced)),
            _ => return None,
        };
        (is_comparable && timeline.is_outside_care(on, may_prepare)).then_some(doubt)
    });
    timeline.doubts().chain(outside).sorted().dedup().collect()
}

impl ListedFacts {
    /// What the list says about the day `as_of`, if it has a row on the child's care.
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
        source.next_start = Some(from).filter(|from| is_in_care && *from > as_of);
        Some(source)
    }
}

impl Child {
    /// What the history of a source says. `known_on` is the last day of its data about the child.
    pub(super) fn state_of(
        &self,
        by: Teller,
        history: &CareHistory,
        (as_of, known_on): (NaiveDate, NaiveDate),
    ) -> SourceState {
        let mut source = SourceState::of_history(history, as_of, known_on);
        let Some(last) = history.episodes.iter().rfind(|it| it.started_on <= as_of) else {
            return source;
        };
        if last.source.file.is_some() {
            let of_year = last.source.years.last().map(|year| self.coverage.known_to(*year));
            let data_to = of_year.or(last.source.known_on).unwrap_or(known_on);
            let table = Table::Episodes.in_source(by).filter(|_| by != Teller::Ssda903);
            let is_behind = |table: Table| {
                details_of(&self.case).is_ok_and(|it| it.imported.known_to.has(table.name()))
            };
            source.is_superseded = self.is_superseded(data_to) || table.is_some_and(is_behind);
            return source;
        }
        source.is_own = true;
        source.is_delivered = last.source.id.is_some();
        let synced_on = self.synced_on().filter(|_| source.is_delivered);
        source.known_on = synced_on.or_else(|| self.episodes_changed_on()).unwrap_or(as_of);
        let has_taken_back = || {
            let details = details_of(&self.case).unwrap_or_default();
            details.imported.running_syncs().any(|(_, it)| it.takes_back_care == source.since)
        };
        if source.is_delivered && has_taken_back() {
            source.state = CareState::InDoubt(Doubt::TakenBack);
        }
        source
    }

    /// What the lists of a source say.
    pub(super) fn states_listed_by(
        &self,
        by: Teller,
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

    /// Adds to the states of the corrected records what follows from those that the sources gave.
    pub(super) fn with_corrections(&self, states: &mut Vec<SourceState>, given: &[SourceState]) {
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
                // A delivery that is about as new as the edit contradicts it. An older one may simply have missed the end.
                let edited_on = self.episodes_changed_on().unwrap_or(own.known_on);
                (own.is_own, own.known_on) = (true, edited_on - AS_NEW);
            });
            // The open case of a child without episodes is a question already.
            let is_withdrawn = self.case.closed_on.is_some()
                && corrected.iter().all(|it| it.state == CareState::NoRecord);
            if is_ended.is_some() || is_withdrawn {
                let mut delivered = *wrong;
                delivered.is_own = false;
                states.push(delivered);
            }
        }
    }

    fn episodes_changed_on(&self) -> Option<NaiveDate> {
        let episodes = self.events.iter().chain(&self.withdrawn).filter(|it| it.kind == EPISODE);
        let own = episodes
            .filter(|it| Teller::of(&it.source) == Teller::Api || it.uncorrected().is_some());
        own.map(|it| local_day(it.updated_at)).max()
    }

    /// Whether the council has newer complete files than those of this day.
    fn is_superseded(&self, known_on: NaiveDate) -> bool {
        let newest = self.coverage.tables.get(IN_CARE).map(|it| it.to);
        known_on.checked_add_days(AS_NEW) < newest || self.absent_since().is_some()
    }
}
