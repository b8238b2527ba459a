//! This version offers everything that the API description of 1.4.0 offers, apart from the breaks that are named here.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::compatibility::broken;
use crate::support::{Spec, releases, text};

/// The operations that 1.4.0 marked as deprecated. Their schemas go with them.
const DELETED_OPERATIONS: [&str; 13] = [
    "completeAction",
    "completeActions",
    "completeDistribution",
    "completeNotice",
    "completeRecord",
    "issueLetter",
    "listActions",
    "listDistribution",
    "listLetters",
    "listNotices",
    "listRecords",
    "recordAttendanceLists",
    "submitPapers",
];

/// Each operation of a description, with its method and path.
fn operations(document: &Value) -> impl Iterator<Item = (String, &Value)> {
    document["paths"].as_object().unwrap().iter().flat_map(|(path, methods)| {
        let methods = methods.as_object().unwrap().iter();
        methods.map(move |(method, it)| (format!("{} {path}", method.to_uppercase()), it))
    })
}

fn is_deleted(operation: &Value) -> bool {
    DELETED_OPERATIONS.iter().any(|id| operation["operationId"] == *id)
}

#[test]
fn only_the_intended_changes_break_a_client_of_1_4() {
    let old = releases::description();
    let mut intended = BTreeSet::new();
    for (at, operation) in operations(&old) {
        assert_eq!(is_deleted(operation), operation["deprecated"] == true, "{at}");
        if is_deleted(operation) {
            intended.insert(format!("{at}: is gone"));
        }
        // A patch no longer ignores a null, so there is nothing to list.
        if operation["responses"]["200"]["headers"]["Ignored-Nulls"].is_object() {
            intended.insert(format!("{at}, 200: has no header Ignored-Nulls"));
        }
    }
    let found = BTreeSet::from_iter(broken(&old, Spec::of_this_build().document()));
    let unintended = Vec::from_iter(found.difference(&intended));
    assert!(unintended.is_empty(), "{unintended:#?}");
    assert_eq!(found, intended);
}

/// Generated clients take their class names from the tags.
#[test]
fn operations_keep_their_tags() {
    let tags = |document: &Value| -> BTreeSet<String> {
        let kept = operations(document).filter(|(_, it)| !is_deleted(it));
        kept.map(|(_, it)| format!("{} {}", text(&it["operationId"]), it["tags"])).collect()
    };
    let (old, now) = (tags(&releases::description()), tags(Spec::of_this_build().document()));
    assert_eq!(Vec::from_iter(old.difference(&now)), Vec::<&String>::new());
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
