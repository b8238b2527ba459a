//! Checks on the facts of a council: names that clients use stay accepted, each fact has a description, and facts reported as
//! unused do not change the answer.

use permanence_core::Facts;
use permanence_core::code::camel;
use permanence_core::rulebook::{Clause, Policy};
use permanence_core::unused;
use serde_json::{Map, Value};

use super::{Proof, problems_or_error};
use crate::cases::{self, Case};
use crate::{CouncilPlugin, joined, read_text};

impl<P: CouncilPlugin> Proof<P> {
    /// The names in `tests/accepted_names.txt` that no longer belong to their fact; empty if there is no such file.
    ///
    /// Entries have the form `fact=older,older` and are separated by spaces.
    #[must_use]
    pub fn lost_names(&self) -> Vec<String> {
        problems_or_error(self.test_file("accepted_names.txt").map(|text| {
            let lines = text.lines().filter(|line| !line.starts_with('#'));
            let entries: Vec<&str> = lines.flat_map(str::split_whitespace).collect();
            self.editions().flat_map(|edition| lost(edition, &entries)).collect()
        }))
    }

    /// The questions in `tests/accepted_forms.jsonl` that are rejected; empty if there is no such file.
    ///
    /// Each line contains the facts of one question as JSON, in a form that clients use.
    #[must_use]
    pub fn refused_forms(&self) -> Vec<String> {
        problems_or_error(self.test_file("accepted_forms.jsonl").map(|text| {
            let of_edition = |edition| text.lines().filter_map(move |line| refused(edition, line));
            self.editions().flat_map(of_edition).collect()
        }))
    }

    /// The text of a file in the council's `tests`; empty if there is no such file.
    fn test_file(&self, name: &str) -> Result<String, String> {
        let file = self.folder.join("tests").join(name);
        if file.exists() { read_text(&file) } else { Ok(String::new()) }
    }

    /// The facts without a description.
    #[must_use]
    pub fn facts_without_description(&self) -> Vec<String> {
        let facts = self.editions().flat_map(|edition| edition.dictionary().iter());
        let silent = facts.filter(|(_, fact)| fact.means.trim().is_empty());
        silent.map(|(name, _)| format!("{name} has no description")).collect()
    }

    /// The worked cases whose answer, or that of their capability, changes if the facts reported as unused are left out.
    #[must_use]
    pub fn unused_facts_that_matter(&self) -> Vec<String> {
        problems_or_error(self.cases().and_then(|all| {
            let changed = all.iter().map(|case| self.changed_without_unused(case));
            changed.collect::<Result<Vec<_>, _>>().map(|changed| changed.concat())
        }))
    }

    fn changed_without_unused(&self, case: &Case) -> Result<Vec<String>, String> {
        let mut changed = Vec::new();
        let Some(edition) = self.policy.on(case.as_of) else {
            return Ok(changed);
        };
        let sent = case.request().facts;
        let without = |unused: &[String]| {
            let mut facts = sent.clone();
            facts.retain(|name, _| !unused.contains(name));
            facts
        };
        let unused = unused::by_clause(edition, &case.clause, &sent);
        if !unused.is_empty() {
            let fewer = Case::asking(case.clause.clone(), case.as_of, without(&unused));
            if cases::answer::<P>(&self.policy, case)? != cases::answer::<P>(&self.policy, &fewer)?
            {
                changed.push(format!("{}: {} change the answer", case.title(), unused.join(", ")));
            }
        }
        let Some(capability) = edition.clause(&case.clause).and_then(Clause::capability) else {
            return Ok(changed);
        };
        let unused = unused::by_capability(edition, capability, case.as_of, &sent);
        if !unused.is_empty() {
            let ask = |facts| self.ask(capability, &case.as_of.to_string(), facts);
            // An answer is needed to compare: a refused question says nothing about its facts.
            if let Ok(answer) = ask(&sent)
                && ask(&without(&unused)).as_ref() != Ok(&answer)
            {
                let names = unused.join(", ");
                changed.push(format!("{}, {capability}: {names} change the answer", case.title()));
            }
        }
        Ok(changed)
    }

    /// The clauses whose example has no answer, and those with a worked case with an answer but without an example.
    #[must_use]
    pub fn examples_without_answer(&self) -> Vec<String> {
        problems_or_error(self.cases().map(|cases| {
            let mut wrong = Vec::new();
            for edition in self.editions() {
                let examples = &edition.rulebook.examples;
                for case in cases.iter().filter(|case| case.has_answer()) {
                    let judged = self.policy.on(case.as_of).map(|it| &it.rulebook.edition.id);
                    let lacking = !examples.contains_key(&case.clause);
                    if lacking && judged == Some(&edition.rulebook.edition.id) {
                        wrong.push(format!("{} has no example", case.clause));
                    }
                }
                for (clause, example) in examples {
                    let facts: Map<_, _> = example.facts.clone();
                    let answer = example.as_of.map(|as_of| {
                        let case = Case::asking(clause.clone(), as_of, facts);
                        cases::answer::<P>(&self.policy, &case)
                    });
                    match answer {
                        Some(Ok(Some(answer)))
                            if !answer.results.is_empty() || !answer.findings.is_empty() => {}
                        Some(Err(error)) => wrong.push(format!("{clause}: {error}")),
                        _ => wrong.push(format!("the example of {clause} has no answer")),
                    }
                }
            }
            wrong
        }))
    }
}

/// The reason why these facts are rejected; `None` if they are accepted.
fn refused(edition: &Policy, line: &str) -> Option<String> {
    let facts: Map<String, Value> = match serde_json::from_str(line) {
        Ok(facts) => facts,
        Err(error) => return Some(format!("{line}: {error}")),
    };
    let errors = Facts::read(&facts, edition.dictionary()).err()?;
    Some(format!("{line}: {}", joined(&errors, "; ")))
}

/// The entries with a name that belongs to another fact or is unknown.
fn lost(edition: &Policy, entries: &[&str]) -> Vec<String> {
    let mut lost = Vec::new();
    for entry in entries {
        let (fact, older) = entry.split_once('=').unwrap_or((entry, ""));
        for name in older.split(',').filter(|name| !name.is_empty()).chain([fact]) {
            match edition.dictionary().by_wire_name(&camel(name)) {
                Some((found, _)) if *found == *fact => {}
                Some((found, _)) => lost.push(format!("{name} means {found} instead of {fact}")),
                None => lost.push(format!("{name} is not accepted for {fact}")),
            }
        }
    }
    lost
}
