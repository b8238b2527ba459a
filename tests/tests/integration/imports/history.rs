//! The history lists every change of an import separately, although many events share one row of the audit.

use permanence_api::auth::Role;
use serde_json::Value;

use crate::imports::{episodes, import, texts};
use crate::on_both_servers;
use crate::support::{TestApp, id};

const ROWS: &str = "7,01/05/2023,S,C2,N1,U6,PR1,01/06/2023,P\n7,01/06/2023,P,C2,N1,U4,PR1,20/11/2025,E4A\n8,01/05/2023,S,C2,N1,U6,PR1,,\n";

/// Every event of the audit, read in pages of this size.
async fn events(app: &TestApp, query: &str) -> Vec<Value> {
    app.client("derby", Role::Auditor).all(&format!("/audit-events?{query}")).await
}

async fn is_intact(app: &TestApp) -> bool {
    app.client("derby", Role::Auditor).get("/audit-chain").ok().await["intact"] == true
}

async fn case(app: &TestApp, reference: &str) -> String {
    id(&app.client("derby", Role::HeadOfService).find_case(reference).await)
}

on_both_servers!(
    async fn pages_of_any_size_contain_each_event_once(app: &TestApp) {
        import(app, texts(&[("2023.csv", &episodes(ROWS))])).await;
        let whole = events(app, "limit=200&operation=createImport").await;
        // The import itself; a case that was created and closed, with two events; a case with one event.
        assert_eq!(whole.len(), 1 + 4 + 2, "{whole:?}");
        let places: Vec<i64> = whole.iter().map(|event| event["seq"].as_i64().unwrap()).collect();
        assert_eq!(places, (1..=7).collect::<Vec<_>>());
        assert_eq!(events(app, "limit=3&operation=createImport").await, whole);
        let mut backwards = events(app, "limit=2&operation=createImport&sort=-seq").await;
        backwards.reverse();
        assert_eq!(backwards, whole);
        assert!(is_intact(app).await);
    }

    async fn a_case_can_be_read_as_of_any_moment(app: &TestApp) {
        import(app, texts(&[("2023.csv", &episodes(ROWS))])).await;
        let id = case(app, "7").await;
        let client = app.client("derby", Role::HeadOfService);
        let read = async |path: &str| client.get(&format!("/cases/{id}/{path}")).ok().await;
        let history = read("history").await;
        let changes = history["items"].as_array().unwrap();
        assert_eq!(changes.len(), 4, "{history}");
        let closing = changes
            .iter()
            .find(|change| change["subjectKind"] == "case" && change["subjectVersion"] == 2)
            .unwrap();
        let pointers: Vec<&str> = closing["differences"]
            .as_array()
            .unwrap()
            .iter()
            .map(|one| one["pointer"].as_str().unwrap())
            .collect();
        assert_eq!(pointers, ["/closedOn", "/closedReason", "/status"], "{closing}");
        let timeline = read("timeline?kind=import").await;
        assert_eq!(timeline["items"].as_array().map(Vec::len), Some(1), "{timeline}");
    }

    async fn a_change_outside_the_server_is_detected_in_a_shared_row(app: &TestApp) {
        import(app, texts(&[("2023.csv", &episodes(ROWS))])).await;
        app.database().unguard().await;
        app.database().run("UPDATE audit_events SET document = replace(document, '2023-06-01', '2023-06-02') WHERE marks IS NOT NULL").await;
        assert!(!is_intact(app).await);
    }

    async fn the_migration_can_be_reverted_and_reapplied_without_losing_history(app: &TestApp) {
        import(app, texts(&[("2023.csv", &episodes(ROWS))])).await;
        let before = events(app, "limit=200").await;
        let (down, up) = if app.database().is_postgres() {
            (
                include_str!(
                    "../../../../migrations/postgres/2026-12-18-000004_imports_at_scale/down.sql"
                ),
                include_str!(
                    "../../../../migrations/postgres/2026-12-18-000004_imports_at_scale/up.sql"
                ),
            )
        } else {
            (
                include_str!(
                    "../../../../migrations/sqlite/2026-12-18-000004_imports_at_scale/down.sql"
                ),
                include_str!(
                    "../../../../migrations/sqlite/2026-12-18-000004_imports_at_scale/up.sql"
                ),
            )
        };
        app.database().run(down).await;
        let rows =
            app.database().lines("SELECT operation AS line FROM audit_events ORDER BY seq").await;
        assert!(rows.len() >= before.len(), "each event has its own row again");
        app.database().run(up).await;
        let after = events(app, "limit=200").await;
        assert_eq!(after[..before.len()], before[..]);
        assert!(is_intact(app).await);
    }
);
