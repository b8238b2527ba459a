//! Adds an example to each request of the API description, built from the examples of its fields.
//!
//! A server with demonstration data replaces their values with its own records: see [`super::live`].

use serde_json::{Map, Value, json};

use super::{list, list_mut, members, members_mut, operations_mut, set};
use crate::merge_patch::MERGE_PATCH_JSON;

/// Adds an example to every parameter and JSON request.
pub(crate) fn complete(mut document: Value) -> Value {
    let schemas = document.pointer("/components/schemas").cloned().unwrap_or_default();
    for operation in operations_mut(&mut document) {
        for parameter in list_mut(operation.get_mut("parameters")) {
            of_parameter(parameter, &schemas);
        }
        if let Some(body) = operation.get_mut("requestBody") {
            contents(body, &schemas);
        }
    }
    for schema in members_mut(document.pointer_mut("/components/schemas")) {
        members_mut(schema.get_mut("properties")).for_each(describe_union);
    }
    document
}

/// Moves the description of a nullable member from its reference to the member, where readers expect it.
fn describe_union(property: &mut Value) {
    let said = list_mut(property.get_mut("oneOf"))
        .filter_map(Value::as_object_mut)
        .find_map(|choice| choice.remove("description"));
    if let (Some(said), Some(property)) = (said, property.as_object_mut()) {
        property.entry("description").or_insert(said);
    }
}

fn has_example(holder: &Value) -> bool {
    holder.get("example").is_some() || holder.get("examples").is_some()
}

fn of_parameter(parameter: &mut Value, schemas: &Value) {
    let schema = parameter.get("schema").cloned().unwrap_or_default();
    if !has_example(parameter)
        && !has_example(&schema)
        && let Some(example) = example(&schema, schemas, 0)
    {
        set(parameter, "example", example);
    }
}

fn contents(holder: &mut Value, schemas: &Value) {
    let contents = holder.get_mut("content").and_then(Value::as_object_mut);
    for (media_type, content) in contents.into_iter().flatten() {
        if media_type.contains("json")
            && !has_example(content)
            && let Some(mut example) = content.get("schema").and_then(|it| example(it, schemas, 0))
        {
            // A field without an example gets null. In a patch that would clear the field, so it is left out.
            if let Some(fields) = example.as_object_mut().filter(|_| media_type == MERGE_PATCH_JSON)
            {
                fields.retain(|_, value| !value.is_null());
            }
            set(content, "example", example);
        }
    }
}

/// Maximum nesting of an example; it ends recursive schemas.
const MAX_DEPTH: usize = 14;

fn example(schema: &Value, schemas: &Value, depth: usize) -> Option<Value> {
    if depth > MAX_DEPTH {
        return None;
    }
    if let Some(name) = schema.get("$ref").and_then(Value::as_str) {
        let name = name.rsplit('/').next().unwrap_or_default();
        return example(schemas.get(name)?, schemas, depth + 1);
    }
    let given =
        ["/example", "/examples/0", "/const", "/default", "/enum/0", "/x-extensible-enum/0"];
    if let Some(given) = given.into_iter().find_map(|pointer| schema.pointer(pointer)) {
        return Some(given.clone());
    }
    for union in ["oneOf", "anyOf"] {
        if let Some(choices) = schema.get(union).and_then(Value::as_array) {
            return choices
                .iter()
                .filter(|choice| choice.get("type").and_then(Value::as_str) != Some("null"))
                .find_map(|choice| example(choice, schemas, depth + 1));
        }
    }
    let mut whole = Map::new();
    for part in list(schema.get("allOf")) {
        if let Some(Value::Object(members)) = example(part, schemas, depth + 1) {
            whole.extend(members);
        }
    }
    match kind(schema) {
        Some("object") => {
            for (name, member) in members(schema.get("properties")) {
                if let Some(value) = example(member, schemas, depth + 1) {
                    whole.insert(name.clone(), value);
                }
            }
            Some(Value::Object(whole))
        }
        Some("array") => {
            let item = schema.get("items").and_then(|items| example(items, schemas, depth + 1));
            Some(Value::Array(item.into_iter().collect()))
        }
        Some("string") => Some(text(schema)),
        Some("integer" | "number") => {
            Some(schema.get("minimum").cloned().unwrap_or_else(|| json!(1)))
        }
        Some("boolean") => Some(json!(true)),
        // Without a type any value is allowed.
        None if whole.is_empty() && schema.get("allOf").is_none() => Some(json!("2026-03-02")),
        _ if whole.is_empty() => None,
        _ => Some(Value::Object(whole)),
    }
}

fn kind(schema: &Value) -> Option<&str> {
    match schema.get("type")? {
        Value::String(kind) => Some(kind),
        Value::Array(kinds) => kinds.iter().filter_map(Value::as_str).find(|kind| *kind != "null"),
        _ => None,
    }
}

fn text(schema: &Value) -> Value {
    match schema.get("format").and_then(Value::as_str) {
        Some("date") => json!("2026-03-02"),
        Some("date-time") => json!("2026-03-02T09:30:00Z"),
        Some("uuid") => json!("01980f0e-8a70-7c55-9d36-1b1f5a8f0c11"),
        Some("uri" | "uri-reference") => json!("/v1/councils"),
        _ => json!("text"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_example_of_a_body_is_built_from_its_members() {
        let schemas = json!({
            "Case": {"type": "object", "properties": {
                "ref": {"type": "string", "example": "C-1"},
                "born": {"type": ["string", "null"], "format": "date"},
                "parts": {"type": "array", "items": {"$ref": "#/components/schemas/Part"}},
                "other": {"oneOf": [{"type": "null"}, {"$ref": "#/components/schemas/Part"}]},
            }},
            "Part": {"type": "object", "properties": {"n": {"type": "integer", "minimum": 3}, "again": {"$ref": "#/components/schemas/Part"}}},
        });
        let made =
            example(&json!({"$ref": "#/components/schemas/Case"}), &schemas, 0).unwrap_or_default();
        assert_eq!(made.pointer("/ref"), Some(&json!("C-1")));
        assert_eq!(made.pointer("/born"), Some(&json!("2026-03-02")));
        assert_eq!(made.pointer("/parts/0/n"), Some(&json!(3)));
        assert_eq!(made.pointer("/other/n"), Some(&json!(3)));
    }
}
