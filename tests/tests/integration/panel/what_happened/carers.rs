//! A booking about carers names them, and its decision keeps them.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{MATCH, NEXT, Office, ROBIN, omits, outcome_with, says};
use crate::journeys::panel::codes;
use crate::on_both_databases;
use crate::support::id;

const REVIEW: &str = "connected_person_placement_review";

fn lacks_carers(view: &Value) -> bool {
    codes(&view["findings"]).contains(&"carers_not_named")
}

#[tokio::test]
async fn a_fostering_match_is_about_the_present_carers_by_default() {
    for council in ["derby", "bradford", "dudley", "somerset"] {
        let office = Office::open(council).await;
        let wren = office.booked("Wren", MATCH, json!({})).await;

        let view = office.read(&wren.path).await;
        assert_eq!(view["booking"]["carers"], json!([ROBIN]), "{council}");
        assert!(!lacks_carers(&view), "{view}");
        assert_eq!(office.read("/bookings").await["items"][0]["carers"], json!([ROBIN]));
        assert_eq!(office.agenda().await[0]["carers"], json!([ROBIN]));
        says(&office.agenda_page().await, "Carer: Robin Heath");
    }
}

#[tokio::test]
async fn any_other_booking_has_only_the_carers_that_it_names() {
    let office = Office::open("bradford").await;
    let carer = json!({ "reference": "C77", "name": NEXT[0], "kind": "carer" });
    office.clerk().post("/people", carer).created().await;
    let carer = json!({ "name": NEXT[1], "kind": "carer", "externalRefs": [{ "system": "lcs", "id": "C78" }] });
    office.clerk().post("/people", carer).created().await;
    let bookings = [
        (MATCH, json!({ "carers": ["C77", "C78"] }), json!(NEXT), false),
        (MATCH, json!({ "about": "next_carers" }), json!([]), true),
        (MATCH, json!({ "carers": [] }), json!([]), true),
        (MATCH, json!({ "about": "next_carers", "carers": NEXT }), json!(NEXT), false),
        (MATCH, json!({ "carers": ["C77", NEXT[1]] }), json!(NEXT), false),
        (REVIEW, json!({}), json!([]), false),
        (REVIEW, json!({ "about": "present_carers" }), json!([ROBIN]), false),
        ("obstacle_resolution", json!({}), json!([]), false),
    ];
    for (number, (request, more, carers, is_flagged)) in bookings.into_iter().enumerate() {
        let case = office.child(&format!("Wren{number}")).await;
        let view = office.booking(&case, request, more.clone()).created().await;
        assert_eq!(view["booking"]["carers"], carers, "{request} {more}");
        assert_eq!(lacks_carers(&view), is_flagged, "{request} {more}");
    }

    let case = office.child("Ash").await;
    let seven: Vec<String> = (1..=7).map(|it| format!("Carer {it}")).collect();
    for (request, carers) in [("obstacle_resolution", json!(NEXT)), (MATCH, json!(seven))] {
        let refused = office.booking(&case, request, json!({ "carers": carers })).await;
        assert_eq!(refused.expect(422).faults()[0].0, "/carers");
    }
    let unknown = office.booking(&case, MATCH, json!({ "carers": ["C90"] })).await;
    assert_eq!(unknown.expect(422).faults()[0].0, "/carers/0");
}

#[tokio::test]
async fn a_request_that_is_filed_for_its_carers_asks_who_they_are() {
    let office = Office::open("somerset").await;
    for (name, more, is_flagged) in
        [("Wren", json!({}), true), ("Ash", json!({ "about": "present_carers" }), false)]
    {
        let case = office.child(name).await;
        let view =
            office.booking(&case, "connected_person_temporary_approval", more).created().await;
        assert_eq!(lacks_carers(&view), is_flagged, "{name}");
    }
}

#[tokio::test]
async fn the_forms_show_the_carers_for_confirmation() {
    let office = Office::open("bradford").await;
    let case = office.child("Wren").await;
    let form = async |request: &str| {
        let query = format!("requestType={request}&sittingId={}", office.sitting);
        office.worker().get(&format!("/cases/{case}/booking-form?{query}")).ok().await
    };
    for (request, by_default) in [(MATCH, true), (REVIEW, false)] {
        let form = form(request).await;
        assert_eq!(form["presentCarers"], json!([ROBIN]));
        assert_eq!(form["carersByDefault"], by_default);
        let field = &form["schema"]["properties"]["carers"];
        assert!(field.is_object() && field["default"].is_null(), "{form}");
    }
    assert_eq!(form("obstacle_resolution").await["schema"]["properties"]["carers"], Value::Null);

    let wren = office.book(&case, MATCH, json!({ "about": "next_carers", "carers": NEXT })).await;
    office.sit().await;
    let view = office.chair().get(&wren.path).ok().await;
    let outcomes = view["outcomes"].as_array().expect("outcomes");
    let approval = outcomes.iter().find(|it| it["code"] == "approved").expect("an approval");
    assert_eq!(approval["schema"]["properties"]["carers"]["default"], json!(NEXT));
}

on_both_databases!(
    async fn the_carers_of_a_booking_are_corrected_until_it_is_decided(database: &TestDatabase) {
        let office = Office::with(database, "anytown", "permanence_panel").await;
        let wren = office.booked("Wren", MATCH, json!({ "about": "next_carers" })).await;
        let tracked = office.booked("Ash", "permanence_plan_tracking", json!({})).await;
        let (path, body) = (format!("{}/carers", wren.path), json!({ "carers": NEXT }));
        let worker = office.app.user("anytown", "worker", Role::SocialWorker, &["north"]);
        let version = worker.version(&wren.path).await;

        worker.put(&path, &body).await.expect(428);
        let stranger = office.app.user("anytown", "stranger", Role::SocialWorker, &["south"]);
        stranger.put(&path, &body).if_match(&version).await.expect(404);
        let refused = office.worker().put(&format!("{}/carers", tracked.path), &body).await;
        assert_eq!(refused.expect(422).faults()[0].0, "/carers");

        let view = worker.put(&path, &body).if_match(&version).ok().await;
        assert_eq!(view["booking"]["carers"], json!(NEXT));
        assert!(!lacks_carers(&view), "{view}");
        worker.put(&path, &body).if_match(&version).await.problem(412, "version_conflict");
        says(&office.agenda_page().await, "Carers: Kit Fenwick and Sam Fenwick");

        assert!(lacks_carers(&office.worker().put(&path, json!({ "carers": [] })).ok().await));
        omits(&office.agenda_page().await, "Fenwick");
        office.worker().put(&path, json!({ "carers": [NEXT[0]] })).ok().await;
        office.sit().await;
        assert_eq!(office.decide(&wren, "agreed", json!({})).await["carers"], json!([NEXT[0]]));
        office.worker().put(&path, &body).await.expect(409);
        office.verify().await;
    }
);

#[tokio::test]
async fn a_case_system_names_the_carers_and_a_postponed_request_keeps_them() {
    let office = Office::open("anytown").await;
    let (case, april) = (office.child("Wren").await, office.call_sitting("04-29").await);
    let body = json!({
        "caseId": case, "sittingId": office.sitting, "requestType": MATCH, "requestedBy": "social_worker",
        "about": "next_carers", "carers": NEXT,
    });
    let system = office.app.client("anytown", Role::IntegrationClient);
    let first = system.put("/external/lcs/bookings/1", &body).success().await;
    assert_eq!(first["booking"]["carers"], json!(NEXT));
    let repeated = system.put("/external/lcs/bookings/1", &body).ok().await;
    assert_eq!(repeated["etag"], first["etag"]);

    office.sit().await;
    let decision = format!("/bookings/{}/decision", id(&first));
    office.chair().post(&decision, outcome_with("deferred", json!({}))).created().await;
    let again = json!({ "sittingId": april, "continuesId": first["id"] });
    let again = office.booking(&case, MATCH, again).created().await;
    assert_eq!(again["booking"]["carers"], json!(NEXT));
}

#[tokio::test]
async fn a_decision_for_siblings_keeps_the_carers_of_each() {
    let office = Office::open("anytown").await;
    let next = json!({ "about": "next_carers", "carers": NEXT });
    let wren = office.booked("Wren", MATCH, next).await;
    let with = |same: bool| json!({ "withBookingId": wren.id, "sameCarers": same });
    let ash = office.booked("Ash", MATCH, with(true)).await;
    let lark = office.booked("Lark", MATCH, with(false)).await;

    office.sit().await;
    office.decide(&wren, "agreed", json!({ "forSiblings": true })).await;
    for (child, carers) in [(&wren, json!(NEXT)), (&ash, json!(NEXT)), (&lark, json!([ROBIN]))] {
        assert_eq!(office.read(&child.path).await["booking"]["carers"], carers);
        let decisions = office.read(&format!("/decisions?caseId={}", child.case)).await;
        assert_eq!(decisions["items"][0]["carers"], carers);
    }
    let letter = office.letter(&office.task(&lark.case, "letter_to_carers").await).await;
    says(&letter, "Dear Robin Heath");
    omits(&letter, "Fenwick");
    omits(&letter, "Wren");
}
