//! Facts in a question that none of the evaluated rules reads.

use permanence_core::unused;
use permanence_core::{Capability, ClauseId};
use serde_json::{Value, json};

use super::trial::policy_with_facts;

#[test]
fn unused_facts_are_named_as_they_were_sent() {
    let facts = json!({
        "asked_on": { "type": "date", "aliases": ["request_on"] },
        "answered_on": { "type": "date" },
        "handover": { "type": { "tells": { "on": "asked_on", "to": "answered_on" } } }
    });
    let rule = json!({ "rule": { "due_date": {
        "from": [{ "fact": "asked_on", "offset": "14 calendar_days" }], "met_by": ["information_visit_on"],
        "returns": { "due": "due" } } } });
    let policy = policy_with_facts("deadline", facts, rule);
    let clause = ClauseId::new("ANY-RULE-01").unwrap();
    let as_of = "2026-03-02".parse().unwrap();
    let unused = |facts: Value| {
        let sent = facts.as_object().unwrap();
        (
            unused::by_clause(&policy, &clause, sent),
            unused::by_capability(&policy, Capability::Checkpoints, as_of, sent),
        )
    };
    let both = |names: &[&str]| {
        let names: Vec<String> = names.iter().map(|name| (*name).to_owned()).collect();
        (names.clone(), names)
    };
    assert_eq!(unused(json!({ "requestOn": "2026-02-02", "askedOn": null })), both(&[]));
    assert_eq!(unused(json!({ "answeredOn": null, "requestOn": null })), both(&["answeredOn"]));
    // A record counts as used if one of the facts that it sets is read.
    assert_eq!(unused(json!({ "handover": { "on": "2026-02-02" } })), both(&[]));
    // Every rule may read the facts about the calendar.
    assert_eq!(unused(json!({ "panelDates": [], "lowerBounds": [] })), both(&[]));
    // The law answers questions on due dates too, and reads the reviews.
    let (by_clause, by_capability) = unused(json!({ "reviews": [] }));
    assert_eq!(by_clause, ["reviews"]);
    assert!(by_capability.is_empty());
}
