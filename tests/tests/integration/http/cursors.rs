//! A cursor belongs to the caller who received it.

use permanence_api::auth::Role;

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{NOW, TestApp, councils};

const EVENTS: &str = "/v1/councils/derby/events?limit=1";

/// A server with two changes in its feed.
async fn start(database: &TestDatabase) -> TestApp {
    let app = TestApp::with(database.clone(), councils(), NOW, &[]).await;
    for reference in ["CH-1", "CH-2"] {
        app.client("derby", Role::HeadOfService).case(reference).create().await;
    }
    app
}

fn token(app: &TestApp, subject: &str) -> String {
    app.mint(subject, &["derby"], &[Role::IntegrationClient], &[], 3600)
}

on_both_databases!(
    async fn another_caller_cannot_use_it(database: &TestDatabase) {
        let app = start(database).await;
        let first = app.get(EVENTS).token(&token(&app, "one")).ok().await;
        let next = format!("{EVENTS}&cursor={}", first["nextCursor"].as_str().expect("a cursor"));
        app.get(&next).token(&token(&app, "one")).send().await.expect(200);
        app.get(&next).token(&token(&app, "other")).send().await.problem(400, "bad_cursor");
    }
);
