//! Fills a form from its JSON Schema.

use serde_json::{Value, json};

/// A value that the schema accepts: with all its members, or only the required ones. Its dates are `today`.
pub fn filled_on(today: &str, schema: &Value, all: bool) -> Value {
    let value = value_of((schema, today), schema, all);
    assert!(jsonschema::is_valid(schema, &value), "{value} does not fit {schema}");
    value
}

fn value_of(form: (&Value, &str), schema: &Value, all: bool) -> Value {
    let (root, today) = form;
    if let Some(place) = schema["$ref"].as_str() {
        return value_of(
            form,
            root.pointer(place.trim_start_matches('#')).expect("a definition"),
            all,
        );
    }
    let offered = schema["enum"].get(0).or_else(|| schema["examples"].get(0));
    if let Some(value) = schema.get("const").or(offered) {
        return value.clone();
    }
    if let Some(first) = schema["oneOf"].get(0).or_else(|| schema["anyOf"].get(0)) {
        return value_of(form, first, all);
    }
    match schema["type"].as_str().or_else(|| schema["type"][0].as_str()) {
        Some("object") => {
            let members = schema["properties"].as_object().into_iter().flatten();
            let required = schema["required"].as_array().into_iter().flatten();
            let wanted = members.filter(|(name, _)| all || required.clone().any(|it| it == *name));
            Value::Object(
                wanted.map(|(name, it)| (name.clone(), value_of(form, it, all))).collect(),
            )
        }
        Some("array") => {
            let count = schema["minItems"].as_u64().unwrap_or(1).max(1);
            (0..count).map(|_| value_of(form, &schema["items"], all)).collect()
        }
        Some("boolean") => json!(false),
        Some("integer" | "number") => schema.get("minimum").cloned().unwrap_or(json!(1)),
        _ if schema["format"] == "date" => json!(today),
        _ if schema["format"] == "date-time" => json!(format!("{today}T09:00:00Z")),
        _ if schema["format"] == "email" => json!("rowan@example.org"),
        _ if schema.get("pattern").is_none() => json!("Invented"),
        _ => {
            let texts = ["social_worker", "10:00", "2026-04", "1", "A"].map(Value::from);
            let fitting = texts.into_iter().find(|text| jsonschema::is_valid(schema, text));
            fitting.unwrap_or_else(|| panic!("no text fits {schema}"))
        }
    }
}
