//! If two callers request the same thing at the same time, one of them gets it. Automatic steps are done exactly once.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{booking, case};
use crate::journeys::panel::run_jobs;
use crate::on_both_databases;
use crate::support::{Callers, Day, wait_closely};

/// The number before `what` in the output of the jobs.
fn number(said: &str, what: &str) -> u32 {
    let (before, _) = said.split_once(what).unwrap_or_else(|| panic!("no {what:?} in {said:?}"));
    let digits = before.trim_end().rsplit(' ').next().expect("a number");
    digits.parse().expect("a number")
}

on_both_databases!(
    async fn concurrent_bookings_of_one_slot_create_one_booking(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sittings = day.make_sittings("2026-03-01", "2026-03-31").await;
        let mut bodies = Vec::new();
        for reference in ["CH-1", "CH-2", "CH-3", "CH-4"] {
            let case = case(&day, reference).await;
            let mut body = booking(&case, &sittings[0].1, "permanent_fostering_match");
            body["slotStartTime"] = "10:00".into();
            body["slotEndTime"] = "10:30".into();
            bodies.push(body);
        }
        let asked =
            bodies.iter().map(|body| day.post(Role::PanelAdministrator, "/bookings", body).send());
        let answers = futures_util::future::join_all(asked).await;
        let mut statuses: Vec<u16> = answers.iter().map(|answer| answer.status).collect();
        statuses.sort_unstable();
        assert_eq!(statuses, [201, 409, 409, 409]);
        for refused in answers.iter().filter(|answer| answer.status == 409) {
            refused.problem(409, "conflict");
        }
        let listed = day.get(Role::PanelAdministrator, "/bookings").ok().await;
        assert_eq!(listed["items"].as_array().map(Vec::len), Some(1));
    }

    async fn equal_requests_that_race_make_one_booking(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sittings = day.make_sittings("2026-03-01", "2026-03-31").await;
        let body = booking(&case(&day, "CH-1").await, &sittings[0].1, "permanent_fostering_match");
        let book = |body| day.post(Role::PanelAdministrator, "/bookings", body).key("once").send();
        let answers = futures_util::future::join_all([&body; 6].map(book)).await;
        for answer in &answers {
            assert_eq!((answer.status, &answer.text), (201, &answers[0].text));
        }
        let other = booking(&case(&day, "CH-2").await, &sittings[0].1, "permanent_fostering_match");
        book(&other).await.problem(422, "key_reused");
        let listed = day.get(Role::PanelAdministrator, "/bookings").ok().await;
        assert_eq!(listed["items"].as_array().map(Vec::len), Some(1));
    }

    async fn equal_requests_that_only_the_key_refuses_leave_one_record_and_one_event(
        database: &TestDatabase,
    ) {
        let mut made = Vec::new();
        // On the third day the key has expired, and no job has deleted it.
        for now in ["2026-03-02T09:30:00Z", "2026-03-04T09:30:00Z"] {
            let day = Day::at(database, "derby", now).await;
            let body = json!({ "kind": "carer", "name": "Hazel Moss" });
            let send =
                |body| day.post(Role::PanelAdministrator, "/people", body).key("once").send();
            let answers = futures_util::future::join_all([&body; 6].map(send)).await;
            for answer in &answers {
                assert_eq!((answer.status, &answer.text), (201, &answers[0].text));
            }
            made.push(answers[0].json()["id"].clone());
            let events = day.get(Role::Auditor, "/audit-events?operation=createPerson").ok().await;
            let events = events["items"].as_array().expect("events");
            assert_eq!(events.len(), made.len());
            assert!(events.iter().all(|it| made.contains(&it["subjectId"])), "{events:?}");
            let people = day.get(Role::PanelAdministrator, "/people").ok().await;
            assert_eq!(people["items"].as_array().map(Vec::len), Some(made.len()));
        }
    }

    async fn concurrent_job_runs_do_each_task_once(database: &TestDatabase) {
        let first = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sittings = first.make_sittings("2026-03-01", "2026-03-31").await;
        for reference in ["CH-1", "CH-2", "CH-3", "CH-4", "CH-5"] {
            let case = case(&first, reference).await;
            let body = booking(&case, &sittings[0].1, "permanent_fostering_match");
            first.post(Role::PanelAdministrator, "/bookings", &body).await.expect(201);
        }
        drop(first);
        // Reminders are due from 11 March. On 19 March items with missing papers are removed from the list.
        for (as_of, what) in [("2026-03-11", " notices"), ("2026-03-19", " removed from the list")]
        {
            let now = format!("{as_of}T07:00:00Z");
            let (one, other) = tokio::join!(
                run_jobs(database, "derby", &now, as_of),
                run_jobs(database, "derby", &now, as_of)
            );
            let mut done = number(&one, what) + number(&other, what);
            // A run skips an item that the other run is processing; the next run finds it done.
            if number(&one, " left for") + number(&other, " left for") > 0 {
                done += number(&run_jobs(database, "derby", &now, as_of).await, what);
            }
            assert_eq!(done, 5, "{one}\n{other}");
            let third = run_jobs(database, "derby", &now, as_of).await;
            assert_eq!(number(&third, what), 0, "{third}");
        }
        let later = Day::at(database, "derby", "2026-03-19T09:00:00Z").await;
        let events = later.get(Role::Auditor, "/audit-events?operation=runJobs&limit=200").await;
        let removed = |event: &&Value| event["subjectKind"] == "booking";
        let page = events.expect(200).json();
        let items = page["items"].as_array().expect("events");
        assert_eq!(items.iter().filter(removed).count(), 5, "{page}");
    }
);

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_booking_sees_a_change_of_its_sitting_that_it_has_waited_for() {
    const WAITING: &str = "SELECT state AS line FROM pg_stat_activity \
        WHERE datname = current_database() AND wait_event_type = 'Lock'";
    for (change, status, stored) in [
        ("location = 'Room 2'", 201, 2),
        ("capacity = 2", 201, 2),
        ("capacity = 1", 409, 1),
        ("status = 'cancelled'", 409, 1),
        ("held_on = held_on + 1", 409, 1),
    ] {
        let database = crate::databases::TestDatabase::postgres();
        let day = Day::at(&database, "derby", "2026-03-02T09:30:00Z").await;
        let sitting = &day.make_sittings("2026-03-01", "2026-03-31").await[0].1;
        let first = booking(&case(&day, "CH-1").await, sitting, "permanent_fostering_match");
        let second = booking(&case(&day, "CH-2").await, sitting, "permanent_fostering_match");
        day.post(Role::PanelAdministrator, "/bookings", &first).await.expect(201);
        let other =
            database.hold(&format!("UPDATE sittings SET {change}, version = version + 1")).await;
        let commit = async {
            let waiting = async || database.lines(WAITING).await.pop().ok_or("no one waits".into());
            wait_closely(60, waiting).await;
            other.batch_execute("COMMIT").await.unwrap();
        };
        let book = day.post(Role::PanelAdministrator, "/bookings", &second).send();
        let (answer, ()) = tokio::join!(book, commit);
        assert_eq!(answer.status, status, "{change}: {}", answer.text);
        assert_eq!(
            database.lines("SELECT status AS line FROM bookings").await.len(),
            stored,
            "{change}"
        );
    }
}
