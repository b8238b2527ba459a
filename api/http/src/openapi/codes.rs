//! Turns the enums in the responses of the API description into strings with a list of known values.
//!
//! New codes can be added at any time, and a generated client fails on a value that its enum does not have. Requests keep their
//! enums.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::{list, operations, operations_mut, set};

const SCHEMAS: &str = "#/components/schemas/";

/// Replaces the enums in all schemas that responses use, and removes the schemas that nothing refers to any more.
pub(super) fn open(document: &mut Value) {
    let schemas = document.pointer("/components/schemas").cloned().unwrap_or_default();
    let mut answered = BTreeSet::new();
    let own = operations(document).filter_map(|operation| operation.get("responses"));
    for response in own.chain(document.pointer("/components/responses")) {
        gather(response, &schemas, &mut answered);
    }
    for responses in operations_mut(document).filter_map(|it| it.get_mut("responses")) {
        open_within(responses, &schemas);
    }
    if let Some(common) = document.pointer_mut("/components/responses") {
        open_within(common, &schemas);
    }
    if let Some(Value::Object(all)) = document.pointer_mut("/components/schemas") {
        for (_, schema) in all.iter_mut().filter(|(name, _)| answered.contains(*name)) {
            if schema.get("enum").is_none() {
                open_within(schema, &schemas);
            }
        }
    }
    remove_unused(document);
}

/// The name of the schema that a reference leads to.
fn referred(value: &Value) -> Option<&str> {
    value.get("$ref")?.as_str()?.strip_prefix(SCHEMAS)
}

/// Adds the names of all schemas that a value refers to, directly or through others.
fn gather(value: &Value, schemas: &Value, found: &mut BTreeSet<String>) {
    if let Some(name) = referred(value)
        && found.insert(name.to_owned())
        && let Some(schema) = schemas.get(name)
    {
        gather(schema, schemas, found);
    }
    match value {
        Value::Array(values) => values.iter().for_each(|value| gather(value, schemas, found)),
        Value::Object(members) => members.values().for_each(|value| gather(value, schemas, found)),
        _ => {}
    }
}

/// Replaces each reference to an enum by a string schema that lists its values in `x-extensible-enum`.
fn open_within(value: &mut Value, schemas: &Value) {
    if let Some(codes) = referred(value).and_then(|name| schemas.get(name))
        && let Some(known) = codes.get("enum")
    {
        let text =
            |from: &Value| from.get("description").and_then(Value::as_str).map(str::to_owned);
        let listed = text(codes).unwrap_or_default();
        let description = match (text(value), listed.find("\n- `")) {
            (Some(own), Some(at)) => own + listed.get(at..).unwrap_or_default(),
            (Some(own), None) => own,
            (None, _) => listed,
        };
        *value = json!({
            "type": "string", "maxLength": 80, "description": description, "x-extensible-enum": known,
        });
        return;
    }
    if open_nullable(value, schemas) {
        return;
    }
    match value {
        Value::Array(values) => values.iter_mut().for_each(|value| open_within(value, schemas)),
        Value::Object(members) => {
            members.values_mut().for_each(|value| open_within(value, schemas));
        }
        _ => {}
    }
}

/// Like [`open_within`] for a code that can be null.
fn open_nullable(value: &mut Value, schemas: &Value) -> bool {
    let is_code =
        |one: &&Value| referred(one).and_then(|name| schemas.get(name)?.get("enum")).is_some();
    let Some(mut code) = list(value.get("oneOf")).find(is_code).cloned() else { return false };
    if let Some(own) = value.get("description") {
        set(&mut code, "description", own.clone());
    }
    open_within(&mut code, schemas);
    set(&mut code, "type", json!(["string", "null"]));
    *value = code;
    true
}

pub(super) fn remove_unused(document: &mut Value) {
    let schemas = document.pointer("/components/schemas").cloned().unwrap_or_default();
    let mut used = BTreeSet::new();
    let shared = ["/components/responses", "/webhooks"].map(|part| document.pointer(part));
    for part in operations(document).chain(shared.into_iter().flatten()) {
        gather(part, &schemas, &mut used);
    }
    if let Some(Value::Object(all)) = document.pointer_mut("/components/schemas") {
        all.retain(|name, _| used.contains(name));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn codes_are_closed_in_requests_and_open_in_responses() {
        let kind = json!({"$ref": "#/components/schemas/Kind", "description": "What it is."});
        let maybe = json!({"oneOf": [{"type": "null"}, {"$ref": "#/components/schemas/Kind"}]});
        let reference = |name: &str| json!({"schema": {"$ref": format!("{SCHEMAS}{name}")}});
        let mut document = json!({
            "paths": {"/notes": {"post": {
                "requestBody": reference("NoteCreate"), "responses": {"201": reference("Note")}
            }}},
            "components": {"schemas": {
                "Kind": {"type": "string", "enum": ["a", "b"], "description": "A kind.\n- `a`: One."},
                "Alone": {"type": "string", "enum": ["c"]},
                "NoteCreate": {"properties": {"kind": kind}},
                "Note": {"properties": {"kind": kind, "before": maybe, "alone": reference("Alone")["schema"]}},
            }}
        });
        open(&mut document);
        let schemas = &document["components"]["schemas"];
        assert_eq!(schemas["NoteCreate"]["properties"]["kind"], kind);
        assert!(schemas["Kind"]["enum"].is_array() && schemas["Alone"].is_null());
        let note = &schemas["Note"]["properties"];
        let open = json!({
            "type": "string", "maxLength": 80, "description": "What it is.\n- `a`: One.", "x-extensible-enum": ["a", "b"]
        });
        assert_eq!(note["kind"], open);
        assert_eq!(note["before"]["type"], json!(["string", "null"]));
        assert_eq!(note["alone"]["x-extensible-enum"], json!(["c"]));
    }
}
