//! A task without a date is mentioned once, two weeks after it arose.

use super::*;

const NONE: [&str; 0] = [];
const TO_ALEX: [&str; 1] = ["alex: Reminder of panel tasks"];

async fn action(office: &Office, case: &str) -> String {
    let body = json!({ "caseId": case, "description": "Visit Wren." });
    office.create(ADMINISTRATOR, "/actions", body, "/id").await
}

/// Derby on 2 March, with one child of Alex's. Returns the ids of the staff and the case.
async fn derby(database: &TestDatabase) -> (Office, [String; 4], String) {
    let office = Office::open(database, "derby", 1).await;
    let staff = office.staff().await;
    let case = office.child(ALEX, "CH-1", "2025-06-02").await;
    (office, staff, case)
}

async fn open_tasks(office: &Office) -> Vec<Value> {
    let all = office.list(("head", Role::HeadOfService), "/tasks?limit=200").await;
    let other = all.iter().map(|it| &it["followUp"]).filter(|it| it["clauses"] == json!([]));
    other.map(|it| json!([it["code"], it["status"], it["dueOn"], it["remindOn"]])).collect()
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn each_owner_hears_once_of_the_tasks_after_a_rejected_match() {
    let (mut office, _, case) = derby(&TestDatabase::sqlite()).await;
    office.member("chair", "head_of_service_specialist_services").await;
    let sitting = office.sitting("2026-03-25").await;
    let booking = office.book(ALEX, &case, &sitting, "permanent_fostering_match").await;
    for document in crate::panel::MATCH_PAPERS {
        office.paper(ALEX, &booking, document).await;
    }
    office.on(25);
    let seat = json!({ "role": "head_of_service_specialist_services", "capacity": "member", "personRef": "chair" });
    office.user(ADMINISTRATOR).attend(&sitting, &json!({ "present": [seat] })).await;
    let decision = json!({ "outcome": "rejected", "rationale": "Doubts remain." });
    office.call(CHAIR, &format!("POST /bookings/{booking}/decision"), decision).await;
    let mut mentions = async |day: &str| {
        office.on_date(day);
        let mut arrived = office.deliver().await;
        arrived.retain(|it| it.body.contains("Still to do"));
        arrived.sort_by(|one, other| one.to.cmp(&other.to));
        arrived
    };
    assert!(mentions("2026-04-07").await.is_empty());
    let arrived = mentions("2026-04-08").await;
    let [alex, chair] = &arrived[..] else { panic!("{arrived:#?}") };
    assert!(alex.body.contains("Still to do: Visit the child and explain the decision."));
    let line =
        "- Still to do: Send the decision letter. It has been open since Wednesday 25 March 2026.";
    assert!(chair.body.contains(line), "{chair:#?}");
    assert_eq!(
        chair.body.matches("decision letter").count(),
        1,
        "the letter stands for its action"
    );
    for day in ["2026-04-08", "2026-04-09", "2026-09-20"] {
        assert!(mentions(day).await.is_empty(), "{day}");
    }
    let letter = office.list(CHAIR, "/tasks?code=decision_letter").await;
    assert_eq!(letter[0]["followUp"]["status"], "open");
    assert_eq!(letter[0]["followUp"]["details"].get("mentionOn"), None);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_person_gets_one_such_message_a_day_and_a_successor_gets_none() {
    let (mut office, [alex, ..], case) = derby(&TestDatabase::sqlite()).await;
    let other = office.child(BO, "CH-2", "2025-06-02").await;
    action(&office, &case).await;
    let passed = action(&office, &other).await;
    let head = ("head", Role::HeadOfService);
    office.call(head, &format!("PATCH /cases/{other}"), json!({ "socialWorker": "gone" })).await;
    office.on(16);
    assert_eq!(headings(&office.deliver().await), TO_ALEX);

    let change = format!("PATCH /follow-ups/{passed}");
    office.call(ADMINISTRATOR, &change, json!({ "assigneeId": alex })).await;
    assert_eq!(headings(&office.deliver().await), NONE);
    office.on(17);
    assert_eq!(headings(&office.deliver().await), TO_ALEX);

    office.on(20);
    office.call(head, &format!("PATCH /cases/{case}"), json!({ "socialWorker": "bo" })).await;
    assert_eq!(headings(&office.deliver().await), NONE);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_person_from_whom_the_case_is_hidden_gets_no_mention() {
    let (mut office, _, case) = derby(&TestDatabase::sqlite()).await;
    office.person("aunt", "team_manager", "north").await;
    let body = json!({ "caseId": case, "description": "Read.", "responsibleRole": "team_manager" });
    office.call(ADMINISTRATOR, "POST /actions", body).await;
    let hide = json!({ "person": "aunt", "excluded": true, "reason": "A relative." });
    office.call(("head", Role::HeadOfService), &format!("POST /cases/{case}/access"), hide).await;
    office.on(16);
    assert_eq!(headings(&office.deliver().await), ["manager: Reminder of panel tasks"]);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_missing_or_refused_address_creates_no_further_task() {
    let (mut office, [alex, ..], case) = derby(&TestDatabase::sqlite()).await;
    action(&office, &case).await;
    let only = [json!(["other_action", "open", null, null])];
    for (day, email) in [(16, Value::Null), (17, json!("refused@anytown.example"))] {
        let change = format!("PATCH /people/{alex}");
        office.call(ADMINISTRATOR, &change, json!({ "email": email })).await;
        office.on(day);
        assert_eq!(headings(&office.deliver().await), NONE);
        assert_eq!(open_tasks(&office).await, only);
    }
    assert_eq!(office.servers[0].send_mail("derby").await.refused, 0, "it is tried again");
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn imported_tasks_and_those_of_an_older_version_get_none() {
    let database = TestDatabase::sqlite();
    let (mut office, _, case) = derby(&database).await;
    action(&office, &case).await;
    database.run("UPDATE follow_ups SET details = json_remove(details, '$.mentionOn')").await;
    let file = json!({ "name": "actions.csv", "content": "reference,description\nCH-1,Ring the school.\n" });
    office.user(("analyst", Role::DataAnalyst)).import_files([file]).await;
    office.on(30);
    assert_eq!(headings(&office.deliver().await), NONE);
    assert_eq!(open_tasks(&office).await.len(), 2);
}
