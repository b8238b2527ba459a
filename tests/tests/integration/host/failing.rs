//! If a plugin fails, only the requests that need it fail. After repeated failures it is taken out of service, the
//! health check reports it, and everything else continues to work.

use permanence_api::auth::Role;
use permanence_api::plugins::Councils;
use serde_json::json;

use crate::databases::TestDatabase;
use crate::host::workshop::{council, rust_plugin, settings};
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, TestApp};

async fn anytown(database: &TestDatabase) -> Day {
    let councils = tokio::task::spawn_blocking(|| {
        let library = rust_plugin("panics_in_calls");
        std::iter::once(council(&settings(&[&library]))).collect::<Councils>()
    });
    let councils = councils.await.expect("the plugin loads");
    let app = TestApp::with(database.clone(), councils, "2026-03-02T09:30:00Z", &[]).await;
    Day { app, council: "anytown" }
}

async fn ask(day: &Day, clause: &str) -> Answered {
    let path = format!("/clauses/{clause}/evaluations");
    day.post(Role::CouncilOfficer, &path, json!({ "facts": {} })).await
}

async fn health(day: &Day) -> serde_json::Value {
    day.app.get("/health/ready").ok().await
}

on_both_databases!(
    async fn a_failed_call_returns_a_problem_and_the_next_call_works(database: &TestDatabase) {
        let day = anytown(database).await;
        for clause in ["ANY-PANICS-01", "ANY-PANICSLOUDLY-01"] {
            let failed = ask(&day, clause).await;
            failed.problem(503, "plugin_failed");
            assert!(
                !failed.text.contains("planned"),
                "the panic message is only logged: {}",
                failed.text
            );
            let well = ask(&day, "ANY-GOOD-01").await.expect(200).json();
            assert_eq!(well["results"]["answered"], true);
            assert_eq!(health(&day).await, json!({ "status": "ok" }));
        }
    }

    async fn a_plugin_that_keeps_failing_is_taken_out_of_service_and_reported(
        database: &TestDatabase,
    ) {
        let day = anytown(database).await;
        for _ in 0..3 {
            ask(&day, "ANY-PANICS-01").await.problem(503, "plugin_failed");
        }
        // The plugin is no longer called, even for a rule that works, and no default answer replaces its own.
        ask(&day, "ANY-GOOD-01").await.problem(503, "plugin_failed");
        assert_eq!(health(&day).await, json!({ "status": "degraded", "missing": ["anytown"] }));
        day.get(Role::HeadOfService, "/cases").await.expect(200);
        day.app.get("/health/live").send().await.expect(200);
    }
);
