//! The list of a case's readers says who, when, and whether they read, changed or were refused.

use std::sync::atomic::{AtomicI64, Ordering};

use chrono::DateTime;
use permanence_api::auth::Role;
use permanence_api::clock::Clock;
use serde_json::json;

use crate::databases::TestDatabase;
use crate::support::{TestApp, councils, text};

#[tokio::test]
async fn each_person_has_one_line_for_each_day_and_action() {
    let now: &'static AtomicI64 = Box::leak(Box::default());
    let move_to = |time: &str| {
        now.store(DateTime::parse_from_rfc3339(time).unwrap().timestamp(), Ordering::SeqCst);
    };
    let user = |app: &TestApp, id: &str, team: &str| {
        app.user("derby", id, Role::SocialWorker, &[team]).any_version()
    };
    move_to("2026-06-01T08:05:00Z");
    let app = TestApp::with_clock(TestDatabase::sqlite(), councils(), Clock::Moved(now), &[]).await;
    let clerk = app.client("derby", Role::PanelAdministrator);
    clerk.person("sw-1", "Rowan Ashdown").create().await;
    let id = user(&app, "sw-1", "north").case("CH-1").set("team", "north").id().await;
    let case = format!("/cases/{id}");
    user(&app, "sw-1", "north").get(&case).ok().await;

    move_to("2026-06-01T13:30:00Z");
    user(&app, "sw-1", "north").get(&format!("{case}/overview")).ok().await;
    // It is after midnight in London.
    move_to("2026-06-01T23:10:00Z");
    user(&app, "sw-2", "south").get(&case).await.expect(404);
    user(&app, "sw-2", "south").patch(&case, json!({ "team": "south" })).await.expect(404);
    let path = format!("{case}/readers");
    let officer = app.client("derby", Role::DataProtectionOfficer);
    officer.get(&format!("/audit-events?caseId={id}")).ok().await;

    let table = officer.get(&path).header("Accept", "text/csv").await.text;
    let mut lines: Vec<&str> = table.trim_start_matches('\u{feff}').lines().collect();
    lines[2..].sort_unstable();
    assert_eq!(
        lines,
        [
            "who,position,action,day,first,last,user",
            "sw-2,Social worker,refused,2026-06-02,00:10,00:10,sw-2",
            "Rowan Ashdown,Social worker,changed,2026-06-01,09:05,09:05,sw-1",
            "Rowan Ashdown,Social worker,read,2026-06-01,09:05,14:30,sw-1",
        ]
    );

    // An auditor may not read the council's people.
    let pages = app.client("derby", Role::Auditor).all(&format!("{path}?limit=1")).await;
    let workers = pages.iter().filter(|it| it["position"] == "Social worker");
    assert_eq!(workers.map(|it| text(&it["who"])).collect::<Vec<_>>(), ["sw-2", "sw-1", "sw-1"]);
    user(&app, "sw-1", "north").get(&path).await.expect(403);
}
