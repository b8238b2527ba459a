//! The `curl` samples of the first calls run against the sandbox, in the order of the page.

use std::process::Command;

use permanence_api::reference::REFERENCE;

use super::text;
use crate::support::{Sandbox, Spec};

async fn samples_run(now: &str) {
    let folder = tempfile::tempdir().expect("a folder");
    let _sandbox = Sandbox::start(folder.path(), &["--now", now]).await;
    let operations = Spec::of_this_build().operations();
    let mut script =
        vec!["set -euxo pipefail", r#"curl() { command curl --fail-with-body "$@"; }"#];
    for id in REFERENCE.first.operations.split_whitespace() {
        let operation = operations.iter().find(|it| it.id == id).expect("an operation");
        script.push(text(&operation.said["x-codeSamples"][0]["source"]));
    }
    let run = Command::new("bash")
        .args(["-c", &script.join("\n")])
        .current_dir(&folder)
        .output()
        .expect("bash is installed");
    let printed = String::from_utf8_lossy(&run.stdout);
    assert!(run.status.success(), "{printed}{}", String::from_utf8_lossy(&run.stderr));
    for part in
        [r#""notUsed": 0"#, r#""role": "panel_administrator""#, "permanence.decision.created"]
    {
        assert!(printed.contains(part), "{part} is missing: {printed}");
    }
}

#[tokio::test]
#[ignore = "needs curl and jq: run ./test --all"]
async fn the_samples_run_on_the_usual_day() {
    samples_run("2026-03-02T09:00:00Z").await;
}

#[tokio::test]
#[ignore = "needs curl and jq: run ./test --all"]
async fn the_samples_run_in_the_night_after_a_bank_holiday() {
    samples_run("2027-08-30T23:30:00Z").await;
}
