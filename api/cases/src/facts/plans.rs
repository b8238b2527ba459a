//! Collects a child's permanence plans from all kinds of record into one dated list, and derives the plan's facts from it.

use std::collections::BTreeMap;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::care::{
    Account, CareValue, ChosenFact, EarlierSpan, FactKey, FactSource, PlanEntry, PlanSource,
    SettledFacts,
};
use permanence_core::contract::fact;
use permanence_core::contract::record::{Record, RecordKind, day};
use permanence_core::facts::Dictionary;
use permanence_core::option::PermanenceOption;
use permanence_returns::PlanReading;
use serde_json::{Value, json};

use super::record::{CaseFact, FROM_TABLE};
use super::sheet::Sheet;
use super::user_facts::entered_on;
use crate::care_history::kinds::CareEventKind;
use crate::care_history::record::CareEvent;
use crate::care_history::values::{is_no_plan, without_option};
use crate::facts::child::Child;

const IS_ORDER_FOR_CARERS: &str = "plan_is_order_for_carers";

impl Child {
    /// The child's plans from all sources: imported plans first, then the others in the order in which they were
    /// recorded.
    pub(super) fn plan_entries(&self, dictionary: &Dictionary, as_of: NaiveDate) -> Vec<PlanEntry> {
        let mut entries: Vec<(DateTime<Utc>, PlanEntry)> = Vec::new();
        let mut none_until = None;
        for span in self.earlier_spans() {
            match span {
                EarlierSpan::Plan { started_on, ended_on, option } => {
                    let mut entry = PlanEntry::new(
                        PlanSource::Undated,
                        FactSource::AnnexA,
                        started_on,
                        Some(&option),
                    );
                    entry.ended_on = ended_on.succ_opt();
                    entries.push((DateTime::UNIX_EPOCH, entry));
                }
                EarlierSpan::NoPlan { ended_on } if ended_on < as_of => {
                    none_until = none_until.max(Some(ended_on));
                }
                _ => {}
            }
        }
        for list in &self.listed {
            let own = self.entries_of_list(list).into_iter();
            entries.extend(own.map(|mut entry| {
                entry.none_until = none_until;
                (list.recorded_at, entry)
            }));
        }
        entries.extend(self.plan_dated_by_name().map(|entry| (DateTime::UNIX_EPOCH, entry)));
        entries.extend(self.events.iter().filter_map(|it| Some((it.created_at, of_event(it)?))));
        let records = self.stored_records();
        entries.extend(
            records.filter_map(|it| Some((it.at, of_record(&it.record, dictionary, as_of)?))),
        );
        end_at_no_plan(&mut entries, dictionary);
        // An option from an imported table of facts must not replace an option that users recorded.
        let has_own = entries.iter().any(|(_, it)| !it.by.is_import() && it.option.is_some());
        let said = self.said.iter().filter(|it| {
            it.dated_on.is_none_or(|on| on <= as_of) && (it.source != FROM_TABLE || !has_own)
        });
        entries.extend(said.filter_map(|it| Some((it.recorded_at, of_case_fact(it)?))));
        entries.sort_by_key(|(at, entry)| (!entry.by.is_import(), *at));
        entries.into_iter().map(|(_, entry)| entry).collect()
    }
}

/// Removes each care event which says that there is no plan, and ends the earlier plan events on its date.
fn end_at_no_plan(entries: &mut Vec<(DateTime<Utc>, PlanEntry)>, dictionary: &Dictionary) {
    let is_none = |entry: &PlanEntry| {
        let option = entry.option.as_deref().filter(|_| entry.source == PlanSource::Event);
        option.is_some_and(|it| is_no_plan(it, dictionary.vocabulary()))
    };
    let days: Vec<NaiveDate> =
        entries.extract_if(.., |it| is_none(&it.1)).map(|it| it.1.on).collect();
    for (_, entry) in entries.iter_mut().filter(|it| it.1.source == PlanSource::Event) {
        let later = days.iter().copied().filter(|day| *day > entry.on);
        entry.ended_on = later.chain(entry.ended_on).min();
    }
}

fn of_event(event: &CareEvent) -> Option<PlanEntry> {
    let (source, option) = match CareEventKind::parse(&event.kind)? {
        _ if event.withdrawn_on.is_some() => return None,
        CareEventKind::PermanencePlan => {
            (PlanSource::Event, event.details.get(fact::OPTION).and_then(Value::as_str))
        }
        CareEventKind::PlacedForAdoption => {
            (PlanSource::AdoptionDecision, Some(PermanenceOption::ADOPTION.code()))
        }
        _ => return None,
    };
    let mut entry =
        PlanEntry::new(source, FactSource::of(&event.source), event.started_on?, option);
    (entry.ended_on, entry.details) = (event.ended_on, event.details.clone());
    Some(entry)
}

/// A record is a plan if it gives the option or the date of one: as a field of a form, or through the rulebook's `recorded`.
fn of_record(record: &Record, dictionary: &Dictionary, as_of: NaiveDate) -> Option<PlanEntry> {
    let is_form = record.kind == RecordKind::Form;
    let given = |name: &str| {
        let mut fields = record.members.iter().filter(|(_, value)| is_form && !value.is_null());
        let field =
            fields.find(|(wire, _)| dictionary.by_wire_name(wire).is_some_and(|it| *it.0 == name));
        let entries = dictionary.recorded().iter();
        let mut named = entries.filter(|entry| entry.fact.as_ref().is_some_and(|it| it == name));
        let own = record.day_in_timeline(dictionary, as_of);
        field.map(|(_, value)| (own, value.clone())).or_else(|| {
            named.find_map(|entry| {
                let (on, value) = entry.read(record, dictionary, as_of)?;
                let on = if is_form { on.min(own) } else { on };
                Some((on, if entry.gives_last_change() { json!(on) } else { value }))
            })
        })
    };
    let (chosen_on, option) = given(fact::OPTION).filter(|(_, it)| it.is_string()).unzip();
    let on = given(fact::PERMANENCE_PLAN_ON).and_then(|(_, on)| day(&on)).or(chosen_on)?;
    let by = if is_form { FactSource::Form } else { FactSource::Panel };
    Some(PlanEntry::new(PlanSource::Record, by, on, option.as_ref().and_then(Value::as_str)))
}

fn of_case_fact(said: &CaseFact) -> Option<PlanEntry> {
    let (source, on, option) = match said.name.as_str() {
        fact::OPTION => (PlanSource::Undated, entered_on(said), Some(said.value.as_str()?)),
        fact::PERMANENCE_PLAN_ON => (PlanSource::Record, day(&said.value)?, None),
        _ => return None,
    };
    Some(PlanEntry::new(source, FactSource::Api, on, option))
}

impl Sheet<'_> {
    /// The facts about the plan that follow from the timeline and that no import reports itself, each with its source.
    pub(super) fn plan_accounts(&self) -> Vec<Account> {
        let is_shown = |(name, given): &(FactKey, ChosenFact)| match name.as_str() {
            fact::HAS_PERMANENCE_PLAN => false,
            name if fact::OF_TIMELINE.contains(&name) => self.dictionary.wants(name),
            fact::PERMANENCE_PLAN_UPDATED_ON if given.by == FactSource::Ssd => true,
            name => !given.by.is_import() && !self.is_set_by_user(name, &given.sourced.value),
        };
        let facts = self.plan_facts().into_iter().filter(is_shown);
        facts
            .map(|(name, it)| Account { by: it.by, facts: BTreeMap::from([(name, it.sourced)]) })
            .collect()
    }

    /// Chooses the values of the facts about the plan. The latest plan entry decides, whatever its source. If only
    /// imported lists have the plan, the latest list decides.
    pub(super) fn choose_plan(&mut self) {
        let mut entries = self.timeline.plans().iter().flat_map(|plan| &plan.entries);
        let has_own = entries.any(|entry| !entry.by.is_import());
        let has_extract_date = self.timeline.plan().is_some() && self.child.has_dated_ssd_plan();
        let has_days = has_own || has_extract_date;
        let mut facts = self.plan_facts();
        for name in [fact::OPTION, fact::PERMANENCE_PLAN_ON] {
            match facts.remove(name).filter(|_| has_days) {
                Some(given) => drop(self.settled.insert(name.into(), given)),
                None if has_days || self.settled.get(name).is_some_and(|it| !it.by.is_import()) => {
                    self.settled.remove(name);
                }
                None => {}
            }
        }
        let name = fact::HAS_PERMANENCE_PLAN;
        // A rulebook that defines this fact itself may read `true` as "made in time, on an unknown day".
        let is_shared = self.dictionary.get(name) == self.dictionary.vocabulary().facts().get(name);
        match facts.remove(name) {
            // The stored row has the latest plan, which may have begun after the day of the question.
            _ if !has_own && has_extract_date && !self.settled.contains_key(name) => {
                self.conclude_from(FactSource::Ssd, name, true)
            }
            _ if !has_own => {}
            None if self.timeline.plan().is_none() => self.conclude(name, false),
            Some(_) if is_shared || !self.settled.contains_key(fact::PERMANENCE_PLAN_ON) => {
                self.conclude(name, true);
            }
            Some(_) => self.settled.retain(|own, it| own != name || it.sourced.value == true),
            None => {}
        }
    }

    /// The timeline's facts about the plan. A plan without a single option gives `plan_is_order_for_carers` in place
    /// of an option, as it does in an imported list.
    fn plan_facts(&self) -> SettledFacts {
        let mut facts = self.timeline.plan_facts();
        let option = facts.get(fact::OPTION).and_then(|it| it.sourced.value.as_code());
        if let Some(reading) =
            option.and_then(|it| without_option(it, self.dictionary.vocabulary()))
            && let Some(mut given) = facts.remove(fact::OPTION)
        {
            given.sourced.value = (reading == PlanReading::OrderForCarers).into();
            facts.insert(IS_ORDER_FOR_CARERS.into(), given);
        }
        facts
    }

    pub(super) fn is_set_by_user(&self, name: &str, value: &CareValue) -> bool {
        self.child.said.iter().any(|it| it.name == name && self.value_of(it) == Some(value))
    }
}
