//! Expands the short rulebook format (`format: 2`), which council officers write, into the long form. The evaluator knows only
//! the long form.
//!
//! This file splits a rulebook into editions and handles its top-level keys. `clause.rs` expands clauses, and `panel.rs` panels.

mod clause;
mod code_lists;
mod due;
mod england;
mod example;
mod forms;
mod misleading;
mod never;
mod panel;
mod per;
mod texts;
mod values;

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_core::facts::FactDefinition;
use permanence_core::rulebook::{Council, Derived, Edition, Panel, Recorded, Rule, Rulebook};
use permanence_core::vocabulary::{CodeEntry, CodeList, Vocabulary};
use permanence_core::weekly::Practice;
use permanence_core::{ClauseId, Code, FactName, rulebook};
use schemars::JsonSchema;
use serde_json::{Value, json};

use super::draft::Draft;
use super::examples::Example;
use super::report::Report;
use super::yaml::{At, Node, suggestion};
use forms::Either;
pub(super) use per::Per;
use values::Values;

/// The keys that only this format has.
const KEYS: [&str; 3] = ["values", "stories", "practice"];
/// Maximum number of editions into which the dates in one rulebook may split it.
const MAX_EDITIONS: usize = 50;
/// Maximum number of words in all those editions together.
const MAX_WORDS: usize = 500_000;

type Labels = BTreeMap<Code, Either<String, CodeEntry>>;

/// A council's permanence policy. With only `format` and `council` it applies the law of England.
#[derive(JsonSchema)]
#[schemars(rename = "Rulebook", deny_unknown_fields)]
#[expect(dead_code, reason = "it describes the file, whose entries are read one by one")]
pub(super) struct File {
    /// Always `2`.
    format: Option<u8>,
    /// The council.
    council: Option<Council>,
    /// The name of the policy document. Default: id `1`.
    edition: Option<Edition>,
    /// Numbers, periods and lists that several clauses use, or that [change on a date](rulebook.md#changes-on-a-date).
    values: Option<BTreeMap<FactName, Value>>,
    /// The council's own codes with their labels, by list. A list may be new.
    codes: Option<BTreeMap<Code, Either<Labels, CodeList>>>,
    /// The panels by their codes.
    panels: Option<Either<BTreeMap<Code, panel::ShortPanel>, Vec<Panel>>>,
    /// The council's own facts. One with a `type` is entered by hand; any other is derived.
    facts: Option<BTreeMap<FactName, Either<FactDefinition, Derived>>>,
    /// Long form: what shared facts, forms, types of request and tasks belong to, such as `forms: { placement: [carer_talk] }`. It has the
    /// keys `facts`, `forms`, `requests` and `tasks`, each with names by their [scope](#scope).
    scopes: Option<BTreeMap<Code, BTreeMap<Code, Vec<Code>>>>,
    /// The clauses, each with its text, its rule and its examples.
    clauses: Option<Vec<clause::ShortClause>>,
    /// The documents that go on the file of the child or the carers in the case system.
    filing: Option<Vec<rulebook::Filing>>,
    /// Other limits for [the warnings of drift](weekly-list.md#warnings-of-drift).
    practice: Option<BTreeMap<Code, Value>>,
    /// The folder with the stories, relative to this file.
    stories: Option<String>,
    /// Long form: rules that implement several clauses.
    rules: Option<Vec<Rule>>,
    /// Long form: which record gives which fact, and completes which task.
    recorded: Option<Vec<Recorded>>,
    /// Long form: derived facts.
    derived: Option<BTreeMap<FactName, Derived>>,
    /// Long form: for a post, the roles of the API whose holders hold it too.
    holders: Option<BTreeMap<Code, Vec<Code>>>,
    /// Long form: topics on which the policy says nothing.
    silent: Option<Vec<rulebook::Silence>>,
    /// Long form: the forms that the policy requires.
    forms: Option<Vec<rulebook::Form>>,
    /// Long form: the wording of its letters.
    letters: Option<Vec<rulebook::Letter>>,
    /// Long form: its trackers.
    trackers: Option<Vec<rulebook::Tracker>>,
    /// Long form: its reports.
    reports: Option<Vec<rulebook::Report>>,
    /// Long form: what the council has to do again and again.
    duties: Option<Vec<rulebook::Duty>>,
    /// Long form: other names that clients use for a fact.
    older_names: Option<BTreeMap<FactName, Vec<FactName>>>,
    /// Long form: older forms in which clients send a fact.
    older_forms: Option<BTreeMap<FactName, permanence_core::facts::OlderForms>>,
}

/// The edition of a rulebook that names none.
pub(super) fn first_edition() -> Edition {
    let (id, title) = ("1".to_owned(), "Permanence policy".to_owned());
    Edition { id, title, effective_from: None, effective_to: None, published: None }
}

/// One edition for each period in which no value, panel or clause changes.
pub(super) fn editions(
    files: &[Node],
    edition: Option<Edition>,
    start: &At,
    report: &mut Report,
    examples: &mut Vec<Example>,
) -> Vec<Rulebook> {
    let whole = edition.unwrap_or_else(first_edition);
    let mut values = Values::read(files, report);
    let mut changes: BTreeSet<NaiveDate> = values.days().chain(days_of_entries(files)).collect();
    changes.retain(|day| {
        whole.effective_from.is_none_or(|from| from < *day)
            && whole.effective_to.is_none_or(|to| *day <= to)
    });
    if changes.len() >= MAX_EDITIONS {
        report.error(start, format!("its dates make more than {MAX_EDITIONS} editions."));
        return Vec::new();
    }
    let firsts = std::iter::once(whole.effective_from).chain(changes.iter().copied().map(Some));
    let lasts = changes.iter().map(NaiveDate::pred_opt).chain([whole.effective_to]);
    let (mut editions, mut words_left) = (Vec::new(), MAX_WORDS);
    for (from, to) in firsts.zip(lasts) {
        let mut edition = Edition { effective_from: from, effective_to: to, ..whole.clone() };
        if let Some(from) = from.filter(|_| !editions.is_empty()) {
            edition.id = format!("{}-from-{from}", whole.id);
        }
        let mut files = files.to_vec();
        if files.iter_mut().any(|file| values.apply(file, from, &mut words_left, report).is_none())
        {
            report.error(start, format!("its editions have more than {MAX_WORDS} words together."));
            return Vec::new();
        }
        let mut expansion = Expansion {
            draft: Draft::new(edition, report),
            files: &files,
            examples,
            new_codes: Vec::new(),
            new_facts: BTreeMap::new(),
            of_panels: BTreeSet::new(),
            of_hearings: Vec::new(),
        };
        // The texts of a panel use the labels of the council's codes.
        let entries = files.iter().flat_map(Node::entries);
        let (codes, others): (Vec<_>, Vec<_>) =
            entries.partition(|(key, _)| key.word() == Some("codes"));
        let lists =
            codes.into_iter().flat_map(|(_, it)| expansion.draft.report.entries("codes", it));
        let mut lists: Vec<_> = lists.collect();
        // Codes can be added to a list that another file has written out.
        lists.sort_by_key(|(_, list)| list.get("codes").is_none());
        lists.into_iter().for_each(|(name, list)| expansion.codes(name, list));
        for (key, content) in others {
            expansion.add(key, content);
        }
        editions.push(expansion.finish(start));
    }
    values.warn_of_unused(report);
    editions
}

/// The days on which a panel or a clause begins or has ended.
fn days_of_entries(files: &[Node]) -> impl Iterator<Item = NaiveDate> {
    let clauses = files.iter().filter_map(|file| file.get("clauses")).flat_map(Node::items);
    let panels = files.iter().filter_map(|file| file.get("panels")).flat_map(Node::entries);
    clauses.chain(panels.map(|(_, panel)| panel)).flat_map(|entry| {
        let day = |key: &str| entry.get(key)?.typed::<NaiveDate>().ok();
        [day("effective_from"), day("effective_to").and_then(|last| last.succ_opt())]
            .into_iter()
            .flatten()
    })
}

/// One edition while it is expanded.
struct Expansion<'a> {
    draft: Draft<'a>,
    files: &'a [Node],
    examples: &'a mut Vec<Example>,
    /// Codes that an entry introduces by using them, with their lists.
    new_codes: Vec<(&'static str, Code)>,
    /// Facts that an entry introduces by using them.
    new_facts: BTreeMap<String, Node>,
    /// The ids that panels gave to their clauses, each with the entry that it is about.
    of_panels: BTreeSet<(ClauseId, String)>,
    /// The generated facts on hearings that clauses share: what identifies each, and its name.
    of_hearings: Vec<(due::HearingFactKey, String)>,
}

impl Expansion<'_> {
    fn add(&mut self, key: &Node, content: &Node) {
        match key.word().unwrap_or_default() {
            "clauses" => {
                for clause in self.draft.report.items("clauses", content) {
                    self.clause(clause);
                }
            }
            "panels" if content.items().is_empty() => {
                for (code, panel) in self.draft.report.entries("panels", content) {
                    self.panel(code, panel);
                }
            }
            "facts" => {
                for (name, fact) in self.draft.report.entries("facts", content) {
                    let mut keys = fact.entries().iter().map(|(key, _)| key.word());
                    let is_typed = keys.clone().any(|key| matches!(key, Some("type" | "aliases")))
                        || keys.all(|key| matches!(key, Some("means" | "planned" | "per")));
                    self.check_where(fact);
                    self.warn_of_tests(fact, false);
                    self.draft.define(if is_typed { "facts" } else { "derived" }, name, fact);
                }
            }
            "practice" => {
                for (name, limit) in self.draft.report.entries("practice", content) {
                    self.practice(name, limit);
                }
            }
            _ => self.draft.add(key, content, &KEYS),
        }
    }

    /// Sets the limit of a warning of drift.
    fn practice(&mut self, name: &Node, limit: &Node) {
        let (word, value) = (name.word().unwrap_or_default(), limit.typed().unwrap_or_default());
        let Some(clause) = Practice::clause(word, &value) else {
            let names = Practice::names();
            let hint = suggestion(word, &names.iter().map(String::as_str).collect::<Vec<_>>());
            return self.draft.report.error(&name.at, format!("{word} is not a warning.{hint}"));
        };
        self.push("clauses", json!(clause), limit);
    }

    /// Adds an entry of the long form that follows from `source`.
    fn push(&mut self, list: &str, entry: Value, source: &Node) {
        self.draft.push(list, &Node::from_json(entry, &source.at), source);
    }

    /// Defines a derived fact that follows from this line.
    fn derive(&mut self, name: &str, fact: Value, at: &At) {
        self.draft.define("derived", &Node::from_json(name.into(), at), &Node::from_json(fact, at));
    }

    /// Defines a fact unless the rulebook does. Returns whether this is its first use.
    fn implied_fact(&mut self, name: &str, fact: Node) -> bool {
        self.new_facts.insert(name.to_owned(), fact).is_none()
    }

    /// Whether an entry with these days belongs to the edition.
    fn is_in_force(&mut self, from: Option<NaiveDate>, to: Option<NaiveDate>, at: &At) -> bool {
        if from.zip(to).is_some_and(|(from, to)| to < from) {
            self.draft.report.error(at, "effective_to is before effective_from.");
        }
        let day = self.draft.rulebook.edition.effective_from.unwrap_or(NaiveDate::MIN);
        from.is_none_or(|from| from <= day) && to.is_none_or(|to| day <= to)
    }

    /// The council's additions to a shared code list.
    fn own_codes(&mut self, list: &str) -> Option<&mut BTreeMap<Code, CodeEntry>> {
        let shared = Vocabulary::shared();
        let (name, known) = shared.lists().get_key_value(list)?;
        let empty =
            || CodeList { title: known.title.clone(), open: known.open, codes: BTreeMap::new() };
        Some(&mut self.draft.rulebook.codes.entry(name.clone()).or_insert_with(empty).codes)
    }

    fn finish(mut self, start: &At) -> Rulebook {
        self.check_stated_deadlines();
        let known = Vocabulary::shared().with_lists(&self.draft.rulebook.codes);
        for (name, fact) in std::mem::take(&mut self.new_facts) {
            if !known.facts().contains_key(&*name)
                && !self.draft.rulebook.facts.contains_key(&*name)
            {
                self.draft.define("facts", &Node::from_json(name.into(), &fact.at), &fact);
            }
        }
        for (list, code) in std::mem::take(&mut self.new_codes) {
            let has = |list| known.lists().get(list).is_some_and(|it| it.codes.contains_key(&code));
            if !(has(list) || (list == "flags" && has("errors")))
                && let Some(own) = self.own_codes(list)
            {
                own.insert(code, CodeEntry::default());
            }
        }
        self.draft.finish(start, true)
    }
}
