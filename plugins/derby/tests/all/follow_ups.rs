//! Tests the tasks that decisions create under this council's policy.

use std::collections::BTreeSet;

use permanence_core::Capability;
use permanence_council_derby::{Derby, RULEBOOK};
use permanence_plugin::follow_ups::lines;
use permanence_plugin::proof::Proof;
use serde_json::{Value, json};

fn proof() -> Proof<Derby> {
    Proof::new(RULEBOOK, env!("CARGO_MANIFEST_DIR")).unwrap()
}

fn created(facts: Value) -> BTreeSet<String> {
    let answer = proof().ask(Capability::FollowUp, "2025-09-24", facts.as_object().unwrap());
    lines(&answer.unwrap())
}

fn expected(lines: &[&str]) -> BTreeSet<String> {
    lines.iter().map(|line| (*line).to_owned()).collect()
}

#[test]
fn an_approved_match_has_its_actions_its_letter_and_its_minutes() {
    let facts = json!({ "requestType": "permanent_fostering_match", "outcome": "approved",
        "panelDate": "2025-09-24", "letterRequested": true, "approvedByChairOn": null });
    assert_eq!(
        created(facts),
        expected(&[
            "action change_carer_approval_long_term, supervising_social_worker (DER-ACTION-PF-APPROVED-00)",
            "action my_life_my_journey_note, social_worker (DER-ACTION-PF-APPROVED-00)",
            "action send_decision_letter, panel_chair (DER-ACTION-PF-APPROVED-00)",
            "action update_child_file, social_worker (DER-ACTION-PF-APPROVED-00)",
            "action visit_child, social_worker (DER-ACTION-PF-APPROVED-00)",
            "distribution minutes, panel_administrator (DER-DISTRIBUTION-01)",
            "letter decision_letter, panel_chair (DER-LETTER-01, DER-LETTER-02, DER-LETTER-03)",
            "record minutes, panel_administrator, by 2025-10-01 (DER-MINUTES-01, DER-MINUTES-02)",
        ])
    );
}

#[test]
fn a_deferred_staying_put_case_has_neither_letter_nor_minutes() {
    let facts = json!({ "requestType": "staying_put", "outcome": "deferred",
        "panelDate": "2025-09-24", "letterRequested": true, "approvedByChairOn": null });
    assert_eq!(
        created(facts),
        expected(&[
            "action add_minutes_to_child_file, social_worker (DER-ACTION-SP-DEFERRED-00)",
            "action chair_case_note, panel_chair (DER-ACTION-SP-DEFERRED-00)",
            "action chair_liaise_with_social_worker, panel_chair (DER-ACTION-SP-DEFERRED-00)",
            "action my_life_my_journey_note, social_worker (DER-ACTION-SP-DEFERRED-00)",
            "action urgent_care_planning, social_worker (DER-ACTION-SP-DEFERRED-00)",
            "action visit_child_and_carer, social_worker (DER-ACTION-SP-DEFERRED-00)",
        ])
    );
}

/// The letter template has wording for three outcomes only.
#[test]
fn an_outcome_without_wording_has_no_letter() {
    let has_letter = |outcome: &str| {
        let facts = json!({ "requestType": "permanent_fostering_match", "outcome": outcome, "panelDate": "2025-09-24" });
        created(facts).iter().any(|line| line.starts_with("letter "))
    };
    assert_eq!(["approved", "withdrawn"].map(has_letter), [true, false]);
}
