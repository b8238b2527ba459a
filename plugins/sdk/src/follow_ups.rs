//! Helpers for tests of the follow-ups that decisions create: as lines of text, and compared with the inferred ones.

use std::collections::BTreeSet;

use permanence_core::evaluation::{Answer, FollowUp};
use permanence_core::{Capability, Code};
use serde_json::{Map, Value};

use crate::CouncilPlugin;
use crate::proof::Proof;

/// The follow-ups of an answer, one line each: `letter decision_letter, panel_chair, by 2025-05-08 (ANY-LETTER-01)`.
#[must_use]
pub fn lines(answer: &Answer) -> BTreeSet<String> {
    answer.follow_ups.iter().map(line).collect()
}

fn line(one: &FollowUp) -> String {
    let mut line = format!("{} {}", one.kind.as_str(), one.code);
    if let Some(role) = &one.responsible_role {
        line = format!("{line}, {role}");
    }
    if let Some(due) = one.due_on {
        line = format!("{line}, by {due}");
    }
    let clauses: Vec<&str> = one.clauses.iter().map(|clause| clause.as_str()).collect();
    format!("{line} ({})", clauses.join(", "))
}

/// Compares the follow-ups that the rules state under `creates` with those that are inferred from topics and names if no rule
/// has `creates`, over every outcome of every request type.
///
/// Each line is a follow-up; one that is only inferred begins with `-`, one that is only stated begins with `+`.
pub fn changes<P: CouncilPlugin>(
    proof: &Proof<P>,
    as_of: &str,
    facts: &Map<String, Value>,
) -> Result<BTreeSet<String>, String> {
    let mut document = proof.document();
    for edition in &mut document.editions {
        // These need the rules that create their follow-ups.
        edition.letters.clear();
        edition.recorded.retain(|entry| entry.completes.is_empty());
        for rule in &mut edition.rules {
            rule.creates = None;
        }
    }
    let inferring = proof.with(document)?;
    let mut changes = BTreeSet::new();
    for edition in proof.policy().editions() {
        let vocabulary = edition.dictionary().vocabulary();
        let outcomes = vocabulary.lists().get("outcomes");
        let outcomes: Vec<&Code> = outcomes.iter().flat_map(|list| list.codes.keys()).collect();
        let requests = edition.rulebook.panels.iter().flat_map(|panel| &panel.request_types);
        for request in requests {
            for outcome in &outcomes {
                let mut asked = facts.clone();
                asked.insert("requestType".into(), request.to_string().into());
                asked.insert("outcome".into(), outcome.to_string().into());
                let stated = lines(&proof.ask(Capability::FollowUp, as_of, &asked)?);
                let inferred = lines(&inferring.ask(Capability::FollowUp, as_of, &asked)?);
                changes.extend(inferred.difference(&stated).map(|line| format!("- {line}")));
                changes.extend(stated.difference(&inferred).map(|line| format!("+ {line}")));
            }
        }
    }
    Ok(changes)
}
