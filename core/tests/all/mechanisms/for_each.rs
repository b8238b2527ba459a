//! Rules that run for each entry of a list, and results that repeat a fact.

use permanence_core::Certainty::{CannotBeKnown, Certain};
use permanence_core::rulebook::Policy;
use serde_json::{Value, json};

use super::trial::{ask, open, policy_with};

fn with(rule: Value) -> Result<Policy, Vec<String>> {
    let members = json!({ "outcome": { "code": null }, "assessed_on": "date", "informed_on": "date",
        "copy_sent": "boolean", "view_recorded": "boolean" });
    let carers = json!({ "keyed": { "key": "carer", "type": "text", "members": members } });
    let facts = json!({ "carers": { "type": { "one_of": ["integer", carers] } } });
    let derived = json!({ "carers_named": { "all": "carer", "of": "carers" } });
    policy_with("exception", json!({ "facts": facts, "derived": derived }), rule)
}

fn letters(if_unknown: &str) -> Policy {
    with(json!({ "if_unknown": if_unknown,
        "for_each": { "of": "carers", "where": [{ "member": "outcome", "is": "negative" }], "named_by": "carer" },
        "rule": { "due_date": { "from": [{ "fact": "assessed_on", "offset": "1 weeks" }], "met_by": ["informed_on"],
            "flag": "late", "returns": { "due": "due", "overdue": "overdue" } } } }))
    .unwrap()
}

fn carer(name: &str, outcome: &str, assessed_on: &str) -> Value {
    json!({ "carer": name, "outcome": outcome, "assessedOn": assessed_on, "informedOn": null })
}

#[test]
fn each_entry_has_its_own_deadline_and_finding() {
    let carers = [
        carer("Aunt", "negative", "2026-01-05"),
        carer("Uncle", "positive", "2026-01-05"),
        carer("Cousin", "negative", "2026-01-12"),
        carer("Friend", "negative", "2026-02-01"),
    ];
    let answer = ask(&letters("ignore"), "2026-02-02", json!({ "carers": carers }));
    let found: Vec<Value> =
        answer.findings.iter().map(|it| json!([it.evidence["carer"], it.due_on])).collect();
    assert_eq!(found, [json!(["Aunt", "2026-01-12"]), json!(["Cousin", "2026-01-19"])]);
    assert_eq!((&answer.results["overdue"], &answer.results["due"]), (&json!(true), &Value::Null));
    let read = letters("ignore").facts_of(&"ANY-RULE-01".parse().unwrap());
    assert!(read.contains("carers") && !read.contains("assessed_on"), "{read:?}");
}

#[test]
fn an_unknown_member_names_its_list_as_missing() {
    let judge = |without: &str| {
        let mut one = carer("Aunt", "negative", "2026-01-05");
        one.as_object_mut().unwrap().remove(without);
        ask(&letters("report"), "2026-02-02", json!({ "carers": [one] }))
    };
    assert_eq!(open(&judge("")), (Certain, vec![]));
    assert_eq!(open(&judge("informedOn")), (CannotBeKnown, vec!["carers"]));
    assert_eq!(open(&judge("outcome")), (CannotBeKnown, vec!["carers"]));
    assert_eq!(judge("outcome").results["overdue"], Value::Null);
}

#[test]
fn an_unknown_list_is_not_an_empty_one() {
    let policy = with(json!({ "if_unknown": "report", "for_each": { "of": "carers" }, "rule": { "must_be_recorded": {
        "requires": { "member": "copy_sent", "is": true }, "flag": "no_copy", "returns": { "met": "met" } } } }))
    .unwrap();
    let answer = ask(&policy, "2026-02-02", json!({}));
    assert_eq!(
        (open(&answer), &answer.results["met"]),
        ((CannotBeKnown, vec!["carers"]), &Value::Null)
    );
    let answer = ask(&policy, "2026-02-02", json!({ "carers": [] }));
    assert_eq!((answer.findings.len(), &answer.results["met"]), (0, &json!(true)));
}

#[test]
fn the_results_of_all_entries_are_joined() {
    let policy = with(json!({ "for_each": { "of": "carers" }, "repeats": { "names": "carers_named" }, "rule": { "checklist": {
        "required": ["copy_sent", "view_recorded"], "returns": { "missing": "missing", "complete": "complete" } } } }))
    .unwrap();
    let carers = json!([{ "carer": "Aunt", "copySent": true, "viewRecorded": true }, { "carer": "Uncle", "copySent": true }, "Friend"]);
    let results = |facts| Value::from(ask(&policy, "2026-02-02", facts).results);
    let names = ["Aunt", "Uncle", "Friend"];
    assert_eq!(
        results(json!({ "carers": carers })),
        json!({ "missing": ["view_recorded", "copy_sent"], "complete": false, "names": names })
    );
    // If an entry lacks the member, the question's fact of the same name is used.
    assert_eq!(
        results(json!({ "carers": carers, "viewRecorded": true }))["missing"],
        json!(["copy_sent"])
    );
    assert_eq!(
        results(json!({ "carers": [] })),
        json!({ "missing": [], "complete": true, "names": [] })
    );
}

#[test]
fn each_entry_gets_an_action() {
    let policy = with(json!({ "for_each": { "of": "carers", "named_by": "carer" }, "creates": { "kind": "letter" },
        "rule": { "create_actions": { "actions": [{ "action": "write_to_carer" }], "returns": "actions" } } }))
    .unwrap();
    let answer = ask(&policy, "2026-02-02", json!({ "carers": ["Aunt", "Uncle"] }));
    let named: Vec<&Value> = answer.follow_ups.iter().map(|it| &it.details["carer"]).collect();
    assert_eq!(named, ["Aunt", "Uncle"]);
    assert_eq!(answer.results["actions"][1]["carer"], "Uncle");
    for (number, actions) in [(3, 3), (0, 0), (-1, 0), (i64::MAX, 1_000)] {
        assert_eq!(
            ask(&policy, "2026-02-02", json!({ "carers": number })).follow_ups.len(),
            actions
        );
    }
}

#[test]
fn mistakes_are_refused() {
    let rule = json!({ "must_be_recorded": { "requires": { "member": "copy_sent", "is": true } } });
    for (each, rule, word) in [
        (json!({ "of": "carers", "named_by": "carre" }), rule.clone(), "carre"),
        (json!({ "of": "reviews" }), rule, "copy_sent"),
        (json!({ "of": "carers" }), json!({ "lookup": { "rows": [] } }), "not with lookup"),
    ] {
        let problems = with(json!({ "for_each": each, "rule": rule })).unwrap_err();
        assert!(problems.len() == 1 && problems[0].contains(word), "{problems:?}");
    }
}
