//! A front end that knows no council: it learns types of request, posts, outcomes, forms and labels from the API.

mod booking_form;
mod deciders;
mod desk;
mod etags;
mod every_form;
mod hidden;
mod known_values;
mod labels;
mod offers;
mod pressing;
mod report_offers;
mod whole_panel;

use permanence_api::auth::Role;
use permanence_core::Capability;
use serde_json::{Value, json};

use self::desk::filled;
use self::desk::{Desk, items};
use self::labels::Labels;
use crate::databases::TestDatabase;
use crate::journeys::panel::import_child;
use crate::policy::worked_cases::cases;
use crate::support::{Callers, councils, text};

fn council_codes() -> Vec<&'static str> {
    councils().iter().map(|council| &*council.code().to_string().leak()).collect()
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn every_type_of_request_is_decided_with_every_outcome() {
    let (mut types, mut asked_for_recommendation) = (0, false);
    for council in council_codes() {
        let database = TestDatabase::sqlite();
        let desk = Desk::before(&database, council).await;
        let (mut sittings, mut booked) = (Vec::new(), Vec::new());
        for (panel, request_type) in desk.types_of_request().await {
            let sitting = desk.sitting(&panel, sittings.len()).await;
            let mut booking = desk.book(&sitting, &request_type).await;
            let outcomes = desk.outcomes(&booking).await;
            let codes: Vec<String> = outcomes.iter().map(|it| text(&it["code"])).collect();
            assert!(!codes.is_empty(), "{council}: {request_type} has no outcome");
            let question = json!({ "facts": { "requestType": request_type } });
            let answer = desk.post(Role::PanelChair, "/evaluations/decision", &question).await;
            let told: Vec<String> =
                items(&answer["outcomes"]).map(|it| text(&it["code"])).collect();
            assert_eq!(told, codes, "{council}: {request_type}");
            assert_eq!(items(&answer["results"]["outcomes"]).count(), codes.len(), "{answer}");
            for (place, code) in codes.into_iter().enumerate() {
                if place > 0 {
                    booking = desk.book(&sitting, &request_type).await;
                }
                booked.push((booking.clone(), code));
            }
            sittings.push((panel, sitting));
            types += 1;
        }
        let desk = desk.after(&database).await;
        for (panel, sitting) in &sittings {
            desk.attend(panel, sitting).await;
        }
        for (booking, code) in booked {
            let outcomes = desk.outcomes(&booking).await;
            let outcome = outcomes.iter().find(|it| it["code"] == code).expect("the outcome");
            asked_for_recommendation |= outcome["recommendationFirst"] == true;
            let made = desk.decide(&booking, outcome, &filled(&outcome["schema"], false)).await;
            assert_eq!(made["outcome"], code);
            assert!(items(&made["findings"]).all(|it| it["code"] != "outcome_not_allowed"));
        }
        assert_eq!(Labels::read(&desk).await.lacking(&desk.seen()), [""; 0], "{council}");
    }
    assert!(types >= 32 && asked_for_recommendation, "{types} types of request");
}

#[tokio::test]
async fn every_form_is_filled_from_its_schema_and_every_code_has_a_label() {
    for (council, code) in councils().iter().zip(council_codes()) {
        let database = TestDatabase::sqlite();
        let desk = Desk::before(&database, code).await;
        let (panel, request_type) = desk.types_of_request().await.remove(0);
        let sitting = desk.sitting(&panel, 0).await;
        let booking = desk.book(&sitting, &request_type).await;
        let desk = desk.after(&database).await;
        desk.attend(&panel, &sitting).await;
        let outcome = desk.outcomes(&booking).await.remove(0);
        let made = desk.decide(&booking, &outcome, &filled(&outcome["schema"], true)).await;
        let case = format!("/cases/{}", text(&made["caseId"]));
        for form in desk.all("/forms").await {
            let form =
                desk.get(Role::SocialWorker, &format!("/forms/{}", text(&form["code"]))).await;
            let body = json!({ "form": form["code"], "content": filled(&form["schema"], true) });
            let about = if form["about"] == "case" { case.as_str() } else { "" };
            desk.post(Role::PanelAdministrator, &format!("{about}/form-submissions"), &body).await;
        }
        for path in
            [format!("{case}/overview"), "/tasks".to_owned(), "/overdue-children".to_owned()]
        {
            desk.get(Role::HeadOfService, &path).await;
        }
        // The worked cases reach the rules that one child does not.
        let mut seen = desk.seen();
        for case in cases(council) {
            let asked = council.read(&case.request(), case.as_of).expect("the council's facts");
            let drift = council.evaluate(Capability::Exceptions, asked.clone()).await;
            seen.extend(drift.ok().map(|answer| json!(answer)));
            seen.push(json!(
                council.evaluate_clause(&case.clause, asked).await.expect("an answer")
            ));
        }
        assert_eq!(Labels::read(&desk).await.lacking(&seen), [""; 0], "{code}");
    }
}

#[tokio::test]
async fn a_refusal_points_at_each_member_that_the_form_requires() {
    let database = TestDatabase::sqlite();
    let desk = Desk::before(&database, "somerset").await;
    let types = desk.types_of_request().await;
    let (panel, kind) = types.iter().find(|it| it.1 == "permanent_fostering_match").expect("it");
    let sitting = desk.sitting(panel, 0).await;
    let booking = desk.book(&sitting, kind).await;
    let desk = desk.after(&database).await;
    desk.attend(panel, &sitting).await;
    for outcome in desk.outcomes(&booking).await {
        let schema = &outcome["schema"];
        let members = items(&schema["required"]).map(|name| format!("/{}", text(name)));
        let facts = items(&schema["properties"]["facts"]["required"]);
        let mut wanted: Vec<String> = members
            .filter(|it| !["/outcome", "/rationale", "/facts"].contains(&it.as_str()))
            .chain(facts.map(|name| format!("/facts/{}", text(name))))
            .collect();
        let body = json!({ "outcome": outcome["code"], "rationale": "It is in the papers." });
        let path = format!("{booking}/decision");
        let refused = desk.day.change(Role::PanelChair, &booking, &path, &body).await.expect(422);
        let mut pointers: Vec<String> = refused.faults().into_iter().map(|it| it.0).collect();
        wanted.sort();
        pointers.sort();
        assert!(!wanted.is_empty(), "{schema}");
        assert_eq!(pointers, wanted, "{}", refused.text);
    }
}

#[tokio::test]
async fn the_facts_say_who_reads_them_and_where_they_are_recorded() {
    for council in council_codes() {
        let database = TestDatabase::sqlite();
        let desk = Desk::before(&database, council).await;
        let facts = desk.all("/facts").await;
        let order = facts.iter().find(|it| it["name"] == "placementOrderOn").expect("the fact");
        assert_eq!(order["label"], "Placement order on");
        assert!(items(&order["recordedIn"]).any(|it| it == "care_event"), "{order}");
        assert!(items(&order["clauses"]).count() > 0, "{order}");
        assert!(facts.iter().all(|it| jsonschema::meta::is_valid(&it["schema"])));
        assert!(desk.all("/facts?capability=decision").await.len() < facts.len());
    }
}

#[tokio::test]
async fn a_drift_row_says_whom_to_ask_and_what_to_book() {
    let database = TestDatabase::sqlite();
    let desk = Desk::before(&database, "bradford").await;
    let case = import_child(&desk.day).await;
    let worker =
        json!({ "name": "Rowan Invented", "kind": "staff", "reference": "test-social_worker" });
    desk.post(Role::PanelAdministrator, "/people", &worker).await;
    desk.post(Role::HeadOfService, "/cases", &json!({ "reference": "CH-OTHER", "team": "south" }))
        .await;
    let rows = desk.all("/exceptions?clause=BRA-EXCEPTION-01").await;
    assert_eq!(rows[0]["socialWorkerName"], "Rowan Invented");
    assert_eq!(rows[0]["requestTypes"], json!(["exception_report"]));
    let weekly = desk.get(Role::TeamManager, "/overdue-children?list=missing_data").await;
    assert_eq!(weekly["items"][0]["socialWorkerName"], "Rowan Invented");
    for (role, count) in [(Role::SocialWorker, 1), (Role::TeamManager, 1), (Role::HeadOfService, 2)]
    {
        let summary: Value = desk.get(role, "/exceptions/summary").await;
        assert_eq!((&summary["cases"], &summary["rounded"]), (&json!(count), &json!(false)));
    }

    let (panel, _) = desk.types_of_request().await.remove(0);
    let sitting = desk.sitting(&panel, 0).await;
    let body =
        json!({ "caseId": case, "sittingId": sitting, "requestType": rows[0]["requestTypes"][0] });
    let refused = desk.day.post(Role::IntegrationClient, "/bookings", &body).await;
    assert_eq!(refused.faults(), [("/requestedBy".to_owned(), "missing_member".to_owned())]);
    let made = desk.post(Role::TeamManager, "/bookings", &body).await;
    assert_eq!(made["booking"]["requestedBy"], "team_manager");
}
