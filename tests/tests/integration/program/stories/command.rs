//! `permanence coverage --stories`, as a council uses it for its own files.

use std::process::Command;

use serde_json::Value;

use super::wrong::{CLEARED, FOUND, OPENING};
use crate::support::{library, pinned};

/// Runs the command on a folder with one story; returns whether it succeeds, and its output.
fn coverage(steps: &str, options: &[&str]) -> (bool, String) {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("opening.yaml"), OPENING).unwrap();
    let story = format!("title: A story\nsteps:\n- include: opening\n{steps}");
    std::fs::write(folder.path().join("own.yaml"), story).unwrap();
    let output = Command::new(library("permanence"))
        .env("PERMANENCE__PLUGINS__LIBRARIES", pinned("somerset"))
        .env("PERMANENCE__MODE", "development")
        .args(["coverage", "--council", "somerset", "--stories"])
        .arg(folder.path())
        .args(options)
        .output()
        .unwrap();
    (output.status.success(), String::from_utf8(output.stdout).unwrap())
}

#[test]
fn a_story_in_a_folder_counts_without_a_build_and_unproved_clauses_fail_nothing() {
    let (succeeds, output) = coverage(&format!("{FOUND}{CLEARED}"), &["--json"]);
    assert!(succeeds, "{output}");
    let council = &serde_json::from_str::<Value>(&output).unwrap()["councils"][0];
    assert_eq!(council["enforced"], 1);
    assert!(council["notProved"].as_u64().unwrap() > 0);
    assert_eq!(council["proofs"]["SOM-CHECKPOINT-01"]["story"], "own");
}

#[test]
fn a_story_that_fails_makes_the_command_fail_and_proves_nothing() {
    let steps = format!("{FOUND}{CLEARED}- auditor getCase:\n");
    let (succeeds, output) = coverage(&steps, &["--verbose"]);
    assert!(!succeeds);
    for part in [
        "own.yaml:3, in opening.yaml:3: social_worker createCase",
        "not proved: SOM-CHECKPOINT-01",
        "failed: somerset, own.yaml:9: auditor getCase: expected success, but the response is 403",
    ] {
        assert!(output.contains(part), "{part} is not in {output}");
    }
}

#[test]
fn each_post_that_a_short_rulebook_names_for_a_paper_is_asked_in_turn() {
    const RULEBOOK: &str = "
format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
edition: { id: first, title: Permanence procedure }
panels:
  permanence_panel:
    id: ANY-PANEL
    hears:
      permanent_fostering_match: [{ document: care_plan, approved_by_all: [social_worker, team_manager] }]
";
    const STORY: &str = "
title: Two approvals on two days
steps:
- day: 2026-04-20
- social_worker createCase: { reference: CH-1, dateOfBirth: 2015-01-01 }
- panel_administrator createSitting: { panel: permanence_panel, heldOn: 2026-05-05 }
- social_worker createBooking: { requestType: permanent_fostering_match }
- social_worker submitPaperwork: { document: care_plan }
  has: { checklist: [{ awaits: social_worker }] }
- social_worker submitPaperwork: { document: care_plan, approvals: [social_worker] }
  has: { checklist: [{ awaits: team_manager }] }
- day: 2026-04-21
- team_manager listTasks: { mine: true }
  has: { items: [{ followUp: { code: approve_paper } }] }
- team_manager submitPaperwork: { document: care_plan, approvals: [team_manager] }
- team_manager listTasks: {}
  lacks: { items: [{ followUp: { code: approve_paper } }] }
";
    let folder = tempfile::tempdir().unwrap();
    let (rulebook, stories) = (folder.path().join("anytown.yaml"), folder.path().join("stories"));
    std::fs::write(&rulebook, RULEBOOK).unwrap();
    std::fs::create_dir(&stories).unwrap();
    std::fs::write(stories.join("approvals.yaml"), STORY).unwrap();
    let mut command = Command::new(library("permanence"));
    command.args(["coverage", "--rulebook"]).arg(rulebook).arg("--stories").arg(stories);
    let output = command.output().unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat())
    );
}
