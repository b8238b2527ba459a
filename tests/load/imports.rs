//! Imports an invented return over HTTP. Prints how long it takes, the resources it uses, and the response times of
//! another caller during the import.
//!
//! `tests/bench/run` builds and runs it. With other options:
//!
//! ```text
//! target/installed/release/examples/imports --database "$(.ci/postgres start --durable)" [--children 15000] [--years 5] [--dry-run]
//! ```
//!
//! `--database FILE` uses SQLite. The server is the release binary in its own process; the other caller creates cases
//! throughout the import.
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
#[allow(dead_code, reason = "shared with the `load` program")]
mod processes;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use filled::{Service, database, invented, number, option, start};
use permanence_play::invented::InventOptions;
use serde_json::json;

/// Creates cases one after another until `ends` is set, and returns the response time of each.
async fn other_caller(service: Arc<Service>, ends: Arc<AtomicBool>) -> Vec<Duration> {
    let address = format!("{}/v1/councils/derby/cases", service.address);
    let mut waits = Vec::new();
    while !ends.load(Ordering::Relaxed) {
        let case = json!({ "reference": format!("OTHER-{}", waits.len()) });
        let begun = Instant::now();
        let answer = service
            .client
            .post(&address)
            .bearer_auth(&service.token)
            .json(&case)
            .send()
            .await
            .unwrap();
        assert!(answer.status().is_success(), "{}", answer.text().await.unwrap());
        waits.push(begun.elapsed());
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    waits
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let folder = tempfile::tempdir().unwrap();
    let wanted = InventOptions {
        years: number("--years", 5),
        ..InventOptions::new(number("--children", 15_000), chrono::Utc::now().date_naive())
    };
    let files = invented(&wanted, folder.path());
    let url = option("--database").expect("--database URL or FILE");
    let service = Arc::new(start(&database(&url).await, folder.path()).await);
    let (process, ends) = (service.process.id(), Arc::new(AtomicBool::new(false)));
    let quiet = std::env::args().any(|argument| argument == "--alone");
    let other = (!quiet).then(|| tokio::spawn(other_caller(service.clone(), ends.clone())));
    let before = (processes::time_of(process), processes::time_of_postgres());
    let begun = Instant::now();
    let dry_run = std::env::args().any(|argument| argument == "--dry-run");
    let import = service.import(&files, dry_run).await;
    let took = begun.elapsed();
    let after = (processes::time_of(process), processes::time_of_postgres());
    ends.store(true, Ordering::Relaxed);
    let result = &import["result"];
    println!(
        "{} in {took:.2?}: {} children, {} cases, {} events, {} rows, {} lines",
        import["status"],
        result["children"],
        result["casesCreated"],
        result["eventsCreated"],
        result["rowsRead"],
        ["errors", "warnings", "notices"]
            .iter()
            .filter_map(|name| result[name].as_u64())
            .sum::<u64>()
    );
    println!(
        "processor time: service {:.1?}, PostgreSQL {:.1?}; peak memory of the service: {:.0} MiB",
        after.0 - before.0,
        after.1 - before.1,
        processes::memory_of(process).1
    );
    if let Some(other) = other {
        let mut waits = other.await.unwrap();
        waits.sort_unstable();
        let at = |part: usize| waits.get(waits.len() * part / 1_000).copied().unwrap_or_default();
        println!(
            "another caller opened {} cases: half in {:.1?}, 99 of 100 in {:.1?}, the slowest in {:.1?}",
            waits.len(),
            at(500),
            at(990),
            waits.last().copied().unwrap_or_default()
        );
    }
}
