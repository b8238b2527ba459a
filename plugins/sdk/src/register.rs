//! The register of a policy's clauses, next to its rulebook: the list of all clauses with their kind.
//!
//! If a clause is lost, added by mistake or downgraded from `rule` to `text`, the rulebook no longer matches the register.
//! It is a CSV file, `plugins/<council>/register.csv`, with the columns `id`, `topic` and `kind`.

use std::collections::BTreeMap;

use permanence_core::coverage;
use permanence_core::rulebook::{Clause, ClauseKind, Policy, Rulebook};

/// Topic and kind of each clause, by its id.
pub type Register = BTreeMap<String, (String, String)>;

/// Reads a register.
pub fn read(csv: &str) -> Result<Register, String> {
    let mut register = Register::new();
    for line in csv.lines().skip(1).filter(|line| !line.is_empty()) {
        let mut cells = line.split(',');
        let (Some(id), Some(topic), Some(kind), None) =
            (cells.next(), cells.next(), cells.next(), cells.next())
        else {
            return Err(format!("not an entry of the form id,topic,kind: {line}"));
        };
        if register.insert(id.to_owned(), (topic.to_owned(), kind.to_owned())).is_some() {
            return Err(format!("{id} is listed twice"));
        }
    }
    Ok(register)
}

/// The differences between an edition and the register, with a message for each.
#[must_use]
pub fn differences(policy: &Policy, register: &Register) -> Vec<String> {
    compare(&policy.rulebook, register)
}

/// The differences between a rulebook, valid or not, and the register, with a message for each.
#[must_use]
pub fn compare(rulebook: &Rulebook, register: &Register) -> Vec<String> {
    let clauses: BTreeMap<&str, &Clause> =
        rulebook.clauses.iter().map(|clause| (clause.id.as_str(), clause)).collect();
    let mut differences = Vec::new();
    for (id, (topic, kind)) in register {
        let Some(clause) = clauses.get(id.as_str()) else {
            differences.push(format!("{id} is not in the rulebook"));
            continue;
        };
        let own_kind = kind_name(clause.kind);
        if own_kind != kind {
            differences.push(format!("{id} is of kind {kind}, the rulebook has {own_kind}"));
        }
        if clause.topic.as_str() != topic {
            differences.push(format!("{id} is about {topic}, the rulebook has {}", clause.topic));
        }
    }
    let unlisted = clauses.keys().filter(|id| !register.contains_key(**id));
    differences.extend(unlisted.map(|id| format!("{id} is not in the register")));
    differences
}

/// The clauses that are not covered: of kind `rule` without a rule, or of kind `data` without a place where the data is recorded.
#[must_use]
pub fn unmet(policy: &Policy) -> Vec<String> {
    coverage::coverage(policy)
        .into_iter()
        .filter(|met| met.by.is_empty())
        .map(|met| met.clause.to_string())
        .collect()
}

fn kind_name(kind: ClauseKind) -> &'static str {
    match kind {
        ClauseKind::Rule => "rule",
        ClauseKind::Data => "data",
        ClauseKind::Text => "text",
    }
}
