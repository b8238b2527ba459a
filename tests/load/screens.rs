//! Measures the calls that a front end makes for its screens, with the caseload of a whole council.
//!
//! `tests/bench/run` builds and runs it. With other options:
//!
//! ```text
//! target/installed/release/examples/screens --database "$(.ci/postgres start --durable)" [--children 1400]
//! ```
//!
//! `--database FILE` uses SQLite. For each call it prints the response time of the first one, the median of 21, and the
//! median of 21 when a case has changed before each.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    clippy::print_stdout,
    clippy::disallowed_methods
)]

mod filled;

use std::time::{Duration, Instant};

use filled::{Service, database, invented, number, option, program, start};
use permanence_api::returns::invented::Wanted;
use reqwest::Method;
use serde_json::{Value, json};

/// Number of calls of which the median is taken.
const CALLS: usize = 21;

const WORKER: &str = "sw-1";

impl Service {
    async fn send(&self, method: Method, path: &str, body: &Value) -> Value {
        let address = format!("{}/v1/councils/derby/{path}", self.address);
        let call = self.client.request(method, address).bearer_auth(&self.token).json(body);
        let answer = call.header("If-Match", "*").send().await.unwrap();
        let status = answer.status();
        let text = answer.text().await.unwrap();
        assert!(status.is_success(), "{path}: {status} {text}");
        serde_json::from_str(&text).unwrap()
    }

    /// The response time of a call.
    async fn time(&self, path: &str, token: &str) -> Duration {
        let address = format!("{}/v1/councils/derby/{path}", self.address);
        let begun = Instant::now();
        let answer = self.client.get(address).bearer_auth(token).send().await.unwrap();
        let status = answer.status();
        answer.bytes().await.unwrap();
        assert!(status.is_success(), "{path}: {status}");
        begun.elapsed()
    }
}

fn median(mut times: Vec<Duration>) -> f64 {
    times.sort_unstable();
    times[times.len() / 2].as_secs_f64() * 1_000.0
}

/// Creates a sitting with twelve cases, and returns the ids of the sitting, of the last booking and of the cases.
async fn book(service: &Service) -> (String, String, Vec<String>) {
    let text = |value: &Value| value.as_str().expect("an id").to_owned();
    let on = chrono::Utc::now().date_naive() + chrono::Days::new(60);
    let body = json!({ "heldOn": on, "startTime": "09:00" });
    let sitting = service.send(Method::POST, "sittings", &body).await["made"][0]["id"].clone();
    let cases = service.get("cases?status=open&limit=12").await;
    let (mut last, mut booked) = (Value::Null, Vec::new());
    for case in cases["items"].as_array().expect("cases") {
        let body = json!({ "caseId": case["id"], "sittingId": sitting, "requestType": "permanent_fostering_match",
            "requestedBy": "social_worker" });
        last = service.send(Method::POST, "bookings", &body).await["booking"].clone();
        booked.push(text(&case["id"]));
    }
    (text(&sitting), text(&last["id"]), booked)
}

/// Gives a worker twenty cases, including the booked ones. The invented files name no workers.
async fn allocate(service: &Service) {
    for case in service.get("cases?status=open&limit=20").await["items"].as_array().expect("cases")
    {
        let path = format!("cases/{}", case["id"].as_str().expect("an id"));
        service.send(Method::PATCH, &path, &json!({ "socialWorker": WORKER })).await;
    }
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let folder = tempfile::tempdir().unwrap();
    let wanted = Wanted::new(number("--children", 1_400), chrono::Utc::now().date_naive());
    let files = invented(&wanted, folder.path());
    let url = option("--database").expect("--database URL or FILE");
    let service = start(&database(&url).await, folder.path()).await;
    let import = service.import(&files, false).await;
    println!("{} cases", import["result"]["casesCreated"]);
    let (sitting, booking, cases) = book(&service).await;
    let case = &cases[0];
    allocate(&service).await;
    let arguments = ["token", "--council", "derby", "--role", "social_worker", "--subject", WORKER];
    let of_worker =
        String::from_utf8(program(folder.path()).args(arguments).output().unwrap().stdout).unwrap();
    let screens = [
        ("my cases", "cases?status=open&limit=50".to_owned()),
        ("today's sitting", format!("sittings/{sitting}/agenda")),
        ("one child", format!("cases/{case}/overview")),
        ("one child's history", format!("cases/{case}/history")),
        ("the weekly list", "overdue-children?limit=50".to_owned()),
        ("the drift board", "exceptions?limit=50&sort=ranOutOn".to_owned()),
        ("its summary", "exceptions/summary".to_owned()),
        ("my tasks", "tasks?mine=true&limit=50".to_owned()),
        ("the council's tasks", "tasks?limit=50".to_owned()),
        ("the chair's decision", format!("bookings/{booking}")),
    ];
    println!("\n| screen | first ms | median ms | after a change ms |");
    println!("| --- | ---: | ---: | ---: |");
    for (name, path) in &screens {
        let token = if *name == "my tasks" { of_worker.trim() } else { &service.token };
        let first = service.time(path, token).await.as_secs_f64() * 1_000.0;
        let (mut same, mut changed) = (Vec::new(), Vec::new());
        for number in 0..CALLS {
            same.push(service.time(path, token).await);
            let fact = json!({ "kind": "review", "startedOn": "2026-01-05",
                "details": { "note": format!("{name} {number}") } });
            service
                .send(
                    Method::POST,
                    &format!("cases/{}/care-events", cases[number % cases.len()]),
                    &fact,
                )
                .await;
            changed.push(service.time(path, token).await);
        }
        println!("| {name} | {first:.1} | {:.1} | {:.1} |", median(same), median(changed));
    }
}
