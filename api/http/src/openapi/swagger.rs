//! The API description as Swagger 2.0, in the form that a custom connector of Microsoft Power Platform needs.
//!
//! It allows less than the server accepts, never more.

use permanence_service::config::Auth;
use serde_json::{Map, Value, json};

use super::downgrade::v3_0;
use super::sketch::PERMISSION;
use super::{list_mut, members, set};

/// The JSON Schema keywords that Swagger 2.0 supports.
const IN_2_0: [&str; 18] = [
    "$ref",
    "additionalProperties",
    "allOf",
    "default",
    "description",
    "enum",
    "format",
    "items",
    "maxItems",
    "maxLength",
    "maximum",
    "minItems",
    "minLength",
    "minimum",
    "pattern",
    "properties",
    "required",
    "type",
];

const METHODS: [&str; 5] = ["get", "post", "put", "patch", "delete"];

const JSON: &str = "application/json";

/// The most schemas that a connector allows in one body, with each reference replaced.
const MAX_SCHEMAS: usize = 512;

/// More levels of members than any response has.
const MAX_DEPTH: u8 = 12;

/// The name of the security definition.
const OAUTH: &str = "oauth2";

/// Converts the description, without examples and with one response for all errors. The host and the identity provider are
/// placeholders.
#[must_use]
pub fn v2_0(document: &Value) -> Value {
    let source = &v3_0(document);
    let schemas = members(source.pointer("/components/schemas"));
    let definitions: Map<String, Value> =
        schemas.map(|(name, schema)| (name.clone(), schema_2_0(schema))).collect();
    let mut paths = Map::new();
    for (path, item) in source["paths"].as_object().into_iter().flatten() {
        let operations = METHODS.iter().filter_map(|method| Some((*method, item.get(*method)?)));
        let converted = operations.map(|(method, original)| {
            (method.to_owned(), operation(original, source, &definitions))
        });
        let mut item = Value::Object(converted.collect());
        if item.pointer("/post/operationId").is_some_and(|id| id == "createWebhook") {
            trigger(&mut item, &definitions);
        }
        paths.insert(path.clone(), item);
    }
    let mut info = source["info"].clone();
    let about = source.pointer("/info/description").and_then(Value::as_str).unwrap_or_default();
    set(&mut info, "description", json!(about.lines().next()));
    json!({
        "swagger": "2.0",
        "info": info,
        "host": "permanence.example.org",
        "basePath": source.pointer("/servers/0/url").and_then(Value::as_str).unwrap_or("/"),
        "schemes": ["https"],
        "consumes": [JSON],
        "produces": [JSON],
        "securityDefinitions": security(None),
        "security": [{ OAUTH: [] }],
        "tags": source["tags"],
        "paths": paths,
        "definitions": definitions,
    })
}

/// Signing in as a user; connectors do not support client credentials. The addresses are those of the server's identity
/// provider if it has exactly one, and that is Microsoft Entra ID or Keycloak.
pub(crate) fn security(auth: Option<&Auth>) -> Value {
    let known = auth.and_then(|auth| {
        let [issuer] = auth.issuers.as_slice() else { return None };
        let (name, scope) = (issuer.issuer.as_str(), issuer.required_scope.as_deref());
        if name.starts_with("https://login.microsoftonline.com/") {
            let base = format!("{}/oauth2/v2.0", name.strip_suffix("/v2.0")?);
            let audience = issuer.audience.as_ref().unwrap_or(&auth.audience);
            let scope = format!("api://{audience}/{}", scope.unwrap_or(".default"));
            return Some((format!("{base}/authorize"), format!("{base}/token"), Some(scope)));
        }
        let base = format!("{name}/protocol/openid-connect");
        let scope = scope.map(str::to_owned);
        name.contains("/realms/").then(|| (format!("{base}/auth"), format!("{base}/token"), scope))
    });
    let example = |path: &str| format!("https://login.example.org/{path}");
    let (authorization, token, scope) =
        known.unwrap_or_else(|| (example("authorize"), example("token"), None));
    // Without `offline_access` a connection ends with its first token.
    let scopes = ["openid", "profile", "offline_access"].into_iter().chain(scope.as_deref());
    let scopes: Map<String, Value> = scopes.map(|name| (name.to_owned(), json!(name))).collect();
    json!({ OAUTH: {
        "type": "oauth2", "flow": "accessCode", "authorizationUrl": authorization, "tokenUrl": token, "scopes": scopes,
    } })
}

/// Makes `createWebhook` the trigger of a flow. Power Automate sends the address itself, and later deletes the `Location`.
fn trigger(item: &mut Value, definitions: &Map<String, Value>) {
    let event =
        json!({ "description": "The change.", "schema": { "$ref": "#/definitions/EventView" } });
    set(item, "x-ms-notification-content", event);
    let Some(post) = item.get_mut("post") else { return };
    let about = "Starts a flow with the ids and the type of each change. The user needs the permission `webhooks.manage`.";
    set(post, "summary", json!("When a record changes"));
    set(post, "description", json!(about));
    set(post, "x-ms-trigger", json!("single"));
    let mut body = definitions.get("WebhookCreate").cloned().unwrap_or_default();
    set(&mut body, "required", json!(["url", "powerPlatform"]));
    for (name, key) in [("url", "x-ms-notification-url"), ("powerPlatform", "default")] {
        if let Some(member) = body.pointer_mut(&format!("/properties/{name}")) {
            set(member, key, json!(true));
            set(member, "x-ms-visibility", json!("internal"));
        }
    }
    let mut parameters = list_mut(post.get_mut("parameters"));
    if let Some(parameter) = parameters.find(|one| one.get("schema").is_some()) {
        set(parameter, "schema", body);
    }
}

fn operation(original: &Value, source: &Value, definitions: &Map<String, Value>) -> Value {
    let parameters = original["parameters"].as_array().into_iter().flatten();
    let mut parameters: Vec<Value> = parameters.map(|one| parameter(one, source)).collect();
    if let Some(schema) = json_schema(&original["requestBody"]) {
        parameters.push(
            json!({ "name": "body", "in": "body", "required": true, "schema": schema_2_0(schema) }),
        );
    }
    let mut short = json!({
        "operationId": original["operationId"], "summary": original["summary"], "description": original["description"],
        "tags": original["tags"],
    });
    if original["security"].as_array().is_none_or(Vec::is_empty) {
        set(&mut short, "security", json!([]));
    }
    if let Some(permission) = original.get(PERMISSION) {
        set(&mut short, PERMISSION, permission.clone());
    }
    let mut responses = Map::new();
    let mut files: Vec<&String> = Vec::new();
    let all = original["responses"].as_object().into_iter().flatten();
    for (status, one) in all.filter(|(status, _)| status.starts_with('2')) {
        responses.insert(status.clone(), response(one, definitions));
        if json_schema(one).is_none() {
            let types = one["content"].as_object().into_iter().flat_map(Map::keys);
            files.extend(types.filter(|name| *name != crate::plain_text::PLAIN));
        }
    }
    let problem =
        json!({ "description": "An error.", "schema": { "$ref": "#/definitions/Problem" } });
    responses.insert("default".to_owned(), problem);
    if !files.is_empty() {
        set(&mut short, "produces", json!(files));
    }
    // A Power Automate flow can send only declared headers, so `Accept` is declared for choosing the type of file.
    if let [usual, _, ..] = files.as_slice() {
        parameters.push(json!({
            "name": "Accept", "in": "header", "description": "Format of the file.", "type": "string",
            "enum": files, "default": usual,
        }));
    }
    set(&mut short, "parameters", json!(parameters));
    set(&mut short, "responses", Value::Object(responses));
    short
}

/// A response, with the headers that a later step of a flow needs.
fn response(original: &Value, definitions: &Map<String, Value>) -> Value {
    // Only the first paragraph is kept, because the others are about CSV.
    let about = original["description"].as_str().and_then(|text| text.split("\n\n").next());
    let mut short = json!({ "description": about });
    let file = || original.get("content").map(|_| json!({ "type": "string", "format": "binary" }));
    if let Some(schema) = json_schema(original).map(schema_2_0).or_else(file) {
        set(&mut short, "schema", fitted(schema, definitions));
    }
    let headers = original["headers"].as_object().into_iter().flatten();
    let headers: Map<String, Value> = headers
        .filter(|(name, _)| *name != "X-Request-ID")
        .map(|(name, one)| {
            (name.clone(), json!({ "type": "string", "description": one["description"] }))
        })
        .collect();
    if !headers.is_empty() {
        set(&mut short, "headers", Value::Object(headers));
    }
    short
}

/// Removes the deepest members of a schema that is too large for a connector. A flow can still read them by name.
fn fitted(schema: Value, definitions: &Map<String, Value>) -> Value {
    let fitting = (1..=MAX_DEPTH).rev().find_map(|depth| {
        let mut shallow = schema.clone();
        (inline(&mut shallow, definitions, depth) <= MAX_SCHEMAS).then_some((depth, shallow))
    });
    fitting.filter(|(depth, _)| *depth < MAX_DEPTH).map_or(schema, |(_, shallow)| shallow)
}

/// Replaces the references in a schema, and removes the members below a depth. Returns the number of schemas that remain.
fn inline(schema: &mut Value, definitions: &Map<String, Value>, depth: u8) -> usize {
    let name = schema.get("$ref").and_then(Value::as_str).and_then(|to| to.rsplit('/').next());
    if let Some(definition) = name.and_then(|name| definitions.get(name)) {
        schema.clone_from(definition);
    }
    let Some(parts) = schema.as_object_mut() else { return 0 };
    if depth == 0 {
        parts.retain(|name, _| {
            !["properties", "required", "additionalProperties"].contains(&name.as_str())
        });
    }
    let mut count = 1;
    for (name, part) in parts {
        let below = |member| inline(member, definitions, depth.saturating_sub(1));
        count += match (name.as_str(), part) {
            ("properties", Value::Object(members)) => members.values_mut().map(below).sum(),
            ("allOf", Value::Array(all)) => {
                all.iter_mut().map(|one| inline(one, definitions, depth)).sum()
            }
            ("items", entry) => inline(entry, definitions, depth),
            ("additionalProperties", member) => below(member),
            _ => 0,
        };
    }
    count
}

/// The schema of a body in JSON.
fn json_schema(holder: &Value) -> Option<&Value> {
    let content = holder.get("content")?.as_object()?;
    content.iter().find(|(kind, _)| kind.ends_with("json"))?.1.get("schema")
}

/// Converts a parameter. In Swagger 2.0 its schema is inline and has no references. A list is described as a single value,
/// because Power Apps refuses a connector with a list as a parameter.
fn parameter(original: &Value, source: &Value) -> Value {
    let schema = resolved(&original["schema"], source);
    let mut flat = match schema_2_0(schema.get("items").map_or(schema, |one| resolved(one, source)))
    {
        Value::Object(schema) => schema,
        _ => Map::new(),
    };
    for name in ["name", "in", "required"] {
        if let Some(value) = original.get(name) {
            flat.insert(name.to_owned(), value.clone());
        }
    }
    if let Some(about) = original["description"].as_str() {
        let about = about.replace('\n', " ").replace(" Repeat the parameter for several.", "");
        flat.insert("description".to_owned(), json!(about));
    }
    flat.entry("type").or_insert_with(|| json!("string"));
    Value::Object(flat)
}

fn resolved<'a>(schema: &'a Value, source: &'a Value) -> &'a Value {
    let reference = schema.get("$ref").or_else(|| schema.pointer("/allOf/0/$ref"));
    let pointer = reference.and_then(Value::as_str).map(|text| text.trim_start_matches('#'));
    pointer.and_then(|pointer| source.pointer(pointer)).unwrap_or(schema)
}

fn schema_2_0(schema: &Value) -> Value {
    let Some(schema) = schema.as_object() else {
        return schema.clone();
    };
    let mut short = Map::new();
    for (name, value) in schema.iter().filter(|(name, _)| IN_2_0.contains(&name.as_str())) {
        let value = match (name.as_str(), value) {
            ("$ref", Value::String(text)) => {
                json!(text.replace("#/components/schemas/", "#/definitions/"))
            }
            ("format", Value::String(text)) if text == "uri-reference" => continue,
            ("items" | "additionalProperties", inner) => schema_2_0(inner),
            ("allOf", Value::Array(all)) => all.iter().map(schema_2_0).collect(),
            ("properties", Value::Object(members)) => Value::Object(
                members.iter().map(|(name, member)| (name.clone(), schema_2_0(member))).collect(),
            ),
            (_, other) => other.clone(),
        };
        short.insert(name.clone(), value);
    }
    if schema.get("nullable") == Some(&json!(true)) {
        short.insert("x-nullable".to_owned(), json!(true));
    }
    Value::Object(short)
}
