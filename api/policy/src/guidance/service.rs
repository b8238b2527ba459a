//! Classifies a guidance clause by the shape of its values, such as a comparison table or a glossary, so that a client
//! can lay it out.

use permanence_core::rulebook::Clause;
use serde_json::Value;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Shape {
    /// A point to consider.
    Consideration,
    /// The advantages and disadvantages of one option or order.
    ForAndAgainst,
    /// A table that compares several options.
    Comparison,
    /// What matters in a type of situation.
    Scenario,
    /// Terms and their meanings.
    Glossary,
}

/// The shape of a clause's guidance, determined by the names of its values.
#[must_use]
pub fn shape(clause: &Clause) -> Shape {
    let has = |name: &str| clause.values.contains_key(name);
    if has("rows") && has("columns") {
        Shape::Comparison
    } else if has("advantages") || has("disadvantages") {
        Shape::ForAndAgainst
    } else if ["abbreviations", "terms", "glossary"].into_iter().any(has) {
        Shape::Glossary
    } else if ["features", "scenario", "scenarios"].into_iter().any(has) {
        Shape::Scenario
    } else {
        Shape::Consideration
    }
}

/// Whether the values of a clause contain a code at any depth, as a value or as a member name.
#[must_use]
pub fn names(clause: &Clause, code: &str) -> bool {
    clause.values.values().any(|value| holds(value, code))
}

fn holds(value: &Value, code: &str) -> bool {
    match value {
        Value::String(text) => text == code,
        Value::Array(items) => items.iter().any(|item| holds(item, code)),
        Value::Object(members) => {
            members.iter().any(|(name, value)| name == code || holds(value, code))
        }
        _ => false,
    }
}
