//! The error for a rulebook entry that does not have the expected form, in words for a council officer.

use std::fmt::{self, Display};

use chrono::NaiveDate;
use permanence_core::facts::closest_word;
use serde::de::{self, Expected, Unexpected};

use super::{At, Node};

/// Up to this many choices are listed if none is close.
const MAX_CHOICES: usize = 30;

#[derive(Debug, Default)]
pub(in crate::build) struct Error {
    text: String,
    /// Whether the text names the word itself.
    is_complete: bool,
    pub at: Option<At>,
    /// The word at fault.
    pub word: Option<String>,
    /// The keys that lead to it, the innermost first.
    pub keys: Vec<String>,
}

/// The end of a message about an unknown word.
pub(in crate::build) fn suggestion(unknown: &str, known: &[&str]) -> String {
    match closest_word(unknown, known) {
        Some(closest) => format!(" Did you mean {closest}?"),
        None if known.is_empty() || known.len() > MAX_CHOICES => String::new(),
        None => format!(" Choose from {}.", known.join(", ")),
    }
}

impl Error {
    fn complete(text: String) -> Self {
        Self { text, is_complete: true, ..Self::default() }
    }

    /// The error for a node that is not of the expected kind.
    pub(super) fn expected(expected: &dyn Expected) -> Self {
        let expected = expected.to_string();
        let expected = match expected.split(' ').next().unwrap_or_default() {
            "struct" => "keys with values",
            "u8" | "u16" | "u32" | "u64" | "usize" => "a whole number, 0 or more",
            "i32" | "i64" => "a whole number",
            _ => match expected.as_str() {
                "a sequence" => "a list, such as [one, two]",
                "a map" => "keys with values",
                "a boolean" => "true or false",
                "a string" => "a word or a text",
                other => other,
            },
        };
        de::Error::custom(format!("expected {expected}"))
    }

    /// Attaches the node that was being read, unless the error already has a node below it.
    pub(super) fn of(mut self, node: &Node) -> Self {
        if self.at.is_none() {
            self.at = Some(node.at.clone());
            self.word = node.word().map(str::to_owned);
        }
        self
    }

    pub(super) fn under(mut self, key: &Node) -> Self {
        self.keys.extend(key.word().map(str::to_owned));
        self
    }
}

impl Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let key = self.keys.first().map(|key| format!("{key}: ")).unwrap_or_default();
        let cause = match self.text.as_str() {
            text if self.is_complete => return f.write_str(text),
            "input is out of range"
            | "input contains invalid characters"
            | "premature end of input"
            | "trailing input" => "write a date as 2026-03-31, and a time as 09:30",
            text if text.starts_with("data did not match") => {
                "the reference lists the forms that this key takes"
            }
            text => text,
        };
        let end = if cause.ends_with(['.', '?']) { "" } else { "." };
        match &self.word {
            Some(word) if is_impossible_date(word) => {
                write!(f, "{key}{word} is not a day of the calendar.")
            }
            Some(word) if word == "null" => write!(f, "{key}the value is missing: {cause}{end}"),
            Some(word) => {
                let word: String = word.chars().take(80).collect();
                write!(f, "{key}\"{word}\" is not valid here: {cause}{end}")
            }
            None => write!(f, "{key}this is not valid: {cause}{end}"),
        }
    }
}

fn is_impossible_date(word: &str) -> bool {
    let digits: Vec<usize> = word.split('-').map(str::len).collect();
    let is_numeric = word.chars().all(|it| it.is_ascii_digit() || it == '-');
    is_numeric && digits == [4, 2, 2] && word.parse::<NaiveDate>().is_err()
}

impl std::error::Error for Error {}

impl de::Error for Error {
    fn custom<T: Display>(text: T) -> Self {
        Self { text: text.to_string(), ..Self::default() }
    }

    fn invalid_type(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::expected(expected)
    }

    fn invalid_value(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::expected(expected)
    }

    fn unknown_field(key: &str, known: &'static [&'static str]) -> Self {
        let hint = match closest_word(key, known) {
            None if key.contains([' ', ':']) => " A key needs a colon and a space, and a text with a comma needs quotes inside braces.".to_owned(),
            None if known.contains(&"has_all") => " The tests are is, has, has_all, recorded, none, at_least, at_most, before, after and within_last. Put several codes in brackets.".to_owned(),
            _ => suggestion(key, known),
        };
        Self::complete(format!("{key} is not a key of this entry.{hint}"))
    }

    fn unknown_variant(word: &str, known: &'static [&'static str]) -> Self {
        Self::complete(format!("{word} is not known here.{}", suggestion(word, known)))
    }

    fn missing_field(key: &'static str) -> Self {
        Self::complete(format!("this entry needs the key {key}."))
    }
}
