//! What staff enter when they have done all that a form or a fact asks about.

use chrono::NaiveDate;
use permanence_tests::support::filled_on;
use serde_json::{Value, json};

use crate::driver::server::{items, text};

/// Every field is filled in, every box ticked, and every item of a list chosen. `choice` picks among the values of a single field.
pub fn answer(schema: &Value, today: NaiveDate, choice: usize) -> Value {
    value_of(schema, schema, today, choice)
}

fn value_of(root: &Value, schema: &Value, today: NaiveDate, choice: usize) -> Value {
    let schema = resolved(root, schema);
    let value = |schema| value_of(root, schema, today, choice);
    let offered = choices(root, schema);
    if !offered.is_empty() {
        return offered[choice % offered.len()].clone();
    }
    if let Some(first) = schema["oneOf"].get(0).or(schema["anyOf"].get(0)) {
        return value(first);
    }
    match schema["type"].as_str().unwrap_or(text(&schema["type"][0])) {
        "object" => {
            // These say that the work has ended, or was not needed.
            let fields = schema["properties"].as_object().into_iter().flatten();
            let wanted = fields.filter(|(name, _)| !["endedOn", "nobody"].contains(&name.as_str()));
            Value::Object(wanted.map(|(name, it)| (name.clone(), value(it))).collect())
        }
        "array" => match choices(root, &schema["items"]) {
            all if all.is_empty() => {
                let count = schema["minItems"].as_u64().unwrap_or(1).max(1);
                (0..count).map(|_| value(&schema["items"])).collect()
            }
            all => {
                let most = schema["maxItems"].as_u64().and_then(|it| usize::try_from(it).ok());
                all.into_iter().take(most.unwrap_or(usize::MAX)).collect()
            }
        },
        "boolean" => json!(true),
        "" => json!(today),
        _ => filled_on(&today.to_string(), schema, true),
    }
}

fn resolved<'a>(root: &'a Value, schema: &'a Value) -> &'a Value {
    let place = schema["$ref"].as_str().and_then(|it| root.pointer(it.trim_start_matches('#')));
    place.unwrap_or(schema)
}

fn choices(root: &Value, schema: &Value) -> Vec<Value> {
    let schema = resolved(root, schema);
    let titled = items(&schema["oneOf"]).iter().chain([schema]).filter_map(|it| it.get("const"));
    titled.chain(items(&schema["enum"])).chain(items(&schema["examples"])).cloned().collect()
}
