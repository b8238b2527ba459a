//! The key `values` of the short format: named numbers and periods that are written once, used by name in rules and texts, and
//! can change on a date.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_core::FactName;
use permanence_core::calendar::{Offset, Unit};
use permanence_core::vocabulary::Vocabulary;
use serde_json::{Value, json};

use super::texts;
use crate::build::report::Report;
use crate::build::yaml::{At, Content, Node};

/// Keys under which a word never names a value. Examples are literal, so that a changed value is noticed.
const LITERAL: [&str; 4] = ["id", "at", "examples", "schema"];

pub(super) struct Values {
    /// Each value with its line, and its content by first day; `None` is the day before all others.
    dated: BTreeMap<String, (At, BTreeMap<Option<NaiveDate>, Node>)>,
    used: BTreeSet<String>,
}

/// The values of one edition.
pub(super) struct InForce<'a> {
    values: BTreeMap<&'a str, &'a Node>,
    used: &'a mut BTreeSet<String>,
}

impl Values {
    pub fn read(files: &[Node], report: &mut Report) -> Self {
        let mut dated = BTreeMap::new();
        let entries = files.iter().filter_map(|file| file.get("values"));
        for (key, value) in entries.flat_map(|it| report.entries("values", it)).collect::<Vec<_>>()
        {
            let Some(name) = report.read::<FactName>(key) else { continue };
            if is_taken(name.as_str(), files) {
                let text = format!("{name} is also a fact or a code: give the value another name.");
                report.error(&key.at, text);
                continue;
            }
            let changes = changes(value, report);
            if dated.insert(name.to_string(), (key.at.clone(), changes)).is_some() {
                report.error(&key.at, format!("the value {name} is defined twice."));
            }
        }
        report.values = dated.keys().cloned().collect();
        Self { dated, used: BTreeSet::new() }
    }

    /// The days on which a value changes.
    pub fn days(&self) -> impl Iterator<Item = NaiveDate> {
        self.dated.values().flat_map(|(_, changes)| changes.keys().flatten().copied())
    }

    /// Puts the values of a day into a file's rules and texts. `None` if the file grows beyond `words_left`.
    pub fn apply(
        &mut self,
        file: &mut Node,
        day: Option<NaiveDate>,
        words_left: &mut usize,
        report: &mut Report,
    ) -> Option<()> {
        let values = self.dated.iter().filter_map(|(name, (_, changes))| {
            let (_, value) = changes.range(..=day).next_back().or(changes.first_key_value())?;
            Some((name.as_str(), value))
        });
        let mut values = InForce { values: values.collect(), used: &mut self.used };
        file.remove("values");
        values.replace(file, words_left)?;
        texts::fill(file, &mut values, report);
        Some(())
    }

    pub fn warn_of_unused(&self, report: &mut Report) {
        for (name, (at, _)) in self.dated.iter().filter(|(name, _)| !self.used.contains(*name)) {
            report.warn(at, format!("no rule or text uses the value {name}."));
        }
    }
}

impl InForce<'_> {
    pub fn names(&self) -> Vec<&str> {
        self.values.keys().copied().collect()
    }

    /// What a word means: `limit`, `-limit` for the time before, or a period's `limit.amount`, `limit.unit` and `limit.days`.
    pub fn get(&mut self, word: &str) -> Option<Node> {
        let rest = word.strip_prefix('-').unwrap_or(word);
        let (name, part) = rest.split_once('.').unwrap_or((rest, ""));
        let value = *self.values.get(name)?;
        self.used.insert(name.to_owned());
        let sign = if word.starts_with('-') { -1 } else { 1 };
        let offset = value.typed::<Offset>().ok();
        let offset = offset.map(|it| Offset { amount: it.amount.saturating_mul(sign), ..it });
        let changed = match (part, offset, value.typed::<i32>().ok()) {
            ("", Some(offset), _) => json!(offset),
            ("amount", Some(offset), _) => json!(offset.amount),
            ("unit", Some(offset), _) => json!(offset.unit),
            ("days", Some(Offset { amount, unit }), _) => match unit {
                Unit::Weeks => json!(amount.saturating_mul(7)),
                _ => json!((unit == Unit::CalendarDays).then_some(amount)),
            },
            ("", None, Some(number)) => json!(number.saturating_mul(sign)),
            // A value with a mistake is reported at its own line.
            ("", ..) => return Some(value.clone()),
            _ => return None,
        };
        Some(Node::from_json(changed, &value.at))
    }

    fn replace(&mut self, node: &mut Node, words_left: &mut usize) -> Option<()> {
        *words_left = words_left.checked_sub(1)?;
        match &mut node.content {
            Content::Word(Value::String(_), word) => {
                if let Some(value) = self.get(word) {
                    *words_left = words_left.checked_sub(value.items().len())?;
                    *node = value;
                }
            }
            Content::Word(..) => {}
            Content::List(items) => {
                for mut item in std::mem::take(items) {
                    let was_word = item.word().is_some();
                    self.replace(&mut item, words_left)?;
                    match item.content {
                        Content::List(more) if was_word => items.extend(more),
                        _ => items.push(item),
                    }
                }
            }
            Content::Map(entries) => {
                for (key, value) in entries {
                    // The key `at` is usually literal, but a cut-off under it can name a value.
                    let is_literal = key.word().is_some_and(|key| LITERAL.contains(&key))
                        && (key.word() != Some("at") || value.word().is_some());
                    if is_literal {
                        *words_left = words_left.checked_sub(value.all().len())?;
                    } else {
                        self.replace(value, words_left)?;
                    }
                }
            }
        }
        Some(())
    }
}

fn changes(value: &Node, report: &mut Report) -> BTreeMap<Option<NaiveDate>, Node> {
    let mut changes = BTreeMap::new();
    for (day, content) in value.entries() {
        let (word, first_day) = (day.word().unwrap_or_default(), day.typed::<NaiveDate>().ok());
        if first_day.is_none() && word != "initially" {
            let text = format!(
                "{word} is neither initially nor a day of the calendar, such as 2026-09-01."
            );
            report.error(&day.at, text);
        }
        changes.insert(first_day, content.clone());
    }
    if value.entries().is_empty() {
        changes.insert(None, value.clone());
    } else if !changes.contains_key(&None) {
        report.error(&value.at, "a value that changes needs the key initially.");
    }
    let is_word = |node: &Node| node.word().is_some() && !node.is_null();
    for content in changes.values() {
        let is_list = matches!(&content.content, Content::List(items) if items.iter().all(is_word));
        if !is_word(content) && !is_list {
            report.error(&content.at, "a value is a number, a period, a code or a list of codes.");
        }
    }
    changes
}

/// Whether a word in a rule could mean something else than the value.
fn is_taken(name: &str, files: &[Node]) -> bool {
    let shared = Vocabulary::shared();
    let under = |key: &'static str| files.iter().filter_map(move |file| file.get(key));
    let lists =
        under("codes").flat_map(Node::entries).map(|(_, list)| list.get("codes").unwrap_or(list));
    let mut own = lists.chain(under("facts")).chain(under("derived")).chain(under("panels"));
    shared.facts().contains_key(name)
        || shared.lists().values().any(|list| list.codes.contains_key(name))
        || own.any(|map| map.get(name).is_some())
}
