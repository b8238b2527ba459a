//! Invariant 10: the server's caches change no answer. A stale cache would hide a child.
//!
//! A second server starts on the same database for each comparison. It has cached nothing, and it leaves the caches of the
//! first server as they are.

use serde_json::Value;

use crate::driver::Driver;
use crate::driver::server::Server;
use crate::fault::{Fault, Outcome, Symptom};
use crate::model::staff::Person::{self, Officer, Worker};

/// The weekly list, its comparison with last week, and the findings.
const LISTS: [&str; 6] = [
    "/overdue-children",
    "/overdue-children?list=in_care",
    "/overdue-children?list=questions",
    "/overdue-children?list=new",
    "/weekly-changes",
    "/exceptions",
];

/// The counts of those lists, which are cached apart from their rows.
const COUNTS: [&str; 2] = ["/weekly-figures", "/exceptions/summary"];

/// Makes the server cache the day's findings and the comparison, so that a later change on that day has to renew them.
pub async fn fill(server: &Server) -> Outcome {
    server.get(Officer, "/weekly-figures").send().await.map(drop)
}

pub async fn are_fresh(driver: &Driver) -> Outcome<Vec<Fault>> {
    let cached = &driver.server;
    let database = cached.app.database().clone();
    let fresh = Server::start(cached.council, database, cached.clock, &[]).await;
    let of_council = LISTS.into_iter().chain(COUNTS).map(|path| (Officer, path));
    // The cache also says who each child's worker is.
    let of_workers = driver.world.workers.map(|worker| (Worker(worker), LISTS[1]));
    let mut faults = Vec::new();
    for (person, path) in of_council.chain(of_workers) {
        let (own, other) = (read(cached, person, path).await?, read(&fresh, person, path).await?);
        let difference = first_difference(&own, &other, &format!("for {person:?} at "));
        faults.extend(difference.map(|detail| Symptom::StaleCache.of(None, path, detail)));
    }
    Ok(faults)
}

async fn read(server: &Server, person: Person, path: &str) -> Outcome<Value> {
    if COUNTS.contains(&path) {
        server.get(person, path).send().await
    } else {
        server.list(person, path).await.map(Value::Array)
    }
}

/// Describes the first value in which two answers differ. `pointer` says where these two values are in the answers.
fn first_difference(cached: &Value, fresh: &Value, pointer: &str) -> Option<String> {
    if cached == fresh {
        return None;
    }
    let deeper = match (cached, fresh) {
        (Value::Object(members), Value::Object(_)) => members.iter().find_map(|(name, value)| {
            first_difference(value, &fresh[name], &format!("{pointer}/{name}"))
        }),
        (Value::Array(rows), Value::Array(others)) if rows.len() == others.len() => {
            rows.iter().zip(others).enumerate().find_map(|(index, (row, other))| {
                first_difference(row, other, &format!("{pointer}/{index}"))
            })
        }
        _ => None,
    };
    deeper.or_else(|| {
        let [cached, fresh] = [cached, fresh].map(Value::to_string);
        Some(format!("{pointer}: the cache has {cached:.250}, and a new server {fresh:.250}"))
    })
}
