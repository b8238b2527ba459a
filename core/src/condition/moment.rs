//! The points in time that a condition in a rulebook can compare a date with: another fact, `as_of`, or a member of a list entry,
//! each with an optional offset.

use chrono::{NaiveDate, NaiveDateTime};
use schemars::JsonSchema;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};

use super::subject::Subject;
use crate::calendar::Offset;
use crate::code::FactName;
use crate::facts::FactValue;
use crate::mechanism::Context;
use crate::word_or::WordOr;

/// A point in time to compare with: a fact, `as_of`, or one of them moved by an offset.
#[derive(Debug, Clone, PartialEq, Serialize, JsonSchema)]
#[serde(untagged)]
pub enum When {
    /// A fixed day.
    Day(NaiveDate),
    /// The fact of that name, or `as_of`.
    Fact(FactName),
    /// One of them, moved by an offset.
    Moved(Moved),
    /// Another member of the same entry, such as `{ member: occurred_on }`.
    Member(OfEntry),
}

/// A member of the entry at hand.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct OfEntry {
    /// The member, such as `occurred_on`.
    pub member: FactName,
    /// How far it is moved, such as `5 working_days`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub offset: Option<Offset>,
}

/// A fact, or `as_of`, moved by an offset.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Moved {
    /// The fact, or `as_of`.
    pub fact: FactName,
    /// How far it is moved.
    pub offset: Offset,
}

/// The keys of a [`Moved`] or an [`OfEntry`] as a rulebook has them, before it is known which of the two is meant.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WhenKeys {
    fact: Option<FactName>,
    offset: Option<Offset>,
    #[serde(default)]
    member: Option<FactName>,
}

impl<'de> Deserialize<'de> for When {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let when = match WordOr::<WhenKeys>::deserialize(deserializer)? {
            WordOr::Word(word) if word.starts_with(|it: char| it.is_ascii_alphabetic()) => {
                FactName::new(word).map(Self::Fact).map_err(|error| error.to_string())
            }
            WordOr::Word(word) => word.parse().map(Self::Day).map_err(|_| {
                format!("{word} is not a day of the calendar. Write it like 2026-02-28.")
            }),
            WordOr::Record(WhenKeys { fact: Some(fact), member: None, offset: Some(offset) }) => {
                Ok(Self::Moved(Moved { fact, offset }))
            }
            WordOr::Record(WhenKeys { fact: None, member: Some(member), offset }) => {
                Ok(Self::Member(OfEntry { member, offset }))
            }
            WordOr::Record(_) => {
                Err("a date is a day, a fact, a fact with an offset, or a member".to_owned())
            }
        };
        when.map_err(D::Error::custom)
    }
}

impl When {
    /// The fact, or `as_of`, that it names.
    pub fn fact(&self) -> Option<&FactName> {
        match self {
            Self::Day(_) | Self::Member(_) => None,
            Self::Fact(fact) | Self::Moved(Moved { fact, .. }) => Some(fact),
        }
    }

    /// The member that it names.
    pub fn member(&self) -> Option<&FactName> {
        match self {
            Self::Member(it) => Some(&it.member),
            _ => None,
        }
    }

    pub(crate) fn offset(&self) -> Option<Offset> {
        match self {
            Self::Moved(it) => Some(it.offset),
            Self::Member(it) => it.offset,
            _ => None,
        }
    }

    pub(crate) fn day(&self, context: &Context<'_>) -> Option<NaiveDate> {
        self.moment(context).map(Moment::day)
    }

    pub(super) fn moment(&self, context: &Context<'_>) -> Option<Moment> {
        let subject = match self {
            Self::Day(day) => return Some(Moment::Day(*day)),
            Self::Fact(fact) | Self::Moved(Moved { fact, .. }) => Subject::fact(fact, context),
            Self::Member(it) => Subject::member(&it.member, context),
        };
        let moment = if subject.is_today() {
            Moment::Day(context.as_of())
        } else {
            Moment::of(subject.compared()?)?
        };
        self.offset().map_or(Some(moment), |offset| offset.from(moment.day()).map(Moment::Day))
    }
}

#[derive(Clone, Copy)]
pub(super) enum Moment {
    Day(NaiveDate),
    Time(NaiveDateTime),
}

impl Moment {
    fn of(value: &FactValue) -> Option<Self> {
        match value {
            FactValue::Date(day) => Some(Self::Day(*day)),
            FactValue::DateTime(time) => Some(Self::Time(*time)),
            FactValue::Record(members) => members.values().find_map(Self::of),
            _ => None,
        }
    }

    pub(super) fn day(self) -> NaiveDate {
        match self {
            Self::Day(day) => day,
            Self::Time(time) => time.date(),
        }
    }

    /// Compares moments where both have a clock time, days otherwise.
    pub(super) fn compare(self, other: Self) -> std::cmp::Ordering {
        match (self, other) {
            (Self::Time(one), Self::Time(two)) => one.cmp(&two),
            _ => self.day().cmp(&other.day()),
        }
    }

    /// The moments of a fact: its own, or those of the list entries that exist on the day in question.
    pub(super) fn all(subject: Subject<'_, '_>) -> Vec<Self> {
        match subject.compared() {
            _ if subject.is_today() => vec![Self::Day(subject.context.as_of())],
            Some(FactValue::List(_)) => {
                subject.entries().into_iter().filter_map(Self::of).collect()
            }
            Some(value) => Self::of(value).into_iter().collect(),
            None => Vec::new(),
        }
    }
}
