//! Which messages arrive, on which day and for whom, from stored records and through a real mail server.

mod access;
mod cover;
mod decisions;
mod month;
mod people;
mod posts;
mod relay;
mod undated;

use std::sync::atomic::{AtomicI64, Ordering};

use chrono::DateTime;
use permanence_api::auth::Role;
use permanence_api::clock::Clock;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::plain_words::code_in;
use crate::support::smtp::{MailServer, Received};
use crate::support::{Client, TestApp, councils};

const ADMINISTRATOR: Who = ("admin", Role::PanelAdministrator);
const ALEX: Who = ("alex", Role::SocialWorker);
const BO: Who = ("bo", Role::SocialWorker);
const CHAIR: Who = ("chair", Role::PanelChair);

type Who = (&'static str, Role);

/// One council in March 2026.
struct Office {
    council: &'static str,
    servers: Vec<TestApp>,
    smtp: MailServer,
    time: &'static AtomicI64,
    /// Number of messages that the test has looked at.
    seen: usize,
}

impl Office {
    async fn open(database: &TestDatabase, council: &'static str, count: usize) -> Self {
        let time = Box::leak(Box::new(AtomicI64::new(0)));
        let mut office =
            Self { council, servers: Vec::new(), smtp: MailServer::start(), time, seen: 0 };
        office.on(2);
        let mut settings = office.smtp.settings();
        settings.push(("PERMANENCE__MAIL__LOOK_EVERY_SECONDS", "3600"));
        let mut servers = Vec::new();
        for _ in 0..count {
            let clock = Clock::Moved(office.time);
            servers.push(TestApp::with_clock(database.clone(), councils(), clock, &settings).await);
        }
        office.servers = servers;
        office
    }

    fn on(&self, day: u32) {
        self.on_date(&format!("2026-03-{day:02}"));
    }

    fn on_date(&self, date: &str) {
        let now = DateTime::parse_from_rfc3339(&format!("{date}T08:00:00Z")).unwrap();
        self.time.store(now.timestamp(), Ordering::SeqCst);
    }

    fn user(&self, (user, role): Who) -> Client {
        self.servers[0].user(self.council, user, role, &["north"]).any_version()
    }

    async fn call(&self, who: Who, call: &str, body: Value) -> Value {
        self.user(who).step(call, body).success().await
    }

    async fn create(&self, who: Who, path: &str, body: Value, id: &str) -> String {
        let made = self.call(who, &format!("POST {path}"), body).await;
        let id = made.pointer(id).and_then(Value::as_str);
        id.unwrap_or_else(|| panic!("no id in {made}")).to_owned()
    }

    async fn person(&self, user: &str, role: &str, team: &str) -> String {
        let person = self.user(ADMINISTRATOR).person(user, &format!("{user} Invented"));
        let email = format!("{user}@anytown.example");
        person.set("roles", [role]).set("team", team).set("email", email).id().await
    }

    /// Two social workers with their manager, and the manager of another team.
    async fn staff(&self) -> [String; 4] {
        [
            self.person("alex", "social_worker", "north").await,
            self.person("bo", "social_worker", "north").await,
            self.person("manager", "team_manager", "north").await,
            self.person("stranger", "team_manager", "south").await,
        ]
    }

    async fn member(&self, user: &str, role: &str) {
        let email = format!("{user}@anytown.example");
        self.user(ADMINISTRATOR).person(user, "Kit Invented").set("email", email).create().await;
        let term = json!({ "role": role, "name": "Kit Invented", "personRef": user });
        self.call(ADMINISTRATOR, "POST /members", term).await;
    }

    async fn child(&self, worker: Who, reference: &str, since: &str) -> String {
        let body = json!({
            "reference": reference, "givenName": "Wren", "familyName": "Finch", "dateOfBirth": "2017-05-04",
            "socialWorker": worker.0, "team": "north",
        });
        let id = self.create(worker, "/cases", body, "/id").await;
        let details =
            json!({ "start": "S", "legalStatus": "C2", "placement": "U6", "provider": "PR1" });
        let episode = json!({ "kind": "episode", "startedOn": since, "details": details });
        self.call(worker, &format!("POST /cases/{id}/care-events"), episode).await;
        id
    }

    async fn sitting(&self, day: &str) -> String {
        let body = json!({
            "heldOn": day, "startTime": "09:30", "endTime": "16:00", "location": "Room 2; County Hall",
            "reason": "As agreed.",
        });
        self.create(ADMINISTRATOR, "/sittings", body, "/made/0/id").await
    }

    async fn book(&self, who: Who, case: &str, sitting: &str, request: &str) -> String {
        let body = json!({ "caseId": case, "sittingId": sitting, "requestType": request });
        self.create(who, "/bookings", body, "/booking/id").await
    }

    async fn paper(&self, who: Who, booking: &str, document: &str) {
        self.call(
            who,
            &format!("POST /bookings/{booking}/papers"),
            json!({ "document": document }),
        )
        .await;
    }

    async fn list(&self, who: Who, path: &str) -> Vec<Value> {
        self.user(who).get(path).items().await
    }

    async fn tasks(&self, who: Who, filters: &str) -> Vec<Value> {
        self.user(who).tasks(filters).await
    }

    /// Lets all servers send at once, and returns the messages that have arrived since the last time.
    async fn deliver(&mut self) -> Vec<Received> {
        match self.servers.as_slice() {
            [one, other] => {
                tokio::join!(one.send_mail(self.council), other.send_mail(self.council));
            }
            all => {
                all[0].send_mail(self.council).await;
            }
        }
        let new = self.smtp.received().split_off(self.seen);
        self.seen += new.len();
        for message in &new {
            let all = format!("{} {} {:?}", message.subject, message.body, message.calendar);
            assert!(["Wren", "Finch", "CH-"].iter().all(|word| !all.contains(word)), "{all}");
            assert_eq!(code_in(&format!("{} {}", message.subject, message.body)), None, "{all}");
        }
        new
    }
}

/// The value of a property of the calendar part.
fn property(message: &Received, name: &str) -> Option<String> {
    let text = message.calendar.as_ref()?.replace('\r', "").replace("\n ", "");
    let line = text.lines().find(|line| line.split([':', ';']).next() == Some(name))?;
    Some(line.split_once(':')?.1.to_owned())
}

/// Each message as `alex: Subject`, or with the day of its entry as `alex: Subject, 2 April [REQUEST]`, in the order of the alphabet.
fn headings(messages: &[Received]) -> Vec<String> {
    let heading = |message: &Received| {
        let entry = property(message, "METHOD").map(|method| {
            assert_eq!(property(message, "SUMMARY").as_ref(), Some(&message.subject));
            let is_released = method == "CANCEL" && !message.subject.starts_with("Cancelled");
            assert_eq!(property(message, "STATUS").is_none(), is_released);
            let start = property(message, "DTSTART").unwrap();
            let day = chrono::NaiveDate::parse_from_str(&start[..8], "%Y%m%d").unwrap();
            format!(", {} [{method}]", day.format("%-d %B"))
        });
        let method = entry.unwrap_or_default();
        let to = message.to.join(", ").replace("@anytown.example", "");
        format!("{to}: {}{method}", message.subject)
    };
    let mut all: Vec<String> = messages.iter().map(heading).collect();
    all.sort();
    all
}
