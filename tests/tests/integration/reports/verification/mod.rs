//! The audit log proves that events and records were not changed outside the service.

mod chains;
mod checkpoints;
mod records;

use std::path::Path;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Process, TestApp};

/// Whether a command succeeded, and all that it printed.
async fn run(home: &Path, database: &TestDatabase, arguments: &[&str]) -> (bool, String) {
    let mut command =
        Process::command(home, arguments, &[("PERMANENCE__DATABASE__URL", database.url())]);
    let output = tokio::task::spawn_blocking(move || command.output()).await.unwrap().unwrap();
    let said = [output.stdout, output.stderr].concat();
    (output.status.success(), String::from_utf8_lossy(&said).into_owned())
}

async fn succeeds(home: &Path, database: &TestDatabase, arguments: &[&str]) -> String {
    let (success, said) = run(home, database, arguments).await;
    assert!(success, "{said}");
    said
}

/// Expects a failure that prints this text.
async fn fails(home: &Path, database: &TestDatabase, arguments: &[&str], text: &str) -> String {
    let (success, said) = run(home, database, arguments).await;
    assert!(!success && said.contains(text), "{text}: {said}");
    said
}

async fn create_cases(app: &TestApp, numbers: std::ops::Range<usize>) {
    let head = app.client("derby", Role::HeadOfService);
    for number in numbers {
        head.case(&format!("V-{number}")).create().await;
    }
}

async fn chain(app: &TestApp, query: &str) -> Value {
    app.client("derby", Role::Auditor).get(&format!("/audit-chain?{query}")).ok().await
}

/// The parameters that send the head of an earlier answer as a checkpoint.
fn since(earlier: &Value) -> String {
    let hash = earlier["headHash"].as_str().unwrap();
    format!("checkpointSeq={}&checkpointHash={hash}", earlier["headSeq"])
}

/// Keeps the checkpoint of an answer in the file `kept`.
fn keep(home: &Path, answer: &Value) {
    std::fs::write(home.join("kept"), answer["checkpoint"].as_str().unwrap()).unwrap();
}

const WITH_KEPT: &[&str] = &["verify", "--checkpoint", "kept"];

/// A child whose three events share a row of the log.
fn synced_child(number: usize) -> Value {
    let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
    json!({ "id": number.to_string(), "reference": format!("SYNC-{number}"), "familyName": "Example", "careEvents": [
        { "id": "1", "kind": "episode", "startedOn": "2025-10-01", "details": details },
        { "id": "1", "kind": "review", "startedOn": "2025-10-20" },
    ] })
}
