//! Through the states of a panel: an offered operation works, and one under `notOffered` is refused.

use std::collections::HashMap;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::desk::filled;
use super::desk::{TODAY, items};
use super::pressing::{Office, Presser, REVIEWERS, USERS};
use crate::databases::TestDatabase;
use crate::support::{Callers as _, Client, Day, id, text};

pub(super) const BEFORE: &str = "2026-03-02T09:30:00Z";
const MATCH: &str = "permanent_fostering_match";

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn offers_are_right_with_a_quorum_letters_and_minutes() {
    let users: Vec<&str> = USERS.iter().chain(&REVIEWERS).map(|it| it.0).collect();
    let seen = walk("derby", &users).await.seen;
    for name in [
        "recordDecision",
        "correctDecision",
        "overridePaperworkRemoval",
        "approveSittingMinutes",
        "distributeMinutes",
        "completeTask of distribution",
        "completeTask of letter",
        "reinstateSitting",
        "recordUrgentDecision",
        "closeCase",
    ] {
        assert!([true, false].iter().all(|it| seen.contains(&(name.to_owned(), *it))), "{name}");
    }
}

#[tokio::test]
async fn offers_are_right_where_another_post_decides() {
    let seen = walk("dudley", &["chair", "head"]).await.seen;
    assert!(
        [true, false].iter().all(|it| seen.contains(&("recordRecommendation".to_owned(), *it)))
    );
}

#[tokio::test]
async fn a_permission_that_does_not_cover_the_child_offers_nothing() {
    let office = Office::open(TestDatabase::sqlite(), "derby", BEFORE).await;
    let (clerk, head) = (office.user("clerk"), office.user("head"));
    let path = format!("/cases/{}", child(&clerk, "CH-1").await);
    let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
    let episode = json!({ "kind": "episode", "startedOn": "2025-01-10", "details": details });
    clerk.post(&format!("{path}/care-events"), episode).created().await;
    let roles = [Role::IndependentReviewingOfficer, Role::TeamManager];
    for (team, status) in [("north", 200), ("south", 404)] {
        let user = office
            .app
            .client_with("derby", &office.app.mint("both", &["derby"], &roles, &[team], 3600));
        let offers = items(&user.get(&path).ok().await["operations"]).any(|it| it == "updateCase");
        assert_eq!(offers, status == 200);
        let events = user.all(&format!("{path}/care-events")).await;
        assert_eq!(events[0]["operations"] == json!(["updateCareEvent"]), offers);
        user.edit(&path, json!({ "givenName": "Kit" })).await.expect(status);
    }

    let people =
        json!({ "people": [{ "role": "supervising_social_worker", "person": "supervisor" }] });
    clerk.person("supervisor", "Sam Invented").create().await;
    clerk.patch(&path, people).ok().await;
    let supervisor = office.app.user("derby", "supervisor", Role::SocialWorker, &[]).any_version();
    assert!(items(&supervisor.get(&path).ok().await["operations"]).all(|it| it != "closeCase"));
    let reason = json!({ "reason": "The child is missing tonight." });
    supervisor.put(&format!("{path}/closure"), &reason).await.expect(422);

    head.put(
        &format!("{path}/restriction"),
        json!({ "restricted": true, "reason": "A relative works here." }),
    )
    .ok()
    .await;
    clerk
        .post("/emergency-access", json!({ "reference": "CH-1", "reason": reason["reason"] }))
        .success()
        .await;
    assert_eq!(clerk.get(&path).ok().await["operations"], json!([]));
    clerk.patch(&path, json!({ "givenName": "Wren" })).await.expect(404);
}

#[tokio::test]
async fn a_person_who_has_signed_a_report_is_not_offered_a_second_signature() {
    let day = Day {
        app: Office::open(TestDatabase::sqlite(), "bradford", BEFORE).await.app,
        council: "bradford",
    };
    let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
    let child = json!({
        "id": "1", "reference": "CH-1", "dateOfBirth": "2017-05-04", "socialWorker": "test-social_worker", "team": "north",
        "careEvents": [{ "id": "e", "kind": "episode", "startedOn": "2025-01-10", "details": details }],
    });
    let sync = json!({ "cases": [child], "completeKinds": ["review"] });
    day.post(Role::IntegrationClient, "/external/lcs/cases", sync).ok().await;
    let worker = day.by(Role::SocialWorker);
    let mut late = worker.all("/exceptions").await;
    late.retain(|it| it["operations"] == json!(["createExceptionReport"]));
    let case = text(&late[0]["caseId"]);
    let body = json!({ "code": late[0]["finding"]["code"], "clause": late[0]["finding"]["clauses"][0], "reasons": "A test is awaited.", "plan": "Review it in May." });
    let path = format!(
        "/exception-reports/{}",
        id(&worker.post(&format!("/cases/{case}/exception-reports"), body).created().await)
    );
    for (role, is_offered) in
        [(Role::SocialWorker, true), (Role::SocialWorker, false), (Role::TeamManager, true)]
    {
        let report = day.get(role, &path).ok().await;
        assert_eq!(report["notOffered"] == json!([]), is_offered, "{report}");
        assert_eq!(report["signAs"], json!(Vec::from_iter(is_offered.then_some(role.as_str()))));
        let request =
            day.post(role, &format!("{path}/signatures"), json!({ "role": role.as_str() }));
        assert_eq!(request.if_match(&text(&report["etag"])).await.status == 200, is_offered);
    }
}

pub(super) fn urgent(request_type: &str, outcome: &str) -> Value {
    json!({ "requestType": request_type, "outcome": outcome, "rationale": "It suits the child.", "reason": "The court sits on Friday.", "timescale": "This week." })
}

async fn walk(council: &'static str, users: &[&'static str]) -> Presser {
    let database = TestDatabase::sqlite();
    let office = Office::open(database.clone(), council, BEFORE).await;
    let clerk = office.user("clerk");
    clerk.appoint_chair("chair").await;
    let panels = clerk.get("").ok().await["panels"].clone();
    let panel = items(&panels).find(|it| items(&it["requestTypes"]).any(|it| it == MATCH)).unwrap();
    let create = async |day: &str| clerk.sitting(day).set("panel", &panel["code"]).id().await;
    let (sitting, later, cancelled) =
        (create(TODAY).await, create("2026-06-24").await, create("2026-07-29").await);
    clerk
        .patch(
            &format!("/sittings/{cancelled}"),
            json!({ "status": "cancelled", "reason": "Holidays." }),
        )
        .ok()
        .await;
    let bookings = book(&office, &sitting).await;
    let outcomes = office.user("chair").get(&bookings[0]).ok().await["outcomes"].clone();
    let mut presser = Presser::default();
    presser.users = users.to_vec();
    // If the panel does not decide itself, the head of service does.
    let posts: Vec<&Value> =
        items(&outcomes[0]["decidedBy"]).take(1).filter(|it| **it != "panel").collect();
    clerk.person("head", "Hollis Invented").set("roles", posts).create().await;
    presser.bodies = bodies(panel, &outcomes, &later, &child(&clerk, "CH-NEW").await);
    presser.press_all(&office, "booked", &sitting).await;

    drop(office);
    let office = Office::open(database, council, &format!("{TODAY}T15:00:00Z")).await;
    let (clerk, chair) = (office.user("clerk"), office.user("chair"));
    presser.press_all(&office, "without attendance", &sitting).await;
    for (state, others) in [("inquorate", 0), ("quorate", 50)] {
        clerk.attend(&sitting, &attendance(panel, others)).await;
        presser.press_all(&office, state, &sitting).await;
        let (head, path) = (office.user("head"), &bookings[1]);
        let made = head
            .post(&format!("{path}/papers"), &presser.bodies["submitPaperwork"][0])
            .key(state)
            .created()
            .await;
        assert_eq!(made["notOffered"], head.get(path).ok().await["notOffered"]);
    }
    if outcomes[0]["recommendationFirst"] == true {
        for booking in &bookings {
            chair
                .post(
                    &format!("{booking}/recommendation"),
                    &presser.bodies["recordRecommendation"][0],
                )
                .created()
                .await;
        }
        presser.press_all(&office, "recommended", &sitting).await;
    }
    for booking in &bookings {
        let mut body = filled(&outcomes[0]["schema"], false);
        body["onBehalfOf"] = json!("Robin Invented");
        let made = clerk.post(&format!("{booking}/decision"), body).created().await;
        let read = clerk.get(&format!("/decisions/{}", id(&made))).ok().await;
        for task in items(&made["followUps"]) {
            let same = items(&read["followUps"]).find(|it| it["id"] == task["id"]).unwrap();
            assert!(
                task["etag"] != same["etag"] || task["operations"] == same["operations"],
                "{task}"
            );
        }
    }
    presser.press_all(&office, "decided", &sitting).await;
    let minutes = id(&clerk
        .post(&format!("/sittings/{sitting}/minutes"), json!({}))
        .created()
        .await["minutes"]);
    for task in clerk
        .all("/tasks")
        .await
        .iter()
        .map(|it| &it["followUp"])
        .filter(|it| it["caseId"].is_null() && it["kind"] == "record")
    {
        clerk.post(&format!("/follow-ups/{}/completion", id(task)), json!({})).ok().await;
    }
    presser.press_all(&office, "with the chair", &sitting).await;
    chair.post(&format!("/minutes/{minutes}/approval"), json!({})).ok().await;
    presser.press_all(&office, "approved", &sitting).await;
    assert!(presser.faults.is_empty(), "{}", presser.faults.join("\n"));
    presser
}

pub(super) async fn child(clerk: &Client, reference: &str) -> String {
    let case = json!({
        "givenName": "Wren", "familyName": "Invented", "dateOfBirth": "2017-05-04", "socialWorker": "worker", "team": "north",
        "people": [{ "role": "foster_carer", "name": "Kit Invented" }, { "role": "supervising_social_worker", "person": "supervisor" }],
    });
    clerk.case(reference).with(case).id().await
}

/// Books two siblings, the first of them restricted, and returns their bookings. A third child has no papers.
async fn book(office: &Office, sitting: &str) -> Vec<String> {
    let (clerk, head, mut ids) = (office.user("clerk"), office.user("head"), Vec::<String>::new());
    let cases = [child(&clerk, "CH-1").await, child(&clerk, "CH-2").await];
    for case in &cases {
        let view = clerk
            .booking(case, sitting, MATCH)
            .set("withBookingId", ids.first())
            .request()
            .created()
            .await;
        let booking = id(&view["booking"]);
        for entry in items(&view["checklist"]) {
            let mut paper = filled(&entry["schema"], false);
            paper["approvals"] =
                items(&entry["schema"]["properties"]["approvals"]["items"]["oneOf"])
                    .map(|it| it["const"].clone())
                    .collect();
            clerk.post(&format!("/bookings/{booking}/papers"), paper).created().await;
        }
        ids.push(booking);
    }
    clerk.booking(&child(&clerk, "CH-3").await, sitting, MATCH).create().await;
    let path = format!("/cases/{}", cases[0]);
    head.put(
        &format!("{path}/restriction"),
        json!({ "restricted": true, "reason": "A relative works here." }),
    )
    .ok()
    .await;
    for person in ["clerk", "chair"] {
        head.post(
            &format!("{path}/access"),
            json!({ "person": person, "reason": "They run the panel." }),
        )
        .success()
        .await;
    }
    ids.iter().map(|id| format!("/bookings/{id}")).collect()
}

/// The chair, and up to this many other members.
fn attendance(panel: &Value, others: usize) -> Value {
    let chair = panel["chair"].get(0).map_or_else(|| "panel_chair".to_owned(), text);
    let posts =
        items(&panel["posts"]).filter(|it| **it != chair && **it != "panel_chair").take(others);
    let mut present: Vec<Value> =
        posts.map(|it| json!({ "role": it, "capacity": "member" })).collect();
    present.push(json!({ "role": chair, "capacity": "member", "personRef": "chair" }));
    json!({ "present": present, "chair": chair })
}

fn bodies(
    panel: &Value,
    outcomes: &Value,
    later: &str,
    new_case: &str,
) -> HashMap<&'static str, Vec<Value>> {
    let mut decisions = Vec::new();
    for outcome in items(outcomes) {
        for post in items(&outcome["decidedBy"]) {
            let mut body = filled(&outcome["schema"], false);
            body["decidedBy"] = json!(Some(post).filter(|it| **it != "panel"));
            decisions.push(body);
        }
    }
    let keep = |post| json!({ "requestedBy": "team_manager", "decidedBy": post, "reason": "It is urgent." });
    let single = [
        (
            "recordRecommendation",
            json!({ "outcome": outcomes[0]["code"], "rationale": "It suits the child." }),
        ),
        (
            "createBooking",
            json!({ "caseId": new_case, "sittingId": later, "requestType": MATCH, "requestedBy": "social_worker" }),
        ),
        ("sendMinutesBack", json!({ "comment": "Item 1 needs the time." })),
        ("setBookingCarers", json!({ "carers": ["Kit Invented"] })),
        ("moveBooking", json!({ "sittingId": later, "reason": "The carers are away." })),
        ("submitPaperwork", json!({ "document": "care_plan" })),
        ("recordLegalAdvice", json!({ "kind": "advice_at_meeting" })),
        ("updateCase", json!({ "givenName": "Kit" })),
        (
            "createAction",
            json!({ "description": "Ring the school.", "responsibleRole": "social_worker", "dueOn": "2026-06-01" }),
        ),
        ("setCaseRestriction", json!({ "restricted": true, "reason": "A relative works here." })),
        ("recordUrgentDecision", urgent("special_guardianship_support", "approved")),
        ("updateSitting", json!({ "location": "Room 3" })),
        ("recordAttendance", attendance(panel, 50)),
        ("updateMinutes", json!({ "opening": "The chair welcomed everyone." })),
        ("distributeMinutes", json!({ "sentTo": ["panel_chair"] })),
        ("updateFollowUp", json!({ "remindOn": "2026-05-05" })),
        ("escalateFollowUp", json!({ "to": "head_of_service", "reason": "It is late." })),
    ];
    let several = [
        ("recordDecision", decisions),
        ("overridePaperworkRemoval", ["panel_chair", "head_of_service"].map(keep).into()),
    ];
    single.into_iter().map(|(name, body)| (name, vec![body])).chain(several).collect()
}
