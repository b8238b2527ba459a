//! The files of an import have postcodes, which no file of the server keeps.

use std::fmt::Write as _;
use std::path::Path;
use std::time::{Duration, Instant};

use diesel::connection::SimpleConnection as _;
use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};
use tokio::io::AsyncWriteExt as _;

use super::{below, containing, succeeds};
use crate::support::releases::dump;
use crate::support::{FaultyDisk, Process, library, wait_until};

/// The beginning of every postcode.
const DISTRICT: &str = "ZQ91 ";

/// A return of 400 children: a large table of episodes, and many small ones that share pages of the database.
fn a_return(first: usize) -> Vec<(String, String)> {
    const EPISODES: &str = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,HOME_POST,PL_POST,URN\n";
    let mut header = "CHILD,SEX,DOB,ETHNIC,UPN,MOTHER,MC_DOB\n".to_owned();
    let mut tables = vec![EPISODES.to_owned(); 30];
    for number in 0..400 {
        let (child, digit) = (first + number, number % 10);
        writeln!(header, "{child},1,25/10/2013,WBRI,UN4,,").unwrap();
        let table = &mut tables[if number < 200 { 0 } else { number * number % 97 % 30 }];
        let places = format!("{DISTRICT}{digit}AB,{DISTRICT}{digit}DE");
        writeln!(table, "{child},13/02/2025,S,C2,N1,U4,PR4,,,,{places},SC105966").unwrap();
    }
    let named = tables
        .into_iter()
        .enumerate()
        .map(|(at, text)| (format!("2024-25-episodes-{at}.csv"), text));
    named.chain([("2024-25-header.csv".to_owned(), header)]).collect()
}

fn request(files: &[(String, String)], dry_run: bool) -> Value {
    let file = |(name, text): &(String, String)| json!({ "name": name, "content": text, "collectionYear": "2024-25" });
    let files: Vec<Value> = files.iter().map(file).collect();
    json!({ "kind": "ssda903", "dryRun": dry_run, "confirm": true, "files": files })
}

/// Waits until a member of an import has this value.
async fn until(server: &Process, id: &str, pointer: &str, wanted: &str) -> Value {
    let is_done = |import: &Value| import.pointer(pointer) == Some(&json!(wanted));
    server
        .client("derby", Role::IntegrationClient)
        .poll(120, &format!("/imports/{id}"), is_done)
        .await
}

async fn import(server: &Process, body: &Value, status: &str) -> String {
    let made =
        server.ask(Role::IntegrationClient, Method::POST, "/imports").json(body).send().await;
    let id = made.expect(202).json()["id"].as_str().expect("an id").to_owned();
    until(server, &id, "/status", status).await;
    id
}

async fn vanish(home: &Path) {
    wait_until(30, async || match containing(home, DISTRICT).as_slice() {
        [] => Ok(()),
        files => Err(format!("postcodes in {files:?}")),
    })
    .await;
}

fn open(home: &Path) -> diesel::SqliteConnection {
    crate::databases::open_sqlite(home.join("data/permanence.db"))
}

#[tokio::test]
async fn no_postcode_stays_however_an_import_ends() {
    let home = tempfile::tempdir().expect("a folder");
    let (home, files) = (home.path(), a_return(1_000));
    let server = Process::start(home, &[]);
    import(&server, &request(&files, true), "succeeded").await;
    vanish(home).await;

    let id = import(&server, &request(&files, false), "succeeded").await;
    assert_eq!(until(&server, &id, "/status", "succeeded").await["result"]["casesCreated"], 400);
    vanish(home).await;

    let undo = server.ask(Role::IntegrationClient, Method::POST, &format!("/imports/{id}/undo"));
    undo.json(&json!({ "reason": "The file of another council." })).send().await.expect(202);
    until(&server, &id, "/undo/status", "succeeded").await;
    vanish(home).await;

    let fault =
        "CREATE TRIGGER fault BEFORE INSERT ON cases BEGIN SELECT RAISE(ABORT, 'invented'); END";
    open(home).batch_execute(fault).expect("a trigger");
    let id = import(&server, &request(&a_return(2_000), false), "failed").await;
    vanish(home).await;

    // What a worker leaves that is killed during the last attempt.
    let left = home.join(format!("data/permanence-import-{id}"));
    std::fs::create_dir(home.join("left")).expect("a folder");
    std::fs::write(home.join("left/0"), &files[0].1).expect("a file");
    std::fs::rename(home.join("left"), left).expect("it moves");
    vanish(home).await;
}

#[tokio::test]
async fn no_postcode_stays_of_an_upload_that_is_broken_off() {
    let home = tempfile::tempdir().expect("a folder");
    let server = Process::start(home.path(), &[]);
    let address = server.url().trim_start_matches("http://");
    let mut text = format!(
        "POST /v1/councils/derby/imports HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {}\r\n\
         content-type: multipart/form-data; boundary=part\r\ncontent-length: 9000000\r\n\r\n",
        server.token(Role::IntegrationClient)
    );
    for (name, content) in a_return(1_000) {
        let part = format!("content-disposition: form-data; name=\"files\"; filename=\"{name}\"");
        write!(text, "--part\r\n{part}\r\n\r\n{content}\r\n").unwrap();
    }
    let mut stream = tokio::net::TcpStream::connect(address).await.expect("a connection");
    stream.write_all(text.as_bytes()).await.expect("it is sent");
    wait_until(30, async || {
        containing(home.path(), DISTRICT).pop().ok_or("nothing has arrived".to_owned())
    })
    .await;
    drop(stream);
    vanish(home.path()).await;
}

#[tokio::test]
async fn a_long_read_delays_the_overwriting_and_no_writer() {
    let home = tempfile::tempdir().expect("a folder");
    let server = Process::start(home.path(), &[]);
    let mut reader = open(home.path());
    reader.batch_execute("BEGIN; SELECT count(*) FROM cases").expect("a read");
    import(&server, &request(&a_return(1_000), true), "succeeded").await;
    // Longer than the interval of the attempts. Waiting for the reader would take five seconds.
    let (begun, mut number) = (Instant::now(), 0);
    while begun.elapsed() < Duration::from_secs(4) {
        let asked = Instant::now();
        number += 1;
        server.create_case(&format!("case-{number}")).await.expect(201);
        assert!(asked.elapsed() < Duration::from_secs(3), "{:?}", asked.elapsed());
    }
    assert!(!containing(home.path(), DISTRICT).is_empty());
    drop(reader);
    vanish(home.path()).await;
}

/// A database of a release, which has deleted the files of an import.
fn stored_by_an_old_version(home: &Path) {
    std::fs::create_dir_all(home.join("data")).expect("a folder");
    let mut conn = open(home);
    conn.batch_execute(&dump("44fc3f5.sqlite")).expect("it loads");
    // More than the migrations use again.
    let content = a_return(1_000).swap_remove(0).1.repeat(100);
    conn.batch_execute(&format!(
        "PRAGMA secure_delete = OFF;
        INSERT INTO import_chunks VALUES ('derby', x'01', 0, 0, CAST('{content}' AS BLOB));
        DELETE FROM import_chunks"
    ))
    .expect("it is deleted");
    assert!(!containing(home, DISTRICT).is_empty());
}

#[test]
fn migrate_removes_the_traces_of_a_release_once() {
    let home = tempfile::tempdir().expect("a folder");
    stored_by_an_old_version(home.path());
    assert!(succeeds(home.path(), &["migrate"], &[]).contains("Rebuilt the database file"));
    assert_eq!(containing(home.path(), DISTRICT), [] as [&Path; 0]);
    let again = succeeds(home.path(), &["migrate"], &[]);
    assert!(again.starts_with("The database is up to date.\nNo appointed chair: "), "{again}");
    assert!(succeeds(home.path(), &["verify"], &[]).contains("intact"));
}

#[test]
fn without_room_for_that_migrate_warns_and_tries_again() {
    let disk = FaultyDisk::new();
    stored_by_an_old_version(disk.home());
    let file = disk.home().join("data/permanence.db");
    permanence_api::store::migrations::run(file.to_str().unwrap()).expect("it migrates");
    // An open connection keeps the log and its index, which could not be created on a full disk.
    let mut reader = open(disk.home());
    reader.batch_execute("SELECT count(*) FROM cases").expect("a read");
    disk.fail("full");
    let (files, control) = (disk.home().join("data"), disk.home().join("control"));
    let library = library("examples/libfaulty_disk.so");
    let full = [
        ("LD_PRELOAD", &library),
        ("FAULTY_DISK_FILES", &files),
        ("FAULTY_DISK_CONTROL", &control),
    ];
    let said = succeeds(
        disk.home(),
        &["migrate"],
        &full.map(|(name, path)| (name, path.to_str().unwrap())),
    );
    assert!(said.contains("Warning: the database file still has traces"), "{said}");
    assert!(succeeds(disk.home(), &["migrate"], &[]).contains("Rebuilt the database file"));
}

#[tokio::test]
async fn a_watched_folder_deletes_new_files_at_once_and_earlier_ones_only_by_keep_days() {
    let home = tempfile::tempdir().expect("a folder");
    let watched = home.path().join("returns");
    let write_return = |folder: &Path| {
        std::fs::create_dir_all(folder.join("2024-25")).expect("a folder");
        for (name, text) in a_return(1_000) {
            std::fs::write(folder.join("2024-25").join(name), text).expect("a file");
        }
        std::fs::write(folder.join("confirm.txt"), "").expect("a file");
    };
    write_return(&watched);
    // Starts a server on this day, and returns the report of a new import.
    let scan = async |now: &str, keep: &str| {
        let folders = format!("[{{ council = 'derby', path = '{}'{keep} }}]", watched.display());
        let settings = [
            ("PERMANENCE__IMPORTS__FOLDERS", folders.as_str()),
            ("PERMANENCE__IMPORTS__LOOK_EVERY_SECONDS", "1"),
            ("PERMANENCE__CLOCK__FIXED", now),
        ];
        let reports = || below(&watched).into_iter().filter(|file| file.ends_with("report.txt"));
        let before: Vec<_> = reports().collect();
        let text = format!(
            "CHILD,SEX,DOB,ETHNIC,UPN,MOTHER,MC_DOB\n{},1,25/10/2013,WBRI,UN4,,\n",
            before.len()
        );
        std::fs::write(watched.join(format!("{}.csv", &now[..10])), text).expect("a file");
        let server = Process::start(home.path(), &settings);
        wait_until(120, async || reports().find(|it| !before.contains(it)).ok_or(server.log()))
            .await
    };
    let first = scan("2026-03-02T09:00:00Z", "").await;
    assert!(containing(&watched, DISTRICT).is_empty());

    // Versions before 2.0 kept the files beside the report, and did not mark their folder.
    std::fs::remove_file(first.with_file_name(".expires")).expect("the mark");
    write_return(first.parent().unwrap());
    let note = first.with_file_name("note.txt");
    std::fs::write(&note, "Added by the operator.").expect("a file");
    let second = scan("2026-03-31T09:00:00Z", ", keep_days = 30").await;
    let third = scan("2026-04-29T09:00:00Z", "").await;
    assert!(second.exists());
    scan("2026-04-30T09:00:00Z", "").await;
    assert!(third.exists() && !second.parent().unwrap().exists());
    assert!(first.exists() && !containing(&watched, DISTRICT).is_empty());

    let later = scan("2026-04-01T09:00:00Z", ", keep_days = 30").await;
    assert_eq!(below(first.parent().unwrap()), [note]);
    assert!(later.exists());
    vanish(home.path()).await;
}
