//! Sets of days for the pattern of a panel: weekdays, and the nth weekdays of a month.

use std::borrow::Cow;
use std::fmt;

use chrono::{Datelike, Days, NaiveDate};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize};

use super::Weekday;
use crate::facts::closest_word;

const WEEKDAYS: [&str; 7] =
    ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
const ORDINALS: [&str; 5] = ["first", "second", "third", "fourth", "last"];
const LAST: usize = 4;

/// Days of each week, such as `[tuesday, thursday]`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<String>", into = "Vec<String>")]
pub struct WeekDays(u8);

/// Days of each month, such as `[first tuesday, last friday]`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<String>", into = "Vec<String>")]
pub struct MonthDays([WeekDays; 5]);

impl WeekDays {
    /// Whether the day falls on one of these weekdays.
    pub fn contains(self, day: NaiveDate) -> bool {
        self.0 & (1 << day.weekday().num_days_from_monday()) != 0
    }

    fn names(self) -> impl Iterator<Item = &'static str> {
        (0..).zip(WEEKDAYS).filter(move |(at, _)| self.0 & (1 << at) != 0).map(|(_, name)| name)
    }

    fn add(&mut self, weekday: &str, entry: &str) -> Result<(), String> {
        let bit = 1 << position(weekday, &WEEKDAYS)?;
        if self.0 & bit != 0 {
            return Err(format!("`{entry}` is listed twice"));
        }
        self.0 |= bit;
        Ok(())
    }
}

impl MonthDays {
    /// Whether the day is one of these days of its month.
    pub fn contains(self, day: NaiveDate) -> bool {
        let is_last = day.checked_add_days(Days::new(7)).is_none_or(|it| it.month() != day.month());
        let nth = usize::try_from(day.day0() / 7).ok();
        let mut all = self.0.iter().enumerate();
        all.any(|(at, days)| {
            days.contains(day) && if at == LAST { is_last } else { Some(at) == nth }
        })
    }

    fn entries(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let all = ORDINALS.into_iter().zip(self.0);
        all.flat_map(|(nth, days)| days.names().map(move |weekday| (nth, weekday)))
    }
}

/// The position of a word among the known ones; the error names the closest.
fn position(word: &str, known: &[&str]) -> Result<usize, String> {
    known.iter().position(|it| *it == word).ok_or_else(|| match closest_word(word, known) {
        Some(closest) => format!("unknown word `{word}`: did you mean `{closest}`?"),
        None => format!("unknown word `{word}`: use one of {}", known.join(", ")),
    })
}

impl TryFrom<Vec<String>> for WeekDays {
    type Error = String;
    fn try_from(entries: Vec<String>) -> Result<Self, String> {
        if entries.is_empty() {
            return Err("weekly needs at least one day, such as `tuesday`".into());
        }
        let mut days = Self(0);
        entries.iter().try_for_each(|entry| days.add(entry, entry))?;
        Ok(days)
    }
}

impl TryFrom<Vec<String>> for MonthDays {
    type Error = String;
    fn try_from(entries: Vec<String>) -> Result<Self, String> {
        if entries.is_empty() {
            return Err("monthly needs at least one day, such as `first tuesday`".into());
        }
        let mut all = [WeekDays(0); 5];
        for entry in &entries {
            let Some((nth, weekday)) = entry.trim().split_once(' ') else {
                return Err(format!(
                    "`{entry}` is not a day of the month: write two words, such as `first tuesday`"
                ));
            };
            if let Some(days) = all.get_mut(position(nth, &ORDINALS)?) {
                days.add(weekday.trim(), entry)?;
            }
        }
        Ok(Self(all))
    }
}

impl From<WeekDays> for Vec<String> {
    fn from(days: WeekDays) -> Self {
        days.names().map(str::to_owned).collect()
    }
}

impl From<MonthDays> for Vec<String> {
    fn from(days: MonthDays) -> Self {
        days.entries().map(|(nth, weekday)| format!("{nth} {weekday}")).collect()
    }
}

fn list_of(words: Vec<String>) -> Schema {
    json_schema!({
        "type": "array", "minItems": 1, "uniqueItems": true,
        "items": { "type": "string", "enum": words }
    })
}

impl JsonSchema for WeekDays {
    fn schema_name() -> Cow<'static, str> {
        "WeekDays".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        list_of(Self(u8::MAX).into())
    }
}

impl JsonSchema for MonthDays {
    fn schema_name() -> Cow<'static, str> {
        "MonthDays".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        list_of(Self([WeekDays(u8::MAX); 5]).into())
    }
}

fn capitalised(word: &str) -> String {
    let mut letters = word.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}

/// Joins words as in a sentence: `a`, `a and b`, `a, b and c`.
fn joined(mut words: Vec<String>) -> String {
    let last = words.pop().unwrap_or_default();
    if words.is_empty() { last } else { format!("{} and {last}", words.join(", ")) }
}

/// Such as `Tuesday`.
impl fmt::Display for Weekday {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self:?}")
    }
}

/// Such as `Tuesday and Thursday`.
impl fmt::Display for WeekDays {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&joined(self.names().map(capitalised).collect()))
    }
}

/// Such as `the first and third Tuesday and the last Friday`.
impl fmt::Display for MonthDays {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let of_weekday = |weekday: &str| {
            let own = self.entries().filter(|(_, own)| *own == weekday);
            let nths: Vec<String> = own.map(|(nth, _)| nth.to_owned()).collect();
            (!nths.is_empty()).then(|| format!("the {} {}", joined(nths), capitalised(weekday)))
        };
        f.write_str(&joined(WEEKDAYS.into_iter().filter_map(of_weekday).collect()))
    }
}
