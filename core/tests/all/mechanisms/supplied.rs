//! The facts that are worked out on demand, where a fact comes from, and where a clause acts.

use permanence_core::contract::{effects, never_supplied, origin};
use permanence_core::rulebook::Policy;
use serde_json::{Value, json};

use super::trial::{ask, codes, policy, policy_with_facts};

fn needs(fact: &str, effect: &str) -> Value {
    json!({ "rule": { "must_be_recorded": {
        "requires": { "fact": fact, "known": true }, "flag": "plan_missing", "effect": effect } } })
}

fn due(anchor: &str) -> Value {
    json!({ "rule": { "due_date": {
        "from": [{ "fact": anchor, "offset": "7 working_days" }], "flag": "plan_missing" } } })
}

fn with(mut rule: Value, key: &str, value: Value) -> Value {
    rule[key] = value;
    rule
}

fn acts(policy: &Policy) -> String {
    let acts = effects(policy, &"ANY-RULE-01".parse().unwrap());
    acts.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}

#[test]
fn the_age_follows_from_the_date_of_birth_and_the_day() {
    let rule = with(needs("option", "flag"), "when", json!({ "fact": "age", "at_most": 13 }));
    let rule = with(rule, "settled_by", json!(["age"]));
    let shared = policy("exception", rule.clone());
    let born = json!({ "dateOfBirth": "2012-03-10" });
    let young = ask(&shared, "2026-03-09", born.clone());
    assert_eq!(codes(&young), ["plan_missing"]);
    assert!(young.findings[0].missing.is_empty());
    assert!(codes(&ask(&shared, "2026-03-10", born.clone())).is_empty());
    assert_eq!(codes(&ask(&shared, "2026-03-10", json!({ "age": 6 }))), ["plan_missing"]);
    let own = policy_with_facts("exception", json!({ "age": { "type": "integer" } }), rule);
    assert!(codes(&ask(&own, "2026-03-09", born)).is_empty());
}

#[test]
fn a_fact_is_wanted_only_if_a_rule_reads_it_and_the_council_does_not_define_it() {
    let reading = policy("exception", needs("placement_moves", "flag"));
    let wants = |name| reading.dictionary().wants(name);
    assert!(wants("placement_moves") && wants("placement_moves_known_from"));
    assert!(!wants("placements") && !wants("panel_decisions"));
    let own = json!({ "placement_moves": { "type": "integer" } });
    let own = policy_with_facts("exception", own, needs("placement_moves", "flag"));
    assert!(!own.dictionary().wants_records());
    assert!(origin(&own, &"placement_moves".parse().unwrap()).is_by_hand());
}

#[test]
fn the_length_of_a_list_that_may_lack_earlier_entries_is_a_lower_bound() {
    let rule =
        with(needs("option", "flag"), "when", json!({ "fact": "placements", "at_least": 2 }));
    let policy = policy("exception", with(rule, "if_unknown", json!("report")));
    let missing = |placements: Value, from: Value| {
        let facts =
            json!({ "option": null, "placements": placements, "placementsKnownFrom": from });
        ask(&policy, "2026-03-02", facts).findings.first().map(|it| it.missing.join(" "))
    };
    let (one, two) = (json!(["2025-10-01"]), json!(["2025-10-01", "2025-12-01"]));
    assert_eq!(missing(one.clone(), Value::Null), None);
    assert_eq!(missing(one, json!("2025-10-01")).as_deref(), Some("placements"));
    assert_eq!(missing(two, json!("2025-10-01")).as_deref(), Some(""));
}

#[test]
fn each_fact_has_its_origin() {
    for (topic, fact, expected) in [
        ("exception", "age", "derived from date_of_birth"),
        ("exception", "placements", "imported return or care events"),
        ("exception", "legal_status", "imported return or care events"),
        ("exception", "planning_meetings", "care events"),
        ("exception", "recommended_on", "panel records"),
        ("exception", "panel_decisions", "panel records"),
        ("exception", "complex_needs", "entered by hand"),
        ("booking", "complex_needs", "entered by hand, or sent with the booking"),
        ("quorum", "present", "the sitting or its attendance"),
    ] {
        let policy = policy(topic, needs(fact, "flag"));
        assert_eq!(origin(&policy, &fact.parse().unwrap()).to_string(), expected, "{fact}");
    }
}

#[test]
fn a_clause_acts_where_the_server_asks_its_rules() {
    let began = || due("became_looked_after_on");
    let task = json!({ "kind": "action", "code": "send_decision_letter" });
    let papers =
        json!({ "rule": { "checklist": { "given": ["documents"], "required": ["care_plan"] } } });
    for (topic, rule, expected) in [
        ("deadline", began(), "dates of a child"),
        ("deadline", with(began(), "also", json!(["exceptions"])), "weekly list, dates of a child"),
        ("exception", due("decided_on"), "questions only"),
        (
            "exception",
            with(due("decided_on"), "for_each", json!({ "of": "panel_decisions" })),
            "weekly list",
        ),
        ("booking", needs("option", "block"), "refuses a booking"),
        ("booking", needs("option", "flag"), "shown on a booking"),
        ("decision", needs("option", "block"), "refuses a decision"),
        ("quorum", needs("chair", "block"), "refuses a decision"),
        ("substitution", needs("chair", "block"), "refuses an attendance list, refuses a decision"),
        ("paperwork", papers, "checklist of a booking"),
        ("action", with(due("decided_on"), "creates", task), "task after a decision"),
    ] {
        assert_eq!(acts(&policy(topic, rule)), expected, "{topic}");
    }
}

#[test]
fn a_fact_that_no_question_of_the_capability_has_is_named() {
    for (topic, fact, expected) in [
        ("deadline", "decided_on", &["decided_on"][..]),
        ("action", "decided_on", &[]),
        ("deadline", "panel_date", &[]),
        ("quorum", "became_looked_after_on", &["became_looked_after_on"]),
        ("booking", "became_looked_after_on", &[]),
    ] {
        let policy = policy(topic, due(fact));
        assert_eq!(never_supplied(&policy, &policy.rulebook.rules[0]), expected, "{topic}");
    }
}
