//! Due dates, cut-offs and thresholds.

use permanence_core::evaluation::Certainty;
use serde_json::{Value, json};

use super::trial::{ask, codes, policy};

#[test]
fn a_due_date_is_met_on_its_day_and_flagged_the_day_after() {
    let policy = policy(
        "deadline",
        json!({ "rule": { "due_date": {
        "from": [{ "fact": "interest_expressed_on", "offset": "14 calendar_days" }],
        "met_by": ["information_visit_on"], "flag": "sgo_visit_overdue",
        "returns": { "due": "due_date", "status": "status" } } } }),
    );
    for (as_of, visit, status, flagged) in [
        ("2025-02-17", Value::Null, "open", false),
        ("2025-02-18", Value::Null, "overdue", true),
        ("2025-02-18", json!("2025-02-17"), "completed_on_time", false),
        ("2025-02-20", json!("2025-02-18"), "completed_late", false),
        // A visit after the day asked about does not exist yet.
        ("2025-02-18", json!("2025-02-19"), "overdue", true),
    ] {
        let facts = json!({ "interestExpressedOn": "2025-02-03", "informationVisitOn": visit });
        let answer = ask(&policy, as_of, facts);
        assert_eq!(answer.results["dueDate"], "2025-02-17");
        assert_eq!(answer.results["status"], status);
        assert_eq!(!answer.findings.is_empty(), flagged, "{as_of}");
        assert_eq!(answer.silent, ["appeals"]);
    }
    let answer = ask(&policy, "2025-02-18", json!({}));
    assert_eq!(answer.results["status"], "not_known");
    assert_eq!(answer.results["dueDate"], Value::Null);
}

#[test]
fn a_threshold_reports_its_certainty() {
    let policy = policy(
        "exception",
        json!({
        "when": { "fact": "placement_type", "is": "adoptive_placement" },
        "settled_by": ["adoption_application_lodged_on"],
        "rule": { "threshold": { "anchor": "placement_started_on", "limit": "26 weeks", "comparison": "more_than",
            "flag": "adoptive_placement_over_26_weeks", "returns": { "due": "due", "due_from": "due_from" } } } }),
    );
    let facts = json!({ "placementType": "adoptive_placement", "placementStartedOn": "2025-02-03",
        "adoptionApplicationLodgedOn": null });
    assert!(ask(&policy, "2025-08-04", facts.clone()).findings.is_empty());
    let answer = ask(&policy, "2025-08-05", facts);
    assert_eq!(answer.results["dueFrom"], "2025-08-05");
    let finding = serde_json::to_value(&answer.findings[0]).unwrap();
    assert_eq!(finding["since"], "2025-02-03");
    assert_eq!(finding["ranOutOn"], "2025-08-05");
    assert_eq!(finding["certainty"], "certain");
    assert_eq!(finding["clauses"], json!(["ANY-RULE-01"]));
    let unknown = json!({ "placementType": "adoptive_placement", "placementStartedOn": "2025-02-03",
        "lowerBounds": ["placement_started_on"] });
    let answer = ask(&policy, "2025-08-05", unknown);
    let finding = serde_json::to_value(&answer.findings[0]).unwrap();
    assert_eq!(finding["certainty"], "cannot_be_known");
    assert_eq!(finding["missing"], json!(["adoptionApplicationLodgedOn"]));
}

#[test]
fn a_cut_off_is_exact_to_the_minute() {
    let policy = policy(
        "deadline",
        json!({ "rule": { "cut_off": {
        "sitting": "panel_date", "at": { "weekday": "thursday", "time": "13:00:00" }, "submitted": ["submitted_at"],
        "flag_late": "paperwork_late", "returns": { "due_at": "paperwork_due_at", "on_time": "on_time" } } } }),
    );
    for (at, on_time) in [("2025-06-19T13:00:00+01:00", true), ("2025-06-19T13:01:00+01:00", false)]
    {
        let facts = json!({ "panelDate": "2025-06-24", "submittedAt": at });
        let answer = ask(&policy, "2025-06-20", facts);
        assert_eq!(answer.results["paperworkDueAt"], "2025-06-19T13:00:00+01:00");
        assert_eq!(answer.results["onTime"], on_time);
    }
    // No paper has arrived: on the day of the deadline, the time of the question decides.
    for (asked, on_time) in [
        (json!("2025-06-19T13:00:00+01:00"), Value::Null),
        (json!("2025-06-19T13:01:00+01:00"), json!(false)),
    ] {
        let facts = json!({ "panelDate": "2025-06-24", "askedAt": asked });
        let answer = ask(&policy, "2025-06-19", facts);
        assert_eq!(answer.results["onTime"], on_time);
    }
    // No sitting, no deadline.
    let answer = ask(&policy, "2025-06-19", json!({ "panelDate": null }));
    assert_eq!(answer.results["paperworkDueAt"], Value::Null);
    assert_eq!(answer.results["onTime"], Value::Null);
    // If the question says nothing about the papers, they may have arrived.
    for (facts, certainty) in [
        (json!({ "panelDate": "2025-06-24" }), Certainty::CannotBeKnown),
        (json!({ "panelDate": "2025-06-24", "submittedAt": null }), Certainty::Certain),
    ] {
        let answer = ask(&policy, "2025-06-20", facts);
        assert_eq!(codes(&answer), ["paperwork_late"]);
        assert_eq!(answer.findings[0].certainty, certainty);
    }
    // What arrives tomorrow is neither in time nor late.
    let facts = json!({ "panelDate": "2025-06-24", "submittedAt": "2025-06-19T13:01:00+01:00" });
    let answer = ask(&policy, "2025-06-18", facts);
    assert_eq!(answer.results["onTime"], Value::Null);
    assert!(answer.findings.is_empty());
}

#[test]
fn an_item_is_assigned_to_the_first_sitting_whose_papers_are_not_yet_due() {
    let policy = policy(
        "booking",
        json!({ "rule": { "target_sitting": {
        "earliest": { "papers_due_from": "papers_ready_at" }, "returns": { "target": "target_panel_on" } } } }),
    );
    for (ready, target) in
        [("2025-08-07T12:10:00+01:00", "2025-08-12"), ("2025-08-07T13:05:00+01:00", "2025-08-19")]
    {
        let answer = ask(&policy, "2025-08-07", json!({ "papersReadyAt": ready }));
        assert_eq!(answer.results["targetPanelOn"], target);
    }
}

#[test]
fn a_flag_is_certain_if_the_known_facts_are_sufficient() {
    let policy = policy(
        "checkpoint",
        json!({
        "settled_by": ["plan_discussed", "plan_endorsed"],
        "certain_when": { "any": [{ "fact": "plan_discussed", "is": false }, { "fact": "plan_endorsed", "is": false }] },
        "rule": { "must_be_recorded": {
            "requires": { "all": [{ "fact": "plan_discussed", "yes": true }, { "fact": "plan_endorsed", "yes": true }] },
            "flag": "plan_not_endorsed_at_second_review" } } }),
    );
    for (facts, certainty) in [
        (json!({}), "cannot_be_known"),
        (json!({ "planDiscussed": true }), "cannot_be_known"),
        (json!({ "planEndorsed": false }), "certain"),
        (json!({ "planDiscussed": true, "planEndorsed": false }), "certain"),
    ] {
        let answer = ask(&policy, "2025-01-01", facts.clone());
        let finding = serde_json::to_value(&answer.findings[0]).unwrap();
        assert_eq!(finding["certainty"], certainty, "{facts}");
    }
}

#[test]
fn an_event_before_the_clock_started_does_not_meet_it_if_the_rule_says_so() {
    let due = |since_start: bool| {
        let rule = json!({ "rule": { "due_date": { "since_start": since_start,
            "from": [{ "fact": "placement_order_revoked_on", "offset": "6 calendar_months" }],
            "met_by": ["presented_at_panel_on"], "flag": "revocation_panel_overdue",
            "returns": { "status": "status" } } } });
        policy("deadline", rule)
    };
    let status = |since_start: bool, heard: &str| {
        let facts = json!({ "placementOrderRevokedOn": "2025-01-10", "presentedAtPanelOn": heard });
        ask(&due(since_start), "2025-08-01", facts).results["status"].clone()
    };
    assert_eq!(status(false, "2024-06-26"), "completed_on_time");
    assert_eq!(status(true, "2024-06-26"), "overdue");
    assert_eq!(status(true, "2025-01-10"), "completed_on_time");
}

#[test]
fn a_result_that_names_something_missing_raises_its_finding() {
    let rule = json!({
        "unmet": [{ "result": "missing_documents", "flag": "paperwork_late",
            "when": { "fact": "request_type", "known": true } }],
        "rule": { "checklist": { "given": ["documents"], "required": ["care_plan"],
            "returns": { "missing": "missing_documents" } } } });
    let policy = policy("paperwork", rule);
    let found = |facts: Value| {
        let answer = ask(&policy, "2025-08-01", facts);
        codes(&answer).into_iter().map(str::to_owned).collect::<Vec<_>>()
    };
    let asked = json!({ "requestType": "permanent_fostering_match" });
    assert_eq!(found(asked.clone()), ["paperwork_late"]);
    assert!(found(json!({})).is_empty());
    let mut complete = asked;
    complete["documents"] = json!([{ "document": "care_plan" }]);
    assert!(found(complete).is_empty());
}

#[test]
fn a_planned_event_after_the_due_date_leaves_it_overdue_if_the_event_must_be_held() {
    let status = |until_held: bool, as_of: &str| {
        let rule = json!({ "rule": { "due_date": { "until_held": until_held,
            "from": [{ "fact": "became_looked_after_on", "offset": "2 weeks" }],
            "met_by": ["panel_date"], "flag": "early_permanence_panel_overdue",
            "returns": { "status": "status" } } } });
        let facts = json!({ "becameLookedAfterOn": "2025-05-15", "panelDate": "2025-06-02" });
        ask(&policy("deadline", rule), as_of, facts).results["status"].clone()
    };
    assert_eq!(status(false, "2025-05-30"), "completed_late");
    assert_eq!(status(true, "2025-05-29"), "completed_late");
    assert_eq!(status(true, "2025-05-30"), "overdue");
    assert_eq!(status(true, "2025-06-02"), "completed_late");
}
