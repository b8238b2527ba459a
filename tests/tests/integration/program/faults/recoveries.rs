//! After a restore or a failover no position is used again, so nothing that follows the changes misses one.

use std::path::Path;
use std::process::Command;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use super::postgres_cluster::{Cluster, programs};
use crate::databases::TestDatabase;
use crate::support::receiver::Receiver;
use crate::support::{Callers, Day, NOW, Process, TestApp, councils, wait_until};

const PRIVATE: (&str, &str) = ("PERMANENCE__WEBHOOKS__ALLOW_PRIVATE_ADDRESSES", "true");
const RECOVERY: &str = "permanence.recovery.created";

fn items(page: &Value) -> Vec<Value> {
    page["items"].as_array().expect("a list").clone()
}

fn sequence(event: &Value) -> i64 {
    event["sequence"].as_str().expect("a text").parse().expect("a number")
}

/// Insists that the events are a recovery and then exactly these cases.
fn assert_follows(events: &[Value], last_kept: i64, cases: &[Value]) {
    assert_eq!(events[0]["type"], RECOVERY, "{events:?}");
    assert_eq!(events[0]["data"]["lastKeptSequence"], last_kept.to_string());
    let created = events.iter().filter(|event| event["type"] == "permanence.case.created");
    assert_eq!(created.map(|event| event["subject"].clone()).collect::<Vec<_>>(), cases);
    assert!(events.iter().map(sequence).is_sorted_by(|one, next| one < next && *next < 1 << 53));
}

fn run(home: &Path, arguments: &[&str]) {
    let output = Process::command(home, arguments, &[]).output().expect("it starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

async fn create(server: &Process, name: &str, count: usize) -> Vec<Value> {
    let mut ids = Vec::new();
    for number in 0..count {
        let made = server.create_case(&format!("{name}-{number}")).await;
        ids.push(made.expect(201).json()["id"].clone());
    }
    ids
}

async fn feed(server: &Process, since: i64) -> Vec<Value> {
    let asked = server.ask(Role::IntegrationClient, Method::GET, &format!("/events?since={since}"));
    items(&asked.ok().await)
}

/// Ends the server, loses its disk with the destruction log, and starts it with a backup.
fn restore(server: Process, home: &Path, backup: &str) -> Process {
    server.kill();
    std::fs::remove_dir_all(home.join("data")).expect("the disk is lost");
    run(home, &["restore", backup]);
    run(home, &["redactions", "review", "--accept-loss"]);
    Process::start(home, &[])
}

async fn last_position(server: &Process) -> i64 {
    sequence(feed(server, 0).await.last().expect("events"))
}

#[tokio::test]
async fn a_follower_of_a_lost_recovery_is_told_to_start_again() {
    let home = tempfile::tempdir().expect("a folder");
    let server = Process::start(home.path(), &[]);
    let mut cases = create(&server, "monday", 1).await;
    run(home.path(), &["backup", "monday"]);
    cases.extend(create(&server, "friday", 2).await);
    run(home.path(), &["backup", "friday"]);
    let server = restore(server, home.path(), "monday");
    create(&server, "lost", 1).await;
    let seen = feed(&server, 2).await;
    assert_eq!(seen[0]["type"], RECOVERY);

    let server = restore(server, home.path(), "friday");
    cases.extend(create(&server, "later", 1).await);
    for position in seen.iter().map(sequence) {
        let path = format!("/events?since={position}");
        let refused = server.ask(Role::IntegrationClient, Method::GET, &path).send().await;
        assert!(refused.problem(400, "bad_query")["detail"].to_string().contains("since=0"));
        assert_eq!(refused.faults(), [("/since".to_owned(), "unknown_position".to_owned())]);
    }
    let all = feed(&server, 0).await;
    let created = all.iter().filter(|event| event["type"] == "permanence.case.created");
    assert_eq!(created.map(|event| event["subject"].clone()).collect::<Vec<_>>(), cases);

    // A follower that is only ahead of a backup goes on, also with a position of 16 digits.
    run(home.path(), &["backup", "sunday"]);
    create(&server, "ahead", 1).await;
    let position = last_position(&server).await;
    let server = restore(server, home.path(), "sunday");
    let last = create(&server, "last", 1).await;
    let events = feed(&server, position).await;
    assert_eq!(events[0]["type"], RECOVERY);
    // The task to check the restrictions lies between them.
    assert_eq!(events.last().expect("events")["subject"], last[0]);
}

#[tokio::test]
async fn a_follower_gets_every_change_after_the_restore_of_a_backup() {
    let home = tempfile::tempdir().expect("a folder");
    let server = Process::start(home.path(), &[]);
    create(&server, "kept", 2).await;
    run(home.path(), &["backup", "backup"]);
    create(&server, "lost", 3).await;
    let position = last_position(&server).await;
    let server = restore(server, home.path(), "backup");
    // The rulebook and two cases were kept.
    assert_follows(&feed(&server, position).await, 3, &[]);
    let cases = create(&server, "later", 5).await;
    let events = feed(&server, position).await;
    assert_follows(&events, 3, &cases);
    let position = sequence(events.last().expect("events"));
    // An ordinary restart is not a recovery.
    server.kill();
    let server = Process::start(home.path(), &[]);
    create(&server, "last", 1).await;
    assert_eq!(feed(&server, position).await.len(), 1);
    let chain = server.ask(Role::Auditor, Method::GET, "/audit-chain").send().await;
    let chain = chain.expect(200).json();
    // Ten changes, and those reads of the feed that have reached the audit trail.
    let count = chain["goodCount"].as_i64().expect("a number");
    assert!(chain["intact"] == true && (10..30).contains(&count), "{chain}");
}

#[tokio::test]
async fn a_follower_is_refused_until_the_restore_of_a_snapshot_is_recorded() {
    let home = tempfile::tempdir().expect("a folder");
    let copy = |from: &str, to: &str| {
        let mut command = Command::new("cp");
        assert!(
            command.args(["-a", from, to]).current_dir(home.path()).status().unwrap().success()
        );
    };
    let server = Process::start(home.path(), &[]);
    create(&server, "kept", 2).await;
    server.kill();
    copy("data", "snapshot");
    create(&Process::start(home.path(), &[]), "lost", 3).await;
    std::fs::remove_dir_all(home.path().join("data")).expect("the disk is lost");
    copy("snapshot", "data");

    let server = Process::start(home.path(), &[]);
    let refused = server.ask(Role::IntegrationClient, Method::GET, "/events?since=5").send().await;
    assert!(refused.problem(400, "bad_query")["detail"].to_string().contains("since=0"));
    assert_eq!(refused.faults(), [("/since".to_owned(), "unknown_position".to_owned())]);
    run(home.path(), &["restore", "--record-only"]);
    let cases = create(&server, "later", 5).await;
    assert_follows(&feed(&server, 5).await, 3, &cases);
}

async fn serve(database: &TestDatabase) -> Day {
    Day {
        app: TestApp::with(database.clone(), councils(), NOW, &[PRIVATE]).await,
        council: "derby",
    }
}

async fn open(day: &Day, name: &str, count: usize) -> Vec<Value> {
    let mut ids = Vec::new();
    for number in 0..count {
        let body = json!({ "reference": format!("{name}-{number}"), "dateOfBirth": "2017-05-04" });
        ids.push(day.post(Role::HeadOfService, "/cases", &body).created().await["id"].clone());
    }
    ids
}

async fn list(day: &Day, role: Role, path: &str) -> Vec<Value> {
    items(&day.get(role, path).ok().await)
}

/// The drift board and the weekly list, which a server keeps in memory.
async fn overdue(day: &Day) -> [Value; 2] {
    let read = async |path| day.get(Role::HeadOfService, path).ok().await;
    [read("/exceptions").await, read("/overdue-children").await]
}

async fn is_ready(day: &Day) {
    wait_until(20, async || match day.app.get("/health/ready").send().await.status {
        200 => Ok(()),
        _ => Err("the server does not find the new primary".to_owned()),
    })
    .await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn nothing_misses_a_change_after_a_failover_to_a_lagging_replica() {
    let hba = format!("{}local replication all trust\n", Cluster::TRUSTING);
    let primary = Cluster::start("", &hba, &[]);
    let database = TestDatabase::on_server(&primary.url());
    let receiver = Receiver::start(&[]);
    let first = serve(&database).await;
    let child = open(&first, "kept", 1).await.remove(0);
    let webhook = json!({ "url": receiver.address(), "recordKinds": ["case", "recovery"] });
    first.post(Role::IntegrationClient, "/webhooks", &webhook).await.expect(201);
    drop(first);
    let replica = primary.lagging_replica();
    let both = format!(",127.0.0.1:{}/postgres?target_session_attrs=read-write", replica.port());
    let database = database
        .replacing(&format!("{}/postgres", primary.port()), &format!("{}{both}", primary.port()));
    let servers = [serve(&database).await, serve(&database).await];
    open(&servers[0], "lost", 5).await;
    receiver.take(5);
    for server in &servers {
        assert_eq!(overdue(server).await.map(|page| items(&page).len()), [0, 0]);
    }
    let seen = list(&servers[0], Role::IntegrationClient, "/events").await;
    let position = sequence(seen.last().expect("events"));

    primary.crash();
    replica.promote();
    is_ready(&servers[0]).await;
    let episode = json!({ "kind": "episode", "startedOn": "2025-01-10", "details": { "legalStatus": "C2", "placement": "U6" } });
    let path = format!("/cases/{}/care-events", child.as_str().expect("an id"));
    servers[0].post(Role::IntegrationClient, &path, &episode).await.expect(201);
    let cases = open(&servers[0], "later", 30).await;

    let expected = overdue(&serve(&database).await).await;
    let codes: Value = items(&expected[0]).iter().map(|it| it["finding"]["code"].clone()).collect();
    assert_eq!(
        codes,
        json!(["statutory_first_review_overdue", "statutory_permanence_plan_overdue"])
    );
    assert!(expected[1]["summary"]["missingFacts"].to_string().contains("firstStatutoryReviewOn"));
    for server in &servers {
        is_ready(server).await;
        assert_eq!(overdue(server).await, expected);
        let events =
            list(server, Role::IntegrationClient, &format!("/events?since={position}")).await;
        assert_follows(&events, 2, &cases);
    }
    let mut delivered: Vec<Value> = Vec::new();
    while delivered.last().is_none_or(|event| Some(&event["subject"]) != cases.last()) {
        delivered.push(receiver.next().json());
        // A delivery can be repeated.
        delivered.retain(|event| sequence(event) > position);
        delivered.dedup();
    }
    assert_follows(&delivered, 2, &cases);
    assert_eq!(servers[1].get(Role::Auditor, "/audit-chain").ok().await["intact"], true);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_restored_dump_is_a_recovery_but_maintenance_is_not() {
    let database = TestDatabase::postgres();
    open(&serve(&database).await, "kept", 2).await;
    let restored = TestDatabase::empty_postgres();
    let mut copy = Command::new("sh");
    let script = r#""$0/pg_dump" --format=custom "$1" | "$0/pg_restore" --no-owner --exit-on-error --dbname="$2""#;
    copy.args(["-c", script]).arg(programs()).args([database.url(), restored.url()]);
    assert!(copy.status().expect("it starts").success());

    database.run("VACUUM (FULL, FREEZE) __continuity").await;
    let day = serve(&database).await;
    open(&day, "lost", 3).await;
    let seen = list(&day, Role::IntegrationClient, "/events").await;
    assert_eq!(seen.iter().map(sequence).collect::<Vec<_>>(), [1, 2, 3, 4, 5]);

    let day = serve(&restored).await;
    // Several connections find the recovery at the same time, and one records it.
    let follow = || list(&day, Role::IntegrationClient, "/events?since=5");
    futures_util::future::join_all((0..4).map(|_| follow())).await;
    let cases = open(&day, "later", 5).await;
    let events = follow().await;
    assert_follows(&events, 2, &cases);
    assert_eq!(events.len(), 1 + cases.len());
}
