//! Compares what a story expects with a response, and puts the difference into words.

use permanence_core::facts::closest_word;
use serde_json::{Map, Value};

/// Length of a value in a message, in characters.
const MAX_SHOWN: usize = 1_500;

/// An error about an unknown word lists the known words, if there are at most this many and none is similar.
const MAX_LISTED: usize = 25;

/// Whether `actual` has the part `wanted`: the members of an object, and a matching entry for each entry of a list.
/// `null` stands for no value, and `[]` for a list without entries.
pub(super) fn has(actual: &Value, wanted: &Value) -> bool {
    match (wanted, actual) {
        (Value::Object(wanted), Value::Object(actual)) => {
            wanted.iter().all(|(name, part)| has(actual.get(name).unwrap_or(&Value::Null), part))
        }
        (Value::Array(wanted), Value::Array(actual)) if wanted.is_empty() => actual.is_empty(),
        (Value::Array(wanted), Value::Array(actual)) => wanted.iter().all(|part| {
            let times = wanted.iter().filter(|other| *other == part).count();
            actual.iter().filter(|entry| has(entry, part)).count() >= times
        }),
        (Value::Array(wanted), Value::Null) => wanted.is_empty(),
        (Value::Number(wanted), Value::Number(actual)) => wanted.as_f64() == actual.as_f64(),
        _ => wanted == actual,
    }
}

/// What `actual` has at the places that `wanted` names.
pub(super) fn counterpart(actual: &Value, wanted: &Value) -> Value {
    match (wanted, actual) {
        (Value::Object(wanted), Value::Object(members)) => {
            let mut part = Map::new();
            for (name, below) in wanted {
                if let Some(member) = members.get(name) {
                    part.insert(name.clone(), counterpart(member, below));
                }
            }
            if part.is_empty() { actual.clone() } else { Value::Object(part) }
        }
        (Value::Array(wanted), Value::Array(entries)) => {
            let shape = wanted.first().unwrap_or(&Value::Null);
            entries.iter().map(|entry| counterpart(entry, shape)).collect()
        }
        _ => actual.clone(),
    }
}

/// Whether the value contains anything but `null`, empty texts and empty lists.
pub(super) fn says_something(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::String(text) => !text.is_empty(),
        Value::Array(entries) => entries.iter().any(says_something),
        Value::Object(members) => members.values().any(says_something),
        Value::Bool(_) | Value::Number(_) => true,
    }
}

/// A value as it is sent in a path or a query, or compared with a page.
pub(super) fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// A text, cut to a length that can be read.
pub(super) fn short(text: &impl ToString) -> String {
    let text = text.to_string();
    match text.char_indices().nth(MAX_SHOWN).and_then(|(end, _)| text.get(..end)) {
        Some(start) => format!("{start} ... (--verbose shows the rest)"),
        None => text,
    }
}

/// Says that a word is unknown, and which one was probably meant.
pub(super) fn unknown<'a>(what: &str, word: &str, known: impl Iterator<Item = &'a str>) -> String {
    let known: Vec<&str> = known.collect();
    match closest_word(word, &known) {
        Some(closest) => format!("unknown {what} `{word}`; did you mean `{closest}`?"),
        None if known.is_empty() || known.len() > MAX_LISTED => format!("unknown {what} `{word}`"),
        None => format!("unknown {what} `{word}`; there are: {}", known.join(", ")),
    }
}
