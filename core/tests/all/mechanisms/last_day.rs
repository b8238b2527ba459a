//! The end of the data, the end of drift and the start of tracking apply to every mechanism.

use permanence_core::evaluation::Certainty::{CannotBeKnown, Certain};
use permanence_core::{Capability, Facts, NoCodedRules, Question};
use serde_json::{Value, json};

use super::trial::{ask, policy};

const FLAG: &str = "permanence_plan_missing";

/// A plan is due one month after the start of care.
fn due_date() -> Value {
    json!({ "message": "There is no plan.", "settled_by": ["permanence_plan_on"], "rule": { "due_date": {
        "from": [{ "fact": "became_looked_after_on", "offset": "1 calendar_months" }],
        "met_by": ["permanence_plan_on"], "flag": FLAG, "returns": { "status": "status", "overdue": "overdue" } } } })
}

/// The limit runs out on 2 February.
fn child(name: &str, value: Value) -> Value {
    json!({ "becameLookedAfterOn": "2025-01-01", "permanencePlanOn": null, name: value })
}

#[test]
fn a_limit_is_known_if_it_ran_out_by_the_last_day_of_the_data() {
    let over = json!({ "fact": "as_of", "after": { "fact": "became_looked_after_on", "offset": "1 calendar_months" } });
    for rule in [
        due_date(),
        json!({ "rule": { "threshold": {
            "anchor": "became_looked_after_on", "limit": "1 calendar_months", "comparison": "more_than", "flag": FLAG } } }),
        json!({ "rule": { "lookup": { "rows": [{ "when": over, "gives": {}, "flag": FLAG }] } } }),
        json!({ "when": over, "rule": { "must_be_recorded": {
            "requires": { "fact": "permanence_plan_on", "known": true }, "flag": FLAG } } }),
    ] {
        let policy = policy("exception", rule);
        let to = |day| {
            ask(&policy, "2025-07-01", child("recordsKnownTo", json!(day))).findings.remove(0)
        };
        let (within, after) = (to("2025-02-02"), to("2025-02-01"));
        assert_eq!((within.certainty, within.known_to), (Certain, "2025-02-02".parse().ok()));
        assert_eq!(
            (after.certainty, after.missing),
            (CannotBeKnown, vec!["recordsKnownTo".into()])
        );
        assert!(after.message.starts_with("The data ends on 2025-02-01"), "{}", after.message);
    }
}

#[test]
fn only_the_sources_that_a_rule_reads_count() {
    let policy = policy("exception", due_date());
    for (old, certainty) in [("permanence_plan_on", CannotBeKnown), ("matched_on", Certain)] {
        let facts = child("factsKnownTo", json!([{ "knownTo": "2025-01-15", "facts": [old] }]));
        assert_eq!(ask(&policy, "2025-07-01", facts).findings[0].certainty, certainty);
    }
}

#[test]
fn neither_message_nor_status_states_an_unknown() {
    let facts = json!({ "becameLookedAfterOn": "2025-01-01", "recordsKnownTo": "2025-06-01" });
    let answer = ask(&policy("exception", due_date()), "2025-07-01", facts);
    assert!(answer.findings[0].message.starts_with("The records do not show whether"));
    assert_eq!(answer.findings[0].missing, ["permanencePlanOn"]);
    assert_eq!(answer.results["status"], "not_known");
    assert_eq!(answer.results["overdue"], Value::Null);
}

#[test]
fn drift_ends_on_the_eighteenth_birthday() {
    let policy = policy("exception", due_date());
    let facts = child("dateOfBirth", json!("2008-02-29"));
    let facts = Facts::read(facts.as_object().unwrap(), policy.dictionary()).unwrap();
    for (day, findings) in [("2026-02-28", 1), ("2026-03-01", 0)] {
        let question = Question { as_of: day.parse().unwrap(), facts: facts.clone() };
        let answer =
            permanence_core::evaluate(&policy, Capability::Exceptions, &question, &NoCodedRules);
        assert_eq!(answer.unwrap().findings.len(), findings, "{day}");
    }
}

#[test]
fn steps_count_from_the_day_on_which_tracking_began() {
    for (step, from, due) in [
        (json!("once"), "2025-02-01", "2025-02-01"),
        (json!("once"), "2025-02-02", "none"),
        (json!("repeating"), "2024-05-10", "2025-02-01"),
        (json!("repeating"), "2025-05-10", "2025-06-10"),
        (Value::Null, "2025-05-10", "2025-02-01"),
    ] {
        let mut rule = due_date();
        rule["step"] = step;
        let answer =
            ask(&policy("exception", rule), "2025-07-01", child("stepsTrackedFrom", json!(from)));
        assert_eq!(answer.findings.first().and_then(|it| it.due_on), due.parse().ok(), "{from}");
    }
}
