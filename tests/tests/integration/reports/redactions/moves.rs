//! `permanence database move` moves all or nothing, and the protections of children hold afterwards.

use std::path::Path;
use std::process::Stdio;
use std::time::Instant;

use super::site::{Site, is_held, status};
use super::*;
use crate::support::{Random, wait_until};

const TABLES: &str = "SELECT count(*)::text AS line FROM pg_tables WHERE schemaname = 'public'";

#[track_caller]
fn move_to(site: &Site, target: &TestDatabase, succeeds: bool) -> String {
    site.run(&["database", "move", "--to", target.url()], succeeds)
}

fn aside(site: &Site) -> String {
    format!("{}.moved-to-postgres", site.database.url())
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn protections_hold_after_the_move_and_after_a_later_restore() {
    let mut site = Site::on(&TestDatabase::sqlite());
    let server = site.start();
    let [(restricted, _), (held, _), (later, _)] =
        [server.child("CH-1").await, server.child("CH-2").await, server.child("CH-3").await];
    server.restrict(&restricted, &[HEAD.as_str()]).await;
    server.hold(Some(&held)).await;
    server.redact(&of_text(&later, "Zillah Quibble")).await;
    let target = TestDatabase::empty_postgres();
    assert!(move_to(&site, &target, false).contains("stop the server first"));
    server.stop();
    std::fs::write(site.home.path().join("kept"), site.run(&["checkpoint"], true)).unwrap();

    let said = move_to(&site, &target, true);
    for hint in [
        "cases: 3 row(s)",
        "`database.url`",
        "permanence-backup.timer",
        "will not reach it",
        "no way back",
    ] {
        assert!(said.contains(hint), "{hint}: {said}");
    }
    assert!(Path::new(&aside(&site)).is_file() && !Path::new(site.database.url()).exists());
    assert!(move_to(&site, &target, true).contains("has moved to PostgreSQL"));
    let refusal = move_to(&site, &TestDatabase::empty_postgres(), false);
    assert!(refusal.contains("lacks all later changes"), "{refusal}");
    // The old settings give no database, also once the operator has deleted the file.
    std::fs::remove_file(aside(&site)).expect("it is deleted");
    for command in
        [&["serve"][..], &["migrate"], &["migrate", "--new"], &["verify"], &["restore", "old"]]
    {
        assert!(site.run(command, false).contains("has moved to PostgreSQL"), "{command:?}");
    }

    site.database = target;
    site.run(&["verify", "--checkpoint", "kept"], true);
    let (backup, server) = site.snapshot(site.start()).await;
    assert_eq!(server.by(HEAD).get("/health/ready").ok().await["status"], "ok");
    assert!(!server.history(&later).await.contains("Quibble"));
    server.restrict(&later, &[HEAD.as_str()]).await;
    site.restore(server, backup);
    site.review(&[], true);
    let server = site.start();
    for case in [&restricted, &later] {
        assert_eq!(status(&server, ADMINISTRATOR, case).await, 404);
    }
    assert!(is_held(&server, &held).await);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_database_in_doubt_is_not_moved() {
    let mut site = Site::on(&TestDatabase::sqlite());
    let server = site.start();
    let (case, _) = server.child("CH-1").await;
    let (backup, server) = site.snapshot(server).await;
    server.redact(&of_text(&case, "Zillah Quibble")).await;
    site.restore(server, backup);
    let target = TestDatabase::empty_postgres();
    let refusal = |site: &Site, target: &TestDatabase, cause: &str| {
        let said = move_to(site, target, false);
        assert!(
            said.contains(cause) && !said.contains("Wren") && !Path::new(&aside(site)).exists(),
            "{said}"
        );
    };
    refusal(&site, &target, "redactions review");
    site.confirm_all(&[], true);

    site.database.run("UPDATE cases SET family_name = 'Other'").await;
    refusal(&site, &target, "is broken");
    site.database.run("UPDATE cases SET family_name = 'Finch'").await;
    site.database.run("UPDATE idempotency_keys SET \"key\" = \"key\" || char(0)").await;
    refusal(&site, &target, "NUL, which is in idempotency_keys.key");
    site.database
        .run("DELETE FROM idempotency_keys; ALTER TABLE holds ADD COLUMN further TEXT")
        .await;
    refusal(&site, &target, "differ in the table holds");
    site.database.run("ALTER TABLE holds DROP COLUMN further").await;
    assert_eq!(target.lines(TABLES).await, ["0"]);

    let other = Site::on(&TestDatabase::postgres());
    other.start().child("CH-9").await;
    refusal(&site, &other.database, "cannot be merged");
    assert_eq!(other.database.lines("SELECT reference AS line FROM cases").await, ["CH-9"]);
    move_to(&site, &TestDatabase::postgres(), true);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --release"]
async fn ten_kills_and_a_lost_connection_lose_nothing() {
    let site = Site::on(&TestDatabase::sqlite());
    let server = site.start();
    for number in 0..20 {
        server.child(&format!("CH-{number}")).await;
    }
    server.stop();
    let source = site.database.url();
    let begin = |target: &TestDatabase| {
        let arguments = ["database", "move", "--to", target.url()];
        let mut command = Process::command(site.home.path(), &arguments, &site.settings());
        command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().expect("it starts")
    };
    let move_again = async |target: &TestDatabase| {
        if target.lines(TABLES).await != ["0"] {
            assert_eq!(target.lines("SELECT reference AS line FROM cases").await.len(), 20);
        }
        move_to(&site, target, true);
        let file = std::fs::read(aside(&site)).expect("the file");
        std::fs::rename(aside(&site), source).expect("it is put back");
        file
    };
    let (first, begun) = (TestDatabase::empty_postgres(), Instant::now());
    let original = move_again(&first).await;
    let whole = begun.elapsed();
    // This is what a kill after the commit leaves.
    assert!(move_again(&first).await == original);

    let mut random = Random::of(1);
    for _ in 0..10 {
        let target = TestDatabase::empty_postgres();
        let mut moving = begin(&target);
        tokio::time::sleep(whole * u32::try_from(random.below(100)).unwrap() / 100).await;
        moving.kill().and_then(|()| moving.wait()).expect("it ends");
        assert!(move_again(&target).await == original);
    }

    // The lock keeps the copy waiting in its transaction.
    let target = TestDatabase::postgres();
    let (holder, driver) =
        tokio_postgres::connect(target.url(), tokio_postgres::NoTls).await.unwrap();
    tokio::spawn(driver);
    holder.batch_execute("BEGIN; LOCK TABLE cases").await.unwrap();
    let mut moving = begin(&target);
    let end = "SELECT pg_terminate_backend(pid)::text AS line FROM pg_stat_activity \
        WHERE datname = current_database() AND wait_event_type = 'Lock'";
    wait_until(60, async || target.lines(end).await.pop().ok_or("nothing waits".to_owned())).await;
    assert!(!moving.wait().expect("it ends").success());
    holder.batch_execute("ROLLBACK").await.unwrap();
    move_to(&site, &target, true);
}
