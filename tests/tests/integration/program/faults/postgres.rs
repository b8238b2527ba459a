//! Faults of a PostgreSQL server and of the network to it.
//!
//! Each test creates cases before, during and after a fault. Every case that the server acknowledged must be there afterwards,
//! and a repetition with the same idempotency key must not create a second one.

use std::time::{Duration, Instant};

use futures_util::future::join_all;
use permanence_api::auth::Role;
use serde_json::json;
use tokio::time::timeout;

use super::postgres_cluster::Cluster;
use super::wire::{Weather, Wire};
use crate::databases::TestDatabase;
use crate::support::{Answered, TestApp};

const CASES: &str = "/v1/councils/derby/cases";

/// A request is answered within this time, whatever happens to the database.
const WITHIN_SECONDS: Duration = Duration::from_secs(12);
/// Normal work is possible again after this time.
const SOON: Duration = Duration::from_secs(5);

/// Creates the case with this number, always with the same idempotency key.
async fn create(app: &TestApp, number: usize) -> Answered {
    let request = app
        .client("derby", Role::IntegrationClient)
        .post(CASES, json!({ "reference": format!("CH-{number}"), "familyName": "Finch" }))
        .key(&format!("key-{number}"));
    timeout(WITHIN_SECONDS, request.send()).await.expect("an answer within seconds")
}

async fn list(app: &TestApp) -> Answered {
    let request = app.client("derby", Role::IntegrationClient).get(CASES);
    timeout(WITHIN_SECONDS, request.send()).await.expect("an answer within seconds")
}

async fn readiness(app: &TestApp) -> Answered {
    let request = app.get("/health/ready").send();
    timeout(WITHIN_SECONDS, request).await.expect("an answer within seconds")
}

/// Insists that the client is told to try again.
fn assert_passes_by_itself(answer: &Answered) {
    answer.problem(503, "unavailable");
    assert_ne!(answer.header("retry-after"), "");
}

/// Requests of each kind are refused, and the server is not ready.
async fn assert_refuses(app: &TestApp) {
    let (ready, read, writes) =
        tokio::join!(readiness(app), list(app), join_all((1..4).map(|number| create(app, number))));
    assert_eq!(ready.status, 503);
    assert_passes_by_itself(&read);
    writes.iter().for_each(assert_passes_by_itself);
}

/// Normal work is possible soon, nothing is lost, and nothing is there twice.
async fn assert_recovers(app: &TestApp, direct: &TestDatabase) {
    let begun = Instant::now();
    while create(app, 4).await.status != 201
        || list(app).await.status != 200
        || readiness(app).await.status != 200
    {
        assert!(begun.elapsed() < SOON, "no normal work after {:?}", begun.elapsed());
    }
    for number in 0..5 {
        create(app, number).await.expect(201);
    }
    let stored = direct.lines("SELECT reference AS line FROM cases ORDER BY reference").await;
    assert_eq!(stored, ["CH-0", "CH-1", "CH-2", "CH-3", "CH-4"]);
    let client = app.client("derby", Role::Auditor);
    let chain = client.get("/audit-chain").await.expect(200);
    assert_eq!(chain.json()["intact"], true);
}

async fn on_wire() -> (Wire, TestDatabase, TestApp) {
    let database = TestDatabase::postgres();
    let wire = Wire::to(&database);
    let app = TestApp::on(wire.database()).await;
    create(&app, 0).await.expect(201);
    (wire, database, app)
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_network_that_hangs_fails_requests_within_seconds() {
    let (wire, direct, app) = on_wire().await;
    wire.set(Weather::Hangs);
    assert_refuses(&app).await;
    wire.set(Weather::Fair);
    assert_recovers(&app, &direct).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_network_that_is_cut_refuses_requests_until_it_is_back() {
    let (wire, direct, app) = on_wire().await;
    wire.set(Weather::Cut);
    assert_refuses(&app).await;
    wire.set(Weather::Fair);
    assert_recovers(&app, &direct).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_slow_network_only_delays_requests() {
    let (wire, direct, app) = on_wire().await;
    wire.set(Weather::Slow(Duration::from_millis(20)));
    let writes = join_all((1..4).map(|number| create(&app, number))).await;
    assert!(writes.iter().all(|answer| answer.status == 201));
    list(&app).await.expect(200);
    wire.set(Weather::Fair);
    assert_recovers(&app, &direct).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_list_that_takes_long_is_completed_while_the_server_stays_ready() {
    let database = TestDatabase::postgres();
    let app = TestApp::on(database.clone()).await;
    create(&app, 0).await.expect(201);
    let slow = "ALTER TABLE cases RENAME TO stored; CREATE VIEW cases AS \
        WITH slow AS MATERIALIZED (SELECT pg_sleep(3)) SELECT stored.* FROM stored, slow";
    database.run(slow).await;
    let (cases, ready) = tokio::join!(list(&app), readiness(&app));
    assert_eq!(cases.expect(200).json()["items"][0]["reference"], "CH-0");
    ready.expect(200);
    database.run("DROP VIEW cases; ALTER TABLE stored RENAME TO cases").await;
    assert_recovers(&app, &database).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_commit_without_an_answer_is_a_success_once_its_key_is_found() {
    let (wire, direct, app) = on_wire().await;
    wire.set(Weather::LosesAnswerToCommitOf("key-1"));
    let first = create(&app, 1).await.expect(201);
    wire.clears().await;
    let stored =
        direct.lines("SELECT body AS line FROM idempotency_keys WHERE key = 'key-1'").await;
    assert_eq!(first.text, stored[0]);
    let again = create(&app, 1).await.expect(201);
    assert_eq!(again.text, stored[0], "the case was stored, and created again");
    assert_recovers(&app, &direct).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_frozen_server_fails_requests_within_seconds() {
    let cluster = Cluster::start("", Cluster::TRUSTING, &[]);
    let database = TestDatabase::on_server(&cluster.url());
    let app = TestApp::on(database.clone()).await;
    create(&app, 0).await.expect(201);
    cluster.freeze();
    assert_refuses(&app).await;
    cluster.thaw();
    assert_recovers(&app, &database).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_server_that_crashes_keeps_what_was_acknowledged() {
    let cluster = Cluster::start("", Cluster::TRUSTING, &[]);
    let database = TestDatabase::on_server(&cluster.url());
    let app = TestApp::on(database.clone()).await;
    create(&app, 0).await.expect(201);
    cluster.crash();
    assert_refuses(&app).await;
    cluster.start_again();
    assert_recovers(&app, &database).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_standby_refuses_changes_and_answers_reads() {
    let database = TestDatabase::postgres();
    let app = TestApp::on(database.clone()).await;
    create(&app, 0).await.expect(201);
    set(&database, "default_transaction_read_only = on").await;
    end_connections(&database).await;
    let begun = Instant::now();
    while list(&app).await.status != 200 {
        assert!(begun.elapsed() < SOON, "a standby answers reads");
    }
    join_all((1..4).map(|number| create(&app, number)))
        .await
        .iter()
        .for_each(assert_passes_by_itself);
    set(&database, "default_transaction_read_only = off").await;
    assert_recovers(&app, &database).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn connections_that_an_administrator_ends_are_replaced() {
    let database = TestDatabase::postgres();
    let app = TestApp::on(database.clone()).await;
    create(&app, 0).await.expect(201);
    let (writes, ()) = tokio::join!(
        join_all((1..4).map(|number| create(&app, number))),
        end_connections(&database)
    );
    writes.iter().filter(|answer| answer.status != 201).for_each(assert_passes_by_itself);
    assert_recovers(&app, &database).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_server_without_free_connections_is_busy_and_not_broken() {
    let database = TestDatabase::postgres();
    let role = database.role().await;
    let rights = "SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public";
    database.run(&format!("GRANT {rights} TO {}", role.name())).await;
    let app = TestApp::on(role.database()).await;
    create(&app, 0).await.expect(201);
    database.run(&format!("ALTER ROLE {} CONNECTION LIMIT 0", role.name())).await;
    end_connections(&database).await;
    let begun = Instant::now();
    // A connection that was ended is noticed a moment later.
    while list(&app).await.status == 200 {
        assert!(begun.elapsed() < SOON, "the connections were ended");
    }
    assert_refuses(&app).await;
    database.run(&format!("ALTER ROLE {} CONNECTION LIMIT -1", role.name())).await;
    assert_recovers(&app, &database).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_lock_that_somebody_holds_is_waited_for_and_then_reported_as_busy() {
    let database = TestDatabase::postgres();
    let app = TestApp::on(database.clone()).await;
    create(&app, 0).await.expect(201);
    let lock = database.hold("LOCK TABLE cases IN EXCLUSIVE MODE").await;
    join_all((1..4).map(|number| create(&app, number)))
        .await
        .iter()
        .for_each(assert_passes_by_itself);
    list(&app).await.expect(200);
    drop(lock);
    assert_recovers(&app, &database).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_full_disk_of_the_server_refuses_changes_until_there_is_space() {
    let database = TestDatabase::postgres();
    let app = TestApp::on(database.clone()).await;
    create(&app, 0).await.expect(201);
    fail_with(
        &database,
        "'could not extend file \"base/1/2\": No space left on device'",
        "disk_full",
        100,
    )
    .await;
    join_all((1..4).map(|number| create(&app, number)))
        .await
        .iter()
        .for_each(assert_passes_by_itself);
    database.run("DROP TRIGGER fault ON cases").await;
    assert_recovers(&app, &database).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_change_that_conflicts_with_another_one_is_repeated_by_the_server() {
    let database = TestDatabase::postgres();
    let app = TestApp::on(database.clone()).await;
    fail_with(&database, "'could not serialize access'", "serialization_failure", 2).await;
    create(&app, 0).await.expect(201);
    database.run("DROP TRIGGER fault ON cases").await;
    fail_with(&database, "'deadlock detected'", "deadlock_detected", 2).await;
    create(&app, 1).await.expect(201);
    assert_recovers(&app, &database).await;
}

/// Lets the next inserts of cases fail. The count is not rolled back with them.
async fn fail_with(database: &TestDatabase, message: &str, code: &str, times: u32) {
    let sql = format!(
        "DROP SEQUENCE IF EXISTS faults; CREATE SEQUENCE faults; \
        CREATE OR REPLACE FUNCTION fault() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN \
        IF nextval('faults') <= {times} THEN RAISE EXCEPTION USING MESSAGE = {message}, ERRCODE = '{code}'; END IF; \
        RETURN NEW; END $$; \
        CREATE TRIGGER fault BEFORE INSERT ON cases FOR EACH ROW EXECUTE FUNCTION fault()"
    );
    database.run(&sql).await;
}

/// Changes a setting for all new connections to this database.
async fn set(database: &TestDatabase, setting: &str) {
    let name = database.url().rsplit('/').next().expect("a name");
    // The transaction of this statement may itself be read-only.
    database
        .run(&format!("SET transaction_read_only = off; ALTER DATABASE {name} SET {setting}"))
        .await;
}

async fn end_connections(database: &TestDatabase) {
    let end = "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity \
        WHERE datname = current_database() AND pid <> pg_backend_pid()";
    database.run(end).await;
}
