//! Where checkpoints come from, and which forms are read.

use reqwest::Method;

use super::*;
use crate::on_both_servers;
use crate::support::wait_until;

on_both_servers!(
    async fn every_event_can_be_a_checkpoint_also_within_a_shared_row(app: &TestApp) {
        let (home, database) = (tempfile::tempdir().unwrap(), app.database());
        let roles = [Role::IntegrationClient, Role::HeadOfService, Role::Auditor];
        let token = app.mint("all", &["derby"], &roles, &[], 3600);
        let get = async |path: &str| {
            let asked = app.get(&format!("/v1/councils/derby{path}")).token(&token);
            asked.ok().await
        };
        let body = json!({ "cases": [synced_child(1), synced_child(2), synced_child(3)] });
        let sync = app.post("/v1/councils/derby/external/lcs/cases").token(&token);
        sync.json(&body).send().await.expect(200);
        get("/cases").await;
        let events = get("/audit-events").await["items"].as_array().unwrap().clone();
        let rows = database.lines("SELECT actor AS line FROM audit_events").await;
        assert!(rows.len() + 6 <= events.len());

        let mut lines = vec!["# From the auditor".to_owned(), String::new()];
        for event in &events {
            let (seq, hash) = (&event["seq"], event["hash"].as_str().unwrap());
            lines.push(format!("permanence-checkpoint derby {seq} {hash}"));
            // Earlier versions gave only the hash.
            lines.push(format!("permanence-checkpoint derby - {hash}"));
            let query = format!("checkpointSeq={seq}&checkpointHash={hash}&fromCheckpoint=true");
            assert_eq!(chain(app, &query).await["intact"], true, "{seq}");
        }
        std::fs::write(home.path().join("kept"), lines.join("\n")).unwrap();
        let said = succeeds(home.path(), database, WITH_KEPT).await;
        assert!(said.contains(&format!("{} checkpoint(s) are in", events.len() * 2)), "{said}");
        let unknown = chain(app, &format!("checkpointHash={}", "0".repeat(64))).await;
        assert_eq!(unknown["checkpointStatus"], "differs");
    }
);

#[tokio::test]
async fn a_bad_checkpoint_is_refused_with_its_place() {
    let (home, app) = (tempfile::tempdir().unwrap(), TestApp::on(TestDatabase::sqlite()).await);
    fails(home.path(), app.database(), WITH_KEPT, "kept cannot be read").await;
    let hash = "a".repeat(64);
    for (text, error) in [
        (String::new(), "kept has no checkpoint"),
        (format!("\n{hash}"), "kept, line 2: expected `permanence-checkpoint"),
        (format!("permanence-checkpoint derby 0 {hash}"), "line 1: the position"),
        ("permanence-checkpoint derby 1 abc".to_owned(), "line 1: the hash"),
        (format!("permanence-checkpoint derby 1 {hash} Monday"), "line 1: the time"),
    ] {
        std::fs::write(home.path().join("kept"), text).unwrap();
        fails(home.path(), app.database(), WITH_KEPT, error).await;
    }
    let queries = ["fromCheckpoint=true".to_owned(), format!("checkpointHash={}", "z".repeat(64))];
    for query in queries.into_iter().chain([format!("checkpointHash={hash}&checkpointSeq=0")]) {
        app.client("derby", Role::Auditor).get(&format!("/audit-chain?{query}")).await.expect(400);
    }
}

#[tokio::test]
async fn the_server_writes_checkpoints_to_its_log_and_its_folder() {
    let (home, database) = (tempfile::tempdir().unwrap(), TestDatabase::sqlite());
    let settings = [
        ("PERMANENCE__DATABASE__URL", database.url()),
        ("PERMANENCE__DATABASE__CHECKPOINTS", "elsewhere"),
    ];
    let file = home.path().join("elsewhere/derby.checkpoints");
    let count = || std::fs::read_to_string(&file).unwrap_or_default().lines().count();
    for start in 1..=2 {
        let server = Process::start(home.path(), &settings);
        server.create_case(&start.to_string()).await.expect(201);
        wait_until(30, async || (count() == start).then_some(()).ok_or_else(|| server.log())).await;
        server.logs("permanence-checkpoint derby");
        let log = server.log();
        std::fs::write(home.path().join("kept"), log).unwrap();
        server.stop();
    }
    let printed = succeeds(home.path(), &database, &["checkpoint"]).await;
    std::fs::write(home.path().join("printed"), printed).unwrap();
    let more = ["--checkpoint", "elsewhere/derby.checkpoints", "--checkpoint", "printed"];
    let said = succeeds(home.path(), &database, &[WITH_KEPT, &more].concat()).await;
    assert!(said.contains("derby: 4 checkpoint(s) are in the audit log"), "{said}");
}

#[tokio::test]
async fn after_a_restore_the_later_checkpoints_lie_in_the_gap_of_a_recovery() {
    let (folder, database) = (tempfile::tempdir().unwrap(), TestDatabase::sqlite());
    let (home, settings) = (folder.path(), [("PERMANENCE__DATABASE__URL", database.url())]);
    let server = Process::start(home, &settings);
    server.create_case("kept").await.expect(201);
    succeeds(home, &database, &["backup", "monday"]).await;
    server.create_case("lost").await.expect(201);
    let later = server.ask(Role::Auditor, Method::GET, "/audit-chain").send().await.json();
    keep(home, &later);
    server.stop();

    let said = succeeds(home, &database, &["restore", "monday", "--replace"]).await;
    assert!(said.contains("derby: 1 checkpoint(s) are in the audit log"), "{said}");
    fails(home, &database, WITH_KEPT, "the database was restored and has had no change").await;
    let server = Process::start(home, &settings);
    server.create_case("new").await.expect(201);
    fails(home, &database, WITH_KEPT, "lies in the gap of a recovery").await;
    succeeds(home, &database, &["verify", "--checkpoint", "monday/checkpoints.txt"]).await;
    let path = format!("/audit-chain?{}", since(&later));
    let now = server.ask(Role::Auditor, Method::GET, &path).send().await.json();
    assert_eq!(now["checkpointStatus"], "lost_in_recovery");
}

#[tokio::test]
async fn a_backup_with_a_changed_record_or_head_is_restored_with_a_warning() {
    let (home, app) = (tempfile::tempdir().unwrap(), TestApp::on(TestDatabase::sqlite()).await);
    create_cases(&app, 0..2).await;
    for (name, change) in
        [("one", "UPDATE cases SET team = 'x'"), ("two", "DELETE FROM audit_heads")]
    {
        app.database().run(change).await;
        succeeds(home.path(), app.database(), &["backup", name]).await;
        let said = succeeds(home.path(), &TestDatabase::empty_sqlite(), &["restore", name]).await;
        assert!(said.contains("Warning: the backup was restored with these faults"), "{said}");
    }
}
