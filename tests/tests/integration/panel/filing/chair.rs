//! The chair approves exactly the text that they have read, or sends it back.

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use super::{Heard, PANEL};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::panel::what_happened::{Office, mend_word, omits, page, says};
use crate::reports::redactions::{redact, stored};
use crate::support::smtp::MailServer;
use crate::support::{Asked, Client, councils, id, text};

const COMMENT: &str = "Item 2 should say that the aunt attended.";

fn approve_read(office: &Office, minutes: &str, etag: &str) -> Asked {
    let request = office.chair().request(Method::POST, &format!("{minutes}/approval"));
    request.if_match(etag).json(&json!({}))
}

fn send_back(user: &Client, minutes: &str, comment: &str) -> Asked {
    user.post(&format!("{minutes}/return"), json!({ "comment": comment }))
}

/// The sitting's one open task on its minutes, with its code.
async fn step(office: &Office, code: &str) -> Value {
    let mut all = office.steps().await;
    assert!(all.len() == 1 && all[0]["followUp"]["code"] == code, "{code}: {all:?}");
    all.remove(0)
}

async fn send_to_chair(office: &Office) {
    office.clerk().complete(&step(office, "minutes").await, json!({})).ok().await;
}

on_both_databases!(
    async fn an_approval_is_refused_after_any_change_of_the_text(database: &TestDatabase) {
        let Heard { office, wren, ash } = Heard::on(database, "derby").await;
        let minutes = office.begin_minutes().await;
        let read = office.chair().version(&minutes).await;
        office.write(&minutes, &wren, "Wren came to the panel.").await;
        approve_read(&office, &minutes, &read).await.expect(412);

        let read = office.chair().version(&minutes).await;
        office.correct(&ash, mend_word).await;
        approve_read(&office, &minutes, &read).await.expect(412);

        let read = text(&office.chair().get(&minutes).ok().await["etag"]);
        let present = json!([{ "role": "iro_representative", "capacity": "member" }]);
        office.clerk().attend(&office.sitting, &json!({ "present": present })).await;
        approve_read(&office, &minutes, &read).await.expect(412);

        // Neither a new day nor a finished task changes the text.
        let read = text(&office.chair().get(&minutes).ok().await["etag"]);
        office.on("03-26");
        send_to_chair(&office).await;
        office.file_all().await;
        let approved = approve_read(&office, &minutes, &read).ok().await;
        assert_eq!(approved["entries"][1]["decision"]["rationale"], "The child is settled.");
    }

    async fn a_draft_goes_back_with_a_comment_and_then_to_the_chair_again(database: &TestDatabase) {
        let Heard { office, ash, .. } = Heard::on(database, "derby").await;
        let minutes = office.begin_minutes().await;
        send_to_chair(&office).await;
        for (day, comment) in [("03-27", COMMENT), ("04-08", "She is his great-aunt.")] {
            office.on(day);
            step(&office, "approve_minutes").await;
            let returned = send_back(&office.chair(), &minutes, comment).ok().await;
            let expected = json!({ "on": format!("2026-{day}"), "comment": comment });
            assert_eq!(returned["sentBack"], expected);
            assert_eq!(office.read(&minutes).await["sentToChairOn"], Value::Null);

            office.app.run_jobs().await.expect("the daily work");
            let task = step(&office, "minutes").await;
            says(&text(&task["title"]), comment);
            assert_eq!(task["followUp"]["status"], "open");
            let mine = office.clerk().all("/tasks?mine=true").await;
            assert!(mine.iter().any(|it| it["id"] == task["id"]));
            office.write(&minutes, &ash, &format!("The aunt attended ({day}).")).await;
            send_to_chair(&office).await;
            assert_eq!(office.read(&minutes).await["sentBack"], expected);
        }

        office.chair().complete(&step(&office, "approve_minutes").await, json!({})).ok().await;
        let approved = office.read(&minutes).await;
        assert_eq!(approved["minutes"]["status"], "approved");
        assert_eq!(approved["sentBack"], Value::Null);
        omits(&page(&office.clerk(), &format!("{minutes}/page")).await, "great-aunt");
        send_back(&office.chair(), &minutes, COMMENT).await.expect(409);
        office.verify().await;
    }
);

#[tokio::test]
async fn completing_the_task_approves_no_text_that_has_changed() {
    let Heard { office, wren, ash } = Heard::at("derby").await;
    let minutes = office.begin_minutes().await;
    send_to_chair(&office).await;
    let seen = step(&office, "approve_minutes").await;
    office.write(&minutes, &wren, "Wren came to the panel.").await;
    office.chair().complete(&seen, json!({})).await.expect(412);

    let seen = step(&office, "approve_minutes").await;
    office.correct(&ash, mend_word).await;
    office.chair().complete(&seen, json!({})).await.expect(412);

    office.chair().complete(&step(&office, "approve_minutes").await, json!({})).ok().await;
    assert_eq!(office.read(&minutes).await["minutes"]["status"], "approved");
}

#[tokio::test]
async fn a_draft_can_go_back_before_it_was_sent_and_where_no_rule_asks_for_minutes() {
    for council in ["derby", "bradford", "anytown"] {
        let Heard { office, .. } = Heard::at(council).await;
        let minutes = office.begin_minutes().await;
        for comment in ["The date is wrong.", COMMENT] {
            send_back(&office.chair(), &minutes, comment).ok().await;
            says(&text(&step(&office, "minutes").await["title"]), comment);
        }
        send_to_chair(&office).await;
        step(&office, "approve_minutes").await;

        // The chair may also think again, and approve a draft that they have sent back.
        send_back(&office.chair(), &minutes, COMMENT).ok().await;
        office.approve(&minutes).await;
        let open = office.steps().await;
        assert!(open.iter().all(|it| it["followUp"]["kind"] == "distribution"), "{open:?}");
    }
}

#[tokio::test]
async fn only_the_chair_sends_back_and_only_the_draft_that_they_have_read() {
    let Heard { office, wren, .. } = Heard::at("derby").await;
    let minutes = office.begin_minutes().await;
    send_to_chair(&office).await;
    let is_offered = async |user: &Client| {
        user.get(&minutes).ok().await["minutes"]["operations"]
            .to_string()
            .contains("sendMinutesBack")
    };
    assert!(is_offered(&office.chair()).await);
    for user in [office.clerk(), office.worker()] {
        assert!(!is_offered(&user).await);
        send_back(&user, &minutes, COMMENT).await.expect(403);
    }
    // Whoever can approve for the chair can also send it back.
    let offers = office.head().get(&minutes).ok().await["minutes"]["operations"].to_string();
    assert_eq!(offers.contains("sendMinutesBack"), offers.contains("approveSittingMinutes"));
    send_back(&office.chair(), &minutes, "  ").await.expect(422);

    let read = office.chair().version(&minutes).await;
    office.write(&minutes, &wren, "Wren came to the panel.").await;
    let request = office.chair().request(Method::POST, &format!("{minutes}/return"));
    request.if_match(&read).json(&json!({ "comment": COMMENT })).await.expect(412);
    step(&office, "approve_minutes").await;
}

#[tokio::test]
async fn the_comment_is_hidden_from_those_who_read_only_their_own_children() {
    let Heard { office, wren, .. } = Heard::at("derby").await;
    let minutes = office.begin_minutes().await;
    send_to_chair(&office).await;
    send_back(&office.chair(), &minutes, COMMENT).ok().await;
    let task = id(&step(&office, "minutes").await);

    let paths = [
        minutes.clone(),
        format!("{minutes}/page"),
        format!("/sittings/{}", office.sitting),
        format!("/sittings/{}/minutes", office.sitting),
        "/tasks".to_owned(),
        "/tasks?code=minutes".to_owned(),
        format!("/tasks/{task}"),
        format!("/follow-ups/{task}"),
        format!("/cases/{}/overview", wren.case),
    ];
    for user in [office.worker(), office.user("manager", Role::TeamManager)] {
        user.get(&minutes).ok().await;
        for path in &paths {
            omits(&user.get(path).await.text, COMMENT);
        }
    }
    omits(&office.read(&format!("{minutes}?caseId={}", wren.case)).await.to_string(), COMMENT);
}

on_both_databases!(
    async fn the_comment_is_in_no_childs_copy_and_follows_a_redaction_and_a_disposal(
        database: &TestDatabase,
    ) {
        let Heard { office, wren, ash } = Heard::on(database, "derby").await;
        let minutes = office.begin_minutes().await;
        let comment = "Say that Wren Example lives in Mill Lane.";
        send_back(&office.chair(), &minutes, comment).ok().await;
        for (child, format) in [(&wren, "export"), (&ash, "export"), (&ash, "export/page")] {
            let copy = office.head().get(&format!("/cases/{}/{format}", child.case)).await;
            omits(&copy.expect(200).text, "Mill Lane");
        }

        let words = json!({ "caseId": wren.case, "scope": "text", "text": "Mill Lane", "reason": "entered_in_error" });
        redact(&office.app, "derby", &words).await;
        says(&text(&step(&office, "minutes").await["title"]), "Wren Example lives in [removed]");
        assert!(!stored(database).await.contains("mill lane"));

        let closure = format!("/cases/{}/closure", wren.case);
        office.head().put(&closure, json!({ "reason": "Entered in error." })).ok().await;
        let all = json!({ "caseId": wren.case, "scope": "case", "reason": "legal_obligation" });
        redact(&office.app, "derby", &all).await;
        says(&office.read(&minutes).await["sentBack"].to_string(), "Say that");
        assert!(!stored(database).await.contains("wren example"));
    }
);

#[tokio::test]
#[ignore = "needs Python: run ./test --all"]
async fn mail_sends_a_returned_draft_only_when_the_administrator_has_finished() {
    let (smtp, database) = (MailServer::start(), TestDatabase::sqlite());
    let mut settings = smtp.settings();
    settings.push(("PERMANENCE__MAIL__LOOK_EVERY_SECONDS", "3600"));
    let office = Office::start(&database, councils(), &settings, "derby", PANEL).await;
    let people = office.clerk().all("/people").await;
    let chair = id(people.iter().find(|it| it["reference"] == "chair").expect("the chair"));
    let email = json!({ "email": "chair@anytown.example" });
    office.clerk().patch(&format!("/people/{chair}"), email).ok().await;
    let ash = office.booked("Ash", super::MATCH, json!({})).await;
    office.sit().await;
    let post = "head_of_service_specialist_services";
    let present = json!([
        { "role": post, "capacity": "member", "personRef": "chair" },
        { "role": "iro_representative", "capacity": "member" },
    ]);
    office.clerk().attend(&office.sitting, &json!({ "chair": post, "present": present })).await;
    office.decide(&ash, "approved", super::timescale()).await;
    let sent_until = async |day: &str| {
        office.on(day);
        office.app.send_mail("derby").await;
        smtp.received().iter().filter(|it| it.body.contains("read and approve")).count()
    };
    let minutes = office.begin_minutes().await;
    assert_eq!(sent_until("03-26").await, 1);

    send_back(&office.chair(), &minutes, COMMENT).ok().await;
    assert_eq!(sent_until("03-27").await, 1);
    office.write(&minutes, &ash, "The aunt attended.").await;
    assert_eq!(sent_until("03-30").await, 1);
    send_to_chair(&office).await;
    assert_eq!(sent_until("03-30").await, 2);
    assert!(smtp.received().iter().all(|it| !it.body.contains("aunt")));
}
