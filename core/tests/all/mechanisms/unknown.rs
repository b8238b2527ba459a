//! Facts that matter and are missing: an answer says that it cannot be known, and never that all is well.

use permanence_core::evaluation::Certainty;
use serde_json::{Value, json};

use super::trial::{ask, codes, fortnightly_policy, open, policy, policy_with_facts};

#[test]
fn a_decision_is_not_accepted_while_it_is_missing_who_decides() {
    let policy = policy(
        "urgent_decision",
        json!({ "rule": { "closed_list": {
            "fact": "decided_by", "allowed": ["head_of_service"], "error": "decision_maker_not_authorised",
            "needed_when": { "fact": "request_type", "known": true },
            "returns": { "accepted": "accepted", "error": "error" } } } }),
    );
    let answer = ask(&policy, "2025-01-01", json!({ "requestType": "staying_put" }));
    assert_eq!(answer.results["accepted"], false);
    assert_eq!(answer.results["error"], "decision_maker_not_authorised");
    assert_eq!(open(&answer), (Certainty::CannotBeKnown, vec!["decidedBy"]));
    // A fact that is known to be none counts as answered.
    let none = json!({ "requestType": "staying_put", "decidedBy": null });
    let answer = ask(&policy, "2025-01-01", none);
    assert_eq!(answer.results["accepted"], false);
    assert_eq!(open(&answer), (Certainty::Certain, vec![]));
    // Where it is not needed, nothing is judged.
    let answer = ask(&policy, "2025-01-01", json!({}));
    assert!(answer.results.is_empty() && answer.findings.is_empty());
}

#[test]
fn a_rule_that_might_apply_accepts_nothing() {
    let policy = policy(
        "decision",
        json!({ "when": { "fact": "outcome", "is": "refused" }, "rule": { "must_be_recorded": {
            "requires": { "fact": "explanation", "known": true },
            "flag": "explanation_missing", "effect": "block", "returns": { "accepted": "accepted" } } } }),
    );
    for (facts, accepted) in [
        (json!({ "outcome": "refused" }), json!(false)),
        (json!({ "outcome": "ratified" }), json!(true)),
        (json!({ "outcome": null }), json!(true)),
        (json!({}), Value::Null),
    ] {
        let answer = ask(&policy, "2025-01-01", facts.clone());
        assert_eq!(answer.results["accepted"], accepted, "{facts}");
    }
}

fn own_facts() -> Value {
    json!({
        "order_on": { "type": { "one_of": ["date", "boolean"] } },
        "matched_day": { "type": { "one_of": ["date", "boolean"] } }
    })
}

#[test]
fn a_clock_whose_first_day_is_missing_is_flagged_and_cannot_be_known() {
    let threshold = json!({ "threshold": {
        "anchor": "order_on", "limit": "26 weeks", "comparison": "more_than", "flag": "no_match_within_six_months",
        "started_when": { "fact": "legal_status", "is": "placement_order" },
        "returns": { "due": "due", "due_from": "due_from" } } });
    let due_date = json!({ "due_date": {
        "from": [{ "fact": "order_on", "offset": "26 weeks" }], "flag": "no_match_within_six_months",
        "started_when": { "fact": "legal_status", "is": "placement_order" },
        "met_by": ["matched_day"], "returns": { "due": "due_from", "status": "status" } } });
    for rule in [threshold, due_date] {
        let policy = policy_with_facts("exception", own_facts(), json!({ "rule": rule }));
        let judge = |facts: Value| ask(&policy, "2025-08-01", facts);
        for facts in [
            json!({ "orderOn": true }),
            json!({ "legalStatus": "placement_order" }),
            json!({ "orderOn": null, "legalStatus": "placement_order" }),
        ] {
            let answer = judge(facts);
            assert_eq!(codes(&answer), ["no_match_within_six_months"]);
            assert_eq!(open(&answer), (Certainty::CannotBeKnown, vec!["orderOn"]));
            assert_eq!(answer.results["dueFrom"], Value::Null);
        }
        // No time limit has started: the facts are missing, there is no order, or the order is dated tomorrow.
        for facts in [
            json!({}),
            json!({ "legalStatus": "section_20" }),
            json!({ "orderOn": false, "legalStatus": "placement_order" }),
            json!({ "orderOn": null }),
            json!({ "orderOn": "2025-08-02", "legalStatus": "placement_order" }),
        ] {
            assert_eq!(codes(&judge(facts.clone())), [""; 0], "{facts}");
        }
        let dated = judge(json!({ "orderOn": "2025-01-01", "legalStatus": "placement_order" }));
        assert_eq!(open(&dated), (Certainty::Certain, vec![]));
    }
}

#[test]
fn what_was_done_on_a_day_that_is_missing_is_not_overdue() {
    let policy = policy_with_facts(
        "deadline",
        own_facts(),
        json!({ "rule": { "due_date": {
            "from": [{ "fact": "order_on", "offset": "26 weeks" }], "flag": "no_match_within_six_months",
            "met_by": ["matched_day"] } } }),
    );
    for (matched, found) in [(json!(true), 0), (json!(false), 1), (json!(null), 1)] {
        for order in [json!("2025-01-01"), json!(true)] {
            let facts = json!({ "orderOn": order, "matchedDay": matched });
            assert_eq!(
                ask(&policy, "2025-08-01", facts).findings.len(),
                found,
                "{order} {matched}"
            );
        }
    }
}

#[test]
fn a_due_date_without_its_anchor_is_not_called_in_time() {
    let policy = policy(
        "deadline",
        json!({ "rule": { "due_date": {
            "from": [{ "fact": "last_planning_meeting_on", "offset": "6 weeks" },
                     { "fact": "first_planning_meeting_on", "offset": "6 weeks" }],
            "returns": { "overdue": "report_overdue", "late": "referral_late" } } } }),
    );
    for (facts, overdue) in [
        (json!({}), Value::Null),
        (json!({ "firstPlanningMeetingOn": null }), json!(false)),
        (json!({ "firstPlanningMeetingOn": "2025-08-02" }), json!(false)),
        (json!({ "firstPlanningMeetingOn": "2025-06-02" }), json!(true)),
    ] {
        let answer = ask(&policy, "2025-08-01", facts.clone());
        assert_eq!(answer.results["reportOverdue"], overdue, "{facts}");
    }
}

#[test]
fn a_sitting_that_no_calendar_names_may_have_been_missed() {
    let policy = fortnightly_policy(
        "exception",
        json!({ "rule": { "target_sitting": {
            "earliest": { "after": "decided_on" }, "met_by": ["presented_at_panel_on"],
            "flag": "retrospective_item_missing", "flag_after_target": true } } }),
    );
    let decided = json!({ "decidedOn": "2025-09-04" });
    let answer = ask(&policy, "2025-09-19", decided.clone());
    assert_eq!(open(&answer), (Certainty::CannotBeKnown, vec!["anchorDate"]));
    assert_eq!(codes(&ask(&policy, "2025-09-04", decided)), [""; 0]);
    let heard = json!({ "decidedOn": "2025-09-04", "presentedAtPanelOn": "2025-09-18" });
    assert_eq!(codes(&ask(&policy, "2025-09-19", heard)), [""; 0]);
    let anchored = json!({ "decidedOn": "2025-09-04", "anchorDate": "2025-09-04" });
    let answer = ask(&policy, "2025-09-19", anchored);
    assert_eq!(open(&answer), (Certainty::Certain, vec![]));
}

#[test]
fn without_any_list_a_checklist_cannot_know_what_is_missing() {
    let policy = policy(
        "paperwork",
        json!({ "rule": { "checklist": {
            "given": ["documents"], "required": ["baaf_form_c", "sgo_support_plan"], "flag": "paperwork_incomplete" } } }),
    );
    let missing = |facts: Value| ask(&policy, "2025-01-10", facts);
    assert_eq!(open(&missing(json!({}))), (Certainty::CannotBeKnown, vec!["documents"]));
    for facts in [json!({ "documents": [] }), json!({ "baafFormC": true })] {
        assert_eq!(open(&missing(facts)), (Certainty::Certain, vec![]));
    }
}
