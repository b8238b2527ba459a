//! `if_unknown: report`: a missing fact neither silences a rule nor makes its finding certain.

use permanence_core::Certainty::{CannotBeKnown, Certain};
use serde_json::{Value, json};

use super::trial::{ask, open, policy};

#[test]
fn a_deadline_names_the_facts_that_could_change_its_finding() {
    let policy = policy(
        "exception",
        json!({ "if_unknown": "report", "when": { "fact": "option", "is": "adoption" }, "rule": { "due_date": {
            "from": [{ "fact": "placement_order_on", "offset": "26 weeks" }], "met_by": ["matched_on"],
            "ends_when": { "fact": "permanence_achieved", "is": true }, "flag": "late",
            "returns": { "status": "status", "overdue": "overdue" } } } }),
    );
    let judge = |as_of, mut facts: Value| {
        facts["placementOrderOn"] = json!("2025-01-06");
        ask(&policy, as_of, facts)
    };
    for (facts, missing) in [
        (json!({ "matchedOn": null }), vec!["option"]),
        (json!({ "option": "adoption" }), vec!["matchedOn"]),
        (json!({}), vec!["matchedOn", "option"]),
    ] {
        let answer = judge("2025-08-01", facts);
        assert_eq!(open(&answer), (CannotBeKnown, missing));
        assert_eq!(answer.results["status"], "not_known");
        assert_eq!(answer.results["overdue"], Value::Null);
    }
    // It is usual that nothing says whether permanence is achieved.
    let answer = judge("2025-08-01", json!({ "option": "adoption", "matchedOn": null }));
    assert_eq!((open(&answer), &answer.results["status"]), ((Certain, vec![]), &json!("overdue")));
    assert!(judge("2025-07-07", json!({})).findings.is_empty());
    assert!(judge("2025-08-01", json!({ "matchedOn": "2025-02-03" })).findings.is_empty());
    assert_eq!(judge("2025-08-01", json!({ "option": null })).results["status"], "not_applicable");
    assert!(ask(&policy, "2025-08-01", json!({ "option": "adoption" })).findings.is_empty());
}

#[test]
fn an_open_requirement_is_neither_met_nor_broken() {
    let requires = json!({ "any": [
        { "not": { "fact": "option", "is": "adoption" } },
        { "all": [{ "fact": "looked_after", "is": true }, { "fact": "matched_on", "known": true }] }] });
    let returns = json!({ "met": "met", "accepted": "accepted" });
    for rule in [
        json!({ "must_be_recorded": { "requires": requires, "flag": "lacks", "returns": returns } }),
        json!({ "requirements": { "all": [{ "requires": requires, "reason": "lacks" }], "returns": returns } }),
    ] {
        let policy = policy("decision", json!({ "if_unknown": "report", "rule": rule }));
        let answer = ask(&policy, "2025-08-01", json!({ "lookedAfter": false }));
        assert_eq!(open(&answer), (CannotBeKnown, vec!["option"]));
        assert_eq!(
            (&answer.results["met"], &answer.results["accepted"]),
            (&Value::Null, &json!(false))
        );
        let answer = ask(&policy, "2025-08-01", json!({ "option": "adoption", "matchedOn": null }));
        assert_eq!((open(&answer), &answer.results["met"]), ((Certain, vec![]), &json!(false)));
    }
}

#[test]
fn a_rule_that_may_not_apply_creates_nothing() {
    let policy = policy(
        "action",
        json!({ "if_unknown": "report", "when": { "not": { "fact": "option", "is": "adoption" } },
            "creates": { "kind": "record", "code": "minutes" },
            "rule": { "create_actions": { "actions": [{ "action": "visit" }], "returns": "actions" } } }),
    );
    let answer = ask(&policy, "2025-08-01", json!({}));
    assert!(answer.findings.is_empty() && answer.follow_ups.is_empty());
    assert_eq!(answer.results["actions"], json!([]));
    assert_eq!(ask(&policy, "2025-08-01", json!({ "option": null })).follow_ups.len(), 2);
}
