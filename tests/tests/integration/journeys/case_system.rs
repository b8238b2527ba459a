//! A case system follows a child from the return to the panel's decision, while servers, the database and the receiver fail.
//!
//! A seed chooses what fails during each request, and when. `PERMANENCE_JOURNEY_SEEDS=20` tries more seeds than the usual two.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use standardwebhooks::Webhook;

use super::provider::Provider;
use crate::journeys::panel::the_return;
use crate::program::faults::postgres_cluster::Cluster;
use crate::support::receiver::{Delivered, Receiver};
use crate::support::{Asked, Process, Random, id, wait_until};

/// The papers that Derby requires for a match.
const PAPERS: [&str; 4] = [
    "updated_single_assessment",
    "child_chronology",
    "last_statutory_review_minutes",
    "agency_ssw_report",
];

/// The case system with the server that it uses at the moment.
struct Story {
    home: PathBuf,
    cluster: Cluster,
    issuers: String,
    token: String,
    server: Option<Process>,
    now: &'static str,
    random: Random,
    /// How often the server or the database was ended.
    crashes: usize,
}

impl Story {
    /// Starts a server at this time, after the former one was ended like by a crash.
    async fn serve(&mut self, now: &'static str) {
        if let Some(former) = self.server.take() {
            former.kill();
            self.crashes += 1;
            self.expire_claims().await;
        }
        self.now = now;
        let database = self.cluster.url();
        let settings = [
            ("PERMANENCE__DATABASE__URL", database.as_str()),
            ("PERMANENCE__AUTH__ISSUERS", self.issuers.as_str()),
            ("PERMANENCE__CLOCK__FIXED", now),
            ("PERMANENCE__WEBHOOKS__ALLOW_PRIVATE_ADDRESSES", "true"),
            ("PERMANENCE__WEBHOOKS__RETRY_AFTER_SECONDS", "[1, 1, 1, 1, 1, 1, 1, 1]"),
            ("PERMANENCE__WEBHOOKS__TIMEOUT_SECONDS", "1"),
        ];
        self.server = Some(Process::start(&self.home, &settings));
    }

    fn ask(&self, method: Method, path: &str) -> Asked {
        self.server.as_ref().expect("a server").ask_with(&self.token, method, path)
    }

    /// Skips the minute after which another server continues the import of one that has ended.
    async fn expire_claims(&self) {
        let connected = tokio_postgres::connect(&self.cluster.url(), tokio_postgres::NoTls).await;
        let (client, driver) = connected.expect("a connection");
        tokio::spawn(driver);
        let expire = "UPDATE imports SET updated_at = 'epoch' WHERE status = 'running'";
        client.batch_execute(expire).await.expect("it runs");
    }

    async fn get(&self, path: &str) -> Value {
        self.insist(|story| story.ask(Method::GET, path)).await
    }

    async fn post(&mut self, path: &str, key: &str, body: &Value) -> Value {
        self.disturbed(|story| story.ask(Method::POST, path).if_match("*").key(key).json(body))
            .await
    }

    /// Ends the server or the database during a request or just after it. The request is repeated unless it was acknowledged.
    async fn disturbed(&mut self, request: impl Fn(&Self) -> Asked) -> Value {
        let sent = tokio::spawn(request(self).try_send());
        let within = *self.random.one_of(&[10, 50, 250]);
        tokio::time::sleep(Duration::from_millis(self.random.below(within) as u64)).await;
        if self.random.below(2) == 0 {
            self.serve(self.now).await;
        } else {
            self.cluster.crash();
            self.cluster.start_again();
            self.crashes += 1;
        }
        match sent.await.expect("the request ends") {
            Some(answer) if answer.status < 300 => answer.json(),
            Some(answer) if answer.status != 503 => panic!("{}\n{}", answer.text, self.log()),
            _ => self.insist(request).await,
        }
    }

    /// Sends a request until it succeeds, as a client does whose server or database is away.
    async fn insist(&self, request: impl Fn(&Self) -> Asked) -> Value {
        wait_until(60, async || match request(self).try_send().await {
            Some(answer) if answer.status < 300 => Ok(answer.json()),
            Some(answer) if answer.status != 503 => panic!("{}\n{}", answer.text, self.log()),
            _ => Err(format!("a request does not succeed\n{}", self.log())),
        })
        .await
    }

    fn log(&self) -> String {
        self.server.as_ref().map(Process::log).unwrap_or_default()
    }

    async fn list(&self, path: &str) -> Vec<Value> {
        let (mut all, mut cursor) = (Vec::new(), String::new());
        loop {
            let page = self.get(&format!("{path}?limit=200{cursor}")).await;
            all.extend(page["items"].as_array().expect("a list").iter().cloned());
            match page["nextCursor"].as_str() {
                Some(next) => cursor = format!("&cursor={next}"),
                None => return all,
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
#[ignore = "needs PostgreSQL and Node.js: run ./test --all"]
async fn no_change_is_lost_whatever_fails() {
    let seeds = std::env::var("PERMANENCE_JOURNEY_SEEDS");
    let provider = Provider::start();
    for seed in 1..=seeds.map_or(2, |count| count.parse().expect("a number")) {
        eprintln!("seed {seed}");
        journey(&provider, Random::of(seed)).await;
    }
}

async fn journey(provider: &Provider, mut random: Random) {
    // The receiver hangs or fails at three of the first twenty deliveries.
    let mut answers = [Some((204, "")); 20];
    for fault in [None, Some((500, "")), None] {
        answers[random.below(answers.len())] = fault;
    }
    let receiver = Receiver::start(&answers);
    let home = tempfile::tempdir().expect("a folder");
    let mut story = Story {
        home: home.path().to_owned(),
        cluster: Cluster::start("", Cluster::TRUSTING, &[]),
        issuers: provider.trusted(),
        token: provider.token().await,
        server: None,
        now: "2026-03-02T09:30:00Z",
        random,
        crashes: 0,
    };
    story.serve(story.now).await;
    let body = json!({ "url": receiver.address(), "since": 0 });
    let webhook = story.post("/webhooks", "webhook", &body).await;

    let import = id(&story.post("/imports", "return", &the_return()).await);
    wait_until(60, async || {
        let status = story.get(&format!("/imports/{import}")).await["status"].clone();
        (status == "succeeded").then_some(()).ok_or_else(|| format!("{status}\n{}", story.log()))
    })
    .await;
    let case = id(&story.get("/cases").await["items"][0]);

    let sitting = story.post("/sittings", "sitting", &json!({ "heldOn": "2026-03-25" })).await;
    let sitting = id(&sitting["made"][0]);
    let body = json!({
        "caseId": case, "sittingId": sitting, "requestType": "permanent_fostering_match", "requestedBy": "social_worker"
    });
    let booking = story.post("/bookings", "booking", &body).await;
    let booking = format!("/bookings/{}", id(&booking["booking"]));
    for document in PAPERS {
        let paper = json!({ "document": document, "submittedBy": "social_worker" });
        story.post(&format!("{booking}/papers"), document, &paper).await;
    }

    story.serve("2026-03-25T16:00:00Z").await;
    let present = json!({
        "chair": "head_of_service_specialist_services",
        "present": [{ "role": "head_of_service_specialist_services", "capacity": "member" }]
    });
    let attendance = format!("/sittings/{sitting}/attendance");
    story.disturbed(|story| story.ask(Method::PUT, &attendance).if_match("*").json(&present)).await;
    let decision =
        json!({ "outcome": "approved", "rationale": "The carers meet the child's needs." });
    story.post(&format!("{booking}/decision"), "decision", &decision).await;
    story.serve("2026-03-25T16:05:00Z").await;

    let feed = story.list("/events").await;
    let sequences: Vec<i64> = feed
        .iter()
        .map(|event| event["sequence"].as_str().expect("a text").parse().expect("a number"))
        .collect();
    assert!(sequences.is_sorted() && feed.len() > 20, "{} events", feed.len());
    let cases = story.list("/cases").await.len();
    for (kind, wanted) in [
        ("import", 1),
        ("case", cases),
        ("booking", 1),
        ("paperwork", PAPERS.len()),
        ("decision", 1),
    ] {
        let name = format!("permanence.{kind}.created");
        assert_eq!(feed.iter().filter(|event| event["type"] == *name).count(), wanted, "{name}");
    }
    received(&receiver, &feed, webhook["signingKey"].as_str().expect("a key"), story.crashes);
    copied(&story, &feed).await;
}

/// The receiver has every event of the feed, with a valid signature, and little of it twice.
fn received(receiver: &Receiver, feed: &[Value], key: &str, crashes: usize) {
    let key = Webhook::new(key).expect("a valid key");
    let wanted: BTreeSet<&str> =
        feed.iter().map(|event| event["id"].as_str().expect("an id")).collect();
    let (mut seen, mut count) = (BTreeMap::new(), 0);
    while seen.len() < wanted.len() {
        let delivered: Delivered = receiver.next();
        assert!(key.verify(delivered.body.as_bytes(), &delivered.headers).is_ok());
        seen.insert(delivered.id(), delivered.json());
        count += 1;
    }
    assert_eq!(seen.keys().map(String::as_str).collect::<BTreeSet<_>>(), wanted);
    assert!(feed.iter().all(|event| seen[event["id"].as_str().expect("an id")] == *event));
    // Three attempts failed, and each crash can repeat one delivery.
    assert!(count <= wanted.len() + 3 + crashes, "{count} deliveries of {} events", wanted.len());
}

/// Whoever reads each record that the feed names has the same records as the server.
async fn copied(story: &Story, feed: &[Value]) {
    for (kind, path) in [("case", "/cases"), ("sitting", "/sittings"), ("decision", "/decisions")] {
        let mut copy = BTreeMap::new();
        for event in feed.iter().filter(|event| event["data"]["recordKind"] == kind) {
            let id = event["data"]["recordId"].as_str().expect("an id").to_owned();
            copy.insert(id, event["data"]["recordVersion"].as_i64().expect("a version"));
        }
        let stored: BTreeSet<String> = story.list(path).await.iter().map(id).collect();
        assert_eq!(copy.keys().cloned().collect::<BTreeSet<_>>(), stored, "{kind}");
        for (id, version) in copy {
            let read = story.ask(Method::GET, &format!("{path}/{id}")).send().await.expect(200);
            assert!(
                read.etag().starts_with(&format!("\"v{version}")),
                "{kind}: {version}, but {}",
                read.etag()
            );
        }
    }
}
