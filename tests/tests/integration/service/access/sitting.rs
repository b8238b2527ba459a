//! A small sitting for tests of single rules.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::journeys::panel::Day;
use crate::support::{Answered, NOW, TestApp, councils};

pub const HEAD: Role = Role::HeadOfService;
pub const ADMINISTRATOR: Role = Role::PanelAdministrator;

/// A sitting with two children. Only the head of service has access to the first.
pub struct Sitting {
    pub day: Day,
    pub path: String,
    pub cases: Vec<String>,
    pub bookings: Vec<String>,
}

pub fn text(value: &Value) -> String {
    value.as_str().expect("text").to_owned()
}

impl Sitting {
    pub async fn held(database: &TestDatabase) -> Self {
        Self::with(database, &[]).await
    }

    pub async fn with(database: &TestDatabase, settings: &[(&str, &str)]) -> Self {
        let day = Day::at(database, "bradford", NOW).await;
        let made = day
            .post(
                ADMINISTRATOR,
                "/sittings",
                &json!({ "heldOn": "2026-03-24", "reason": "An extra one." }),
            )
            .await;
        let id = text(&made.expect(201).json()["made"][0]["id"]);
        let (mut cases, mut bookings) = (Vec::new(), Vec::new());
        for reference in ["CH-1", "CH-2"] {
            let case = day
                .post(ADMINISTRATOR, "/cases", &json!({ "reference": reference }))
                .await
                .expect(201)
                .json();
            let booking = json!({
                "caseId": case["id"], "sittingId": id, "requestType": "permanent_fostering_match", "requestedBy": "social_worker"
            });
            bookings.push(text(
                &day.post(ADMINISTRATOR, "/bookings", &booking).await.expect(201).json()["booking"]
                    ["id"],
            ));
            cases.push(text(&case["id"]));
        }
        let app =
            TestApp::with(database.clone(), councils(), "2026-03-24T15:00:00Z", settings).await;
        let day = Day { app, council: "bradford" };
        let sitting = Self { day, path: format!("/sittings/{id}"), cases, bookings };
        let restriction = json!({ "restricted": true, "people": ["test-head_of_service"], "reason": "A colleague's niece." });
        sitting
            .put(HEAD, &format!("/cases/{}/restriction", sitting.cases[0]), restriction)
            .await
            .expect(200);
        sitting
    }

    pub async fn put(&self, role: Role, path: &str, body: Value) -> Answered {
        let day = &self.day;
        day.app.put(&day.path(path)).token(&day.token(role)).if_match("*").json(&body).send().await
    }

    pub async fn patch(&self, role: Role, path: &str, body: Value) -> Answered {
        let day = &self.day;
        day.app
            .patch(&day.path(path))
            .token(&day.token(role))
            .if_match("*")
            .merge_patch(&body)
            .send()
            .await
    }

    /// Saves the list, and returns it as the head of service reads it.
    pub async fn save(&self, role: Role, present: Value) -> Value {
        self.put(role, &format!("{}/attendance", self.path), json!({ "present": present }))
            .await
            .expect(200);
        self.day.get(HEAD, &self.path).await.expect(200).json()["attendance"].clone()
    }
}
