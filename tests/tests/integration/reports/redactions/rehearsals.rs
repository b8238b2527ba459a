//! Nothing that is done on a copy changes the live database, although both use one destruction log.

use super::site::{Site, expect_alerts, is_held, lift, status, to_check};
use super::*;
use crate::on_both_databases;

/// A child in care and a restricted one.
async fn children(server: &Process) -> [String; 2] {
    let cases = [server.child("CH-1").await.0, server.child("CH-2").await.0];
    server.restrict(&cases[1], &[HEAD.as_str()]).await;
    cases
}

async fn rehearse(copy: &Site, [in_care, restricted]: &[String; 2]) {
    copy.run(&["restore", "--record-only"], true);
    let server = copy.start();
    server.close(in_care).await;
    server.redact(&of_case(in_care, "wrong_child")).await;
    lift(&server, restricted).await;
    server.kill();
}

async fn seen(server: &Process, cases: &[String; 2]) -> [u16; 2] {
    [status(server, ADMINISTRATOR, &cases[0]).await, status(server, ADMINISTRATOR, &cases[1]).await]
}

on_both_databases!(
    async fn a_disposal_on_a_marked_copy_does_not_reach_the_live_database(database: &TestDatabase) {
        let site = Site::on(database);
        let server = site.start();
        let (case, _) = server.child("CH-1").await;
        let (copy, live) = site.snapshot(server).await;
        let (home, shared) = (tempfile::tempdir().unwrap(), site.home.path().join("elsewhere"));
        let settings = [
            ("PERMANENCE__COPY", "true"),
            ("PERMANENCE__DATABASE__CHECKPOINTS", shared.to_str().unwrap()),
            ("PERMANENCE__DATABASE__URL", copy.url()),
        ];
        let training = Process::start(home.path(), &settings);
        training.close(&case).await;
        training.redact(&of_case(&case, "wrong_child")).await;
        site.run(&["jobs", "run"], true);
        for (server, is_copy) in [(&training, json!(true)), (&live, Value::Null)] {
            assert_eq!(server.by(HEAD).get("/health/ready").ok().await["copy"], is_copy);
        }
        assert_eq!(
            [status(&training, HEAD, &case).await, status(&live, HEAD, &case).await],
            [404, 200]
        );
        let mut pruning =
            Process::command(home.path(), &["backup", "all", "--keep", "1"], &settings);
        let other =
            [settings[0], settings[2], ("PERMANENCE__DATABASE__MIGRATION_URL", database.url())];
        assert!(
            !Process::command(home.path(), &["migrate"], &other).output().unwrap().status.success()
        );
        assert!(!pruning.output().unwrap().status.success());
    }

    async fn the_entries_of_an_unmarked_copy_wait_for_an_operator(database: &TestDatabase) {
        let site = Site::on(database);
        let server = site.start();
        let cases = children(&server).await;
        let (copy, live) = site.snapshot(server).await;
        rehearse(&site.beside(&copy), &cases).await;
        expect_alerts(&live, json!(["log_entries_waiting"])).await;

        live.kill();
        let checkpoints = ["verify", "--checkpoint", "elsewhere/derby.checkpoints"];
        for command in [&["jobs", "run"][..], &["redactions", "apply"], &checkpoints] {
            site.run(command, true);
        }
        site.review(&["--apply", "all"], true);
        let [disposal, opening] = cases.each_ref().map(|it| site.entry(it));
        let said = site.review(&["--apply", &disposal, "--apply", &opening], false);
        assert!(said.contains(&format!("--confirm {disposal}")), "{said}");
        assert!(site.review(&["--reject", "nosuch"], false).contains("no entry nosuch"));
        let live = site.start();
        assert_eq!(seen(&live, &cases).await, [200, 404]);

        site.review(&["--reject", &disposal, "--confirm", &opening], true);
        assert_eq!(seen(&live, &cases).await, [200, 200]);
        expect_alerts(&live, Value::Null).await;
        assert!(!tables(database).await["audit_events"].contains("recoverDatabase"));
    }

    async fn a_real_restore_repeats_the_own_past_and_no_rehearsal(database: &TestDatabase) {
        let mut site = Site::on(database);
        let server = site.start();
        let cases = children(&server).await;
        let (backup, server) = site.snapshot(server).await;
        let (copy, server) = site.snapshot(server).await;
        server.kill();
        rehearse(&site.beside(&copy), &cases).await;
        let server = site.start();
        let hold = server.hold(Some(&cases[0])).await;

        site.review(&["--reject", "all"], true);
        site.restore(server, backup);
        let server = site.start();
        expect_alerts(&server, Value::Null).await;
        assert_eq!(seen(&server, &cases).await, [200, 404]);
        server.release(&hold).await;
    }

    /// The live database plays the clone, so nothing can tell the two apart.
    async fn a_restore_after_a_test_on_an_exact_clone_opens_and_destroys_nothing(
        database: &TestDatabase,
    ) {
        let mut site = Site::on(database);
        let server = site.start();
        let cases = children(&server).await;
        server.close(&cases[0]).await;
        let (backup, clone) = site.snapshot(server).await;
        clone.redact(&of_case(&cases[0], "wrong_child")).await;
        lift(&clone, &cases[1]).await;

        site.restore(clone, backup);
        for command in [&["redactions", "apply"][..], &["verify"], &["serve"]] {
            assert!(site.run(command, false).contains("`permanence redactions review`"));
        }
        let shown = site.review(&[], true);
        for part in ["DESTROYS", "reference is CH-1", "reference is CH-2", "UTC by head_of_service"]
        {
            assert!(shown.contains(part), "{part}: {shown}");
        }
        for period in [["--to", "2020-01-01 00:00"], ["--from", "2999-01-01T00:00:00Z"]] {
            assert_eq!(site.review(&[&["--apply", "all"][..], &period].concat(), true), shown);
        }
        let period = ["--from", "2020-01-01 00:00", "--to", "2999-01-01 00:00"];
        site.review(&[&["--reject", "all"][..], &period].concat(), true);
        let server = site.start();
        assert_eq!(seen(&server, &cases).await, [200, 404]);
        expect_alerts(&server, Value::Null).await;
        site.run(&["verify"], true);
    }

    async fn a_clone_cannot_hide_a_lost_protection_by_ending_it(database: &TestDatabase) {
        let mut site = Site::on(database);
        let server = site.start();
        let (case, _) = server.child("CH-1").await;
        let (backup, server) = site.snapshot(server).await;
        let hold = server.hold(Some(&case)).await;
        server.restrict(&case, &[HEAD.as_str(), OFFICER.as_str()]).await;
        server.release(&hold).await;
        lift(&server, &case).await;

        site.restore(server, backup);
        let said = site.run(&["redactions", "apply"], true);
        assert!(said.contains("it lifts the restriction, releases a hold"), "{said}");
        let server = site.start();
        assert!(
            status(&server, ADMINISTRATOR, &case).await == 404 && is_held(&server, &case).await
        );
        site.confirm_all(&[], true);
        assert!(
            status(&server, ADMINISTRATOR, &case).await == 200 && !is_held(&server, &case).await
        );
    }

    async fn a_rejection_counts_in_any_order_and_after_the_next_restore(database: &TestDatabase) {
        let mut site = Site::on(database);
        let server = site.start();
        let cases = [server.child("CH-1").await.0, server.child("CH-2").await.0];
        for case in &cases {
            server.close(case).await;
        }
        let (first, server) = site.snapshot(server).await;
        let (second, server) = site.snapshot(server).await;
        for case in &cases {
            server.redact(&of_case(case, "wrong_child")).await;
        }

        site.restore(server, first);
        site.review(&["--reject", &site.entry(&cases[0])], true);
        site.review(&["--confirm", &site.entry(&cases[1])], true);
        let server = site.start();
        assert_eq!(seen(&server, &cases).await, [200, 404]);

        site.restore(server, second);
        let said = site.review(&["--apply", "all", "--confirm", &site.entry(&cases[1])], true);
        assert!(said.contains("It was rejected before"), "{said}");
        site.review(&["--reject", "all"], true);
        assert_eq!(seen(&site.start(), &cases).await, [200, 404]);
    }

    async fn a_restriction_on_a_replica_is_applied_and_stops_nothing(database: &TestDatabase) {
        let mut site = Site::on(database);
        let server = site.start();
        let cases = children(&server).await;
        let (live, replica) = site.snapshot(server).await;
        replica.restrict(&cases[0], &[HEAD.as_str()]).await;
        lift(&replica, &cases[1]).await;

        site.put_back(replica, live);
        let server = site.start();
        assert_eq!(seen(&server, &cases).await, [404, 404]);
        assert_eq!(to_check(&server).await, json!([cases[0]]));
        expect_alerts(&server, json!(["log_entries_waiting"])).await;
        site.review(&["--reject", "all"], true);
        expect_alerts(&server, Value::Null).await;

        lift(&server, &cases[0]).await;
        server.kill();
        assert_eq!(seen(&site.start(), &cases).await, [200, 404]);
    }

    async fn an_exact_clone_that_ran_unseen_is_a_question(database: &TestDatabase) {
        let site = Site::on(database);
        let server = site.start();
        let cases = children(&server).await;
        let (copy, server) = site.snapshot(server).await;
        server.kill();
        rehearse(&site.beside(&copy), &cases).await;
        // As if the machine had been cloned after the last start.
        let mut periods: Vec<Value> = Vec::new();
        site.rewrite(|line| {
            if line["begins"].is_string() {
                if let Some(last) = periods.last() {
                    line["place"] = last["place"].clone();
                    line["follows"] = last["begins"].clone();
                }
                periods.push(line.clone());
            }
            true
        });
        for command in [&["serve"][..], &["jobs", "run"], &["redactions", "apply"]] {
            assert!(site.run(command, false).contains("`permanence redactions review`"));
        }
        site.review(&["--reject", "all"], true);
        assert_eq!(seen(&site.start(), &cases).await, [200, 404]);
        assert!(!tables(database).await["audit_events"].contains("recoverDatabase"));
    }
);
