//! A resumed import keeps its first verdict on the list of restricted records.

use super::restrictions::{BY_PERSON_ID, children};
use super::*;
use crate::imports::interrupted::{interrupted, leave_behind, start};
use crate::support::id;

const CHILDREN: usize = 1_500;

/// The request with all children, and a list of these person ids.
fn listing(ids: impl Iterator<Item = usize>) -> Value {
    let ids: Vec<String> = ids.map(|it| it.to_string()).collect();
    let ids: Vec<&str> = ids.iter().map(String::as_str).collect();
    json!({ "kind": "ssd", "files": children(CHILDREN).restricting(BY_PERSON_ID, &ids).files(2) })
}

async fn messages(head: &Client, import: &Value, rule: &str) -> Vec<String> {
    let lines = head.all(&format!("/imports/{}/issues?limit=200", id(import))).await;
    lines.iter().filter(|it| it["rule"] == rule).map(|it| text(&it["message"])).collect()
}

#[tokio::test]
async fn an_accepted_first_list_is_not_held_back_by_its_own_restrictions() {
    let (database, home) = (TestDatabase::sqlite(), tempfile::tempdir().unwrap());
    let body = listing((1..=CHILDREN).step_by(8));
    let location = interrupted(start(home.path(), &database), &body).await;
    leave_behind(&database).await;

    let app = TestApp::with(database, councils(), "2026-03-03T09:00:00Z", &[]).await;
    let head = app.client("derby", Role::HeadOfService);
    let import = head.finished(&location).await;
    assert_eq!(import["result"]["casesCreated"], CHILDREN, "{import}");
    assert_eq!(head.all("/restricted-cases?limit=200").await.len(), 188);
    assert!(messages(&head, &import, "cases_restricted").await[0].ends_with("restricted: 188."));
}

#[tokio::test]
async fn a_list_that_was_held_back_stays_so_until_it_is_confirmed() {
    let (database, home) = (TestDatabase::sqlite(), tempfile::tempdir().unwrap());
    let server = start(home.path(), &database);
    let without_list = json!({ "kind": "ssd", "files": children(CHILDREN).files(1) });
    server.client("derby", Role::IntegrationClient).import(&without_list).await;
    // One more than the quarter that a first list may have.
    let mut body = listing(1..=376);
    let location = interrupted(server, &body).await;

    let server = start(home.path(), &database);
    let head = server.client("derby", Role::HeadOfService).any_version();
    let case = id(&head.all("/cases?reference=100").await[0]);
    let restriction = json!({ "restricted": true, "reason": "A relative works here." });
    head.put(&format!("/cases/{case}/restriction"), restriction).ok().await;
    leave_behind(&database).await;
    let import = head.finished(&location).await;
    assert!(text(&import["problem"]).contains("restrict 376 of 1500"), "{import}");
    assert_eq!(messages(&head, &import, "restricts_many").await.len(), 1);
    assert!(messages(&head, &import, "cases_restricted").await[0].ends_with("restricted: 0."));
    assert_eq!(head.all("/restricted-cases").await.len(), 1);

    body["confirm"] = json!(true);
    server.client("derby", Role::IntegrationClient).import(&body).await;
    assert_eq!(head.all("/restricted-cases?limit=200").await.len(), 376);
}
