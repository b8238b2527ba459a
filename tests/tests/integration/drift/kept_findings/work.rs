//! The statements and rows of a list after one change do not grow with the caseload.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{head, import, sitting, user};
use crate::databases::TestDatabase;
use crate::store::statement_counts::meter::{Meter, Work};
use crate::support::{TestApp, councils, id};

const LISTS: [&str; 5] = [
    "/overdue-children?limit=5",
    "/overdue-children?list=new&limit=5",
    "/exceptions?limit=5",
    "/exceptions?sort=-ranOutOn&limit=5",
    "/exceptions/summary",
];

/// The statements and rows of each list after each change, in a council that had these children ten days ago.
async fn work_with(children: usize) -> Vec<(String, Work)> {
    let database = TestDatabase::postgres();
    let earlier = TestApp::with(database.clone(), councils(), "2026-02-20T09:30:00Z", &[]).await;
    import(&earlier, "2026-02-19", children).await;
    let cases = head(&earlier).all("/cases?sort=reference&limit=200").await;
    // Rules get the whole calendar, so both councils have the same.
    let mut booked = cases.iter().skip(1).step_by(30);
    for day in 1..=10 {
        let sitting = sitting(&earlier, &format!("2026-06-{day:02}")).await;
        if let Some(case) = booked.next() {
            head(&earlier)
                .booking(&id(case), &sitting, "special_guardianship_support")
                .create()
                .await;
        }
    }
    drop(earlier);
    let meter = Meter::before(&database);
    let app = meter.server(councils()).await;
    let events = format!("/cases/{}/care-events", id(&cases[0]));
    let sitting = format!("/sittings/{}", id(&head(&app).all("/sittings?limit=200").await[0]));
    let mut found = Vec::new();
    for role in [Role::HeadOfService, Role::TeamManager] {
        for list in LISTS {
            let changes = [
                (events.as_str(), json!({ "kind": "review", "startedOn": "2025-04-01" })),
                ("/people", json!({ "name": "Sam Example", "kind": "staff" })),
            ];
            for (path, change) in changes {
                user(&app, role).get(list).ok().await;
                head(&app).post(path, change).created().await;
                let (_, work) = meter.count(user(&app, role).get(list).ok()).await;
                let kind = path.rsplit('/').next().unwrap();
                found.push((format!("{role:?} {list} {kind}"), work));
            }
            let room = json!({ "location": format!("Room {}", found.len()) });
            head(&app).edit(&sitting, room).await.expect(200);
            let (_, work) = meter.count(user(&app, role).get(list).ok()).await;
            found.push((format!("{role:?} {list} a sitting's room"), work));
        }
    }
    pages_are_in_order(&app, children).await;
    found
}

/// A large team is in several groups, whose rows are merged.
async fn pages_are_in_order(app: &TestApp, children: usize) {
    let summary = head(app).get("/exceptions/summary").ok().await;
    assert_eq!(summary["cases"], children);
    let rows = head(app).all("/overdue-children?limit=37").await;
    assert_eq!(summary["children"]["overdue"], rows.len());
    assert_eq!(rows, head(app).all("/overdue-children?limit=200").await);
    let findings = head(app).all("/exceptions?sort=ranOutOn&limit=199").await;
    let key = |it: &Value| {
        let day = it["finding"]["ranOutOn"].as_str().unwrap_or("none");
        format!("{day} {}", it["caseId"])
    };
    assert!(findings.iter().map(key).is_sorted());
    assert_eq!(findings.len(), head(app).all("/exceptions?limit=199").await.len());
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_list_after_one_change_reads_no_more_in_a_larger_council_postgres() {
    let (small, large) = (work_with(30).await, work_with(300).await);
    for ((asked, small), (_, large)) in small.iter().zip(&large) {
        assert!(
            large.statements.len() <= small.statements.len() && large.rows <= small.rows,
            "{asked}: {small:#?} in the small council, {large:#?} in the large one"
        );
    }
}
