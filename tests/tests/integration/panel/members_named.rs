//! Errors name the invalid member of the request, and each response contains what a client needs for the next step.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{MATCH_PAPERS, attend, book, booking, case, submit};
use crate::databases::TestDatabase;
use crate::journeys::panel::follow_ups;
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, id};

fn named(answer: &Answered, pointer: &str, code: &str) {
    assert_eq!(answer.status, 422, "{}", answer.text);
    let (pointer, code) = (pointer.to_owned(), code.to_owned());
    assert!(answer.faults().contains(&(pointer, code)), "{}", answer.text);
}

on_both_databases!(
    async fn an_end_time_before_the_start_time_is_reported(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let mut body = json!({ "heldOn": "2026-03-26", "startTime": "16:00", "endTime": "10:00", "reason": "Urgent." });
        let wrong = day.post(Role::PanelAdministrator, "/sittings", &body).await;
        named(&wrong, "/endTime", "out_of_order");
        body["endTime"] = "17:00".into();
        let made = day.post(Role::PanelAdministrator, "/sittings", &body).created().await;
        let sitting = id(&made["made"][0]);
        let path = format!("/sittings/{sitting}");
        let body = json!({ "startTime": "18:00" });
        let request = day.patch(Role::PanelAdministrator, &path, body);
        let wrong = request.if_match("*").await;
        named(&wrong, "/endTime", "out_of_order");
        let case = case(&day, "CH-1").await;
        let mut item = booking(&case, &sitting, "permanent_fostering_match");
        item["slotStartTime"] = "11:00".into();
        item["slotEndTime"] = "10:30".into();
        let wrong = day.post(Role::SocialWorker, "/bookings", &item).await;
        named(&wrong, "/slotEndTime", "out_of_order");
    }

    async fn a_decision_is_made_by_a_known_role_or_the_panel(database: &TestDatabase) {
        let (before, sitting, item) = listed(database).await;
        drop(before);
        let day = Day::at(database, "derby", "2026-03-25T16:00:00Z").await;
        let there = json!({ "present": [{ "role": "head_of_service_specialist_services", "capacity": "member" }] });
        attend(&day, &sitting, &there).await;
        let (path, decide) = (format!("/bookings/{item}"), format!("/bookings/{item}/decision"));
        let mut body = json!({ "outcome": "approved", "rationale": "The carers meet the child's needs.", "decidedBy": "caretaker" });
        let wrong = day.change(Role::PanelChair, &path, &decide, &body).await;
        named(&wrong, "/decidedBy", "unknown_code");
        body["decidedBy"] = "panel".into();
        let made = day.change(Role::PanelChair, &path, &decide, &body).await.expect(201).json();
        // The list of actions includes the `etag` that is needed to complete them.
        let action = follow_ups(&made, "action")[0].clone();
        let first = format!(
            "/tasks?kind=action&limit=1&decisionId={}",
            action["decisionId"].as_str().expect("an id")
        );
        let listed = day.get(Role::PanelAdministrator, &first).ok().await;
        assert_eq!(listed["items"][0]["etag"], action["etag"]);
        let path = format!("/follow-ups/{}/completion", id(&action));
        let body = json!({});
        let request = day.post(Role::SocialWorker, &path, body);
        let done = request.if_match(action["etag"].as_str().expect("a version")).await.expect(200);
        assert_eq!(done.json()["etag"], "\"v2\"");
    }

    async fn a_refused_urgent_decision_names_the_invalid_member(database: &TestDatabase) {
        let day = Day::at(database, "somerset", "2026-03-02T09:30:00Z").await;
        let case = case(&day, "CH-1").await;
        let body = json!({
            "caseId": case, "requestType": "placement_move", "decidedBy": "head_of_service", "outcome": "approved",
            "rationale": "The child needs a bed tonight."
        });
        let wrong = day.post(Role::HeadOfService, "/urgent-decisions", &body).await;
        named(&wrong, "/decidedBy", "decision_maker_not_authorised");
        named(&wrong, "/outcome", "outcome_not_allowed");
    }

    async fn a_refusal_names_the_missing_fact(database: &TestDatabase) {
        let day = Day::at(database, "somerset", "2026-03-02T09:30:00Z").await;
        let case = case(&day, "CH-1").await;
        let body = json!({
            "caseId": case, "requestType": "permanent_fostering_match", "decidedBy": "head_of_service",
            "outcome": "ratified", "rationale": "A good match."
        });
        let wrong = day
            .post(Role::HeadOfService, "/urgent-decisions", &body)
            .await
            .problem(422, "rule_refused");
        let errors = wrong["errors"].as_array().expect("errors");
        let unknown = errors
            .iter()
            .find(|error| error["code"] == "carers_not_approved_long_term")
            .expect("a refusal");
        let message = unknown["message"].as_str().unwrap_or_default();
        let missing = message.split_once("Missing facts: ").expect("missing facts").1;
        let label = missing.strip_suffix(" (carersApprovedLongTerm).").expect("the fact's name");
        assert!(label.to_lowercase().contains("carers") && label.contains(' '), "{message}");
    }

    async fn either_of_two_alternative_papers_completes_the_checklist_entry(
        database: &TestDatabase,
    ) {
        let day = Day::at(database, "dudley", "2026-03-02T09:30:00Z").await;
        let case = case(&day, "CH-1").await;
        let period =
            json!({ "panel": "early_permanence_panel", "from": "2026-03-16", "to": "2026-03-31" });
        let made = day.post(Role::PanelAdministrator, "/sittings", &period).created().await;
        let item = id(&book(
            &day,
            &booking(&case, &id(&made["made"][0]), "early_permanence_consideration"),
        )
        .await);
        let papers = format!("/bookings/{item}/papers");
        let view = day
            .post(Role::SocialWorker, &papers, json!({ "document": "placement_referral_form" }))
            .await;
        let view = view.expect(201).json();
        let either = "legal_gateway_referral|placement_referral_form";
        let entries: Vec<(&Value, &Value)> = view["checklist"]
            .as_array()
            .expect("a checklist")
            .iter()
            .map(|entry| (&entry["document"], &entry["status"]))
            .collect();
        assert!(entries.contains(&(&json!(either), &json!("received"))), "{view}");
        assert!(
            !entries.iter().any(|(document, _)| **document == "placement_referral_form"),
            "{view}"
        );
        assert_eq!(view["papersComplete"], true);
    }
);

/// Books a match into Derby's sitting of 25 March. Returns the server, the sitting and the item.
async fn listed(database: &crate::databases::TestDatabase) -> (Day, String, String) {
    let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
    let sittings = day.make_sittings("2026-03-01", "2026-03-31").await;
    let case = case(&day, "CH-1").await;
    let sitting = sittings[0].1.clone();
    let item = id(&book(&day, &booking(&case, &sitting, "permanent_fostering_match")).await);
    submit(&day, &item, &MATCH_PAPERS).await;
    (day, sitting, item)
}

#[tokio::test]
async fn a_time_can_have_seconds_if_they_are_zero() {
    let day = Day::at(&TestDatabase::sqlite(), "somerset", "2026-03-02T09:30:00Z").await;
    let schedule = async |time: &str| {
        let body = json!({ "heldOn": "2026-03-05", "startTime": time });
        day.post(Role::PanelAdministrator, "/sittings", &body).await
    };
    assert_eq!(schedule("10:00:30").await.expect(422).json()["errors"][0]["pointer"], "/startTime");
    assert_eq!(schedule("10:00:00").await.expect(201).json()["made"][0]["startTime"], "10:00");
}

#[tokio::test]
async fn a_fact_that_comes_with_a_decision_ends_the_warning_that_asked_for_it() {
    let day = Day::at(&TestDatabase::sqlite(), "somerset", "2026-03-05T15:00:00Z").await;
    let clerk = day.by(Role::PanelAdministrator).any_version();
    let (case, sitting) = (case(&day, "CH-1").await, clerk.sitting("2026-03-05").id().await);
    let booking = clerk.booking(&case, &sitting, "permanent_fostering_match").id().await;
    let (path, warning) = (format!("/bookings/{booking}"), "carers_approval_not_confirmed");
    assert!(clerk.get(&path).ok().await["findings"].to_string().contains(warning));
    let form = clerk.get(&format!("/sittings/{sitting}")).ok().await["forms"].to_string();
    assert!(form.contains(r#""required":["present","chair"]"#), "the policy plans no chair");
    let present = [json!({ "role": "iro_manager", "capacity": "member" })];
    clerk.attend(&sitting, &json!({ "present": present, "chair": "iro_manager" })).await;
    let decision = json!({
        "outcome": "ratified", "rationale": "A good match.", "timescale": "Six weeks", "onBehalfOf": "Robin Example",
        "facts": { "carersApprovedLongTerm": true }
    });
    let decided = clerk.post(&format!("{path}/decision"), decision).created().await;
    let kept = decided["findings"].to_string();
    assert!(kept.contains("paperwork_incomplete") && !kept.contains(warning), "{kept}");
}

#[tokio::test]
async fn a_hearing_names_the_outcomes_that_are_not_the_chairs() {
    let day = Day::at(&TestDatabase::sqlite(), "east-riding", "2026-03-04T15:00:00Z").await;
    let clerk = day.by(Role::PanelAdministrator);
    let (case, sitting) = (case(&day, "CH-1").await, clerk.sitting("2026-03-04").id().await);
    let booking = clerk.booking(&case, &sitting, "special_guardianship_application").id().await;
    let hearing = clerk.get(&format!("/bookings/{booking}/hearing")).ok().await;
    let of_head = hearing["decidedByOthers"].as_array().expect("outcomes");
    assert!(of_head.contains(&json!("supported")), "{of_head:?}");
    assert!(!of_head.contains(&json!("recommend_support")), "{of_head:?}");
}

#[tokio::test]
async fn another_paper_raises_no_warning_but_a_misspelt_type_does() {
    let day = Day::at(&TestDatabase::sqlite(), "somerset", "2026-03-02T09:30:00Z").await;
    let (case, clerk) = (case(&day, "CH-1").await, day.by(Role::PanelAdministrator));
    let sitting = clerk.sitting("2026-04-02").id().await;
    let booking = clerk.booking(&case, &sitting, "permanent_fostering_match").id().await;
    for (document, warns) in [("other", false), ("care_plann", true)] {
        submit(&day, &booking, &[document]).await;
        let findings = clerk.get(&format!("/bookings/{booking}")).ok().await["findings"].take();
        assert_eq!(findings.to_string().contains("unknown_document"), warns, "{document}");
    }
}
