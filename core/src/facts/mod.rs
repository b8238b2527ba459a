//! Facts: what is known about a child, an item or a meeting when a question is asked.
//!
//! A fact that is absent is *unknown*; `null` is *known to be none*; `false` is an answer.
//! Names and types come from a [`Dictionary`]. Facts that it does not define are rejected with a JSON pointer, and all
//! errors are reported together.

mod by_name;
mod closest;
pub mod dictionary;
mod entries;
mod older;
mod read;
pub(crate) mod schema;
mod stored;

use std::collections::{BTreeMap, BTreeSet};

use chrono::{NaiveDate, NaiveDateTime, NaiveTime};
use serde_json::Value;

pub use closest::closest_word;
pub use dictionary::{Dictionary, FactDefinition, FactType};
pub use older::OlderForms;

use self::by_name::ByName;
pub(crate) use self::read::day::date as exact_date;
use crate::calendar::london;
use crate::code::{Code, FactName};

/// The value of a fact.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FactValue {
    /// Known to be none.
    None,
    /// A day.
    Date(NaiveDate),
    /// A moment, in local London time.
    DateTime(NaiveDateTime),
    /// A time of day.
    Time(NaiveTime),
    /// Yes or no.
    Boolean(bool),
    /// A whole number.
    Integer(i64),
    /// Free text.
    Text(String),
    /// A code.
    Code(Code),
    /// Several values.
    List(Vec<FactValue>),
    /// Named values.
    Record(BTreeMap<FactName, FactValue>),
}

/// Why a fact was rejected. The error never repeats the value.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{pointer}: {message}")]
pub struct FactError {
    /// JSON pointer below `facts`.
    pub pointer: String,
    /// `unknown_fact`, `wrong_type`, `unknown_code`, `too_long` or `derived_fact`.
    pub code: &'static str,
    /// The rule that was broken.
    pub message: String,
}

/// The facts of one question.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Facts(ByName<FactValue>, ByName<Doubt>);

/// What is uncertain about a derived fact. If there is no range and the value is a day, the true day may be earlier.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Doubt {
    /// The facts that would settle it; none of them is derived.
    pub(crate) missing: BTreeSet<FactName>,
    /// The least and the greatest value of a count, or length of a list.
    pub(crate) range: Option<(i64, i64)>,
}

impl Facts {
    /// No facts, with room for this many.
    pub(crate) fn with_capacity(facts: usize) -> Self {
        Self(ByName::with_capacity(facts), ByName::default())
    }

    /// Reads facts from JSON (names in camel case) and reports all errors.
    pub fn read(
        members: &serde_json::Map<String, Value>,
        dictionary: &Dictionary,
    ) -> Result<Self, Vec<FactError>> {
        read::facts(members, dictionary)
    }

    /// Reads the facts of a question as of a day. The period of the question may not be longer than
    /// [`Period::MAX_DAYS`](crate::calendar::Period::MAX_DAYS), because an answer lists every week or sitting
    /// in it.
    pub fn read_asked(
        members: &serde_json::Map<String, Value>,
        dictionary: &Dictionary,
        as_of: NaiveDate,
    ) -> Result<Self, Vec<FactError>> {
        let facts = Self::read(members, dictionary)?;
        match facts.period_fault(members, dictionary, as_of) {
            Some(fault) => Err(vec![fault]),
            None => Ok(facts),
        }
    }

    /// The error in the period that these facts, read from these members, define as of a day.
    pub fn period_fault(
        &self,
        members: &serde_json::Map<String, Value>,
        dictionary: &Dictionary,
        as_of: NaiveDate,
    ) -> Option<FactError> {
        read::period::fault(members, dictionary, self, as_of)
    }

    /// Writes the facts as JSON, names in camel case.
    pub fn to_json(&self) -> serde_json::Map<String, Value> {
        self.0.iter().map(|(name, value)| (name.camel(), value.to_json())).collect()
    }

    /// Only the facts with these names.
    #[must_use]
    pub fn only(&self, names: &BTreeSet<FactName>) -> Self {
        let named = self.0.iter().filter(|(name, _)| names.contains(*name));
        named.map(|(name, value)| (name.clone(), value.clone())).collect()
    }

    /// Sets a fact; the caller is responsible for its type.
    pub fn insert(&mut self, name: FactName, value: FactValue) {
        self.0.set(name, Some(value));
    }

    /// Keeps only the facts that pass a test.
    pub fn retain(&mut self, keep: impl Fn(&FactName, &FactValue) -> bool) {
        self.0.retain(keep);
    }

    /// Sets a derived fact, or makes it unknown.
    pub(crate) fn set_derived(
        &mut self,
        name: &FactName,
        value: Option<FactValue>,
        doubt: Option<Doubt>,
    ) {
        self.0.set(name.clone(), value);
        self.1.set(name.clone(), doubt);
    }

    /// What is in doubt about a derived fact.
    pub(crate) fn doubt(&self, name: &str) -> Option<&Doubt> {
        self.1.get(name)
    }

    /// Every fact in the order of names.
    pub fn iter(&self) -> impl Iterator<Item = (&FactName, &FactValue)> {
        self.0.iter()
    }

    /// The value; `None` if it is unknown.
    pub fn get(&self, name: &str) -> Option<&FactValue> {
        self.0.get(name)
    }

    /// Whether nothing is known about it.
    pub fn is_absent(&self, name: &str) -> bool {
        self.0.get(name).is_none()
    }

    /// The day, or the day of the moment.
    pub fn date(&self, name: &str) -> Option<NaiveDate> {
        self.get(name).and_then(FactValue::as_date)
    }

    /// The moment in local time.
    pub fn date_time(&self, name: &str) -> Option<NaiveDateTime> {
        match self.get(name) {
            Some(FactValue::DateTime(moment)) => Some(*moment),
            _ => None,
        }
    }

    /// The code.
    pub fn code(&self, name: &str) -> Option<&Code> {
        self.get(name)?.as_code()
    }

    /// Yes or no.
    pub fn boolean(&self, name: &str) -> Option<bool> {
        match self.get(name) {
            Some(FactValue::Boolean(answer)) => Some(*answer),
            _ => None,
        }
    }

    /// The whole number.
    pub fn integer(&self, name: &str) -> Option<i64> {
        match self.get(name) {
            Some(FactValue::Integer(number)) => Some(*number),
            _ => None,
        }
    }

    /// The list; empty if it is none or unknown.
    pub fn list(&self, name: &str) -> &[FactValue] {
        match self.get(name) {
            Some(FactValue::List(items)) => items,
            _ => &[],
        }
    }

    /// The days in a list.
    pub(crate) fn dates(&self, name: &str) -> impl Iterator<Item = NaiveDate> + use<'_> {
        self.list(name).iter().filter_map(FactValue::as_date)
    }
}

impl FromIterator<(FactName, FactValue)> for Facts {
    fn from_iter<I: IntoIterator<Item = (FactName, FactValue)>>(facts: I) -> Self {
        let mut all = Self::default();
        facts.into_iter().for_each(|(name, value)| all.insert(name, value));
        all
    }
}

impl FactValue {
    /// The day, or the day of the moment.
    pub fn as_date(&self) -> Option<NaiveDate> {
        match self {
            Self::Date(day) => Some(*day),
            Self::DateTime(moment) => Some(moment.date()),
            _ => None,
        }
    }

    /// The time of day of a time, or of a date and time.
    pub(crate) fn as_time(&self) -> Option<NaiveTime> {
        match self {
            Self::Time(time) => Some(*time),
            Self::DateTime(moment) => Some(moment.time()),
            _ => None,
        }
    }

    /// The day of the first member of a record that has one.
    pub(crate) fn member_date(&self) -> Option<NaiveDate> {
        let Self::Record(members) = self else { return None };
        members.values().find_map(Self::as_date)
    }

    /// The code that a member of a record has.
    pub(crate) fn member_code(&self, name: &str) -> Option<&Code> {
        self.member(name)?.as_code()
    }

    /// The role of a person, who is given as a plain code or as a record.
    pub(crate) fn role(&self) -> Option<&Code> {
        self.as_code().or_else(|| self.member_code("role"))
    }

    /// The code.
    pub fn as_code(&self) -> Option<&Code> {
        match self {
            Self::Code(code) => Some(code),
            _ => None,
        }
    }

    /// A member of a record.
    pub fn member(&self, name: &str) -> Option<&FactValue> {
        match self {
            Self::Record(members) => members.get(name),
            _ => None,
        }
    }

    /// Whether it has a value: not none, not an empty list or text.
    pub fn is_answered(&self) -> bool {
        match self {
            Self::None => false,
            Self::Text(text) => !text.trim().is_empty(),
            Self::List(items) => !items.is_empty(),
            Self::Record(members) => !members.is_empty(),
            _ => true,
        }
    }

    /// Whether it is an answer other than no: yes, a day, a text, a code, a number other than 0.
    pub fn is_yes(&self) -> bool {
        match self {
            Self::Boolean(answer) => *answer,
            Self::Integer(number) => *number != 0,
            Self::Code(code) => *code != "no",
            _ => self.is_answered(),
        }
    }

    /// The value as JSON.
    pub fn to_json(&self) -> Value {
        match self {
            Self::None => Value::Null,
            Self::Date(day) => Value::String(day.to_string()),
            Self::DateTime(moment) => Value::String(london::text(*moment)),
            Self::Time(time) => Value::String(time.format("%H:%M").to_string()),
            Self::Boolean(answer) => Value::Bool(*answer),
            Self::Integer(number) => Value::from(*number),
            Self::Text(text) => Value::String(text.clone()),
            Self::Code(code) => Value::String(code.to_string()),
            Self::List(items) => items.iter().map(Self::to_json).collect(),
            Self::Record(members) => Value::Object(
                members.iter().map(|(name, value)| (name.camel(), value.to_json())).collect(),
            ),
        }
    }
}
