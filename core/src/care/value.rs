//! [`CareValue`], the value of a fact on its way from a child's records to the rules.
//!
//! It needs no dictionary, so the values of different sources can be compared before a council's types are applied.

use chrono::NaiveDate;
use compact_str::CompactString;
use serde_json::{Map, Value, json};

use crate::code::{FactName, camel};
use crate::contract::fact;
use crate::facts::{FactValue, exact_date};

const REVIEW_ON: &str = "reviewOn";
const REVIEW_NUMBER: &str = "reviewNumber";

/// A review with its number in the period of care, when that can be known.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReviewOn {
    /// 1 for the first of the period of care.
    pub number: Option<u32>,
    /// Day it was held.
    pub on: NaiveDate,
}

/// The value of a fact as a record gives it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CareValue {
    /// Known to be none.
    None,
    /// A day.
    Day(NaiveDate),
    /// Yes or no.
    Answer(bool),
    /// A code, or any other text that is not a day.
    Text(CompactString),
    /// An entry in a list of reviews.
    Review(ReviewOn),
    /// Several values.
    List(Vec<CareValue>),
    /// Values that the server has worked out, by their names in snake case.
    Record(Vec<(&'static str, CareValue)>),
    /// A number or an object as it was sent. Only a council's dictionary says what it means.
    Sent(Box<Value>),
}

impl CareValue {
    /// A code that is a literal.
    #[must_use]
    pub const fn code(code: &'static str) -> Self {
        Self::Text(CompactString::const_new(code))
    }

    /// Whether the fact is known to be none.
    #[must_use]
    pub const fn is_none(&self) -> bool {
        matches!(self, Self::None)
    }

    /// The day, for a fact that is one.
    #[must_use]
    pub const fn day(&self) -> Option<NaiveDate> {
        match self {
            Self::Day(day) => Some(*day),
            _ => None,
        }
    }

    /// Yes or no.
    #[must_use]
    pub const fn answer(&self) -> Option<bool> {
        match self {
            Self::Answer(answer) => Some(*answer),
            _ => None,
        }
    }

    /// The code. It is `None` for a day, so use [`Self::to_text`] for any other text.
    #[must_use]
    pub fn as_code(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text),
            _ => None,
        }
    }

    /// A code, a text or a day, as it was written.
    #[must_use]
    pub fn to_text(&self) -> Option<String> {
        self.as_code().map(str::to_owned).or_else(|| Some(self.day()?.to_string()))
    }

    /// The entries of a list.
    #[must_use]
    pub fn as_list(&self) -> Option<&[Self]> {
        match self {
            Self::List(entries) => Some(entries),
            _ => None,
        }
    }

    /// The day and number of an entry in a list of reviews, which may have further members.
    #[must_use]
    pub fn review(&self) -> Option<ReviewOn> {
        match self {
            Self::Review(review) => Some(*review),
            Self::Sent(entry) => ReviewOn::in_members(entry.as_object()?),
            _ => None,
        }
    }

    /// The value in the most common type of its kind; `None` if that depends on the dictionary.
    pub(crate) fn to_fact(&self) -> Option<FactValue> {
        Some(match self {
            Self::None => FactValue::None,
            Self::Day(day) => FactValue::Date(*day),
            Self::Answer(answer) => FactValue::Boolean(*answer),
            Self::Text(text) => {
                text.parse().map_or_else(|_| FactValue::Text(text.to_string()), FactValue::Code)
            }
            Self::Review(ReviewOn { number, on }) => {
                let mut members = std::collections::BTreeMap::new();
                members.insert(FactName::known(fact::REVIEW_ON), FactValue::Date(*on));
                if let Some(number) = number {
                    let number = FactValue::Integer((*number).into());
                    members.insert(FactName::known(fact::REVIEW_NUMBER), number);
                }
                FactValue::Record(members)
            }
            Self::List(entries) => {
                FactValue::List(entries.iter().map(Self::to_fact).collect::<Option<_>>()?)
            }
            Self::Record(members) => {
                let members = members.iter();
                let typed = members.map(|(name, it)| Some((FactName::known(name), it.to_fact()?)));
                FactValue::Record(typed.collect::<Option<_>>()?)
            }
            Self::Sent(_) => return None,
        })
    }

    /// The value as in a policy question.
    #[must_use]
    pub fn to_json(&self) -> Value {
        match self {
            Self::None => Value::Null,
            Self::Day(day) => json!(day),
            Self::Answer(answer) => json!(answer),
            Self::Text(text) => json!(text.as_str()),
            Self::Review(ReviewOn { number: None, on }) => json!({ REVIEW_ON: on }),
            Self::Review(ReviewOn { number, on }) => {
                json!({ REVIEW_ON: on, REVIEW_NUMBER: number })
            }
            Self::List(entries) => entries.iter().map(Self::to_json).collect(),
            Self::Record(members) => {
                members.iter().map(|(name, value)| (camel(name), value.to_json())).collect()
            }
            Self::Sent(value) => Value::clone(value),
        }
    }
}

impl ReviewOn {
    fn in_members(members: &Map<String, Value>) -> Option<Self> {
        let number = members.get(REVIEW_NUMBER).and_then(|it| it.as_u64()?.try_into().ok());
        Some(Self { number, on: exact_date(members.get(REVIEW_ON)?)? })
    }
}

/// Loses nothing: [`CareValue::to_json`] gives the same JSON again.
impl From<&Value> for CareValue {
    fn from(value: &Value) -> Self {
        let sent = || Self::Sent(Box::new(value.clone()));
        match value {
            Value::Null => Self::None,
            Value::Bool(answer) => Self::Answer(*answer),
            Value::String(text) => {
                exact_date(value).map_or_else(|| Self::Text(text.into()), Self::Day)
            }
            Value::Array(entries) => entries.iter().collect(),
            Value::Object(members) => ReviewOn::in_members(members)
                .filter(|it| members.len() == 1 + usize::from(it.number.is_some()))
                .map_or_else(sent, Self::Review),
            Value::Number(_) => sent(),
        }
    }
}

impl From<NaiveDate> for CareValue {
    fn from(day: NaiveDate) -> Self {
        Self::Day(day)
    }
}

impl From<bool> for CareValue {
    fn from(answer: bool) -> Self {
        Self::Answer(answer)
    }
}

impl From<ReviewOn> for CareValue {
    fn from(review: ReviewOn) -> Self {
        Self::Review(review)
    }
}

impl<T: Into<Self>> From<Option<T>> for CareValue {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::None, Into::into)
    }
}

impl<T: Into<Self>> FromIterator<T> for CareValue {
    fn from_iter<I: IntoIterator<Item = T>>(entries: I) -> Self {
        Self::List(entries.into_iter().map(Into::into).collect())
    }
}

impl PartialEq<bool> for CareValue {
    fn eq(&self, other: &bool) -> bool {
        self.answer() == Some(*other)
    }
}

impl PartialEq<str> for CareValue {
    fn eq(&self, other: &str) -> bool {
        self.as_code() == Some(other)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::{Dictionary, Facts};
    use crate::vocabulary::Vocabulary;

    fn samples() -> Vec<Value> {
        let all = json!([
            null, true, 3, 2.5, "", "care_order", "Two words", "2025-03-01", "2025-3-1", "2025-02-30",
            "2025-03", "13:45", "2025-03-31T13:00:00+01:00", [], ["2025-03-01"], ["care_order", "Not a code"],
            [{ "reviewOn": "2025-03-01" }, { "reviewNumber": 2, "reviewOn": "2025-06-01" }],
            [{ "reviewOn": "2025-03-01", "reviewNumber": null }], [{ "reviewOn": "2025-03-01", "reviewNumber": -1 }],
            [{ "reviewOn": "2025-03-01", "discussed": ["contact"] }], { "chair": true, "child": false },
        ]);
        all.as_array().cloned().unwrap_or_default()
    }

    #[test]
    fn a_stored_value_is_shown_as_it_was_sent() {
        for value in samples() {
            assert_eq!(CareValue::from(&value).to_json(), value);
        }
    }

    #[test]
    fn a_typed_value_reaches_the_rules_exactly_as_its_json_would() {
        let dictionary = Dictionary::new(Vocabulary::shared(), &std::collections::BTreeMap::new());
        let mut typed = 0;
        for ((name, _), value) in
            dictionary.iter().flat_map(|it| samples().into_iter().map(move |value| (it, value)))
        {
            if let Some((own, fact)) = dictionary.typed(name.as_str(), &CareValue::from(&value)) {
                let read = Facts::read(&Map::from_iter([(name.camel(), value)]), &dictionary);
                assert_eq!(read, Ok(Facts::from_iter([(own.clone(), fact)])));
                typed += 1;
            }
        }
        assert!(typed > dictionary.iter().count());
    }
}
