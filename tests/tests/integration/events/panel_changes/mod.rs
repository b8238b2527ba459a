//! What other systems make of a panel's work: webhooks for kinds of event, case notes and calendars.

mod calendars;
mod case_notes;
mod kinds;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Answered, TestApp, councils};

const ADMINISTRATOR: Role = Role::PanelAdministrator;
const CLIENT: Role = Role::IntegrationClient;
const HEAD: Role = Role::HeadOfService;

/// A council's server at one moment.
struct Council {
    app: TestApp,
    code: &'static str,
}

fn id(record: &Value) -> &str {
    record["id"].as_str().unwrap_or_else(|| panic!("no id: {record}"))
}

impl Council {
    async fn at(database: &TestDatabase, code: &'static str, now: &str) -> Self {
        Self { app: TestApp::with(database.clone(), councils(), now, &[]).await, code }
    }

    /// Sends a request for any version of its record.
    async fn send(&self, role: Role, method: Method, path: &str, body: Value) -> Answered {
        let request = self.app.ask(method, &format!("/v1/councils/{}{path}", self.code));
        let request = request.token(&self.app.token(self.code, role)).if_match("*");
        if body.is_null() { request } else { request.json(&body) }.send().await
    }

    async fn done(&self, role: Role, method: Method, path: &str, body: Value) -> Value {
        let answer = self.send(role, method, path, body).await;
        assert!(answer.status < 300, "{path}: {}", answer.text);
        answer.json()
    }

    async fn get(&self, role: Role, path: &str) -> Value {
        self.done(role, Method::GET, path, Value::Null).await
    }

    async fn post(&self, role: Role, path: &str, body: Value) -> Value {
        self.done(role, Method::POST, path, body).await
    }

    async fn patch(&self, role: Role, path: &str, body: Value) -> Value {
        self.done(role, Method::PATCH, path, body).await
    }

    async fn case(&self, reference: &str) -> Value {
        let case = json!({ "reference": reference, "givenName": "Wren", "familyName": "Finch", "dateOfBirth": "2017-05-04",
            "socialWorker": "test-social_worker", "externalRefs": [{ "system": "lcs", "id": format!("case-{reference}") }] });
        self.post(CLIENT, "/cases", case).await
    }

    async fn sitting(&self, day: &str, location: &str) -> Value {
        let sitting = json!({ "heldOn": day, "startTime": "13:00", "location": location, "reason": "An extra one." });
        self.post(ADMINISTRATOR, "/sittings", sitting).await["made"][0].clone()
    }

    async fn book(&self, case: &Value, sitting: &Value, request_type: &str) -> Value {
        let booking = json!({ "caseId": case["id"], "sittingId": sitting["id"], "requestType": request_type,
            "requestedBy": "social_worker", "externalRefs": [{ "system": "lcs", "id": format!("step-{}", id(case)) }] });
        self.post(CLIENT, "/bookings", booking).await["booking"].clone()
    }
}
