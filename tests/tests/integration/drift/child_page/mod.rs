//! What a child's overview says beside the weekly list: what was not checked, the moves, and the bookings that a move puts in doubt.

mod bookings;
mod days;
mod moves;
mod not_checked;

use permanence_api::auth::Role::SocialWorker;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Day, TestApp, compiled, id};

const RULEBOOK: &str = include_str!("../../../../data/policies/child-page.yaml");

/// A day in Anytown, whose staff have recorded their steps since 26 January 2026.
async fn anytown(database: &TestDatabase, day: &str) -> Day {
    let setting = [("PERMANENCE__COUNCILS__ANYTOWN__STEPS_TRACKED_FROM", "2026-01-26")];
    let (councils, now) = (compiled("anytown", RULEBOOK), format!("{day}T09:00:00Z"));
    Day { app: TestApp::with(database.clone(), councils, &now, &setting).await, council: "anytown" }
}

/// A child whom the social worker keeps here, on a care order.
struct Child {
    case: String,
    /// Path of the present episode.
    episode: String,
}

impl Child {
    async fn new(day: &Day, reference: &str, since: &str, placement: &str) -> Self {
        let known = json!({ "dateOfBirth": "2016-05-04", "team": "north", "socialWorker": "test-social_worker" });
        let case = day.by(SocialWorker).case(reference).with(known).id().await;
        let mut child = Self { case, episode: String::new() };
        child.begin(day, since, "S", placement).await;
        child
    }

    /// Returns the path of the event.
    async fn record(&self, day: &Day, kind: &str, on: &str, details: Value) -> String {
        let (path, event) = (
            format!("/cases/{}/care-events", self.case),
            json!({ "kind": kind, "startedOn": on, "details": details }),
        );
        format!("{path}/{}", id(&day.post(SocialWorker, &path, event).created().await))
    }

    async fn begin(&mut self, day: &Day, on: &str, start: &str, placement: &str) {
        let details = json!({ "start": start, "legalStatus": "C2", "placement": placement });
        self.episode = self.record(day, "episode", on, details).await;
    }

    /// `codes` are the reason for the change, the reason for the new episode, and the new placement.
    async fn moves(&mut self, day: &Day, on: &str, codes: &str) {
        let [reason, start, placement] = codes.split(' ').collect::<Vec<_>>()[..] else {
            panic!("{codes}")
        };
        let end = json!({ "endedOn": on, "details": { "end": "X1", "placementChange": reason } });
        day.by(SocialWorker).edit(&self.episode, end).await.expect(200);
        self.begin(day, on, start, placement).await;
    }

    async fn overview(&self, day: &Day) -> Value {
        day.get(SocialWorker, &format!("/cases/{}/overview", self.case)).ok().await
    }
}
