//! Turns the facts that were sent with a decision into readable text, for minutes and case notes.

use itertools::Itertools as _;
use permanence_core::code::snake;
use permanence_core::contract::fact;
use permanence_core::rulebook::Policy;
use permanence_pages::Text;
use permanence_service::codes::label;
use serde_json::{Map, Value};

use crate::sittings::page::in_words;

/// The facts that belong in minutes, under their present names. Legal advice does not: it is privileged.
pub(super) fn minuted(policy: &Policy, sent: Map<String, Value>) -> Map<String, Value> {
    let named = |(wire, value): (String, Value)| match policy.dictionary().by_wire_name(&wire) {
        Some((name, _)) if *name == fact::LEGAL_ADVICE => None,
        Some((name, _)) => Some((name.camel(), value)),
        None => Some((wire, value)),
    };
    sent.into_iter().filter_map(named).collect()
}

/// A row for each fact, with its label and its value.
pub(super) fn rows(policy: &Policy, facts: &Map<String, Value>) -> Vec<Vec<Text>> {
    let row = |(name, value): (&String, &Value)| {
        vec![Text::from(label(policy, &snake(name))), Text::from(text(policy, value, "\n"))]
    };
    facts.iter().map(row).collect()
}

/// A line of plain text for each fact, with its label and its value.
pub(crate) fn lines(policy: &Policy, facts: &Map<String, Value>) -> Vec<String> {
    let line = |(name, value): (&String, &Value)| {
        format!("{}: {}", label(policy, &snake(name)), text(policy, value, "; "))
    };
    facts.iter().map(line).collect()
}

pub(crate) fn text(policy: &Policy, value: &Value, between: &str) -> String {
    match value {
        Value::Null => "None".to_owned(),
        Value::Bool(answer) => if *answer { "Yes" } else { "No" }.to_owned(),
        Value::Number(number) => number.to_string(),
        Value::String(text) => in_words(text).unwrap_or_else(|| label(policy, text)),
        Value::Array(entries) if entries.is_empty() => "None".to_owned(),
        Value::Array(entries) => {
            entries.iter().map(|entry| text(policy, entry, ", ")).join(between)
        }
        Value::Object(members) => record(policy, members),
    }
}

/// The text of a fact with several fields.
/// If the first is a sentence, the others follow in brackets: `Visit the child (by: Social worker)`.
fn record(policy: &Policy, members: &Map<String, Value>) -> String {
    let sentence = members.values().next().and_then(Value::as_str).filter(|it| it.contains(' '));
    let member = |(name, value): (&String, &Value)| {
        let name = label(policy, &snake(name));
        let name = if sentence.is_some() { name.to_lowercase() } else { name };
        format!("{name}: {}", text(policy, value, ", "))
    };
    let rest: Vec<String> =
        members.iter().skip(usize::from(sentence.is_some())).map(member).collect();
    match sentence {
        Some(sentence) if rest.is_empty() => sentence.to_owned(),
        Some(sentence) => format!("{sentence} ({})", rest.join("; ")),
        None => rest.join("; "),
    }
}
