//! Who gets a message, and what happens if it cannot be delivered.

use super::*;

const MATCH: &str = "permanent_fostering_match";
const NONE: [&str; 0] = [];
const INVITED: [&str; 2] =
    ["alex: Permanence panel, 19 March [REQUEST]", "manager: Permanence panel, 19 March [REQUEST]"];
const FIRST: [&str; 3] =
    ["alex: Papers needed: Permanence panel, 19 March", INVITED[0], INVITED[1]];

/// Somerset on the day of the booking email for one case of Alex's. Returns the ids of the staff, the case and the sitting.
pub(super) async fn booked(database: &TestDatabase) -> (Office, [String; 4], String, String) {
    let office = Office::open(database, "somerset", 1).await;
    let (staff, sitting) = (office.staff().await, office.sitting("2026-03-19").await);
    let case = office.child(ALEX, "CH-1", "2025-06-02").await;
    office.book(ALEX, &case, &sitting, MATCH).await;
    office.on(10);
    (office, staff, case, sitting)
}

async fn change(office: &Office, person: &str, body: Value) {
    office.call(ADMINISTRATOR, &format!("PATCH /people/{person}"), body).await;
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_missing_or_refused_address_is_one_task_until_it_is_corrected() {
    const TASKS: &str = "code=correct_email_address&status=open";
    let (mut office, [alex, _, manager, _], ..) = booked(&TestDatabase::sqlite()).await;
    change(&office, &alex, json!({ "email": null })).await;
    change(&office, &manager, json!({ "email": "refused@anytown.example" })).await;
    office.person("second", "team_manager", "north").await;
    let second = ["second: Permanence panel, 19 March [REQUEST]"];
    assert_eq!(headings(&office.deliver().await), second);
    assert_eq!(headings(&office.deliver().await), NONE);
    let tasks = office.tasks(ADMINISTRATOR, TASKS).await;
    let people: Vec<&Value> = tasks.iter().map(|task| &task["details"]["personId"]).collect();
    assert_eq!(people, [alex.as_str(), manager.as_str()]);
    assert_eq!(
        office.tasks(ADMINISTRATOR, "kind=notice&code=booking_email&status=open").await.len(),
        2
    );

    office.on(11);
    change(&office, &alex, json!({ "email": "alex@anytown.example" })).await;
    change(&office, &manager, json!({ "email": "manager@anytown.example" })).await;
    assert_eq!(headings(&office.deliver().await), FIRST);
    assert!(office.tasks(ADMINISTRATOR, TASKS).await.is_empty());
    assert!(
        office.tasks(ADMINISTRATOR, "kind=notice&code=booking_email&status=open").await.is_empty()
    );
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn the_invitation_follows_the_case_to_those_who_may_know_of_it() {
    let (mut office, [_, _, manager, _], case, _) = booked(&TestDatabase::sqlite()).await;
    change(&office, &manager, json!({ "leftOn": "2026-03-09" })).await;
    office.person("aunt", "team_manager", "north").await;
    let exclusion = json!({ "person": "aunt", "excluded": true, "reason": "A relative." });
    office
        .call(("head", Role::HeadOfService), &format!("POST /cases/{case}/access"), exclusion)
        .await;
    assert_eq!(headings(&office.deliver().await), FIRST[..2]);
    // No manager has the notice, so the administrator still has to send it.
    let tasks = office.list(ADMINISTRATOR, "/tasks?mine=true&role=team_manager").await;
    assert!(tasks.iter().any(|task| task["followUp"]["code"] == "booking_email"), "{tasks:#?}");

    let handover = format!("PATCH /cases/{case}");
    office.call(("head", Role::HeadOfService), &handover, json!({ "socialWorker": "bo" })).await;
    let expected = [
        "alex: Permanence panel, 19 March [CANCEL]",
        "bo: Papers needed: Permanence panel, 19 March",
        "bo: Permanence panel, 19 March [REQUEST]",
    ];
    assert_eq!(headings(&office.deliver().await), expected);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn what_stopped_mattering_is_not_sent() {
    let (mut office, _, _, sitting) = booked(&TestDatabase::sqlite()).await;
    office.smtp.stop();
    assert_eq!(office.servers[0].send_mail("somerset").await.waiting, 3);
    let cancelled = json!({ "status": "cancelled", "reason": "Flooded." });
    office.call(ADMINISTRATOR, &format!("PATCH /sittings/{sitting}"), cancelled).await;
    office.smtp.restart();
    assert_eq!(headings(&office.deliver().await), NONE);

    // No message was sent before this sitting, as if mail had been off.
    let (other, sitting) =
        (office.child(BO, "CH-2", "2025-06-02").await, office.sitting("2026-03-12").await);
    office.book(BO, &other, &sitting, MATCH).await;
    office.on(13);
    assert_eq!(headings(&office.deliver().await), NONE);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn those_who_were_invited_by_hand_learn_of_a_cancellation() {
    let (mut office, _, _, sitting) = booked(&TestDatabase::sqlite()).await;
    for notice in office.tasks(ADMINISTRATOR, "kind=notice&code=booking_email").await {
        let path = format!("POST /follow-ups/{}/completion", notice["id"].as_str().unwrap());
        office.call(ADMINISTRATOR, &path, json!({})).await;
    }
    assert_eq!(
        headings(&office.deliver().await),
        ["alex: Papers needed: Permanence panel, 19 March"]
    );
    let cancelled = json!({ "status": "cancelled", "reason": "Flooded." });
    office.call(ADMINISTRATOR, &format!("PATCH /sittings/{sitting}"), cancelled).await;
    let expected =
        ["alex", "manager"].map(|to| format!("{to}: Cancelled: Permanence panel, 19 March"));
    assert_eq!(headings(&office.deliver().await), expected);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn people_choose_one_message_a_day_for_themselves() {
    let (mut office, [alex, bo, ..], case, _) = booked(&TestDatabase::sqlite()).await;
    let (own, summary) = (format!("PATCH /people/{alex}"), json!({ "dailySummary": true }));
    office.user(BO).step(&own, summary.clone()).await.problem(403, "forbidden");
    office
        .user(ALEX)
        .step(&own, json!({ "roles": ["team_manager"] }))
        .await
        .problem(403, "forbidden");
    assert_eq!(office.call(ALEX, &own, summary).await["dailySummary"], true);
    assert_eq!(headings(&office.deliver().await), FIRST);

    let action = json!({ "caseId": case, "description": "Visit Wren.", "dueOn": "2026-03-10" });
    let mut for_bo = action.clone();
    for_bo["assigneeId"] = json!(bo);
    for body in [&action, &action, &for_bo] {
        office.call(ADMINISTRATOR, "POST /actions", body.clone()).await;
    }
    office.on(11);
    let arrived = office.deliver().await;
    assert_eq!(
        headings(&arrived),
        ["alex: Your panel summary for 11 March", "bo: Overdue panel tasks"]
    );
    let line = "- Overdue: An action that is described in your task list. It was due on Tuesday 10 March 2026. (2 tasks)";
    assert!(arrived.iter().any(|message| message.body.contains(line)), "{arrived:#?}");

    for body in [action, for_bo] {
        office.call(ADMINISTRATOR, "POST /actions", body).await;
    }
    assert_eq!(headings(&office.deliver().await), ["bo: Overdue panel tasks"]);
    office.on(12);
    assert_eq!(headings(&office.deliver().await), ["alex: Your panel summary for 12 March"]);
    office.on(13);
    assert_eq!(headings(&office.deliver().await), NONE);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_corrected_address_gets_the_invitation_again() {
    let (mut office, [alex, ..], ..) = booked(&TestDatabase::sqlite()).await;
    assert_eq!(headings(&office.deliver().await), FIRST);
    change(&office, &alex, json!({ "email": "right@anytown.example" })).await;
    let again = ["right: Permanence panel, 19 March [REQUEST]"];
    assert_eq!(headings(&office.deliver().await), again);
    assert_eq!(headings(&office.deliver().await), NONE);

    let term = json!({ "role": "operations_manager_cla", "name": "Kit Invented" });
    let member = office.create(ADMINISTRATOR, "/members", term, "/id").await;
    assert_eq!(headings(&office.deliver().await), NONE);
    let open = "code=correct_email_address&status=open";
    assert_eq!(office.tasks(ADMINISTRATOR, open).await[0]["details"]["operation"], "updateMember");
    let link = format!("PATCH /members/{member}");
    office.call(ADMINISTRATOR, &link, json!({ "personRef": "stranger" })).await;
    assert_eq!(office.deliver().await[0].to, ["stranger@anytown.example"]);
    assert!(office.tasks(ADMINISTRATOR, open).await.is_empty());
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_listed_case_that_is_hidden_from_its_worker_is_a_task() {
    const HEAD: Who = ("head", Role::HeadOfService);
    const TASKS: &str = "code=case_hidden_from_recipient&status=open";
    let (mut office, _, case, _) = booked(&TestDatabase::sqlite()).await;
    office.person("head", "head_of_service", "north").await;
    assert_eq!(headings(&office.deliver().await), FIRST);
    let restriction = json!({ "restricted": true, "people": ["head"], "reason": "A relative." });
    office.call(HEAD, &format!("PUT /cases/{case}/restriction"), restriction).await;
    let withdrawn =
        ["alex", "manager"].map(|to| format!("{to}: Permanence panel, 19 March [CANCEL]"));
    assert_eq!(headings(&office.deliver().await), withdrawn);
    assert_eq!(headings(&office.deliver().await), NONE);
    assert!(office.tasks(ADMINISTRATOR, TASKS).await.is_empty());
    assert_eq!(office.tasks(HEAD, TASKS).await.len(), 1);
    let own = office.list(HEAD, "/tasks?mine=true").await;
    let is_it = |task: &Value| task["followUp"]["code"] == "case_hidden_from_recipient";
    assert!(own.iter().any(is_it), "{own:#?}");

    let access = json!({ "person": "alex", "reason": "The social worker." });
    office.call(HEAD, &format!("POST /cases/{case}/access"), access).await;
    assert_eq!(headings(&office.deliver().await), INVITED[..1]);
    assert!(office.tasks(HEAD, TASKS).await.is_empty());
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn messages_follow_removals_and_returns() {
    const PAPERS: [&str; 4] = [
        "updated_single_assessment",
        "child_chronology",
        "last_statutory_review_minutes",
        "agency_ssw_report",
    ];
    const CHAIRS: &str = "head_of_service_specialist_services";
    let mut office = Office::open(&TestDatabase::sqlite(), "derby", 1).await;
    office.staff().await;
    office.member("chair", CHAIRS).await;
    let (sitting, mut bookings) = (office.sitting("2026-03-25").await, Vec::new());
    for (worker, reference) in [(ALEX, "CH-1"), (BO, "CH-2"), (BO, "CH-3")] {
        let case = office.child(worker, reference, "2025-06-02").await;
        bookings.push(office.book(worker, &case, &sitting, MATCH).await);
    }
    for paper in PAPERS {
        office.paper(ALEX, &bookings[0], paper).await;
    }
    office.on(11);
    let reminders = [
        "alex: Permanence panel, 25 March [REQUEST]",
        "alex: Reminder: Permanence panel, 25 March",
        "bo: Papers needed: Permanence panel, 25 March",
        "bo: Permanence panel, 25 March [REQUEST]",
    ];
    assert_eq!(headings(&office.deliver().await)[..4], reminders);

    office.on(19);
    let arrived = office.deliver().await;
    let counted = arrived.iter().filter(|it| it.body.contains("2 of your cases have been removed"));
    assert_eq!(counted.count(), 2, "{arrived:#?}");
    assert!(office.tasks(ADMINISTRATOR, "kind=notice&status=open").await.is_empty());

    for paper in PAPERS {
        let body = json!({ "document": paper, "receivedAt": "2026-03-17T09:00:00Z" });
        office.call(ADMINISTRATOR, &format!("POST /bookings/{}/papers", bookings[1]), body).await;
    }
    let expected = [
        "bo: Permanence panel, 25 March [REQUEST]",
        "chair: Papers ready: Permanence panel, 25 March",
        "manager: Case back on the list: Permanence panel, 25 March",
    ];
    assert_eq!(headings(&office.deliver().await), expected);
    assert_eq!(headings(&office.deliver().await), NONE);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn news_that_changes_no_time_is_plain_mail() {
    let (mut office, _, _, sitting) = booked(&TestDatabase::sqlite()).await;
    let mut bookings = Vec::new();
    for reference in ["CH-2", "CH-3"] {
        let case = office.child(ALEX, reference, "2025-06-02").await;
        bookings.push(office.book(ALEX, &case, &sitting, MATCH).await);
    }
    office.deliver().await;
    let withdrawal = format!("POST /bookings/{}/withdrawal", bookings[0]);
    office.call(ALEX, &withdrawal, json!({ "reason": "Not ready." })).await;
    let expected = ["alex", "manager"]
        .map(|to| format!("{to}: Case taken off the list: Permanence panel, 19 March"));
    assert_eq!(headings(&office.deliver().await), expected);

    office
        .call(ADMINISTRATOR, &format!("PATCH /sittings/{sitting}"), json!({ "location": "Room 3" }))
        .await;
    assert_eq!(headings(&office.deliver().await), INVITED);
    assert_eq!(headings(&office.deliver().await), NONE);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn every_post_that_has_to_attend_is_invited() {
    let invited = |all: Vec<Received>| -> Vec<String> {
        all.into_iter().filter(|it| it.calendar.is_some()).flat_map(|it| it.to).collect()
    };
    let mut office = Office::open(&TestDatabase::sqlite(), "bradford", 1).await;
    let (_, case) = (office.staff().await, office.child(ALEX, "CH-1", "2025-06-02").await);
    office.book(ALEX, &case, &office.sitting("2026-03-24").await, MATCH).await;
    assert_eq!(
        invited(office.deliver().await),
        ["alex@anytown.example", "manager@anytown.example"]
    );

    const TASKS: &str = "/tasks?mine=true&code=invite_post";
    let mut office = Office::open(&TestDatabase::sqlite(), "dudley", 1).await;
    let (_, case) = (office.staff().await, office.child(ALEX, "CH-1", "2025-06-02").await);
    let sitting =
        json!({ "panel": "fostering_panel", "heldOn": "2026-03-24", "startTime": "10:00" });
    let sitting = office.create(ADMINISTRATOR, "/sittings", sitting, "/made/0/id").await;
    office.book(ALEX, &case, &sitting, MATCH).await;
    office.deliver().await;
    assert_eq!(office.list(ADMINISTRATOR, TASKS).await.len(), 1);
    office.on(3);
    office.person("finder", "fostering_permanency_worker", "fostering").await;
    assert_eq!(invited(office.deliver().await), ["finder@anytown.example"]);
    assert!(office.list(ADMINISTRATOR, TASKS).await.is_empty());
}
