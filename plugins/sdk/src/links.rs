//! Checks that the places which a clause of kind `data` names under `held_in` (its links) work in practice, and do not only
//! exist.
//!
//! A link to the entries of a rule needs a worked case in which the rule returns these entries.
//! A form field with the name of a fact must only accept values that the fact accepts, so that the rules that read the fact can
//! check the form.

use std::collections::{BTreeMap, BTreeSet};

use permanence_core::facts::{Dictionary, FactType};
use permanence_core::rulebook::{CouncilPolicy, Held, Policy, Rulebook};
use permanence_core::{ClauseId, Code};
use serde_json::Value;

use crate::CouncilPlugin;
use crate::cases::{self, Case};

/// The linked entries that no worked case makes their rule return, with a message for each.
pub fn not_handed_out<P: CouncilPlugin>(
    policy: &CouncilPolicy,
    cases: &[Case],
) -> Result<Vec<String>, String> {
    let mut wanted: Vec<(&ClauseId, &ClauseId, &[Code])> = Vec::new();
    for clause in policy.editions().iter().flat_map(|edition| &edition.rulebook.clauses) {
        for held in &clause.held_in {
            if let Held::Entries { clause: rule, entries } = held {
                wanted.push((&clause.id, rule, entries));
            }
        }
    }
    let mut given: BTreeMap<&ClauseId, BTreeSet<String>> = BTreeMap::new();
    for case in cases {
        if !wanted.iter().any(|(_, rule, _)| **rule == case.clause) {
            continue;
        }
        if let Some(answer) = cases::answer::<P>(policy, case)? {
            let names = given.entry(&case.clause).or_default();
            for value in answer.results.values() {
                collect(value, names);
            }
        }
    }
    let mut sentences = Vec::new();
    for (clause, rule, entries) in wanted {
        let names = given.get(rule);
        for entry in entries {
            if !names.is_some_and(|names| names.contains(entry.as_str())) {
                sentences.push(format!("{clause}: no case shows that {rule} returns {entry}"));
            }
        }
    }
    Ok(sentences)
}

fn collect(value: &Value, into: &mut BTreeSet<String>) {
    match value {
        Value::String(text) => {
            into.insert(text.clone());
        }
        Value::Array(items) => items.iter().for_each(|item| collect(item, into)),
        Value::Object(members) => members.values().for_each(|value| collect(value, into)),
        _ => {}
    }
}

/// Fields of forms and trackers that have the name of a fact but another type, with a message for each.
#[must_use]
pub fn misfits(policy: &Policy) -> Vec<String> {
    let Rulebook { forms, trackers, .. } = &policy.rulebook;
    let forms =
        forms.iter().flat_map(|form| form.fields().map(|field| ("form", &form.code, field)));
    let trackers = trackers
        .iter()
        .flat_map(|tracker| tracker.fields().map(|field| ("tracker", &tracker.code, field)));
    forms
        .chain(trackers)
        .filter_map(|(what, code, (name, schema))| {
            let (fact, entry) = policy.dictionary().by_wire_name(name)?;
            let older = policy.dictionary().older_forms(fact.as_str());
            let mut kinds = older.into_iter().flat_map(|older| &older.types).chain([&entry.kind]);
            (!kinds.any(|kind| fits(schema, kind, policy.dictionary())))
                .then(|| format!("{what} {code}: {name} has a different type from the fact {fact}"))
        })
        .collect()
}

/// Whether the fact accepts every value that a schema allows, as far as types are concerned.
fn fits(schema: &Value, kind: &FactType, dictionary: &Dictionary) -> bool {
    let types = types(schema);
    let only = |wanted: &str| types == [wanted];
    let format = schema.get("format").and_then(Value::as_str);
    let items = schema.get("items").filter(|_| only("array"));
    let has_records = items.is_some_and(|items| self::types(items) == ["object"]);
    match kind {
        FactType::Answer => !types.contains(&"object"),
        FactType::OneOf(kinds) => kinds.iter().any(|kind| fits(schema, kind, dictionary)),
        FactType::Date => only("string") && format == Some("date"),
        FactType::DateTime => only("string") && format == Some("date-time"),
        FactType::Month | FactType::MonthEnd | FactType::Time | FactType::Text => only("string"),
        FactType::Tells(_) => false,
        FactType::Boolean => only("boolean"),
        FactType::Integer => only("integer"),
        FactType::Code(list) => only("string") && codes_fit(schema, list.as_ref(), dictionary),
        FactType::List(of) => items.is_some_and(|items| fits(items, of, dictionary)),
        FactType::Entries { list, .. } => {
            has_records || items.is_some_and(|items| codes_fit(items, list.as_ref(), dictionary))
        }
        FactType::Dated { .. } => {
            has_records || items.is_some_and(|items| fits(items, &FactType::Date, dictionary))
        }
        FactType::Keyed { kind, .. } => {
            has_records || items.is_some_and(|items| fits(items, kind, dictionary))
        }
        FactType::Record(_) => only("object"),
    }
}

/// The types that a schema allows, except null.
fn types(schema: &Value) -> Vec<&str> {
    match schema.get("type") {
        Some(Value::String(name)) => vec![name],
        Some(Value::Array(names)) => {
            names.iter().filter_map(Value::as_str).filter(|name| *name != "null").collect()
        }
        _ => Vec::new(),
    }
}

/// Whether the codes that a schema allows are in a list; an open list accepts any text.
fn codes_fit(schema: &Value, list: Option<&Code>, dictionary: &Dictionary) -> bool {
    let Some(list) = list.and_then(|list| dictionary.vocabulary().list(list)) else {
        return true;
    };
    match schema.get("enum").and_then(Value::as_array) {
        Some(codes) => {
            codes.iter().all(|code| code.as_str().is_some_and(|code| list.codes.contains_key(code)))
        }
        None => list.open,
    }
}
