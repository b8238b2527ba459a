//! The form with which a task is completed.

use permanence_core::code::camel;
use permanence_core::contract::Output;
use permanence_core::rulebook::Policy;
use permanence_service::codes::label;
use serde_json::{Map, Value, json};

use crate::follow_ups::distribution::recipients;
use crate::follow_ups::record::{FollowUp, FollowUpKind};

pub(super) fn schema(policy: &Policy, task: &FollowUp) -> Value {
    let text = |title: &str| json!({ "title": title, "type": "string" });
    let day = json!({ "title": "Completed on", "type": "string", "format": "date" });
    let mut members = Map::from_iter([("completedOn".into(), day), ("note".into(), text("Note"))]);
    let mut required: Vec<&str> = Vec::new();
    match task.kind {
        FollowUpKind::Action => {}
        FollowUpKind::Record => drop(members.insert("reference".into(), text("Reference"))),
        _ => {
            let roles = recipients(task);
            required.extend(roles.is_empty().then_some("sentTo"));
            let list = json!({ "title": "Sent to", "type": "array", "items": { "type": "string" }, "default": roles });
            members.insert("sentTo".into(), list);
        }
    }
    if task.kind == FollowUpKind::Letter {
        let facts = missing_facts(policy, task);
        let names: Vec<&String> = facts.keys().collect();
        required.extend((!names.is_empty()).then_some("facts"));
        members.insert("text".into(), text("Further text"));
        members.insert(
            "facts".into(),
            json!({ "type": "object", "properties": facts, "required": names }),
        );
    }
    json!({ "type": "object", "properties": members, "required": required })
}

/// What a letter lacked when it was required, or last drafted.
fn missing_facts(policy: &Policy, letter: &FollowUp) -> Map<String, Value> {
    let first = || letter.details.get(Output::MissingContent.name())?.as_array().cloned();
    let missing =
        letter.details().draft.map(|draft| draft.missing).or_else(first).unwrap_or_default();
    let field = |name: &str| {
        let dictionary = policy.dictionary();
        let mut field = dictionary
            .get(name)
            .map_or_else(|| json!({}), |fact| dictionary.labelled_schema(&fact.kind));
        field.as_object_mut()?.insert("title".into(), label(policy, name).into());
        Some((camel(name), field))
    };
    missing.iter().filter_map(Value::as_str).filter_map(field).collect()
}
