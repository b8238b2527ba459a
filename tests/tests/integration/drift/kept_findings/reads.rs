//! A child is read as rarely as possible: once for the list and the tasks, and not at all on a new day if the case is at rest.

use std::sync::atomic::{AtomicI64, Ordering};

use permanence_api::clock::Clock;
use serde_json::{Value, json};

use super::{head, import, sitting};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::store::statement_counts::meter::Meter;
use crate::support::{TestApp, councils, id};

const DAY: i64 = 86_400;
/// 20 February 2026, 09:30.
const BEGINNING: i64 = 1_771_579_800;
/// More than one batch of the weekly list.
const CHILDREN: usize = 110;

/// A closed case of a child who went home in January.
async fn gone_home(app: &TestApp, reference: &str) -> String {
    let case = head(app).case(reference).set("dateOfBirth", "2017-05-04");
    let path = format!("/cases/{}", id(&case.request().created().await));
    let details = json!({ "start": "S", "legalStatus": "V2", "placement": "U6", "end": "E4A" });
    let episode = json!({ "kind": "episode", "startedOn": "2025-09-01", "endedOn": "2026-01-05", "details": details });
    head(app).post(&format!("{path}/care-events"), episode).created().await;
    let closure = json!({ "closedOn": "2026-01-05", "reason": "Went home." });
    let version = head(app).version(&path).await;
    head(app).put(&format!("{path}/closure"), closure).if_match(&version).await.expect(200);
    path
}

async fn questioned(app: &TestApp) -> Vec<Value> {
    head(app).get("/weekly-figures").ok().await;
    let rows = head(app).all("/overdue-children?list=questions").await;
    rows.iter().map(|it| it["reference"].clone()).collect()
}

on_both_databases!(
    async fn a_closed_case_at_rest_is_read_again_only_after_a_change(database: &TestDatabase) {
        let now: &'static AtomicI64 = Box::leak(Box::new(AtomicI64::new(BEGINNING)));
        let start = async || {
            TestApp::with_clock(database.clone(), councils(), Clock::Moved(now), &[]).await
        };
        let keeper = start().await;
        let changed = gone_home(&keeper, "A").await;
        gone_home(&keeper, "B").await;
        now.fetch_add(10 * DAY, Ordering::SeqCst);
        assert_eq!(questioned(&keeper).await, [""; 0]);

        // No request can do this, so it shows whether the records are read.
        database.run("UPDATE care_events SET ended_on = NULL").await;
        now.fetch_add(DAY, Ordering::SeqCst);
        assert_eq!(questioned(&start().await).await, ["A", "B"]);
        assert_eq!(questioned(&keeper).await, [""; 0]);

        // The change is made through another server, and after the last request of the day.
        head(&start().await).edit(&changed, json!({ "givenName": "Wren" })).await.expect(200);
        now.fetch_add(DAY, Ordering::SeqCst);
        assert_eq!(questioned(&keeper).await, ["A"]);
    }
);

/// Each task by its child's reference, its code, its due date and its status.
async fn tasks(app: &TestApp) -> Vec<String> {
    let line = |it: &Value| {
        let task = &it["followUp"];
        json!([it["reference"], task["code"], task["dueOn"], task["status"]]).to_string()
    };
    let mut all: Vec<String> = head(app).all("/tasks?limit=200").await.iter().map(line).collect();
    all.sort();
    all
}

/// A new server for a council in which the worker of the child `K0007` has left since anyone looked at the tasks.
async fn weeks_later() -> TestApp {
    let database = TestDatabase::sqlite();
    let earlier = TestApp::with(database.clone(), councils(), "2026-02-20T09:30:00Z", &[]).await;
    import(&earlier, "2026-02-19", CHILDREN).await;
    let cases = head(&earlier).all("/cases?sort=reference&limit=200").await;
    let sitting = sitting(&earlier, "2026-04-02").await;
    for case in cases.iter().step_by(40) {
        head(&earlier).booking(&id(case), &sitting, "special_guardianship_support").create().await;
    }
    let leaving = json!({ "reference": "sw-gone", "name": "Sam Example", "kind": "staff", "leftOn": "2026-02-25" });
    head(&earlier).post("/people", leaving).created().await;
    let path = format!("/cases/{}", id(&cases[7]));
    head(&earlier).edit(&path, json!({ "socialWorker": "sw-gone" })).await.expect(200);
    assert!(!tasks(&earlier).await.iter().any(|it| it.contains("K0007")));
    drop(earlier);
    TestApp::with(database, councils(), "2026-03-04T09:30:00Z", &[]).await
}

#[tokio::test]
async fn the_tasks_are_the_same_after_the_weekly_list_as_without_it() {
    let (with_list, without) = (weeks_later().await, weeks_later().await);
    head(&with_list).get("/overdue-children").ok().await;
    let found = tasks(&with_list).await;
    assert_eq!(found, tasks(&without).await);
    assert!(found.iter().any(|it| it.contains("K0007")), "{found:#?}");
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn the_tasks_read_no_child_whom_the_weekly_list_has_just_read() {
    let database = TestDatabase::postgres();
    let earlier = TestApp::on(database.clone()).await;
    import(&earlier, "2026-02-19", CHILDREN).await;
    tasks(&earlier).await;
    drop(earlier);
    let meter = Meter::before(&database);
    let reads_children = async |paths: &[&str]| {
        let (app, mut reads) = (meter.server(councils()).await, Vec::new());
        for path in paths {
            let (_, work) = meter.count(head(&app).get(path).ok()).await;
            reads.push(work.statements.iter().any(|it| it.contains("\"source_facts\".\"line\"")));
        }
        reads
    };
    assert_eq!(reads_children(&["/tasks"]).await, [true]);
    assert_eq!(reads_children(&["/overdue-children", "/tasks"]).await, [true, false]);
}
