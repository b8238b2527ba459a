//! No page of SQLite keeps a copy of removed data, and the work for that stops nothing else.

use std::process::Command;

use permanence_api::store::migrations;

use super::*;
use crate::support::releases::dump;
use crate::support::{library, pinned, wait_until};

/// Rows `n(i)` from 1 to this number.
fn numbers(count: u32) -> String {
    format!("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < {count})")
}

/// Adds a table of this many MiB, which counts as records.
async fn grow(database: &TestDatabase, size: u32) {
    database
        .run(&format!("CREATE TABLE more AS {} SELECT zeroblob(1 << 20) FROM n", numbers(size)))
        .await;
}

async fn approve(server: &impl Server, reference: &str) -> Value {
    let (case, _) = server.child(reference).await;
    let asked = id(&server.request(&of_text(&case, NOTE)).await.expect(201));
    server.decide(HEAD, &asked, "approved").await.expect(200).json()
}

fn printed(command: &mut Command) -> String {
    let output = command.output().expect("it starts");
    String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into()
}

#[tokio::test]
async fn copies_of_moved_rows_go_and_all_else_of_a_release_stays() {
    let database = TestDatabase::empty_sqlite();
    database.run(&dump("99e5eb4.sqlite")).await;
    migrations::run(database.url()).expect("it migrates");
    migrations::remove_old_traces(database.url()).expect("it is rebuilt");
    let rows = "SELECT i * 7919 % 5003, CASE i % 3 WHEN 0 THEN 'kept' ELSE 'deletedmark' END || hex(zeroblob(i * i % 190)) FROM n";
    database.run(&format!(
        "PRAGMA secure_delete = ON; CREATE TABLE more (id PRIMARY KEY, note) WITHOUT ROWID; CREATE INDEX notes ON more (note);
        {} INSERT INTO more {rows}; DELETE FROM more WHERE note LIKE 'd%';
        PRAGMA wal_checkpoint(TRUNCATE)", numbers(5000))).await;
    assert!(stored(&database).await.contains("deletedmark"), "deleting alone leaves copies");
    let schema = "SELECT sql AS line FROM sqlite_schema WHERE sql <> '' UNION SELECT tbl || idx || stat FROM sqlite_stat1";
    let before = (database.lines(schema).await, tables(&database).await);

    let store = permanence_api::store::Store::connect(database.url()).await.expect("it opens");
    assert!(store.overwrite_deleted(u64::MAX).await.expect("it is rebuilt"));
    assert!(!stored(&database).await.contains("deletedmark"));
    assert!((database.lines(schema).await, tables(&database).await) == before);
    assert_eq!(
        database.lines("SELECT integrity_check AS line FROM pragma_integrity_check").await,
        ["ok"]
    );
}

#[tokio::test]
async fn many_papers_delay_nothing_and_many_records_wait_for_their_hour() {
    let (database, home) = (TestDatabase::sqlite(), tempfile::tempdir().expect("a folder"));
    let pieces =
        "INSERT INTO file_chunks SELECT 'derby', zeroblob(16), i, zeroblob(1 << 20) FROM n";
    database.run(&format!("{} {pieces}", numbers(65))).await;
    let settings = [
        ("PERMANENCE__DATABASE__URL", database.url()),
        ("PERMANENCE__CLOCK__FIXED", "2026-06-01T21:30:00Z"),
        ("PERMANENCE_REBUILD_HOUR", "22"),
    ];
    let server = Process::start(home.path(), &settings[..2]);
    assert!(approve(&server, "CH-1").await["overwrittenAt"].is_string());

    grow(&database, 65).await;
    let waiting = approve(&server, "CH-2").await;
    assert!(waiting["overwrittenAt"].is_null());
    let said = printed(&mut Process::command(home.path(), &["config", "check"], &settings));
    assert!(said.contains("warning the traces of 1 redaction(s)"), "{said}");

    server.stop();
    let server = Process::start(home.path(), &settings);
    let path = format!("/redactions/{}", waiting["id"].as_str().expect("an id"));
    wait_until(120, async || {
        let read = server.by(OFFICER).get(&path).await.json();
        read["overwrittenAt"].as_str().map(drop).ok_or(server.log())
    })
    .await;
}

#[tokio::test]
#[ignore = "needs a mount namespace: run ./test --all"]
async fn a_disk_without_room_is_reported_and_keeps_its_free_space() {
    let (database, home) = (TestDatabase::sqlite(), tempfile::tempdir().expect("a folder"));
    approve(&(&start(&database).await, "derby"), "CH-1").await;
    grow(&database, 20).await;
    let copy = home.path().join("copy.db");
    database
        .run(&format!(
            "UPDATE redactions SET overwritten_at = NULL; VACUUM INTO '{}'",
            copy.display()
        ))
        .await;
    let script = "mkdir data && mount -t tmpfs -o size=40m none data && cp copy.db data/permanence.db && \
        { \"$0\" jobs run; \"$0\" config check; mount -o remount,size=80m data; echo ENLARGED; \"$0\" jobs run; \"$0\" config check; } 2>&1";
    let usual = Process::command(home.path(), &[], &[]);
    let settings = usual.get_envs().filter_map(|(name, value)| Some((name, value?)));
    let mut command = Command::new("unshare");
    command.args(["--map-root-user", "--mount", "sh", "-c", script]).arg(library("permanence"));
    let said = printed(command.current_dir(home.path()).envs(settings));
    let (small, large) = said.split_once("ENLARGED").expect(&said);
    assert_eq!(small.matches("permanence.db: its disk has").count(), 2, "{said}");
    assert!(large.contains("ok      database") && !large.contains("overwritten"), "{said}");
}

#[tokio::test]
async fn a_folder_that_cannot_be_written_is_named_and_stops_no_other_council() {
    let home = tempfile::tempdir().expect("a folder");
    approve(&Process::start(home.path(), &[]), "CH-1").await;
    let both = (pinned("derby") + &pinned("dudley")).replace("][", ",");
    // A link to a disk that is not mounted.
    std::os::unix::fs::symlink("disk/kept", home.path().join("kept")).expect("a link");
    let settings =
        [("PERMANENCE__DATABASE__CHECKPOINTS", "kept"), ("PERMANENCE__PLUGINS__LIBRARIES", &both)];
    let said = printed(&mut Process::command(home.path(), &["jobs", "run"], &settings));
    assert!(
        said.contains("derby: file system error: kept") && said.contains("dudley: 0 notices"),
        "{said}"
    );
    let said = printed(&mut Process::command(home.path(), &["config", "check"], &settings));
    assert!(said.contains("failed  checkpoints: kept cannot be written"), "{said}");
}
