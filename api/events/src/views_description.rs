//! Adds the kinds of event, and the request that a webhook receives, to the OpenAPI description.

use permanence_http::openapi::set;
use permanence_service::audit::kinds::{Feed, in_feed};
use serde_json::{Value, json};

use crate::webhooks::sender::EVENT;

const LISTS: [&str; 2] = ["WebhookCreate", "WebhookUpdate"];

/// Lists the kinds as known values, not as an enum: generated clients must accept those of later versions.
pub(crate) fn add(document: &mut Value) {
    let names: Vec<&str> = in_feed().map(|(name, _)| name).collect();
    let lines: Vec<String> = in_feed()
        .map(|(name, Feed { path, about })| match path {
            "" => format!("- `{name}`: {about} Read the council."),
            path => format!("- `{name}`: {about} Read `{path}`."),
        })
        .collect();
    let catalogue = format!("Ignore kinds that you do not know.\n\n{}", lines.join("\n"));
    if let Some(kind) = document.pointer_mut("/components/schemas/EventData/properties/recordKind")
    {
        set(kind, "description", json!(format!("Type of the record. {catalogue}")));
        set(kind, "x-extensible-enum", json!(names));
    }
    for schema in LISTS {
        let items = format!("/components/schemas/{schema}/properties/recordKinds/items");
        if let Some(items) = document.pointer_mut(&items) {
            set(items, "x-extensible-enum", json!(names));
        }
    }
    set(document, "webhooks", json!({ "change": { "post": delivery(&catalogue) } }));
}

/// Describes the request to a webhook.
/// `x-internal` makes OpenAPI Generator skip it, because it would generate invalid Python, and no client sends it.
fn delivery(catalogue: &str) -> Value {
    let header = |name: &str, description: &str, example: &str| {
        json!({
            "name": name, "in": "header", "required": true, "description": description,
            "schema": { "type": "string", "maxLength": 200 }, "example": example,
        })
    };
    json!({
        "operationId": "receiveEvent",
        "summary": "Receive a change",
        "description": format!("The server sends this request to each address of `createWebhook`, for each change of these kinds. {catalogue}"),
        "security": [],
        "x-internal": true,
        "parameters": [
            header("webhook-id", "Id of the event; the same in each attempt.", "01980f0e-8a70-7c55-9d36-1b1f5a8f0c11"),
            header("webhook-timestamp", "Time of the attempt, in seconds since 1970.", "1772443800"),
            header("webhook-signature", "Signatures as in Standard Webhooks, separated by spaces.", "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="),
        ],
        "requestBody": {
            "required": true,
            "content": { EVENT: { "schema": { "$ref": "#/components/schemas/EventView" } } },
        },
        "responses": {
            "200": { "description": "Received; so is any other 2xx. After another status the delivery is repeated." },
            "410": { "description": "The webhook is disabled." },
        },
    })
}
