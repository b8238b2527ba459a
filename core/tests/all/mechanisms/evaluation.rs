//! The evaluator: how rules are combined into an answer.

use permanence_core::rulebook::CouncilPolicy;
use permanence_core::{Capability, Facts, NoCodedRules, PolicyDocument, Question, evaluate};
use serde_json::{Value, json};

use super::trial::{ask, codes, policy};

#[test]
fn a_checklist_lists_missing_items_in_the_order_of_the_clause() {
    let policy = policy(
        "attendance",
        json!({ "rule": { "checklist": {
        "given": ["attended"],
        "required": ["supervising_social_worker", { "any_of": ["children_in_care_social_worker", "locality_social_worker"] }],
        "flag": "required_attendee_missing",
        "returns": { "missing": "missing_roles", "complete": "attendance_complete" } } } }),
    );
    let answer = ask(&policy, "2025-05-01", json!({ "attended": ["adoption_social_worker"] }));
    assert_eq!(
        answer.results["missingRoles"],
        json!([
            "supervising_social_worker",
            "children_in_care_social_worker|locality_social_worker"
        ])
    );
    assert_eq!(codes(&answer), ["required_attendee_missing"]);
    let all =
        json!({ "attended": ["supervising_social_worker", { "role": "locality_social_worker" }] });
    assert!(ask(&policy, "2025-05-01", all).findings.is_empty());
}

#[test]
fn a_closed_list_rejects_other_codes() {
    let policy = policy(
        "decision",
        json!({ "rule": { "closed_list": {
        "fact": "outcome", "allowed": ["approved", "rejected"], "error": "outcome_not_allowed",
        "returns": { "accepted": "accepted", "error": "error" } } } }),
    );
    let answer = ask(&policy, "2025-05-01", json!({ "outcome": "approved_with_conditions" }));
    assert_eq!(codes(&answer), ["outcome_not_allowed"]);
    assert_eq!(answer.results["accepted"], false);
    assert!(ask(&policy, "2025-05-01", json!({ "outcome": "approved" })).findings.is_empty());
}

#[test]
fn an_inconsistent_rulebook_is_rejected_with_all_its_problems() {
    let document: PolicyDocument = serde_json::from_value(json!({
        "council": { "code": "anytown", "name": "Anytown", "gss": "E06000099" },
        "editions": [{
            "edition": { "id": "1", "title": "Policy" },
            "clauses": [{ "id": "ANY-TEXT-01", "at": "1", "topic": "guidance", "kind": "text", "says": "A text." }],
            "rules": [
                { "clauses": ["ANY-NONE-01"], "rule": { "count": { "events": "reviews", "returns": "count" } } },
                { "clauses": ["ANY-TEXT-01"], "rule": { "count": { "events": "unheard_of", "returns": "count" } } }
            ]
        }]
    }))
    .unwrap();
    let problems = CouncilPolicy::new(document).unwrap_err();
    assert_eq!(problems.len(), 3, "{problems:?}");
}

#[test]
fn rules_of_one_capability_are_combined_and_differences_are_listed_by_clause() {
    let due = |clause: &str, fact: &str, documents: Value| {
        json!([
            { "clauses": [clause], "rule": { "due_date": {
                "from": [{ "fact": fact, "offset": "1 weeks" }], "returns": { "due": "due_date" } } } },
            { "clauses": [clause], "rule": { "checklist": {
                "given": ["documents"], "required": documents,
                "returns": { "missing": "missing_documents", "complete": "paperwork_complete" } } } }
        ])
    };
    let mut rules =
        due("ANY-RULE-01", "panel_date", json!(["baaf_form_c"])).as_array().unwrap().clone();
    rules.extend(
        due("ANY-RULE-02", "booked_on", json!(["sgo_support_plan"])).as_array().unwrap().clone(),
    );
    let clause = |id: &str| json!({ "id": id, "at": "1", "topic": "deadline", "kind": "rule", "says": "A rule." });
    let document: PolicyDocument = serde_json::from_value(json!({
        "council": { "code": "anytown", "name": "Anytown", "gss": "E06000099" },
        "editions": [{ "edition": { "id": "1", "title": "Policy" },
            "clauses": [clause("ANY-RULE-01"), clause("ANY-RULE-02")], "rules": rules }]
    }))
    .unwrap();
    let council = CouncilPolicy::new(document).unwrap();
    let policy = &council.editions()[0];
    let facts = json!({ "panelDate": "2025-05-28", "bookedOn": "2025-05-01", "documents": ["baaf_form_c"] });
    let facts = Facts::read(facts.as_object().unwrap(), policy.dictionary()).unwrap();
    let question = Question { as_of: "2025-06-01".parse().unwrap(), facts };
    let answer = evaluate(policy, Capability::Checkpoints, &question, &NoCodedRules).unwrap();
    assert!(!answer.results.contains_key("dueDate"));
    assert_eq!(answer.results["byClause"]["ANY-RULE-01"]["dueDate"], "2025-06-04");
    assert_eq!(answer.results["byClause"]["ANY-RULE-02"]["dueDate"], "2025-05-08");
    assert_eq!(answer.results["missingDocuments"], json!(["sgo_support_plan"]));
    assert_eq!(answer.results["paperworkComplete"], false);
    assert_eq!(
        serde_json::to_value(&answer.because["dueDate"]).unwrap(),
        json!(["ANY-RULE-01", "ANY-RULE-02"])
    );
}

#[test]
fn requirements_give_every_reason_in_the_order_of_the_clause() {
    let policy = policy(
        "confidentiality",
        json!({ "rule": { "requirements": {
            "all": [
                { "reason": "no_legal_advice", "requires": { "fact": "legal_advice_taken", "yes": true } },
                { "reason": "no_chair_consent", "requires": { "fact": "chair_consent", "yes": true } }
            ],
            "returns": { "met": "disclosure_allowed", "reasons": "reasons" } } } }),
    );
    for (facts, allowed, reasons) in [
        (json!({ "legalAdviceTaken": true, "chairConsent": true }), true, json!([])),
        (
            json!({ "chairConsent": true, "legalAdviceTaken": null }),
            false,
            json!(["no_legal_advice"]),
        ),
        (json!({ "chairConsent": false }), false, json!(["no_legal_advice", "no_chair_consent"])),
    ] {
        let answer = ask(&policy, "2025-10-02", facts);
        assert_eq!(answer.results["disclosureAllowed"], allowed);
        assert_eq!(answer.results["reasons"], reasons);
        assert_eq!(codes(&answer).len(), reasons.as_array().unwrap().len());
    }
}

#[test]
fn all_candidates_that_match_on_the_day_are_listed() {
    let policy = policy(
        "tracker",
        json!({ "rule": { "candidates": { "returns": "candidate_sections", "of": [
            { "name": "E", "when": { "fact": "date_of_birth", "after": { "fact": "as_of", "offset": "-16 years" } } },
            { "name": "F", "when": { "fact": "legal_status", "is": "section_20" } },
            { "name": "Z", "when": { "fact": "as_of", "on_or_after": "2025-06-01" } }
        ] } } }),
    );
    let facts = json!({ "dateOfBirth": "2010-03-01", "legalStatus": "section_20" });
    let sections =
        |as_of: &str| ask(&policy, as_of, facts.clone()).results["candidateSections"].clone();
    assert_eq!(sections("2025-05-01"), json!(["E", "F"]));
    assert_eq!(sections("2026-02-28"), json!(["E", "F", "Z"]));
    assert_eq!(sections("2026-03-01"), json!(["F", "Z"]));
}

#[test]
fn without_a_quorum_only_a_deferral_is_accepted() {
    let policy = policy(
        "quorum",
        json!({ "rule": { "seats": {
            "present": "present", "minimum": 2, "too_few": "fewer_than_three_members",
            "seats": [{ "seat": "head_of_service" }, { "seat": "social_work_service_manager" }, { "seat": "iro_manager" }],
            "chair": ["head_of_service"], "no_chair": "no_eligible_chair",
            "second_grade": { "seats": ["social_work_service_manager"], "with_first_chair": 0, "missing": "no_service_manager",
                "with_delegated_chair": 2, "missing_delegated": "delegated_chair_needs_two_service_managers" },
            "blocks": { "fact": "outcome", "unless": ["deferred"] } } } }),
    );
    let alone = json!(["head_of_service", { "role": "iro_manager", "substituteFor": "social_work_service_manager" },
        { "role": "social_work_service_manager", "attendanceType": "presenter" }]);
    for (outcome, effect) in [
        ("approved", permanence_core::Effect::Block),
        ("deferred", permanence_core::Effect::Reason),
    ] {
        let facts = json!({ "present": alone.clone(), "outcome": outcome });
        let answer = ask(&policy, "2025-09-16", facts);
        assert_eq!(answer.results["membersPresent"], 1);
        assert_eq!(
            answer.results["notCounted"],
            json!(["iro_manager", "social_work_service_manager"])
        );
        assert_eq!(answer.findings[0].effect, effect);
    }
}

#[test]
fn a_capability_without_a_rule_is_reported_as_silent_and_forbids_nothing() {
    let policy = policy(
        "deadline",
        json!({ "rule": { "due_date": { "from": [{ "fact": "interest_expressed_on", "offset": "2 weeks" }] } } }),
    );
    let question = Question { as_of: "2025-02-18".parse().unwrap(), facts: Facts::default() };
    for capability in Capability::ALL {
        let answer = evaluate(&policy, capability, &question, &NoCodedRules).unwrap();
        let silent: Vec<&str> = match capability {
            Capability::Checkpoints => vec!["appeals"],
            _ => vec![capability.as_str(), "appeals"],
        };
        assert_eq!(answer.silent, silent);
        assert!(answer.findings.is_empty() && answer.results.is_empty());
    }
}
