//! Checks the links of clauses against the API description.

use std::collections::BTreeMap;

use permanence_core::coverage::{By, Link};
use serde_json::Value;

use super::Covered;

/// Clauses without an implementation, or with a link to an operation that does not exist.
pub(super) fn unmet(covered: &[Covered], described: &Value) -> BTreeMap<String, String> {
    let operations = operations(described);
    let mut unmet = BTreeMap::new();
    for met in covered.iter().flat_map(|it| &it.clauses) {
        if met.by.is_empty() {
            unmet.insert(met.clause.to_string(), "no link".to_owned());
        }
        for link in &met.by {
            for operation in &link.operations {
                match operations.get(operation.as_str()) {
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
fn operations(described: &Value) -> BTreeMap<&str, &Value> {
    let paths = described.get("paths").and_then(Value::as_object);
    paths
        .into_iter()
        .flat_map(|paths| paths.values())
        .filter_map(Value::as_object)
        .flat_map(|methods| methods.values())
        .filter_map(|operation| {
            let id = operation.get("operationId")?.as_str()?;
            let request = operation
                .pointer("/requestBody/content")
                .and_then(Value::as_object)
                .and_then(|forms| forms.values().next())
                .and_then(|form| form.get("schema"))
                .unwrap_or(&Value::Null);
            Some((id, request))
        })
        .collect()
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
