//! Seals and the causes of restrictions across the start of a real server, an upgrade and a restore.

use std::path::Path;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{CLIENT, HEAD, NEXT_WEEK, episode};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{NOW, Process, releases, text};

fn start(home: &Path, database: &TestDatabase, now: &str) -> Process {
    let log = home.join("log");
    let settings = [
        ("PERMANENCE__DATABASE__URL", database.url()),
        ("PERMANENCE__DATABASE__CHECKPOINTS", log.to_str().unwrap()),
        ("PERMANENCE__CLOCK__FIXED", now),
    ];
    Process::start(home, &settings)
}

/// Each restricted case as its reference, its causes and their days.
async fn causes(server: &Process) -> Vec<String> {
    let of = |it: &Value| format!(" {} {}", text(&it["cause"]), text(&it["restrictedOn"]));
    let line = |case: &Value| {
        let all = case["restrictions"].as_array().unwrap().iter().map(of);
        text(&case["reference"]) + &all.collect::<String>()
    };
    server.client("derby", HEAD).all("/restricted-cases").await.iter().map(line).collect()
}

fn is_logged_as_sealed(home: &Path, case: &str) -> bool {
    let log = std::fs::read_to_string(home.join("log/derby.destruction.jsonl")).unwrap();
    log.lines().any(|line| line.contains(case) && line.contains(r#""cause":"adoption""#))
}

/// Imports one child who is in care, with a list of these ids.
async fn import(server: &Process, reference: &str, listed: Option<&str>) {
    let episodes = format!(
        "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n{reference},01/02/2026,S,C2,N1,U6,PR1,,\n\
        KNOWN,01/02/2026,S,C2,N1,U6,PR1,,\n"
    );
    let mut files = vec![json!({ "name": "episodes.csv", "content": episodes })];
    let list = |id| json!({ "name": "restricted.csv", "content": format!("restricted_legacy_id\n{id}\n") });
    files.extend(listed.map(list));
    server.client("derby", CLIENT).import_files(json!(files)).await;
}

on_both_databases!(
    async fn each_seal_is_logged_and_a_past_adoption_is_sealed_before_the_first_request(
        database: &TestDatabase,
    ) {
        let home = tempfile::tempdir().unwrap();
        let server = start(home.path(), database, NOW);
        let clerk = server.client("derby", Role::PanelAdministrator);
        let (typed, later) = (clerk.case("CH-1").id().await, clerk.case("CH-2").id().await);
        let adoption = episode("2024-01-10", Some(("2026-02-10", "E11")));
        clerk.post(&format!("/cases/{typed}/care-events"), adoption).await.expect(201);
        assert!(is_logged_as_sealed(home.path(), &typed));
        let ahead = episode("2024-01-10", Some(("2026-03-05", "E11")));
        clerk.post(&format!("/cases/{later}/care-events"), ahead).await.expect(201);
        clerk.get(&format!("/cases/{later}")).await.expect(200);
        server.stop();

        // Versions before 2.0 stored no cause.
        database.run("UPDATE cases SET restrictions = '[]'").await;
        let server = start(home.path(), database, NEXT_WEEK);
        assert!(server.client("derby", Role::LegalAdviser).all("/cases").await.is_empty());
        assert!(is_logged_as_sealed(home.path(), &later));
        assert_eq!(causes(&server).await, ["CH-1 adoption 2026-03-02", "CH-2 adoption 2026-03-10"]);
    }

    async fn the_restrictions_and_the_lists_of_1_4_0_are_known_after_the_upgrade(
        database: &TestDatabase,
    ) {
        let (home, kind) = (tempfile::tempdir().unwrap(), database.is_postgres());
        let (database, kind) = match kind {
            true => (TestDatabase::empty_postgres(), "postgres"),
            false => (TestDatabase::empty_sqlite(), "sqlite"),
        };
        database.run(&releases::dump(&format!("01c0ec76.{kind}"))).await;
        let settings = [
            ("PERMANENCE__DATABASE__URL", database.url()),
            ("PERMANENCE__COPY", "true"),
            ("PERMANENCE__CLOCK__FIXED", "2026-04-30T09:00:00Z"),
        ];
        let server = Process::start(home.path(), &settings);
        let expected = [
            "CH-102 person 2026-03-02",
            "CH-201 person 2026-04-01",
            "CH-202 person 2026-04-01",
            "CH-7001 person 2026-04-08",
            "14004 case_system 2026-04-17",
        ];
        assert_eq!(causes(&server).await, expected);
        let auditor = server.client("derby", Role::Auditor);
        let chain = auditor.get("/audit-chain?compareRecords=true").ok().await;
        assert_eq!(chain["intact"], true, "{chain}");

        import(&server, "NEW", None).await;
        assert!(causes(&server).await.contains(&"NEW awaiting_list 2026-04-30".to_owned()));
    }
);

#[tokio::test]
async fn the_seals_of_every_batch_are_logged_when_an_import_has_finished() {
    let (home, database) = (tempfile::tempdir().unwrap(), TestDatabase::empty_sqlite());
    let server = start(home.path(), &database, NOW);
    let row = |n: usize| format!("A{n:03},10/01/2024,S,E1,N1,A3,PR1,10/02/2026,E11\n");
    let rows: String = (0..80).map(row).collect();
    let episodes = format!("CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n{rows}");
    let files = json!([{ "name": "episodes.csv", "content": episodes }]);
    server.client("derby", CLIENT).import_files(files).await;
    let log = std::fs::read_to_string(home.path().join("log/derby.destruction.jsonl")).unwrap();
    let sealed = server.client("derby", HEAD).all("/restricted-cases").await;
    assert_eq!(sealed.len(), 80);
    assert!(sealed.iter().all(|it| log.contains(&text(&it["caseId"]))));
}

#[tokio::test]
async fn after_a_restore_no_list_lifts_what_a_person_has_restricted() {
    let (home, database) = (tempfile::tempdir().unwrap(), TestDatabase::empty_sqlite());
    let log = home.path().join("log");
    let run = |arguments: &[&str]| {
        let settings = [
            ("PERMANENCE__DATABASE__URL", database.url()),
            ("PERMANENCE__DATABASE__CHECKPOINTS", log.to_str().unwrap()),
        ];
        let done = Process::command(home.path(), arguments, &settings).output().unwrap();
        assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
    };
    let server = start(home.path(), &database, NOW);
    import(&server, "NEW", Some("UNKNOWN")).await;
    run(&["backup", "waiting"]);
    let head = server.client("derby", HEAD).any_version();
    let all = head.all("/restricted-cases").await;
    let case = text(&all.iter().find(|it| it["reference"] == "NEW").unwrap()["caseId"]);
    let body = json!({ "restricted": true, "reason": "A parent works here." });
    head.put(&format!("/cases/{case}/restriction"), body).await.expect(200);
    server.stop();
    run(&["restore", "waiting", "--replace"]);

    let server = start(home.path(), &database, NEXT_WEEK);
    import(&server, "NEW", Some("KNOWN")).await;
    let mut found = causes(&server).await;
    found.sort();
    assert_eq!(found, ["KNOWN case_system 2026-03-10", "NEW person 2026-03-02"]);
}
