//! Tests the tasks that decisions create under this council's policy.

use std::collections::BTreeSet;

use permanence_core::Capability;
use permanence_council_dudley::{Dudley, RULEBOOK};
use permanence_plugin::follow_ups::lines;
use permanence_plugin::proof::Proof;
use serde_json::{Value, json};

fn proof() -> Proof<Dudley> {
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
fn a_plan_for_permanent_fostering_has_its_three_actions() {
    let facts = json!({ "outcome": "approved", "option": "permanent_fostering", "planningMeetingOn": "2025-10-08" });
    assert_eq!(
        created(facts),
        expected(&[
            "action agree_planning_meeting (DUD-ACTION-01)",
            "action allocate_family_finder, team_manager (DUD-ACTION-01)",
            "action complete_initial_sections, social_worker, by 2025-10-07 (DUD-ACTION-01)",
        ])
    );
}
