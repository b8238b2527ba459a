//! A council's first day: its past decisions, its open actions, and the analyst who imports them.

mod actions;
mod analyst;
mod decisions;
mod mistakes;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Answered, TestApp, councils, wait_until};

const MONDAY: &str = "2026-03-02";
const A_WEEK_LATER: &str = "2026-03-09";

/// One council on one day.
struct Office {
    app: TestApp,
    council: &'static str,
}

impl Office {
    async fn on(database: &TestDatabase, council: &'static str, day: &str) -> Self {
        let now = format!("{day}T09:30:00Z");
        Self { app: TestApp::with(database.clone(), councils(), &now, &[]).await, council }
    }

    fn path(&self, rest: &str) -> String {
        format!("/v1/councils/{}{rest}", self.council)
    }

    fn token(&self, role: Role) -> String {
        self.app.mint(role.as_str(), &[self.council], &[role], &["north"], 3600)
    }

    async fn ask(&self, role: Role, path: &str) -> Answered {
        self.app.get(&self.path(path)).token(&self.token(role)).send().await
    }

    async fn get(&self, role: Role, path: &str) -> Value {
        self.ask(role, path).await.expect(200).json()
    }

    async fn list(&self, role: Role, path: &str) -> Vec<Value> {
        let mark = if path.contains('?') { '&' } else { '?' };
        let page = self.get(role, &format!("{path}{mark}limit=200")).await;
        page["items"].as_array().unwrap().clone()
    }

    /// Sends a body for the present version of a record.
    async fn post(&self, role: Role, path: &str, body: Value) -> Answered {
        let asked = self.app.post(&self.path(path)).token(&self.token(role));
        asked.if_match("*").json(&body).send().await
    }

    async fn patch(&self, role: Role, path: &str, body: Value) -> Answered {
        let asked = self.app.patch(&self.path(path)).token(&self.token(role));
        asked.if_match("*").merge_patch(&body).send().await
    }

    /// A child of the social worker, in care since January 2025. Returns the id of the case.
    async fn fostered(&self, reference: &str) -> String {
        let case = json!({ "reference": reference, "dateOfBirth": "2017-05-04", "socialWorker": "social_worker", "team": "north" });
        let case = id(&self.post(Role::SocialWorker, "/cases", case).await.expect(201).json());
        let episode = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
        let episode = json!({ "kind": "episode", "startedOn": "2025-01-06", "details": episode });
        let path = format!("/cases/{case}/care-events");
        self.post(Role::SocialWorker, &path, episode).await.expect(201);
        case
    }

    async fn person(&self, reference: &str, name: &str) -> String {
        let body = json!({ "reference": reference, "name": name, "kind": "staff" });
        id(&self.post(Role::PanelAdministrator, "/people", body).await.expect(201).json())
    }

    /// Imports as the analyst, and returns the finished import.
    async fn import(&self, body: Value) -> Value {
        let sent = self.post(Role::DataAnalyst, "/imports", body).await.expect(202).json();
        self.finished(&sent, "/status").await
    }

    async fn table(&self, content: &str) -> Value {
        self.import(table(content)).await
    }

    async fn undo(&self, import: &Value) {
        let path = format!("/imports/{}/undo", id(import));
        self.post(Role::DataAnalyst, &path, json!({ "reason": "The wrong file." }))
            .await
            .expect(202);
        self.finished(import, "/undo/status").await;
    }

    async fn finished(&self, import: &Value, status: &str) -> Value {
        wait_until(60, async || {
            let now = self.get(Role::DataAnalyst, &format!("/imports/{}", id(import))).await;
            assert_ne!(now.pointer(status), Some(&json!("failed")), "{now}");
            let is_done = now.pointer(status) == Some(&json!("succeeded"));
            if is_done { Ok(now) } else { Err(now.to_string()) }
        })
        .await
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

fn id(record: &Value) -> String {
    text(record, "id")
}
