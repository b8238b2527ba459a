//! The usual fixture: one council at one moment.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Answered, Callers, Client, TestApp, councils, id, text};
use crate::databases::TestDatabase;

/// A council's server at one moment. The database outlives it, so a test can continue on a later day.
pub struct Day {
    pub app: TestApp,
    pub council: &'static str,
}

impl Callers for Day {
    fn by(&self, role: Role) -> Client {
        self.app.client_with(self.council, &self.token(role))
    }
}

impl Day {
    /// Starts a server with the workspace's councils.
    pub async fn at(database: &TestDatabase, council: &'static str, now: &str) -> Self {
        let app = TestApp::with(database.clone(), councils(), now, &[]).await;
        Self { app, council }
    }

    /// The absolute form of a path of the council.
    pub fn path(&self, rest: &str) -> String {
        format!("/v1/councils/{}{rest}", self.council)
    }

    /// A token for the user `test-<role>` in the team `north`.
    pub fn token(&self, role: Role) -> String {
        let subject = format!("test-{}", role.as_str());
        self.app.mint(&subject, &[self.council], &[role], &["north"], 3600)
    }

    /// A POST to `path` for the current version of `record`, which the head of service reads.
    pub async fn change(&self, role: Role, record: &str, path: &str, body: &Value) -> Answered {
        let version = self.by(Role::HeadOfService).version(record).await;
        self.post(role, path, body).if_match(&version).await
    }

    /// Creates the regular sittings of a period, and returns the day and the id of each.
    pub async fn make_sittings(&self, from: &str, to: &str) -> Vec<(String, String)> {
        let body = json!({ "from": from, "to": to, "location": "Room 2" });
        let created = self.post(Role::PanelAdministrator, "/sittings", body).created().await;
        let sittings = created["made"].as_array().expect("sittings");
        sittings.iter().map(|sitting| (text(&sitting["heldOn"]), id(sitting))).collect()
    }
}
