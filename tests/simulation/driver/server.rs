//! A real server with a clock that moves, and the requests to it. A response that a user would not expect is a fault.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicI64, Ordering};

use chrono::NaiveDate;
use permanence_api::clock::Clock;
use permanence_api::plugins::Councils;
use permanence_tests::databases::TestDatabase;
use permanence_tests::support::{Answered, Asked, Client, TestApp};
use regex::Regex;
use reqwest::Method;
use serde_json::Value;

use crate::councils::Council;
use crate::fault::{Outcome, Symptom};
use crate::model::staff::Person;
use crate::model::world::FIRST_DAY;

pub struct Server {
    pub app: TestApp,
    pub council: &'static Council,
    pub clock: &'static AtomicI64,
    clients: RefCell<BTreeMap<Person, Client>>,
    /// The responses that have not been searched for leaks yet.
    pub responses: RefCell<Vec<ShownText>>,
    /// The number of changes that people have made, by request.
    pub entries: RefCell<BTreeMap<String, usize>>,
}

/// A text that a person got.
pub struct ShownText {
    pub to: Person,
    pub place: String,
    pub text: String,
}

impl Server {
    pub async fn start(
        council: &'static Council,
        database: TestDatabase,
        clock: &'static AtomicI64,
        settings: &[(&str, &str)],
    ) -> Self {
        let code = council.code.to_uppercase().replace('-', "_");
        let tracked = format!("PERMANENCE__COUNCILS__{code}__STEPS_TRACKED_FROM");
        let first_day = FIRST_DAY.to_string();
        let settings = [&[(tracked.as_str(), first_day.as_str())], settings].concat();
        Self::with_rules(council, council.rules(), database, clock, &settings).await
    }

    /// Starts a server with the given rules, and without the setting `steps_tracked_from`.
    pub async fn with_rules(
        council: &'static Council,
        rules: Councils,
        database: TestDatabase,
        clock: &'static AtomicI64,
        settings: &[(&str, &str)],
    ) -> Self {
        let settings = [&[("PERMANENCE__SERVER__WORKERS", "1")], settings].concat();
        let app = TestApp::with_clock(database, rules, Clock::Moved(clock), &settings).await;
        let (clients, responses, entries) = Default::default();
        Self { app, council, clock, clients, responses, entries }
    }

    /// Moves the clock to a day, or by a second within it.
    pub fn move_to(&self, day: NaiveDate) {
        self.clock.fetch_add(1, Ordering::SeqCst);
        self.clock.fetch_max(afternoon(day), Ordering::SeqCst);
    }

    pub fn now(&self) -> String {
        Clock::Moved(self.clock).now().format("%FT%TZ").to_string()
    }

    /// A path is below the council, unless it begins with `/v1`.
    pub fn request(&self, person: Person, method: Method, path: &str) -> Request<'_> {
        let new = || {
            self.app.user(
                self.council.code,
                &person.subject(),
                person.role(),
                person.team().as_slice(),
            )
        };
        let place = format!("{method} {}", without_ids(path));
        let asked =
            self.clients.borrow_mut().entry(person).or_insert_with(new).request(method, path);
        Request { server: self, person, place, asked }
    }

    pub fn get(&self, person: Person, path: &str) -> Request<'_> {
        self.request(person, Method::GET, path)
    }

    pub fn post(&self, person: Person, path: &str, body: Value) -> Request<'_> {
        self.request(person, Method::POST, path).with(|asked| asked.json(&body))
    }

    pub fn put(&self, person: Person, path: &str, body: Value) -> Request<'_> {
        self.request(person, Method::PUT, path).with(|asked| asked.json(&body))
    }

    pub fn merge(&self, person: Person, path: &str, body: Value) -> Request<'_> {
        self.request(person, Method::PATCH, path).with(|asked| asked.merge_patch(&body))
    }

    pub async fn patch(&self, person: Person, path: &str, body: Value) -> Outcome<Value> {
        self.merge(person, path, body).changing(path).await?.send().await
    }

    /// The items of all pages.
    pub async fn list(&self, person: Person, path: &str) -> Outcome<Vec<Value>> {
        let first = format!("{path}{}limit=200", if path.contains('?') { '&' } else { '?' });
        let (mut all, mut next) = (Vec::new(), Some(first.clone()));
        while let Some(path) = next {
            let page = self.get(person, &path).send().await?;
            all.extend_from_slice(items(&page["items"]));
            next = page["nextCursor"].as_str().map(|cursor| format!("{first}&cursor={cursor}"));
        }
        Ok(all)
    }

    /// The records of the tasks that a query of `listTasks` selects.
    pub async fn tasks(&self, person: Person, query: &str) -> Outcome<Vec<Value>> {
        let rows = self.list(person, &format!("/tasks?{query}")).await?;
        Ok(rows.into_iter().map(|mut row| row["followUp"].take()).collect())
    }
}

pub struct Request<'a> {
    server: &'a Server,
    person: Person,
    place: String,
    asked: Asked,
}

impl Request<'_> {
    fn with(self, change: impl FnOnce(Asked) -> Asked) -> Self {
        Self { asked: change(self.asked), ..self }
    }

    pub fn version(self, etag: &str) -> Self {
        self.with(|asked| asked.if_match(etag))
    }

    /// Reads the record first, for its version.
    pub async fn changing(self, record: &str) -> Outcome<Self> {
        let read = self.server.get(self.person, record).allowing(&[]).await?;
        Ok(self.version(read.etag()))
    }

    /// Sends a request that has to succeed.
    pub async fn send(self) -> Outcome<Value> {
        Ok(self.allowing(&[]).await?.json())
    }

    /// Sends a request that may be refused with one of these statuses.
    pub async fn allowing(self, statuses: &[u16]) -> Outcome<Answered> {
        let Self { server, person, place, asked } = self;
        let failed =
            |detail: &str| Symptom::Failed.of(None, &place, format!("{person:?} got {detail}"));
        let response = asked.try_send().await.ok_or_else(|| failed("no response"))?;
        if response.status >= 300 && !statuses.contains(&response.status) {
            return Err(failed(&problem(&response)));
        }
        if response.status < 300 && person != Person::System && !place.starts_with("GET") {
            *server.entries.borrow_mut().entry(place.clone()).or_default() += 1;
        }
        server.responses.borrow_mut().push(ShownText {
            to: person,
            place,
            text: response.text.clone(),
        });
        Ok(response)
    }
}

/// The part of a refusal that says why.
pub fn problem(response: &Answered) -> String {
    let problem: Value = serde_json::from_str(&response.text).unwrap_or_default();
    format!("{} {} {}", response.status, text(&problem["detail"]), problem["errors"])
}

pub fn new_clock() -> &'static AtomicI64 {
    Box::leak(Box::new(AtomicI64::new(afternoon(FIRST_DAY))))
}

fn afternoon(day: NaiveDate) -> i64 {
    day.and_hms_opt(15, 0, 0).expect("a time").and_utc().timestamp()
}

fn without_ids(path: &str) -> String {
    static ID: LazyLock<Regex> =
        LazyLock::new(|| Regex::new("[0-9A-Za-z_-]{32,}").expect("a pattern"));
    ID.replace_all(path.split_once('?').map_or(path, |(path, _)| path), "ID").into_owned()
}

pub fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub fn day(value: &Value) -> Option<NaiveDate> {
    text(value).parse().ok()
}
