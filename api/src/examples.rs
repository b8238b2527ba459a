//! Real requests and responses as the examples of the API description. `tests/tests/integration/http/openapi/recorded.rs`
//! records them.

use std::collections::BTreeMap;

use permanence_http::openapi::{set, text};
use serde::Deserialize;
use serde_json::{Map, Value};

/// An exchange for each operation id, and for each shared error response.
const RECORDED: &str = include_str!("../../openapi/responses.json");

const NOTE: &str = "\n\nThe examples are real responses, most of them from `permanence demo`. The councils are renamed, each list of objects is cut to one entry, and a file is cut to its beginning. Errors with the same status share one example.";

const WEBHOOK_BODY: &str =
    "/webhooks/change/post/requestBody/content/application~1cloudevents+json";

/// A response, and the request that produced it.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Exchange {
    parameters: Map<String, Value>,
    request: Option<Value>,
    location: Option<Value>,
    response: Option<Value>,
}

/// Sets the examples of successes, of errors and of the event that a webhook receives.
pub(crate) fn add_responses(document: &mut Value) {
    let recorded = recorded();
    for (operation, exchange) in operations(document, &recorded) {
        // Errors are references here, so this changes only the successes.
        for (_, response) in fields(operation.get_mut("responses")) {
            set_content(response, exchange.response.as_ref());
            let example = response.pointer_mut("/headers/Location/schema/examples/0");
            if let Some((example, location)) = example.zip(exchange.location.as_ref()) {
                example.clone_from(location);
            }
        }
    }
    let response_of = |name: &str| recorded.get(name)?.response.as_ref();
    for (name, error) in fields(document.pointer_mut("/components/responses")) {
        set_content(error, response_of(name));
    }
    let event = response_of("listEvents").and_then(|page| page.pointer("/items/0"));
    if let Some((body, event)) = document.pointer_mut(WEBHOOK_BODY).zip(event) {
        set(body, "example", event.clone());
    }
    if let Some(Value::String(about)) = document.pointer_mut("/info/description") {
        about.push_str(NOTE);
    }
}

/// Replaces the templates of requests with the requests that produced the recorded responses.
pub(crate) fn add_requests(document: &mut Value) {
    let recorded = recorded();
    for (operation, exchange) in operations(document, &recorded) {
        if let Some(body) = operation.get_mut("requestBody") {
            set_content(body, exchange.request.as_ref());
        }
        let parameters = operation.get_mut("parameters").and_then(Value::as_array_mut);
        for parameter in parameters.into_iter().flatten() {
            if let Some(sent) = text(parameter, "name").and_then(|it| exchange.parameters.get(it)) {
                match parameter.pointer_mut("/schema/examples/0") {
                    Some(example) => example.clone_from(sent),
                    None => set(parameter, "example", sent.clone()),
                }
            }
        }
    }
}

fn recorded() -> BTreeMap<String, Exchange> {
    serde_json::from_str(RECORDED).unwrap_or_default()
}

/// Gives a text to the media types of text, and any other body to those of JSON.
fn set_content(message: &mut Value, body: Option<&Value>) {
    let Some(body) = body else { return };
    for (kind, content) in fields(message.get_mut("content")) {
        let fits =
            if body.is_string() { kind.starts_with("text/") } else { kind.ends_with("json") };
        if fits {
            set(content, "example", body.clone());
        }
    }
}

fn operations<'a>(
    document: &'a mut Value,
    recorded: &'a BTreeMap<String, Exchange>,
) -> impl Iterator<Item = (&'a mut Value, &'a Exchange)> {
    let all = fields(document.get_mut("paths")).flat_map(|(_, path)| fields(Some(path)));
    all.filter_map(|(_, operation)| {
        let exchange = recorded.get(text(operation, "operationId")?)?;
        Some((operation, exchange))
    })
}

fn fields(object: Option<&mut Value>) -> impl Iterator<Item = (&String, &mut Value)> {
    object.and_then(Value::as_object_mut).into_iter().flatten()
}
