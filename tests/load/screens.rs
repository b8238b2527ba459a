//! Measures the calls that a front end makes for its screens, with the caseload of a whole council.
//!
//! `tests/bench/run` builds and runs it. With other options:
//!
//! ```text
//! target/installed/release/examples/screens --database "$(.ci/postgres start --durable)" [--children 1400]
//! ```
//!
//! `--database FILE` uses SQLite. For each screen it prints the time of its calls at the first visit, the median of 21
//! visits, and the median of 21 when a case has changed before each. The import is a week old, so that the lists are compared.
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

use filled::{Service, database, invented, number, option, program, start, start_with};
use permanence_play::invented::InventOptions;
use reqwest::Method;
use serde_json::{Value, json};

/// Number of calls of which the median is taken.
const CALLS: usize = 21;

const HEAD: &str = "head_of_service";
const MANAGER: &str = "team_manager";
const OFFICER: &str = "independent_reviewing_officer";
const WORKER: &str = "social_worker";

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

    /// The response times of a screen's calls, added up.
    async fn time(&self, paths: &[String], token: &str) -> Duration {
        let begun = Instant::now();
        for path in paths {
            let address = format!("{}/v1/councils/derby/{path}", self.address);
            let answer = self.client.get(address).bearer_auth(token).send().await.unwrap();
            let status = answer.status();
            answer.bytes().await.unwrap();
            assert!(status.is_success(), "{path}: {status}");
        }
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

/// Gives a worker twenty cases, including the booked ones, and the others to six teams of twelve workers. One child in ten gets an
/// action. The invented files name no staff.
async fn allocate(service: &Service) {
    let (mut cases, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = service.get(&format!("cases?status=open&limit=200{cursor}")).await;
        cases.extend(page["items"].as_array().expect("cases").iter().map(|it| it["id"].clone()));
        let Some(next) = page["nextCursor"].as_str() else { break };
        cursor = format!("&cursor={next}");
    }
    for worker in 1..=73 {
        let person = json!({ "reference": format!("sw-{worker}"), "name": format!("Worker {worker}"), "kind": "staff",
            "roles": ["social_worker"] });
        service.send(Method::POST, "people", &person).await;
    }
    for (number, id) in cases.iter().enumerate() {
        let worker = if number < 20 { 1 } else { 2 + number % 72 };
        let officer = json!({ "role": OFFICER, "person": format!("officer-{}", number % 20) });
        let change = json!({ "socialWorker": format!("sw-{worker}"), "team": format!("team-{}", worker % 6),
            "people": [officer] });
        service
            .send(Method::PATCH, &format!("cases/{}", id.as_str().expect("an id")), &change)
            .await;
        if number % 10 == 0 {
            let action = json!({ "caseId": id, "description": "Ask the aunt." });
            service.send(Method::POST, "actions", &action).await;
        }
    }
}

/// Each screen with its user and its requests. Those of the example front end come first.
fn screens(
    sitting: &str,
    booking: &str,
    case: &str,
) -> Vec<(&'static str, &'static str, Vec<String>)> {
    let since = chrono::Utc::now().date_naive() - chrono::Days::new(7);
    let list = |filters: &str| {
        format!("weekly-figures overdue-children?{filters}&since={since}&sort=gravity")
    };
    let overview = "weekly-figures weekly-changes?kind=home_lost&kind=matched&limit=10 overdue-children?list=breaches&limit=5";
    let tasks = "tasks?withoutOverdueNotices=true";
    let work = format!(
        "{tasks}&mine=true&limit=10 overdue-children?list=to_do&limit=100 sittings?status=held&status=scheduled&limit=8"
    );
    let all = [
        ("a head of service's overview", HEAD, overview.to_owned()),
        ("a team manager's overview", MANAGER, overview.to_owned()),
        ("the list for a meeting", HEAD, list("list=overdue")),
        ("all children", HEAD, list("list=in_care")),
        ("the children of one stage", HEAD, list("list=in_care&stage=settled")),
        ("one worker's children", MANAGER, list("list=in_care&socialWorker=sw-1")),
        ("the week's changes", HEAD, "weekly-changes?limit=100".to_owned()),
        ("a social worker's work", WORKER, work.clone()),
        ("a team manager's work", MANAGER, work.clone()),
        ("a reviewing officer's work", OFFICER, work.clone()),
        ("a head of service's work", HEAD, work),
        (
            "one child",
            HEAD,
            format!(
                "cases/{case}/overview {tasks}&caseId={case}&limit=25 overdue-children?list=in_care&siblingOf={case}"
            ),
        ),
        (
            "agreeing an action",
            MANAGER,
            format!("cases/{case}/overview cases/{case}/staff people?kind=staff&limit=200"),
        ),
        ("my cases", HEAD, "cases?status=open&limit=50".to_owned()),
        ("today's sitting", HEAD, format!("sittings/{sitting}/agenda")),
        ("one child's history", HEAD, format!("cases/{case}/history")),
        ("the weekly list", HEAD, "overdue-children?limit=50".to_owned()),
        ("the drift board", HEAD, "exceptions?limit=50&sort=ranOutOn".to_owned()),
        ("its summary", HEAD, "exceptions/summary".to_owned()),
        ("the council's tasks", HEAD, "tasks?limit=50".to_owned()),
        ("the chair's decision", HEAD, format!("bookings/{booking}")),
    ];
    all.map(|(name, role, paths)| (name, role, paths.split(' ').map(str::to_owned).collect()))
        .into()
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let folder = tempfile::tempdir().unwrap();
    let drawn_on = chrono::Utc::now().date_naive() - chrono::Days::new(8);
    let wanted = InventOptions::new(number("--children", 1_400), drawn_on);
    let files = invented(&wanted, folder.path());
    let url = option("--database").expect("--database URL or FILE");
    let url = database(&url).await;
    let last_week = (chrono::Utc::now() - chrono::Days::new(8)).to_rfc3339();
    let earlier =
        start_with(&url, folder.path(), &[("PERMANENCE__CLOCK__FIXED", &last_week)]).await;
    let import = earlier.import(&files, false).await;
    allocate(&earlier).await;
    drop(earlier);
    let service = start(&url, folder.path()).await;
    println!("{} cases", import["result"]["casesCreated"]);
    let (sitting, booking, cases) = book(&service).await;
    let case = &cases[0];
    println!("\n| screen | requests | first ms | median ms | after a change ms |");
    println!("| --- | ---: | ---: | ---: | ---: |");
    for (name, role, path) in &screens(&sitting, &booking, case) {
        let subject = match *role {
            WORKER => "sw-1",
            OFFICER => "officer-1",
            other => other,
        };
        let arguments = [
            "token",
            "--council",
            "derby",
            "--role",
            role,
            "--subject",
            subject,
            "--team",
            "team-1",
        ];
        let token = program(folder.path()).args(arguments).output().unwrap().stdout;
        let token = std::str::from_utf8(&token).unwrap().trim();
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
        let (calls, same, changed) = (path.len(), median(same), median(changed));
        println!("| {name} | {calls} | {first:.1} | {same:.1} | {changed:.1} |");
    }
}
