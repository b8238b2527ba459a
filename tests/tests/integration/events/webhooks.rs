//! Each change reaches every webhook once, signed, whatever fails in between.

use std::collections::BTreeSet;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};
use standardwebhooks::Webhook;

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::receiver::{Delivered, Receiver};
use crate::support::{Callers, Day, NOW, Process, TestApp, councils, wait_until};

const PRIVATE: (&str, &str) = ("PERMANENCE__WEBHOOKS__ALLOW_PRIVATE_ADDRESSES", "true");
const SOON: (&str, &str) = ("PERMANENCE__WEBHOOKS__RETRY_AFTER_SECONDS", "[1, 1, 1, 1, 1]");
const BRIEF: (&str, &str) = ("PERMANENCE__WEBHOOKS__TIMEOUT_SECONDS", "1");

async fn start(database: &TestDatabase) -> Day {
    let app = TestApp::with(database.clone(), councils(), NOW, &[PRIVATE, SOON, BRIEF]).await;
    Day { app, council: "derby" }
}

async fn register(day: &Day, body: &Value) -> Value {
    day.post(Role::IntegrationClient, "/webhooks", body).created().await
}

async fn open(day: &Day, reference: &str) -> Value {
    day.by(Role::HeadOfService).case(reference).set("givenName", "Wren").create().await
}

fn key(registered: &Value) -> Webhook {
    Webhook::new(registered["signingKey"].as_str().expect("a key")).expect("a valid key")
}

fn is_signed(delivered: &Delivered, key: &Webhook) -> bool {
    key.verify(delivered.body.as_bytes(), &delivered.headers).is_ok()
}

/// Waits until the list of deliveries says this of an event.
async fn until(day: &Day, webhook: &Value, event: &str, status: &str) -> Value {
    let path =
        format!("/webhooks/{}/deliveries", webhook["webhook"]["id"].as_str().expect("an id"));
    wait_until(30, async || {
        let page = day.get(Role::IntegrationClient, &path).ok().await;
        let items = page["items"].as_array().expect("deliveries");
        let found = items.iter().find(|one| one["eventId"] == event && one["status"] == status);
        found.cloned().ok_or_else(|| format!("the delivery did not become {status}"))
    })
    .await
}

on_both_databases!(
    async fn a_change_is_delivered_with_a_valid_signature(database: &TestDatabase) {
        let day = start(database).await;
        open(&day, "CH-0").await;
        let receiver = Receiver::start(&[]);
        let made = register(&day, &json!({ "url": receiver.address() })).await;
        let cases = [open(&day, "CH-1").await, open(&day, "CH-2").await];
        let delivered = receiver.take(3);
        assert!(delivered.iter().all(|one| is_signed(one, &key(&made))));
        let events: Vec<Value> = delivered.iter().map(Delivered::json).collect();
        assert_eq!(events[0]["type"], "permanence.webhook.created");
        assert_eq!(
            [&events[1]["subject"], &events[2]["subject"]],
            [&cases[0]["id"], &cases[1]["id"]]
        );
        assert_eq!(delivered[1].headers["content-type"], "application/cloudevents+json");
        assert!(!delivered.iter().any(|one| one.body.contains("CH-") || one.body.contains("Wren")));
        let feed = day.get(Role::IntegrationClient, "/events").ok().await;
        assert_eq!(
            feed["items"].as_array().expect("events")[1..],
            events,
            "the feed has the same events"
        );
        let etag = day
            .get(
                Role::IntegrationClient,
                &format!("/webhooks/{}", made["webhook"]["id"].as_str().expect("an id")),
            )
            .await;
        assert!(!etag.text.contains("whsec_"), "the key is returned only once");
    }

    async fn a_failed_delivery_is_repeated_with_the_same_id(database: &TestDatabase) {
        let day = start(database).await;
        let receiver = Receiver::start(&[
            Some((503, "retry-after: 1\r\n")),
            Some((302, "location: /other\r\n")),
            None,
        ]);
        let made =
            register(&day, &json!({ "url": receiver.address(), "recordKinds": ["case"] })).await;
        open(&day, "CH-1").await;
        // Refused, redirected, not answered, and at last accepted.
        let attempts = receiver.take(4);
        let ids: BTreeSet<String> = attempts.iter().map(Delivered::id).collect();
        assert_eq!(ids.len(), 1, "{attempts:?}");
        let done = until(&day, &made, &attempts[0].id(), "delivered").await;
        assert_eq!((&done["attempts"], &done["problem"]), (&json!(4), &json!(null)), "{done}");

        let path = day.path(&format!(
            "/webhook-deliveries/{}/redelivery",
            done["id"].as_str().expect("an id")
        ));
        let again = day.by(Role::IntegrationClient).request(Method::POST, &path).await;
        again.expect(200);
        assert_eq!(receiver.next().id(), attempts[0].id());
        until(&day, &made, &attempts[0].id(), "delivered").await;
    }

    async fn a_restriction_is_the_last_event_of_a_case_also_on_redelivery(database: &TestDatabase) {
        let day = start(database).await;
        let receiver = Receiver::start(&[]);
        let body = json!({ "url": receiver.address(), "recordKinds": ["case"] });
        let made = day.post(Role::HeadOfService, "/webhooks", &body).created().await;
        let case = format!("/cases/{}", open(&day, "CH-1").await["id"].as_str().expect("an id"));
        let created = receiver.next().id();
        let done = until(&day, &made, &created, "delivered").await;
        // The client sets another address, and does not get the access of the head of service with it.
        let webhook =
            day.path(&format!("/webhooks/{}", made["webhook"]["id"].as_str().expect("an id")));
        let change = json!({ "url": format!("{}/new", receiver.address()) });
        day.patch(Role::IntegrationClient, &webhook, change).if_match("*").await.expect(200);
        let restrict =
            day.by(Role::HeadOfService).request(Method::PUT, &format!("{case}/restriction"));
        let body = json!({ "restricted": true, "people": ["test-head_of_service"], "reason": "A colleague's niece." });
        restrict.if_match("*").json(&body).send().await.expect(200);
        assert_eq!(receiver.next().json()["data"]["restricted"], true);

        let again = day.path(&format!(
            "/webhook-deliveries/{}/redelivery",
            done["id"].as_str().expect("an id")
        ));
        day.by(Role::IntegrationClient).request(Method::POST, &again).await.expect(200);
        assert_eq!(until(&day, &made, &created, "failed").await["problem"], "withheld");
        assert!(receiver.rest().is_empty());
    }

    async fn a_receiver_that_hangs_delays_nobody_else(database: &TestDatabase) {
        let day = start(database).await;
        let (slow, quick) = (Receiver::start(&[None; 50]), Receiver::start(&[]));
        for receiver in [&slow, &quick] {
            register(&day, &json!({ "url": receiver.address(), "recordKinds": ["case"] })).await;
        }
        for number in 0..10 {
            open(&day, &format!("CH-{number}")).await;
        }
        assert_eq!(quick.take(10).iter().map(Delivered::id).collect::<BTreeSet<_>>().len(), 10);
        let attempts = slow.rest().len();
        assert!(attempts <= 10, "{attempts} attempts at a receiver that does not answer");
    }

    async fn a_new_key_replaces_the_old_one_gradually(database: &TestDatabase) {
        let day = start(database).await;
        let receiver = Receiver::start(&[]);
        let made =
            register(&day, &json!({ "url": receiver.address(), "recordKinds": ["case"] })).await;
        let path = format!("/webhooks/{}", made["webhook"]["id"].as_str().expect("an id"));
        let rotated = day
            .change(Role::HeadOfService, &path, &format!("{path}/secret-rotation"), &json!({}))
            .await;
        let rotated = rotated.expect(200).json();
        open(&day, "CH-1").await;
        let delivered = receiver.next();
        assert!(is_signed(&delivered, &key(&made)) && is_signed(&delivered, &key(&rotated)));
        assert_ne!(made["signingKey"], rotated["signingKey"]);
    }

    async fn a_receiver_can_end_a_webhook(database: &TestDatabase) {
        let day = start(database).await;
        let receiver = Receiver::start(&[Some((410, ""))]);
        let made =
            register(&day, &json!({ "url": receiver.address(), "recordKinds": ["case"] })).await;
        open(&day, "CH-1").await;
        let ended = receiver.next();
        until(&day, &made, &ended.id(), "retrying").await;
        let path = format!("/webhooks/{}", made["webhook"]["id"].as_str().expect("an id"));
        let now = day.get(Role::IntegrationClient, &path).await.expect(200);
        assert_eq!(now.json()["status"], "disabled", "{}", now.text);
        let trail = day.get(Role::Auditor, "/audit-events?operation=deliverWebhooks").ok().await;
        assert_eq!(trail["items"][0]["subjectId"], made["webhook"]["id"], "{trail}");
        // Changes are kept for it until it is active again.
        open(&day, "CH-2").await;
        let body = json!({ "status": "active" });
        day.patch(Role::IntegrationClient, &path, body).if_match(now.etag()).await.expect(200);
        let events: BTreeSet<String> = receiver.take(2).iter().map(Delivered::id).collect();
        assert!(events.contains(&ended.id()) && events.len() == 2);
    }

    async fn several_servers_share_the_work(database: &TestDatabase) {
        if !database.url().starts_with("postgres") {
            return;
        }
        let (day, other) = (start(database).await, start(database).await);
        let receiver = Receiver::start(&[]);
        register(&day, &json!({ "url": receiver.address(), "recordKinds": ["case"] })).await;
        for number in 0..20 {
            open(if number % 2 == 0 { &day } else { &other }, &format!("CH-{number}")).await;
        }
        let ids: Vec<String> = receiver.take(20).iter().map(Delivered::id).collect();
        assert_eq!(ids.iter().collect::<BTreeSet<_>>().len(), 20, "each change arrives once");
        assert!(receiver.rest().is_empty());
    }

    async fn private_addresses_are_refused(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        for (url, code) in [
            ("https://127.0.0.1/hook", "private_address"),
            ("http://systems.example.org/hook", "not_https"),
            ("https://me:word@systems.example.org/hook", "has_password"),
            ("systems", "invalid_value"),
        ] {
            let refused =
                day.post(Role::IntegrationClient, "/webhooks", json!({ "url": url })).await;
            assert_eq!(
                refused.faults(),
                [("/url".to_owned(), code.to_owned())],
                "{url}: {}",
                refused.text
            );
        }
        let body = json!({ "url": "https://systems.example.org/hook" });
        day.post(Role::PanelAdministrator, "/webhooks", &body).await.problem(403, "forbidden");
    }
);

#[tokio::test]
async fn deliveries_begin_without_a_restart_once_the_machine_has_ca_certificates() {
    let home = tempfile::tempdir().expect("a folder");
    let file = home.path().join("certificates.pem");
    std::fs::write(&file, "").expect("a file");
    let certificates = ("SSL_CERT_FILE", file.to_str().expect("text"));
    let server = Process::start(home.path(), &[PRIVATE, SOON, certificates, ("SSL_CERT_DIR", "")]);
    let receiver = Receiver::start(&[]);
    let request = server.ask(Role::IntegrationClient, Method::POST, "/webhooks");
    request.json(&json!({ "url": receiver.address() })).send().await.expect(201);
    server.logs("`ca-certificates`");

    let installed = rcgen::generate_simple_self_signed(["localhost".to_owned()]);
    std::fs::write(&file, installed.expect("a certificate").cert.pem()).expect("a file");
    assert_eq!(receiver.next().json()["type"], "permanence.webhook.created");
}
