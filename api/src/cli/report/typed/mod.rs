//! What people type into the workbook: notes, accepted delays and answers to missing data.
//!
//! Each workbook remembers what the report wrote into these cells. A cell that differs is an edit, so the edits of several copies
//! can be merged, and an untouched copy brings nothing back.

pub(super) mod cells;
mod edits;
pub(super) mod merge;
mod notes;
pub(super) mod settle;
pub(super) mod sheets;
pub(super) mod strays;

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_drift::weekly::notes::{Delay, Note, Notes};
use serde::{Deserialize, Serialize};

pub(super) const REFERENCE: &str = "Reference";
pub(super) const NOTE: &str = "Note";
pub(super) const UNTIL: &str = "Accepted until";
pub(super) const MATTER: &str = "Matter";
pub(super) const WHO: &str = "Who";
pub(super) const BY: &str = "By when";
pub(super) const FACT: &str = "Fact";
pub(super) const VALUE: &str = "Value";
const NOTED_ON: &str = "Noted on";
/// The date that a workbook of version 1.2 had when it was written.
const FORMER_DATE: &str = "Date in this report";

/// One thing that can be typed for a child.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Field {
    Note,
    Who,
    By,
    /// The last day of an accepted delay, for the findings with these codes.
    Until(Vec<Code>),
    /// Why that delay is accepted.
    Reason(Vec<Code>),
    /// The value of this fact.
    Answer(String),
}

/// The child's reference, and the field.
pub(super) type Key = (String, Field);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Value {
    /// The text of the cell. A date has the year first.
    pub text: String,
    /// The day of the report in which it was typed.
    pub on: NaiveDate,
    /// For the last day of an accepted delay: [`Delay::of_law`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub of_law: Option<Vec<Code>>,
}

/// A typed value that the new report does not take over.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct DroppedValue {
    /// The value's file, sheet and row; empty if it was taken over from an earlier report.
    pub place: String,
    pub key: Key,
    pub text: String,
    pub why: String,
    /// Whether someone has to type it again.
    pub is_mistake: bool,
}

/// All typed values that a report has taken over from earlier workbooks.
#[derive(Clone, Default)]
pub(super) struct TypedValues {
    pub values: BTreeMap<Key, Value>,
    pub dropped: BTreeSet<DroppedValue>,
    /// The digests of the edits that have been read, by the day of their workbook. An old copy can then stay in its folder.
    pub read: BTreeMap<NaiveDate, BTreeSet<String>>,
    /// The delays that a change in the child's life has ended in this report.
    pub overtaken: Vec<Delay>,
}

impl Field {
    pub(super) fn heading(&self) -> String {
        match self {
            Self::Note | Self::Reason(_) => NOTE.to_owned(),
            Self::Who => WHO.to_owned(),
            Self::By => BY.to_owned(),
            Self::Until(_) => UNTIL.to_owned(),
            Self::Answer(fact) => format!("{VALUE} of {fact}"),
        }
    }
}

impl DroppedValue {
    /// The message about this value. It does not repeat what was typed, because that can name people.
    pub(super) fn sentence(&self) -> String {
        match self.place.as_str() {
            "" => format!("--since, child {}, {}: {}", self.key.0, self.key.1.heading(), self.why),
            place => format!("--since, {place}: {}", self.why),
        }
    }
}

impl TypedValues {
    /// The text of a child's field; empty if nothing was typed.
    pub(super) fn text(&self, reference: &str, field: Field) -> &str {
        self.values.get(&(reference.to_owned(), field)).map_or("", |it| &it.text)
    }

    pub(super) fn notes(&self) -> Notes {
        let keys =
            self.values.keys().filter(|it| matches!(it.1, Field::Note | Field::Who | Field::By));
        let note = |reference: &String| Note {
            text: self.text(reference, Field::Note).to_owned(),
            who: self.text(reference, Field::Who).to_owned(),
            by: self.text(reference, Field::By).parse().ok(),
        };
        keys.map(|(reference, _)| (reference.clone(), note(reference))).collect()
    }

    pub(super) fn delays(&self) -> Vec<Delay> {
        let delay = |((reference, field), until): (&Key, &Value)| match field {
            Field::Until(matters) => Some(Delay {
                reference: reference.clone(),
                matters: matters.clone(),
                of_law: until.of_law.clone(),
                text: self.text(reference, Field::Reason(matters.clone())).to_owned(),
                on: until.on,
                accepted_until: until.text.parse().ok(),
            }),
            _ => None,
        };
        self.values.iter().filter_map(delay).collect()
    }

    /// The answers to missing data, each with the child's reference and the name of the fact.
    pub(super) fn answers(&self) -> impl Iterator<Item = (&str, &str, &str)> {
        self.values.iter().filter_map(|((reference, field), value)| match field {
            Field::Answer(fact) => Some((reference.as_str(), fact.as_str(), value.text.as_str())),
            _ => None,
        })
    }

    /// Adds a delay or a note as earlier versions kept them.
    pub(super) fn add_delay(&mut self, delay: &Delay) {
        let Delay { reference, matters, of_law, text, on, accepted_until } = delay;
        match accepted_until {
            Some(until) => {
                let value = Value { text: until.to_string(), on: *on, of_law: of_law.clone() };
                self.values.insert((reference.clone(), Field::Until(matters.clone())), value);
                self.add(reference, Field::Reason(matters.clone()), text, *on);
            }
            None => self.add(reference, Field::Note, text, *on),
        }
    }

    /// Adds the lines of a text that the field does not have yet.
    pub(super) fn add(&mut self, reference: &str, field: Field, text: &str, on: NaiveDate) {
        let text = all_lines([self.text(reference, field.clone()), text]);
        if !text.is_empty() {
            self.values.insert((reference.to_owned(), field), Value { text, on, of_law: None });
        }
    }

    /// Takes a value out, and says why.
    pub(super) fn drop_value(&mut self, key: Key, why: &str, is_mistake: bool) {
        if let Some(Value { text, .. }) = self.values.remove(&key) {
            let (place, why) = (String::new(), why.to_owned());
            self.dropped.insert(DroppedValue { place, key, text, why, is_mistake });
        }
    }

    /// Spells each reference as this week's files do.
    pub(super) fn rename(&mut self, current: &impl Fn(&str) -> String) {
        let values = std::mem::take(&mut self.values).into_iter();
        self.values = values.map(|((child, field), it)| ((current(&child), field), it)).collect();
        self.overtaken.iter_mut().for_each(|it| it.reference = current(&it.reference));
    }
}

/// The lines of several texts, each once.
fn all_lines<'a>(texts: impl IntoIterator<Item = &'a str>) -> String {
    texts.into_iter().flat_map(str::lines).unique().join("\n")
}
