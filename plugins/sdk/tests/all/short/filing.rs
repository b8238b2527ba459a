//! Tests the key `filing`: the documents that must be put on a file in the case system.

use serde_json::{Value, json};

use crate::short::{THREE_LINES, compiled, edited};

const RULES: &str = "
values: { time_to_file: 3 working_days }
panels: { permanence_panel: { hears: [permanence_plan_tracking, permanent_fostering_match] } }
clauses:
  - id: ANY-01
    says: The minutes are on the child's file within {time_to_file}, and the panel tracks each plan and decision.
filing:
  - { document: minutes, within: time_to_file, clauses: [ANY-01] }
  - { document: decision, on: carers, responsible: social_worker }
forms:
  - code: tracking
    title: Tracking
    clauses: [ANY-01]
    requests: [permanence_plan_tracking]
    schema: { type: object, additionalProperties: false, properties: { nextStep: { type: string } } }
trackers:
  - code: sheet
    title: Tracking sheet
    clauses: [ANY-01]
    follows_decisions: true
    schema: { type: object, additionalProperties: false, properties: { doneOn: { type: string, format: date } } }
";

fn rulebook() -> String {
    format!("{THREE_LINES}{RULES}")
}

/// Each value that the built file has under a key, at any depth.
fn written(text: &str, key: &str) -> Vec<Value> {
    let mut left: Vec<Value> = vec![serde_json::from_str(&compiled(text).unwrap().json).unwrap()];
    let mut found = Vec::new();
    while let Some(value) = left.pop() {
        found.extend(value.get(key).cloned());
        match value {
            Value::Array(items) => left.extend(items),
            Value::Object(members) => left.extend(members.into_iter().map(|(_, it)| it)),
            _ => {}
        }
    }
    found
}

#[test]
fn filing_needs_only_the_document_and_takes_a_named_period() {
    let built = compiled(&rulebook()).unwrap();
    assert!(built.warnings.is_empty(), "{:?}", built.warnings);
    let day = "2026-03-25".parse().unwrap();
    let filing = &built.policy.on(day).unwrap().rulebook.filing;
    let codes: Vec<&str> = filing.iter().map(|it| it.code()).collect();
    assert_eq!(codes, ["file_minutes", "file_decision_for_carers"]);
    assert_eq!(filing[0].within.and_then(|it| it.from(day)), "2026-03-30".parse().ok());
}

#[test]
fn the_keys_are_written_only_where_they_are_used() {
    let used = rulebook();
    assert_eq!(written(&used, "filing").len(), 1);
    assert_eq!(written(&used, "requests"), [json!(["permanence_plan_tracking"])]);
    assert_eq!(written(&used, "follows_decisions"), [true]);

    let (before, after) =
        (used.split_once("filing:").unwrap().0, used.split_once("forms:").unwrap().1);
    let unused = format!("{before}filing: []\nforms:{after}");
    let unused = edited(&unused, "requests: [permanence_plan_tracking]", "requests: []");
    let unused = edited(&unused, "follows_decisions: true", "follows_decisions: false");
    for key in ["filing", "requests", "follows_decisions"] {
        assert_eq!(written(&unused, key), [] as [Value; 0], "{key}");
    }
}

#[test]
fn mistakes_in_them_are_reported() {
    for (old, new, words) in [
        ("document: minutes", "document: minute", "minutes"),
        ("on: carers", "on: parents", "carers"),
        ("document: decision, on: carers", "document: minutes", "give each its own"),
        ("on: carers", "task: minutes", "filing needs another code"),
        ("within: time_to_file", "within: -time_to_file", "a time after"),
        ("time_to_file, clauses: [ANY-01]", "time_to_file, clauses: [ANY-02]", "ANY-02"),
        (
            "responsible: social_worker",
            "responsible: head_of_servcie",
            "Did you mean head_of_service?",
        ),
        ("requests: [permanence_plan_tracking]", "requests: [staying_put]", "that a panel hears"),
        ("title: Tracking\n", "title: Tracking\n    about: council\n", "must be about a case"),
        (
            "follows_decisions: true",
            "follows_decisions: true\n    sections: [{ code: open, title: Open }]",
            "must have no sections",
        ),
    ] {
        let problems = match compiled(&edited(&rulebook(), old, new)) {
            Ok(built) => built.warnings,
            Err(errors) => errors,
        };
        assert!(problems.iter().any(|it| it.text.contains(words)), "{words}: {problems:?}");
    }
}
