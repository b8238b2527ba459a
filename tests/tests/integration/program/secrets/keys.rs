//! Secrets under a key that is not in the database.

use std::path::Path;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};
use standardwebhooks::Webhook;

use super::{containing, fails, succeeds};
use crate::databases::TestDatabase;
use crate::support::receiver::Receiver;
use crate::support::{Answered, Process};

/// A server's folder and database, and a receiver of webhooks.
struct Site {
    home: tempfile::TempDir,
    database: TestDatabase,
    receiver: Receiver,
}

impl Site {
    fn new(database: &TestDatabase) -> Self {
        let home = tempfile::tempdir().expect("a folder");
        Self { home, database: database.clone(), receiver: Receiver::start(&[]) }
    }

    /// The settings with a file that has a key for each of these digits; without any, with no file.
    fn settings(&self, digits: &str) -> [(&str, &str); 3] {
        let keys: String =
            digits.chars().map(|digit| digit.to_string().repeat(64) + "\n").collect();
        std::fs::write(self.home.path().join("keys"), format!("# invented\n{keys}"))
            .expect("a file");
        [
            ("PERMANENCE__DATABASE__URL", self.database.url()),
            ("PERMANENCE__WEBHOOKS__ALLOW_PRIVATE_ADDRESSES", "true"),
            ("PERMANENCE__SECRETS__KEY_FILE", if digits.is_empty() { "" } else { "keys" }),
        ]
    }

    fn start(&self, digits: &str) -> Process {
        Process::start(self.home.path(), &self.settings(digits))
    }

    fn refuses(&self, digits: &str, why: &str) {
        for command in [["serve"].as_slice(), &["config", "check"]] {
            fails(self.home.path(), command, &self.settings(digits), why);
        }
    }

    /// The responses to the creation of a webhook and a calendar feed.
    async fn create(&self, server: &Process, key: &str) -> [Answered; 2] {
        let body = json!({ "url": self.receiver.address(), "recordKinds": ["case"] });
        let webhook = server.ask(Role::IntegrationClient, Method::POST, "/webhooks");
        let feed = server.ask(Role::PanelAdministrator, Method::POST, "/calendar-feeds");
        [
            webhook.key(key).json(&body).send().await.expect(201),
            feed.key(key).json(&json!({ "panel": "permanence_panel" })).send().await.expect(201),
        ]
    }

    async fn assert_repeats(&self, server: &Process, key: &str, first: &[Answered; 2]) {
        for (again, first) in self.create(server, key).await.iter().zip(first) {
            assert_eq!(
                (&again.text, again.header("location")),
                (&first.text, first.header("location"))
            );
        }
    }

    /// Creates a case, and checks that its one delivery is signed with these keys.
    async fn assert_signs(&self, server: &Process, reference: &str, keys: &[&str]) {
        let case = server.create_case(reference).await.expect(201).json();
        let mut deliveries = std::iter::repeat_with(|| self.receiver.next());
        let delivered =
            deliveries.find(|it| it.body.contains(text(&case["id"]))).expect("a delivery");
        for key in keys {
            let key = Webhook::new(key).expect("a key");
            key.verify(delivered.body.as_bytes(), &delivered.headers).expect("it is signed");
        }
    }

    /// Whether any byte of the SQLite files, or a row of PostgreSQL, has this text.
    async fn shows(&self, secret: &str) -> bool {
        if !self.database.url().starts_with("postgres") {
            return !containing(Path::new(self.database.url()).parent().unwrap(), secret)
                .is_empty();
        }
        let rows = ["webhooks", "idempotency_keys", "audit_events", "calendar_feeds"]
            .map(|table| format!("SELECT t::text AS line FROM {table} t"));
        self.database.lines(&rows.join(" UNION ALL ")).await.concat().contains(secret)
    }
}

fn text(value: &Value) -> &str {
    value.as_str().expect("text")
}

/// The key of the webhook and that of the calendar.
fn secrets([webhook, feed]: &[Answered; 2]) -> [String; 2] {
    let calendar = feed.header("location").rsplit('/').nth(1).expect("a key");
    [text(&webhook.json()["signingKey"]).to_owned(), calendar.to_owned()]
}

async fn rotate(server: &Process, webhook: &Answered) -> String {
    let path = format!("/webhooks/{}/secret-rotation", text(&webhook.json()["webhook"]["id"]));
    let rotated =
        server.ask(Role::IntegrationClient, Method::POST, &path).if_match("*").send().await;
    text(&rotated.expect(200).json()["signingKey"]).to_owned()
}

crate::on_both_databases!(
    async fn existing_secrets_are_encrypted_and_the_key_can_be_replaced(database: &TestDatabase) {
        let site = Site::new(database);
        let server = site.start("");
        let made = site.create(&server, "first").await;
        let [former, calendar] = secrets(&made);
        let current = rotate(&server, &made[0]).await;
        let case = server.ask(Role::HeadOfService, Method::POST, "/cases").key("first");
        case.json(&json!({ "reference": "plain" })).send().await.expect(201);
        server.stop();
        for secret in [&former, &current, &calendar] {
            assert!(site.shows(secret).await);
        }
        let said = succeeds(site.home.path(), &["config", "check"], &site.settings("a"));
        assert!(said.contains("the next start encrypts 3 record(s)"), "{said}");

        for digits in ["a", "ba", "b"] {
            let server = site.start(digits);
            assert_eq!(
                server.log().contains("secrets encrypted"),
                digits != "b",
                "{}",
                server.log()
            );
            site.assert_repeats(&server, "first", &made).await;
            site.assert_signs(&server, digits, &[&former, &current]).await;
            for secret in [&former, &current, &calendar] {
                assert!(!site.shows(secret).await && !server.log().contains(secret));
            }
            server.stop();
        }
        let others = "SELECT body AS line FROM idempotency_keys WHERE operation LIKE '%/cases'";
        assert!(database.lines(others).await.concat().contains("\"plain\""));
    }

    async fn new_secrets_are_never_stored_plain(database: &TestDatabase) {
        let site = Site::new(database);
        let server = site.start("a");
        let made = site.create(&server, "first").await;
        let [former, calendar] = secrets(&made);
        let current = rotate(&server, &made[0]).await;
        site.assert_repeats(&server, "first", &made).await;
        site.assert_signs(&server, "a", &[&former, &current]).await;
        assert_eq!(server.get(made[1].header("location")).await.status, 200);
        for secret in [&former, &current, &calendar] {
            assert!(!site.shows(secret).await);
        }
        // A secret is bound to its record.
        site.create(&server, "second").await;
        server.stop();
        database.run("UPDATE webhooks SET secret = (SELECT max(secret) FROM webhooks)").await;
        site.refuses("a", "1 record(s) of the database have secrets");
    }

    async fn without_its_key_the_server_starts_only_after_the_secrets_are_discarded(
        database: &TestDatabase,
    ) {
        let site = Site::new(database);
        let server = site.start("a");
        let made = site.create(&server, "first").await;
        server.stop();
        site.refuses("", "3 record(s) of the database have secrets that are encrypted, but");
        fails(site.home.path(), &["secrets", "discard-lost"], &site.settings(""), "is not set");
        site.refuses("b", "permanence secrets discard-lost");
        site.refuses("ax", "`secrets.key_file`: keys has no key on line 3");
        site.refuses("#", "contains no key");
        let discard = |digits| {
            succeeds(site.home.path(), &["secrets", "discard-lost"], &site.settings(digits))
        };
        assert!(discard("a").contains("0 webhook(s) and 0 stored"));
        assert!(discard("b").contains("1 webhook(s) and 2 stored"));

        let server = site.start("b");
        assert_eq!(server.get(made[1].header("location")).await.status, 200);
        let path = format!("/webhooks/{}", text(&made[0].json()["webhook"]["id"]));
        let webhook = server.ask(Role::IntegrationClient, Method::GET, &path).send().await.json();
        assert!(webhook["status"] == "disabled" && text(&webhook["statusReason"]).contains("lost"));
        let key = rotate(&server, &made[0]).await;
        let change = server.ask(Role::IntegrationClient, Method::PATCH, &path).if_match("*");
        change.merge_patch(&json!({ "status": "active" })).send().await.expect(200);
        site.assert_signs(&server, "a", &[&key]).await;
        assert!(succeeds(site.home.path(), &["verify"], &site.settings("b")).contains("intact"));
    }

    async fn a_server_without_the_key_of_another_one_sends_nothing(database: &TestDatabase) {
        let (site, other) = (Site::new(database), Site::new(database));
        let (behind, server) = (other.start(""), site.start("a"));
        let made = site.create(&server, "first").await;
        server.stop();
        behind.create_case("waits").await.expect(201);
        behind.logs("this server cannot sign");
        behind.stop();
        assert!(site.receiver.rest().is_empty());
        let _server = site.start("a");
        let (key, delivered) =
            (Webhook::new(&secrets(&made)[0]).expect("a key"), site.receiver.next());
        key.verify(delivered.body.as_bytes(), &delivered.headers).expect("it is signed");
    }
);
