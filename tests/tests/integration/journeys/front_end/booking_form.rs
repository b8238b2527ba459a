//! The form of a booking asks for all that a rule can demand of it.

use permanence_api::auth::Role::{PanelAdministrator, SocialWorker};
use serde_json::{Value, json};

use super::desk::items;
use crate::databases::TestDatabase;
use crate::support::{Callers as _, Day, TestApp, compiled, filled_on, id};

const NOW: &str = "2026-03-02T09:30:00Z";
const MATCH: &str = "permanent_fostering_match";

const RULEBOOK: &str = r"
format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
panels:
  permanence_panel:
    chair: head_of_service
    members: [member]
    outcomes: [agreed, not_agreed, deferred]
facts:
  carers_met_on: { type: date, per: time_in_care, means: When the carers met the social worker. }
  home_is_far: { type: boolean, per: time_in_care, means: Whether the home is far away. }
  journey_agreed_on: { type: date, per: time_in_care, means: When the journeys to school were agreed. }
  home_seen_on: { type: date, per: time_in_care, means: When the home was seen. }
  last_seen_on: { means: The last visit., latest: [home_seen_on] }
clauses:
  - id: ANY-MATCH-01
    says: A match is booked after a meeting and a visit.
    about: booking
    when: { fact: request_type, is: permanent_fostering_match }
    requires:
      all:
        - { fact: carers_met_on, recorded: true }
        - { fact: home_is_far, known: true }
        - { fact: last_seen_on, recorded: true }
    otherwise: refuse
  - id: ANY-MATCH-02
    says: A distant home needs agreed journeys.
    about: booking
    when: { fact: home_is_far, is: true }
    requires: { fact: journey_agreed_on, recorded: true }
    otherwise: refuse
";

async fn form(day: &Day, case: &str, sitting: &str, kind: &str) -> Value {
    let path = format!("/cases/{case}/booking-form?requestType={kind}&sittingId={sitting}");
    day.get(SocialWorker, &path).ok().await
}

async fn child(day: &Day, reference: &str) -> String {
    let details = json!({ "socialWorker": "test-social_worker", "team": "north" });
    day.by(SocialWorker).case(reference).with(details).id().await
}

async fn sitting(day: &Day, body: Value) -> String {
    id(&day.post(PanelAdministrator, "/sittings", body).created().await["made"][0])
}

#[tokio::test]
async fn it_has_the_facts_that_a_clause_requires_and_the_records_lack() {
    let app = TestApp::with(TestDatabase::sqlite(), compiled("anytown", RULEBOOK), NOW, &[]).await;
    let day = Day { app, council: "anytown" };
    let sitting = sitting(&day, json!({ "heldOn": "2026-03-25" })).await;
    let case = child(&day, "CH-1").await;
    let asked = async |kind: &str| {
        let schema = form(&day, &case, &sitting, kind).await["schema"].take();
        let facts = schema["properties"]["facts"]["properties"].as_object().cloned();
        (facts.unwrap_or_default().keys().cloned().collect::<Vec<_>>(), schema)
    };
    assert_eq!(asked("permanence_plan_tracking").await.0, [""; 0]);
    let (facts, schema) = asked(MATCH).await;
    assert_eq!(facts, ["carersMetOn", "homeIsFar", "homeSeenOn", "journeyAgreedOn"]);
    assert_eq!(schema["properties"]["facts"]["required"], json!(["carersMetOn", "homeIsFar"]));

    day.by(SocialWorker).fact(&case, "carersMetOn", "2026-02-20").success().await;
    let (facts, schema) = asked(MATCH).await;
    assert_eq!(facts, ["homeIsFar", "homeSeenOn", "journeyAgreedOn"]);
    let mut body = filled_on("2026-03-02", &schema, false);
    body["facts"] = json!({ "homeIsFar": true, "homeSeenOn": "2026-02-23" });
    day.post(SocialWorker, "/bookings", &body).await.problem(422, "rule_refused");
    body["facts"]["journeyAgreedOn"] = json!("2026-02-24");
    day.post(SocialWorker, "/bookings", &body).created().await;
}

#[tokio::test]
async fn it_asks_for_the_session_if_several_hear_the_request() {
    let day = Day::at(&TestDatabase::sqlite(), "derby", NOW).await;
    let (kind, case) = ("special_guardianship_support", child(&day, "CH-1").await);
    let afternoon = json!({ "heldOn": "2026-03-25", "startTime": "13:00", "endTime": "17:00" });
    let sitting = sitting(&day, afternoon).await;
    let schema = form(&day, &case, &sitting, kind).await["schema"].take();
    let sessions = items(&schema["properties"]["session"]["oneOf"]).map(|it| it["const"].clone());
    assert_eq!(sessions.collect::<Vec<_>>(), ["sgo_morning", "sgo_afternoon"]);
    assert!(items(&schema["required"]).any(|it| it == "session"));
    let other = form(&day, &case, &sitting, MATCH).await;
    assert_eq!(other["schema"]["properties"].get("session"), None);
    // The papers that the policy lists with a booking are not questions.
    assert_eq!(other["schema"]["properties"].get("facts"), None);

    // A client that names no session gets the one with room.
    let free = day.get(SocialWorker, &format!("/next-free-sitting?requestType={kind}")).ok().await;
    assert_eq!([&free["sitting"]["id"], &free["session"]], [&sitting, "sgo_afternoon"]);
    let booked = day.by(SocialWorker).booking(&case, &sitting, kind).create().await;
    assert_eq!(booked["session"], "sgo_afternoon");
}

#[tokio::test]
async fn it_names_the_booked_siblings_if_they_are_known() {
    let day = Day::at(&TestDatabase::sqlite(), "derby", NOW).await;
    let sitting = sitting(&day, json!({ "heldOn": "2026-03-25" })).await;
    let [wren, lark, stranger] =
        [child(&day, "CH-1").await, child(&day, "CH-2").await, child(&day, "CH-3").await];
    for case in [&lark, &stranger] {
        day.by(SocialWorker).booking(case, &sitting, MATCH).create().await;
    }
    assert_eq!(form(&day, &wren, &sitting, MATCH).await["bookedSiblings"], Value::Null);
    let link =
        json!({ "kind": "sibling", "startedOn": "2026-01-05", "details": { "person": "CH-1" } });
    day.post(SocialWorker, &format!("/cases/{lark}/care-events"), link).created().await;
    assert_eq!(form(&day, &wren, &sitting, MATCH).await["bookedSiblings"], json!([lark]));

    let outsider = day.app.user("derby", "someone-else", SocialWorker, &["south"]);
    outsider.get(&format!("/cases/{wren}/booking-form?requestType={MATCH}")).await.expect(404);
}
