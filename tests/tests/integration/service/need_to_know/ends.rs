//! A seat, a post and a job each have a last day.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use permanence_api::auth::Role;
use serde_json::json;

use super::{Derby, admission, attendance, episode, extract, heard, tasks};
use crate::on_both_databases;
use crate::support::{id, pdf, text};

on_both_databases!(
    async fn a_seat_ends_after_six_weeks_and_keeps_the_papers_and_minutes(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let (case, sitting) =
            (day.child("Wren", json!({})).await, day.clerk.sitting("2026-03-25").id().await);
        let (booking, path) =
            (day.book(&case, &sitting, json!({})).await, format!("/cases/{case}"));
        day.report_on_carers(&case, "Robin Heath").await;
        let day = Derby::on(database, "2026-03-25").await;
        day.attend(&sitting, &[]).await;
        day.approve(&booking, "She is settled.").await;
        let minutes = day.minute(&sitting, &booking, "Heard in full.").await;
        day.user("chair", Role::PanelChair)
            .post(&format!("{minutes}/approval"), json!({}))
            .ok()
            .await;

        let day = Derby::on(database, "2026-05-06").await;
        day.user("member", Role::PanelMember).get(&path).ok().await;
        let listed = day.head.get(&format!("{path}/restriction")).ok().await;
        let seat = listed["openTo"]
            .as_array()
            .unwrap()
            .iter()
            .find(|it| it["person"] == "member")
            .unwrap();
        assert_eq!([&seat["basis"], &seat["toOn"]], ["seat", "2026-05-06"]);
        // Another chair can neither change the decision nor take a seat afterwards.
        let stranger = day.user("stranger", Role::PanelChair);
        let withdrawal =
            format!("/decisions/{}/withdrawal", id(&day.head.all("/decisions").await[0]));
        stranger.post(&withdrawal, json!({ "reason": "I disagree." })).await.expect(404);
        let late = attendance(&[
            json!({ "role": "team_manager", "capacity": "observer", "personRef": "stranger" }),
        ]);
        let refused = stranger.put(&format!("/sittings/{sitting}/attendance"), late).await;
        assert_eq!(refused.faults(), [(String::new(), "post_not_held".into())]);

        let day = Derby::on(database, "2026-05-07").await;
        let member = day.user("member", Role::PanelMember);
        member.get(&format!("{path}/care-events")).await.expect(404);
        assert!(member.all("/cases").await.is_empty() && member.all("/tasks").await.is_empty());
        assert!(member.get(&minutes).await.text.contains("Heard in full."));
        assert!(
            member.get(&format!("/bookings/{booking}")).await.text.contains("child_chronology")
        );
        member.get(&format!("/sittings/{sitting}/pack")).await.expect(200);
        day.sync("Wren", json!({ "familyName": "Adoptive", "careEvents": [admission(Some(("2026-05-07", "E11")))] })).await;
        member.get(&format!("/bookings/{booking}")).await.expect(404);
    }

    async fn a_panel_without_a_chair_opens_nothing_to_the_role(database: &TestDatabase) {
        let [case, _, booking, _] = heard(database).await;
        let day = Derby::on(database, "2026-03-26").await;
        let other = day.user("other", Role::PanelChair);
        other.get(&format!("/bookings/{booking}")).await.expect(404);
        assert!(other.all("/overdue-children?list=tracker").await.is_empty());
        assert!(!day.open_to(&case, "").await.contains(&"panel_chair".to_owned()));
        other.post("/sittings", json!({ "heldOn": "2026-06-24" })).await.expect(422);
    }

    async fn a_second_panel_without_a_chair_keeps_no_former_chair_in_office(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let clerk = day.app.client("dudley", Role::PanelAdministrator);
        let term = json!({ "panel": "early_permanence_panel", "role": "panel_chair", "name": "Rowan Ashdown",
            "personRef": "chair", "toOn": "2026-03-31" });
        clerk.post("/members", term).created().await;
        clerk.sitting("2026-03-26").set("panel", "fostering_panel").create().await;
        let system = day.app.user("dudley", "lcs", Role::IntegrationClient, &[]);
        system.post("/external/lcs/cases", extract("Wren", &json!({}))).ok().await;
        for (on, children) in [("2026-03-31", 1), ("2026-04-01", 0), ("2026-10-17", 0)] {
            let day = Derby::on(database, on).await;
            let chair = day.app.user("dudley", "chair", Role::PanelChair, &[]);
            assert_eq!(chair.all("/overdue-children?list=tracker").await.len(), children, "{on}");
        }
    }

    async fn an_ended_seat_keeps_only_the_files_that_it_had(database: &TestDatabase) {
        // The pack of a decided booking has no later papers for anyone, so this one is not decided.
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", json!({})).await;
        let sitting = day.clerk.sitting("2026-03-25").id().await;
        let booking = day.book(&case, &sitting, json!({})).await;
        day.report_on_carers(&case, "Robin Heath").await;
        Derby::on(database, "2026-03-25").await.attend(&sitting, &[]).await;
        let path = format!("/bookings/{booking}");
        let add = async |day: &Derby, words: &str| {
            let paper = json!({ "document": "child_chronology", "reference": words });
            let made = day.clerk.post(&format!("{path}/papers"), paper).success().await;
            let mut papers = made["papers"].as_array().unwrap().iter();
            let file =
                format!("/papers/{}/file", id(papers.find(|it| it["reference"] == words).unwrap()));
            let content = json!({ "content": BASE64_STANDARD.encode(pdf(words)) });
            day.clerk.put(&file, content).success().await;
            file
        };
        let own = add(&Derby::on(database, "2026-05-06").await, "In time").await;
        let day = Derby::on(database, "2026-05-07").await;
        let late = add(&day, "Too late").await;

        let member = day.user("member", Role::PanelMember);
        member.get(&own).await.expect(200);
        member.get(&late).await.expect(404);
        day.worker("sw-Wren").get(&late).await.expect(200);
        let shown = member.get(&path).await.text;
        assert!(shown.contains("In time") && !shown.contains("Too late"), "{shown}");
        let pack = format!("/sittings/{sitting}/pack");
        for (reader, files) in [(&member, 1), (&day.clerk, 2)] {
            let (_, zip) = reader.get(&pack).header("Accept", "application/zip").download().await;
            let zip = zip::ZipArchive::new(std::io::Cursor::new(zip)).unwrap();
            assert_eq!(
                zip.file_names().flatten().filter(|it| it.contains("chronology")).count(),
                files
            );
        }
    }

    async fn an_adoption_before_the_first_sync_ends_the_access_of_named_staff(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2027-03-01").await;
        let mut adopted = episode("2025-06-02", "S", "A5", Some(("2026-02-27", "E11")));
        adopted["details"]["legalStatus"] = json!("E1");
        let with = |events| json!({ "familyFinder": "finder", "supervisingSocialWorker": "ssw", "careEvents": events });
        let case = day.child("Wren", with(vec![adopted.clone()])).await;
        let path = format!("/cases/{case}");
        // The posts end even if the seal is lifted.
        let lifted = json!({ "restricted": false, "reason": "The name is unchanged." });
        day.head.put(&format!("{path}/restriction"), lifted).ok().await;
        for person in ["finder", "ssw"] {
            day.worker(person).get(&path).await.expect(404);
            assert!(day.open_to(&case, person).await.is_empty());
        }
        assert!(day.head.all(&format!("/tasks?caseId={case}")).await.is_empty());
        let people = json!([{ "role": "adoption_family_finder", "person": "support" }]);
        day.clerk.patch(&path, json!({ "people": people })).ok().await;
        day.worker("support").get(&path).ok().await;

        let back = vec![adopted, episode("2027-01-04", "S", "U6", None)];
        let returned = day.child("Ash", with(back)).await;
        day.worker("finder").get(&format!("/cases/{returned}")).ok().await;
    }

    async fn a_person_who_has_left_opens_nothing_until_that_is_corrected(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = format!("/cases/{}", day.child("Wren", json!({})).await);
        for (subject, role, status) in
            [("sw-Wren", Role::SocialWorker, 404), ("other-head", Role::HeadOfService, 403)]
        {
            let (user, person) =
                (day.user(subject, role), day.clerk.person(subject, "Sam Example").id().await);
            let person = format!("/people/{person}");
            day.clerk.patch(&person, json!({ "leftOn": "2026-03-01" })).ok().await;
            user.get(&case).await.expect(status);
            assert!(user.patch(&person, json!({ "leftOn": "2027-01-01" })).await.status >= 400);
            day.clerk.patch(&person, json!({ "leftOn": "2026-03-02" })).ok().await;
            user.get(&case).ok().await;
        }
    }

    async fn a_person_who_has_left_reads_nothing_about_the_whole_council(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        for (role, path) in [
            (Role::DataProtectionOfficer, "/audit-events"),
            (Role::Auditor, "/audit-events"),
            (Role::PerformanceAnalyst, "/reports/annual_panel_report"),
            (Role::CouncilOfficer, "/exceptions/summary"),
            (Role::HeadOfService, "/webhooks"),
        ] {
            let user = day.user(role.as_str(), role);
            user.get(path).ok().await;
            day.clerk
                .person(role.as_str(), "Sam Example")
                .set("leftOn", "2026-03-01")
                .create()
                .await;
            user.get(path).await.problem(403, "forbidden");
        }
    }

    async fn the_staff_of_the_carers_end_with_the_placement_and_pass_on_their_tasks(
        database: &TestDatabase,
    ) {
        let with = |events| json!({ "supervisingSocialWorker": "ssw", "careEvents": events });
        let day = Derby::on(database, "2026-03-02").await;
        day.clerk.person("ssw", "Sam Example").set("roles", ["social_worker"]).create().await;
        let case = day.child("Wren", with(vec![admission(None)])).await;
        let action = json!({ "caseId": case, "description": "Visit the carers.", "responsibleRole": "supervising_social_worker" });
        let code = text(&day.clerk.post("/actions", action).created().await["code"]);

        let day = Derby::on(database, "2026-04-01").await;
        let (first, ssw) = (admission(Some(("2026-03-20", "X1"))), day.worker("ssw"));
        // A stay in hospital is first taken for a move.
        for (placement, status, own) in [("U3", 404, [0, 1]), ("T1", 200, [1, 0])] {
            day.sync(
                "Wren",
                with(vec![first.clone(), episode("2026-03-20", "P", placement, None)]),
            )
            .await;
            ssw.get(&format!("/cases/{case}")).await.expect(status);
            assert_eq!([tasks(&ssw, &code).await.len(), tasks(&day.clerk, &code).await.len()], own);
        }
    }
);
