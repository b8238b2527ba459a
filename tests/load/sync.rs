//! Syncs invented children over HTTP, and then the same again. Prints the calls, the time and the events of each round.
//!
//! `tests/bench/run` builds and runs it. With other options:
//!
//! ```text
//! target/installed/release/examples/sync --database "$(.ci/postgres start --durable)" [--children 1400] [--events 6]
//! ```
//!
//! `--database FILE` uses SQLite. The server is the release binary in its own process.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    clippy::print_stdout,
    clippy::disallowed_methods
)]

#[allow(dead_code, reason = "shared with the `imports` program")]
mod filled;

use std::time::Instant;

use chrono::{Days, Utc};
use filled::{Service, database, number, option, start};
use serde_json::{Value, json};

/// A child with an episode and a review for every second of its `events`, three months apart.
fn child(id: u32, events: u32) -> Value {
    let (today, count) = (Utc::now().date_naive(), events.div_ceil(2));
    let day = |step: u32, later: u64| today - Days::new(u64::from(count - step) * 90 - later);
    let pair = |step: u32| {
        let is_last = step + 1 == count;
        let details = json!({
            "start": if step == 0 { "S" } else { "P" }, "legalStatus": "C2", "placement": "U6", "provider": "PR1",
            "end": (!is_last).then_some("X1")
        });
        let (id, ended_on) = (step.to_string(), (!is_last).then(|| day(step + 1, 0)));
        [
            json!({ "id": id, "kind": "episode", "startedOn": day(step, 0), "endedOn": ended_on, "details": details }),
            json!({ "id": id, "kind": "review", "startedOn": day(step, 20) }),
        ]
    };
    json!({
        "id": id.to_string(), "reference": format!("CH-{id}"), "givenName": "Linnet", "familyName": "Example",
        "dateOfBirth": day(0, 0) - Days::new(400), "socialWorker": format!("sw-{}", id % 80), "team": "north",
        "careEvents": (0..count).flat_map(pair).collect::<Vec<_>>()
    })
}

/// Follows the feed to its end, and returns the number of new events.
async fn follow(service: &Service, since: &mut String) -> usize {
    let mut count = 0;
    loop {
        let page = service.get(&format!("events?limit=200&since={since}")).await;
        let events = page["items"].as_array().unwrap();
        let Some(last) = events.last() else { return count };
        count += events.len();
        last["sequence"].as_str().unwrap().clone_into(since);
    }
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let folder = tempfile::tempdir().unwrap();
    let url = option("--database").expect("--database URL or FILE");
    let service = start(&database(&url).await, folder.path()).await;
    let events = number("--events", 6);
    let children: Vec<Value> =
        (0..number("--children", 1_400)).map(|id| child(id, events)).collect();
    let bodies: Vec<Value> = children.chunks(100).map(|some| json!({ "cases": some })).collect();
    let (address, mut since) =
        (format!("{}/v1/councils/derby/external/lcs/cases", service.address), "0".to_owned());
    follow(&service, &mut since).await;
    for round in ["first", "again"] {
        let begun = Instant::now();
        for body in &bodies {
            let answer = service
                .client
                .post(&address)
                .bearer_auth(&service.token)
                .json(body)
                .send()
                .await
                .unwrap();
            let answer: Value = answer.json().await.unwrap();
            assert_eq!(answer["notUsed"], 0, "{answer}");
        }
        let took = begun.elapsed();
        println!(
            "{round}: {} calls in {took:.2?}, {} events",
            bodies.len(),
            follow(&service, &mut since).await
        );
    }
}
