//! The API description as a Postman collection (format 2.1): a folder for each tag, a request for each operation.

use serde_json::{Map, Value, json};

use super::sketch::PERMISSION;
use super::{list, members, set};

const FORMAT: &str = "https://schema.getpostman.com/json/collection/v2.1.0/collection.json";

/// Converts a description. The collection has the variables `baseUrl`, `token` and `council`.
#[must_use]
pub fn collection(document: &Value) -> Value {
    let mut folders: Map<String, Value> = Map::new();
    for (path, item) in members(document.get("paths")) {
        for (method, operation) in item.as_object().into_iter().flatten() {
            let tag = operation.pointer("/tags/0").and_then(Value::as_str).unwrap_or("Other");
            let folder = folders.entry(tag).or_insert_with(|| json!({ "name": tag, "item": [] }));
            if let Some(Value::Array(items)) = folder.get_mut("item") {
                items.push(request(path, method, operation));
            }
        }
    }
    json!({
        "info": {
            "name": document.pointer("/info/title"),
            "description": document.pointer("/info/description"),
            "schema": FORMAT,
        },
        "auth": { "type": "bearer", "bearer": [{ "key": "token", "value": "{{token}}", "type": "string" }] },
        "variable": [
            { "key": "baseUrl", "value": "http://127.0.0.1:8080" },
            { "key": "token", "value": "" },
            { "key": "council", "value": "anytown" },
        ],
        "item": folders.into_iter().map(|(_, folder)| folder).collect::<Vec<_>>(),
    })
}

fn request(path: &str, method: &str, operation: &Value) -> Value {
    let mut query = Vec::new();
    let mut variables = Vec::new();
    let mut headers = Vec::new();
    for parameter in list(operation.get("parameters")) {
        let name = text(parameter, "name");
        let is_required = parameter.get("required") == Some(&Value::Bool(true));
        let entry = json!({
            "key": name, "value": example(parameter), "description": text(parameter, "description"),
        });
        match text(parameter, "in") {
            "path" if name != "council" => variables.push(entry),
            "query" => query.push(with_disabled(entry, !is_required)),
            "header" => headers.push(with_disabled(entry, !is_required)),
            _ => {}
        }
    }
    let mut written = json!({
        "method": method.to_uppercase(),
        "description": text(operation, "description"),
        "url": {
            "raw": format!("{{{{baseUrl}}}}{}", address(path).join("/")),
            "host": ["{{baseUrl}}"],
            "path": address(path).into_iter().skip(1).collect::<Vec<_>>(),
            "query": query,
            "variable": variables,
        },
    });
    let contents = operation.pointer("/requestBody/content").and_then(Value::as_object);
    let json_body = contents.into_iter().flatten().find(|(kind, _)| kind.ends_with("json"));
    if let Some((kind, content)) = json_body {
        headers.push(json!({ "key": "Content-Type", "value": kind }));
        let example = content.get("example").cloned().unwrap_or_default();
        let raw = serde_json::to_string_pretty(&example).unwrap_or_default();
        let body =
            json!({ "mode": "raw", "raw": raw, "options": { "raw": { "language": "json" } } });
        set(&mut written, "body", body);
    }
    set(&mut written, "header", Value::Array(headers));
    if operation.get("security").and_then(Value::as_array).is_none_or(Vec::is_empty) {
        set(&mut written, "auth", json!({ "type": "noauth" }));
    }
    if let Some(permission) = operation.get(PERMISSION) {
        set(&mut written, PERMISSION, permission.clone());
    }
    json!({ "name": text(operation, "operationId"), "request": written, "response": [] })
}

/// The segments of a path: the council is a variable of the collection, other parameters belong to the request.
fn address(path: &str) -> Vec<String> {
    let segment = |part: &str| match part.strip_prefix('{').and_then(|part| part.strip_suffix('}'))
    {
        Some("council") => "{{council}}".to_owned(),
        Some(name) => format!(":{name}"),
        None => part.to_owned(),
    };
    path.split('/').map(segment).collect()
}

fn with_disabled(mut entry: Value, is_disabled: bool) -> Value {
    if is_disabled {
        set(&mut entry, "disabled", Value::Bool(true));
    }
    entry
}

fn text<'a>(value: &'a Value, name: &str) -> &'a str {
    value.get(name).and_then(Value::as_str).unwrap_or_default()
}

fn example(parameter: &Value) -> String {
    let places = ["/example", "/schema/example", "/schema/examples/0"];
    match places.into_iter().find_map(|place| parameter.pointer(place)) {
        Some(Value::String(text)) => text.clone(),
        Some(Value::Array(values)) => {
            values.first().and_then(Value::as_str).unwrap_or_default().to_owned()
        }
        Some(value) => value.to_string(),
        None => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_operation_is_a_request_with_its_example() {
        let document = json!({
            "info": { "title": "notes" },
            "paths": { "/v1/councils/{council}/notes/{noteId}": { "patch": {
                "operationId": "updateNote", "tags": ["Notes"], "security": [{ "bearer": [] }],
                "parameters": [
                    { "name": "council", "in": "path", "required": true },
                    { "name": "noteId", "in": "path", "required": true, "example": "n1" },
                    { "name": "If-Match", "in": "header", "required": true, "schema": { "examples": ["\"v1\""] } },
                    { "name": "full", "in": "query", "example": true },
                ],
                "requestBody": { "content": { "application/merge-patch+json": { "example": { "text": "x" } } } },
            } } },
        });
        let made = collection(&document);
        let request = &made["item"][0]["item"][0]["request"];
        assert_eq!(
            (&made["item"][0]["name"], &made["item"][0]["item"][0]["name"]),
            (&json!("Notes"), &json!("updateNote"))
        );
        assert_eq!(request["url"]["raw"], "{{baseUrl}}/v1/councils/{{council}}/notes/:noteId");
        assert_eq!(request["url"]["variable"][0]["value"], "n1");
        assert_eq!(request["url"]["query"][0]["disabled"], true);
        assert_eq!(request["header"][0]["value"], "\"v1\"");
        assert_eq!(request["header"][1]["value"], "application/merge-patch+json");
        assert_eq!(request["body"]["raw"], "{\n  \"text\": \"x\"\n}");
        assert!(request["auth"].is_null());
    }
}
