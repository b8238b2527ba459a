//! The social worker hears of a decision that is made after the sitting.

use super::*;

const HEAD: Who = ("head", Role::HeadOfService);

/// East Riding on 2 March, with a sitting on 10 March.
async fn before_the_sitting() -> (Office, String) {
    let office = Office::open(&TestDatabase::sqlite(), "east-riding", 1).await;
    office.staff().await;
    office.person("head", "head_of_service", "north").await;
    office.user(ADMINISTRATOR).appoint_chair(CHAIR.0).await;
    let day = json!({ "heldOn": "2026-03-10", "panel": "permanence_panel" });
    let sitting = office.create(ADMINISTRATOR, "/sittings", day, "/made/0/id").await;
    (office, sitting)
}

/// Books a child, and returns the path of the item's decision.
async fn item(office: &Office, worker: Who, case: &str, sitting: &str) -> String {
    let booking = office.book(worker, case, sitting, "child_arrangements_application").await;
    format!("/bookings/{booking}/decision")
}

fn decision(outcome: &str) -> Value {
    json!({ "outcome": outcome, "rationale": "As discussed." })
}

async fn recommend(office: &Office, sitting: &str, items: &[String]) {
    office.on(10);
    let chair = json!({ "role": "panel_chair", "personRef": "chair", "capacity": "member" });
    let attendance = format!("PUT /sittings/{sitting}/attendance");
    office.call(ADMINISTRATOR, &attendance, json!({ "present": [chair] })).await;
    for path in items {
        office.create(CHAIR, path, decision("recommend_support"), "/id").await;
    }
}

async fn give_access(office: &Office, case: &str, person: &str, excluded: bool) {
    let access = json!({ "person": person, "excluded": excluded, "reason": "As agreed." });
    office.call(HEAD, &format!("POST /cases/{case}/access"), access).await;
}

async fn restrict(office: &Office, case: &str) {
    let restriction = json!({ "restricted": true, "reason": "A parent works here." });
    office.call(HEAD, &format!("PUT /cases/{case}/restriction"), restriction).await;
}

async fn mailed(office: &mut Office) -> Vec<Received> {
    let mut arrived = office.deliver().await;
    arrived.retain(|it| it.body.contains("recommendation"));
    arrived
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_worker_gets_one_email_for_a_decision_on_a_recommendation_and_one_for_its_correction() {
    let (mut office, sitting) = before_the_sitting().await;
    let mut items = Vec::new();
    for (worker, reference) in [(ALEX, "CH-1"), (ALEX, "CH-2"), (BO, "CH-3")] {
        let case = office.child(worker, reference, "2025-06-02").await;
        items.push(item(&office, worker, &case, &sitting).await);
    }
    recommend(&office, &sitting, &items).await;
    assert!(mailed(&mut office).await.is_empty(), "the workers heard the recommendations");

    office.on(12);
    let first = office.create(HEAD, &items[0], decision("not_supported"), "/id").await;
    office.create(HEAD, &items[1], decision("supported"), "/id").await;
    let arrived = mailed(&mut office).await;
    assert_eq!(headings(&arrived), ["alex: Decision made"]);
    let body = &arrived[0].body;
    assert_eq!(body.matches(&format!("/east-riding/sittings/{sitting}")).count(), 1, "{body}");
    assert!(!body.to_lowercase().contains("support"), "{body}");

    office.on(13);
    assert!(mailed(&mut office).await.is_empty());
    let correction = json!({ "reason": "A slip.", "decision": decision("supported") });
    office.call(HEAD, &format!("POST /decisions/{first}/correction"), correction).await;
    assert_eq!(headings(&mailed(&mut office).await), ["alex: Decision made"]);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_restricted_childs_worker_hears_of_the_decision_but_an_excluded_worker_does_not() {
    let (mut office, sitting) = before_the_sitting().await;
    let restricted = office.child(ALEX, "CH-1", "2025-06-02").await;
    let relative = office.child(BO, "CH-2", "2025-06-02").await;
    let items = [
        item(&office, ALEX, &restricted, &sitting).await,
        item(&office, BO, &relative, &sitting).await,
    ];
    recommend(&office, &sitting, &items).await;

    office.on(11);
    restrict(&office, &restricted).await;
    give_access(&office, &restricted, "head", false).await;
    give_access(&office, &relative, "bo", true).await;
    assert!(mailed(&mut office).await.is_empty());

    office.on(12);
    for path in &items {
        office.create(HEAD, path, decision("supported"), "/id").await;
    }
    assert_eq!(headings(&mailed(&mut office).await), ["alex: Decision made"]);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_new_worker_hears_of_a_sealed_decision_only_after_being_given_access() {
    const CASE_SYSTEM: Who = ("lcs", Role::IntegrationClient);
    let (mut office, sitting) = before_the_sitting().await;
    let sync = async |office: &Office, worker: Who, events: Value| {
        let child = json!({
            "id": "1", "reference": "CH-1", "familyName": "Finch", "dateOfBirth": "2020-05-04",
            "socialWorker": worker.0, "team": "north", "careEvents": events,
        });
        let body = json!({ "cases": [child] });
        office.call(CASE_SYSTEM, "POST /external/lcs/cases", body).await
    };
    let episode = |since: &str, placement: &str| {
        let details = json!({ "start": "S", "legalStatus": "C2", "placement": placement });
        json!({ "id": since, "kind": "episode", "startedOn": since, "details": details })
    };
    let synced = sync(&office, ALEX, json!([episode("2025-06-02", "U6")])).await;
    let case = synced["results"][0]["caseId"].as_str().unwrap().to_owned();
    let items = [item(&office, ALEX, &case, &sitting).await];
    recommend(&office, &sitting, &items).await;
    let made = office.create(HEAD, &items[0], decision("supported"), "/id").await;
    assert_eq!(headings(&mailed(&mut office).await), ["alex: Decision made"]);

    office.on(12);
    let mut adoption = episode("2025-06-02", "A6");
    (adoption["endedOn"], adoption["details"]["end"]) = (json!("2026-03-11"), json!("E11"));
    sync(&office, ALEX, json!([adoption])).await;
    restrict(&office, &case).await;

    office.on(17);
    sync(&office, BO, json!([adoption, episode("2026-03-16", "U6")])).await;
    office.user(BO).get(&format!("/cases/{case}")).await.expect(200);
    office.user(BO).get(&format!("/decisions/{made}")).await.expect(404);
    assert!(mailed(&mut office).await.is_empty());

    office.on(18);
    give_access(&office, &case, "bo", false).await;
    assert_eq!(headings(&mailed(&mut office).await), ["bo: Decision made"]);
}
