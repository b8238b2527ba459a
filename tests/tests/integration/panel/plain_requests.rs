//! A refusal says what is wrong in a sentence, and an action needs only its words.

use permanence_api::auth::Role;
use permanence_core::vocabulary::Vocabulary;
use serde_json::{Value, json};

use super::{MATCH_PAPERS, case, submit};
use crate::databases::TestDatabase;
use crate::support::{Callers, Day, text};

/// Derby on the day of a sitting. Returns the path of a booking with all its papers.
async fn on_the_day() -> (Day, String) {
    let database = TestDatabase::sqlite();
    let before = Day::at(&database, "derby", "2026-03-02T09:30:00Z").await;
    let clerk = before.by(Role::PanelAdministrator);
    let sitting = clerk.sitting("2026-03-25").id().await;
    let child = case(&before, "CH-1").await;
    let booking = clerk.booking(&child, &sitting, "permanent_fostering_match").id().await;
    submit(&before, &booking, &MATCH_PAPERS).await;
    (Day::at(&database, "derby", "2026-03-25T15:00:00Z").await, format!("/bookings/{booking}"))
}

fn approval(actions: &Value) -> Value {
    json!({ "outcome": "approved", "rationale": "It suits the child.", "actions": actions })
}

#[tokio::test]
async fn an_action_of_a_decision_needs_only_its_description() {
    let (day, booking) = on_the_day().await;
    let chair = day.by(Role::PanelChair).any_version();
    let path = format!("{booking}/decision");
    for empty in [json!({}), json!({ "description": " " })] {
        let refused = chair.post(&path, approval(&json!([empty]))).await.expect(422);
        assert_eq!(refused.faults()[0].0, "/actions/0/description");
    }
    let words = ["Obtain a medical report", "Ring the school"];
    let body = approval(&json!(words.map(|it| json!({ "description": it }))));
    let outcomes = chair.get(&booking).ok().await["outcomes"].clone();
    let form = outcomes.as_array().unwrap().iter().find(|it| it["code"] == "approved").unwrap();
    assert!(jsonschema::is_valid(&form["schema"], &body));
    chair.post(&path, body).created().await;
    let tasks = chair.get("/tasks?code=other_action").items().await;
    assert_eq!(tasks.iter().map(|it| text(&it["title"])).collect::<Vec<_>>(), words);
}

#[tokio::test]
async fn refusals_say_what_is_wrong() {
    let (day, booking) = on_the_day().await;
    let clerk = day.by(Role::PanelAdministrator).any_version();
    let chair = day.by(Role::PanelChair).any_version();
    chair.post(&format!("{booking}/decision"), approval(&json!([]))).created().await;
    let reason = json!({ "reason": "Not needed." });
    let refused = clerk.post(&format!("{booking}/withdrawal"), reason).await.expect(409).json();
    assert!(text(&refused["detail"]).starts_with("The booking is decided."), "{refused}");

    let refused = day.get(Role::SocialWorker, "/audit-events").await.problem(403, "forbidden");
    let detail =
        "None of your roles has the permission audit.read, which lets you read the audit log.";
    assert_eq!(refused["detail"], detail);

    let sitting = clerk.sitting("2026-04-29").id().await;
    let other = clerk.booking(&case(&day, "CH-2").await, &sitting, "placement_move");
    let refused = other.request().await.expect(422).json();
    let message = text(&refused["errors"][0]["message"]);
    assert!(message.starts_with("The panel does not hear this type of request."), "{refused}");
}

#[test]
fn every_shared_refusal_has_a_sentence() {
    let vocabulary = Vocabulary::shared();
    let codes = vocabulary.lists()["errors"].codes.keys();
    let bare: Vec<_> = codes.filter(|it| vocabulary.label(it) == it.label()).collect();
    assert!(bare.is_empty(), "{bare:?}");
}
