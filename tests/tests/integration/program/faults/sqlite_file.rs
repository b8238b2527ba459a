//! The SQLite file itself: syncs that fail, a link to it, damage, and a start while it is read-only.

use std::collections::BTreeSet;
use std::os::unix::fs::FileExt as _;
use std::path::Path;

use diesel::RunQueryDsl as _;
use diesel::connection::SimpleConnection as _;
use diesel::sql_types::Text;
use futures_util::future::join_all;
use permanence_api::auth::Role;
use reqwest::Method;

use crate::support::{FaultyDisk, Process};

/// The one text that a query on the file returns.
fn ask(file: &Path, query: &str) -> String {
    let mut conn = crate::databases::open_sqlite(file);
    let text = diesel::dsl::sql::<Text>(&format!("({query})"));
    diesel::select(text).get_result(&mut conn).expect("a text")
}

async fn references(server: &Process) -> BTreeSet<String> {
    let list = server.ask(Role::PanelAdministrator, Method::GET, "/cases?limit=200").send().await;
    let list = list.expect(200).json();
    let cases = list["items"].as_array().expect("cases").iter();
    cases.map(|case| case["reference"].as_str().expect("text").to_owned()).collect()
}

async fn create_together(server: &Process, name: &str, status: u16) -> BTreeSet<String> {
    let create = async |number| {
        let reference = format!("{name}-{number}");
        server.create_case(&reference).await.expect(status);
        reference
    };
    join_all((0..8).map(create)).await.into_iter().collect()
}

#[tokio::test]
async fn a_change_whose_sync_fails_is_never_visible_and_harms_no_other() {
    let disk = FaultyDisk::new();
    let server = disk.serve();
    let mut acknowledged = create_together(&server, "before", 201).await;
    assert_eq!(references(&server).await, acknowledged);
    disk.fail("broken-sync");
    create_together(&server, "during", 503).await;
    assert_eq!(references(&server).await, acknowledged);
    let feed = server.ask(Role::IntegrationClient, Method::GET, "/events").send().await;
    // The rulebook, and the eight cases.
    assert_eq!(feed.expect(200).json()["items"].as_array().map(Vec::len), Some(9));
    disk.mend();
    acknowledged.extend(create_together(&server, "after", 201).await);
    server.kill();
    disk.lose_power();

    let file = disk.home().join("data/permanence.db");
    assert_eq!(ask(&file, "SELECT * FROM pragma_integrity_check"), "ok");
    assert_eq!(references(&disk.serve()).await, acknowledged);
}

/// A sync fails, and the disk then ignores that part of the write-ahead log.
async fn loses_nothing_after_a_failed_sync(restarts: bool) {
    let disk = FaultyDisk::new();
    let mut server = disk.serve();
    let mut acknowledged = create_together(&server, "before", 201).await;
    // While another program has the file open, the end of a process leaves the log as it is.
    let mut other = crate::databases::open_sqlite(disk.home().join("data/permanence.db"));
    other.batch_execute("SELECT count(*) FROM cases").expect("a read");
    disk.fail("broken-blocks");
    for reference in ["during", "still during"] {
        server.create_case(reference).await.problem(503, "unavailable");
    }
    assert_eq!(server.get("/health/ready").await.status, 503);
    if restarts {
        server.kill();
        disk.mend();
        server = disk.serve();
    } else {
        disk.mend();
    }
    acknowledged.extend(create_together(&server, "after", 201).await);
    server.kill();
    drop(other);
    disk.lose_power();

    assert_eq!(references(&disk.serve()).await, acknowledged);
}

#[tokio::test]
async fn a_power_failure_loses_no_change_that_follows_a_failed_sync() {
    loses_nothing_after_a_failed_sync(false).await;
}

#[tokio::test]
async fn a_power_failure_loses_no_change_that_follows_a_failed_sync_and_a_restart() {
    loses_nothing_after_a_failed_sync(true).await;
}

#[tokio::test]
async fn after_a_failed_sync_changes_wait_for_a_reader_of_the_former_log() {
    let disk = FaultyDisk::new();
    let server = disk.serve();
    server.create_case("before").await.expect(201);
    let mut reader = crate::databases::open_sqlite(disk.home().join("data/permanence.db"));
    reader.batch_execute("BEGIN; SELECT count(*) FROM cases").expect("a read");
    disk.fail("broken-blocks");
    server.create_case("during").await.problem(503, "unavailable");
    server.logs("the database's disk has reported an error");
    disk.mend();
    server.create_case("while it reads").await.problem(503, "unavailable");
    reader.batch_execute("COMMIT").expect("the read ends");
    server.recovers("after").await;
}

#[tokio::test]
async fn a_refused_change_undoes_none_of_those_that_wait_with_it() {
    let disk = FaultyDisk::new();
    let server = disk.serve();
    // Each reference is sent three times.
    let create = async |number: usize| server.create_case(&(number / 3).to_string()).await.status;
    let statuses = join_all((0..48).map(create)).await;
    for three in statuses.chunks(3) {
        let mut three = three.to_vec();
        three.sort_unstable();
        assert_eq!(three, [201, 409, 409]);
    }
    server.kill();
    disk.lose_power();

    let server = disk.serve();
    let chain = server.ask(Role::Auditor, Method::GET, "/audit-chain").send().await;
    let chain = chain.expect(200).json();
    // The rulebook, and the cases.
    assert!(chain["intact"] == true && chain["goodCount"] == 17, "{chain}");
    assert_eq!(references(&server).await.len(), 16);
}

#[tokio::test]
async fn a_linked_file_is_synced_and_restored_in_its_own_place() {
    let disk = FaultyDisk::new();
    let link = disk.home().join("link.db");
    std::os::unix::fs::symlink("data/permanence.db", &link).expect("a link");
    let settings = [("PERMANENCE__DATABASE__URL", link.to_str().unwrap())];
    let server = disk.serve_with(&settings);
    let acknowledged = create_together(&server, "before", 201).await;
    server.kill();
    disk.lose_power();
    let server = disk.serve_with(&settings);
    assert_eq!(references(&server).await, acknowledged);

    let run = |arguments: &[&str]| {
        let output = Process::command(disk.home(), arguments, &settings).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    };
    run(&["backup", "backup"]);
    server.create_case("lost").await.expect(201);
    server.kill();
    run(&["restore", "backup", "--replace"]);
    assert!(link.is_symlink());
    assert_eq!(references(&disk.serve_with(&settings)).await, acknowledged);
}

#[tokio::test]
async fn a_server_that_has_met_a_damaged_page_is_not_ready() {
    let home = tempfile::tempdir().expect("a folder");
    let server = Process::start(home.path(), &[]);
    let case = server.create_case("a").await.expect(201).json();
    server.kill();
    let file = home.path().join("data/permanence.db");
    let start = "SELECT '' || ((rootpage - 1) * page_size) FROM sqlite_schema, pragma_page_size WHERE name = 'cases'";
    let start = ask(&file, start).parse().expect("a number");
    let open = std::fs::File::options().write(true).open(&file).expect("it opens");
    open.write_all_at(&[0xff; 512], start).expect("it is damaged");

    let server = Process::start(home.path(), &[]);
    let path = format!("/cases/{}", case["id"].as_str().expect("an id"));
    server.ask(Role::HeadOfService, Method::GET, &path).send().await.problem(500, "internal");
    assert_eq!(server.get("/health/ready").await.status, 503);
    server.logs("restore a backup");
}

#[tokio::test]
async fn a_server_that_starts_on_a_read_only_disk_recovers_without_a_restart() {
    let disk = FaultyDisk::new();
    let server = disk.serve();
    server.create_case("before").await.expect(201);
    server.kill();
    disk.fail("read-only");
    let server = disk.serve();
    server.create_case("during").await.problem(503, "unavailable");
    disk.mend();
    server.recovers("after").await;
}

#[test]
fn a_connection_string_does_not_become_a_file() {
    let home = tempfile::tempdir().expect("a folder");
    let text = "host=127.0.0.1 user=o password=invented dbname=d";
    for key in ["URL", "MIGRATION_URL"] {
        let name = format!("PERMANENCE__DATABASE__{key}");
        let output =
            Process::command(home.path(), &["migrate"], &[(&name, text)]).output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(said.contains(&format!("`database.{}`", key.to_lowercase())), "{said}");
        assert!(
            !output.status.success() && said.contains("postgres://") && !said.contains("invented")
        );
    }
    assert_eq!(std::fs::read_dir(home.path()).expect("the folder").count(), 0);
}

#[tokio::test]
async fn a_server_that_is_stopped_moves_its_reads_to_the_audit_trail_first() {
    let home = tempfile::tempdir().expect("a folder");
    let server = Process::start(home.path(), &[]);
    let case = server.create_case("a").await.expect(201).json();
    let path = format!("/cases/{}", case["id"].as_str().expect("an id"));
    for _ in 0..50 {
        server.ask(Role::HeadOfService, Method::GET, &path).send().await.expect(200);
    }
    server.stop();
    let reads = "SELECT '' || count(*) FROM audit_events WHERE operation = 'getCase'";
    assert_eq!(ask(&home.path().join("data/permanence.db"), reads), "50");
}
