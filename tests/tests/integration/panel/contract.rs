//! A council whose rules disagree, or use names of their own: the server still acts on them.

use permanence_api::auth::Role;
use permanence_api::plugins::{LoadSettings, PoolLimits, load};
use serde_json::{Value, json};

use super::{attend, book, booking, case, submit};
use crate::databases::TestDatabase;
use crate::host::workshop::{c_plugin_with, settings};
use crate::journeys::panel::refused;
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, TestApp, id};

const MATCH: &str = "permanent_fostering_match";
const THREE: [&str; 3] = ["head_of_service", "through_care_service_manager", "iro_manager"];

/// A booking on today's sitting of a council with these rules on one topic.
struct Hearing {
    day: Day,
    sitting: String,
    path: String,
}

impl Hearing {
    async fn new(database: &TestDatabase, topic: &str, mut rules: Vec<Value>) -> Self {
        let mut clauses = Vec::new();
        for (index, rule) in rules.iter_mut().enumerate() {
            let id = format!("ANY-RULE-0{}", index + 1);
            clauses.push(
                json!({ "id": id, "at": "1", "topic": topic, "kind": "rule", "says": "A rule." }),
            );
            rule["clauses"] = json!([id]);
        }
        let panel = json!({ "code": "permanence_panel", "clauses": ["ANY-RULE-01"], "sits": { "every_week": "tuesday" },
            "on_bank_holiday": "skip", "papers": "not_said", "request_types": [MATCH] });
        let rulebook = json!({
            "council": { "code": "anytown", "name": "Anytown Council", "gss": "E06000099" },
            "editions": [{ "edition": { "id": "1", "title": "Policy of Anytown" }, "clauses": clauses, "panels": [panel], "rules": rules }]
        });
        let library = c_plugin_with(&[], &rulebook.to_string());
        let settings = LoadSettings { pool: PoolLimits::default(), ..settings(&[&library]) };
        let councils = load(&settings).expect("the library loads").councils;
        let app = TestApp::with(database.clone(), councils, "2026-03-24T15:00:00Z", &[]).await;
        let day = Day { app, council: "anytown" };
        let made = day
            .post(Role::PanelAdministrator, "/sittings", json!({ "heldOn": "2026-03-24" }))
            .await;
        let sitting = id(&made.expect(201).json()["made"][0]);
        let body = booking(&case(&day, "CH-1").await, &sitting, MATCH);
        let path = format!("/bookings/{}", id(&book(&day, &body).await));
        Self { day, sitting, path }
    }

    /// Records who is present, and returns the state of the quorum.
    async fn attended_by(&self, roles: &[&str]) -> Value {
        let present: Vec<Value> =
            roles.iter().map(|role| json!({ "role": role, "capacity": "member" })).collect();
        let list = json!({ "present": present, "reason": "The list was checked." });
        attend(&self.day, &self.sitting, &list).await["quorum"][0]["state"].clone()
    }

    async fn decide(&self, outcome: &str) -> Answered {
        let body = json!({ "outcome": outcome, "rationale": "It meets the child's needs." });
        self.day
            .change(Role::PanelChair, &self.path, &format!("{}/decision", self.path), &body)
            .await
    }

    async fn read(&self) -> Value {
        self.day.get(Role::PanelAdministrator, &self.path).ok().await
    }
}

fn seats(minimum: u32) -> Value {
    let seats =
        [THREE[0], THREE[1], THREE[2], "court_consultant"].map(|seat| json!({ "seat": seat }));
    json!({ "rule": { "seats": {
        "present": "present", "seats": seats, "minimum": minimum, "too_few": "fewer_than_three_members",
        "chair": [THREE[0]], "no_chair": "no_eligible_chair",
        "second_grade": { "seats": [THREE[1]], "with_first_chair": 1, "missing": "no_service_manager",
            "with_delegated_chair": 1, "missing_delegated": "no_service_manager" } } } })
}

/// The two rules of a quorum of three members with their chair; `more` completes each.
fn three_with_the_chair(more: &Value) -> Vec<Value> {
    let conditions = [
        json!({ "fact": "present", "contains": THREE[0] }),
        json!({ "fact": "present", "at_least": 3 }),
    ];
    let rule = |requires: Value| {
        let mut rule = more.clone();
        rule["requires"] = requires;
        json!({ "rule": { "must_be_recorded": rule } })
    };
    conditions.map(rule).to_vec()
}

on_both_databases!(
    async fn the_stricter_of_two_quorums_counts(database: &TestDatabase) {
        let hearing = Hearing::new(database, "quorum", vec![seats(3), seats(4)]).await;
        assert_eq!(hearing.attended_by(&THREE).await, "not_quorate");
        refused(&hearing.decide("approved").await, "fewer_than_three_members", "ANY-RULE-02");
        assert_eq!(
            hearing.attended_by(&[THREE[0], THREE[1], THREE[2], "court_consultant"]).await,
            "quorate"
        );
        assert_eq!(hearing.decide("approved").await.expect(201).json()["quorum"], "quorate");
    }

    async fn a_yes_and_a_no_are_no_quorum(database: &TestDatabase) {
        let rules = three_with_the_chair(&json!({ "returns": { "met": "quorate" } }));
        let hearing = Hearing::new(database, "quorum", rules).await;
        assert_eq!(hearing.attended_by(&THREE[..1]).await, "not_quorate");
        refused(&hearing.decide("approved").await, "not_quorate", "ANY-RULE-02");
        assert_eq!(hearing.decide("deferred").await.expect(201).json()["quorum"], "not_quorate");
    }

    async fn a_quorum_that_blocks_stops_the_decision_and_not_the_attendance(
        database: &TestDatabase,
    ) {
        let rules =
            three_with_the_chair(&json!({ "flag": "fewer_than_three_members", "effect": "block" }));
        let hearing = Hearing::new(database, "quorum", rules).await;
        refused(&hearing.decide("approved").await, "fewer_than_three_members", "ANY-RULE-01");
        assert_eq!(hearing.attended_by(&THREE[..1]).await, "not_quorate");
        refused(&hearing.decide("approved").await, "fewer_than_three_members", "ANY-RULE-02");
        hearing.attended_by(&THREE).await;
        hearing.decide("approved").await.expect(201);

        assert_eq!(hearing.attended_by(&THREE[..2]).await, "not_quorate");
        let actions = hearing.day.by(Role::PanelChair).tasks("code=confirm_decision").await;
        assert_eq!(actions[0]["clauses"], json!(["ANY-RULE-02"]), "{actions:?}");
    }

    async fn the_checklist_works_under_names_of_the_councils_own(database: &TestDatabase) {
        let rule = json!({ "rule": { "checklist": { "given": ["documents"], "required": ["final_care_plan"],
            "returns": { "required": "required_papers", "missing": "missing_papers" } } } });
        let hearing = Hearing::new(database, "paperwork", vec![rule]).await;
        let before = hearing.read().await;
        assert_eq!(before["checklist"][0]["document"], "final_care_plan", "{before}");
        assert_eq!(
            (&before["checklist"][0]["required"], &before["papersComplete"]),
            (&json!(true), &json!(false))
        );
        submit(&hearing.day, &id(&before["booking"]), &["final_care_plan"]).await;
        assert_eq!(hearing.read().await["papersComplete"], true);
    }
);
