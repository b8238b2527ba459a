//! Builds a care history and an `Account` (the facts that one source reports) for each source of a child's records.
//! `sheet.rs` then chooses between the accounts.
//!
//! Records of the statutory return and of the API form one history. Records of every other import form a separate
//! history: a review dated one day apart in two systems would otherwise count twice.

use std::collections::BTreeMap;
use std::iter::successors;

use chrono::{DateTime, NaiveDate, Utc};
use itertools::Itertools as _;
use permanence_core::care::{
    Account, CareFacts, CareHistory, CollectionYear, Coverage, EarlierSpan, FactKey, FactSource,
    GROUPS, SourceState, SourcedValue, Timeline, facts as care_facts,
};
use permanence_core::contract::fact;
use permanence_core::scope::{Scope, Scoped};
use permanence_core::vocabulary::Vocabulary;
use permanence_returns::SourceFact;
use permanence_returns::format::Table;
use permanence_service::ServiceError;
use permanence_store::StoreError;
use permanence_store::ids::CareEventId;
use serde_json::Value;

use super::corrected;
use super::stated::PanelOrFormRecord;
use crate::care_history::history::{EPISODE, PLACED_FOR_ADOPTION, REVIEW, history};
use crate::care_history::record::CareEvent;
use crate::care_history::repeats::{is_near, once_each, synced_from};
use crate::facts::child::Child;
use crate::imported::Imported;

/// The sources whose records form a history of their own.
const SEPARATE_SOURCES: [FactSource; 3] = [FactSource::Ssd, FactSource::CscApi, FactSource::AnnexA];

/// The histories and facts of one child, from all sources.
pub(super) struct Sources {
    pub accounts: Vec<Account>,
    /// The history with the most recent episodes.
    pub furthest: CareHistory,
    /// The last day that the data of `furthest` covers, if it was imported.
    pub episodes_to: Option<NaiveDate>,
    pub others: Vec<CareHistory>,
    /// For each source, whether it shows the child in care.
    pub states: Vec<SourceState>,
    /// Whether a system syncs the history.
    pub is_synced: bool,
}

impl Child {
    pub(crate) fn events_from(
        &self,
        source: FactSource,
    ) -> impl Iterator<Item = &CareEvent> + Clone {
        self.events.iter().filter(move |event| FactSource::of(&event.source) == source)
    }

    /// The history of the statutory return and the API, with the years that a sync covers.
    fn returned(
        &self,
        as_of: NaiveDate,
        overtaken: &[&CareEvent],
        imported: &Imported,
    ) -> Result<CareHistory, ServiceError> {
        let mut history = self.returned_history(overtaken, imported)?;
        if let Some(from) = synced_from(&self.events, imported) {
            // A sync that is complete for a kind of event sends every such event, so a missing event did not happen.
            let years = |kind| {
                let all =
                    successors(Some(CollectionYear::holding(as_of)), |it| Some(it.previous()));
                let covered =
                    all.take_while(|it| imported.is_complete(kind) && it.last_day() >= from);
                covered.collect()
            };
            history.coverage.reviews = years(REVIEW);
            history.coverage.adoption_decisions = years(PLACED_FOR_ADOPTION);
        }
        Ok(history)
    }

    /// The events of a sync that has stopped and been replaced. They fill the timeline for the time before the files
    /// begin, but no fact is derived from them.
    fn overtaken(&self, imported: &Imported) -> Vec<&CareEvent> {
        let was_synced = self.synced_on().is_some();
        self.events.iter().filter(|it| was_synced && imported.is_overtaken(it)).collect()
    }

    pub fn counting_events(&self) -> Vec<CareEventId> {
        let overtaken = self.overtaken(self.imported());
        self.events.iter().filter(|it| !overtaken.contains(it)).map(|it| it.id).collect()
    }

    /// The child's events, each once even if several sources have it. The history with the most recent episodes takes
    /// precedence, as in the timeline.
    pub fn distinct_events(&self) -> Result<Vec<&CareEvent>, ServiceError> {
        let imported = self.imported();
        let overtaken = self.overtaken(imported);
        let furthest = self.furthest(&self.returned_history(&overtaken, imported)?).0;
        let mut all = once_each(&self.events, |event| {
            let history = is_separate(event).then(|| FactSource::of(&event.source));
            let is_overtaken = overtaken.contains(&event);
            (is_overtaken || history != furthest, !is_overtaken, history)
        });
        all.extend(
            self.impossible.iter().filter(|it| self.events.iter().all(|own| own.id != it.id)),
        );
        Ok(all)
    }

    fn returned_history(
        &self,
        overtaken: &[&CareEvent],
        imported: &Imported,
    ) -> Result<CareHistory, ServiceError> {
        let events =
            self.events.iter().filter(|event| !is_separate(event) && !overtaken.contains(event));
        // Returns say nothing about a child whom they do not contain.
        let coverage = match self.kept_by(imported) {
            FactSource::Ssda903 => Coverage::clone(&self.coverage),
            _ => Coverage::default(),
        };
        let mut history = self.history(events, coverage)?;
        // If a user has continued the episodes, later returns that lack the child say nothing about the child either.
        let seen = history.episodes.iter().filter_map(|it| it.source.years.last().copied()).max();
        if let Some(seen) = seen
            && history.episodes.last().is_some_and(|it| it.source.years.is_empty())
        {
            let Coverage { episodes, reviews, adoption_decisions, .. } = &mut history.coverage;
            for years in [episodes, reviews, adoption_decisions] {
                years.retain(|year| *year <= seen);
            }
        }
        Ok(history)
    }

    /// The history of the source whose episodes reach furthest, and the last day of its data if it is an import.
    ///
    /// # Errors
    /// [`ServiceError::Internal`] if a record does not match the format of its kind.
    pub fn care_history(&self) -> Result<(CareHistory, Option<NaiveDate>), ServiceError> {
        let imported = self.imported();
        let returned = self.returned_history(&self.overtaken(imported), imported)?;
        match self.furthest(&returned) {
            (Some(by), known_to) => {
                Ok((self.history(self.events_from(by), Coverage::default())?, known_to))
            }
            (None, known_to) => Ok((returned, known_to)),
        }
    }

    /// The separate source whose episodes are more recent than the history `returned`, if there is one. Also returns
    /// the last day of the data of whichever is most recent.
    fn furthest(&self, returned: &CareHistory) -> (Option<FactSource>, Option<NaiveDate>) {
        let coverage = &returned.coverage;
        let known_to = coverage.last_run(&coverage.episodes, NaiveDate::MAX).map(|run| run.to);
        let last_start = returned.episodes.last().map(|episode| episode.started_on);
        let apart = self.events.iter().filter(|event| event.kind == EPISODE && is_separate(event));
        match apart.filter_map(|it| Some((it.known_on()?, FactSource::of(&it.source)))).max() {
            Some((on, by))
                if last_start
                    .is_none_or(|last| last <= on && known_to.is_some_and(|to| to < on)) =>
            {
                (Some(by), Some(on))
            }
            _ => (None, known_to),
        }
    }

    /// The source to which the joint history is attributed: the statutory return if it has the child and no system
    /// syncs the history, otherwise the API.
    fn kept_by(&self, imported: &Imported) -> FactSource {
        let is_returned = self.events_from(FactSource::Ssda903).any(|it| it.withdrawn_on.is_none());
        let is_synced = synced_from(&self.events, imported).is_some();
        if is_returned && !is_synced { FactSource::Ssda903 } else { FactSource::Api }
    }

    fn history<'a>(
        &self,
        events: impl Iterator<Item = &'a CareEvent>,
        coverage: Coverage,
    ) -> Result<CareHistory, ServiceError> {
        let (history, unreadable) = history(self.case.date_of_birth, events, coverage);
        if unreadable > 0 {
            return Err(
                StoreError::Corrupt("a care event does not have the shape of its kind").into()
            );
        }
        Ok(history)
    }

    /// The histories and facts of each source as of a day.
    ///
    /// A mistake that a user corrected in one source is removed from the others. Listed facts are left out if their
    /// time in care or placement has ended in `timeline`.
    pub(super) fn sources(
        &self,
        as_of: NaiveDate,
        timeline: &Timeline,
    ) -> Result<Sources, ServiceError> {
        let mut sources = self.histories(as_of, timeline)?;
        let events = self.events.iter().chain(&self.withdrawn);
        if events.clone().any(|event| event.uncorrected().is_some()) {
            let given = |event: &CareEvent| event.uncorrected().unwrap_or_else(|| event.clone());
            let before = Self { events: events.map(given).collect(), ..self.clone() };
            let Sources { accounts: mut wrong, states, .. } = before.histories(as_of, timeline)?;
            self.with_corrections(&mut sources.states, &states, as_of);
            wrong.retain(|it| !sources.accounts.contains(it));
            wrong.iter().for_each(|wrong| corrected::overrule(&mut sources.accounts, wrong));
        }
        Ok(sources)
    }

    fn histories(&self, as_of: NaiveDate, timeline: &Timeline) -> Result<Sources, ServiceError> {
        let imported = self.imported();
        let overtaken = self.overtaken(imported);
        let is_synced = synced_from(&self.events, imported).is_some();
        let (mut furthest, mut others) = (self.returned(as_of, &overtaken, imported)?, Vec::new());
        let (further, mut episodes_to) = self.furthest(&furthest);
        if !overtaken.is_empty() {
            others.push(self.history(overtaken.into_iter(), Coverage::default())?);
            episodes_to = episodes_to.or(self.synced_on());
        }
        let stopped = others
            .first()
            .zip(self.synced_on())
            .map(|(it, on)| SourceState::of_history(it, as_of, on));
        let returned = care_facts(&furthest, as_of);
        let known_on = known_to(&returned).unwrap_or(as_of);
        let mut accounts = Account::of_history(self.kept_by(imported), &returned, known_on);
        let mut states = vec![self.state_of(&furthest, imported, as_of, known_on)];
        let last = furthest.episodes.last().filter(|_| !is_synced);
        let ended = last.and_then(|it| Some((it.started_on, it.ended_on?)));
        for by in SEPARATE_SOURCES {
            let events = self.events_from(by);
            // A newer table of reviews does not show where the child is.
            let episodes = events.clone().filter(|event| event.kind == EPISODE);
            let known_on = last_known_on(episodes).or_else(|| last_known_on(events.clone()));
            if let Some(known_on) = known_on {
                let coverage = self.coverage_of(by, known_on, as_of);
                // If users have recorded reviews but no episodes, those reviews are added to the history of the SSD
                // extract.
                let is_only =
                    by == FactSource::Ssd && returned.get(fact::BECAME_LOOKED_AFTER_ON).is_none();
                let recorded =
                    self.events.iter().filter(|it| is_only && is_other_review(it, events.clone()));
                let mut history = self.history(events.clone().chain(recorded), coverage)?;
                let facts = care_facts(&history, as_of);
                let known_on = known_to(&facts).unwrap_or(known_on);
                states.push(self.state_of(&history, imported, as_of, known_on));
                if further == Some(by) {
                    std::mem::swap(&mut history, &mut furthest);
                }
                others.push(history);
                let mut sourced = Account::of_history(by, &facts, known_on);
                let drawn_on = last_known_on(events.filter(|event| event.kind == REVIEW));
                if let Some(drawn_on) = self.complete_to(by, Table::Reviews).or(drawn_on) {
                    sourced.iter_mut().for_each(|it| it.knows_reviews_to(drawn_on));
                }
                accounts.extend(sourced);
            }
            accounts.extend(self.listed_by(by, as_of, timeline));
            states.extend(self.states_listed_by(by, as_of));
        }
        // Files replace a sync that has stopped. But if the sync has a time in care that began after the files' end of
        // care, its state is kept, so that the contradiction is reported.
        let left_on = states.iter().filter_map(|it| it.state.left_on()).max();
        states.extend(stopped.filter(|it| left_on.is_some() && left_on < it.since));
        if let Some((started_on, ended_on)) = ended {
            drop_outdated_api_facts(&mut accounts, started_on, ended_on);
        }
        Ok(Sources { accounts, furthest, episodes_to, others, states, is_synced })
    }

    pub(super) fn earlier_spans(&self) -> Vec<EarlierSpan> {
        let mut listed = self.listed.iter().flat_map(|list| &list.facts);
        listed.find_map(SourceFact::earlier_spans).unwrap_or_default()
    }

    pub(super) fn has_outdated_lists(&self, timeline: &Timeline) -> bool {
        self.listed.iter().flat_map(|list| &list.facts).any(|fact| is_outdated(fact, timeline))
    }

    /// The facts from the lists of one source; the later list takes precedence.
    fn listed_by(&self, by: FactSource, as_of: NaiveDate, timeline: &Timeline) -> Option<Account> {
        let lists = self.listed.iter().filter(|list| list.source == by);
        let mut facts = BTreeMap::new();
        for list in lists.sorted_by_key(|list| list.known_on) {
            let holds =
                list.facts.iter().filter(|fact| !fact.is_history() && !is_outdated(fact, timeline));
            for fact in holds.filter(|fact| fact.holds_from.is_none_or(|day| day <= as_of)) {
                let sourced = SourcedValue {
                    value: (&fact.value).into(),
                    known_on: fact.known_on.unwrap_or(list.known_on),
                    may_be_earlier: fact.may_be_earlier,
                };
                facts.insert(FactKey::new(&fact.name), sourced);
            }
        }
        // Imports and users decide on the date of birth of the case.
        if let Some(born) = self.case.date_of_birth {
            facts.retain(|name, sourced| {
                name != fact::DATE_OF_BIRTH || sourced.value.day() == Some(born)
            });
        }
        (!facts.is_empty()).then_some(Account { by, facts })
    }

    /// Time at which a source last added or changed a record about the child.
    pub fn brought_at(&self, by: FactSource) -> DateTime<Utc> {
        let lists = self.listed.iter().filter(|list| list.source == by);
        let moments = lists.map(|list| list.recorded_at);
        let moments = moments.chain(self.events_from(by).map(|event| event.updated_at));
        let records = self.stated.iter().filter(|record| record.source() == by);
        let moments = moments.chain(records.map(PanelOrFormRecord::recorded_at));
        moments.max().unwrap_or(self.case.updated_at)
    }
}

/// Keeps only the facts about the child as a person in the API's account, if an import has a time in care that began
/// after the API's last episode. That episode lasted from `started_on` to `ended_on`.
fn drop_outdated_api_facts(accounts: &mut [Account], started_on: NaiveDate, ended_on: NaiveDate) {
    let imported = accounts.iter().filter(|it| it.by.is_import());
    let mut starts =
        imported.filter_map(|it| it.facts.get(fact::BECAME_LOOKED_AFTER_ON)?.value.day());
    if starts.any(|on| on >= ended_on && on > started_on) {
        let shared = Vocabulary::shared();
        for own in accounts.iter_mut().filter(|it| it.by == FactSource::Api) {
            own.facts.retain(|name, _| shared.scope(Scoped::Facts, name) == Some(Scope::Child));
        }
    }
}

/// Whether a listed fact belongs to an earlier time in care, or to an adoptive placement that has ended.
fn is_outdated(listed: &SourceFact, timeline: &Timeline) -> bool {
    let on =
        listed.holds_from.filter(|_| !matches!(listed.value, Value::Null | Value::Bool(false)));
    let [care, _, placement, _] = GROUPS;
    on.is_some_and(|on| match Vocabulary::shared().scope(Scoped::Facts, &listed.name) {
        Some(Scope::Child) => false,
        Some(scope @ Scope::AdoptivePlacement) => !timeline.counts(scope, on),
        // Facts on the state of care and the placement are kept: the latest source decides them.
        _ if care.iter().chain(placement).any(|it| *it == listed.name) => false,
        _ => timeline.is_before_latest_care(on),
    })
}

/// The last day of the data behind the facts of a history.
fn known_to(facts: &CareFacts) -> Option<NaiveDate> {
    facts.get(fact::RECORDS_KNOWN_TO)?.value.day()
}

/// Whether a user recorded this review, and an extract has none within a week of it.
fn is_other_review<'a>(
    event: &CareEvent,
    mut extract: impl Iterator<Item = &'a CareEvent>,
) -> bool {
    let is_same = |other: &CareEvent| is_near(other, REVIEW, event.started_on, &event.details);
    event.kind == REVIEW
        && FactSource::of(&event.source) == FactSource::Api
        && !extract.any(is_same)
}

/// Whether an event belongs to a source whose records form a separate history.
fn is_separate(event: &CareEvent) -> bool {
    !matches!(FactSource::of(&event.source), FactSource::Api | FactSource::Ssda903)
}

/// The date of the latest extract that contained one of these events.
fn last_known_on<'a>(events: impl Iterator<Item = &'a CareEvent>) -> Option<NaiveDate> {
    events.filter_map(CareEvent::known_on).max()
}
