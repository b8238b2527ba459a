//! Backing up and restoring an SQLite database while the server works.

use std::path::Path;
use std::process::{Command, Output};
use std::sync::atomic::{AtomicBool, Ordering};

use futures_util::future::join;
use permanence_api::auth::Role;
use reqwest::Method;

use crate::support::{Process, wait_until};

async fn run(mut command: Command) -> Output {
    let run = tokio::task::spawn_blocking(move || command.output());
    run.await.expect("the thread ends").expect("the program starts")
}

/// Runs a command that is expected to succeed, and returns what it printed.
async fn succeeds(home: &Path, arguments: &[&str]) -> String {
    let output = run(Process::command(home, arguments, &[])).await;
    let said = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success(), "{said}{}", String::from_utf8_lossy(&output.stderr));
    said
}

/// Runs a command that is expected to fail, and returns its error.
async fn fails(home: &Path, arguments: &[&str]) -> String {
    let output = run(Process::command(home, arguments, &[])).await;
    assert!(!output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// The names in a folder that contain this text.
fn names_with(folder: &Path, text: &str) -> Vec<String> {
    let entries = std::fs::read_dir(folder).expect("a folder");
    let names = entries.map(|entry| entry.expect("an entry").file_name());
    let names = names.map(|name| name.to_string_lossy().into_owned());
    names.filter(|name| name.contains(text)).collect()
}

#[tokio::test]
async fn a_backup_of_a_busy_server_is_complete_and_can_be_restored() {
    let home = tempfile::tempdir().expect("a folder");
    let server = Process::start(home.path(), &[]);
    let first = server.create_case("first").await.expect(201).json();
    let first = format!("/cases/{}", first["id"].as_str().expect("an id"));
    let read = server.ask(Role::HeadOfService, Method::GET, &first);
    let request = read.send().await.expect(200).header("x-request-id").to_owned();
    let done = AtomicBool::new(false);
    let writing = async {
        let mut number = 0;
        while !done.load(Ordering::Relaxed) {
            server.create_case(&format!("later-{number}")).await.expect(201);
            number += 1;
        }
        number
    };
    let backup = home.path().join("backup");
    let folder = backup.display().to_string();
    let backing_up = async {
        let said = succeeds(home.path(), &["backup", &folder]).await;
        done.store(true, Ordering::Relaxed);
        said
    };
    let (said, written) = join(backing_up, writing).await;
    assert!(said.contains("Backed up"), "{said}");
    assert!(written > 0, "the server did not write during the backup");
    server.kill();

    let other = tempfile::tempdir().expect("a folder");
    let said = succeeds(other.path(), &["restore", &folder]).await;
    assert!(said.contains("derby: the audit log is intact"), "{said}");
    // The destruction log has stayed on the first machine.
    succeeds(other.path(), &["redactions", "review", "--accept-loss"]).await;
    let restored = Process::start(other.path(), &[]);
    restored.ask(Role::HeadOfService, Method::GET, &first).send().await.expect(200);
    restored.create_case("later").await.expect(201);
    // The read before the backup was in the database or in the journal, and both are in the backup.
    wait_until(20, async || {
        let events = restored.ask(Role::Auditor, Method::GET, "/audit-events?limit=200");
        let events = events.send().await.expect(200).text;
        events
            .contains(&request)
            .then_some(())
            .ok_or_else(|| format!("{request} is not in {events}"))
    })
    .await;
}

#[tokio::test]
async fn a_restore_replaces_nothing_by_accident() {
    let home = tempfile::tempdir().expect("a folder");
    let server = Process::start(home.path(), &[]);
    server.create_case("before").await.expect(201);
    let folder = home.path().join("backup").display().to_string();
    succeeds(home.path(), &["backup", &folder]).await;
    let again = fails(home.path(), &["backup", &folder]).await;
    assert!(again.contains("exists"), "{again}");
    server.create_case("after").await.expect(201);

    let asked = fails(home.path(), &["restore", &folder]).await;
    assert!(asked.contains("--replace"), "{asked}");
    let running = fails(home.path(), &["restore", &folder, "--replace"]).await;
    assert!(running.contains("stop the server first"), "{running}");
    assert_eq!(names_with(&home.path().join("data"), "restoring"), [""; 0]);
    server.create_case("still here").await.expect(201);
    server.kill();

    let said = succeeds(home.path(), &["restore", &folder, "--replace"]).await;
    let former = said.split("The former database is now ").nth(1).expect("its path");
    let former = Path::new(former.split(".\n").next().expect("a line"));
    assert!(former.is_file(), "{said}");
    let server = Process::start(home.path(), &[]);
    server.create_case("before").await.problem(409, "already_exists");
    server.create_case("after").await.expect(201);
}

#[tokio::test]
async fn a_damaged_backup_is_refused() {
    let home = tempfile::tempdir().expect("a folder");
    Process::start(home.path(), &[]).kill();
    let backup = home.path().join("backup");
    let folder = backup.display().to_string();
    succeeds(home.path(), &["backup", &folder]).await;
    let file = backup.join("permanence.db");
    let mut bytes = std::fs::read(&file).expect("the copy");
    let middle = bytes.len() / 2;
    bytes[middle..middle + 8192].fill(0xff);
    std::fs::write(&file, bytes).expect("it is damaged");
    let other = tempfile::tempdir().expect("a folder");
    let refused = fails(other.path(), &["restore", &folder]).await;
    assert!(refused.contains("the backup cannot be used"), "{refused}");
    assert!(!other.path().join("data/permanence.db").exists());
}

#[tokio::test]
async fn a_failed_backup_leaves_no_copy() {
    let home = tempfile::tempdir().expect("a folder");
    Process::start(home.path(), &[]).kill();
    // Journals are copied after the database, and this one cannot be read.
    let journal = home.path().join("data/permanence.db.reads/folder.reads");
    std::fs::create_dir_all(&journal).expect("a folder");
    fails(home.path(), &["backup", "monday"]).await;
    assert_eq!(names_with(home.path(), "monday"), [""; 0]);

    std::fs::remove_dir(journal).expect("it is empty");
    succeeds(home.path(), &["backup", "monday/"]).await;
    assert_eq!(names_with(home.path(), "monday"), ["monday"]);
    assert!(home.path().join("monday/permanence.db").is_file());
}

#[tokio::test]
async fn verify_fails_unless_it_has_verified() {
    let home = tempfile::tempdir().expect("a folder");
    let missing = fails(home.path(), &["verify"]).await;
    assert!(missing.contains("the database is missing"), "{missing}");

    // An empty file is a database before its first migration.
    std::fs::create_dir(home.path().join("older")).expect("a folder");
    std::fs::write(home.path().join("older/permanence.db"), "").expect("a file");
    let said = succeeds(home.path(), &["restore", "older"]).await;
    assert!(said.contains("not verified") && said.contains("permanence migrate"), "{said}");
    let behind = fails(home.path(), &["verify"]).await;
    assert!(behind.contains("not verified") && behind.contains("permanence migrate"), "{behind}");

    succeeds(home.path(), &["migrate"]).await;
    succeeds(home.path(), &["verify"]).await;
}
