//! A notice is open until it is recorded who sent it, when and to whom.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{MATCH_PAPERS, book, booking, case, submit};
use crate::databases::TestDatabase;
use crate::journeys::panel::run_jobs;
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, id};

/// A match booked into Derby's sitting on 25 March.
async fn booked(database: &TestDatabase) -> String {
    let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
    let sittings = day.make_sittings("2026-03-01", "2026-04-30").await;
    let case = case(&day, "CH-1").await;
    id(&book(&day, &booking(&case, &sittings[0].1, "permanent_fostering_match")).await)
}

async fn notices(day: &Day, filters: &str) -> Vec<Value> {
    day.by(Role::PanelAdministrator).tasks(&format!("kind=notice&{filters}")).await
}

async fn send(day: &Day, notice: &Value, role: Role, body: &Value) -> Answered {
    day.by(role).complete(notice, body).await
}

on_both_databases!(
    async fn a_reminder_is_open_until_it_is_sent_and_late_is_late(database: &TestDatabase) {
        let item = booked(database).await;
        let before = Day::at(database, "derby", "2026-03-10T09:00:00Z").await;
        assert_eq!(notices(&before, "").await, Vec::<Value>::new());
        drop(before);

        let day = Day::at(database, "derby", "2026-03-12T09:00:00Z").await;
        let open = notices(&day, "status=open&role=social_worker").await;
        assert_eq!(open.len(), 1, "{open:?}");
        let reminder = &open[0];
        assert_eq!(
            (&reminder["code"], &reminder["status"]),
            (&json!("reminder"), &json!("overdue"))
        );
        assert_eq!(
            (&reminder["dueOn"], &reminder["completedOn"]),
            (&json!("2026-03-11"), &Value::Null)
        );
        assert_eq!(
            (&reminder["bookingId"], &reminder["responsibleRole"]),
            (&json!(item), &json!("social_worker"))
        );
        assert_eq!(notices(&day, "overdue=true").await.len(), 1);

        let ahead =
            send(&day, reminder, Role::PanelAdministrator, &json!({ "completedOn": "2026-03-13" }))
                .await;
        assert_eq!(ahead.faults(), [("/completedOn".to_owned(), "in_the_future".to_owned())]);
        let unknown =
            send(&day, reminder, Role::PanelAdministrator, &json!({ "sentTo": ["caretaker"] }))
                .await;
        assert_eq!(unknown.faults(), [("/sentTo/0".to_owned(), "unknown_code".to_owned())]);
        send(&day, reminder, Role::PanelMember, &json!({})).await.problem(404, "not_found");
        send(&day, reminder, Role::LegalAdviser, &json!({})).await.problem(403, "forbidden");
        // A system that delivers notices reports its success.
        let sent = send(&day, reminder, Role::IntegrationClient, &json!({ "note": "Delivered." }))
            .await
            .expect(200)
            .json();
        assert_eq!(
            (&sent["status"], &sent["completedOn"]),
            (&json!("completed_late"), &json!("2026-03-12"))
        );
        assert!(
            sent["completedBy"].as_str().is_some_and(|by| by.contains("integration_client")),
            "{sent}"
        );
        assert_eq!(sent["details"]["sentTo"], json!(["social_worker"]));
        send(&day, &sent, Role::PanelAdministrator, &json!({})).await.problem(409, "conflict");
        send(&day, reminder, Role::PanelAdministrator, &json!({}))
            .await
            .problem(412, "version_conflict");
        assert_eq!(notices(&day, "status=open").await, Vec::<Value>::new());
        let view = day.get(Role::PanelAdministrator, &format!("/bookings/{item}")).ok().await;
        assert_eq!(view["notices"][0]["status"], "completed_late", "{view}");
    }

    async fn notices_of_the_first_format_are_upgraded_with_an_audit_event(database: &TestDatabase) {
        let path = format!("/bookings/{}", booked(database).await);
        let day = Day::at(database, "derby", "2026-03-19T09:00:00Z").await;
        let ask = json!({
            "requestedBy": "team_manager", "decidedBy": "head_of_service_specialist_services", "reason": "It is promised."
        });
        day.change(Role::PanelChair, &path, &format!("{path}/removal-override"), &ask)
            .await
            .expect(200);
        drop(day);
        // As that format stored them, and then the statement of its migration.
        database
            .run("UPDATE follow_ups SET status = 'completed', version = 1, responsible_role = NULL")
            .await;
        let kind = if database.is_postgres() { "postgres" } else { "sqlite" };
        let file = format!(
            "{}/../migrations/{kind}/2026-12-22-000009_notices_and_withdrawals/up.sql",
            env!("CARGO_MANIFEST_DIR")
        );
        let migration = std::fs::read_to_string(file).expect("it is committed");
        database
            .run(&migration[migration.find("UPDATE follow_ups").expect("the statement")..])
            .await;
        let stored =
            database.lines("SELECT code AS line FROM follow_ups WHERE kind = 'notice'").await;
        for is_first in [true, false] {
            let mut said = Vec::new();
            permanence_api::cli::migrate::run(database.url(), &mut said).expect("it migrates");
            assert_eq!(String::from_utf8_lossy(&said).contains("audit log"), is_first);
        }

        let day = Day::at(database, "derby", "2026-04-02T09:00:00Z").await;
        let mut all = notices(&day, "").await;
        // The item was not reached, and the task about that is overdue by now.
        all.retain(|notice| notice["details"]["code"] != "move_item_not_reached");
        assert_eq!(all.len(), stored.len(), "none is added after the sitting: {all:?}");
        let events = day.get(Role::Auditor, "/audit-events?operation=migrateDatabase").ok().await;
        assert!(stored.iter().any(|code| code == "removed_from_list"), "{stored:?}");
        for notice in all {
            assert_eq!(
                notice["status"] == "cancelled",
                notice["code"] == "removed_from_list",
                "{notice}"
            );
            let last = events["items"]
                .as_array()
                .expect("events")
                .iter()
                .rfind(|event| event["subjectId"] == notice["id"]);
            assert_eq!(
                notice["etag"],
                format!("\"v{}\"", last.expect("an event")["subjectVersion"])
            );
        }
    }

    async fn notices_of_a_case_that_leaves_its_sitting_are_cancelled(database: &TestDatabase) {
        let item = booked(database).await;
        let path = format!("/bookings/{item}");
        let day = Day::at(database, "derby", "2026-03-12T09:00:00Z").await;
        let reason = json!({ "reason": "The plan changed." });
        let put_off = format!("{path}/deferral");
        day.change(Role::PanelChair, &path, &put_off, &reason).await.expect(200);
        assert_eq!(notices(&day, "status=open").await, Vec::<Value>::new());
        let cancelled = notices(&day, "").await;
        assert_eq!(cancelled[0]["status"], "cancelled", "{cancelled:?}");
        assert_eq!(cancelled[0]["details"]["cancelledBecause"], "booking_deferred");
    }

    async fn a_mail_to_two_roles_is_two_notices(database: &TestDatabase) {
        let day = Day::at(database, "somerset", "2026-03-02T09:30:00Z").await;
        let body =
            json!({ "heldOn": "2026-03-26", "startTime": "14:00", "reason": "An extra one." });
        let made = day.post(Role::PanelAdministrator, "/sittings", &body).created().await;
        let child = case(&day, "CH-1").await;
        book(&day, &booking(&child, &id(&made["made"][0]), "placement_move")).await;
        drop(day);
        let day = Day::at(database, "somerset", "2026-03-17T09:30:00Z").await;
        let open = notices(&day, "status=open").await;
        let to: Vec<&Value> = open.iter().map(|one| &one["responsibleRole"]).collect();
        assert_eq!(to, [&json!("social_worker"), &json!("team_manager")], "{open:?}");
        assert!(
            open.iter().all(|one| one["status"] == "open" && one["code"] == "booking_email"),
            "{open:?}"
        );
    }

    async fn an_overdue_record_is_notified_without_any_job_until_it_is_completed(
        database: &TestDatabase,
    ) {
        let item = booked(database).await;
        let day = Day::at(database, "derby", "2026-03-18T09:00:00Z").await;
        submit(&day, &item, &MATCH_PAPERS).await;
        drop(day);
        let panel = Day::at(database, "derby", "2026-03-25T16:00:00Z").await;
        let path = format!("/bookings/{item}");
        let decision =
            json!({ "outcome": "approved", "rationale": "The carers meet the child's needs." });
        panel
            .change(Role::PanelChair, &path, &format!("{path}/decision"), &decision)
            .await
            .expect(201);
        drop(panel);

        // The minutes were due on 1 April.
        let late = Day::at(database, "derby", "2026-04-02T09:00:00Z").await;
        let about = |list: &[Value]| {
            list.iter().filter(|one| one["code"] == "overdue").cloned().collect::<Vec<_>>()
        };
        let shown = about(&notices(&late, "").await);
        assert_eq!(shown.len(), 1, "{shown:?}");
        assert_eq!(
            (&shown[0]["status"], &shown[0]["dueOn"]),
            (&json!("open"), &json!("2026-04-02"))
        );
        assert_eq!(about(&notices(&late, "").await), shown);
        let said = run_jobs(database, "derby", "2026-04-02T10:00:00Z", "2026-04-02").await;
        assert!(said.contains(" 0 overdue"), "{said}");

        let record = shown[0]["details"]["followUpId"].as_str().expect("an id").to_owned();
        let path = format!("/follow-ups/{record}/completion");
        let body = json!({});
        let request = late.post(Role::PanelAdministrator, &path, body);
        let done = request.if_match("\"v1\"").ok().await;
        assert_eq!(done["status"], "completed_late");
        assert_eq!(about(&notices(&late, "").await)[0]["status"], "cancelled");
    }
);

on_both_databases!(
    async fn a_damaged_booking_does_not_stop_the_lists_of_the_council(database: &TestDatabase) {
        let path = format!("/bookings/{}", booked(database).await);

        database.run(r#"UPDATE bookings SET details = '{"adjournments": 5}'"#).await;

        // The papers are late, so every list would do due work for this booking.
        let day = Day::at(database, "derby", "2026-03-23T09:00:00Z").await;
        day.get(Role::PanelAdministrator, &path).await.expect(500);
        day.get(Role::PanelAdministrator, "/bookings").await.expect(200);
        day.get(Role::HeadOfService, "/overdue-children").await.expect(200);
    }
);
