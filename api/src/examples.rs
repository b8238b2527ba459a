//! Real responses as the examples of the API description. `tests/tests/integration/http/openapi/recorded.rs` records them.

use permanence_http::openapi::text;
use serde_json::{Map, Value};

/// A response of the demo for each operation id.
const RESPONSES: &str = include_str!("../../openapi/responses.json");

const NOTE: &str = "\n\nThe examples of successful responses come from `permanence demo`, with the councils renamed and each list of objects cut to one entry.";

/// Replaces the examples that were assembled from those of the fields.
pub(crate) fn add(document: &mut Value) {
    let mut responses: Map<String, Value> = serde_json::from_str(RESPONSES).unwrap_or_default();
    for operation in values(document.get_mut("paths")).flat_map(|path| values(Some(path))) {
        let real = text(operation, "operationId").and_then(|id| responses.remove(id));
        // Problems are references, so only a success has content.
        let example = values(operation.get_mut("responses"))
            .find_map(|response| response.pointer_mut("/content/application~1json/example"));
        if let Some((example, real)) = example.zip(real) {
            *example = real;
        }
    }
    if let Some(Value::String(about)) = document.pointer_mut("/info/description") {
        about.push_str(NOTE);
    }
}

fn values(object: Option<&mut Value>) -> impl Iterator<Item = &mut Value> {
    object.and_then(Value::as_object_mut).into_iter().flat_map(Map::values_mut)
}
