//! Collects the errors and warnings while a rulebook is read, so that all are reported together and each only once.

use std::collections::{BTreeMap, BTreeSet};

use permanence_core::ClauseId;
use permanence_core::facts::closest_word;
use serde::de::DeserializeOwned;

use super::problem::RulebookProblem;
use super::yaml::{At, Content, Node};

/// The most mistakes that are listed.
const MAX_PROBLEMS: usize = 200;

#[derive(Debug, Default)]
pub(super) struct Report {
    pub errors: Vec<RulebookProblem>,
    pub warnings: Vec<RulebookProblem>,
    /// The number of errors, with those that were found again in another edition.
    pub count: usize,
    /// The names of entries that could not be read. A reference to one of them is not another mistake.
    pub excused: BTreeSet<String>,
    /// The names under `values`, as suggestions for a misspelt word.
    pub values: Vec<String>,
    /// The line of each clause whose rule its author wrote.
    pub written: BTreeMap<ClauseId, At>,
}

impl Report {
    pub fn error(&mut self, at: &At, text: impl Into<String>) {
        self.add(at.problem(text));
    }

    pub fn add(&mut self, problem: RulebookProblem) {
        self.count += 1;
        push(&mut self.errors, problem);
    }

    pub fn warn(&mut self, at: &At, text: impl Into<String>) {
        push(&mut self.warnings, at.problem(text));
    }

    /// Reads an entry. A key with a mistake is reported and left out, so that the other keys are checked too.
    pub fn read<T: DeserializeOwned>(&mut self, entry: &Node) -> Option<T> {
        let mut rest: Option<Node> = None;
        loop {
            let error = match rest.as_ref().unwrap_or(entry).typed() {
                Ok(value) => return Some(value),
                Err(error) => error,
            };
            if rest.is_some() && error.keys.is_empty() {
                // The entry fails only because a faulty key was left out, and that is already reported.
                return None;
            }
            let values: Vec<&str> = self.values.iter().map(String::as_str).collect();
            let word = error.word.as_deref().filter(|word| !word.contains(' '));
            let mut text = error.to_string();
            if let Some(value) = word.and_then(|word| closest_word(word, &values))
                && !text.ends_with('?')
            {
                text = format!("{text} Did you mean the value {value}?");
            }
            self.error(error.at.as_ref().unwrap_or(&entry.at), text);
            let rest = rest.get_or_insert_with(|| entry.clone());
            rest.remove(error.keys.last()?)?;
            if rest.entries().is_empty() || self.errors.len() == MAX_PROBLEMS {
                return None;
            }
        }
    }

    /// The items of a list.
    pub fn items<'a>(&mut self, key: &str, list: &'a Node) -> &'a [Node] {
        if !matches!(list.content, Content::List(_)) && !list.is_null() {
            self.error(&list.at, format!("{key} is a list: begin each entry with a dash."));
        }
        list.items()
    }

    /// The keys and values of a map.
    pub fn entries<'a>(&mut self, key: &str, map: &'a Node) -> &'a [(Node, Node)] {
        if !matches!(map.content, Content::Map(_)) && !map.is_null() {
            self.error(&map.at, format!("{key} needs names, each with a colon and its entry."));
        }
        map.entries()
    }

    pub fn excuse(&mut self, name: Option<&Node>) {
        self.excused.extend(name.and_then(Node::word).map(str::to_owned));
    }
}

fn push(problems: &mut Vec<RulebookProblem>, problem: RulebookProblem) {
    if problems.len() < MAX_PROBLEMS && !problems.contains(&problem) {
        problems.push(problem);
    }
}
