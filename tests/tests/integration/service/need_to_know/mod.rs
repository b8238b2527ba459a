//! Access ends with its reason, a post decides what its holder may do, and nothing is shared or brought back on an assumption.

mod apologies;
mod asking;
mod authority;
mod chairs;
mod cover;
mod emergencies;
mod ends;
mod households;
mod late_minutes;
mod loans;
mod posts;
mod removals;
mod restricted;
mod seat_warnings;
mod shared_texts;
mod standing_down;
mod terms;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Client, TestApp, councils, id, text};

const MATCH: &str = "permanent_fostering_match";
const CHAIR: &str = "head_of_service_specialist_services";

/// Derby on one day.
struct Derby {
    app: TestApp,
    clerk: Client,
    head: Client,
}

impl Derby {
    async fn on(database: &TestDatabase, day: &str) -> Self {
        let now = format!("{day}T15:00:00Z");
        let app = TestApp::with(database.clone(), councils(), &now, &[]).await;
        let [clerk, head] = [Role::PanelAdministrator, Role::HeadOfService]
            .map(|role| app.client("derby", role).any_version());
        Self { app, clerk, head }
    }

    fn user(&self, subject: &str, role: Role) -> Client {
        self.app.user("derby", subject, role, &[]).any_version()
    }

    fn worker(&self, subject: &str) -> Client {
        self.user(subject, Role::SocialWorker)
    }

    /// Syncs a child in foster care, whose worker is `sw-NAME`. Returns the result for that child.
    async fn sync(&self, name: &str, fields: Value) -> Value {
        let system = self.user("lcs", Role::IntegrationClient);
        system.post("/external/lcs/cases", extract(name, &fields)).ok().await["results"][0].take()
    }

    async fn child(&self, name: &str, fields: Value) -> String {
        text(&self.sync(name, fields).await["caseId"])
    }

    /// Books a match with the papers about the child.
    async fn book(&self, case: &str, sitting: &str, fields: Value) -> String {
        let booking = self.clerk.booking(case, sitting, MATCH).with(fields).id().await;
        for document in
            ["updated_single_assessment", "child_chronology", "last_statutory_review_minutes"]
        {
            self.clerk
                .post(&format!("/bookings/{booking}/papers"), json!({ "document": document }))
                .success()
                .await;
        }
        booking
    }

    async fn report_on_carers(&self, case: &str, carer: &str) {
        let form =
            json!({ "form": "agency_ssw_report", "content": { "fosterCarerNames": [carer] } });
        self.clerk.post(&format!("/cases/{case}/form-submissions"), form).created().await;
    }

    async fn attend(&self, sitting: &str, others: &[Value]) {
        self.clerk.attend(sitting, &attendance(others)).await;
    }

    async fn approve(&self, booking: &str, rationale: &str) -> Value {
        let decision = json!({ "outcome": "approved", "rationale": rationale });
        let chair = self.user("chair", Role::PanelChair);
        chair.post(&format!("/bookings/{booking}/decision"), decision).created().await
    }

    /// Drafts minutes with a discussion, and returns their path.
    async fn minute(&self, sitting: &str, booking: &str, discussion: &str) -> String {
        let drafted =
            self.clerk.post(&format!("/sittings/{sitting}/minutes"), json!({})).created().await;
        let path = format!("/minutes/{}", id(&drafted["minutes"]));
        self.clerk
            .patch(
                &path,
                json!({ "entries": [{ "bookingId": booking, "discussion": discussion }] }),
            )
            .ok()
            .await;
        path
    }

    /// The reasons for which `openTo` has a person; for `""`, the roles that it has.
    async fn open_to(&self, case: &str, person: &str) -> Vec<String> {
        let listed = self.head.get(&format!("/cases/{case}/restriction")).ok().await;
        let own = listed["openTo"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|it| it["person"].as_str().unwrap_or_default() == person);
        let mut all: Vec<String> =
            own.map(|it| text(&it[if person.is_empty() { "post" } else { "basis" }])).collect();
        all.dedup();
        all
    }

    async fn restrict(&self, case: &str) {
        let body = json!({ "restricted": true, "reason": "Known to staff." });
        self.head.put(&format!("/cases/{case}/restriction"), body).ok().await;
    }
}

async fn appoint(day: &Derby, person: &str, from: &str, to: Option<&str>) {
    let term = json!({ "role": CHAIR, "name": "Rowan Ashdown", "personRef": person, "fromOn": from, "toOn": to });
    day.clerk.post("/members", term).created().await;
}

/// Books a child on 2 March, and has the person `chair` approve the match on 25 March. Returns the case, the sitting, the booking
/// and the decision.
async fn heard(database: &TestDatabase) -> [String; 4] {
    let day = Derby::on(database, "2026-03-02").await;
    let (case, sitting) =
        (day.child("Wren", json!({})).await, day.clerk.sitting("2026-03-25").id().await);
    let booking = day.book(&case, &sitting, json!({})).await;
    day.report_on_carers(&case, "Robin Heath").await;
    let day = Derby::on(database, "2026-03-25").await;
    day.attend(&sitting, &[]).await;
    let decision = id(&day.approve(&booking, "She is settled.").await);
    [case, sitting, booking, decision]
}

fn extract(name: &str, fields: &Value) -> Value {
    let mut child = json!({
        "id": name, "reference": name, "givenName": name, "familyName": "Example", "dateOfBirth": "2016-05-04",
        "socialWorker": format!("sw-{name}"), "service": "children_in_care", "careEvents": [admission(None)],
    });
    child.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    json!({ "cases": [child], "completeKinds": ["review"], "confirm": true })
}

fn admission(end: Option<(&str, &str)>) -> Value {
    episode("2025-12-01", "S", "U6", end)
}

fn episode(from: &str, start: &str, placement: &str, end: Option<(&str, &str)>) -> Value {
    let details = json!({ "start": start, "legalStatus": "C2", "placement": placement, "provider": "PR4", "end": end.map(|it| it.1) });
    json!({ "id": from, "kind": "episode", "startedOn": from, "endedOn": end.map(|it| it.0), "details": details })
}

fn attendance(others: &[Value]) -> Value {
    let members = [
        json!({ "role": CHAIR, "capacity": "member", "personRef": "chair" }),
        json!({ "role": "iro_representative", "capacity": "member", "personRef": "member" }),
    ];
    json!({ "chair": CHAIR, "present": members.iter().chain(others).collect::<Vec<_>>() })
}

/// A person's own open tasks with this code.
async fn tasks(user: &Client, code: &str) -> Vec<Value> {
    let all = user.all("/tasks?mine=true").await.into_iter().map(|mut it| it["followUp"].take());
    all.filter(|it| it["code"] == code).collect()
}
