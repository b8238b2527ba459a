//! What other systems make of a panel's work: webhooks for kinds of event, case notes and calendars.

mod calendars;
mod case_notes;
mod kinds;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Client, TestApp, councils, id};

const ADMINISTRATOR: Role = Role::PanelAdministrator;
const CLIENT: Role = Role::IntegrationClient;
const HEAD: Role = Role::HeadOfService;

/// A council's server at one moment.
struct Council {
    app: TestApp,
    code: &'static str,
}

impl Callers for Council {
    fn by(&self, role: Role) -> Client {
        self.app.client(self.code, role).header("if-match", "*")
    }
}

impl Council {
    async fn at(database: &TestDatabase, code: &'static str, now: &str) -> Self {
        Self { app: TestApp::with(database.clone(), councils(), now, &[]).await, code }
    }

    async fn case(&self, reference: &str) -> Value {
        let case = json!({ "reference": reference, "givenName": "Wren", "familyName": "Finch", "dateOfBirth": "2017-05-04",
            "socialWorker": "test-social_worker", "externalRefs": [{ "system": "lcs", "id": format!("case-{reference}") }] });
        self.post(CLIENT, "/cases", case).success().await
    }

    async fn sitting(&self, day: &str, location: &str) -> Value {
        let sitting = self.by(ADMINISTRATOR).sitting(day).set("startTime", "13:00");
        sitting.set("location", location).set("reason", "An extra one.").create().await
    }

    async fn book(&self, case: &Value, sitting: &Value, request_type: &str) -> Value {
        let refs = json!([{ "system": "lcs", "id": format!("step-{}", id(case)) }]);
        let booking = self.by(CLIENT).booking(&id(case), &id(sitting), request_type);
        booking.set("externalRefs", refs).create().await
    }
}
