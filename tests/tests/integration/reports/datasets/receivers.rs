//! What the receivers of the national exports require, in our own words.
//!
//! `PERMANENCE_CSC_SCHEMA` names the department's `openapi.json`, which is not part of this repository. With it, requests are also
//! validated against the original.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use serde_json::{Value, json};

/// The schemas of the body of a request to the department.
fn schemas() -> Vec<Value> {
    let object = |required: &[&str], members: Value| json!({ "type": "object", "required": required, "properties": members, "additionalProperties": false });
    let id = |pattern: &str| json!({ "type": "string", "pattern": pattern });
    let day = json!({ "type": "string", "format": "date" });
    let steps = json!({ "initial_decision_date": day, "matched_date": day, "placed_date": day, "purge": { "type": "boolean" } });
    let episode = object(
        &["social_care_episode_id"],
        json!({ "social_care_episode_id": id("^[A-Za-z0-9_-]{1,36}$"), "adoption": object(&[], steps) }),
    );
    let child = object(
        &["la_child_id"],
        json!({ "la_child_id": id("^[A-Za-z0-9]{1,20}$"), "social_care_episodes": { "type": "array", "items": episode } }),
    );
    let mut schemas = vec![json!({ "type": "array", "maxItems": 100, "items": child })];
    if let Some(path) = std::env::var_os("PERMANENCE_CSC_SCHEMA") {
        let file = std::fs::read(path).expect("PERMANENCE_CSC_SCHEMA names a file");
        let document: Value = serde_json::from_slice(&file).expect("JSON");
        schemas.push(document.pointer("/components/schemas/CSC").expect("the schema").clone());
    }
    schemas
}

fn is_valid(schema: &Value, body: &Value) -> bool {
    let options = jsonschema::options().should_validate_formats(true);
    options.build(schema).expect("a schema").is_valid(body)
}

/// Checks that the department accepts each batch, and that the batches have each child once.
pub(super) fn department_accepts(export: &Value) {
    let mut sent = Vec::new();
    for batch in export["batches"].as_array().expect("batches") {
        assert!(schemas().iter().all(|schema| is_valid(schema, &batch["children"])), "{batch}");
        sent.extend(batch["children"].as_array().expect("children").clone());
    }
    let ids: BTreeSet<_> = sent.iter().map(|child| child["la_child_id"].as_str()).collect();
    assert_eq!(ids.len(), sent.len(), "two children have one id");
    assert_eq!(export["children"], json!(sent));
}

/// Checks the rows against the table `ssd_permanence`, and returns the cells that have a value.
pub(super) fn dataset_accepts(text: &str) -> Vec<BTreeMap<String, String>> {
    let mut lines = super::lines(text).into_iter();
    let head = lines.next().expect("a heading");
    assert_eq!(head.iter().filter(|name| name.starts_with("perm_")).count(), 23);
    let (mut rows, mut keys) = (Vec::new(), BTreeSet::new());
    for line in lines {
        assert_eq!(line.len(), head.len());
        let cells = head.iter().cloned().zip(line).filter(|(_, cell)| !cell.is_empty());
        let row: BTreeMap<String, String> = cells.collect();
        for (name, cell) in &row {
            let is_valid = match name.as_str() {
                "perm_table_id" | "perm_person_id" => cell.chars().count() <= 48,
                "perm_decision_reversed_reason" => ["RD1", "RD2", "RD3", "RD4"].contains(&&**cell),
                "perm_permanence_order_type" => [
                    "Adoption",
                    "Special Guardianship",
                    "Child Arrangements Order/ Residence Order",
                ]
                .contains(&&**cell),
                _ => name.ends_with("_date") && cell.parse::<NaiveDate>().is_ok(),
            };
            assert!(is_valid, "{name}: {cell}");
        }
        assert!(row.contains_key("perm_person_id"), "{row:?}");
        assert!(keys.insert(row["perm_table_id"].clone()), "the key is repeated: {row:?}");
        rows.push(row);
    }
    rows
}

#[test]
fn each_schema_refuses_what_the_department_refuses() {
    let child =
        |id: &str, episode: Value| json!({ "la_child_id": id, "social_care_episodes": [episode] });
    let episode = |id: &str| json!({ "social_care_episode_id": id, "adoption": { "purge": true } });
    let longest = child(&"A".repeat(20), episode(&"-".repeat(36)));
    for schema in schemas() {
        assert!(is_valid(&schema, &json!(vec![&longest; 100])));
        for body in [
            json!(vec![&longest; 101]),
            json!([child("A1", json!({ "adoption": { "purge": true } }))]),
            json!([child("A-1", episode("R1"))]),
            json!([child(&"A".repeat(21), episode("R1"))]),
            json!([child("A1", episode("R/1"))]),
            json!([child("A1", episode(&"R".repeat(37)))]),
        ] {
            assert!(!is_valid(&schema, &body), "{body}");
        }
    }
}
