//! Tests the tasks that decisions create under this council's policy.

use std::collections::BTreeSet;

use permanence_core::Capability;
use permanence_council_bradford::{Bradford, RULEBOOK};
use permanence_plugin::follow_ups::lines;
use permanence_plugin::proof::Proof;
use serde_json::{Value, json};

fn proof() -> Proof<Bradford> {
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
fn a_decision_creates_its_records_and_the_distribution_of_the_minutes() {
    let facts = json!({ "requestType": "permanent_fostering_match", "outcome": "approved",
        "panelDate": "2025-09-24", "approvedByChairOn": null });
    assert_eq!(
        created(facts),
        expected(&[
            "distribution minutes, panel_administrator, by 2025-09-29 (BRA-DISTRIBUTION-01)",
            "record minutes, panel_administrator, by 2025-09-29 (BRA-MINUTES-01)",
            "record summary, court_consultant, by 2025-09-24 (BRA-RECORD-01)",
        ])
    );
}

#[test]
fn a_decision_outside_panel_creates_no_summary() {
    let facts = json!({ "requestType": "permanent_fostering_match", "outcome": "approved" });
    assert_eq!(
        created(facts),
        expected(&[
            "distribution minutes, panel_administrator (BRA-DISTRIBUTION-01)",
            "record minutes, panel_administrator (BRA-MINUTES-01)",
        ])
    );
}
