//! Papers that are late for a sitting, and papers that only count once somebody approved them.

use permanence_core::rulebook::{CouncilPolicy, Policy};
use permanence_core::{Answer, PolicyDocument};
use proptest::prelude::*;
use serde_json::{Value, json};

use super::trial::{ask, codes, day, monthly_policy_with_rules, policy_with_rules};

/// Two papers are required, and nobody waits for the life story work.
fn late_papers() -> Policy {
    let facts = json!({
        "document": { "type": { "code": "documents" } },
        "missing_documents": { "type": { "one_of": ["boolean", { "list": { "code": "documents" } }] } }
    });
    let late = json!({ "rule": { "late_papers": {
        "sitting": "panel_date", "papers": "documents", "received": ["document_received_on"],
        "paper": "document", "missing": "missing_documents", "required_by": ["ANY-RULE-01"],
        "optional": ["life_story_work"], "flag": "paperwork_late" } } });
    let required = json!({ "when": { "fact": "request_type", "is": "permanent_fostering_match" },
        "rule": { "checklist": { "given": ["documents"], "required": ["care_plan", "child_chronology"] } } });
    monthly_policy_with_rules("paperwork", facts, vec![late, required])
}

/// An answer about the panel of 28 May 2025, whose papers were due on 21 May.
fn asked_on(as_of: &str, mut facts: Value) -> Answer {
    facts["panelDate"] = json!("2025-05-28");
    ask(&late_papers(), as_of, facts)
}

#[test]
fn papers_are_late_from_the_day_after_they_were_due() {
    let answer = asked_on("2025-05-28", json!({ "documentReceivedOn": "2025-05-22" }));
    let [finding] = answer.findings.as_slice() else { panic!("{:?}", answer.findings) };
    assert_eq!(finding.code, *"paperwork_late");
    assert_eq!(finding.message, "Papers were due by 2025-05-21, 7 days before panel.");
    assert_eq!(finding.due_on, "2025-05-21".parse().ok());
    assert_eq!(finding.ran_out_on, "2025-05-22".parse().ok());
}

#[test]
fn what_came_and_what_is_missing_says_whether_papers_are_late() {
    let a_match = "permanent_fostering_match";
    let came = |on: &str| json!({ "document": "care_plan", "receivedOn": on });
    for (as_of, facts, is_late) in [
        ("2025-05-28", json!({ "documentReceivedOn": "2025-05-21" }), false),
        ("2025-05-21", json!({ "documentReceivedOn": null }), false),
        ("2025-05-22", json!({ "documentReceivedOn": null }), true),
        // It comes the day after the question, so it is not there yet.
        ("2025-05-22", json!({ "documentReceivedOn": "2025-05-23" }), true),
        ("2025-05-21", json!({ "documentReceivedOn": "2025-05-22" }), false),
        ("2025-05-28", json!({}), false),
        ("2025-05-28", json!({ "documents": [] }), true),
        ("2025-05-28", json!({ "documents": [came("2025-05-22")] }), true),
        ("2025-05-28", json!({ "documents": [came("2025-05-20")] }), false),
        ("2025-05-28", json!({ "documents": ["care_plan"], "requestType": a_match }), true),
        ("2025-05-21", json!({ "documents": ["care_plan"], "requestType": a_match }), false),
        (
            "2025-05-28",
            json!({ "documents": ["care_plan", "child_chronology"], "requestType": a_match }),
            false,
        ),
        // The checklist is not about this kind of request.
        ("2025-05-28", json!({ "documents": ["care_plan"], "requestType": "staying_put" }), false),
        ("2025-05-28", json!({ "missingDocuments": ["care_plan"] }), true),
        ("2025-05-28", json!({ "missingDocuments": true }), true),
        ("2025-05-28", json!({ "missingDocuments": false }), false),
        (
            "2025-05-28",
            json!({ "documents": ["care_plan"], "missingDocuments": [], "requestType": a_match }),
            false,
        ),
    ] {
        let late = if is_late { vec!["paperwork_late"] } else { vec![] };
        let answer = asked_on(as_of, facts.clone());
        assert_eq!(codes(&answer), late, "{as_of} {facts}");
    }
}

#[test]
fn nobody_waits_for_an_optional_paper() {
    for facts in [
        json!({ "document": "life_story_work", "documentReceivedOn": "2025-05-27" }),
        json!({ "document": "life_story_work", "documentReceivedOn": null }),
        json!({ "documents": [{ "document": "life_story_work", "receivedOn": "2025-05-27" }] }),
        json!({ "missingDocuments": ["life_story_work"] }),
    ] {
        let answer = asked_on("2025-05-28", facts.clone());
        assert!(answer.findings.is_empty(), "{facts}");
    }
}

#[test]
fn without_a_sitting_nothing_is_late() {
    let answer = ask(&late_papers(), "2025-05-28", json!({ "documentReceivedOn": null }));
    assert!(answer.findings.is_empty());
}

#[test]
fn a_clause_without_a_checklist_cannot_say_what_is_required() {
    let mut rulebook = late_papers().rulebook;
    rulebook.rules.truncate(1);
    let document = PolicyDocument {
        council: late_papers().council,
        editions: vec![rulebook],
        stories: Default::default(),
    };
    let problems = CouncilPolicy::new(document).unwrap_err();
    let texts: Vec<&str> = problems.iter().map(|problem| problem.text.as_str()).collect();
    assert_eq!(texts, ["ANY-RULE-01 is not a clause with a checklist of required papers."]);
}

#[test]
fn a_paper_counts_once_a_role_that_may_has_approved_it() {
    let rule = json!({ "rule": { "checklist": { "given": ["documents"], "flag": "paperwork_incomplete",
        "required": [{ "item": "care_plan", "approval": { "by": ["head_of_service", "panel_chair"], "fact": "decided_by" } }] } } });
    let policy = policy_with_rules("paperwork", vec![rule]);
    let approved =
        |by: Value| json!({ "documents": [{ "document": "care_plan", "approvedBy": by }] });
    for (facts, is_there) in [
        (json!({ "documents": ["care_plan"] }), true),
        (approved(json!(["head_of_service"])), true),
        (approved(json!(["team_manager", "panel_chair"])), true),
        (approved(json!(["team_manager"])), false),
        (approved(Value::Null), false),
        (json!({ "documents": ["child_chronology"] }), false),
        (json!({ "documents": ["care_plan"], "decidedBy": "panel_chair" }), true),
        (json!({ "documents": ["care_plan"], "decidedBy": "team_manager" }), false),
    ] {
        let missing = if is_there { vec![] } else { vec!["paperwork_incomplete"] };
        assert_eq!(codes(&ask(&policy, "2025-05-28", facts.clone())), missing, "{facts}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// Once papers are late for a sitting they stay late, and they are never late on their due day or before it.
    #[test]
    fn late_papers_stay_late(sitting in 9_000i64..9_700, came in proptest::option::of(0i64..40), asked in 0i64..40) {
        let sitting = day(sitting);
        let due = sitting - chrono::Duration::days(7);
        let came = came.map(|days| due + chrono::Duration::days(days - 20));
        let as_of = due + chrono::Duration::days(asked - 20);
        let is_late = |on: chrono::NaiveDate| {
            let facts = json!({ "panelDate": sitting, "documentReceivedOn": came });
            !ask(&late_papers(), &on.to_string(), facts).findings.is_empty()
        };
        let expected = as_of > due && came.is_none_or(|came| came > due);
        prop_assert_eq!(is_late(as_of), expected);
        if expected {
            prop_assert!(is_late(as_of + chrono::Duration::days(1)));
        }
    }
}

#[test]
fn papers_are_late_only_if_one_required_by_the_request_is_missing_or_late() {
    let policy = policy_with_rules(
        "paperwork",
        vec![
            json!({ "rule": { "cut_off": { "sitting": "panel_date", "at": { "weekday": "thursday", "time": "13:00:00" },
                "submitted": ["submitted_at"], "submitted_in": "documents", "flag_late": "paperwork_late",
                "returns": { "on_time": "on_time" } } } }),
            json!({ "rule": { "checklist": { "given": ["documents"], "required_by": { "fact": "request_type",
                "lists": { "permanent_fostering_match": ["care_plan", "form_f_assessment"], "staying_put": [] } } } } }),
        ],
    );
    let paper = |document: &str, day: &str| json!({ "document": document, "receivedOn": day });
    for (request, documents, on_time, late) in [
        (
            "permanent_fostering_match",
            json!([paper("care_plan", "2025-06-18"), paper("form_f_assessment", "2025-06-19")]),
            json!(true),
            false,
        ),
        (
            "permanent_fostering_match",
            json!([paper("care_plan", "2025-06-18"), paper("form_f_assessment", "2025-06-20")]),
            json!(false),
            true,
        ),
        (
            "permanent_fostering_match",
            json!([paper("care_plan", "2025-06-18")]),
            json!(false),
            true,
        ),
        // Both papers are there, but their days of arrival are unknown.
        (
            "permanent_fostering_match",
            json!(["care_plan", "form_f_assessment"]),
            Value::Null,
            false,
        ),
        ("staying_put", json!([]), Value::Null, false),
        ("residential_match", json!([]), json!(false), true),
    ] {
        let facts =
            json!({ "panelDate": "2025-06-24", "requestType": request, "documents": documents });
        let answer = ask(&policy, "2025-06-21", facts);
        assert_eq!(answer.results["onTime"], on_time, "{request} with {documents}");
        assert_eq!(codes(&answer).contains(&"paperwork_late"), late);
    }
}
