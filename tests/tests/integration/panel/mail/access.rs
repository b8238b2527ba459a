//! The head of service hears of a task to give access, although its case is hidden from them.

use super::*;

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn the_head_of_service_is_reminded_once_that_a_booked_child_is_hidden_from_the_panel() {
    const HEAD: Who = ("head", Role::HeadOfService);
    let mut office = Office::open(&TestDatabase::sqlite(), "derby", 1).await;
    office.staff().await;
    for head in ["head", "aunt"] {
        office.person(head, "head_of_service", "north").await;
    }
    // The policy gives this member the head's post, but they cannot give access.
    office.member("kit", "head_of_service_specialist_services").await;
    let case = office.child(ALEX, "CH-1", "2025-06-02").await;
    let exclusion = json!({ "person": "aunt", "excluded": true, "reason": "A relative." });
    office.call(HEAD, &format!("POST /cases/{case}/access"), exclusion).await;
    let restriction = json!({ "restricted": true, "reason": "A parent works here." });
    office.call(HEAD, &format!("PUT /cases/{case}/restriction"), restriction).await;
    let sitting = office.sitting("2026-03-25").await;
    office.book(ALEX, &case, &sitting, "permanent_fostering_match").await;
    let mut reminders = async |day: u32| {
        office.on(day);
        let mut arrived = office.deliver().await;
        arrived.retain(|it| it.body.contains("access to the case"));
        arrived
    };
    assert!(reminders(2).await.is_empty());
    let arrived = reminders(3).await;
    assert_eq!(headings(&arrived), ["head: Overdue panel tasks"]);
    assert!(["Wren", "CH-1", &case].iter().all(|it| !arrived[0].body.contains(it)));
    assert!(reminders(4).await.is_empty());
}
