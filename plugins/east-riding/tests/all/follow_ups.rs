//! Tests the tasks that decisions create under this council's policy.

use std::collections::BTreeSet;

use permanence_core::Capability;
use permanence_council_east_riding::{EastRiding, RULEBOOK};
use permanence_plugin::follow_ups::lines;
use permanence_plugin::proof::Proof;
use serde_json::{Value, json};

fn proof() -> Proof<EastRiding> {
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
fn plans_are_distributed_to_everyone_who_has_not_received_them() {
    let facts = json!({ "outcome": "approved", "adoptionPlanOn": "2025-05-01", "consulted": ["mother"],
        "sentTo": ["independent_reviewing_officer"] });
    assert_eq!(
        created(facts),
        expected(&[
            "distribution adoption_plan, social_worker (ERY-DISTRIBUTION-02)",
            "distribution proposed_plan, social_worker (ERY-DISTRIBUTION-01)",
        ])
    );
}
