//! An import whose worker stops in the middle is finished by another worker, and nothing is lost or duplicated.

use std::time::{Duration, Instant};

use reqwest::Method;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::imports::{IMPORTS, assert_adds_up, finished, invented, issues, send};
use crate::support::{Process, TestApp, wait_closely, wait_until};
use permanence_api::auth::Role;

/// The seconds that a large import can take on a busy machine.
const PATIENCE: u64 = 300;

/// The report without ids, which differ between databases.
async fn report(app: &TestApp, import: &Value) -> Vec<Value> {
    let mut lines = issues(app, import, "").await;
    lines.iter_mut().for_each(|line| line["caseId"] = Value::Null);
    lines
}

/// Sends the files and stops the server as soon as some of the children are stored.
async fn interrupted(database: &TestDatabase, body: &Value) -> String {
    let app = TestApp::on(database.clone()).await;
    let location = send(&app, body).await.expect(202).header("location").to_owned();
    stop_in_the_middle(app, &location).await;
    location
}

/// Stops the server as soon as it has stored more children than it found.
async fn stop_in_the_middle(app: TestApp, location: &str) {
    let (token, mut found) = (app.token("derby", Role::HeadOfService), None);
    wait_closely(PATIENCE, async || {
        let import = app.get(location).token(&token).ok().await;
        assert_eq!(
            import["result"],
            json!(null),
            "the import finished before it could be interrupted"
        );
        let done = import["progress"]["childrenDone"].as_u64().expect("a number");
        let is_in_the_middle = done > *found.get_or_insert(done) && import["stage"] == "writing";
        is_in_the_middle.then_some(()).ok_or_else(|| import.to_string())
    })
    .await
}

/// A worker is considered stopped if it has not updated the import for a minute.
async fn leave_behind(database: &TestDatabase) {
    let long_ago =
        if database.is_postgres() { "'2020-01-01T00:00:00Z'" } else { "1577836800000000" };
    database.run(&format!("UPDATE imports SET updated_at = {long_ago}")).await;
}

async fn promise(database: TestDatabase, whole: TestDatabase) {
    let body = json!({ "kind": "ssda903", "files": invented(1_500).0 });
    let location = interrupted(&database, &body).await;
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
    let app = TestApp::on(database.clone()).await;
    let location = send(&app, &body).await.expect(202).header("location").to_owned();
    stop_in_the_middle(app, &location).await;
    leave_behind(&database).await;
    stop_in_the_middle(TestApp::on(database.clone()).await, &location).await;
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
