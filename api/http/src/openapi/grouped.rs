//! The variant of the API description that is meant for generating new clients.
//!
//! It has the groups of `/docs/` as its tags, and types for fields that the other variants describe as any object. The other
//! variants cannot adopt these, because that would rename the classes and types of existing clients.

use serde_json::{Map, Value, json};

use super::{list, members, members_mut, operations_mut, set, text};
use crate::{Configure, Routes};

/// Schemas for the fields that the other variants describe as any object. A key `SCHEMA.FIELD` names such a field, and a key
/// without a dot is an additional schema.
const SHAPES: &str = include_str!("shapes.json");

/// The description with the groups of `/docs/` as its tags, and with more types.
#[must_use]
pub fn grouped(mut document: Value, routes: Configure) -> Value {
    let Routes { endpoints, reference, .. } = Routes::configured(routes);
    let page = reference.json(&endpoints);
    let groups =
        list(page.get("groups")).filter(|it| text(it, "name") != Some(reference.first.name));
    let groups: Vec<&Value> = groups.collect();
    let tags = groups
        .iter()
        .map(|it| json!({ "name": it.get("name"), "description": it.get("description") }));
    set(&mut document, "tags", tags.collect());
    for operation in operations_mut(&mut document) {
        let id = operation.get("operationId");
        let group = groups.iter().find(|it| list(it.get("operations")).any(|one| Some(one) == id));
        if let Some(name) = group.and_then(|it| it.get("name")) {
            set(operation, "tags", json!([name]));
        }
    }
    // Webhooks are not operations of the server, so no group lists them.
    let of_webhooks =
        groups.iter().find(|it| list(it.get("operations")).any(|id| id == "createWebhook"));
    for webhook in members_mut(document.get_mut("webhooks")).flat_map(|it| members_mut(Some(it))) {
        set(webhook, "tags", json!([of_webhooks.and_then(|it| it.get("name"))]));
    }
    if let Some(Value::Object(schemas)) = document.pointer_mut("/components/schemas") {
        add_shapes(schemas);
    }
    document
}

fn add_shapes(schemas: &mut Map<String, Value>) {
    let shapes: Value = serde_json::from_str(SHAPES).unwrap_or_default();
    for (name, shape) in members(Some(&shapes)) {
        let Some((schema, field)) = name.split_once('.') else {
            schemas.insert(name.clone(), shape.clone());
            continue;
        };
        let field = schemas.get_mut(schema).and_then(|it| it.get_mut("properties")?.get_mut(field));
        if let Some(Value::Object(keywords)) = field {
            if shape.get("$ref").is_some() {
                keywords.retain(|keyword, _| keyword == "description");
            }
            keywords.extend(members(Some(shape)).map(|(name, it)| (name.clone(), it.clone())));
        }
    }
}
