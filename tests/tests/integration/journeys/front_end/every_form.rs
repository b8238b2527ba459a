//! In each rulebook, no request that is filled in from its form is refused for a field that the form lacks.

use permanence_api::auth::Role::{self, HeadOfService, PanelAdministrator, SocialWorker};
use serde_json::{Value, json};

use super::desk::items;
use crate::databases::TestDatabase;
use crate::support::{
    Answered, Callers as _, Day, TestApp, councils, filled_on, id, text, tutorial,
};

const BOOKED_ON: &str = "2026-03-02";
const DECIDED_ON: &str = "2026-04-30";

async fn on(database: &TestDatabase, council: &'static str, day: &str) -> Day {
    let rulebooks = if council == "anytown" { tutorial() } else { councils() };
    let app = TestApp::with(database.clone(), rulebooks, &format!("{day}T09:30:00Z"), &[]).await;
    Day { app, council }
}

/// The form with its required fields, with all its facts, and with each other answer to who decided and to each fact.
fn ways_to_fill(schema: &Value, today: &str) -> Vec<Value> {
    let least = filled_on(today, schema, false);
    let (fields, mut all) = (&schema["properties"], vec![least.clone()]);
    let mut most = least;
    if fields["facts"].is_object() {
        most["facts"] = filled_on(today, &fields["facts"], true);
        all.push(most.clone());
    }
    let answers = |field: &Value| match field["type"] == "boolean" && field["const"].is_null() {
        true => vec![json!(true)],
        false => items(&field["oneOf"]).skip(1).take(3).map(|it| it["const"].clone()).collect(),
    };
    for role in answers(&fields["decidedBy"]) {
        all.push(most.clone());
        all.last_mut().expect("it")["decidedBy"] = role;
    }
    for (name, field) in fields["facts"]["properties"].as_object().into_iter().flatten() {
        for answer in answers(field) {
            all.push(most.clone());
            all.last_mut().expect("it")["facts"][name] = answer;
        }
    }
    all
}

/// Whether the request was accepted. A refusal has to be about a field of the form.
fn is_accepted(what: &str, schema: &Value, within: &str, answer: &Answered) -> bool {
    if answer.status == 201 {
        return true;
    }
    assert_eq!(answer.status, 422, "{what}: {}", answer.text);
    for error in items(&answer.json()["errors"]) {
        let (pointer, message) = (text(&error["pointer"]), text(&error["message"]));
        let own = pointer.strip_prefix(within).unwrap_or(&pointer).replace('/', "/properties/");
        let named = message.split_once("Missing facts: ").map(|it| it.1.trim_end_matches('.'));
        let has = |fact: &str| {
            let name = fact.rsplit('(').next().unwrap_or(fact).trim_end_matches(')');
            schema["properties"]["facts"]["properties"][name].is_object()
        };
        let is_elsewhere =
            own == "/properties/requestType" && named.is_some_and(|it| !it.split("; ").any(has));
        assert!(schema.pointer(&own).is_some() && !is_elsewhere, "{what}: {error} with {schema}");
    }
    false
}

async fn child(day: &Day, count: &mut u32) -> String {
    *count += 1;
    let details = json!({ "dateOfBirth": "2017-05-04", "socialWorker": "test-social_worker", "team": "north" });
    day.by(SocialWorker).case(&format!("CH-{count}")).with(details).id().await
}

/// Books a child from the form, with the required papers. Returns the id of the booking.
async fn book(day: &Day, count: &mut u32, sitting: &str, kind: &str) -> String {
    let case = child(day, count).await;
    let path = format!("/cases/{case}/booking-form?requestType={kind}&sittingId={sitting}");
    let schema = day.get(SocialWorker, &path).ok().await["schema"].take();
    for body in ways_to_fill(&schema, BOOKED_ON) {
        let answer = day.post(SocialWorker, "/bookings", body).await;
        if is_accepted(kind, &schema, "", &answer) {
            let (booking, view) = (id(&answer.json()), answer.json());
            for entry in items(&view["checklist"]).filter(|it| it["required"] == true) {
                let paper = filled_on(BOOKED_ON, &entry["schema"], false);
                day.post(PanelAdministrator, &format!("/bookings/{booking}/papers"), paper)
                    .created()
                    .await;
            }
            return booking;
        }
    }
    panic!("{kind} cannot be booked with {schema}");
}

/// Decides a booking with each outcome in each way. The first of each is also corrected with what was recorded.
async fn decide(day: &Day, booking: &str, kind: &str) {
    let (clerk, path) = (day.by(PanelAdministrator).any_version(), format!("/bookings/{booking}"));
    let mut view = clerk.get(&path).ok().await;
    if items(&view["outcomes"]).any(|it| it["recommendationFirst"] == true) {
        let form = items(&view["forms"]).find(|it| it["operation"] == "recordRecommendation");
        let body = filled_on(DECIDED_ON, &form.expect("a form")["schema"], false);
        clerk.post(&format!("{path}/recommendation"), body).created().await;
        view = clerk.get(&path).ok().await;
    }
    for outcome in items(&view["outcomes"]) {
        let (schema, mut accepted) = (&outcome["schema"], 0);
        let what = format!("{kind}, {}", outcome["code"]);
        for body in ways_to_fill(schema, DECIDED_ON) {
            let answer = clerk.post(&format!("{path}/decision"), body).await;
            if !is_accepted(&what, schema, "", &answer) {
                continue;
            }
            accepted += 1;
            let mut made = id(&answer.json());
            if accepted == 1 {
                let recorded =
                    clerk.get(&format!("{path}/hearing")).ok().await["correction"]["recorded"]
                        .take();
                let body = json!({ "reason": "A typing error.", "decision": recorded });
                made =
                    id(&clerk.post(&format!("/decisions/{made}/correction"), body).created().await);
            }
            clerk
                .post(&format!("/decisions/{made}/withdrawal"), json!({ "reason": "A test." }))
                .ok()
                .await;
        }
        assert!(accepted > 0, "{what} cannot be decided with {schema}");
    }
}

/// Returns how many favourable outcomes were recorded.
async fn decide_urgently(day: &Day, count: &mut u32, role: Role, kind: &str) -> usize {
    let path =
        format!("/cases/{}/urgent-decision-form?requestType={kind}", child(day, count).await);
    let (form, mut granted) = (day.get(role, &path).ok().await, 0);
    for outcome in items(&form["outcomes"]) {
        let (schema, mut accepted) = (&outcome["schema"], 0);
        let what = format!("urgent {kind}, {}", outcome["code"]);
        for body in ways_to_fill(schema, DECIDED_ON) {
            let answer = day.post(role, "/urgent-decisions", body).await;
            accepted += usize::from(is_accepted(&what, schema, "", &answer));
        }
        assert!(accepted > 0, "{what} cannot be decided with {schema}");
        granted += usize::from(outcome["favourable"] == true);
    }
    granted
}

async fn every_form_of(council: &'static str) {
    let (database, mut count) = (TestDatabase::sqlite(), 0);
    let day = on(&database, council, BOOKED_ON).await;
    let mut booked = Vec::new();
    for panel in items(&day.get(SocialWorker, "").ok().await["panels"]) {
        for kind in items(&panel["requestTypes"]).map(text) {
            let held_on = format!("2026-04-{:02}", booked.len() + 7);
            let extra = json!({ "panel": panel["code"], "reason": "An extra one." });
            let sitting = day.by(PanelAdministrator).sitting(&held_on).with(extra).id().await;
            let booking = book(&day, &mut count, &sitting, &kind).await;
            booked.push((panel.clone(), sitting, booking, kind));
        }
    }
    drop(day);
    let (day, mut granted) = (on(&database, council, DECIDED_ON).await, 0);
    for (panel, sitting, booking, kind) in &booked {
        let member = |role: &Value| json!({ "role": role, "capacity": "member" });
        let worker = json!({ "role": "social_worker", "capacity": "presenter" });
        let present: Value = items(&panel["posts"]).map(member).chain([worker]).collect();
        day.by(PanelAdministrator).attend(sitting, &json!({ "present": present })).await;
        decide(&day, booking, kind).await;
        granted += decide_urgently(&day, &mut count, PanelAdministrator, kind).await;
    }
    assert!(granted > 0, "{council} cannot record an urgent yes");
    if council == "somerset" {
        day.by(PanelAdministrator)
            .give_post(HeadOfService, "deputy_director_children_and_families")
            .await;
    }
    decide_urgently(&day, &mut count, HeadOfService, &booked[0].3).await;
}

#[tokio::test]
async fn in_bradford() {
    every_form_of("bradford").await;
}

#[tokio::test]
async fn in_derby() {
    every_form_of("derby").await;
}

#[tokio::test]
async fn in_dudley() {
    every_form_of("dudley").await;
}

#[tokio::test]
async fn in_east_riding() {
    every_form_of("east-riding").await;
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn in_somerset() {
    every_form_of("somerset").await;
}

#[tokio::test]
async fn in_the_tutorial() {
    every_form_of("anytown").await;
}
