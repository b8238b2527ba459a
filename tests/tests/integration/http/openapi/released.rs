//! This version offers everything that the released specifications offer.

use serde_json::{Value, json};

use super::compatibility::broken;
use crate::support::{Spec, released};

/// The specifications to which the exceptions below apply.
const BEFORE_CORRECTIONS: [&str; 3] = ["31c073b", "44fc3f5", "6f36ac9"];

/// Incompatible changes that correct a mistake in a released specification, each with the reason.
const CORRECTED: [&str; 1] = [
    // Control characters in file names: PostgreSQL rejected some of them in the middle of an import.
    "POST /v1/councils/{council}/imports/files/items/name: has another pattern",
];

/// The released servers refused the same values of these filters, although their schemas allowed any text.
fn is_format_of_filter(line: &str) -> bool {
    let filters =
        ["clause", "code", "form", "outcome", "requestType", "responsibleRole", "role", "section"];
    line.split_once("\"/items: ").is_some_and(|(at, change)| {
        filters.iter().any(|name| at.ends_with(&format!(", parameter \"{name}")))
            && ["has another pattern", "has a narrower maxLength"].contains(&change)
    })
}

/// The comparison cannot see that one pattern allows all that another does. A request may add `:00` to a time of day.
fn without_seconds(document: &Value) -> Value {
    serde_json::from_str(&document.to_string().replace("[0-5][0-9](:00)?$", "[0-5][0-9]$")).unwrap()
}

#[test]
fn clients_of_every_released_description_still_work() {
    let now = without_seconds(Spec::of_this_build().document());
    let mut compared = 0;
    for (commit, old) in released::descriptions() {
        let mut found = broken(&old, &now);
        if BEFORE_CORRECTIONS.contains(&commit.as_str()) {
            found.retain(|line| !CORRECTED.contains(&line.as_str()) && !is_format_of_filter(line));
        }
        assert!(found.is_empty(), "{commit}:\n{}", found.join("\n"));
        compared += 1;
    }
    assert!(compared > BEFORE_CORRECTIONS.len());
}

fn document(schema: Value, answer: Value) -> Value {
    json!({ "paths": { "/cases": { "post": {
        "operationId": "createCase",
        "parameters": [{ "name": "limit", "in": "query", "schema": { "type": "integer", "maximum": 200 } }],
        "requestBody": { "content": { "application/json": { "schema": { "$ref": "#/components/schemas/Case" } } } },
        "responses": { "201": { "description": "Created, or `busy`.", "content": { "application/json": { "schema": answer } } } }
    } } }, "components": { "schemas": { "Case": schema } } })
}

#[test]
fn incompatible_changes_are_found() {
    let request = json!({ "type": "object", "required": ["reference"], "properties": {
        "reference": { "type": "string", "maxLength": 20 }, "status": { "enum": ["open", "closed"] }
    } });
    let answer = json!({ "type": "object", "required": ["id"], "properties": { "id": { "type": "string" } } });
    let old = document(request.clone(), answer.clone());
    assert_eq!(broken(&old, &old), Vec::<String>::new());

    let changed = |change: fn(&mut Value, &mut Value)| {
        let (mut request, mut answer) = (request.clone(), answer.clone());
        change(&mut request, &mut answer);
        broken(&old, &document(request, answer))
    };
    let at = "POST /cases";
    for (change, finding) in [
        (
            (|request, _| request["required"] = json!(["reference", "status"]))
                as fn(&mut Value, &mut Value),
            ": requires status",
        ),
        (
            |request, _| request["properties"]["reference"]["maxLength"] = json!(10),
            "/reference: has a narrower maxLength",
        ),
        (
            |request, _| request["properties"]["status"]["enum"] = json!(["open"]),
            "/status: has codes less",
        ),
        (|_, answer| answer["properties"] = json!({}), ", 201/id: is gone"),
        (|_, answer| answer["required"] = json!([]), ", 201: may leave out id"),
    ] {
        assert_eq!(changed(change), [format!("{at}{finding}")]);
    }
    let more = changed(|request, answer| {
        request["properties"]["note"] = json!({ "type": "string" });
        answer["properties"]["note"] = json!({ "type": "string" });
    });
    assert_eq!(more, Vec::<String>::new());
}

#[test]
fn a_table_can_only_grow_at_its_end() {
    let table = |columns: &[&str]| {
        let response = json!({ "content": { "text/csv": { "x-columns": columns } } });
        json!({ "paths": { "/cases": { "get": { "responses": { "200": response } } } } })
    };
    let faults = |columns: &[&str]| broken(&table(&["id", "team"]), &table(columns)).len();
    assert_eq!(faults(&["id", "team", "people"]), 0);
    assert_eq!(faults(&["id", "people", "team"]), 1);
    assert_eq!(faults(&["id"]), 1);
}
