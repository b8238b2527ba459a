//! Collects the entries of one edition of a rulebook while its files are read. It holds them in the long form, and remembers the
//! line of each, so that a mistake can be reported where it was written.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use permanence_core::rulebook::{
    Clause, Duty, Edition, Form, Letter, Panel, Report as PolicyReport, Rule, Rulebook, Tracker,
    mistakes,
};
use permanence_core::scope::{Scope, Scoped};
use permanence_core::vocabulary::{CodeEntry, CodeList, ScopeTable};
use permanence_core::{Code, FactName};
use serde::de::DeserializeOwned;
use serde_json::json;

use super::report::Report;
use super::short::Per;
use super::yaml::{At, Node, suggestion};

/// The keys of a file in the long form.
pub(super) const KEYS: [&str; 21] = [
    "format",
    "council",
    "edition",
    "silent",
    "clauses",
    "panels",
    "rules",
    "forms",
    "letters",
    "filing",
    "trackers",
    "reports",
    "duties",
    "recorded",
    "holders",
    "facts",
    "derived",
    "older_names",
    "older_forms",
    "codes",
    "scopes",
];

/// The keys that make a clause of the short format a rule.
pub(super) const RULE_KEYS: [&str; 6] =
    ["due", "requires", "task", "long_term_home_needs", "coded", "rules"];

pub(super) struct Draft<'a> {
    pub rulebook: Rulebook,
    pub report: &'a mut Report,
    /// Where each entry is written, by the name that the checks in `core` have for it.
    places: HashMap<String, Node>,
    older_names: Vec<(FactName, Vec<FactName>, At)>,
}

impl<'a> Draft<'a> {
    pub fn new(edition: Edition, report: &'a mut Report) -> Self {
        let rulebook = Rulebook {
            edition,
            silent: Vec::new(),
            clauses: Vec::new(),
            panels: Vec::new(),
            rules: Vec::new(),
            forms: Vec::new(),
            letters: Vec::new(),
            filing: Vec::new(),
            trackers: Vec::new(),
            reports: Vec::new(),
            duties: Vec::new(),
            recorded: Vec::new(),
            holders: BTreeMap::new(),
            facts: BTreeMap::new(),
            derived: BTreeMap::new(),
            codes: BTreeMap::new(),
            older_forms: BTreeMap::new(),
            examples: BTreeMap::new(),
        };
        Self { rulebook, report, places: HashMap::new(), older_names: Vec::new() }
    }

    /// Adds the entries that a file has under a key. `also` are the further keys that the file's format allows.
    pub fn add(&mut self, key: &Node, content: &Node, also: &[&str]) {
        match key.word().unwrap_or_default() {
            "format" | "council" | "edition" => {}
            list @ ("silent" | "clauses" | "panels" | "rules" | "forms" | "letters" | "filing"
            | "trackers" | "reports" | "duties" | "recorded") => {
                let entries = self.report.items(list, content).iter();
                for entry in &entries.flat_map(|it| one_per_fact(list, it)).collect::<Vec<Node>>() {
                    if self.push(list, entry, entry).is_none() {
                        self.report.excuse(entry.get("id").or(entry.get("code")));
                    }
                }
            }
            map @ ("holders" | "facts" | "derived" | "older_names" | "older_forms" | "codes") => {
                for (name, entry) in self.report.entries(map, content) {
                    self.define(map, name, entry);
                }
                self.places.insert(map.to_owned(), content.clone());
            }
            "scopes" => {
                for (what, scopes) in self.report.read::<ScopeTable>(content).unwrap_or_default() {
                    for (scope, names) in scopes {
                        names.into_iter().for_each(|name| self.scope(what, name, scope, content));
                    }
                    self.places.insert(format!("codes {}", what.list()), content.clone());
                }
            }
            unknown if !also.contains(&unknown) => {
                let hint = suggestion(unknown, &[&KEYS, also].concat());
                self.report.error(&key.at, format!("{unknown} is not a key of a rulebook.{hint}"));
            }
            _ => {}
        }
    }

    /// Adds an entry to a list. Its mistakes are searched for in `source`.
    pub fn push(&mut self, list: &str, entry: &Node, source: &Node) -> Option<()> {
        let (book, report) = (&mut self.rulebook, &mut *self.report);
        let place = match list {
            "clauses" => {
                push(report, entry, &mut book.clauses, |it: &Clause, _| format!("clause {}", it.id))
            }
            "panels" => {
                push(report, entry, &mut book.panels, |it: &Panel, _| format!("panel {}", it.code))
            }
            "rules" => {
                push(report, entry, &mut book.rules, |_: &Rule, number| format!("rule {number}"))
            }
            "forms" => {
                push(report, entry, &mut book.forms, |it: &Form, _| format!("form {}", it.code))
            }
            "letters" => push(report, entry, &mut book.letters, |it: &Letter, _| {
                format!("letter {}", it.code)
            }),
            "filing" => {
                push(report, entry, &mut book.filing, |_, number| format!("filing {number}"))
            }
            "trackers" => push(report, entry, &mut book.trackers, |it: &Tracker, _| {
                format!("tracker {}", it.code)
            }),
            "reports" => {
                push(report, entry, &mut book.reports, |policy_report: &PolicyReport, _| {
                    format!("report {}", policy_report.code)
                })
            }
            "duties" => {
                push(report, entry, &mut book.duties, |it: &Duty, _| format!("duty {}", it.code))
            }
            "recorded" => {
                push(report, entry, &mut book.recorded, |_, number| format!("recorded {number}"))
            }
            _ => push(report, entry, &mut book.silent, |_, number| format!("silent {number}")),
        };
        self.places.insert(place?, source.clone());
        if let Some(id) =
            source.get("id").filter(|_| list == "clauses" && source.get("says").is_some())
            && let Ok(clause) = id.typed()
            && (source.get("topic").is_some()
                || RULE_KEYS.iter().any(|key| source.get(key).is_some()))
        {
            self.report.written.insert(clause, id.at.clone());
        }
        Some(())
    }

    /// Adds an entry that has a name.
    pub fn define(&mut self, map: &str, name: &Node, entry: &Node) {
        let mut entry = entry.clone();
        if map == "facts"
            && let Some(stated) = entry.remove("scope")
            && let Some((name, scope)) = self.report.read(name).zip(self.report.read(&stated))
        {
            self.scope(Scoped::Facts, name, scope, &stated);
        }
        if map == "facts"
            && let Some(stated) = entry.remove("per")
            && let Some((name, per)) = self.report.read(name).zip(self.report.read::<Per>(&stated))
        {
            let kind = entry.get("type").and_then(|it| it.typed().ok());
            self.scope(Scoped::Facts, name, per.scope(kind.as_ref()), &stated);
        }
        match self.try_define(map, name, &entry) {
            Some(true) => {}
            Some(false) => {
                let what = if map == "codes" { "code list" } else { "fact" };
                let text = format!("the {what} {} is defined twice", name.word().unwrap_or(map));
                self.report.error(&name.at, text);
            }
            None => self.report.excuse(Some(name)),
        }
    }

    /// Records a scope. Scopes are stored as code lists, so that older plugins can still read the built document.
    fn scope(&mut self, what: Scoped, name: Code, scope: Scope, source: &Node) {
        let Ok(list) = Code::new(what.list()) else { return };
        let entry = CodeEntry { label: String::new(), group: Code::new(scope.code()).ok() };
        if self.rulebook.codes.entry(list).or_default().codes.insert(name.clone(), entry).is_some()
        {
            self.report
                .error(source.line_of(Some(name.as_str())), format!("{name} has two scopes."));
        }
    }

    /// Adds an entry that has a name, and returns whether the name is new.
    fn try_define(&mut self, map: &str, name: &Node, entry: &Node) -> Option<bool> {
        let (book, report) = (&mut self.rulebook, &mut *self.report);
        if let "holders" | "codes" = map {
            let code: Code = report.read(name)?;
            if map == "codes" {
                return Some(book.codes.insert(code, report.read::<CodeList>(entry)?).is_none());
            }
            book.holders.entry(code).or_default().extend(report.read::<Vec<Code>>(entry)?);
            return Some(true);
        }
        let fact: FactName = report.read(name)?;
        let (kind, is_new) = match map {
            "facts" => ("fact", book.facts.insert(fact.clone(), report.read(entry)?).is_none()),
            "derived" => {
                ("derived", book.derived.insert(fact.clone(), report.read(entry)?).is_none())
            }
            "older_forms" => {
                book.older_forms.insert(fact.clone(), report.read(entry)?);
                self.older_names.push((fact, Vec::new(), name.at.clone()));
                return Some(true);
            }
            _ => {
                self.older_names.push((fact, report.read(entry)?, name.at.clone()));
                return Some(true);
            }
        };
        self.places.insert(format!("{kind} {fact}"), Node { at: name.at.clone(), ..entry.clone() });
        Some(is_new)
    }

    /// Checks the edition as a whole. Without `format: 2`, a mistake that leaves the rulebook usable is only a warning.
    pub fn finish(mut self, start: &At, is_short: bool) -> Rulebook {
        for (name, older, at) in self.older_names {
            match self.rulebook.facts.get_mut(&name) {
                Some(fact) => fact.aliases.extend(older),
                None if self.report.excused.contains(name.as_str()) => {}
                None => {
                    let text = format!(
                        "{name} has older names or forms, but no file here defines this fact"
                    );
                    self.report.error(&at, text);
                }
            }
        }
        let mut seen: BTreeSet<(String, u64, String)> = BTreeSet::new();
        for mistake in mistakes(&self.rulebook) {
            let word = mistake.word.as_deref();
            let entry = mistake.place.split(", ").next().unwrap_or_default();
            let at = self.places.get(entry).map_or(start, |node| node.line_of(word));
            let same = word.unwrap_or(&mistake.text).to_owned();
            if word.is_some_and(|word| self.report.excused.contains(word))
                || !seen.insert((at.file.display().to_string(), at.line, same))
            {
                continue;
            }
            let rule = entry.strip_prefix("rule ").and_then(|number| number.parse::<usize>().ok());
            let rule = rule.and_then(|number| self.rulebook.rules.get(number.checked_sub(1)?));
            let (place, edition) = (&mistake.place, &self.rulebook.edition.id);
            let place = match (rule.and_then(|rule| rule.clauses.first()), is_short) {
                (Some(clause), true) => format!("clause {clause}"),
                (None, true) if entry.starts_with("recorded") => "recorded".to_owned(),
                (None, true) => place.clone(),
                (Some(clause), false) => format!("edition {edition}, {place} ({clause})"),
                (None, false) => format!("edition {edition}, {place}"),
            };
            let text = format!("{place}: {}", mistake.text);
            match mistake.is_fatal || is_short {
                true => self.report.error(at, text),
                false => self.report.warn(at, text),
            }
        }
        self.rulebook
    }
}

/// Expands an entry of `recorded` that has `facts` into one entry for each fact.
fn one_per_fact(list: &str, entry: &Node) -> Vec<Node> {
    let mut shared = entry.clone();
    let Some(facts) = shared
        .remove("facts")
        .filter(|it| list == "recorded" && !it.entries().is_empty() && entry.get("fact").is_none())
    else {
        return vec![entry.clone()];
    };
    let one = |(name, own): &(Node, Node)| {
        let mut one = own
            .word()
            .map_or_else(|| own.clone(), |it| Node::from_json(json!({ "member": it }), &own.at));
        one.set_default("fact", name.clone());
        for (key, value) in shared.entries() {
            one.set_default(key.word().unwrap_or_default(), value.clone());
        }
        one
    };
    facts.entries().iter().map(one).collect()
}

/// Reads an entry into its list, and returns the name of its place.
fn push<T: DeserializeOwned>(
    report: &mut Report,
    entry: &Node,
    list: &mut Vec<T>,
    place: impl Fn(&T, usize) -> String,
) -> Option<String> {
    let value = report.read(entry)?;
    let place = place(&value, list.len() + 1);
    list.push(value);
    Some(place)
}
