//! The holder of a post gets its mail.

use super::*;

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn the_minutes_for_a_post_go_to_the_members_who_hold_it() {
    let mut office = Office::open(&TestDatabase::sqlite(), "bradford", 1).await;
    let seats = [
        ("chair", "head_of_service"),
        ("care", "through_care_service_manager"),
        ("field", "social_work_service_manager"),
        ("reviews", "iro_manager"),
    ];
    for (user, role) in seats {
        office.member(user, role).await;
    }
    let case = office.child(ALEX, "CH-1", "2025-06-02").await;
    let sitting = office.sitting("2026-03-24").await;
    let booking = office.book(ALEX, &case, &sitting, "permanent_fostering_match").await;
    office.on(24);
    let present =
        seats.map(|(user, role)| json!({ "role": role, "capacity": "member", "personRef": user }));
    office.user(ADMINISTRATOR).attend(&sitting, &json!({ "present": present })).await;
    let decision = json!({ "outcome": "deferred", "rationale": "The carers were away." });
    office.call(CHAIR, &format!("POST /bookings/{booking}/decision"), decision).await;
    let path = format!("/sittings/{sitting}/minutes");
    let minutes = office.create(ADMINISTRATOR, &path, json!({}), "/minutes/id").await;
    office.call(CHAIR, &format!("POST /minutes/{minutes}/approval"), json!({})).await;
    let to = json!({ "sentTo": ["service_manager"] });
    office.call(ADMINISTRATOR, &format!("POST /minutes/{minutes}/distribution"), to).await;

    office.on(25);
    let mut arrived = headings(&office.deliver().await);
    arrived.retain(|it| it.contains("Minutes"));
    let expected = ["care", "field"].map(|it| format!("{it}: Minutes: Permanence panel, 24 March"));
    assert_eq!(arrived, expected);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_task_without_a_child_is_chased_with_the_holder_of_its_post() {
    let mut office = Office::open(&TestDatabase::sqlite(), "derby", 1).await;
    office.person("admin", "panel_administrator", "north").await;
    office.person("sam", "supervising_social_worker", "north").await;
    let body = json!({
        "description": "Count the carers.", "responsibleRole": "supervising_social_worker", "dueOn": "2026-03-03",
    });
    office.call(ADMINISTRATOR, "POST /actions", body).await;
    office.on(4);
    let own = office.list(("sam", Role::PanelMember), "/tasks?mine=true").await;
    let titles: Vec<&Value> = own.iter().map(|it| &it["title"]).collect();
    assert_eq!(titles, ["Count the carers.", "Overdue: Count the carers."]);
    assert_eq!(headings(&office.deliver().await), ["sam: Overdue panel tasks"]);
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn after_a_revocation_the_workers_who_must_attend_are_invited() {
    let mut office = Office::open(&TestDatabase::sqlite(), "derby", 1).await;
    office.person("alex", "social_worker", "north").await;
    office.person("sam", "supervising_social_worker", "fostering").await;
    office.person("ada", "adoption_social_worker", "adoption").await;
    let case = office.child(ALEX, "CH-1", "2025-06-02").await;
    let people = json!({ "people": [
        { "role": "supervising_social_worker", "person": "sam" },
        { "role": "adoption_social_worker", "person": "ada" },
    ] });
    office.call(("manager", Role::TeamManager), &format!("PATCH /cases/{case}"), people).await;
    let content = json!({ "placementOrderRevocationDecidedOn": "2025-11-03" });
    let form = json!({ "form": "revocation_work", "content": content });
    office.call(ALEX, &format!("POST /cases/{case}/form-submissions"), form).await;
    let sitting = office.sitting("2026-03-25").await;
    office.book(ALEX, &case, &sitting, "permanent_fostering_match").await;

    office.on(11);
    let mut arrived = office.deliver().await;
    arrived.retain(|it| property(it, "METHOD").is_some());
    let mut invited: Vec<&str> = arrived.iter().flat_map(|it| &it.to).map(String::as_str).collect();
    invited.sort_unstable();
    assert_eq!(invited, ["ada", "alex", "sam"].map(|it| format!("{it}@anytown.example")));
}
