//! Calendar programs follow sittings and due dates by an address that can be revoked, and learn no child's name.

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Day};

/// The lines of a calendar, with folded lines joined.
async fn calendar(day: &Day, made: &Value) -> String {
    let path = made["path"].as_str().expect("a path");
    let answer = day.app.get(path).send().await.expect(200);
    assert_eq!(answer.header("content-type"), "text/calendar; charset=utf-8");
    assert!(
        answer.text.starts_with("BEGIN:VCALENDAR\r\n")
            && answer.text.ends_with("END:VCALENDAR\r\n")
    );
    answer.text.replace("\r\n ", "")
}

/// The entry with this text.
fn entry(calendar: &str, text: &str) -> String {
    let found = calendar.split("BEGIN:VEVENT").find(|entry| entry.contains(text));
    found.unwrap_or_else(|| panic!("no entry has {text}: {calendar}")).to_owned()
}

fn line(entry: &str, name: &str) -> String {
    let is_named = |line: &&str| line.split([':', ';']).next() == Some(name);
    entry.lines().find(is_named).unwrap_or_else(|| panic!("no {name}: {entry}")).to_owned()
}

/// Adds withdrawn copies of the only booking, with earlier ids. So many requests would be slow.
async fn add_older_bookings(database: &TestDatabase, count: u32) {
    let kind = if database.is_postgres() { "uuid " } else { "x" };
    let ids: Vec<String> =
        (0..count).map(|n| format!("({kind}'01900000000070008000{n:012x}')")).collect();
    let same = "council, case_id, sitting_id, request_type, maintained_by_chair, booked_by, booked_on, \
        facts, details, version, created_at, updated_at";
    let sql = format!(
        "WITH older(id) AS (VALUES {}) INSERT INTO bookings (id, status, {same}) \
        SELECT older.id, 'withdrawn', {same} FROM older, bookings",
        ids.join(",")
    );
    database.run(&sql).await;
}

on_both_databases!(
    async fn a_panel_calendar_has_its_sittings_and_deadlines(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let body = json!({ "heldOn": "2026-03-25", "location": "Room 2\rURL:none" });
        let made = day.post(Role::PanelAdministrator, "/sittings", &body).created().await;
        let sitting = &made["made"][0];
        let id = sitting["id"].as_str().expect("an id");
        let feed = json!({ "panel": sitting["panel"], "description": "On the wall." });
        let feed = day.post(Role::PanelMember, "/calendar-feeds", &feed).created().await;
        let before = calendar(&day, &feed).await;
        let held = entry(&before, &format!("UID:{id}@permanence"));
        assert!(line(&held, "DTSTART").contains("20260325"), "{held}");
        assert_eq!(line(&held, "LOCATION"), "LOCATION:Room 2 URL:none");
        assert_eq!(line(&held, "STATUS"), "STATUS:CONFIRMED");
        assert!(before.matches("BEGIN:VEVENT").count() > 1, "the deadlines are missing: {before}");

        let path = format!("/sittings/{id}");
        let body = json!({ "status": "cancelled", "reason": "The chair is ill." });
        day.patch(Role::PanelAdministrator, &path, body).if_match("*").await.expect(200);
        let after = calendar(&day, &feed).await;
        let cancelled = entry(&after, &format!("UID:{id}@permanence"));
        assert_eq!(line(&cancelled, "STATUS"), "STATUS:CANCELLED");
        assert_ne!(line(&cancelled, "SEQUENCE"), line(&held, "SEQUENCE"));

        let revoke = day.path(&format!(
            "/calendar-feeds/{}/revocation",
            feed["feed"]["id"].as_str().expect("an id")
        ));
        let ask = async || {
            let request = day.by(Role::PanelMember).request(Method::POST, &revoke);
            request.if_match(feed["feed"]["etag"].as_str().expect("a version")).await
        };
        assert!(ask().await.expect(200).json()["revokedAt"].is_string());
        day.app.get(feed["path"].as_str().expect("a path")).send().await.problem(404, "not_found");
        let list = day.get(Role::PanelAdministrator, "/calendar-feeds").await.expect(200);
        assert!(
            !list.text.contains("calendar.ics"),
            "the address is returned only once: {}",
            list.text
        );
    }

    async fn a_calendar_names_a_task_only_while_the_case_is_its_persons_own(
        database: &TestDatabase,
    ) {
        let (before, head) =
            (Day::at(database, "bradford", "2026-03-02T09:30:00Z").await, Role::HeadOfService);
        let person =
            json!({ "reference": "test-social_worker", "name": "Rowan Ashdown", "kind": "staff" });
        before.post(head, "/people", &person).await.expect(201);
        let sitting =
            json!({ "heldOn": "2026-03-24", "startTime": "13:00", "reason": "An extra one." });
        let sitting =
            before.post(head, "/sittings", &sitting).created().await["made"][0]["id"].clone();
        let case = json!({ "reference": "CH-77", "dateOfBirth": "2017-05-04", "socialWorker": "test-social_worker" });
        let case = before.post(head, "/cases", &case).created().await;
        let case = case["id"].as_str().expect("an id");
        let booking = json!({ "caseId": case, "sittingId": sitting, "requestType": "permanent_fostering_match", "requestedBy": "social_worker" });
        let booking = before.post(head, "/bookings", &booking).created().await;
        drop(before);

        let day = Day::at(database, "bradford", "2026-03-24T15:00:00Z").await;
        let patch = async |path: String, body: Value| {
            day.patch(head, &path, &body).if_match("*").await.expect(200);
        };
        let present = ["head_of_service", "through_care_service_manager", "iro_manager"]
            .map(|role| json!({ "role": role, "capacity": "member" }));
        let path = format!("/sittings/{}/attendance", sitting.as_str().expect("an id"));
        let body = json!({ "chair": "head_of_service", "present": present });
        day.put(head, &path, body).if_match("*").await.expect(200);
        let decision = json!({ "outcome": "approved", "rationale": "It meets the child's needs.", "consensus": "reached",
            "actions": [{ "action": "tell_the_child", "dueOn": "2026-04-01" }] });
        let item = format!("/bookings/{}", booking["booking"]["id"].as_str().expect("an id"));
        day.change(Role::PanelChair, &item, &format!("{item}/decision"), &decision)
            .await
            .expect(201);
        let tasks = day.get(head, "/tasks?limit=200").ok().await;
        let task = tasks["items"]
            .as_array()
            .expect("tasks")
            .iter()
            .find(|task| task["followUp"]["code"] == "tell_the_child");
        let task = task.and_then(|task| task["followUp"]["id"].as_str()).expect("the action");
        patch(format!("/follow-ups/{task}"), json!({ "assigneeRef": "test-social_worker" })).await;
        let feed = day.post(Role::SocialWorker, "/calendar-feeds", json!({})).created().await;
        let named = entry(&calendar(&day, &feed).await, task);

        patch(format!("/cases/{case}"), json!({ "socialWorker": "another" })).await;
        let after = calendar(&day, &feed).await;
        assert!(!after.contains(task) && !after.contains(&line(&named, "SUMMARY")), "{after}");
        assert_eq!(line(&entry(&after, "Due: see your tasks"), "DTSTART"), line(&named, "DTSTART"));
        let log =
            day.get(Role::Auditor, &format!("/audit-events?limit=200&caseId={case}")).ok().await;
        let reads = log["items"]
            .as_array()
            .expect("events")
            .iter()
            .filter(|one| one["operation"] == "getCalendar");
        assert_eq!(reads.count(), 1, "{log}");
    }

    async fn a_personal_calendar_has_the_latest_booking_and_no_name(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let person =
            json!({ "reference": "test-social_worker", "name": "Rowan Ashdown", "kind": "staff" });
        day.post(Role::PanelAdministrator, "/people", &person).await.expect(201);
        let case = json!({ "reference": "CH-77", "givenName": "Wren", "familyName": "Finch", "dateOfBirth": "2017-05-04",
            "socialWorker": "test-social_worker", "team": "north" });
        let case = day.post(Role::HeadOfService, "/cases", &case).created().await;
        let made = day
            .post(Role::PanelAdministrator, "/sittings", json!({ "heldOn": "2026-03-25" }))
            .created()
            .await;
        let booking = json!({ "caseId": case["id"], "sittingId": made["made"][0]["id"],
            "requestType": "permanent_fostering_match", "requestedBy": "social_worker" });
        let booking = day.post(Role::PanelAdministrator, "/bookings", &booking).created().await;
        let feed = day.post(Role::SocialWorker, "/calendar-feeds", json!({})).created().await;
        add_older_bookings(database, 1_000).await;
        let mine = calendar(&day, &feed).await;
        let slot = entry(&mine, booking["booking"]["id"].as_str().expect("an id"));
        assert!(line(&slot, "DTSTART").contains("20260325"), "{slot}");
        for text in ["CH-77", "Wren", "Finch", "2017", case["id"].as_str().expect("an id")] {
            assert!(!mine.contains(text), "{text} is in the calendar: {mine}");
        }
        let people = day.get(Role::PanelAdministrator, "/people").ok().await;
        let other = json!({ "personId": people["items"][0]["id"] });
        let refused = day.post(Role::PanelMember, "/calendar-feeds", &other).await;
        assert_eq!(
            refused.faults(),
            [("/personId".to_owned(), "not_yourself".to_owned())],
            "{}",
            refused.text
        );
    }
);
