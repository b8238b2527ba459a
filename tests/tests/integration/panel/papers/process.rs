//! Files in the real program: memory, a crash, and a backup.

use std::path::Path;

use reqwest::Method;
use serde_json::{Value, json};

use super::{CLERK, DERBY, HEAD, Panel, form, large};
use crate::on_both_databases;
use crate::support::{NOW, Process, id};

fn run(home: &Path, arguments: &[&str], settings: &[(&str, &str)]) {
    let ended = Process::command(home, arguments, settings).output().expect("it starts");
    assert!(ended.status.success(), "{}", String::from_utf8_lossy(&ended.stderr));
}

/// The memory of a process without mapped files, in KiB.
fn memory(server: &Process) -> u64 {
    let status = std::fs::read_to_string(format!("/proc/{}/status", server.id())).expect("Linux");
    let line = status.lines().find_map(|line| line.strip_prefix("RssAnon:")).expect("its line");
    line.trim_end_matches("kB").trim().parse().expect("a number")
}

/// The result of some work, and how far the memory of the server grew meanwhile, in MiB.
async fn growth<T>(server: &Process, work: impl Future<Output = T>) -> (T, u64) {
    let (before, mut most) = (memory(server), 0_u64);
    let mut ticks = tokio::time::interval(std::time::Duration::from_millis(5));
    tokio::pin!(work);
    loop {
        tokio::select! {
            done = &mut work => return (done, most.saturating_sub(before) >> 10),
            _ = ticks.tick() => most = memory(server).max(most),
        }
    }
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn the_largest_file_is_streamed_and_restored_from_a_backup() {
    let (home, other) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let settings = [("PERMANENCE__CLOCK__FIXED", NOW)];
    let server = Process::start(home.path(), &settings);
    let post = async |path: &str, body: Value| {
        let call = server.ask(HEAD, Method::POST, path);
        call.json(&body).created().await
    };
    let sitting = post("/sittings", json!({ "heldOn": "2026-03-25" })).await;
    let case = post("/cases", json!({ "reference": "CH-1" })).await;
    let booking = json!({
        "caseId": case["id"], "sittingId": sitting["made"][0]["id"], "requestType": "permanent_fostering_match",
        "requestedBy": "social_worker",
    });
    let papers = format!("/bookings/{}/papers", id(&post("/bookings", booking).await["booking"]));
    let paper = id(&post(&papers, json!({ "document": "care_plan" })).await["papers"][0]);
    let (path, content) = (format!("/papers/{paper}/file"), large(64 << 20));

    let sent = form("Wren Finch.pdf", "application/pdf", &content);
    let upload = server.ask(CLERK, Method::PUT, &path).raw(|it| it.multipart(sent)).send();
    let (uploaded, grown) = growth(&server, upload).await;
    uploaded.expect(200);
    // SQLite's cache is a part of it.
    assert!(grown < 45, "{grown} MiB");
    assert!(!server.log().contains("Finch"));

    let backup = home.path().join("backup").display().to_string();
    run(home.path(), &["backup", &backup], &settings);
    server.kill();
    run(other.path(), &["restore", &backup], &settings);
    run(other.path(), &["redactions", "review", "--accept-loss"], &settings);
    let restored = Process::start(other.path(), &settings);
    let call = reqwest::Client::new().get(format!("{}{DERBY}{path}", restored.url()));
    let call = call.bearer_auth(restored.token(HEAD));
    let download = async { call.send().await.unwrap().bytes().await.unwrap() };
    let (read, grown) = growth(&restored, download).await;
    assert!(read == content);
    assert!(grown < 45, "{grown} MiB");
}

on_both_databases!(
    async fn the_jobs_remove_what_a_stopped_server_has_left(database: &TestDatabase) {
        let (panel, sittings) = Panel::on(database).await;
        let (case, booking) = panel.booked("CH-1", &sittings[0]).await;
        let paper = panel.paper(&booking, "care_plan").await;
        panel.upload(&paper, b"A plan").await.expect(200);
        // An upload of long ago with 11 pieces, and one in progress.
        let old = uuid::Uuid::parse_str("01900000-0000-7000-8000-000000000000").unwrap();
        for (id, pieces) in [(old, 11), (uuid::Uuid::now_v7(), 1)] {
            let id = format!("{}'{}'", if database.is_postgres() { "" } else { "x" }, id.simple());
            database
                .run(&format!("INSERT INTO file_uploads SELECT council, {id}, id FROM paperwork"))
                .await;
            for seq in 0..pieces {
                let row = format!("SELECT council, {id}, {seq}, content FROM file_chunks LIMIT 1");
                database.run(&format!("INSERT INTO file_chunks {row}")).await;
            }
        }
        assert_eq!(panel.stored().await, (13, 2));
        let home = tempfile::tempdir().unwrap();
        let reads = home.path().join("reads").display().to_string();
        let settings = [
            ("PERMANENCE__CLOCK__FIXED", NOW),
            ("PERMANENCE__DATABASE__URL", database.url()),
            ("PERMANENCE__DATABASE__READS", reads.as_str()),
        ];
        run(home.path(), &["jobs", "run"], &settings);
        assert_eq!(panel.stored().await, (2, 1));
        assert_eq!(panel.file(&paper).await, b"A plan");

        let removal = json!({ "caseId": case, "scope": "record", "recordId": paper, "reason": "wrong_child" });
        crate::reports::redactions::redact(&panel.app, "derby", &removal).await;
        assert_eq!(panel.stored().await, (0, 0));
    }
);
