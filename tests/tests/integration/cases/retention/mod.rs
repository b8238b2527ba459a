//! How long a case is kept, holds, and sealing after an adoption.

mod holds;
mod periods;
mod readers;
mod restarts;
mod sealing;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Client, NOW, TestApp, councils, id};

const HEAD: Role = Role::HeadOfService;
const OFFICER: Role = Role::DataProtectionOfficer;
const CLIENT: Role = Role::IntegrationClient;

const NEXT_WEEK: &str = "2026-03-10T09:30:00Z";

/// A council on one day.
struct Council(TestApp);

impl Callers for Council {
    fn by(&self, role: Role) -> Client {
        self.0.client("derby", role).any_version()
    }
}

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

    async fn case(&self, reference: &str, born: Option<&str>) -> String {
        let case = self.by(HEAD).case(reference).set("givenName", "Wren").set("dateOfBirth", born);
        case.set("socialWorker", "test-social_worker").id().await
    }

    /// Returns the path of the event.
    async fn episode(&self, case: &str, started: &str, end: Option<(&str, &str)>) -> String {
        let path = format!("/cases/{case}/care-events");
        let made = self.post(HEAD, &path, episode(started, end)).await.expect(201);
        format!("{path}/{}", id(&made.json()))
    }

    async fn withdraw(&self, event: &str) {
        let body = json!({ "withdrawnOn": "2026-03-02", "why": "Entered for the wrong child." });
        self.patch(HEAD, event, body).await.expect(200);
    }

    async fn close(&self, case: &str, reason: &str) {
        self.put(HEAD, &format!("/cases/{case}/closure"), json!({ "reason": reason }))
            .await
            .expect(200);
    }

    async fn restrict(&self, case: &str, restricted: bool) {
        let body = json!({ "restricted": restricted, "reason": "As agreed." });
        self.put(HEAD, &format!("/cases/{case}/restriction"), body).await.expect(200);
    }

    /// Gives the head of service and the officer access to a case, which counts once it is sealed.
    async fn admit(&self, case: &str) {
        for role in [HEAD, OFFICER] {
            let grant =
                json!({ "person": format!("test-{}", role.as_str()), "reason": "Retention." });
            self.post(HEAD, &format!("/cases/{case}/access"), grant).created().await;
        }
    }

    async fn merge(&self, case: &str, duplicate: &str) {
        let body = json!({ "caseId": case, "duplicateId": duplicate, "reason": "Entered twice.", "confirm": true });
        let merged = self.post(HEAD, "/case-merges", body).await;
        assert!(merged.status < 300, "{}", merged.text);
    }

    async fn retention(&self, case: &str) -> Value {
        self.get(OFFICER, &format!("/cases/{case}")).ok().await["retention"].clone()
    }

    async fn references(&self, role: Role, query: &str) -> Vec<Value> {
        let cases = self.get(role, &format!("/cases?sort=reference&{query}")).items().await;
        cases.iter().map(|case| case["reference"].clone()).collect()
    }

    /// Imports files, each a name and its content. Returns the path of the import.
    async fn import(&self, files: &[(&str, &str)]) -> String {
        let files = files.iter().map(|(name, content)| json!({ "name": name, "content": content }));
        let import = self.by(CLIENT).import_files(files.collect::<Value>()).await;
        format!("/imports/{}", id(&import))
    }
}

fn episode(started: &str, end: Option<(&str, &str)>) -> Value {
    let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
    let mut event = json!({ "kind": "episode", "startedOn": started, "details": details });
    if let Some((day, code)) = end {
        (event["endedOn"], event["details"]["end"]) = (json!(day), json!(code));
    }
    event
}
