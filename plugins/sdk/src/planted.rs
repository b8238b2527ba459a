//! Plants faults into a rulebook, to prove that the council's tests would report them.
//!
//! A check that can never fail proves nothing.
//! So a council's tests plant each kind of fault at every possible place, and check that each is caught:
//! by the checks in `core` that stop the build, by the register, or by the check that every clause is covered.

use std::collections::BTreeSet;

use permanence_core::coverage;
use permanence_core::facts::FactType;
use permanence_core::rulebook::{ClauseKind, CouncilPolicy, Held, Policy, PolicyDocument};
use serde_json::{Value, json};

use crate::joined;
use crate::register::{self, Register};

/// A name that no rulebook contains.
const NOWHERE: &str = "not_there_at_all";

/// A clause that no rulebook contains.
const NO_CLAUSE: &str = "ANY-GUIDANCE-99";

/// The faults that no check catches; empty if all are caught.
///
/// # Errors
/// A problem of the rulebook before any fault is planted.
pub fn uncaught(document: &PolicyDocument, register: &Register) -> Result<Vec<String>, String> {
    let policy = CouncilPolicy::new(document.clone()).map_err(|all| joined(&all, "\n"))?;
    for edition in policy.editions() {
        if let Some(difference) = register::differences(edition, register).first() {
            return Err(difference.clone());
        }
        if let Some(clause) = register::unmet(edition).first() {
            return Err(format!("{clause} is not covered"));
        }
    }
    let mut uncaught = Vec::new();
    for (index, edition) in policy.editions().iter().enumerate() {
        uncaught.extend(unlike_the_register(edition, register));
        uncaught.extend(unmet(edition)?);
        uncaught.extend(pointless(document, index, edition)?);
    }
    Ok(uncaught)
}

/// Removes a clause, changes its kind, or adds an invented one: the register must not match.
fn unlike_the_register(edition: &Policy, register: &Register) -> Vec<String> {
    let mut uncaught = Vec::new();
    let mut changed = edition.rulebook.clone();
    for index in 0..changed.clauses.len() {
        let clause = changed.clauses.remove(index);
        if register::compare(&changed, register).is_empty() {
            uncaught.push(format!("{} is removed", clause.id));
        }
        for kind in [ClauseKind::Rule, ClauseKind::Data, ClauseKind::Text] {
            if kind != clause.kind {
                let mut other = clause.clone();
                other.kind = kind;
                changed.clauses.insert(index, other);
                if register::compare(&changed, register).is_empty() {
                    uncaught.push(format!("{} has another kind", clause.id));
                }
                changed.clauses.remove(index);
            }
        }
        let mut invented = clause.clone();
        changed.clauses.insert(index, clause);
        if let Ok(id) = NO_CLAUSE.parse() {
            invented.id = id;
            changed.clauses.insert(index, invented);
            if register::compare(&changed, register).is_empty() {
                uncaught.push("a clause is invented".to_owned());
            }
            changed.clauses.remove(index);
        }
    }
    uncaught
}

/// Removes all rules and links: every clause of kind `rule` or `data` must then be reported as not covered.
fn unmet(edition: &Policy) -> Result<Vec<String>, String> {
    let mut bare = edition.rulebook.clone();
    bare.rules.clear();
    // These may read the entries of a checklist, which are facts only because of its rule.
    bare.derived.clear();
    // Their conditions may read derived facts.
    for tracker in &mut bare.trackers {
        tracker.when = None;
        tracker.sections.iter_mut().for_each(|section| section.when = None);
    }
    // Letters need the rules that create their tasks.
    bare.letters.clear();
    bare.recorded.retain(|entry| entry.completes.is_empty());
    for clause in &mut bare.clauses {
        // Links to the entries of a rule would make the rulebook invalid once the rule is removed.
        clause.held_in.clear();
    }
    let bare = Policy::new(&edition.council, bare).map_err(|all| joined(&all, "\n"))?;
    Ok(coverage::coverage(&bare)
        .into_iter()
        .filter(|met| met.kind != ClauseKind::Text && !met.by.is_empty())
        .map(|met| format!("{} loses its rules and links", met.clause))
        .collect())
}

/// Replaces each name in each link with a missing one: the checks that stop the build must report the clause.
fn pointless(
    document: &PolicyDocument,
    index: usize,
    edition: &Policy,
) -> Result<Vec<String>, String> {
    let whole = serde_json::to_value(document).map_err(|error| error.to_string())?;
    let mut open = Vec::new();
    for (at, clause) in edition.rulebook.clauses.iter().enumerate() {
        for (link, held) in clause.held_in.iter().enumerate() {
            for pointer in names(held, edition)? {
                let place = format!("/editions/{index}/clauses/{at}/held_in/{link}{pointer}");
                open.push((&clause.id, format!("{link}{pointer}"), place));
            }
        }
    }
    let mut uncaught = Vec::new();
    // One name per clause at a time: the checks report all problems together, each with its clause.
    while !open.is_empty() {
        let mut planted = Vec::new();
        let mut faulty = whole.clone();
        let mut seen = BTreeSet::new();
        open.retain(|(id, name, place)| {
            let first = seen.insert(*id);
            if first {
                if let Some(member) = faulty.pointer_mut(place) {
                    let clause = place.ends_with("/entries/clause");
                    *member = json!(if clause { NO_CLAUSE } else { NOWHERE });
                }
                planted.push((*id, name.clone()));
            }
            !first
        });
        let problems = match PolicyDocument::from_json(&faulty.to_string()).map(CouncilPolicy::new)
        {
            Ok(Ok(_)) => Vec::new(),
            Ok(Err(problems)) => problems,
            Err(error) => return Err(error.to_string()),
        };
        for (id, name) in planted {
            let place = format!("clause {id}");
            if !problems.iter().any(|problem| problem.place.ends_with(&place)) {
                uncaught.push(format!("{id} has a missing name in its link {name}"));
            }
        }
    }
    Ok(uncaught)
}

/// Pointers to the names in a link.
///
/// Leaves out names that the server defines, which the server's tests check, and facts that accept any code.
fn names(held: &Held, edition: &Policy) -> Result<Vec<String>, String> {
    let any_code = matches!(held, Held::Fact { fact, .. }
        if edition.dictionary().get(fact.as_str()).is_none_or(|fact| !has_list(&fact.kind)));
    let written = serde_json::to_value(held).map_err(|error| error.to_string())?;
    let mut found = Vec::new();
    for (kind, link) in written.as_object().into_iter().flatten() {
        for (member, value) in link.as_object().into_iter().flatten() {
            match value {
                _ if kind == "operation" || (any_code && member == "codes") => {}
                Value::String(_) => found.push(format!("/{kind}/{member}")),
                Value::Array(names) => {
                    found.extend((0..names.len()).map(|at| format!("/{kind}/{member}/{at}")));
                }
                _ => {}
            }
        }
    }
    Ok(found)
}

/// Whether a fact accepts only the codes of a list.
fn has_list(kind: &FactType) -> bool {
    match kind {
        FactType::Code(list) => list.is_some(),
        FactType::Entries { list, .. } => list.is_some(),
        FactType::List(of) | FactType::Keyed { kind: of, .. } => has_list(of),
        FactType::OneOf(kinds) => kinds.iter().all(has_list),
        FactType::Answer | FactType::Text => false,
        _ => true,
    }
}
