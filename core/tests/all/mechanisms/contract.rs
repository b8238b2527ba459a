//! What the server reads from answers, whatever a rulebook calls its results.

use permanence_core::contract::{NamedDay, Output, Papers, Quorum, Reading};
use permanence_core::{Answer, Code};
use serde_json::{Value, json};

use super::trial::{ask, monthly_policy_with_rules, policy_with_rules};

const DAY: &str = "2026-03-24";

fn needs(role: &str) -> Value {
    json!({ "rule": { "must_be_recorded": {
        "requires": { "fact": "present", "contains": role }, "returns": { "met": "quorate" } } } })
}

fn quorum(rules: Vec<Value>) -> Answer {
    ask(&policy_with_rules("quorum", rules), DAY, json!({ "present": [{ "role": "panel_chair" }] }))
}

fn codes(codes: &[&str]) -> Vec<Code> {
    codes.iter().map(|code| code.parse().unwrap()).collect()
}

#[test]
fn a_panel_is_quorate_only_if_every_rule_says_yes() {
    let (yes, no) = (needs("panel_chair"), needs("team_manager"));
    let saying = |value: Value| {
        json!({ "rule": { "must_be_recorded": { "requires": { "fact": "present", "known": true } } },
            "states": { "quorate": value } })
    };
    let mut elsewhere = no.clone();
    elsewhere["when"] = json!({ "fact": "session", "known": true });
    elsewhere["otherwise"] = json!({ "quorate": null });
    let blocking = json!({ "rule": { "must_be_recorded": {
        "requires": { "fact": "present", "contains": "team_manager" }, "flag": "no_eligible_chair", "effect": "block" } } });
    let mut reporting = blocking.clone();
    reporting["rule"]["must_be_recorded"]["effect"] = json!("flag");
    for (rules, expected, decides) in [
        (vec![yes.clone(), yes.clone()], Reading::Known(true), true),
        (vec![yes.clone(), elsewhere], Reading::Known(true), true),
        (vec![yes.clone(), no.clone()], Reading::Known(false), false),
        (vec![no.clone(), yes.clone()], Reading::Known(false), false),
        (vec![yes.clone(), blocking], Reading::Known(false), false),
        (vec![no, saying(Value::Null)], Reading::Known(false), false),
        (vec![yes.clone(), saying(Value::Null)], Reading::Unknown, false),
        (vec![saying(json!("probably"))], Reading::Unknown, false),
        (vec![yes, saying(json!("probably"))], Reading::Conflicting, false),
        (vec![reporting], Reading::NoRule, true),
    ] {
        let answer = quorum(rules.clone());
        assert_eq!(Quorum::of(&answer), Quorum(expected), "{rules:?}");
        assert_eq!(Quorum::of_stored(&json!(answer)), Quorum(expected), "{rules:?}");
        assert_eq!(Quorum::of(&answer).allows_decisions(), decides, "{rules:?}");
    }
}

#[test]
fn only_other_clauses_than_the_quorum_forbid_an_attendance() {
    let rule = json!({ "rule": { "must_be_recorded": {
        "requires": { "fact": "present", "contains": "team_manager" }, "flag": "no_eligible_chair", "effect": "block" } } });
    for (topic, forbids) in [("quorum", false), ("substitution", true)] {
        let policy = policy_with_rules(topic, vec![rule.clone()]);
        let answer = ask(&policy, DAY, json!({ "present": [] }));
        assert_eq!(Quorum::forbids_attendance(&policy, &answer.findings[0]), forbids, "{topic}");
    }
}

fn checklist(required: &str, returns: Value) -> Value {
    json!({ "rule": { "checklist": { "given": ["documents"], "required": [required], "returns": returns } } })
}

fn papers(rules: Vec<Value>, received: &[&str]) -> Papers {
    let policy = policy_with_rules("paperwork", rules);
    let documents: Vec<Value> = received.iter().map(|it| json!({ "document": it })).collect();
    Papers::of(&policy, &ask(&policy, DAY, json!({ "documents": documents })))
}

#[test]
fn the_checklist_works_under_any_name_and_without_one() {
    let usual = json!({ "required": "required_documents", "missing": "missing_documents" });
    let own = json!({ "required": "required_papers", "missing": "missing_papers" });
    for (first, second) in
        [(&usual, &usual), (&own, &own), (&usual, &own), (&json!({}), &json!({}))]
    {
        let rules = vec![
            checklist("final_care_plan", first.clone()),
            checklist("child_chronology", second.clone()),
        ];
        let one = papers(rules.clone(), &["final_care_plan"]);
        assert_eq!(one.required, codes(&["final_care_plan", "child_chronology"]), "{rules:?}");
        assert_eq!(one.missing, Reading::Known(codes(&["child_chronology"])), "{rules:?}");
        assert!(!one.is_complete());
        assert!(papers(rules, &["final_care_plan", "child_chronology"]).is_complete());
    }
}

#[test]
fn papers_are_not_complete_without_a_clear_answer() {
    let list = checklist("final_care_plan", json!({ "missing": "missing_papers" }));
    let saying = |value: Value| {
        json!({ "rule": { "must_be_recorded": { "requires": { "fact": "documents", "known": true } } },
            "states": { "missing_documents": value } })
    };
    for (rules, expected) in [
        (vec![list, saying(json!(true))], Reading::Conflicting),
        (vec![saying(json!([])), saying(json!(true))], Reading::Conflicting),
        (vec![saying(json!(["Not a code"]))], Reading::Unknown),
        (vec![saying(Value::Null)], Reading::Unknown),
        (vec![needs("panel_chair")], Reading::NoRule),
    ] {
        let papers = papers(rules.clone(), &["final_care_plan"]);
        assert_eq!(papers.missing, expected, "{rules:?}");
        assert!(!papers.is_complete());
    }
}

#[test]
fn a_paper_that_is_one_of_several_alternatives_has_no_entry_of_its_own() {
    let papers = Papers {
        required: codes(&["plan|draft_plan", "chronology"]),
        missing: Reading::Known(codes(&["chronology"])),
        optional: codes(&["photo"]),
    };
    let entries = papers.checklist(&codes(&["draft_plan", "letter"]));
    let entries: Vec<(&str, bool)> =
        entries.iter().map(|(code, is)| (code.as_str(), *is)).collect();
    assert_eq!(
        entries,
        [("plan|draft_plan", true), ("chronology", true), ("letter", false), ("photo", false)]
    );
}

#[test]
fn a_computed_sitting_is_a_date_and_a_target_under_any_name() {
    let rule = json!({ "rule": { "target_sitting": {
        "earliest": { "after": "decided_on" }, "returns": { "target": "comes_back" } } } });
    let policy = monthly_policy_with_rules("booking", json!({}), vec![rule]);
    let answer = ask(&policy, DAY, json!({ "decidedOn": "2026-03-02" }));
    let days = NamedDay::all(&policy, &answer);
    let days: Vec<String> = days.iter().map(|day| format!("{} {}", day.name, day.on)).collect();
    assert_eq!(days, ["comesBack 2026-03-25"]);
    assert_eq!(Output::TargetSitting.value(&policy, &answer), Reading::Known(json!("2026-03-25")));
}
