//! Tests with an invented council whose policy requires one record of each kind.

use permanence_api::auth::Role;
use serde_json::Value;

use crate::databases::TestDatabase;
use crate::host::workshop;
use crate::support::{Client, NOW, TestApp};

/// Starts a server for this council.
pub async fn anytown(database: &TestDatabase) -> TestApp {
    let rulebook = include_str!("../../../data/records/anytown.json");
    let library = workshop::c_plugin_with(&[], rulebook);
    let council = workshop::council(&workshop::settings(&[&library]));
    TestApp::with(database.clone(), [council].into_iter().collect(), NOW, &[]).await
}

/// A URL path of this council.
pub fn at(rest: &str) -> String {
    format!("/v1/councils/anytown{rest}")
}

/// A caller with this role, in the team `north`.
pub fn user(app: &TestApp, subject: &str, role: Role) -> Client {
    app.user("anytown", subject, role, &["north"])
}

/// Creates a case of the social worker `sw-1` in the team `north`, and returns its id.
pub async fn open(app: &TestApp, reference: &str) -> String {
    let case = user(app, "case-system", Role::IntegrationClient).case(reference);
    case.set("socialWorker", "sw-1").set("team", "north").id().await
}

/// The codes of these findings.
pub fn codes(findings: &Value) -> Vec<&str> {
    let findings = findings.as_array().expect("findings");
    findings.iter().filter_map(|one| one["code"].as_str()).collect()
}

/// The operations in the history of a case, newest first.
pub async fn history(app: &TestApp, case: &str) -> Vec<String> {
    let caller = user(app, "head", Role::HeadOfService);
    let page = caller.get(&format!("/cases/{case}/history")).ok().await;
    let items = page["items"].as_array().expect("items").clone();
    let name = |item: &Value| item["operation"].as_str().unwrap_or_default().to_owned();
    items.iter().map(name).collect()
}
