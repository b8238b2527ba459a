//! Every case of a database from an earlier version can be disposed of, and its chain still verifies.

use permanence_api::store::migrations;

use super::*;
use crate::support::releases::dump;

async fn is_disposed_of(database: TestDatabase, file: &str) {
    database.run(&dump(file)).await;
    migrations::run(database.url()).expect("the migrations are applied");
    let app = TestApp::with(database.clone(), councils(), "2026-06-01T09:00:00Z", &[]).await;
    let server = (&app, "derby");
    let mut texts = database.lines("SELECT rationale AS line FROM decisions").await;
    texts.extend(
        database.lines("SELECT reference AS line FROM cases WHERE length(reference) > 5").await,
    );
    let names = "SELECT given_name || ' ' || family_name AS line FROM cases WHERE given_name || family_name <> ''";
    texts.extend(database.lines(names).await);
    assert!(texts.len() > 2);

    let ids = if database.is_postgres() { "id::text" } else { "hex(id)" };
    for case in database.lines(&format!("SELECT {ids} AS line FROM cases")).await {
        let case = uuid::Uuid::parse_str(&case).expect("an id").to_string();
        for person in ["test-data_protection_officer", "test-head_of_service"] {
            let access = json!({ "person": person, "reason": "For the disposal." });
            server.by(HEAD).post(&format!("/cases/{case}/access"), access).await;
        }
        let read = server.by(HEAD).get(&format!("/cases/{case}")).ok().await;
        if read["status"] == "open" {
            let closure = server.by(HEAD).request(Method::PUT, &format!("/cases/{case}/closure"));
            closure.if_match("*").json(&json!({ "reason": "Left care." })).send().await.expect(200);
        }
        server.redact(&of_case(&case, "legal_obligation")).await;
    }
    let left = stored(&database).await;
    texts.retain(|text| left.contains(&text.to_ascii_lowercase()));
    assert!(texts.is_empty(), "{texts:?}");
}

#[tokio::test]
async fn sqlite() {
    for version in ["31c073b", "44fc3f5"] {
        is_disposed_of(TestDatabase::empty_sqlite(), &format!("{version}.sqlite")).await;
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn postgres() {
    for version in ["31c073b", "44fc3f5"] {
        is_disposed_of(TestDatabase::empty_postgres(), &format!("{version}.postgres")).await;
    }
}
