//! Reads facts from JSON with the dictionary; every error is reported with its pointer.

pub(super) mod day;
mod older;
pub(super) mod period;
mod place;
mod shorthand;
mod typed;

use std::cell::Cell;
use std::collections::BTreeMap;

use serde_json::{Map, Value};

use self::day::{date, day_of_moment, month, month_end, time};
use self::place::{JsonPosition, Members};
use super::closest::closest;
use super::older::translate;
use super::{Dictionary, FactError, FactType, FactValue, Facts, OlderForms};
use crate::calendar::london;
use crate::code::{Code, FactName};

const MAX_TEXT_CHARACTERS: usize = 4_000;
const MAX_LIST_ENTRIES: usize = 1_000;
const UNKNOWN: &str = "unknown_fact";
const A_MONTH: &str = "a month such as 2025-03";

/// Maximum number of suggestions for the unknown names of one question, because each name is compared with the whole
/// dictionary.
const MAX_SUGGESTIONS: u8 = 10;

pub(super) fn facts(
    members: &Map<String, Value>,
    dictionary: &Dictionary,
) -> Result<Facts, Vec<FactError>> {
    let read = read(members, dictionary, 0, false);
    match &read {
        // Suggestions are only computed if there are errors to report.
        Err(errors) if errors.iter().any(|error| error.code == UNKNOWN) => {
            self::read(members, dictionary, MAX_SUGGESTIONS, false)
        }
        _ => read,
    }
}

pub(super) fn stored(
    members: &Map<String, Value>,
    dictionary: &Dictionary,
) -> Result<Facts, Vec<FactError>> {
    read(members, dictionary, 0, true)
}

fn read(
    members: &Map<String, Value>,
    dictionary: &Dictionary,
    suggestions: u8,
    is_stored: bool,
) -> Result<Facts, Vec<FactError>> {
    let suggestions = Cell::new(suggestions);
    let mut reader =
        FactReader { dictionary, forms: None, suggestions: &suggestions, errors: Vec::new() };
    let mut facts = Facts::with_capacity(members.len());
    let mut set_by_records = Vec::new();
    for (wire, value) in members {
        let at = JsonPosition::Fact(wire);
        match dictionary.with_forms(wire) {
            None => reader.unknown(&at, "this fact is not in the council's dictionary", || {
                dictionary.closest(wire)
            }),
            Some((name, ..)) if dictionary.derived_from(name.as_str()).is_some() => {
                let from = dictionary.derived_from(name.as_str()).into_iter().flatten();
                let from = from.map(FactName::camel).collect::<Vec<_>>().join(", ");
                let message = format!("the rules work this fact out; send these instead: {from}");
                reader.refuse(&at, "derived_fact", message);
            }
            Some((_, fact, _)) if value.is_object() && fact.kind.tells().is_some() => {
                set_by_records.extend(reader.facts_set_by(&at, value, &fact.kind));
            }
            Some((name, fact, forms)) => {
                let before = reader.errors.len();
                let mut found = reader.fact(&at, value, &fact.kind, forms);
                if is_stored
                    && reader.errors.len() > before
                    && let Some(shared) =
                        reader.attempt().one_of(&at, value, dictionary.fallbacks(name))
                {
                    reader.errors.truncate(before);
                    found = Some(translate(shared, &fact.kind));
                }
                if let Some(value) = found {
                    facts.insert(name.clone(), value);
                }
            }
        }
    }
    for (name, value) in set_by_records {
        if facts.is_absent(name.as_str()) {
            facts.insert(name, value);
        }
    }
    if reader.errors.is_empty() { Ok(facts) } else { Err(reader.errors) }
}

struct FactReader<'a> {
    dictionary: &'a Dictionary,
    /// The older forms of the fact that is being read.
    forms: Option<&'a OlderForms>,
    /// How many suggestions are left.
    suggestions: &'a Cell<u8>,
    errors: Vec<FactError>,
}

impl<'a> FactReader<'a> {
    /// A reader for trying another form of a value. It shares the question, but collects its own errors.
    fn attempt(&self) -> Self {
        Self { errors: Vec::new(), ..*self }
    }

    /// Reports an unknown name, with the closest known one.
    fn unknown<'b>(
        &mut self,
        at: &JsonPosition<'_>,
        message: &str,
        closest: impl FnOnce() -> Option<&'b FactName>,
    ) {
        let left = self.suggestions.get().checked_sub(1);
        let closest = left.and_then(|left| {
            self.suggestions.set(left);
            closest()
        });
        let message = match closest {
            Some(name) => format!("{message}; the closest one is {}", name.camel()),
            None => message.to_owned(),
        };
        self.refuse(at, UNKNOWN, message);
    }

    fn refuse(&mut self, at: &JsonPosition<'_>, code: &'static str, message: impl Into<String>) {
        self.errors.push(FactError { pointer: at.pointer(), code, message: message.into() });
    }

    fn wrong(&mut self, at: &JsonPosition<'_>, expected: &str) -> Option<FactValue> {
        self.refuse(at, "wrong_type", format!("expected {expected}"));
        None
    }

    fn value(
        &mut self,
        at: &JsonPosition<'_>,
        value: &Value,
        kind: &FactType,
    ) -> Option<FactValue> {
        if value.is_null() {
            return Some(FactValue::None);
        }
        let text = value.as_str();
        let mut check = |found: Option<FactValue>, what| found.or_else(|| self.wrong(at, what));
        match kind {
            FactType::Date => check(date(value).map(FactValue::Date), "a date such as 2025-03-31"),
            FactType::DateTime => check(
                text.and_then(london::parse).map(FactValue::DateTime),
                "a date and time with zone such as 2025-03-31T13:00:00+01:00",
            ),
            FactType::Time => {
                check(text.and_then(time).map(FactValue::Time), "a time of day such as 13:45")
            }
            FactType::Month => check(text.and_then(month).map(FactValue::Date), A_MONTH),
            FactType::MonthEnd => check(text.and_then(month_end).map(FactValue::Date), A_MONTH),
            FactType::Boolean => check(value.as_bool().map(FactValue::Boolean), "true or false"),
            FactType::Integer => check(value.as_i64().map(FactValue::Integer), "a whole number"),
            FactType::Text => match text {
                Some(text) => self.text(at, text),
                None => self.wrong(at, "text"),
            },
            FactType::Answer => self.answer(at, value),
            FactType::Code(list) => self.code(at, value, list.as_ref()).map(FactValue::Code),
            FactType::List(of) => {
                self.list(at, value, |reader, at, item| reader.value(at, item, of))
            }
            FactType::Record(members) => {
                let members = Members { named: members, key: None };
                self.record(at, value, members).map(FactValue::Record)
            }
            FactType::Tells(_) => self.wrong(at, "an object"),
            FactType::OneOf(kinds) => self.one_of(at, value, kinds),
            FactType::Dated { key, members } => {
                self.keyed(at, value, key, &FactType::Date, members)
            }
            FactType::Keyed { key, kind, members } => self.keyed(at, value, key, kind, members),
            FactType::Entries { key, list, members } if value.is_object() => {
                self.entries_by_code(at, value, key, list.as_ref(), members)
            }
            FactType::Entries { key, list, members } => self.list(at, value, |reader, at, item| {
                reader.entry(at, item, key, list.as_ref(), members)
            }),
        }
    }

    /// The value in the first form that fits. If none fits, the errors of the form with the deepest error are reported,
    /// so that a wrong member of a record is named and not the whole record.
    fn one_of(
        &mut self,
        at: &JsonPosition<'_>,
        value: &Value,
        kinds: &[FactType],
    ) -> Option<FactValue> {
        let mut closest: Option<Vec<FactError>> = None;
        // An object is first tried as a record, and only then as entries given by their codes.
        let by_code =
            |kind: &&FactType| value.is_object() && matches!(kind, FactType::Entries { .. });
        let described = kinds.iter().filter(|kind| !by_code(kind));
        for kind in described.chain(kinds.iter().filter(by_code)) {
            let mut attempt = self.attempt();
            if let Some(found) = attempt.value(at, value, kind)
                && attempt.errors.is_empty()
            {
                return Some(found);
            }
            attempt.or_closer(&mut closest);
        }
        self.errors.extend(closest.unwrap_or_default());
        None
    }

    /// Keeps the errors of this attempt if they are deeper than those of the closest one so far.
    fn or_closer(self, closest: &mut Option<Vec<FactError>>) {
        let depth = |errors: &[FactError]| errors.iter().map(|error| error.pointer.len()).max();
        if closest.as_ref().is_none_or(|known| depth(&self.errors) > depth(known)) {
            *closest = Some(self.errors);
        }
    }

    fn text(&mut self, at: &JsonPosition<'_>, text: &str) -> Option<FactValue> {
        if text.chars().count() > MAX_TEXT_CHARACTERS {
            self.refuse(at, "too_long", format!("at most {MAX_TEXT_CHARACTERS} characters"));
            return None;
        }
        Some(FactValue::Text(text.to_owned()))
    }

    fn answer(&mut self, at: &JsonPosition<'_>, value: &Value) -> Option<FactValue> {
        if let Some(day) = date(value) {
            return Some(FactValue::Date(day));
        }
        if let Some(moment) = value.as_str().and_then(london::parse) {
            return Some(FactValue::DateTime(moment));
        }
        match value {
            Value::Bool(answer) => Some(FactValue::Boolean(*answer)),
            Value::String(text) => match text.parse() {
                Ok(code) => Some(FactValue::Code(code)),
                Err(_) => self.text(at, text),
            },
            Value::Array(_) => self.list(at, value, Self::answer),
            Value::Number(_) => self.value(at, value, &FactType::Integer),
            _ => self.wrong(at, "true or false, a date, a whole number or text"),
        }
    }

    fn code(&mut self, at: &JsonPosition<'_>, value: &Value, list: Option<&Code>) -> Option<Code> {
        let Some(code) = value.as_str().and_then(|text| text.parse::<Code>().ok()) else {
            self.wrong(at, "a code in snake case");
            return None;
        };
        if let Some(list) = list.filter(|_| !self.dictionary.has_code(list, &code)) {
            self.refuse(at, "unknown_code", format!("not a code of the list {list}"));
            return None;
        }
        Some(code)
    }

    fn list(
        &mut self,
        at: &JsonPosition<'_>,
        value: &Value,
        mut item: impl FnMut(&mut Self, &JsonPosition<'_>, &Value) -> Option<FactValue>,
    ) -> Option<FactValue> {
        let Some(values) = value.as_array() else {
            return self.wrong(at, "a list");
        };
        if values.len() > MAX_LIST_ENTRIES {
            self.refuse(at, "too_long", format!("at most {MAX_LIST_ENTRIES} entries"));
            return None;
        }
        let mut items = Vec::with_capacity(values.len());
        // Every entry is checked, so that all errors are reported.
        for (index, value) in values.iter().enumerate() {
            items.extend(item(self, &JsonPosition::Entry(at, index), value));
        }
        (items.len() == values.len()).then_some(FactValue::List(items))
    }

    /// A list of values, each alone or in a record under its key.
    fn keyed(
        &mut self,
        at: &JsonPosition<'_>,
        value: &Value,
        key: &FactName,
        kind: &FactType,
        members: &BTreeMap<FactName, FactType>,
    ) -> Option<FactValue> {
        self.list(at, value, |reader, at, item| {
            if item.is_object() {
                let members = Members { named: members, key: Some((key, kind)) };
                return reader.record(at, item, members).map(FactValue::Record);
            }
            let item = reader.value(at, item, kind)?;
            Some(FactValue::Record([(key.clone(), item)].into()))
        })
    }

    fn entry(
        &mut self,
        at: &JsonPosition<'_>,
        value: &Value,
        key: &FactName,
        list: Option<&Code>,
        members: &BTreeMap<FactName, FactType>,
    ) -> Option<FactValue> {
        if value.is_string() {
            let code = self.code(at, value, list)?;
            return Some(FactValue::Record([(key.clone(), FactValue::Code(code))].into()));
        }
        let kind = FactType::Code(list.cloned());
        let members = Members { named: members, key: Some((key, &kind)) };
        let record = self.record(at, value, members)?;
        if !record.contains_key(key) {
            self.refuse(at, "wrong_type", format!("the field {} is missing", key.camel()));
            return None;
        }
        Some(FactValue::Record(record))
    }

    fn record(
        &mut self,
        at: &JsonPosition<'_>,
        value: &Value,
        members: Members<'_>,
    ) -> Option<BTreeMap<FactName, FactValue>> {
        let Some(object) = value.as_object() else {
            self.wrong(at, "an object");
            return None;
        };
        let before = self.errors.len();
        let mut record = BTreeMap::new();
        let mut by_older_names = Vec::new();
        for (wire, value) in object {
            let at = JsonPosition::Member(at, wire);
            if let Some((name, kind)) = members.get(wire) {
                if let Some(value) = self.member(&at, value, name, kind) {
                    record.insert(name.clone(), value);
                }
            } else if let Some((place, name, kind)) = self.older_member(wire, members) {
                let value =
                    day_of_moment(value, kind).or_else(|| self.member(&at, value, name, kind));
                by_older_names.extend(value.map(|value| (place, name, value)));
            } else {
                self.unknown(&at, "this object has no such field", || {
                    closest(wire, members.names().map(|name| (name, name)))
                });
            }
        }
        by_older_names.sort_by_key(|(place, ..)| *place);
        for (_, name, value) in by_older_names {
            if !record.get(name).is_some_and(FactValue::is_answered) {
                record.insert(name.clone(), value);
            }
        }
        (self.errors.len() == before).then_some(record)
    }
}
