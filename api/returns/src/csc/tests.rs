#![allow(clippy::unwrap_used)]
use permanence_core::care::{FactSource, Placement};
use serde_json::{Value, json};

use crate::report::Rule;
use crate::{Reading, SourceFile, read};

fn reading(payload: &Value) -> Reading {
    let text = payload.to_string();
    let file = SourceFile { name: "payload.json", content: text.as_bytes().into(), year: None };
    read(&[file], "2025-12-18".parse().unwrap()).unwrap()
}

fn child() -> Value {
    json!({
        "la_child_id": "7001",
        "child_details": { "date_of_birth": "2017-05-04", "sex": "F", "uasc_flag": false },
        "social_care_episodes": [{
            "social_care_episode_id": "s1",
            "care_worker_details": [{ "worker_id": "w1", "start_date": "2024-01-02" }],
            "child_looked_after_placements": [
                { "child_looked_after_placement_id": "p1", "start_date": "2024-01-10", "start_reason": "S",
                  "placement_type": "U6", "end_date": "2024-06-20", "end_reason": "X1", "change_reason": "CARPL" },
                { "child_looked_after_placement_id": "p2", "start_date": "2024-06-20", "start_reason": "P", "placement_type": "A6" },
                { "child_looked_after_placement_id": "p0", "start_date": "2020-01-01", "purge": true },
            ],
            "adoption": { "initial_decision_date": "2024-03-01", "matched_date": "2024-05-30", "placed_date": "2024-06-20" },
        }],
    })
}

#[test]
fn a_child_of_the_payload_becomes_a_history() {
    for payload in [json!([child()]), child()] {
        let reading = reading(&payload);
        let read = reading.children.get("7001").unwrap();
        let history = read.others.get(&FactSource::CscApi).unwrap();
        assert_eq!(history.episodes.len(), 2);
        let last = history.episodes.last().unwrap();
        assert_eq!((last.placement, last.legal_status), (Some(Placement::AdoptiveOrder), None));
        assert_eq!(history.adoption_decisions.len(), 1);
        assert_eq!(history.social_workers.len(), 1);
        let facts: Vec<&str> =
            read.facts.iter().flat_map(|list| &list.facts).map(|fact| fact.name.as_ref()).collect();
        assert_eq!(facts, ["date_of_birth", "matched_on", "placed_for_adoption_on"]);
        let rules: Vec<Rule> = reading.issues.iter().map(|issue| issue.rule).collect();
        assert_eq!(rules, [Rule::Purged]);
    }
}

#[test]
fn a_child_that_is_marked_for_removal_is_ignored() {
    let mut purged = child();
    purged["purge"] = json!(true);
    let reading = reading(&json!([purged]));
    assert!(reading.children.is_empty());
    let lines = reading.issues.iter().filter(|issue| issue.rule == Rule::Purged);
    assert_eq!(lines.count(), 6);
}
