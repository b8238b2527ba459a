//! A small sitting for tests of single rules.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Client, Day, NOW};

pub const HEAD: Role = Role::HeadOfService;
pub const ADMINISTRATOR: Role = Role::PanelAdministrator;

/// A sitting with two children. Only the head of service has access to the first.
pub struct Sitting {
    pub day: Day,
    pub path: String,
    pub cases: Vec<String>,
    pub bookings: Vec<String>,
}

impl Callers for Sitting {
    fn by(&self, role: Role) -> Client {
        self.day.by(role).any_version()
    }
}

impl Sitting {
    pub async fn held(database: &TestDatabase) -> Self {
        let day = Day::at(database, "bradford", NOW).await;
        let clerk = day.by(ADMINISTRATOR);
        let id = clerk.sitting("2026-03-24").set("reason", "An extra one.").id().await;
        let (mut cases, mut bookings) = (Vec::new(), Vec::new());
        for reference in ["CH-1", "CH-2"] {
            let case = clerk.case(reference).id().await;
            bookings.push(clerk.booking(&case, &id, "permanent_fostering_match").id().await);
            cases.push(case);
        }
        let day = Day::at(database, "bradford", "2026-03-24T15:00:00Z").await;
        let sitting = Self { day, path: format!("/sittings/{id}"), cases, bookings };
        let restriction = json!({ "restricted": true, "people": ["test-head_of_service"], "reason": "A colleague's niece." });
        sitting
            .put(HEAD, &format!("/cases/{}/restriction", sitting.cases[0]), restriction)
            .await
            .expect(200);
        sitting
    }

    /// Saves the list, and returns it as the head of service reads it.
    pub async fn save(&self, role: Role, present: Value) -> Value {
        self.put(role, &format!("{}/attendance", self.path), json!({ "present": present }))
            .await
            .expect(200);
        self.day.get(HEAD, &self.path).ok().await["attendance"].clone()
    }
}
