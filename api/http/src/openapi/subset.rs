//! Marks the core operations, which a first front end needs, and builds a smaller API description with only those.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::{list, members, members_mut, operations, operations_mut, set, text};
use crate::Reference;

const CORE: &str = "x-core";

/// Marks the core operations, and adds the samples of the first calls.
pub(super) fn mark(document: &mut Value, reference: &Reference) {
    for operation in operations_mut(document) {
        let id = text(operation, "operationId").unwrap_or_default().to_owned();
        if reference.core.split_whitespace().any(|one| one == id) {
            set(operation, CORE, json!(true));
        }
        let heading = format!("## {id}\n");
        if let Some(source) =
            reference.samples.split("\n\n").find_map(|it| it.strip_prefix(&heading))
        {
            let sample = json!({ "lang": "Shell", "label": "curl", "source": source.trim_end() });
            set(operation, "x-codeSamples", json!([sample]));
        }
    }
}

/// The description of the core operations.
#[must_use]
pub fn core_only(mut document: Value) -> Value {
    if let Value::Object(parts) = &mut document {
        parts.shift_remove("webhooks");
    }
    only(document, |operation| operation.get(CORE).is_some())
}

/// Keeps only the chosen operations, with the tags, errors and schemas that they need.
pub(super) fn only(mut document: Value, is_kept: fn(&Value) -> bool) -> Value {
    for item in members_mut(document.get_mut("paths")).filter_map(Value::as_object_mut) {
        item.retain(|_, operation| is_kept(operation));
    }
    if let Some(Value::Object(paths)) = document.get_mut("paths") {
        paths.retain(|_, item| item.as_object().is_some_and(|methods| !methods.is_empty()));
    }
    let tags: Vec<Value> =
        operations(&document).flat_map(|it| list(it.get("tags"))).cloned().collect();
    if let Some(Value::Array(all)) = document.get_mut("tags") {
        all.retain(|tag| tag.get("name").is_some_and(|name| tags.contains(name)));
    }
    let errors: BTreeSet<String> = operations(&document)
        .flat_map(|it| members(it.get("responses")))
        .filter_map(|(_, response)| text(response, "$ref").map(str::to_owned))
        .collect();
    if let Some(Value::Object(all)) = document.pointer_mut("/components/responses") {
        all.retain(|name, _| errors.contains(&format!("#/components/responses/{name}")));
    }
    super::codes::remove_unused(&mut document);
    document
}
