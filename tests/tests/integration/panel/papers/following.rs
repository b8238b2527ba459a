//! A file goes where its paper goes.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{CLERK, HEAD, Panel};
use crate::on_both_databases;
use crate::reports::redactions::redact;
use crate::support::{Callers, id, pdf};

const REQUIRED: [&str; 4] = [
    "child_chronology",
    "updated_single_assessment",
    "last_statutory_review_minutes",
    "agency_ssw_report",
];

on_both_databases!(
    async fn a_file_follows_a_moved_and_a_postponed_booking(database: &TestDatabase) {
        let (panel, sittings) = Panel::on(database).await;
        let (case, booking) = panel.booked("CH-1", &sittings[1]).await;
        let mut papers = Vec::new();
        for document in REQUIRED {
            papers.push(panel.paper(&booking, document).await);
        }
        let (paper, old, new) = (&papers[0], pdf("March"), pdf("April"));
        panel.upload(paper, &old).await.expect(200);
        let moved = json!({ "sittingId": sittings[0], "reason": "There is room." });
        panel.post(CLERK, &format!("/bookings/{booking}/relocation"), moved).await.expect(200);
        assert_eq!(panel.file(paper).await, old);

        drop(panel);
        let panel = Panel::at(database, "2026-03-25T15:00:00Z").await;
        let decision = json!({ "outcome": "deferred", "rationale": "The report is out of date.", "consensus": "reached" });
        let path = format!("/bookings/{booking}/decision");
        panel.post(Role::PanelChair, &path, decision).await.expect(201);
        panel.upload(paper, &new).await.problem(409, "conflict");
        panel.upload(paper, &old).await.expect(200);

        let again = panel.book(&case, &sittings[1], Some(&booking)).await;
        let is_first = |one: &&Value| one["document"] == REQUIRED[0];
        let carried = id(again["papers"].as_array().unwrap().iter().find(is_first).unwrap());
        assert_eq!((panel.file(&carried).await, panel.stored().await), (old.clone(), (1, 0)));
        panel.upload(&carried, &new).await.expect(200);
        assert_eq!(
            (panel.file(paper).await, panel.file(&carried).await),
            (old.clone(), new.clone())
        );
        let name = |paper: &str, version| format!("papers/{paper}/child_chronology-v{version}.pdf");
        let all =
            [(name(paper, 1), old.clone()), (name(&carried, 1), old), (name(&carried, 2), new)];
        assert_eq!(panel.exported(&case).await, all);

        // The first hearing had a file of its own, which the other child now shares.
        let (right, other) = panel.booked("CH-2", &sittings[1]).await;
        let moving = json!({ "reason": "A mistake.", "rightBookingId": other });
        panel.post(CLERK, &format!("/papers/{carried}/withdrawal"), moving).ok().await;
        panel
            .put(CLERK, &format!("/cases/{right}/closure"), json!({ "reason": "Left care." }))
            .ok()
            .await;
        let disposal = json!({ "caseId": right, "scope": "case", "reason": "legal_obligation" });
        redact(&panel.app, "derby", &disposal).await;
        assert_eq!((&panel.exported(&case).await[..], panel.stored().await), (&all[..1], (1, 0)));
    }

    async fn the_copies_of_a_moved_paper_lose_its_file(database: &TestDatabase) {
        let (panel, sittings) = Panel::on(database).await;
        let (case, booking) = panel.booked("CH-1", &sittings[0]).await;
        let (right, other) = panel.booked("CH-2", &sittings[1]).await;
        let mut paper = String::new();
        for document in REQUIRED {
            paper = panel.paper(&booking, document).await;
        }
        panel.upload(&paper, b"The other child").await.expect(200);
        drop(panel);
        let panel = Panel::at(database, "2026-03-25T15:00:00Z").await;
        let decision = json!({ "outcome": "deferred", "rationale": "The report is out of date.", "consensus": "reached" });
        panel
            .post(Role::PanelChair, &format!("/bookings/{booking}/decision"), decision)
            .created()
            .await;
        panel.book(&case, &sittings[1], Some(&booking)).await;

        let moving = json!({ "reason": "A mistake.", "rightBookingId": other });
        panel.post(CLERK, &format!("/papers/{paper}/withdrawal"), moving).ok().await;
        assert_eq!((panel.exported(&case).await.len(), panel.exported(&right).await.len()), (0, 1));
        let history =
            panel.get(HEAD, &format!("/cases/{case}/history?limit=200")).await.expect(200);
        assert!(!history.text.contains("/details/files"));
    }

    async fn a_withdrawn_paper_has_no_download(database: &TestDatabase) {
        let (panel, sittings) = Panel::on(database).await;
        let (wrong, booking) = panel.booked("CH-1", &sittings[0]).await;
        let (right, other) = panel.booked("CH-2", &sittings[0]).await;
        let mut papers = Vec::new();
        for (text, to) in [("An old plan", None), ("The other child", Some(&other))] {
            let paper = panel.paper(&booking, "care_plan").await;
            panel.upload(&paper, text.as_bytes()).await.expect(200);
            let body = json!({ "reason": "A mistake.", "rightBookingId": to });
            panel.post(CLERK, &format!("/papers/{paper}/withdrawal"), body).await.expect(200);
            panel.get(HEAD, &format!("/papers/{paper}/file")).await.problem(404, "not_found");
            panel.upload(&paper, b"Another").await.problem(409, "conflict");
            papers.push(paper);
        }
        let kept = (format!("withdrawn/{}/care_plan-v1.txt", papers[0]), b"An old plan".to_vec());
        assert_eq!(panel.exported(&wrong).await, [kept]);
        let view = panel.get(HEAD, &format!("/bookings/{other}")).ok().await;
        assert_eq!(panel.file(&id(&view["papers"][0])).await, b"The other child");
        assert_eq!(panel.exported(&right).await.len(), 1);
    }

    async fn a_file_follows_a_merge_and_its_undo(database: &TestDatabase) {
        let (panel, sittings) = Panel::on(database).await;
        let remaining = panel.by(HEAD).case("CH-1").id().await;
        let (duplicate, booking) = panel.booked("CH-2", &sittings[0]).await;
        let paper = panel.paper(&booking, "care_plan").await;
        panel.upload(&paper, b"A plan").await.expect(200);
        let files = panel.exported(&duplicate).await;
        assert_eq!(files.len(), 1);
        let body =
            json!({ "caseId": remaining, "duplicateId": duplicate, "reason": "Entered twice." });
        let merged = panel.post(HEAD, "/case-merges", body).await;
        assert!(merged.status < 300, "{}", merged.text);
        assert_eq!(panel.file(&paper).await, b"A plan");
        assert_eq!(panel.exported(&remaining).await, files);
        let undo = format!("/cases/{duplicate}/merge-undo");
        panel.post(HEAD, &undo, json!({ "reason": "They are twins." })).await.expect(200);
        assert_eq!(panel.exported(&remaining).await, []);
        assert_eq!(panel.exported(&duplicate).await, files);
    }

    async fn a_sync_keeps_the_file_and_its_privilege(database: &TestDatabase) {
        let (panel, sittings) = Panel::on(database).await;
        let (case, booking) = panel.booked("CH-1", &sittings[0]).await;
        let (path, link) = ("/external/case_system/papers/D1", "https://documents.example.org/1");
        let sent = |document: &str, link: Option<&str>| json!({ "bookingId": booking, "document": document, "link": link });
        let advice = "written_legal_advice";
        let paper = id(&panel.clerk().put(path, sent(advice, None)).ok().await["papers"][0]);
        panel.upload(&paper, b"Wait").await.expect(200);
        panel.clerk().put(path, sent(advice, Some(link))).await.expect(200);
        let view = panel.clerk().put(path, sent(advice, None)).ok().await;
        assert_eq!(view["papers"][0]["link"], link);
        assert_eq!(panel.file(&paper).await, b"Wait");

        panel.get(CLERK, &format!("/papers/{paper}/file")).await.problem(403, "forbidden");
        panel.upload(&paper, b"Go ahead").await.problem(403, "forbidden");
        assert_eq!(panel.file(&paper).await, b"Wait");
        let plain =
            panel.clerk().put(path, sent(advice, Some("http://documents.example.org/1"))).await;
        assert!(plain.expect(422).text.contains("must begin with `https://`"));
        panel.clerk().put(path, sent("care_plan", None)).await.problem(409, "conflict");
        assert!(panel.exported(&case).await[0].0.starts_with("restricted/"));
    }
);
