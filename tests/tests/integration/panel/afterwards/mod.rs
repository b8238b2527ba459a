//! The work after a sitting follows the records, whatever happens next.

mod assignees;
mod fewer_steps;
mod minutes;
mod owners;
mod postponed;

use std::sync::atomic::{AtomicI64, Ordering};

use chrono::DateTime;
use permanence_api::auth::Role;
use permanence_api::clock::Clock;
use serde_json::{Value, json};

use super::MATCH_PAPERS;
use crate::databases::TestDatabase;
use crate::support::{Client, TestApp, councils, id, text};

/// A council in 2026, with sittings on 25 March, 29 April and 27 May.
struct Office {
    app: TestApp,
    council: &'static str,
    request: &'static str,
    time: &'static AtomicI64,
    sittings: Vec<String>,
}

/// A child in care, booked on the first sitting.
struct Booked {
    case: String,
    booking: String,
}

impl Office {
    async fn open(database: &TestDatabase, council: &'static str) -> Self {
        let (panel, request) = match council {
            "dudley" => ("early_permanence_panel", "early_permanence_consideration"),
            "east-riding" => ("permanence_panel", "special_guardianship_application"),
            "somerset" => ("permanence_panel", "placement_move"),
            "bradford" => ("permanence_panel", "obstacle_resolution"),
            _ => ("permanence_panel", "permanent_fostering_match"),
        };
        let time: &AtomicI64 = Box::leak(Box::new(AtomicI64::new(0)));

        let app = TestApp::with_clock(database.clone(), councils(), Clock::Moved(time), &[]).await;
        let mut office = Self { app, council, request, time, sittings: Vec::new() };
        office.on("03-02");
        office.clerk().appoint_chair("chair").await;
        for day in ["2026-03-25", "2026-04-29", "2026-05-27"] {
            let sitting =
                office.clerk().sitting(day).set("panel", panel).set("reason", "As agreed.");
            office.sittings.push(sitting.id().await);
        }
        office
    }

    fn on(&self, day: &str) {
        let now = DateTime::parse_from_rfc3339(&format!("2026-{day}T16:00:00Z")).unwrap();
        self.time.store(now.timestamp(), Ordering::SeqCst);
    }

    fn user(&self, name: &str, role: Role) -> Client {
        self.app.user(self.council, name, role, &["north"]).any_version()
    }

    fn clerk(&self) -> Client {
        self.user("clerk", Role::PanelAdministrator)
    }

    fn chair(&self) -> Client {
        self.user("chair", Role::PanelChair)
    }

    fn worker(&self) -> Client {
        self.user("worker", Role::SocialWorker)
    }

    fn head(&self) -> Client {
        self.user("head", Role::HeadOfService)
    }

    /// `more` are further fields of the booking.
    async fn booked(&self, reference: &str, more: Value) -> Booked {
        let child = json!({ "dateOfBirth": "2010-05-04", "team": "north", "givenName": "Wren", "familyName": "Example" });
        let case = self.worker().case(reference).with(child).id().await;
        let episode = json!({ "kind": "episode", "startedOn": "2025-06-02", "details": { "start": "S", "legalStatus": "C2", "placement": "U6" } });
        self.worker().post(&format!("/cases/{case}/care-events"), episode).created().await;
        Booked { booking: self.book(&case, 0, more).await, case }
    }

    async fn book(&self, case: &str, sitting: usize, more: Value) -> String {
        let booking = self.worker().booking(case, &self.sittings[sitting], self.request);
        booking
            .set("papers", (self.council == "derby").then_some(MATCH_PAPERS))
            .with(more)
            .id()
            .await
    }

    async fn decide(&self, booking: &str, outcome: &str, mut more: Value) -> Value {
        (more["outcome"], more["rationale"]) =
            (json!(outcome), json!("The panel weighed the reports."));
        self.chair().post(&format!("/bookings/{booking}/decision"), more).created().await
    }

    /// Records Bradford's quorum.
    async fn quorate(&self, sitting: usize) {
        let members = ["head_of_service", "social_work_service_manager", "court_consultant"];
        let present = members.map(|role| json!({ "role": role, "capacity": "member" }));
        self.clerk().attend(&self.sittings[sitting], &json!({ "present": present })).await;
    }

    /// Moves a child to other carers, and returns the path of the new episode.
    async fn move_child(&self, case: &str, on: &str) -> String {
        let events = format!("/cases/{case}/care-events");
        let episode = json!({ "kind": "episode", "startedOn": on, "details": { "start": "P", "legalStatus": "C2", "placement": "U6" } });
        format!("{events}/{}", id(&self.worker().post(&events, episode).created().await))
    }

    /// Drafts the minutes of the first sitting, and returns their path.
    async fn draft(&self, body: Value) -> String {
        let made = self
            .clerk()
            .post(&format!("/sittings/{}/minutes", self.sittings[0]), body)
            .created()
            .await;
        format!("/minutes/{}", id(&made["minutes"]))
    }

    /// The due dates of the findings with a code.
    async fn findings(&self, code: &str) -> Vec<String> {
        let all = self.clerk().all("/exceptions").await;
        all.iter()
            .filter(|it| it["finding"]["code"] == code)
            .map(|it| text(&it["finding"]["dueOn"]))
            .collect()
    }
}

/// The tasks with a code on a user's own list.
async fn own(user: &Client, code: &str) -> Vec<Value> {
    let all = user.all("/tasks?mine=true").await.into_iter().map(|mut it| it["followUp"].take());
    all.filter(|it| it["code"] == code).collect()
}

/// The one such task.
async fn only(user: &Client, code: &str) -> Value {
    let mut all = own(user, code).await;
    assert_eq!(all.len(), 1, "{code}: {all:?}");
    all.remove(0)
}

async fn act(user: &Client, task: &Value, what: &str, body: Value) -> Value {
    user.post(&format!("/follow-ups/{}/{what}", id(task)), body).ok().await
}

fn why() -> Value {
    json!({ "reason": "Things have changed." })
}
