//! Sending mail when something fails: the mail server, an address, or one of our own servers.

use std::process::Output;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::databases::TestDatabase;
use crate::support::smtp::{MailServer, PASSWORD, Received};
use crate::support::{Answered, Callers, Client, NOW, Process, wait_until};

const MAIL: &str = "/webhooks/00000000-0000-7000-8000-000000000001";

/// The mail server needs Python with `aiosmtpd`, so the test on SQLite is left to `./test` too.
macro_rules! with_a_mail_server {
    ($($name:ident),+) => {$(
        mod $name {
            #[tokio::test]
            #[ignore = "needs aiosmtpd: run ./test --all"]
            async fn sqlite() {
                super::$name(&super::TestDatabase::sqlite()).await;
            }

            #[tokio::test]
            #[ignore = "needs PostgreSQL and aiosmtpd: run ./test --all"]
            async fn postgres() {
                super::$name(&super::TestDatabase::postgres()).await;
            }
        }
    )+};
}

with_a_mail_server!(
    two_servers_send_each_message_once,
    a_crash_repeats_the_message_with_its_id,
    an_outage_delays_only_what_still_matters,
    a_bad_address_holds_up_no_other,
    an_unclear_refusal_is_judged_by_the_other_messages
);

/// A server that looks for messages every second.
struct Office {
    server: Process,
    _home: TempDir,
}

fn settings<'a>(database: &'a TestDatabase, smtp: &'a MailServer) -> Vec<(&'a str, &'a str)> {
    let mut all = smtp.settings();
    all.extend([
        ("PERMANENCE__DATABASE__URL", database.url()),
        ("PERMANENCE__CLOCK__FIXED", NOW),
        ("PERMANENCE__MAIL__LOOK_EVERY_SECONDS", "1"),
        ("PERMANENCE__WEBHOOKS__RETRY_AFTER_SECONDS", "[3600]"),
    ]);
    all
}

impl Callers for Office {
    fn by(&self, role: Role) -> Client {
        self.server.client("derby", role)
    }
}

impl Office {
    fn open(settings: &[(&str, &str)]) -> Self {
        let home = tempfile::tempdir().unwrap();
        Self { server: Process::start(home.path(), settings), _home: home }
    }

    /// Appoints a member for each mailbox, and returns the ids of the people.
    async fn appoint(&self, mailboxes: &[&str]) -> Vec<Value> {
        let post = self.get(Role::HeadOfService, "").await.json()["panels"][0]["posts"][0].clone();
        let mut ids = Vec::new();
        for mailbox in mailboxes {
            let (reference, name) = (format!("member-{mailbox}"), "Robin Testperson");
            let email = format!("{mailbox}@anytown.example");
            let person =
                self.by(Role::PanelAdministrator).person(&reference, name).set("email", email);
            ids.push(person.create().await["id"].clone());
            let member = json!({ "role": post, "name": name, "personRef": reference, "fromOn": "2026-01-05" });
            self.post(Role::PanelAdministrator, "/members", member).await.expect(201);
        }
        ids
    }

    /// Creates a sitting, to which each member is invited.
    async fn sitting(&self, body: Value) -> Value {
        self.post(Role::PanelAdministrator, "/sittings", body).created().await["made"][0].clone()
    }

    /// Waits until the list of deliveries has this number with this value.
    async fn deliveries(&self, count: usize, member: &str, value: &str) -> Vec<Value> {
        wait_until(90, async || {
            let page = self.get(Role::HeadOfService, "/mail-deliveries").ok().await;
            let all = page["items"].as_array().unwrap().iter();
            let found: Vec<Value> = all.filter(|one| one[member] == value).cloned().collect();
            if found.len() == count {
                Ok(found)
            } else {
                Err(format!("{page}\n{}", self.server.log()))
            }
        })
        .await
    }

    async fn redeliver(&self, delivery: &Value) -> Answered {
        let id = delivery["id"].as_str().unwrap();
        self.by(Role::HeadOfService)
            .request(Method::POST, &format!("/webhook-deliveries/{id}/redelivery"))
            .await
    }
}

fn mailboxes(received: &[Received]) -> Vec<&str> {
    let to = received.iter().flat_map(|message| &message.to);
    let mut all: Vec<&str> = to.map(|to| to.trim_end_matches("@anytown.example")).collect();
    all.sort_unstable();
    all
}

async fn two_servers_send_each_message_once(database: &TestDatabase) {
    let smtp = MailServer::start();
    let [one, other] = [(); 2].map(|()| Office::open(&settings(database, &smtp)));
    let members = ["a", "b", "c", "d", "e", "f", "g", "h"];
    one.appoint(&members).await;
    let location = "Room <b>1</b>\r\nBcc: z@anytown.example\r\n.\r\nCafé";
    other.sitting(json!({ "heldOn": "2026-03-25", "location": location })).await;
    let delivered = one.deliveries(8, "status", "delivered").await;
    let received = smtp.received();
    assert_eq!(mailboxes(&received), members);
    for message in &received {
        let (headers, _) = message.raw.split_once("\r\n\r\n").unwrap();
        assert!(!headers.contains("Bcc") && !message.raw.contains("text/html"), "{}", message.raw);
        assert!(message.calendar.as_ref().unwrap().contains("Café"), "{}", message.raw);
        let id = |one: &Value| format!("<{}@anytown.example>", one["eventId"].as_str().unwrap());
        assert!(delivered.iter().any(|one| id(one) == message.message_id), "{headers}");
    }

    let released = one.get(Role::HeadOfService, &format!("{MAIL}/deliveries")).ok().await;
    assert_eq!(released["items"], json!(delivered));
    one.get(Role::SocialWorker, "/mail-deliveries").await.expect(403);

    // Clients of webhooks meet nothing new.
    assert_eq!(one.get(Role::HeadOfService, "/webhooks").await.json()["items"], json!([]));
    one.get(Role::HeadOfService, MAIL).await.expect(404);
    let removal = one.server.ask(Role::HeadOfService, Method::DELETE, MAIL).if_match("\"1\"");
    removal.send().await.expect(404);
    assert_eq!(delivered[0]["operations"], json!([]));
    one.redeliver(&delivered[0]).await.expect(409);
}

async fn a_crash_repeats_the_message_with_its_id(database: &TestDatabase) {
    let mut smtp = MailServer::start();
    smtp.hang();
    let first = Office::open(&settings(database, &smtp));
    first.appoint(&["a", "b"]).await;
    first.sitting(json!({ "heldOn": "2026-03-25" })).await;
    smtp.wait_for(1).await;
    first.server.kill();
    smtp.recover();

    let second = Office::open(&settings(database, &smtp));
    second.deliveries(2, "status", "delivered").await;
    let received = smtp.received();
    assert_eq!(mailboxes(&received), ["a", "a", "b"]);
    assert_eq!(received[0].message_id, received[1].message_id);
    assert_ne!(received[0].message_id, received[2].message_id);
}

async fn an_outage_delays_only_what_still_matters(database: &TestDatabase) {
    let mut smtp = MailServer::start();
    smtp.stop();
    let office = Office::open(&settings(database, &smtp));
    office.appoint(&["a", "b"]).await;
    office.sitting(json!({ "heldOn": "2026-03-25" })).await;
    let other = office.sitting(json!({ "heldOn": "2026-03-11" })).await;
    office.deliveries(4, "status", "retrying").await;
    // The schedule allows two attempts, but an outage uses up none.
    wait_until(90, async || {
        let log = office.server.log();
        if log.matches("not_reached:connection").count() > 2 { Ok(()) } else { Err(log) }
    })
    .await;
    let path = format!("/sittings/{}", other["id"].as_str().unwrap());
    let cancel = office.server.ask(Role::PanelAdministrator, Method::PATCH, &path);
    let cancel = cancel.if_match(office.get(Role::HeadOfService, &path).await.etag());
    cancel
        .merge_patch(&json!({ "status": "cancelled", "reason": "No room." }))
        .send()
        .await
        .expect(200);
    office.deliveries(2, "problem", "withheld").await;

    smtp.restart();
    office.deliveries(2, "status", "delivered").await;
    let received = smtp.received();
    assert_eq!(mailboxes(&received), ["a", "b"]);
    assert!(received.iter().all(|one| one.body.contains("25 March")), "{received:#?}");
}

async fn a_bad_address_holds_up_no_other(database: &TestDatabase) {
    let mut smtp = MailServer::start();
    let office = Office::open(&settings(database, &smtp));
    let people = office.appoint(&["refused", "busy", "fine"]).await;
    office.sitting(json!({ "heldOn": "2026-03-25" })).await;
    office.deliveries(1, "status", "delivered").await;
    assert_eq!(mailboxes(&smtp.received()), ["fine"]);
    let refused = office.deliveries(1, "status", "failed").await.remove(0);
    assert_eq!((&refused["personId"], &refused["responseStatus"]), (&people[0], &json!(550)));
    let tasks = office.server.ask(Role::PanelAdministrator, Method::GET, "/tasks?mine=true");
    assert!(tasks.send().await.expect(200).text.contains("correct_email_address"));

    let busy = office.deliveries(1, "status", "retrying").await.remove(0);
    assert_eq!((&busy["responseStatus"], &busy["attempts"]), (&json!(451), &json!(1)));
    smtp.recover();
    office.redeliver(&busy).await.expect(200);
    let person = format!("/people/{}", people[0].as_str().unwrap());
    let etag = office.get(Role::HeadOfService, &person).await.etag().to_owned();
    let change =
        office.server.ask(Role::PanelAdministrator, Method::PATCH, &person).if_match(&etag);
    change.merge_patch(&json!({ "email": "right@anytown.example" })).send().await.expect(200);
    office.deliveries(3, "status", "delivered").await;
    assert_eq!(mailboxes(&smtp.received()), ["busy", "fine", "right"]);

    let log = office.server.log();
    assert!(log.contains("550 5.1.1"), "{log}");
    assert!(
        ["anytown.example", "Testperson", PASSWORD].iter().all(|it| !log.contains(it)),
        "{log}"
    );
}

async fn an_unclear_refusal_is_judged_by_the_other_messages(database: &TestDatabase) {
    let mut smtp = MailServer::start();
    let off = [("PERMANENCE__MAIL__URL", "")];
    let office = Office::open(&[&settings(database, &smtp)[..], &off].concat());
    let mut send = |reply: &str| {
        smtp.refuse("(?!manager)", reply);
        run(&["jobs", "run"], &settings(database, &smtp), &[])
    };
    let tasks = async || {
        let path = "/tasks?code=correct_email_address";
        let tasks = office.get(Role::PanelAdministrator, path).ok().await;
        tasks["items"]
            .as_array()
            .unwrap()
            .iter()
            .map(|it| it["followUp"].clone())
            .collect::<Vec<_>>()
    };
    let people = office.appoint(&["a", "b", "c"]).await;
    let correct = async |person: &Value, email: &str| {
        let path = format!("/people/{}", person.as_str().unwrap());
        let etag = office.get(Role::HeadOfService, &path).await.etag().to_owned();
        let change = office.server.ask(Role::PanelAdministrator, Method::PATCH, &path);
        change.if_match(&etag).merge_patch(&json!({ "email": email })).send().await.expect(200);
    };
    office.sitting(json!({ "heldOn": "2026-03-25" })).await;
    let exchange = "550 5.4.1 Recipient address rejected: Access denied";

    // Everyone is refused.
    let (is_ok, text) = send(exchange);
    assert!(!is_ok && text.contains("3 waiting") && tasks().await.is_empty(), "{text}");

    // One is accepted.
    correct(&people[1], "manager@anytown.example").await;
    let (is_ok, text) = send(exchange);
    assert!(is_ok && text.contains("1 e-mails sent"), "{text}");
    let named = json!(tasks().await).to_string();
    let is_named = people.iter().map(|id| named.contains(id.as_str().unwrap()));
    assert!(is_named.eq([true, false, true]), "{named}");

    // The only message is refused.
    correct(&people[0], "mistyped@anytown.example").await;
    let (is_ok, text) = send("550 No such user");
    assert!(is_ok && tasks().await.len() == 2, "{text}");
    office.deliveries(0, "status", "retrying").await;
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn a_relay_that_has_accepted_nothing_gets_no_address_blamed() {
    let (database, mut smtp) = (TestDatabase::sqlite(), MailServer::start());
    let off = [("PERMANENCE__MAIL__URL", "")];
    let office = Office::open(&[&settings(&database, &smtp)[..], &off].concat());
    office.sitting(json!({ "heldOn": "2026-03-25" })).await;
    smtp.refuse("", "550 5.7.64 Relay access denied");
    // Each run finds one more member.
    for member in ["a", "b", "c"] {
        office.appoint(&[member]).await;
        let (is_ok, text) = run(&["jobs", "run"], &settings(&database, &smtp), &[]);
        assert!(!is_ok, "{text}");
    }
    let path = "/tasks?code=correct_email_address&status=open&status=completed&status=cancelled";
    assert_eq!(office.get(Role::PanelAdministrator, path).ok().await["items"], json!([]));
    smtp.recover();
    assert!(run(&["jobs", "run"], &settings(&database, &smtp), &[]).0);
    assert_eq!(mailboxes(&smtp.received()), ["a", "b", "c"]);
}

/// Runs a command, and returns whether it succeeded and all that it printed.
fn run(arguments: &[&str], usual: &[(&str, &str)], more: &[(&str, &str)]) -> (bool, String) {
    let home = tempfile::tempdir().unwrap();
    let Output { status, stdout, stderr } =
        Process::command(home.path(), arguments, &[usual, more].concat()).output().unwrap();
    let text = String::from_utf8([stdout, stderr].concat()).unwrap();
    assert!(!text.contains("s3cret"), "{text}");
    (status.success(), text)
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn the_check_names_what_is_wrong() {
    let (database, smtp) = (TestDatabase::sqlite(), MailServer::start());
    let usual = settings(&database, &smtp);
    let url = usual[0].1;
    let (plain, implicit) = (format!("{url}?tls=none"), url.replace("smtp:", "smtps:"));
    let wrong = ("PERMANENCE__MAIL__PASSWORD", "another s3cret");
    let token = ("PERMANENCE__MAIL__TOKEN_URL", smtp.token_url.as_str());
    let client = ("PERMANENCE__MAIL__CLIENT_ID", "panels");
    let no_user = [("PERMANENCE__MAIL__USER", ""), ("PERMANENCE__MAIL__PASSWORD", "")];
    for (more, expected) in [
        (&[][..], "ok      mail"),
        (&[token, client], "ok      mail"),
        (&[token, client, wrong], "answered 401 invalid_client"),
        (&[wrong], "not_reached:sign_in (535 5.7.8)"),
        (&no_user, "not_reached:sender (530 5.7.0)"),
        (&[("PERMANENCE__MAIL__CA_FILE", "")], "not_reached:certificate"),
        (&[("PERMANENCE__MAIL__CA_FILE", "/dev/null")], "`mail.ca_file`"),
        (&[("PERMANENCE__MAIL__FROM", "Panels")], "`mail.from`"),
        (&[("PERMANENCE__MAIL__URL", plain.as_str())], "not_reached:sign_in"),
        (&[("PERMANENCE__MAIL__URL", implicit.as_str())], "not_reached:tls"),
    ] {
        let (is_ok, text) = run(&["config", "check"], &usual, more);
        assert!(
            text.contains(expected) && is_ok == expected.starts_with("ok"),
            "{expected}: {text}"
        );
    }
    let (is_ok, text) = run(&["serve"], &usual, &[("PERMANENCE__MAIL__FROM", "Panels")]);
    assert!(!is_ok && text.contains("`mail.from`"), "{text}");
    assert!(smtp.received().is_empty());

    let no_password = [("PERMANENCE__MAIL__PASSWORD", "")];
    for (command, works) in [
        (&["backup", "copy"][..], true),
        (&["verify"], true),
        (&["serve"], false),
        (&["jobs", "run"], false),
    ] {
        let (is_ok, text) = run(command, &usual, &no_password);
        assert!(is_ok == works && text.contains("`mail.password`") != works, "{text}");
    }

    let mut smtp = smtp;
    smtp.refuse("", "550 5.7.64 Relay Access Denied");
    let (is_ok, text) = run(&["config", "check"], &settings(&database, &smtp), &[]);
    assert!(is_ok && text.contains("`mail.from` is refused (550 5.7.64)"), "{text}");
}

#[tokio::test]
#[ignore = "needs aiosmtpd: run ./test --all"]
async fn the_daily_work_sends_mail_only_if_it_is_on() {
    let (database, smtp) = (TestDatabase::sqlite(), MailServer::start());
    let (usual, off) = (settings(&database, &smtp), [("PERMANENCE__MAIL__URL", "")]);
    let office = Office::open(&[&usual[..], &off].concat());
    office.appoint(&["a"]).await;
    office.sitting(json!({ "heldOn": "2026-03-25" })).await;
    let (is_ok, text) = run(&["jobs", "run"], &usual, &off);
    assert!(is_ok && !text.contains("e-mails"), "{text}");
    office.deliveries(0, "sequence", "0").await;

    let (is_ok, text) = run(&["jobs", "run"], &usual, &[("PERMANENCE__MAIL__PASSWORD", "old")]);
    assert!(!is_ok && text.contains("1 waiting") && text.contains("sign_in"), "{text}");
    for expected in ["derby: 1 e-mails sent", "derby: 0 e-mails sent"] {
        let (is_ok, text) = run(&["jobs", "run"], &usual, &[]);
        assert!(is_ok && text.contains(expected), "{text}");
    }
    assert_eq!(mailboxes(&smtp.received()), ["a"]);
}

#[test]
fn the_demo_writes_its_messages_into_its_folder() {
    let folder = tempfile::tempdir().unwrap();
    let place = folder.path().to_str().unwrap();
    let demo = ["demo", "--once", "--port", "0", "--children", "24", "--folder", place];
    let (is_ok, text) = run(&demo, &[("PERMANENCE__CLOCK__FIXED", NOW)], &[]);
    assert!(is_ok, "{text}");
    let file = std::fs::read_dir(folder.path().join("mail")).expect(&text).next().unwrap();
    let message = std::fs::read_to_string(file.unwrap().path()).unwrap();
    assert!(message.contains("To: rowan.ashdown@anytown.example\r\n"), "{message}");
}
