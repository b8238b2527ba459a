//! What a client sees does not depend on when the scheduled jobs ran: late papers, notices and overdue work are the same
//! before and after them.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{MATCH_PAPERS, attend, book, booking, case, submit};
use crate::databases::TestDatabase;
use crate::journeys::panel::{refused, run_jobs};
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

/// For each council a panel, the day of a sitting, and a type of request that it hears.
const SITTINGS: [(&str, &str, &str, &str); 5] = [
    ("derby", "permanence_panel", "2026-03-25", "permanent_fostering_match"),
    ("bradford", "permanence_panel", "2026-03-24", "permanent_fostering_match"),
    ("dudley", "early_permanence_panel", "2026-03-23", "early_permanence_consideration"),
    ("east-riding", "permanence_panel", "2026-03-25", "special_guardianship_application"),
    ("somerset", "permanence_panel", "2026-03-26", "placement_move"),
];

/// Everything that the API says about a booking and its sitting.
async fn answers(day: &Day, item: &str, sitting: &str) -> Vec<(String, Value)> {
    let mut all = Vec::new();
    for path in [
        "/bookings?status=listed".to_owned(),
        "/bookings?status=removed_from_list".to_owned(),
        format!("/bookings?sittingId={sitting}"),
        format!("/sittings/{sitting}/agenda"),
        format!("/sittings/{sitting}"),
        format!("/bookings/{item}"),
        "/tasks?kind=notice&status=open&status=completed&status=cancelled".to_owned(),
        "/tasks?kind=notice&overdue=true".to_owned(),
        "/tasks?kind=action&overdue=true".to_owned(),
    ] {
        let answer = day.get(Role::PanelAdministrator, &path).await.expect(200);
        all.push((path, answer.json()));
    }
    all
}

/// A match booked into Derby's sitting on 25 March, without any papers.
async fn booked(database: &TestDatabase) -> (String, String) {
    let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
    let sittings = day.make_sittings("2026-03-01", "2026-04-30").await;
    let case = case(&day, "CH-1").await;
    let mut body = booking(&case, &sittings[0].1, "permanent_fostering_match");
    body["slotStartTime"] = "10:00".into();
    body["slotEndTime"] = "10:30".into();
    (sittings[0].1.clone(), id(&book(&day, &body).await))
}

on_both_databases!(
    async fn every_councils_answers_are_the_same_before_and_after_the_jobs(
        database: &TestDatabase,
    ) {
        for (council, panel, held_on, request_type) in SITTINGS {
            let day = Day::at(database, council, "2026-03-02T09:30:00Z").await;
            let body = json!({ "panel": panel, "heldOn": held_on, "startTime": "14:00", "reason": "An extra one." });
            let made = day.post(Role::PanelAdministrator, "/sittings", &body).created().await;
            let sitting = id(&made["made"][0]);
            let child = case(&day, "CH-1").await;
            let item = id(&book(&day, &booking(&child, &sitting, request_type)).await);
            drop(day);
            // The papers were due, and so were all notices.
            let now = "2026-03-20T08:00:00Z";
            let day = Day::at(database, council, now).await;
            let before = answers(&day, &item, &sitting).await;
            run_jobs(database, council, now, "2026-03-20").await;
            let after = answers(&day, &item, &sitting).await;
            for ((path, before), (_, after)) in before.iter().zip(&after) {
                assert_eq!(before, after, "{council} {path}");
            }
        }
    }

    async fn a_notice_appears_as_soon_as_a_change_makes_it_due(database: &TestDatabase) {
        let (sitting, item) = booked(database).await;
        let day = Day::at(database, "derby", "2026-03-02T10:00:00Z").await;
        let notices =
            async || day.by(Role::PanelAdministrator).tasks("kind=notice&status=open").await.len();
        // Asked twice, because the answer is kept until something changes.
        assert_eq!((notices().await, notices().await), (0, 0));
        let path = format!("/sittings/{sitting}");
        let etag = day.by(Role::PanelAdministrator).version(&path).await;
        let body = json!({ "heldOn": "2026-03-11", "reason": "The room is taken." });
        day.patch(Role::PanelAdministrator, &path, body).if_match(&etag).await.expect(200);
        assert_eq!(notices().await, 1, "the reminder is due two weeks before the panel");
        let item = format!("/bookings/{item}");
        let reason = json!({ "reason": "The plan has changed." });
        day.change(Role::PanelAdministrator, &item, &format!("{item}/withdrawal"), &reason)
            .await
            .expect(200);
        assert_eq!(notices().await, 0);
    }

    async fn an_item_with_late_papers_is_off_the_list_without_any_job(database: &TestDatabase) {
        let (sitting, item) = booked(database).await;
        let path = format!("/bookings/{item}");
        let due = Day::at(database, "derby", "2026-03-18T20:00:00Z").await;
        let page = due.get(Role::PanelAdministrator, "/bookings?status=listed").ok().await;
        assert_eq!(
            page["items"].as_array().map(Vec::len),
            Some(1),
            "the last day is in time: {page}"
        );
        drop(due);

        let past = Day::at(database, "derby", "2026-03-19T07:00:00Z").await;
        let agenda =
            past.get(Role::PanelAdministrator, &format!("/sittings/{sitting}/agenda")).await;
        assert_eq!(agenda.expect(200).json()["entries"], json!([]));
        let view = past.get(Role::PanelAdministrator, &path).ok().await;
        assert_eq!(view["booking"]["status"], "removed_from_list", "{view}");
        assert_eq!(view["booking"]["statusReason"], "papers_missing");
        // Its slot is free for another case, whose papers are there.
        let other = case(&past, "CH-2").await;
        let mut body = booking(&other, &sitting, "permanent_fostering_match");
        body["slotStartTime"] = "10:00".into();
        body["slotEndTime"] = "10:30".into();
        past.post(Role::PanelAdministrator, "/bookings", &body).await.expect(201);
        drop(past);

        let panel = Day::at(database, "derby", "2026-03-25T16:00:00Z").await;
        let decision =
            json!({ "outcome": "approved", "rationale": "The carers meet the child's needs." });
        let decide = format!("{path}/decision");
        let refused = panel.change(Role::PanelChair, &path, &decide, &decision).await;
        let problem = refused.problem(409, "conflict");
        assert!(
            problem["detail"].as_str().is_some_and(|text| text.contains("papers were missing")),
            "{problem}"
        );
    }

    async fn a_paper_that_was_received_in_time_counts_although_it_is_recorded_later(
        database: &TestDatabase,
    ) {
        let (_, item) = booked(database).await;
        let path = format!("/bookings/{item}");
        let late = Day::at(database, "derby", "2026-03-20T09:00:00Z").await;
        let view = late.get(Role::PanelAdministrator, &path).ok().await;
        assert_eq!(view["booking"]["status"], "removed_from_list");
        let mut last = Value::Null;
        for document in MATCH_PAPERS {
            let paper = json!({ "document": document, "receivedAt": "2026-03-18T16:00:00Z" });
            let made = late.post(Role::PanelAdministrator, &format!("{path}/papers"), &paper).await;
            last = made.expect(201).json();
        }
        assert_eq!(last["booking"]["status"], "listed", "{last}");
        let removal = last["notices"]
            .as_array()
            .expect("notices")
            .iter()
            .find(|one| one["code"] == "removed_from_list");
        assert_eq!(removal.expect("a notice")["status"], "cancelled", "{last}");
    }

    async fn the_chairs_exception_holds_for_the_sitting(database: &TestDatabase) {
        let (sitting, item) = booked(database).await;
        let path = format!("/bookings/{item}");
        let day = Day::at(database, "derby", "2026-03-19T09:00:00Z").await;
        let ask = json!({
            "requestedBy": "team_manager", "decidedBy": "head_of_service_specialist_services",
            "reason": "The chronology is promised for Friday."
        });
        let over = format!("{path}/removal-override");
        let view = day.change(Role::PanelChair, &path, &over, &ask).await.expect(200).json();
        assert_eq!(
            (&view["booking"]["status"], &view["booking"]["maintainedByChair"]),
            (&json!("listed"), &json!(true))
        );
        // Another slot of the same sitting changes nothing.
        let to = json!({ "sittingId": sitting, "slotStartTime": "11:00", "slotEndTime": "11:30", "reason": "Later." });
        let moved =
            day.change(Role::PanelAdministrator, &path, &format!("{path}/relocation"), &to).await;
        assert_eq!(moved.expect(200).json()["booking"]["status"], "listed");
        drop(day);
        run_jobs(database, "derby", "2026-03-24T07:00:00Z", "2026-03-24").await;
        let eve = Day::at(database, "derby", "2026-03-24T09:00:00Z").await;
        let view = eve.get(Role::PanelAdministrator, &path).ok().await;
        assert_eq!(view["booking"]["status"], "listed", "{view}");
    }

    async fn another_slot_of_the_sitting_does_not_bring_an_item_back(database: &TestDatabase) {
        let (sitting, item) = booked(database).await;
        let path = format!("/bookings/{item}");
        let day = Day::at(database, "derby", "2026-03-19T09:00:00Z").await;
        let to = json!({ "sittingId": sitting, "slotStartTime": "11:00", "slotEndTime": "11:30", "reason": "Later." });
        let moved =
            day.change(Role::PanelAdministrator, &path, &format!("{path}/relocation"), &to).await;
        assert_eq!(moved.expect(200).json()["booking"]["status"], "removed_from_list");
    }

    async fn each_member_of_a_refused_exception_is_named(database: &TestDatabase) {
        let (_, item) = booked(database).await;
        let path = format!("/bookings/{item}");
        let day = Day::at(database, "derby", "2026-03-19T09:00:00Z").await;
        let over = format!("{path}/removal-override");
        for (requested_by, decided_by, pointer, code) in [
            (
                "social_worker",
                "head_of_service_specialist_services",
                "/requestedBy",
                "role_not_authorised",
            ),
            ("team_manager", "team_manager", "/decidedBy", "decision_maker_not_authorised"),
        ] {
            let ask = json!({ "requestedBy": requested_by, "decidedBy": decided_by, "reason": "It is promised." });
            let wrong = day.change(Role::PanelChair, &path, &over, &ask).await;
            refused(&wrong, code, "DER-REMOVAL-02");
            assert_eq!(wrong.faults(), [(pointer.to_owned(), code.to_owned())], "{}", wrong.text);
        }
    }

    async fn a_case_can_be_added_on_the_day_after_the_attendance_was_recorded(
        database: &TestDatabase,
    ) {
        for (council, panel, held_on, request_type) in SITTINGS {
            let day = Day::at(database, council, &format!("{held_on}T15:00:00Z")).await;
            let body = json!({ "panel": panel, "heldOn": held_on, "startTime": "14:00", "reason": "An extra one." });
            let made = day.post(Role::PanelAdministrator, "/sittings", &body).created().await;
            let sitting = id(&made["made"][0]);
            let there =
                json!({ "present": [{ "role": "social_worker", "capacity": "presenter" }] });
            assert_eq!(attend(&day, &sitting, &there).await["sitting"]["status"], "held");
            let child = case(&day, "CH-1").await;
            let item = book(&day, &booking(&child, &sitting, request_type)).await;
            // Derby takes a case without papers off the list at once; its chair can keep it on.
            let status = if council == "derby" { "removed_from_list" } else { "listed" };
            assert_eq!(item["status"], status, "{council}: {item}");
            if council == "bradford" {
                let path = format!("/bookings/{}", id(&item));
                let decision = json!({ "outcome": "approved", "rationale": "It fits." });
                let wrong = day
                    .change(Role::PanelChair, &path, &format!("{path}/decision"), &decision)
                    .await;
                refused(&wrong, "fewer_than_three_members", "BRA-QUORUM-01");
            }
            drop(day);
            let next = held_on.replace("2026-03-2", "2026-04-0");
            let day = Day::at(database, council, &format!("{next}T09:00:00Z")).await;
            let late = booking(&case(&day, "CH-2").await, &sitting, request_type);
            day.post(Role::PanelAdministrator, "/bookings", &late).await.problem(409, "conflict");
        }
    }

    async fn papers_in_time_keep_an_item_on_the_list(database: &TestDatabase) {
        let (_, item) = booked(database).await;
        let day = Day::at(database, "derby", "2026-03-18T09:00:00Z").await;
        submit(&day, &item, &MATCH_PAPERS).await;
        drop(day);
        let panel = Day::at(database, "derby", "2026-03-25T09:00:00Z").await;
        let view = panel.get(Role::PanelAdministrator, &format!("/bookings/{item}")).ok().await;
        assert_eq!(view["booking"]["status"], "listed", "{view}");
    }
);

on_both_databases!(
    async fn a_server_with_nothing_to_do_sees_the_late_task_that_another_stores(
        database: &TestDatabase,
    ) {
        let earlier = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let child = case(&earlier, "CH-1").await;
        let later = Day::at(database, "derby", "2026-03-05T09:30:00Z").await;
        let clerk = later.by(Role::PanelAdministrator);
        let chased = async || {
            let notices = clerk.tasks("kind=notice&status=open").await;
            let is_chase =
                |it: &&Value| it["code"] == "overdue" && it["details"]["code"] == "other_action";
            notices.iter().filter(is_chase).count()
        };
        // The first lists create the council's tasks, and the last one skips that work.
        for _ in 0..4 {
            assert_eq!(chased().await, 0);
        }
        let action =
            json!({ "caseId": child, "description": "Visit the carers.", "dueOn": "2026-03-03" });
        earlier.by(Role::PanelAdministrator).post("/actions", action).created().await;
        assert_eq!((chased().await, chased().await), (1, 1));
    }

    async fn a_server_with_nothing_to_do_sees_the_chair_whom_another_appoints(
        database: &TestDatabase,
    ) {
        booked(database).await;
        let one = Day::at(database, "derby", "2026-03-02T10:00:00Z").await;
        let other = Day::at(database, "derby", "2026-03-02T10:00:00Z").await;
        let clerk = one.by(Role::PanelAdministrator);
        let lacks_chair = async || {
            let actions = clerk.tasks("kind=action&status=open").await;
            actions.iter().any(|it| it["code"] == "appoint_chair")
        };
        for _ in 0..4 {
            assert!(lacks_chair().await);
        }
        other.by(Role::PanelAdministrator).appoint_chair("test-panel_chair").await;
        assert!(!lacks_chair().await);
    }
);
