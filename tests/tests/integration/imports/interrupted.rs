//! An import whose worker stops in the middle is finished by another worker, and nothing is lost or duplicated.

use std::path::Path;
use std::time::{Duration, Instant};

use reqwest::Method;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::imports::{IMPORTS, assert_adds_up, finished, invented, issues, send};
use crate::support::{NOW, Process, TestApp, wait_closely, wait_until};
use permanence_api::auth::Role;

/// The seconds that a large import can take on a busy machine.
const PATIENCE: u64 = 300;

/// The report without ids, which differ between databases.
async fn report(app: &TestApp, import: &Value) -> Vec<Value> {
    let mut lines = issues(app, import, "").await;
    lines.iter_mut().for_each(|line| line["caseId"] = Value::Null);
    lines
}

/// A server that can crash. One inside the test's process would go on writing for a moment after it was stopped.
pub(super) fn start(home: &Path, database: &TestDatabase) -> Process {
    let settings =
        [("PERMANENCE__DATABASE__URL", database.url()), ("PERMANENCE__CLOCK__FIXED", NOW)];
    Process::start(home, &settings)
}

/// Sends the files, crashes the server in the middle, and returns where the import is.
pub(super) async fn interrupted(server: Process, body: &Value) -> String {
    let sent = server.client("derby", Role::IntegrationClient).post("/imports", body).await;
    let location = sent.expect(202).header("location").to_owned();
    crash_in_the_middle(server, &location).await;
    location
}

/// Crashes the server as soon as it has stored more children than it found.
async fn crash_in_the_middle(server: Process, location: &str) {
    let (client, mut found) = (server.client("derby", Role::HeadOfService), None);
    wait_closely(PATIENCE, async || {
        let import = client.get(location).ok().await;
        assert_eq!(
            import["result"],
            json!(null),
            "the import finished before it could be interrupted"
        );
        let done = import["progress"]["childrenDone"].as_u64().expect("a number");
        let is_in_the_middle = done > *found.get_or_insert(done) && import["stage"] == "writing";
        is_in_the_middle.then_some(()).ok_or_else(|| import.to_string())
    })
    .await;
    server.kill();
}

/// A worker is considered stopped if it has not updated the import for a minute.
pub(super) async fn leave_behind(database: &TestDatabase) {
    let long_ago =
        if database.is_postgres() { "'2020-01-01T00:00:00Z'" } else { "1577836800000000" };
    database.run(&format!("UPDATE imports SET updated_at = {long_ago}")).await;
}

async fn promise(database: TestDatabase, whole: TestDatabase) {
    let body = json!({ "kind": "ssda903", "files": invented(1_500).0 });
    let home = tempfile::tempdir().expect("a folder");
    let location = interrupted(start(home.path(), &database), &body).await;
    leave_behind(&database).await;
    let app = TestApp::on(database).await;
    let done = finished(&app, &location).await;
    assert_adds_up(&app, &done).await;

    let other = TestApp::on(whole).await;
    let sent = send(&other, &body).await.expect(202);
    let at_once = finished(&other, sent.header("location")).await;
    assert_eq!(done["result"], at_once["result"]);
    assert_eq!(report(&app, &done).await, report(&other, &at_once).await);
    assert!(location.starts_with(IMPORTS));
}

#[tokio::test]
async fn sqlite() {
    promise(TestDatabase::sqlite(), TestDatabase::sqlite()).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn postgres() {
    promise(TestDatabase::postgres(), TestDatabase::postgres()).await;
}

#[tokio::test]
async fn an_import_that_ended_the_server_twice_is_not_started_again() {
    let database = TestDatabase::sqlite();
    let body = json!({ "kind": "ssda903", "files": invented(1_500).0 });
    let home = tempfile::tempdir().expect("a folder");
    let location = interrupted(start(home.path(), &database), &body).await;
    leave_behind(&database).await;
    crash_in_the_middle(start(home.path(), &database), &location).await;
    leave_behind(&database).await;

    let app = TestApp::on(database).await;
    let client = app.client("derby", Role::HeadOfService);
    let import = wait_until(PATIENCE, async || {
        let import = client.get(&location).ok().await;
        if import["status"] == "failed" {
            return Ok(import);
        }
        assert_eq!(import["status"], "running", "{import}");
        Err(import.to_string())
    })
    .await;
    let problem = import["problem"].as_str().expect("a reason");
    assert!(problem.contains("stopped twice"), "{problem}");
    // Other imports are processed.
    let small = json!({ "kind": "ssda903", "files": invented(24).0 });
    let sent = send(&app, &small).await.expect(202);
    finished(&app, sent.header("location")).await;
}

#[tokio::test]
async fn a_planned_stop_returns_the_import_to_the_queue() {
    let home = tempfile::tempdir().expect("a folder");
    let body = json!({ "kind": "ssda903", "files": invented(1_500).0 });
    let mut server = Process::start(home.path(), &[]);
    let sent = server.ask(Role::IntegrationClient, Method::POST, "/imports").json(&body).send();
    let location = sent.await.expect(202).header("location").to_owned();
    let path = location.split_once("/derby").expect("a path of the council").1.to_owned();
    // More planned stops than failed attempts are allowed.
    for stop in 0..3 {
        let ask = async || {
            let request = server.ask(Role::HeadOfService, Method::GET, &path);
            request.ok().await
        };
        wait_closely(PATIENCE, async || match ask().await["progress"]["childrenDone"].as_u64() {
            Some(1..) => Ok(()),
            _ => Err("no child is stored".to_owned()),
        })
        .await;
        assert_eq!(ask().await["status"], "running", "stop {stop} came too late");
        server.stop();
        server = Process::start(home.path(), &[]);
    }
    let (since, mut first) = (Instant::now(), None::<Value>);
    wait_until(PATIENCE, async || {
        let import = server.ask(Role::HeadOfService, Method::GET, &path).send().await.expect(200);
        let import = import.json();
        if import["status"] == "succeeded" {
            return Ok(());
        }
        assert_eq!(import["status"], "running", "{import}");
        // It does not wait until the former process counts as stopped.
        let done = &import["progress"]["childrenDone"];
        let has_resumed = done != first.get_or_insert_with(|| done.clone());
        assert!(has_resumed || since.elapsed() < Duration::from_secs(50), "{import}");
        Err(import.to_string())
    })
    .await;
}
