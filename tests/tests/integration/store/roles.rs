//! The server's role can read and write the tables of PostgreSQL, and nothing else.

use permanence_api::auth::Role;
use serde_json::json;

use crate::databases::TestDatabase;
use crate::imports::{assert_adds_up, finished, invented, send};
use crate::support::{Process, TestApp};

/// The statements that the manual tells the owner of the database to run.
fn documented() -> &'static str {
    let manual = include_str!("../../../../docs/deployment.md");
    let (_, statements) =
        manual.split_once("```sql\nALTER DEFAULT PRIVILEGES").expect("the statements");
    let end = statements.find("```").expect("their end");
    let begin = manual.len() - statements.len() - "ALTER DEFAULT PRIVILEGES".len();
    &manual[begin..manual.len() - statements.len() + end]
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn the_role_of_the_server_needs_rights_on_the_tables_only() {
    let database = TestDatabase::empty_postgres();
    let (owner, server) = (database.role().await, database.role().await);
    let grant = format!("GRANT CREATE ON SCHEMA public TO {}", owner.name());
    database.run(&format!("REVOKE CREATE ON SCHEMA public FROM PUBLIC; {grant}")).await;
    let statements = documented().replace("permanence_server", server.name());
    owner.database().run(&statements).await;
    // The package's service runs `migrate` before each start.
    let home = tempfile::tempdir().expect("a folder");
    let migrate = |migration_url: &str| {
        let server = server.database();
        let urls = [
            ("PERMANENCE__DATABASE__URL", server.url()),
            ("PERMANENCE__DATABASE__MIGRATION_URL", migration_url),
        ];
        let output =
            Process::command(home.path(), &["migrate"], &urls).output().expect("it starts");
        (output.status.success(), String::from_utf8_lossy(&output.stderr).into_owned())
    };
    let (is_done, why) = migrate("");
    assert!(!is_done && why.contains("`database.migration_url`"), "{why}");
    // The rights of the server cover tables that the owner creates later.
    assert_eq!(migrate(owner.database().url()), (true, String::new()));
    assert_eq!(migrate(""), (true, String::new()), "with nothing pending it only reads");

    let app = TestApp::on(server.database()).await;
    let token = app.token("derby", Role::IntegrationClient);
    let cases = "/v1/councils/derby/cases";
    let case = json!({ "reference": "CH-1", "familyName": "Finch" });
    let made = app.post(cases).token(&token).key("k-1").json(&case).send().await.expect(201);
    let change = json!({ "team": "south", "why": "The family moved." });
    let changed = app.patch(made.header("location")).token(&token).if_match(made.etag());
    changed.merge_patch(&change).send().await.expect(200);
    let body = json!({ "kind": "ssda903", "files": invented(120).0 });
    let sent = send(&app, &body).await.expect(202);
    let done = finished(&app, sent.header("location")).await;
    assert_adds_up(&app, &done).await;
    let analysed =
        "SELECT DISTINCT tablename::text AS line FROM pg_stats WHERE tablename = 'cases'";
    assert_eq!(
        database.lines(analysed).await,
        ["cases"],
        "without statistics a large import is quadratic"
    );
    let auditor = app.token("derby", Role::Auditor);
    let chain = app.get("/v1/councils/derby/audit-chain").token(&auditor).send().await.expect(200);
    assert_eq!(chain.json()["intact"], true);

    for (statement, why) in [
        ("UPDATE audit_events SET actor = 'somebody'", "audit"),
        ("DELETE FROM audit_events", "audit"),
        ("TRUNCATE audit_events", "permission denied"),
        ("ALTER TABLE audit_events DISABLE TRIGGER ALL", "must be owner"),
        ("CREATE TABLE other (id int)", "permission denied"),
    ] {
        let said = server.database().try_run(statement).await.expect_err("it is refused");
        assert!(said.contains(why), "{statement}: {said}");
    }
}
