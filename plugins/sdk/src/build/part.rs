//! One file of a rulebook, and the positions of its entries.

use std::collections::{BTreeMap, HashMap};
use std::fs;
use std::path::{Path, PathBuf};

use permanence_core::facts::{FactDefinition, OlderForms};
use permanence_core::rulebook::{
    Clause, Council, Derived, Duty, Edition, Form, Letter, Panel, Problem, Recorded, Report, Rule,
    Rulebook, Silence, Tracker,
};
use permanence_core::vocabulary::CodeList;
use permanence_core::{Code, FactName};
use serde::Deserialize;
use serde_saphyr::Spanned;

use super::problem::RulebookProblem;

/// The possible content of one file: any part of an edition, and the council.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Part {
    pub council: Option<Council>,
    pub edition: Option<Edition>,
    pub silent: Vec<Silence>,
    pub clauses: Vec<Spanned<Clause>>,
    pub panels: Vec<Spanned<Panel>>,
    pub rules: Vec<Spanned<Rule>>,
    pub forms: Vec<Form>,
    pub letters: Vec<Letter>,
    pub trackers: Vec<Tracker>,
    pub reports: Vec<Report>,
    pub duties: Vec<Duty>,
    pub recorded: Vec<Spanned<Recorded>>,
    pub holders: BTreeMap<Code, Vec<Code>>,
    pub facts: BTreeMap<FactName, FactDefinition>,
    pub derived: BTreeMap<FactName, Spanned<Derived>>,
    /// Other names that questions may use for a fact.
    pub older_names: BTreeMap<FactName, Vec<FactName>>,
    /// Other forms than its type in which questions may give a fact.
    pub older_forms: BTreeMap<FactName, OlderForms>,
    pub codes: BTreeMap<Code, CodeList>,
}

/// The file and line of each entry of a rulebook, by the name that the checks in `core` use for it.
#[derive(Debug, Default)]
pub(super) struct Places(HashMap<String, (PathBuf, u64)>);

impl Part {
    /// Reads a file strictly: an unknown word is an error, so that no entry is silently ignored.
    pub fn read(path: &Path) -> Result<Self, RulebookProblem> {
        let text = fs::read_to_string(path)
            .map_err(|error| RulebookProblem::of(path, format!("cannot be read: {error}")))?;
        let options = serde_saphyr::options! {
            strict_booleans: true,
            reject_unsupported_tags: true,
        };
        serde_saphyr::from_str_with_options(&text, options).map_err(|error| {
            let line = error.location().map(|location| location.line());
            RulebookProblem::new(path, line, error.without_snippet().to_string())
        })
    }

    /// Whether the file contains no part of an edition.
    pub fn is_empty(&self) -> bool {
        self.edition.is_none()
            && self.silent.is_empty()
            && self.clauses.is_empty()
            && self.panels.is_empty()
            && self.rules.is_empty()
            && self.forms.is_empty()
            && self.letters.is_empty()
            && self.trackers.is_empty()
            && self.reports.is_empty()
            && self.duties.is_empty()
            && self.recorded.is_empty()
            && self.holders.is_empty()
            && self.facts.is_empty()
            && self.derived.is_empty()
            && self.older_names.is_empty()
            && self.older_forms.is_empty()
            && self.codes.is_empty()
    }
}

impl Places {
    /// Records the positions of a file's entries, before they are added to `so_far`.
    pub fn note(&mut self, path: &Path, part: &Part, so_far: &Rulebook) {
        let edition = &so_far.edition.id;
        let mut note = |name: String, line: u64| {
            self.0.insert(format!("edition {edition}, {name}"), (path.to_owned(), line));
        };
        for clause in &part.clauses {
            note(format!("clause {}", clause.value.id), clause.referenced.line());
        }
        for panel in &part.panels {
            note(format!("panel {}", panel.value.code), panel.referenced.line());
        }
        for (index, rule) in part.rules.iter().enumerate() {
            note(format!("rule {}", so_far.rules.len() + index + 1), rule.referenced.line());
        }
        for (index, entry) in part.recorded.iter().enumerate() {
            note(
                format!("recorded {}", so_far.recorded.len() + index + 1),
                entry.referenced.line(),
            );
        }
        for (name, derived) in &part.derived {
            note(format!("derived {name}"), derived.referenced.line());
        }
        if part.edition.is_some() {
            self.0.insert(format!("edition {edition}"), (path.to_owned(), 1));
        }
    }

    /// Adds the file and line of the entry to a problem that `core` found.
    pub fn locate(&self, folder: &Path, problem: &Problem) -> RulebookProblem {
        let text = problem.to_string();
        let entry = problem.place.split(" (").next().unwrap_or_default();
        match self.0.get(entry) {
            Some((path, line)) => RulebookProblem::new(path, Some(*line), text),
            None => RulebookProblem::of(folder, text),
        }
    }
}
