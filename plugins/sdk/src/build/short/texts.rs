//! Fills the placeholders in a rulebook's texts with the numbers from its rules, so that text and rule cannot differ: `{within}`
//! becomes "10 working days".

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::calendar::Offset;
use permanence_core::rulebook::periods_in;
use permanence_core::weekly::long_date;

use super::values::InForce;
use crate::build::report::Report;
use crate::build::yaml::{Content, Node, suggestion};

/// The keys that have a text for people.
const TEXTS: [&str; 5] = ["says", "reading", "message", "next_step", "means"];

/// A period for people, without its direction.
pub(super) fn period(offset: Offset) -> String {
    let text = offset.to_string().replace('_', " ");
    let text = text.trim_start_matches('-');
    if offset.amount.unsigned_abs() == 1 { text.trim_end_matches('s') } else { text }.to_owned()
}

/// Joins words as in a sentence: "a, b and c".
pub(super) fn listed(words: impl IntoIterator<Item = String>, last: &str) -> String {
    let mut words: Vec<String> = words.into_iter().collect();
    match words.pop() {
        Some(end) if !words.is_empty() => format!("{} {last} {end}", words.join(", ")),
        end => end.unwrap_or_default(),
    }
}

/// Fills the texts of each clause, panel, rule and fact of a file.
pub(super) fn fill(file: &mut Node, values: &mut InForce<'_>, report: &mut Report) {
    for list in below(file) {
        for entry in below(list) {
            let mut numbers = Vec::new();
            collect(entry, &mut numbers);
            // The texts of a rule with keys of the long form are not reworded.
            let is_short = entry.all().iter().all(|it| it.get("long").or(it.get("rule")).is_none());
            Texts { numbers, is_short, values, report }.fill(entry);
        }
    }
}

fn below(node: &mut Node) -> Vec<&mut Node> {
    match &mut node.content {
        Content::List(items) => items.iter_mut().collect(),
        Content::Map(entries) => entries.iter_mut().map(|(_, value)| value).collect(),
        Content::Word(..) => Vec::new(),
    }
}

/// The keys of an entry that have a number or a period, with those words.
fn collect(node: &Node, numbers: &mut Vec<(String, Node)>) {
    node.items().iter().for_each(|item| collect(item, numbers));
    for (key, value) in node.entries() {
        match (key.word(), value.word()) {
            (Some("examples" | "values" | "id" | "at" | "schema") | None, _) => {}
            (Some(key), Some(word)) if !TEXTS.contains(&key) => {
                // A misspelt period is collected too, so that it is reported as one mistake and not two.
                if word.trim_start_matches('-').starts_with(|it: char| it.is_ascii_digit()) {
                    numbers.push((key.to_owned(), value.clone()));
                }
            }
            _ => collect(value, numbers),
        }
    }
}

fn worded(value: &Node) -> String {
    match (value.typed::<Offset>(), value.typed::<NaiveDate>(), value.word()) {
        (Ok(offset), ..) => period(offset),
        (_, Ok(day), _) => long_date(day),
        (.., Some(word)) if Code::new(word).is_ok() => word.replace('_', " "),
        (.., Some(word)) => word.to_owned(),
        (.., None) => listed(value.items().iter().map(worded), "and"),
    }
}

struct Texts<'a, 'b> {
    numbers: Vec<(String, Node)>,
    is_short: bool,
    values: &'a mut InForce<'b>,
    report: &'a mut Report,
}

impl Texts<'_, '_> {
    fn fill(&mut self, node: &mut Node) {
        let Content::Map(entries) = &mut node.content else {
            return below(node).into_iter().for_each(|item| self.fill(item));
        };
        for (key, value) in entries {
            match (key.word().unwrap_or_default(), value.word()) {
                ("examples" | "schema", _) => {}
                (key, Some(text)) if TEXTS.contains(&key) && !value.is_null() => {
                    if key != "reading" && self.is_short {
                        self.warn_of_literal(text, value);
                    }
                    value.content = Content::word(self.filled(text, value).into());
                }
                _ => self.fill(value),
            }
        }
    }

    fn warn_of_literal(&mut self, text: &str, node: &Node) {
        for named in periods_in(text).into_iter().map(period) {
            if let Some((key, _)) = self.numbers.iter().find(|(_, it)| worded(it) == named) {
                let text = format!(
                    "the text repeats {named}. Write {{{key}}} or the name of a value in braces, so that it follows the rule."
                );
                self.report.warn(&node.at, text);
            }
        }
    }

    fn filled(&mut self, text: &str, node: &Node) -> String {
        let mut parts = text.split('{');
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let Some((name, rest)) = part.split_once('}') else {
                filled.extend(["{", part]);
                continue;
            };
            match self.word(name.trim()) {
                Ok(word) => filled.push_str(&word),
                Err(text) => self.report.error(&node.at, text),
            }
            filled.push_str(rest);
        }
        filled
    }

    fn word(&mut self, name: &str) -> Result<String, String> {
        if let Some(value) = self.values.get(name) {
            return Ok(worded(&value));
        }
        let own = self.numbers.iter().filter(|(key, _)| key == name);
        let mut own: BTreeSet<String> = own.map(|(_, value)| worded(value)).collect();
        match own.pop_first() {
            Some(word) if own.is_empty() => Ok(word),
            Some(_) => Err(format!(
                "{{{name}}} has several values in this entry: name the one that is meant under values."
            )),
            None => {
                let mut known = self.values.names();
                known.extend(self.numbers.iter().map(|(key, _)| key.as_str()));
                Err(format!(
                    "{{{name}}} is neither a value nor a number of this entry.{}",
                    suggestion(name, &known)
                ))
            }
        }
    }
}
