//! Finds rules that are too certain when a fact is missing: without the fact, they accept a request that they refused, or drop a
//! finding.
//!
//! Each worked case is repeated without one of its facts, and with `true` in place of a date.
//! Then a refusal must not become an acceptance, a quorum must not become a certain lack of quorum, and a finding of drift must
//! not disappear: the answer has to say `cannot_be_known`.
//! `silent.csv`, next to the rulebook, lists the exceptions, with the columns `clause`, `fact` and `why`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use permanence_core::evaluation::{Answer, Certainty, Effect, Finding, Severity};
use permanence_core::rulebook::CouncilPolicy;
use permanence_core::{Capability, ClauseId};
use serde_json::Value;

use crate::CouncilPlugin;
use crate::cases::{self, Case};

/// The facts without which a clause may stay silent: clause and fact, with the reason.
pub type Silent = BTreeMap<(String, String), String>;

/// The exceptions listed in a council's folder; empty if there is no `silent.csv`.
pub fn listed(folder: &Path) -> Result<Silent, String> {
    let file = folder.join("silent.csv");
    if !file.exists() {
        return Ok(Silent::new());
    }
    let wrong = |error: String| format!("{}: {error}", file.display());
    let text = std::fs::read_to_string(&file).map_err(|error| wrong(error.to_string()))?;
    let lines = text.lines().skip(1).filter(|line| !line.is_empty());
    lines
        .map(|line| {
            let mut cells = line.splitn(3, ',').map(str::trim);
            match (cells.next(), cells.next(), cells.next()) {
                (Some(clause), Some(fact), Some(why)) if !why.is_empty() => {
                    Ok(((clause.to_owned(), fact.to_owned()), why.to_owned()))
                }
                _ => Err(wrong(format!("not an entry of the form clause,fact,why: {line}"))),
            }
        })
        .collect()
}

/// A message for each clause that is too certain without a fact, and for each exception that is not needed.
pub fn too_sure<P: CouncilPlugin>(
    policy: &CouncilPolicy,
    cases: &[Case],
    silent: &Silent,
) -> Result<Vec<String>, String> {
    let drift = drift(policy);
    let mut found = BTreeSet::new();
    let mut used = BTreeSet::new();
    for case in cases {
        let Some(known) = cases::answer::<P>(policy, case)? else {
            continue;
        };
        for (fact, value) in &case.facts {
            let variants = [
                ("without", Some(without(case, fact))),
                ("with only a yes for", with_a_yes(case, fact, value)),
            ];
            for (how, less) in variants {
                let Some(less) = less else { continue };
                // Not every fact accepts `true` in place of a date.
                let Ok(Some(answer)) = cases::answer::<P>(policy, &less) else {
                    continue;
                };
                let drift = drift.contains(&case.clause) && less.facts.values().any(says_something);
                let faults = faults(&known, &answer, drift);
                let exception = (case.clause.to_string(), fact.clone());
                if !faults.is_empty() && silent.contains_key(&exception) {
                    used.insert(exception);
                    continue;
                }
                let sentence = |fault| format!("{} {how} {fact}: {fault}", case.clause);
                found.extend(faults.into_iter().map(sentence));
            }
        }
    }
    let unused = silent.keys().filter(|exception| !used.contains(*exception));
    let unused = unused.map(|(clause, fact)| {
        format!("{clause} is not silent without {fact}: remove the entry from silent.csv")
    });
    Ok(found.into_iter().chain(unused).collect())
}

/// The clauses whose findings are drift: children who are overdue.
fn drift(policy: &CouncilPolicy) -> BTreeSet<ClauseId> {
    let editions = policy.editions().iter();
    let rules = editions.flat_map(|edition| edition.rules(Capability::Exceptions));
    rules.flat_map(|rule| rule.clauses.iter().cloned()).collect()
}

fn without(case: &Case, fact: &str) -> Case {
    let mut less = case.clone();
    less.facts.remove(fact);
    less
}

/// The case with `true` in place of a date that is not in the future.
fn with_a_yes(case: &Case, fact: &str, value: &Value) -> Option<Case> {
    let day: chrono::NaiveDate = value.as_str()?.parse().ok()?;
    (day <= case.as_of).then(|| {
        let mut less = case.clone();
        less.facts.insert(fact.to_owned(), true.into());
        less
    })
}

/// Whether a fact says that something exists or happened. If none does, the question is not about a particular child.
fn says_something(value: &Value) -> bool {
    match value {
        Value::Null | Value::Bool(false) => false,
        Value::Array(entries) => !entries.is_empty(),
        _ => true,
    }
}

/// The claims that an answer wrongly makes although a fact is unknown.
fn faults(known: &Answer, less: &Answer, drift: bool) -> Vec<String> {
    let is_open = |finding: &Finding| finding.certainty == Certainty::CannotBeKnown;
    let says_so = less.results.get("status").and_then(Value::as_str) == Some("not_known");
    if says_so || less.findings.iter().any(is_open) {
        return Vec::new();
    }
    let changes = |name: &str, from: bool| {
        known.results.get(name) == Some(&from.into())
            && less.results.get(name) == Some(&(!from).into())
    };
    let mut faults = Vec::new();
    if changes("accepted", false) {
        faults.push("a refusal becomes an acceptance".to_owned());
    }
    if changes("quorate", true) {
        faults.push("a quorum becomes a certain lack of one".to_owned());
    }
    let lost = known.findings.iter().filter(|finding| {
        drift
            && finding.effect == Effect::Flag
            && finding.severity != Severity::Information
            && !is_open(finding)
            && !less.findings.iter().any(|other| other.code == finding.code)
    });
    faults.extend(lost.map(|finding| format!("{} is not mentioned", finding.code)));
    faults
}
