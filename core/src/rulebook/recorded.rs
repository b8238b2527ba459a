//! The key `recorded` of a rulebook: which of a child's records gives which fact, and completes which task.
//!
//! A fact that is sent with a decision counts for the child only if it is listed here. Otherwise the date of one deferral would
//! also apply to the next.

mod check;
mod hearings;

use std::collections::BTreeMap;

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

pub(super) use check::check;
pub use hearings::Hearings;

use super::Policy;
use crate::care::{About, CareValue, FactKey, SourcedValue, Timeline};
use crate::code::{Code, FactName};
use crate::contract::fact;
use crate::contract::hearings::{HearingFact, is_agreement, is_hearing};
use crate::contract::record::{DATE, DROPPED, Record, RecordKind, day};
use crate::facts::{Dictionary, FactType};
use crate::scope::{Scope, Scoped};

/// Some of a child's records, and the fact that they give or the follow-ups that they complete.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Recorded {
    /// The fact that the records give. Several entries for one fact are read as one list of records.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fact: Option<FactName>,
    /// Codes of the follow-ups that such a record completes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub completes: Vec<Code>,
    /// The paper that such a record counts as, for a booking that requires it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paper: Option<Code>,
    /// The kind of record.
    pub from: RecordKind,
    /// Members that a record must have: a value, a list of values to choose from, or null for none.
    #[serde(default, rename = "where", skip_serializing_if = "BTreeMap::is_empty")]
    pub only: BTreeMap<FactName, Value>,
    /// Members in the same form, of which a record must have none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub unless: BTreeMap<FactName, Value>,
    /// A date among the child's facts: earlier records do not count. Those of a span that has ended never do, so a time in care
    /// or a placement needs only a scope.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<FactName>,
    /// The member that dates a record for `since`, `first`, `last` and `completes`, such as the day of a meeting on its form. A record
    /// does not count without that day, or before it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dated_by: Option<FactName>,
    /// How the records become one value.
    #[serde(default)]
    pub take: Take,
    /// The member that has the value, such as `date`. Default: the one with the name of the fact.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member: Option<FactName>,
    /// For a value with members of its own: the member of the record that gives each.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub members: BTreeMap<FactName, FactName>,
    /// A fixed value that each record gives.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value: Option<Value>,
    /// Whether the fact is known to be none if no record gives it. Otherwise it is unknown.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub or_none: bool,
}

/// How records become one value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Take {
    /// The value of the latest record that has one.
    #[default]
    Last,
    /// The value of the earliest record that has one.
    First,
    /// A list of all values, oldest first. Values that are lists are joined.
    All,
    /// Whether there is a record.
    Any,
    /// The number of records.
    Count,
}

impl Recorded {
    /// Whether this entry selects a record, as of a day. `since` is not applied.
    pub fn selects(&self, record: &Record, dictionary: &Dictionary, as_of: NaiveDate) -> bool {
        let has = |(name, wanted): (&FactName, &Value)| {
            let found = record.find(name.as_str(), dictionary, as_of).unwrap_or_default();
            let wanted = each(wanted);
            // A member that is not set counts as `false`.
            let is_no = found.is_null() && wanted.contains(&Value::Bool(false));
            is_no || each(&found).iter().any(|value| wanted.contains(value))
        };
        record.kind == self.from
            && record.date <= as_of
            && (!record.is_dropped() || self.only.contains_key(DROPPED))
            && self.only.iter().all(has)
            && !self.unless.iter().any(has)
    }

    /// The date and the value that a record gives, if this entry selects it. `since` is not applied.
    pub fn read(
        &self,
        record: &Record,
        dictionary: &Dictionary,
        as_of: NaiveDate,
    ) -> Option<(NaiveDate, Value)> {
        if !self.selects(record, dictionary, as_of) {
            return None;
        }
        let date = match &self.dated_by {
            Some(member) => day(&record.get(member.as_str(), dictionary, as_of)?)?,
            None => record.date,
        };
        (date <= as_of).then_some(date).zip(self.value_of(record, dictionary, as_of))
    }

    /// Whether the entry's value is the day of a form's last change. That day does not show which plan or placement the form
    /// belongs to.
    pub fn gives_last_change(&self) -> bool {
        self.from == RecordKind::Form && self.member.as_ref().is_some_and(|it| it == DATE)
    }

    /// Whether the entry's fact ends when the record's own scope ends. It does not if the entry asks for the whole time in care,
    /// or for the records of any request.
    fn follows_record(&self) -> bool {
        let is_named = [fact::REQUEST_TYPE, "code", fact::DOCUMENT]
            .iter()
            .any(|it| self.only.contains_key(*it));
        // The short format sets `since` on every hearing, also in rulebooks that are already built. A match must still end when
        // the child leaves its carers.
        let is_hearing = self.fact.as_ref().is_some_and(|name| is_hearing(name.as_str()));
        (is_named || self.from == RecordKind::Form)
            && (is_hearing
                || self.since.as_ref().is_none_or(|it| it != fact::BECAME_LOOKED_AFTER_ON))
    }

    fn value_of(
        &self,
        record: &Record,
        dictionary: &Dictionary,
        as_of: NaiveDate,
    ) -> Option<Value> {
        let get = |name: &FactName| record.get(name.as_str(), dictionary, as_of);
        if matches!(self.take, Take::Any | Take::Count) {
            return Some(Value::Bool(true));
        }
        if self.members.is_empty() {
            let member = self.member.as_ref().or(self.fact.as_ref());
            let value = self.value.clone().or_else(|| get(member?))?;
            // A timescale can be a day or free text, and free text gives no date.
            let needs_day = member.is_some_and(|it| it == "timescale")
                && (self.fact.as_ref().and_then(|it| dictionary.get(it.as_str())))
                    .is_some_and(|it| it.kind == FactType::Date);
            return (!needs_day || day(&value).is_some()).then_some(value);
        }
        let members = self.members.iter();
        let members: Map<String, Value> =
            members.filter_map(|(own, member)| Some((own.camel(), get(member)?))).collect();
        (!members.is_empty()).then_some(Value::Object(members))
    }

    /// The value if there is no record.
    fn without_records(&self) -> Option<Value> {
        match self.take {
            Take::Last | Take::First => self.or_none.then_some(Value::Null),
            Take::All => Some(json!([])),
            Take::Any => Some(json!(false)),
            Take::Count => Some(json!(0)),
        }
    }
}

impl Policy {
    /// The paper that a record counts as: the one that `recorded` names, or for a form the paper with its code.
    pub fn paper_of(&self, record: &Record, as_of: NaiveDate) -> Option<Code> {
        let dictionary = self.dictionary();
        let mut entries = self.rulebook.recorded.iter().filter(|entry| entry.paper.is_some());
        if let Some(entry) = entries.find(|entry| entry.selects(record, dictionary, as_of)) {
            return entry.paper.clone();
        }
        let form = record.members.get("form").filter(|_| record.kind == RecordKind::Form)?;
        let is_paper = |code: &Code| dictionary.vocabulary().entry("documents", code).is_some();
        Code::new(form.as_str()?).ok().filter(is_paper)
    }
}

/// The facts that a rulebook derives from the records of a child's current spans, by name in snake case.
///
/// `known` returns what other sources say about a fact. The absence of records gives a value only if they say nothing.
pub fn current_facts<'a, 'k>(
    records: impl Iterator<Item = &'a Record> + Clone,
    dictionary: &Dictionary,
    timeline: &Timeline,
    as_of: NaiveDate,
    known: impl Fn(&FactName) -> Option<&'k CareValue>,
) -> BTreeMap<FactKey, SourcedValue> {
    let mut facts: BTreeMap<FactKey, SourcedValue> = BTreeMap::new();
    let records: Vec<&Record> = records.collect();
    let hearings = Hearings::new(&records, dictionary, timeline, as_of);
    for (first, entries) in dictionary.recorded_by_fact() {
        let Some(name) = first.fact.as_ref().filter(|name| !facts.contains_key(name.as_str()))
        else {
            continue;
        };
        if let Some(hearing_fact) = HearingFact::of(name.as_str()) {
            // A hearing says which plan it was about, so it counts even if that plan has no date.
            let of_plan = || timeline.plan().map(|it| it.started_on);
            let start = first.since.as_ref().and_then(|since| match known(since) {
                None if *since == fact::OPTION_CHOSEN_ON => of_plan(),
                known => known?.day(),
            });
            let sourced = |value: Value| SourcedValue {
                value: (&value).into(),
                known_on: as_of,
                may_be_earlier: false,
            };
            facts.extend(
                hearings
                    .value(hearing_fact, entries, start)
                    .map(|it| (name.as_str().into(), sourced(it))),
            );
            continue;
        }
        let mut all: Vec<(NaiveDate, Value, (Scope, NaiveDate, About<'_>))> = Vec::new();
        for entry in entries.filter(|entry| records.iter().any(|it| it.kind == entry.from)) {
            let since = entry.since.as_ref().and_then(|start| {
                let derived = facts.get(start.as_str()).map(|sourced| &sourced.value);
                derived.or_else(|| known(start))?.day()
            });
            all.extend(records.iter().filter_map(|record| {
                let (date, value) = entry.read(record, dictionary, as_of)?;
                let (scope, own) =
                    record.scope_and_day_of(name.as_str(), &value, dictionary, as_of);
                let is_stated = dictionary.scope(Scoped::Facts, name.as_str()).is_some();
                let scope = if is_stated || entry.follows_record() {
                    scope
                } else {
                    scope.min(Scope::TimeInCare)
                };
                let on = match entry.dated_by {
                    Some(_) => date,
                    None if entry.gives_last_change() => record.day_in_timeline(dictionary, as_of),
                    None => own,
                };
                let is_taken_back = is_agreement(name.as_str())
                    && entry.only.contains_key("favourable")
                    && hearings.taken_back_on(record).is_some();
                (Some(date) >= since && !is_taken_back)
                    .then(|| (date, value, (scope, on, About::of(record))))
            }));
        }
        let counts = |(scope, on, about): (Scope, NaiveDate, About<'_>)| {
            let mut others = all.iter().map(|(.., (_, other, _))| *other);
            timeline.ended_on(scope, on, about).is_none()
                || (about != About::PresentCarers
                    && others.any(|first| timeline.is_for_next_placement(scope, first, on)))
        };
        let current = all.iter().filter(|(.., place)| counts(*place));
        let mut found: Vec<(NaiveDate, Value)> =
            current.map(|(date, value, _)| (*date, value.clone())).collect();
        found.sort_by_key(|(date, _)| *date);
        let sourced = match found.last() {
            Some((last, _)) => Some((*last, combined(first.take, &found))),
            None => first.without_records().filter(|_| known(name).is_none()).map(|it| (as_of, it)),
        };
        if let Some((known_on, value)) = sourced {
            facts.insert(
                name.as_str().into(),
                SourcedValue { value: (&value).into(), known_on, may_be_earlier: false },
            );
        }
    }
    facts
}

fn combined(take: Take, found: &[(NaiveDate, Value)]) -> Value {
    let mut values = found.iter().map(|(_, value)| value);
    match take {
        Take::Last => values.next_back().cloned().unwrap_or_default(),
        Take::First => values.next().cloned().unwrap_or_default(),
        Take::All => values.flat_map(each).cloned().collect(),
        Take::Any => json!(true),
        Take::Count => json!(found.len()),
    }
}

/// The items of a list, or a single value.
pub(super) fn each(value: &Value) -> &[Value] {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice)
}
