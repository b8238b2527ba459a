//! How long a case is kept, holds, and sealing after an adoption.

mod holds;
mod periods;
mod sealing;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Answered, NOW, TestApp, councils, wait_until};

const HEAD: Role = Role::HeadOfService;
const OFFICER: Role = Role::DataProtectionOfficer;
const CLIENT: Role = Role::IntegrationClient;

const NEXT_WEEK: &str = "2026-03-10T09:30:00Z";

/// A council on one day.
struct Council(TestApp);

impl Council {
    async fn new(database: &TestDatabase) -> Self {
        Self::with(database, NOW, &[]).await
    }

    /// With settings below `councils.derby.retention`.
    async fn with(database: &TestDatabase, now: &str, settings: &[(&str, &str)]) -> Self {
        let name = |key: &str| format!("PERMANENCE__COUNCILS__DERBY__RETENTION__{key}");
        let names: Vec<String> = settings.iter().map(|(key, _)| name(key)).collect();
        let settings: Vec<(&str, &str)> =
            names.iter().zip(settings).map(|(name, (_, value))| (name.as_str(), *value)).collect();
        Self(TestApp::with(database.clone(), councils(), now, &settings).await)
    }

    fn ask(&self, role: Role, method: &str, path: &str) -> crate::support::Asked {
        let path = format!("/v1/councils/derby{path}");
        self.0.ask(method.parse().unwrap(), &path).token(&self.0.token("derby", role))
    }

    async fn get(&self, role: Role, path: &str) -> Answered {
        self.ask(role, "GET", path).send().await
    }

    async fn items(&self, role: Role, path: &str) -> Vec<Value> {
        self.get(role, path).await.expect(200).json()["items"].as_array().unwrap().clone()
    }

    async fn post(&self, role: Role, path: &str, body: Value) -> Answered {
        self.ask(role, "POST", path).if_match("*").json(&body).send().await
    }

    async fn put(&self, path: &str, body: Value) {
        self.ask(HEAD, "PUT", path).if_match("*").json(&body).send().await.expect(200);
    }

    async fn case(&self, reference: &str, born: Option<&str>) -> String {
        let body = json!({ "reference": reference, "givenName": "Wren", "dateOfBirth": born, "socialWorker": "test-social_worker" });
        id(&self.post(HEAD, "/cases", body).await.expect(201).json())
    }

    /// Returns the path of the event.
    async fn episode(&self, case: &str, started: &str, end: Option<(&str, &str)>) -> String {
        let path = format!("/cases/{case}/care-events");
        let made = self.post(HEAD, &path, episode(started, end)).await.expect(201);
        format!("{path}/{}", id(&made.json()))
    }

    async fn withdraw(&self, event: &str) {
        let body = json!({ "withdrawnOn": "2026-03-02", "why": "Entered for the wrong child." });
        self.ask(HEAD, "PATCH", event).if_match("*").merge_patch(&body).send().await.expect(200);
    }

    async fn close(&self, case: &str, reason: &str) {
        self.put(&format!("/cases/{case}/closure"), json!({ "reason": reason })).await;
    }

    async fn restrict(&self, case: &str, restricted: bool) {
        let body = json!({ "restricted": restricted, "reason": "As agreed." });
        self.put(&format!("/cases/{case}/restriction"), body).await;
    }

    async fn merge(&self, case: &str, duplicate: &str) {
        let body = json!({ "caseId": case, "duplicateId": duplicate, "reason": "Entered twice.", "confirm": true });
        let merged = self.post(HEAD, "/case-merges", body).await;
        assert!(merged.status < 300, "{}", merged.text);
    }

    async fn retention(&self, case: &str) -> Value {
        self.get(OFFICER, &format!("/cases/{case}")).await.expect(200).json()["retention"].clone()
    }

    async fn references(&self, role: Role, query: &str) -> Vec<Value> {
        let cases = self.items(role, &format!("/cases?sort=reference&{query}")).await;
        cases.iter().map(|case| case["reference"].clone()).collect()
    }

    /// Imports files, each a name and its content. Returns the path of the import.
    async fn import(&self, files: &[(&str, &str)]) -> String {
        let files = files.iter().map(|(name, content)| json!({ "name": name, "content": content }));
        let body = json!({ "kind": "ssda903", "files": files.collect::<Vec<_>>() });
        let sent = self.post(CLIENT, "/imports", body).await.expect(202);
        let path = format!("/imports/{}", id(&sent.json()));
        self.succeeds(&path, "/status").await;
        path
    }

    async fn succeeds(&self, path: &str, status: &str) {
        wait_until(60, async || {
            let import = self.get(CLIENT, path).await.json();
            let is_done = import.pointer(status).is_some_and(|it| it == "succeeded");
            is_done.then_some(()).ok_or_else(|| import.to_string())
        })
        .await;
    }
}

fn id(record: &Value) -> String {
    record["id"].as_str().expect("an id").to_owned()
}

fn episode(started: &str, end: Option<(&str, &str)>) -> Value {
    let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
    let mut event = json!({ "kind": "episode", "startedOn": started, "details": details });
    if let Some((day, code)) = end {
        (event["endedOn"], event["details"]["end"]) = (json!(day), json!(code));
    }
    event
}
