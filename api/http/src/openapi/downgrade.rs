//! The API description as OpenAPI 3.0.3, for tools that do not read 3.1.
//!
//! It is made from the current description, so it cannot differ from it. What the older format cannot express is left open.

use serde_json::{Map, Value, json};

pub use super::swagger::v2_0;
use super::{members_mut, set};

/// Members of a schema that 3.0 does not have and that only restrict it further.
const NOT_IN_3_0: [&str; 6] = [
    "$schema",
    "contentEncoding",
    "contentMediaType",
    "patternProperties",
    "propertyNames",
    "unevaluatedProperties",
];

#[must_use]
pub fn v3_0(document: &Value) -> Value {
    let mut older = document.clone();
    set(&mut older, "openapi", json!("3.0.3"));
    older.as_object_mut().and_then(|members| members.shift_remove("webhooks"));
    if let Some(info) = older.get_mut("info") {
        let license = json!({ "name": "MIT", "url": "https://opensource.org/license/mit" });
        set(info, "license", license);
    }
    walk(&mut older, &mut |value| {
        if let Some(Value::Object(schema)) = value.get_mut("schema") {
            schema_3_0(schema);
        }
        // OpenAPI 3.0 allows no scopes for a bearer token. Each operation still names its permission in `x-permission`.
        if let Some(Value::Array(needed)) = value.get_mut("security") {
            let schemes = needed.iter_mut().filter_map(Value::as_object_mut);
            schemes.flat_map(Map::values_mut).for_each(|permissions| *permissions = json!([]));
        }
    });
    if let Some(Value::Object(schemas)) = older.pointer_mut("/components/schemas") {
        schemas.values_mut().filter_map(Value::as_object_mut).for_each(schema_3_0);
    }
    older
}

/// Calls a function for every object outside the schemas.
fn walk(value: &mut Value, change: &mut impl FnMut(&mut Value)) {
    match value {
        Value::Array(values) => values.iter_mut().for_each(|value| walk(value, change)),
        Value::Object(_) => {
            change(value);
            let members = value.as_object_mut().into_iter().flatten();
            for (_, member) in members
                .filter(|(name, _)| !["schema", "schemas", "example"].contains(&name.as_str()))
            {
                walk(member, change);
            }
        }
        _ => {}
    }
}

fn schema_3_0(schema: &mut Map<String, Value>) {
    schema.retain(|name, _| !NOT_IN_3_0.contains(&name.as_str()));
    if let Some(Value::Array(examples)) = schema.remove("examples")
        && let Some(first) = examples.into_iter().next()
    {
        schema.entry("example").or_insert(first);
    }
    if let Some(only) = schema.remove("const") {
        schema.insert("enum".to_owned(), json!([only]));
    }
    nullable(schema);
    // OpenAPI 3.0 ignores all members beside a `$ref`.
    if schema.len() > 1
        && let Some(reference) = schema.remove("$ref")
    {
        schema.insert("allOf".to_owned(), json!([{ "$ref": reference }]));
    }
    for name in ["items", "additionalProperties", "not"] {
        if let Some(Value::Object(inner)) = schema.get_mut(name) {
            schema_3_0(inner);
        }
    }
    for name in ["allOf", "anyOf", "oneOf"] {
        let inner = schema.get_mut(name).and_then(Value::as_array_mut).into_iter().flatten();
        inner.filter_map(Value::as_object_mut).for_each(schema_3_0);
    }
    members_mut(schema.get_mut("properties")).filter_map(Value::as_object_mut).for_each(schema_3_0);
}

/// Expresses null as a property of the schema instead of a type.
fn nullable(schema: &mut Map<String, Value>) {
    let is_null = |kind: &Value| kind == "null";
    if let Some(Value::Array(mut kinds)) = schema.get("type").cloned() {
        let has_null = kinds.iter().any(is_null);
        kinds.retain(|kind| !is_null(kind));
        match kinds.as_slice() {
            [only] => schema.insert("type".to_owned(), only.clone()),
            _ => schema.remove("type"),
        };
        if has_null && schema.contains_key("type") {
            schema.insert("nullable".to_owned(), json!(true));
        }
    }
    for name in ["oneOf", "anyOf"] {
        let Some(Value::Array(choices)) = schema.get_mut(name) else { continue };
        let before = choices.len();
        choices.retain(|choice| choice.get("type").is_none_or(|kind| !is_null(kind)));
        if choices.len() == before {
            continue;
        }
        if choices.len() == 1
            && let Some(only) = schema.remove(name)
        {
            schema.insert("allOf".to_owned(), only);
        }
        schema.insert("nullable".to_owned(), json!(true));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn document() -> Value {
        json!({
            "openapi": "3.1.0", "info": { "title": "T", "license": { "name": "MIT", "identifier": "MIT" } },
            "paths": { "/notes": { "get": {
                "operationId": "listNotes", "security": [{ "bearer": ["cases.read"] }],
                "parameters": [{ "name": "kind", "in": "query", "schema": {
                    "type": "array", "items": { "$ref": "#/components/schemas/Kind" } } }],
                "responses": {
                    "200": { "description": "Notes.", "content": {
                        "application/json": { "schema": { "$ref": "#/components/schemas/Note" } },
                        "text/csv": { "schema": { "type": "string" } } } },
                    "404": { "$ref": "#/components/responses/Problem404" } } } } },
            "components": { "schemas": {
                "Kind": { "type": "string", "enum": ["a"] },
                "Note": { "type": "object", "properties": {
                    "text": { "type": ["string", "null"], "examples": ["x"] },
                    "of": { "oneOf": [{ "type": "null" }, { "$ref": "#/components/schemas/Note" }] },
                    "next": { "$ref": "#/components/schemas/Note", "description": "Another." } } } } }
        })
    }

    #[test]
    fn null_is_a_property_of_schemas_in_3_0() {
        let older = v3_0(&document());
        let note =
            older.pointer("/components/schemas/Note/properties").cloned().unwrap_or_default();
        assert_eq!(note["text"], json!({ "type": "string", "example": "x", "nullable": true }));
        let reference = json!([{ "$ref": "#/components/schemas/Note" }]);
        assert_eq!(note["of"], json!({ "allOf": reference, "nullable": true }));
        assert_eq!(note["next"], json!({ "description": "Another.", "allOf": reference }));
        assert_eq!(older["paths"]["/notes"]["get"]["security"], json!([{ "bearer": [] }]));
    }
}
