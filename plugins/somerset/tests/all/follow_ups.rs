//! Tests the tasks that decisions create under this council's policy.

use std::collections::BTreeSet;

use permanence_core::Capability;
use permanence_council_somerset::{RULEBOOK, Somerset};
use permanence_plugin::follow_ups::lines;
use permanence_plugin::proof::Proof;
use serde_json::{Value, json};

fn proof() -> Proof<Somerset> {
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
fn a_complex_case_creates_a_referral_and_minutes() {
    let facts = json!({ "requestType": "permanent_fostering_match", "outcome": "approved",
        "panelDate": "2025-09-24", "approvedByChairOn": null, "hasPermanencePlan": true, "complexNeeds": true,
        "otherAgencySupportNeeded": true });
    assert_eq!(
        created(facts),
        expected(&[
            "action refer_to_complex_cases_panel, social_worker, by 2025-09-24 (SOM-ACTION-01)",
            "record minutes, panel_administrator, by 2025-10-01 (SOM-MINUTES-01, SOM-MINUTES-03)",
        ])
    );
}

#[test]
fn approved_notes_are_filed() {
    let facts = json!({ "requestType": "permanent_fostering_match", "outcome": "approved",
        "panelDate": "2025-09-17", "approvedByChairOn": "2025-09-22" });
    assert_eq!(
        created(facts),
        expected(&[
            "record add_minutes_to_carer_file, panel_administrator (SOM-RECORD-02)",
            "record add_minutes_to_child_file, panel_administrator (SOM-RECORD-01)",
            "record minutes, panel_administrator, by 2025-09-24 (SOM-MINUTES-01, SOM-MINUTES-03)",
        ])
    );
}
