//! Who can record, correct and withdraw a recommendation, and when.

use serde_json::{Value, json};

use super::recommendations::{fostering, sit};
use super::{MATCH, Office, says};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{id, text};

#[tokio::test]
async fn every_list_offers_a_recommendation_only_with_a_quorum() {
    let office = fostering(&TestDatabase::sqlite()).await;
    let wren = office.booked("Wren", "connected_person_placement_review", json!({})).await;
    let offers = async || {
        let (one, agenda) = (office.read(&wren.path).await, office.agenda().await);
        let listed = office.clerk().all("/bookings").await;
        let is_offered = |it: &Value| it["operations"].to_string().contains("recordRecommendation");
        [&one["booking"], &listed[0], &agenda[0]].map(is_offered)
    };
    office.sit().await;
    let alone =
        json!({ "present": [{ "role": "chair", "capacity": "member", "personRef": "chair" }] });
    office.clerk().attend(&office.sitting, &alone).await;
    assert_eq!(offers().await, [false; 3]);
    says(&office.read(&wren.path).await["notOffered"].to_string(), "not quorate");
    sit(&office).await;
    assert_eq!(offers().await, [true; 3]);
}

on_both_databases!(
    async fn a_recommendation_is_a_record_of_its_own_until_it_is_withdrawn(
        database: &TestDatabase,
    ) {
        let office = Office::with(database, "dudley", "fostering_panel").await;
        let wren = office.booked("Wren", MATCH, json!({})).await;
        office.sit().await;
        let (clerk, path) = (office.clerk(), format!("{}/recommendation", wren.path));
        let mut advice = json!({ "outcome": "ratified", "rationale": "A good mtach." });
        let wrong = clerk.post(&path, &advice).await;
        assert_eq!(wrong.faults(), [("/onBehalfOf".to_owned(), "required".to_owned())]);
        advice["onBehalfOf"] = json!("Rowan Ashdown");
        let first = clerk.post(&path, &advice).created().await;
        assert_eq!([&first["kind"], &first["onBehalfOf"]], ["recommendation", "Rowan Ashdown"]);
        clerk.post(&path, &advice).await.problem(409, "conflict");
        let booking = office.read(&wren.path).await["booking"].take();
        assert_eq!((&booking["status"], &booking["decisionId"]), (&json!("listed"), &Value::Null));
        let note = office.decision(&first).await["caseNote"].take();
        assert_eq!(note["effect"], "recommended");
        says(&text(&note["text"]), "This is not a decision.");

        let with_chair = json!({ "outcome": "ratified", "rationale": "A good match.", "chairDecision": "ratified" });
        let body = json!({ "reason": "A typing error.", "decision": with_chair });
        let wrong = clerk.post(&format!("/decisions/{}/correction", id(&first)), body).await;
        assert_eq!(wrong.faults()[0].0, "/decision/chairDecision");
        let advised = office.correct(&wren, |it| it["rationale"] = json!("A good match.")).await;
        assert_eq!([&advised["kind"], &advised["corrects"]], ["recommendation", &id(&first)]);
        let hearing = office.read(&format!("{}/hearing", wren.path)).await;
        assert_eq!(hearing["recommendationId"], advised["id"]);

        office.on("03-27");
        let agreed = json!({ "outcome": "ratified", "rationale": "As the panel recommends." });
        let made = office.head().post(&format!("{}/decision", wren.path), agreed).created().await;
        assert_eq!(made["recommendationId"], advised["id"]);
        let listed = async |query: &str| clerk.all(query).await.iter().map(id).collect::<Vec<_>>();
        assert_eq!(listed("/decisions").await, [id(&made)]);
        assert_eq!(listed("/decisions?kind=recommendation").await, [id(&advised)]);

        let withdraw = |one: &Value| {
            let path = format!("/decisions/{}/withdrawal", id(one));
            office.head().post(&path, json!({ "reason": "It was on the wrong case." }))
        };
        withdraw(&advised).await.problem(409, "conflict");
        withdraw(&made).ok().await;
        withdraw(&advised).ok().await;
        let note = office.decision(&advised).await["caseNote"].take();
        assert_eq!(note["effect"], "withdrawn");
        says(&text(&note["title"]), "Withdrawn recommendation: ");
        clerk.post(&path, &advice).created().await;
    }
);
