//! Frequent requests cost the same in a council with ten times the children, sittings and past bookings.

use chrono::{Days, NaiveDate};
use permanence_api::auth::Role;
use serde_json::json;
use uuid::Uuid;

use super::meter::Meter;
use crate::databases::TestDatabase;
use crate::support::{Client, TestApp, id, own_councils};

const MATCH: &str = "permanent_fostering_match";

/// A request with its statements, its rows, and the bytes that the plugin got.
type Cost = (&'static str, usize, usize, usize);

async fn child(client: &Client, worker: &str) -> String {
    let case = client.case(&Uuid::now_v7().to_string()).set("dateOfBirth", "2017-05-04");
    let case = id(&case.set("socialWorker", worker).request().created().await);
    let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
    let episode = json!({ "kind": "episode", "startedOn": "2025-01-10", "details": details });
    client.post(&format!("/cases/{case}/care-events"), episode).await.expect(201);
    case
}

/// Adds 60 children, 120 past bookings and 30 weeks of sittings for each step of the size.
async fn fill(app: &TestApp, client: &Client, size: u64) {
    let first: NaiveDate = "2026-08-03".parse().unwrap();
    let mut sitting = String::new();
    for from in (0..size).map(|step| first + Days::new(210 * step)) {
        let season = json!({ "from": from, "to": from + Days::new(209) });
        sitting = id(&client.post("/sittings", season).created().await["made"][0]);
    }
    client.booking(&child(client, "other").await, &sitting, MATCH).request().created().await;
    let copy = format!(
        "UPDATE bookings SET status = 'withdrawn'; \
         CREATE TEMPORARY TABLE more_cases AS SELECT cases.* FROM cases, generate_series(1, 60 * {size}); \
         UPDATE more_cases SET id = gen_random_uuid(), reference = gen_random_uuid(); INSERT INTO cases SELECT * FROM more_cases; \
         CREATE TEMPORARY TABLE more_bookings AS SELECT bookings.* FROM bookings, generate_series(1, 120 * {size}); \
         UPDATE more_bookings SET id = gen_random_uuid(); INSERT INTO bookings SELECT * FROM more_bookings"
    );
    app.database().run(&copy).await;
}

async fn costs(code: &str, day: &str, size: u64) -> Vec<Cost> {
    let (database, councils) = (TestDatabase::postgres(), own_councils());
    let earlier = TestApp::on(database.clone()).await;
    let client = earlier.client(code, Role::PanelAdministrator);
    fill(&earlier, &client, size).await;
    let sitting = id(&client.sitting(day).request().created().await["made"][0]);
    let mut case = String::new();
    for _ in 0..3 {
        case = child(&client, "sw-1").await;
        client.booking(&case, &sitting, MATCH).request().created().await;
    }
    let unbooked = child(&client, "sw-1").await;
    earlier.user(code, "sw-1", Role::SocialWorker, &[]).get("/tasks").ok().await;
    drop(earlier);

    // Like a server on a new day, this one remembers no due work.
    let meter = Meter::before(&database);
    let app = meter.server(councils.clone()).await;
    let client = app.client(code, Role::PanelAdministrator);
    let worker = app.user(code, "sw-1", Role::SocialWorker, &[]);
    let requests = [
        ("case", client.get(&format!("/cases/{case}"))),
        ("own case", worker.get(&format!("/cases/{case}"))),
        ("list", client.get("/cases?limit=50")),
        // It builds the calendar, which is kept until a sitting changes.
        ("", client.booking(&child(&client, "other").await, &sitting, MATCH).request()),
        ("my tasks", worker.get("/tasks?mine=true")),
        ("agenda", client.get(&format!("/sittings/{sitting}/agenda"))),
        ("overview", client.get(&format!("/cases/{case}/overview"))),
        ("booking", client.booking(&unbooked, &sitting, MATCH).request().key("the-only-booking")),
    ];
    let (sent, mut costs) = (|| councils.get(code).unwrap().sent_bytes(), Vec::new());
    for (name, request) in requests {
        let before = sent();
        let (answer, work) = meter.count(request.send()).await;
        answer.expect(if matches!(name, "" | "booking") { 201 } else { 200 });
        costs.push((name, work.statements.len(), work.rows, sent() - before));
    }
    costs.retain(|(name, ..)| !name.is_empty());
    costs
}

async fn assert_costs(code: &str, day: &str, expected: &[Cost]) {
    let (small, large) = tokio::join!(costs(code, day, 1), costs(code, day, 10));
    assert_eq!(small, large, "a request costs more in the large council");
    let without_rules = [("case", 1, 1, 0), ("own case", 1, 1, 0), ("list", 2, 51, 0)];
    assert_eq!(small, [&without_rules, expected].concat());
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn requests_to_a_weekly_panel_do_not_grow() {
    assert_costs(
        "bradford",
        "2026-06-02",
        &[
            ("my tasks", 66, 63, 2133),
            ("agenda", 12, 11, 0),
            ("overview", 36, 19, 114),
            ("booking", 11, 7, 711),
        ],
    )
    .await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn requests_to_a_panel_with_notices_do_not_grow() {
    assert_costs(
        "derby",
        "2026-06-24",
        &[
            ("my tasks", 93, 101, 4380),
            ("agenda", 13, 15, 0),
            ("overview", 34, 18, 0),
            ("booking", 11, 7, 730),
        ],
    )
    .await;
}
