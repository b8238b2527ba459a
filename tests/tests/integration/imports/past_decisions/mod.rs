//! A council's first day: its past decisions, its open actions, and the analyst who imports them.

mod actions;
mod analyst;
mod decisions;
mod mistakes;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Client, TestApp, councils, id};

const MONDAY: &str = "2026-03-02";
const A_WEEK_LATER: &str = "2026-03-09";

/// One council on one day.
struct Office {
    app: TestApp,
    council: &'static str,
}

impl Callers for Office {
    fn by(&self, role: Role) -> Client {
        self.app.user(self.council, role.as_str(), role, &["north"]).any_version()
    }
}

impl Office {
    async fn on(database: &TestDatabase, council: &'static str, day: &str) -> Self {
        let now = format!("{day}T09:30:00Z");
        Self { app: TestApp::with(database.clone(), councils(), &now, &[]).await, council }
    }

    async fn list(&self, role: Role, path: &str) -> Vec<Value> {
        let mark = if path.contains('?') { '&' } else { '?' };
        self.get(role, &format!("{path}{mark}limit=200")).items().await
    }

    /// A child of the social worker, in care since January 2025. Returns the id of the case.
    async fn fostered(&self, reference: &str) -> String {
        let case = json!({ "reference": reference, "dateOfBirth": "2017-05-04", "socialWorker": "social_worker", "team": "north" });
        let case = id(&self.post(Role::SocialWorker, "/cases", case).created().await);
        let episode = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
        let episode = json!({ "kind": "episode", "startedOn": "2025-01-06", "details": episode });
        let path = format!("/cases/{case}/care-events");
        self.post(Role::SocialWorker, &path, episode).await.expect(201);
        case
    }

    async fn table(&self, content: &str) -> Value {
        self.by(Role::DataAnalyst).import(&table(content)).await
    }

    async fn undo(&self, import: &Value) {
        self.by(Role::DataAnalyst).undo_import(import, "The wrong file.").await;
    }

    async fn issues(&self, import: &Value) -> Vec<Value> {
        self.list(Role::DataAnalyst, &format!("/imports/{}/issues", id(import))).await
    }

    /// The row, the column and the rule of each issue.
    async fn rules(&self, import: &Value) -> Vec<String> {
        let line =
            |it: &Value| format!("{} {} {}", it["row"], text(it, "column"), text(it, "rule"));
        self.issues(import).await.iter().map(line).collect()
    }

    /// The number of changes to a case and its records.
    async fn changes(&self, case: &str) -> usize {
        self.list(Role::HeadOfService, &format!("/cases/{case}/history")).await.len()
    }
}

fn table(content: &str) -> Value {
    json!({ "kind": "ssda903", "files": [{ "name": "tracker.csv", "content": content }] })
}

fn text(record: &Value, member: &str) -> String {
    record[member].as_str().unwrap_or_default().to_owned()
}
