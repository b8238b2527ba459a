//! The `curl` samples of the first calls run against the demo, in the order of the page.

use std::process::Command;

use permanence_api::reference::REFERENCE;

use super::text;
use crate::support::{Demo, Spec, library};

/// The demo starts faster with only the council of the samples.
const PLUGIN: &str = "libpermanence_council_bradford.so";

fn samples_run(now: &str, strict: &str) {
    let folder = tempfile::tempdir().expect("a folder");
    let plugins = tempfile::tempdir().expect("a folder");
    std::fs::copy(library(PLUGIN), plugins.path().join(PLUGIN)).expect("a copy");
    let place = plugins.path().to_str().expect("a path");
    let settings = [("PERMANENCE__STRICT", strict), ("PERMANENCE__PLUGINS__FOLDER", place)];
    let demo = Demo::with(folder.path(), now, &settings);
    let operations = Spec::of_this_build().operations();
    let mut script =
        vec!["set -euxo pipefail", r#"curl() { command curl --fail-with-body "$@"; }"#];
    for id in REFERENCE.first.operations.split_whitespace() {
        let operation = operations.iter().find(|it| it.id == id).expect("an operation");
        script.push(text(&operation.said["x-codeSamples"][0]["source"]));
    }
    let run = Command::new("bash")
        .args(["-c", &script.join("\n")])
        .envs([("TOKEN", &demo.token), ("PERMANENCE_URL", &demo.address)])
        .output()
        .expect("bash is installed");
    let printed = String::from_utf8_lossy(&run.stdout);
    assert!(run.status.success(), "{printed}{}", String::from_utf8_lossy(&run.stderr));
    for part in [r#""notUsed": 0"#, r#""kind": "distribution""#, "permanence.decision.created"] {
        assert!(printed.contains(part), "{part} is missing: {printed}");
    }
}

#[test]
#[ignore = "needs curl and jq: run ./test --all"]
fn the_samples_run_on_the_day_of_the_tour() {
    samples_run("2026-03-02T09:00:00Z", "false");
}

#[test]
#[ignore = "needs curl and jq: run ./test --all"]
fn the_samples_run_in_strict_mode_in_the_night_after_a_bank_holiday() {
    samples_run("2027-08-30T23:30:00Z", "true");
}
