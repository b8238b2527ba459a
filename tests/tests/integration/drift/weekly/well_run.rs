//! A well-run council that is known only from its files has its overdue children on the list, and no others.

use std::collections::BTreeSet;

use permanence_api::auth::Role;
use permanence_api::demo::{Delay, InventOptions, well_run};
use serde_json::json;

use super::{page, references};
use crate::databases::TestDatabase;
use crate::support::{Callers, Day};

/// The delays for which only some policies have a limit.
const OF_POLICIES: [Delay; 4] = [
    Delay::LongOnPlacementOrder,
    Delay::PlacementOrderNotRevoked,
    Delay::LongWithParents,
    Delay::LongWithRelatives,
];

async fn lists(database: TestDatabase, council: &'static str, covered: &[Delay]) {
    let invented = well_run(&InventOptions::new(120, "2026-03-02".parse().unwrap()));
    let day = Day::at(&database, council, "2026-03-02T09:30:00Z").await;
    let files: Vec<_> =
        invented.files.iter().map(|it| json!({ "name": it.name, "content": it.text })).collect();
    let body = json!({ "kind": "ssda903", "files": files });
    day.by(Role::IntegrationClient)
        .follow(&day.post(Role::IntegrationClient, "/imports", &body).await.expect(202))
        .await;
    let list = page(&day, Role::HeadOfService, "limit=200").await;
    let extended = page(&day, Role::HeadOfService, "fact=proceedingsExtendedTo").await;
    assert_eq!(list["summary"]["knownTo"], json!(invented.drawn_on));
    assert!(list["summary"]["missingData"].as_u64() <= Some(12), "{}", list["summary"]);
    assert_eq!(
        references(&page(&day, Role::HeadOfService, "list=tracker&limit=200").await).len(),
        120
    );
    let mut others: BTreeSet<&str> = references(&list).into_iter().collect();
    for child in &invented.overdue {
        let is_listed = others.remove(child.reference.as_str());
        match child.delay {
            // No file shows whether the court has extended the time.
            Delay::LongProceedings => {
                assert!(references(&extended).contains(&child.reference.as_str()))
            }
            delay if OF_POLICIES.contains(&delay) => {
                assert!(is_listed || !covered.contains(&delay), "{child:?}")
            }
            Delay::NoPlanLongInCare => assert!(is_listed, "{child:?}"),
            _ => {
                let row = list["items"]
                    .as_array()
                    .unwrap()
                    .iter()
                    .find(|it| it["reference"] == child.reference);
                assert_eq!(
                    row.map(|it| &it["reason"]["dueOn"]),
                    Some(&json!(child.due_on)),
                    "{child:?}: {row:?}"
                );
            }
        }
    }
    assert_eq!(others, BTreeSet::new(), "{list}");
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn bradford_lists_its_overdue_children() {
    lists(TestDatabase::postgres(), "bradford", &OF_POLICIES[..3]).await;
}

#[tokio::test]
async fn derby_lists_its_overdue_children() {
    lists(TestDatabase::sqlite(), "derby", &[Delay::LongWithRelatives]).await;
}

#[tokio::test]
async fn dudley_lists_its_overdue_children() {
    lists(TestDatabase::sqlite(), "dudley", &[]).await;
}

#[tokio::test]
async fn east_riding_lists_its_overdue_children() {
    lists(TestDatabase::sqlite(), "east-riding", &[]).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn somerset_lists_its_overdue_children() {
    lists(TestDatabase::postgres(), "somerset", &[Delay::LongOnPlacementOrder]).await;
}
