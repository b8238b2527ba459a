//! The colleague who covers for a worker gets that worker's mail, except about a restricted case.

use super::*;

async fn the_cover_gets_the_mail(database: &TestDatabase) {
    let mut office = Office::open(database, "bradford", 1).await;
    let [alex, ..] = office.staff().await;
    let open = office.child(ALEX, "CH-1", "2025-06-02").await;
    let hidden = office.child(ALEX, "CH-2", "2025-06-02").await;
    let head = ("head", Role::HeadOfService);
    let restriction = json!({ "restricted": true, "reason": "Known to staff." });
    office.call(head, &format!("PUT /cases/{hidden}/restriction"), restriction).await;
    // A grant opens the case, but cover still brings none of its work.
    let grant = json!({ "person": "bo", "reason": "On duty." });
    office.call(head, &format!("POST /cases/{hidden}/access"), grant).await;
    let cover = json!({ "coveredBy": "bo", "coveredUntil": "2026-03-31" });
    office.call(ALEX, &format!("PATCH /people/{alex}"), cover).await;
    let sent_to = async |office: &mut Office, subject: &str| {
        let mut all = office.deliver().await;
        all.retain(|it| it.subject.contains(subject) || it.calendar.is_some());
        let mut to: Vec<String> = all.iter().flat_map(|it| it.to.clone()).collect();
        to.retain(|it| it.starts_with("alex@") || it.starts_with("bo@"));
        to.sort();
        to.dedup();
        to.join(" ").replace("@anytown.example", "")
    };

    let mut day = 3;
    for (case, sitting, expected) in
        [(&hidden, "2026-03-24", "alex"), (&open, "2026-03-31", "alex bo")]
    {
        let sitting = office.sitting(sitting).await;
        office.book(ALEX, case, &sitting, "permanent_fostering_match").await;
        assert_eq!(sent_to(&mut office, "Overdue").await, expected, "the invitation");
        for assignee in [None, Some("alex")] {
            let action = json!({
                "caseId": case, "description": "Visit the school.", "responsibleRole": "social_worker",
                "assigneeRef": assignee, "dueOn": format!("2026-03-{day:02}"),
            });
            office.call(ALEX, "POST /actions", action).await;
            day += 1;
            office.on(day);
            assert_eq!(sent_to(&mut office, "Overdue").await, expected, "assigned to {assignee:?}");
        }
    }
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn the_cover_gets_the_mail_on_sqlite() {
    the_cover_gets_the_mail(&TestDatabase::sqlite()).await;
}

#[tokio::test]
#[ignore = "needs aiosmtpd and PostgreSQL: run ./test --all"]
async fn the_cover_gets_the_mail_on_postgres() {
    the_cover_gets_the_mail(&TestDatabase::postgres()).await;
}
