//! The social worker hears of a decision that is made after the sitting.

use super::*;

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_worker_gets_one_email_for_a_decision_on_a_recommendation_and_one_for_its_correction() {
    const HEAD: Who = ("head", Role::HeadOfService);
    let mut office = Office::open(&TestDatabase::sqlite(), "east-riding", 1).await;
    office.staff().await;
    office.person("head", "head_of_service", "north").await;
    let day = json!({ "heldOn": "2026-03-10", "panel": "permanence_panel" });
    let sitting = office.create(ADMINISTRATOR, "/sittings", day, "/made/0/id").await;
    let mut paths = Vec::new();
    for (worker, reference) in [(ALEX, "CH-1"), (ALEX, "CH-2"), (BO, "CH-3")] {
        let case = office.child(worker, reference, "2025-06-02").await;
        let booking = office.book(worker, &case, &sitting, "child_arrangements_application").await;
        paths.push(format!("/bookings/{booking}/decision"));
    }
    let decision = |outcome: &str| json!({ "outcome": outcome, "rationale": "As discussed." });
    let mailed = async |office: &mut Office| {
        let mut arrived = office.deliver().await;
        arrived.retain(|it| it.body.contains("recommendation"));
        arrived
    };

    office.on(10);
    let chair = json!({ "role": "panel_chair", "personRef": "chair", "capacity": "member" });
    let attendance = format!("PUT /sittings/{sitting}/attendance");
    office.call(ADMINISTRATOR, &attendance, json!({ "present": [chair] })).await;
    for path in &paths {
        office.create(CHAIR, path, decision("recommend_support"), "/id").await;
    }
    assert!(mailed(&mut office).await.is_empty(), "the workers heard the recommendations");

    office.on(12);
    let first = office.create(HEAD, &paths[0], decision("not_supported"), "/id").await;
    office.create(HEAD, &paths[1], decision("supported"), "/id").await;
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
