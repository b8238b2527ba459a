//! A fault of the mail server is an outage, and after a day a task.

use super::people::booked;
use super::*;

async fn tasks(office: &Office) -> Vec<Value> {
    let filters = "code=restore_mail&code=correct_email_address&status=open";
    office.tasks(ADMINISTRATOR, filters).await.iter().map(|task| task["code"].clone()).collect()
}

async fn a_refusal_to_relay_blames_no_address(database: &TestDatabase) {
    let (mut office, ..) = booked(database).await;
    for reply in [
        "550 5.7.64 Denied",
        "550 No relay",
        "550 5.1.8 Bad sender",
        "550 5.1.0 Sender address rejected",
        "451 4.4.62 Wrong region",
    ] {
        office.smtp.refuse("", reply);
        let sent = office.servers[0].send_mail("somerset").await;
        assert_eq!((sent.outage, sent.refused, sent.waiting), (Some("refused"), 0, 3), "{reply}");
    }
    assert!(office.deliver().await.is_empty());
    assert!(tasks(&office).await.is_empty());
    for day in 11..=13 {
        office.on(day);
        office.deliver().await;
        assert_eq!(tasks(&office).await, ["restore_mail"]);
    }
    office.smtp.recover();
    let arrived = headings(&office.deliver().await);
    assert!(arrived.contains(&"alex: Permanence panel, 19 March [REQUEST]".to_owned()));
    assert!(tasks(&office).await.is_empty());
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn on_sqlite() {
    a_refusal_to_relay_blames_no_address(&TestDatabase::sqlite()).await;
}

#[tokio::test]
#[ignore = "needs aiosmtpd and PostgreSQL: run ./test --all"]
async fn on_postgres() {
    a_refusal_to_relay_blames_no_address(&TestDatabase::postgres()).await;
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn invitations_that_lapse_in_an_outage_leave_a_task() {
    let (mut office, ..) = booked(&TestDatabase::sqlite()).await;
    office.smtp.stop();
    for day in [19, 20] {
        office.on(day);
        office.deliver().await;
    }
    assert!(tasks(&office).await.contains(&json!("restore_mail")));
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn one_refused_person_is_named_whatever_the_reply_says() {
    for reply in ["504 5.5.2 Need fully-qualified address", "554 5.7.1 Relay access denied"] {
        let (mut office, [alex, ..], ..) = booked(&TestDatabase::sqlite()).await;
        office.smtp.refuse("alex", reply);
        let sent = office.servers[0].send_mail("somerset").await;
        assert_eq!((sent.outage, sent.accepted), (None, 1), "{reply}");
        office.deliver().await;
        let named = office.tasks(ADMINISTRATOR, "kind=action&code=correct_email_address").await;
        assert_eq!(named[0]["details"]["personId"], alex.as_str());
        office.on(13);
        office.deliver().await;
        assert_eq!(tasks(&office).await, ["correct_email_address"]);
    }
}
