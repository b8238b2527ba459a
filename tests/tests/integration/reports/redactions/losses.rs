//! After a real loss, nothing comes back open, and nothing looks healthy.

use super::site::{LOG, Site, expect_alerts, is_held, lift, status, to_check};
use super::*;
use crate::on_both_databases;

on_both_databases!(
    async fn a_child_whose_case_was_lost_comes_back_restricted(database: &TestDatabase) {
        let mut site = Site::on(database);
        let (backup, server) = site.snapshot(site.start()).await;
        let enter = async |server: &Process, reference: &str| {
            let child = json!({ "id": "7", "reference": reference, "dateOfBirth": "2018-02-03" });
            let body = json!({ "cases": [child] });
            server.by(Role::IntegrationClient).post("/external/lcs/cases", body).success().await;
            server.by(ADMINISTRATOR).case("CH-8").id().await;
            let all = server.by(HEAD).get("/cases").ok().await;
            [0, 1].map(|at| all["items"][at]["id"].as_str().expect("a case").to_owned())
        };
        for case in enter(&server, "CH7").await {
            server.hold(Some(&case)).await;
            server.restrict(&case, &[HEAD.as_str()]).await;
        }

        site.restore(server, backup);
        let server = site.start();
        for case in enter(&server, "NEW7").await {
            assert_eq!(status(&server, ADMINISTRATOR, &case).await, 404);
            assert!(is_held(&server, &case).await);
            lift(&server, &case).await;
            assert_eq!(status(&server, ADMINISTRATOR, &case).await, 200);
        }
        assert!(!site.run(&["verify"], true).contains("Warning"));
    }

    async fn a_lost_log_shows_at_once_and_stops_the_start_after_a_restore(database: &TestDatabase) {
        let mut site = Site::on(database);
        let server = site.start();
        let (case, _) = server.child("CH-1").await;
        let (backup, server) = site.snapshot(server).await;
        let log = site.home.path().join(LOG);
        // Nobody can open a link to itself, not even root.
        std::os::unix::fs::symlink(&log, log.with_extension("link")).expect("a link");
        std::fs::rename(log.with_extension("link"), &log).expect("it replaces the log");
        server.restrict(&case, &[HEAD.as_str()]).await;
        expect_alerts(&server, json!(["log_failing"])).await;
        std::fs::remove_file(&log).expect("the link");
        expect_alerts(&server, Value::Null).await;
        assert!(site.log().contains(&case));
        std::fs::remove_file(&log).expect("the log");
        expect_alerts(&server, json!(["log_lost"])).await;

        site.restore(server, backup);
        std::fs::remove_dir_all(log.parent().unwrap()).expect("the disk is lost");
        for command in [&["serve"][..], &["verify"], &["redactions", "apply"], &["serve"]] {
            let said = site.run(command, false);
            assert!(
                said.contains("log is missing") && said.contains("redactions review"),
                "{said}"
            );
        }
        site.review(&["--accept-loss"], true);
        expect_alerts(&site.start(), Value::Null).await;
    }

    async fn an_old_copy_of_the_log_stops_the_start(database: &TestDatabase) {
        let mut site = Site::on(database);
        let (backup, server) = site.snapshot(site.start()).await;
        server.redact(&of_text(&server.child("CH-1").await.0, "Quibble")).await;
        site.restore(server, backup);
        site.rewrite(|line| line["begins"].is_string());
        assert!(site.run(&["serve"], false).contains("may be an old copy"));
    }

    async fn a_backup_and_a_log_of_1_0_0_are_restored(database: &TestDatabase) {
        let mut site = Site::on(database);
        let server = site.start();
        let ((kept, _), (gone, _)) = (server.child("CH-1").await, server.child("CH-2").await);
        let (backup, server) = site.snapshot(server).await;
        server.redact(&of_text(&kept, "Quibble")).await;
        server.restrict(&kept, &[HEAD.as_str()]).await;
        server.close(&gone).await;
        server.redact(&of_case(&gone, "wrong_child")).await;
        site.restore(server, backup);
        // That version had no periods.
        let file = site.home.path().join("elsewhere/derby.checkpoints");
        let text = std::fs::read_to_string(&file).expect("checkpoints");
        std::fs::write(file, text.replace(" #", "\n#")).expect("a file");
        site.database.run("DELETE FROM log_periods").await;
        site.rewrite(|line| line.as_object_mut().unwrap().remove("period").is_some());

        site.run(&["serve"], false);
        let said = site.run(&["redactions", "apply"], false);
        assert_eq!(said.matches("so it waits").count(), 2, "{said}");
        site.confirm_all(&[], true);
        let server = site.start();
        assert_eq!(
            [status(&server, ADMINISTRATOR, &kept).await, status(&server, HEAD, &gone).await],
            [404; 2]
        );
    }

    async fn the_service_creates_no_database_on_an_empty_disk(database: &TestDatabase) {
        let site = Site::on(&match database.is_postgres() {
            true => TestDatabase::empty_postgres(),
            false => TestDatabase::empty_sqlite(),
        });
        let unit = include_str!("../../../../../api/package/permanence.service");
        let start =
            unit.lines().find_map(|it| it.strip_prefix("ExecStartPre=/usr/bin/permanence "));
        let start: Vec<_> = start.expect("a command").split(' ').collect();
        for _ in 0..2 {
            assert!(site.run(&start, false).contains("`permanence migrate --new`"));
        }
        site.run(&["migrate", "--new"], true);
        site.run(&start, true);
    }

    async fn a_revoked_calendar_and_a_replaced_worker_stay_out(database: &TestDatabase) {
        let mut site = Site::on(database);
        let server = site.start();
        let (case, _) = server.child("CH-1").await;
        let (path, worker) = (format!("/cases/{case}"), Role::SocialWorker);
        server.correct(&path, json!({ "socialWorker": worker.as_str() })).await;
        let body = json!({ "restricted": true, "reason": "Known to staff." });
        server.by(HEAD).put(&format!("{path}/restriction"), body).if_match("*").ok().await;
        let grant = json!({ "person": ADMINISTRATOR.as_str(), "reason": "Keeps the records." });
        server.by(HEAD).post(&format!("{path}/access"), grant).created().await;
        let person = server.by(HEAD).person("pm-1", "Odile Quaver").id().await;
        let feed = server.by(ADMINISTRATOR).post("/calendar-feeds", json!({ "personId": person }));
        let feed = feed.created().await;
        let (backup, server) = site.snapshot(server).await;
        let seen = async |server: &Process| {
            let calendar = server.url().to_owned() + feed["path"].as_str().unwrap();
            let calendar = reqwest::get(calendar).await.expect("a response");
            [status(server, worker, &case).await, calendar.status().as_u16()]
        };
        assert_eq!(seen(&server).await, [200; 2]);

        server.correct(&path, json!({ "socialWorker": "next" })).await;
        let revocation =
            format!("/calendar-feeds/{}/revocation", feed["feed"]["id"].as_str().unwrap());
        server.by(ADMINISTRATOR).post(&revocation, json!({})).if_match("*").ok().await;
        site.restore(server, backup);
        let server = site.start();
        assert_eq!(seen(&server).await, [404; 2]);
        assert_eq!(to_check(&server).await, json!([case]));
    }

    async fn a_missing_database_is_not_replaced_by_an_empty_one(database: &TestDatabase) {
        let mut site = Site::on(database);
        let server = site.start();
        let (case, _) = server.child("CH-1").await;
        server.redact(&of_text(&case, "Quibble")).await;
        let empty = if database.is_postgres() {
            TestDatabase::empty_postgres()
        } else {
            TestDatabase::empty_sqlite()
        };
        site.put_back(server, empty);
        for command in [&["migrate"][..], &["migrate", "--existing"], &["serve", "--migrate"]] {
            assert!(site.run(command, false).contains("`permanence migrate --new`"));
        }
        site.run(&["migrate", "--new"], true);
        assert!(site.run(&["serve"], false).contains("an old or a wrong database"));
        site.review(&["--reject", "all", "--accept-loss"], true);
        expect_alerts(&site.start(), Value::Null).await;
    }
);
