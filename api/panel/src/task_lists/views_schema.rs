//! Builds the JSON Schema of the form with which a task is completed. Its fields depend on the kind of task.

use itertools::Itertools as _;
use permanence_core::code::{camel, snake};
use permanence_core::contract::{Output, fact};
use permanence_core::facts::FactType;
use permanence_core::rulebook::Policy;
use permanence_core::{Code, FactName};
use permanence_service::codes::{known_code, label};
use serde_json::{Map, Value, json};

use crate::offers::schemas::{day, text, with};
use crate::tasks::distribution::recipients;
use crate::tasks::filing::entry;
use crate::tasks::record::{FollowUpKind, Task};

pub(super) fn schema(policy: &Policy, task: &Task) -> Value {
    let day = with(day(), "title", "Completed on");
    let mut members = Map::from_iter([
        ("completedOn".into(), day),
        ("note".into(), with(text(2000), "title", "Note")),
    ]);
    let mut required: Vec<&str> = Vec::new();
    match task.kind {
        FollowUpKind::Action if entry(policy, &task.code).is_none() => {}
        FollowUpKind::Action | FollowUpKind::Record => {
            drop(members.insert("reference".into(), with(text(200), "title", "Reference")))
        }
        _ => {
            let roles = recipients(task);
            required.extend(roles.is_empty().then_some("sentTo"));
            members.insert("sentTo".into(), sent_to(policy, task.kind, &roles));
        }
    }
    if task.kind == FollowUpKind::Distribution {
        for (name, title) in [
            ("legalAdviceTaken", "Legal advice was taken on a recipient outside the panel"),
            ("chairConsent", "The chair consented to a recipient outside the panel"),
        ] {
            members.insert(name.into(), json!({ "title": title, "type": "boolean" }));
        }
    }
    if task.kind == FollowUpKind::Letter {
        // Submitting the form replaces the letter's draft, so the draft's values are its defaults.
        let draft = task.details.draft.clone().unwrap_or_default();
        let further = with(text(20000), "title", "Further text");
        members.insert(
            "text".into(),
            draft.text.into_iter().fold(further, |field, it| with(field, "default", it)),
        );
        let drafted = draft.facts.into_iter().map(|(name, value)| {
            let field = with(shape_of(&value), "title", label(policy, &snake(&name)));
            (name, with(field, "default", value))
        });
        let missing = missing_facts(policy, task);
        let names: Vec<String> = missing.keys().cloned().collect();
        required.extend((!names.is_empty()).then_some("facts"));
        let mut facts: Map<String, Value> = drafted.chain(missing).collect();
        facts.entry(camel(fact::ADDRESSEE_NAMES)).or_insert_with(addressees);
        members.insert("facts".into(), json!({ "title": "What the letter states", "type": "object", "properties": facts, "required": names }));
    }
    json!({ "type": "object", "properties": members, "required": required })
}

/// The field for a letter's addressees. Every letter has it, because the records may name no one or the wrong people.
fn addressees() -> Value {
    json!({
        "title": "Addressed to", "description": "Only if the letter names no one, or the wrong people.",
        "type": "array", "items": with(text(200), "title", "Name"),
    })
}

/// The field for the recipients, with those that the policy names ticked.
/// A distribution also offers the panels' posts and the roles that rules name.
fn sent_to(policy: &Policy, kind: FollowUpKind, named: &[Code]) -> Value {
    let (rulebook, dictionary) = (&policy.rulebook, policy.dictionary());
    let mut roles: Vec<Code> = named.to_vec();
    if named.is_empty() || kind == FollowUpKind::Distribution {
        let posts = rulebook.panels.iter().flat_map(|it| &it.members).map(|it| &it.role);
        let others =
            posts.chain(rulebook.rules.iter().filter_map(|it| it.responsible.as_ref())).unique();
        roles.extend(
            others
                .filter(|it| !named.contains(it) && known_code(policy, "roles", "", it).is_ok())
                .cloned(),
        );
    }
    json!({
        "title": "Sent to", "type": "array", "items": dictionary.choice(&roles),
        "uniqueItems": true, "minItems": 1, "default": named,
    })
}

/// What a letter lacked when it was required, or last drafted.
fn missing_facts(policy: &Policy, letter: &Task) -> Map<String, Value> {
    let first = || letter.details.other.get(Output::MissingContent.name())?.as_array().cloned();
    let missing = letter
        .details
        .draft
        .as_ref()
        .map(|draft| draft.missing.clone())
        .or_else(first)
        .unwrap_or_default();
    let field = |entry: &str| {
        // Of several alternatives the first is asked for.
        let name = entry.split('|').next()?;
        let mut field = policy.dictionary().field(&FactName::new(name).ok()?, &[])?;
        // The general help for an entry of a checklist allows "yes", which a letter cannot print.
        if policy.dictionary().get(name)?.kind == FactType::Answer
            && !policy.rulebook.facts.contains_key(name)
        {
            field = with(field, "description", "As it is to appear in the letter.");
        }
        Some((camel(name), with(field, "title", label(policy, name))))
    };
    missing.iter().filter_map(Value::as_str).filter_map(field).collect()
}

/// The schema of a field that can hold this value. A fact can have several types, and a form library shows only one.
fn shape_of(value: &Value) -> Value {
    match value {
        Value::Null => json!({ "type": ["string", "null"] }),
        Value::Bool(_) => json!({ "type": "boolean" }),
        Value::Number(_) => json!({ "type": "number" }),
        Value::String(_) => json!({ "type": "string" }),
        Value::Array(all) => {
            json!({ "type": "array", "items": shape_of(all.first().unwrap_or(&Value::Null)) })
        }
        Value::Object(members) => {
            let members: Map<String, Value> =
                members.iter().map(|(name, it)| (name.clone(), shape_of(it))).collect();
            json!({ "type": "object", "properties": members })
        }
    }
}
