//! A database that was put back without any command is compared with the log outside it.

use super::site::{LOG, Site, expect_alerts, is_held, status};
use super::*;
use crate::on_both_databases;

on_both_databases!(
    async fn the_checks_name_what_is_lost_and_the_start_applies_it(database: &TestDatabase) {
        let mut site = Site::on(database);
        let server = site.start();
        let case = async |reference| server.by(ADMINISTRATOR).case(reference).id().await;
        let (restricted, excluded) = (case("CH-1").await, case("CH-2").await);
        let (revoked, released) = (case("CH-3").await, case("CH-4").await);
        let (gone, _) = server.child("GONE-1").await;
        let pending = id(&server.request(&of_text(&gone, "Quibble")).await.expect(201));
        let access = server.restrict(&revoked, &[ADMINISTRATOR.as_str()]).await;
        let ended = server.hold(Some(&released)).await;
        let (copy, server) = site.snapshot(server).await;

        server.decide(HEAD, &pending, "rejected").await.expect(200);
        server.close(&gone).await;
        server.redact(&of_case(&gone, "wrong_child")).await;
        let hold = server.hold(Some(&restricted)).await;
        server.restrict(&restricted, &[HEAD.as_str(), OFFICER.as_str()]).await;
        server.release(&ended).await;
        let path =
            format!("/case-access/{}/revocation", access["access"][0]["id"].as_str().unwrap());
        server.by(HEAD).post(&path, json!({ "reason": "Moved on." })).if_match("*").ok().await;
        server.by(HEAD).person(ADMINISTRATOR.as_str(), "Hollis Invented").create().await;
        let exclusion = json!({ "person": ADMINISTRATOR.as_str(), "excluded": true, "reason": "Knows Quibble." });
        server.by(HEAD).post(&format!("/cases/{excluded}/access"), exclusion).created().await;
        assert!(!site.run(&["verify"], true).contains("Warning"));
        assert!(!site.log().contains("Quibble") && !site.log().contains("GONE"));

        site.put_back(server, copy);
        for command in [&["verify"][..], &["config", "check"]] {
            let said = site.run(command, false);
            for case in [&restricted, &excluded, &revoked, &released, &gone] {
                assert!(said.contains(case), "{said}");
            }
        }
        let said = site.run(&["serve"], false);
        for part in ["may be older", "elsewhere", "`permanence redactions review`", "restoring.md"]
        {
            assert!(said.contains(part) && !said.contains("copy = true"), "{said}");
        }
        // In the copy, this child is still in care.
        site.review(&["--confirm", &site.entry(&gone)], true);
        let server = site.start();
        for case in [&restricted, &excluded, &revoked, &gone] {
            assert_eq!(status(&server, ADMINISTRATOR, case).await, 404);
        }
        assert!(is_held(&server, &restricted).await && is_held(&server, &released).await);
        expect_alerts(&server, json!(["log_entries_waiting"])).await;
        site.confirm_all(&[], true);
        assert!(!is_held(&server, &released).await);
        expect_alerts(&server, Value::Null).await;
        assert!(!tables(&site.database).await["redactions"].contains("Quibble"));
        let feed = server.by(Role::IntegrationClient).get("/events?since=0").await.text;
        assert_eq!(feed.matches("permanence.recovery.created").count(), 1);

        // An old line does not undo a later change.
        std::fs::write(site.home.path().join("old"), site.log()).expect("a file");
        server.release(&hold).await;
        site.run(&["redactions", "apply", "old"], true);
        assert!(!is_held(&server, &restricted).await);
        site.run(&["verify"], true);
    }

    async fn a_lost_merge_or_undo_lifts_nothing(database: &TestDatabase) {
        let mut site = Site::on(database);
        let server = site.start();
        let (older, _) = server.child("CH-1").await;
        let case = async |reference| server.by(ADMINISTRATOR).case(reference).id().await;
        let (kept, parted) = (case("CH-2").await, case("CH-3").await);
        server.merge(&kept, &parted).await;
        let (copy, server) = site.snapshot(server).await;

        let newer = server.by(ADMINISTRATOR).case("CH-4").id().await;
        server.merge(&newer, &older).await;
        server.redact(&of_text(&newer, "Quibble")).await;
        server.note(&newer, "Entered after the backup.").await;
        server.redact(&of_text(&newer, "after the backup")).await;
        server.hold(Some(&newer)).await;
        server.restrict(&newer, &[HEAD.as_str()]).await;
        let (undo, reason) =
            (format!("/cases/{parted}/merge-undo"), json!({ "reason": "Two children." }));
        server.by(ADMINISTRATOR).post(&undo, reason).success().await;
        server.restrict(&parted, &[HEAD.as_str()]).await;
        let of_council = server.hold(None).await;
        let exported = site.run(&["redactions", "export"], true);
        std::fs::write(site.home.path().join("exported"), exported).expect("a file");

        site.put_back(server, copy);
        let said = site.run(&["redactions", "apply", "exported"], false);
        assert!(said.contains(&format!("{newer}: the case is lost")), "{said}");
        let said = site.confirm_all(&["exported"], true);
        assert_eq!(said.matches("nothing to remove").count(), 1, "{said}");
        site.run(&["verify"], true);
        let server = site.start();
        for case in [&older, &kept, &parted] {
            assert_eq!(status(&server, ADMINISTRATOR, case).await, 404);
        }
        assert!(server.history(&older).await.contains("Zillah [removed]"));
        server.release(&of_council).await;
        assert!(is_held(&server, &older).await && !is_held(&server, &kept).await);
    }

    async fn data_that_is_not_found_stops_the_start_until_it_is_accepted(database: &TestDatabase) {
        let mut site = Site::on(database);
        let server = site.start();
        let (case, _) = server.child("CH-1").await;
        let (copy, server) = site.snapshot(server).await;
        server.redact(&of_text(&case, "Zillah")).await;
        server.redact(&of_text(&case, "Quibble")).await;
        site.restore(server, copy);

        // The first entry gets the form of an earlier version, and the second a fingerprint that finds nothing.
        let mut ids = Vec::new();
        site.rewrite(|line| {
            ids.extend(line["id"].as_str().map(str::to_owned));
            match ids.len() {
                0 => {}
                1 => drop(line["removed"].as_object_mut().unwrap().remove("firstPosition")),
                _ => line["fingerprint"] = json!("7:00"),
            }
            true
        });
        let unfound = &ids[1];
        let said = site.confirm_all(&[LOG], false);
        assert!(said.contains(&format!("{unfound} of case {case}: NOT APPLIED")), "{said}");
        assert!(site.run(&["serve"], false).contains(unfound));
        site.confirm_all(&[LOG, "--accept-missing", unfound], true);
        assert!(site.start().history(&case).await.contains("[removed] Quibble"));
    }
);
