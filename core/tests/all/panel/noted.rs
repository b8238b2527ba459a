//! The details of decisions and follow-ups.

use permanence_core::panel::{Decision, DecisionDetails, Withdrawal, details};
use serde_json::json;

use crate::panel::{Numbers, follow_up, record};

#[test]
fn a_note_on_a_decision_keeps_null_and_unknown_members() {
    let usual = json!({ "id": 1, "caseId": 1, "kind": "panel", "outcome": "approved", "rationale": "Settled.",
        "conditions": [], "dissent": [], "decidedBy": "panel", "decidedOn": "2026-03-24", "facts": {},
        "findings": [], "quorum": null, "edition": "2025", "pluginId": "anytown", "pluginVersion": "1",
        "pluginDigest": "", "operation": "decision", "requestHash": "" });
    let own = json!({ "details": { "chair": null, "other": 1 } });
    let mut decision: Decision<Numbers> = record(usual, own);
    decision.details.withdrawal =
        Some(Withdrawal { reason: "Mistake.".into(), corrected_by: Some(2), keeps_outcome: false });
    let withdrawal = json!({ "reason": "Mistake.", "correctedBy": 2 });
    let stored = json!({ "chair": null, "other": 1, "withdrawal": withdrawal });
    assert_eq!(json!(decision.details), stored);
}

#[test]
fn a_known_member_of_a_decision_in_another_format_is_an_error() {
    assert!(details::read::<DecisionDetails<Numbers>>(&json!({ "withdrawal": "yes" })).is_err());
}

#[test]
fn a_result_of_the_policy_may_have_the_name_of_a_known_member() {
    let mut one = follow_up(json!({ "details": { "draft": true, "followUpId": 7 } }));
    assert_eq!((&one.details.draft, one.details.follow_up_id), (&None, Some(7)));
    one.details.reference = Some("DOC-1".into());
    assert_eq!(json!(one.details), json!({ "draft": true, "followUpId": 7, "reference": "DOC-1" }));
    one.forget_completion();
    assert_eq!(json!(one.details), json!({ "draft": true, "followUpId": 7 }));
}

#[test]
fn a_field_that_gets_a_value_replaces_its_stored_null() {
    let mut one = follow_up(json!({ "details": { "description": null, "assignedTo": null } }));
    one.details.description = Some("Visit.".into());
    let text = serde_json::to_string(&one.details).unwrap();
    assert_eq!(text, r#"{"description":"Visit.","assignedTo":null}"#);
}

#[test]
fn a_response_has_nothing_that_only_the_server_reads() {
    let stored = json!({ "issuedSha256": "00", "mentionOn": "2026-03-16", "sentTo": ["carer"], "form": "a" });
    let one = follow_up(json!({ "details": stored }));
    assert_eq!(json!(one.details.shown()), json!({ "sentTo": ["carer"], "form": "a" }));
    assert_eq!(json!(one.details), stored);
}
