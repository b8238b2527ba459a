//! Derives the facts that rules read from a child's records. No other code does this.
//!
//! First the child's timeline is built from the sources. Each record then supplies its values, unless their scope (such as
//! a placement) has ended. Finally one value is chosen for each fact.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_core::care::{
    Account, CareHistory, CareValue, ChosenFact, FactSource, SettledFacts, SourceState,
    SourcedValue, Timeline, settle,
};
use permanence_core::contract::record::{Record, RecordKind};
use permanence_core::facts::Dictionary;
use permanence_core::rulebook::current_facts;
use permanence_core::{FactName, Facts};
use permanence_service::ServiceError;
use serde_json::Map;

use super::complete::Completeness;
use super::of_records;
use super::record::CaseFact;
use crate::facts::child::Child;

/// All that is known about a child as of a day: the timeline, the facts from each source, and the value chosen for
/// each fact.
#[derive(Debug, Clone)]
pub struct Sheet<'a> {
    pub timeline: Timeline,
    pub complete: Completeness,
    /// The facts that each source reports.
    pub accounts: Vec<Account>,
    /// For each fact, the value that was chosen from `accounts`, by name in snake case.
    pub settled: SettledFacts,
    /// The facts that staff set on the case and that still apply. They override `settled`.
    pub said: Vec<&'a CaseFact>,
    /// The value of each fact that staff set on the case, whether it applies or not.
    said_values: Vec<(&'a CaseFact, CareValue)>,
    pub child: &'a Child,
    pub(super) dictionary: &'a Dictionary,
    pub as_of: NaiveDate,
    /// The history of the source whose episodes reach furthest.
    pub(super) history: CareHistory,
    /// Whether each source has the child in care.
    pub(super) states: Vec<SourceState>,
    /// The facts for which a value was left out, because the dictionary does not accept it.
    pub(super) rejected: BTreeSet<FactName>,
}

impl Child {
    /// The facts as of a day. A child who has left care stays as on the last day in care.
    ///
    /// # Errors
    /// [`ServiceError::Internal`] if a record does not match the format of its kind; so do the next three.
    pub fn facts(&self, dictionary: &Dictionary, as_of: NaiveDate) -> Result<Facts, ServiceError> {
        Ok(self.sheet(dictionary, as_of)?.facts())
    }

    /// The sheet as of a day, which has the timeline and the source of each fact as well as the facts.
    pub fn sheet<'a>(
        &'a self,
        dictionary: &'a Dictionary,
        as_of: NaiveDate,
    ) -> Result<Sheet<'a>, ServiceError> {
        Sheet::of_sources(self, dictionary, as_of)?.with_records()
    }

    /// The sheet for findings and tasks. Unlike [`Child::sheet`], it drops the facts of a time in care that has ended,
    /// apart from those that rules read after care.
    pub fn open_work<'a>(
        &'a self,
        dictionary: &'a Dictionary,
        as_of: NaiveDate,
    ) -> Result<Sheet<'a>, ServiceError> {
        let sheet = Sheet::of_sources(self, dictionary, as_of)?;
        if sheet.timeline.times_in_care().last().is_none_or(|time| time.ended_on.is_none()) {
            return sheet.with_records();
        }
        let last =
            dictionary.reads_after_care().then(|| sheet.clone().with_records()).transpose()?;
        let mut open = Sheet { timeline: sheet.timeline.closed(), ..sheet }.with_records()?;
        let Some(mut last) = last else { return Ok(open) };
        last.settled.retain(|name, _| dictionary.is_read_after_care(name));
        last.said.retain(|it| dictionary.is_read_after_care(it.name.as_str()));
        open.settled.extend(last.settled);
        open.said.extend(last.said);
        Ok(open)
    }

    pub fn timeline(
        &self,
        dictionary: &Dictionary,
        as_of: NaiveDate,
    ) -> Result<Timeline, ServiceError> {
        Ok(Sheet::of_sources(self, dictionary, as_of)?.timeline)
    }
}

impl<'a> Sheet<'a> {
    /// The first stage of a sheet: the care histories and lists of all sources, and the timeline.
    pub(super) fn of_sources(
        child: &'a Child,
        dictionary: &'a Dictionary,
        as_of: NaiveDate,
    ) -> Result<Self, ServiceError> {
        let mut sources = child.sources(as_of, &Timeline::default())?;
        let mut settled = settle(&sources.accounts);
        let mut timeline = Timeline::of(&sources.furthest, &sources.others, as_of)
            .with_facts(
                &sources.accounts,
                &child.with_user_state(&settled, as_of),
                &child.earlier_spans(),
                sources.episodes_to,
            )
            .with_plans(child.plan_entries(dictionary, as_of));
        timeline.add_reviews(child.own_reviews());
        if child.has_outdated_lists(&timeline) {
            sources = child.sources(as_of, &timeline)?;
            settled = settle(&sources.accounts);
        }
        Ok(Self {
            complete: child.completeness(&sources, &settled, as_of),
            timeline,
            accounts: sources.accounts,
            settled,
            said: Vec::new(),
            said_values: child.said.iter().map(|it| (it, CareValue::from(&it.value))).collect(),
            child,
            dictionary,
            as_of,
            history: sources.furthest,
            states: sources.states,
            rejected: BTreeSet::new(),
        })
    }

    /// Completes the sheet with the facts from plans, events, forms and panels. Each stage can read the facts of
    /// earlier stages.
    pub(super) fn with_records(mut self) -> Result<Self, ServiceError> {
        let plans = self.plan_accounts();
        let records =
            [of_records::events(&self), of_records::forms(&self), of_records::panel(&self)];
        self.add(plans.into_iter().chain(records).collect())?;
        if self.dictionary.wants_records() {
            self.add(self.on_demand())?;
        }
        if !self.dictionary.recorded().is_empty() {
            let reads_events =
                self.dictionary.recorded().iter().any(|it| it.from == RecordKind::CareEvent);
            let events: Vec<Record> = self
                .child
                .event_records(self.dictionary.vocabulary())
                .take_while(|_| reads_events)
                .collect();
            let records = self.child.stored_records().map(|named| &named.record).chain(&events);
            let known = |name: &FactName| self.value(name.as_str());
            let facts = current_facts(records, self.dictionary, &self.timeline, self.as_of, known);
            self.add(vec![Account { by: FactSource::Panel, facts }])?;
        }
        let child = self.child;
        let earlier = |dictionary: &Dictionary, as_of| child.facts(dictionary, as_of);
        for (name, value) in self.dictionary.needs_before_moves(
            &self.timeline,
            self.as_of,
            || self.facts(),
            earlier,
        )? {
            self.conclude(name.as_str(), &value);
        }
        Ok(self)
    }

    /// Adds accounts, and chooses the value of each fact again. If two accounts come from one record, the one added
    /// later applies.
    fn add(&mut self, mut accounts: Vec<Account>) -> Result<(), ServiceError> {
        for account in &mut accounts {
            account.facts.retain(|name, sourced| self.accepts(name, &sourced.value));
        }
        accounts.retain(|account| !account.facts.is_empty());
        if !accounts.is_empty() {
            self.accounts.splice(..0, accounts);
            self.settled = settle(&self.accounts);
        }
        self.choose_plan();
        self.conclude_from_missing_records();
        self.choose_user_facts()
    }

    /// Whether the dictionary has a fact, and accepts this value. A record stays as it was written if the council's codes change.
    pub(super) fn accepts(&mut self, name: &str, value: &CareValue) -> bool {
        let Some((name, _)) = self.dictionary.by_name(name).filter(|(own, _)| *own == name) else {
            return false;
        };
        let as_json = || Map::from_iter([(name.camel(), value.to_json())]);
        let is_valid = self.dictionary.typed(name.as_str(), value).is_some()
            || Facts::read(&as_json(), self.dictionary).is_ok();
        self.rejected.extend((!is_valid).then(|| name.clone()));
        is_valid
    }

    /// Sets a fact that follows from the council's own records, as known on the day of the sheet.
    pub(super) fn conclude(&mut self, name: &str, value: impl Into<CareValue>) {
        self.conclude_from(FactSource::Api, name, value);
    }

    /// Sets a fact that follows from the records of the source `by`, as known on the day of the sheet.
    pub(super) fn conclude_from(
        &mut self,
        by: FactSource,
        name: &str,
        value: impl Into<CareValue>,
    ) {
        let sourced =
            SourcedValue { value: value.into(), known_on: self.as_of, may_be_earlier: false };
        self.settled.insert(name.into(), ChosenFact { by, sourced });
    }

    /// The value of a fact: the value that staff set, or else the value from the records.
    pub fn value(&self, name: &str) -> Option<&CareValue> {
        let said = self.user_facts_in_force().find(|fact| fact.name == name);
        let said = said.and_then(|fact| self.value_of(fact));
        said.or_else(|| Some(&self.settled.get(name)?.sourced.value))
    }

    /// The day of a fact that is one.
    pub fn day(&self, name: &str) -> Option<NaiveDate> {
        self.value(name)?.day()
    }

    /// The value of one of the child's facts that staff set.
    pub(super) fn value_of(&self, said: &CaseFact) -> Option<&CareValue> {
        self.said_values.iter().find(|(fact, _)| std::ptr::eq(*fact, said)).map(|(_, value)| value)
    }

    pub(super) fn user_facts_in_force(&self) -> impl Iterator<Item = &'a CaseFact> {
        self.said.iter().copied().filter(|fact| fact.dated_on.is_none_or(|day| day <= self.as_of))
    }
}
