//! Checks the links of clauses against the API description.

use std::collections::BTreeMap;

use permanence_core::coverage::{By, Link};
use permanence_http::openapi::{members, operations, text};
use serde_json::Value;

use super::Covered;

/// Clauses without an implementation, or with a link to an operation that does not exist.
pub(super) fn unmet(covered: &[Covered], described: &Value) -> BTreeMap<String, String> {
    let requests = request_schemas(described);
    let mut unmet = BTreeMap::new();
    for met in covered.iter().flat_map(|it| &it.clauses) {
        if met.by.is_empty() {
            unmet.insert(met.clause.to_string(), "no link".to_owned());
        }
        for link in &met.by {
            for operation in &link.operations {
                match requests.get(operation.as_str()) {
                    None => {
                        let why = format!("the API has no operation {operation}");
                        unmet.insert(met.clause.to_string(), why);
                    }
                    Some(request)
                        if link.by == By::Operation && !takes(request, link, described) =>
                    {
                        let why = format!("{operation} does not accept {}", link.target);
                        unmet.insert(met.clause.to_string(), why);
                    }
                    Some(_) => {}
                }
            }
        }
    }
    unmet
}

/// The operations of the API description with their request schemas.
fn request_schemas(described: &Value) -> BTreeMap<&str, &Value> {
    let schemas = operations(described).filter_map(|operation| {
        let body = members(operation.pointer("/requestBody/content")).next();
        let schema = body.and_then(|(_, form)| form.get("schema")).unwrap_or(&Value::Null);
        Some((text(operation, "operationId")?, schema))
    });
    schemas.collect()
}

/// Whether a request has the member at the link's pointer; `*` stands for any list item.
fn takes(request: &Value, link: &Link, described: &Value) -> bool {
    let mut schema = resolve(request, described);
    for member in link.target.split('/').skip(1) {
        let below = match member {
            "*" => schema.get("items"),
            member => schema.get("properties").and_then(|all| all.get(member)),
        };
        match below {
            Some(below) => schema = resolve(below, described),
            None => return false,
        }
    }
    true
}

/// Resolves a reference, alone or as one of several alternatives.
fn resolve<'a>(schema: &'a Value, described: &'a Value) -> &'a Value {
    let reference = schema.get("$ref").or_else(|| {
        let forms = schema.get("oneOf").or_else(|| schema.get("anyOf"))?;
        forms.as_array()?.iter().find_map(|form| form.get("$ref"))
    });
    reference
        .and_then(Value::as_str)
        .and_then(|reference| reference.strip_prefix('#'))
        .and_then(|pointer| described.pointer(pointer))
        .unwrap_or(schema)
}
