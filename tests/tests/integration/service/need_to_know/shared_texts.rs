//! A text about several children belongs to each of them, and what was redacted stays out.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::removals::redact;
use super::{Derby, admission, attendance, episode};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Answered, Client, id};

const DISCUSSION: &str = "Wren Example and her brother like their school.";

/// Two siblings on one item, whose discussion is typed for her. Returns the day, both cases and the path of the approved minutes.
async fn minuted(database: &TestDatabase) -> (Derby, [String; 3]) {
    let day = Derby::on(database, "2026-03-02").await;
    let (sitting, carers) =
        (day.clerk.sitting("2026-03-25").id().await, json!({ "carers": "Robin Heath" }));
    let (her, him) = (day.child("Wren", carers.clone()).await, day.child("Ash", carers).await);
    let hers = day.book(&her, &sitting, json!({})).await;
    let his = day.book(&him, &sitting, json!({ "withBookingId": hers })).await;
    day.report_on_carers(&her, "Robin Heath").await;
    let day = Derby::on(database, "2026-03-25").await;
    day.attend(&sitting, &[]).await;
    for booking in [&hers, &his] {
        day.approve(booking, "They are settled.").await;
    }
    let minutes = day.minute(&sitting, &hers, DISCUSSION).await;
    day.clerk
        .patch(&minutes, json!({ "opening": "Two children of Mill Lane were heard." }))
        .ok()
        .await;
    day.user("chair", Role::PanelChair).post(&format!("{minutes}/approval"), json!({})).ok().await;
    (day, [her, him, minutes])
}

async fn ask(day: &Derby, case: &str, mut request: Value) -> Answered {
    (request["caseId"], request["reason"]) = (json!(case), json!("wrong_child"));
    day.user("officer", Role::DataProtectionOfficer).post("/redactions", request).await
}

#[tokio::test]
async fn the_name_of_a_carer_who_attends_belongs_to_their_child() {
    let day = Derby::on(&TestDatabase::sqlite(), "2026-03-02").await;
    let sitting = day.clerk.sitting("2026-03-25").id().await;
    let hers = day.book(&day.child("Wren", json!({})).await, &sitting, json!({})).await;
    day.book(&day.child("Ash", json!({})).await, &sitting, json!({})).await;
    let path = format!("/sittings/{sitting}/attendance");
    let list = |booking: Option<&String>| {
        attendance(&[
            json!({ "role": "foster_carer", "capacity": "observer", "guestName": "Robin Heath", "bookingId": booking }),
        ])
    };
    let refused = day.clerk.put(&path, list(None)).await;
    assert_eq!(refused.faults(), [("/present/2/bookingId".into(), "required".into())]);
    day.clerk.put(&path, list(Some(&hers))).ok().await;
    for (worker, sees) in [("sw-Wren", true), ("sw-Ash", false)] {
        let read = day.worker(worker).get(&format!("/sittings/{sitting}")).ok().await;
        assert_eq!(read.to_string().contains("Robin Heath"), sees, "{read}");
    }
}

on_both_databases!(
    // In Derby the administrator edits the minutes, and does not read privileged text.
    async fn text_in_minutes_is_deleted_only_by_its_readers(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let (sitting, mut bookings) = (day.clerk.sitting("2026-03-25").id().await, Vec::new());
        for name in ["Wren", "Ash"] {
            let case = day.child(name, json!({})).await;
            bookings.push(day.book(&case, &sitting, json!({})).await);
            day.report_on_carers(&case, "Robin Heath").await;
        }
        let day = Derby::on(database, "2026-03-25").await;
        day.attend(&sitting, &[]).await;
        let path = day.minute(&sitting, &bookings[0], "Her aunt spoke.").await;
        let privileged = |text: Option<&str>| json!({ "entries": [{ "bookingId": bookings[1], "privileged": text }] });
        day.head.patch(&path, privileged(Some("Counsel advises."))).ok().await;
        let refused = day.clerk.patch(&path, privileged(None)).await;
        assert_eq!(refused.faults(), [("/entries/0/privileged".into(), "not_allowed".into())]);

        for booking in &bookings {
            let withdrawal = format!("/bookings/{booking}/withdrawal");
            day.head.post(&withdrawal, json!({ "reason": "Not ready." })).ok().await;
        }
        day.clerk.patch(&path, json!({ "refresh": true })).ok().await;
        let kept = day.head.get(&path).await.text;
        assert!(kept.contains("Her aunt spoke.") && kept.contains("Counsel advises."), "{kept}");
    }

    async fn a_hold_on_a_sibling_protects_a_joint_text_and_a_disposal_leaves_it_to_him(
        database: &TestDatabase,
    ) {
        let (day, [her, him, minutes]) = minuted(database).await;
        day.head.post("/holds", json!({ "caseId": him, "reason": "An inquiry." })).created().await;
        for text in ["their school", "Mill Lane"] {
            let refused = ask(&day, &her, json!({ "scope": "text", "text": text })).await;
            assert_eq!(refused.faults(), [("".into(), "on_hold".into())], "{text}");
        }
        let action = day
            .clerk
            .post("/actions", json!({ "description": "Ask about Wren Example." }))
            .created()
            .await;
        day.restrict(&her).await;
        day.head
            .post(
                &format!("/cases/{her}/access"),
                json!({ "person": "officer", "reason": "Disposal." }),
            )
            .created()
            .await;
        day.head
            .post(
                &format!("/cases/{her}/access"),
                json!({ "person": "second", "reason": "Disposal." }),
            )
            .created()
            .await;
        assert!(
            day.worker("sw-Ash")
                .get(&format!("{minutes}/page"))
                .await
                .text
                .contains("This discussion is left out")
        );
        day.worker("sw-Wren")
            .put(&format!("/cases/{her}/closure"), json!({ "reason": "Entered twice." }))
            .ok()
            .await;

        let asked = ask(&day, &her, json!({ "scope": "case" })).await.json();
        assert!(asked["preview"]["remaining"].to_string().contains(&him), "{asked}");
        assert_eq!(asked["preview"]["discussionLeftTo"], json!([him]));
        let second = day.user("second", Role::DataProtectionOfficer);
        second
            .post(&format!("/redactions/{}/decision", id(&asked)), json!({ "status": "approved" }))
            .ok()
            .await;
        let left = day.worker("sw-Ash").get(&minutes).ok().await;
        assert_eq!(left["entries"][0]["discussion"], DISCUSSION);
        assert!(
            !day.clerk.get(&format!("/follow-ups/{}", id(&action))).await.text.contains("Wren")
        );
        let events = day.user("lcs", Role::IntegrationClient).all("/events").await;
        let hers = events.iter().filter(|it| it.to_string().contains(&her));
        assert!(
            hers.clone().all(|it| !it.to_string().contains("booking")),
            "{:?}",
            hers.collect::<Vec<_>>()
        );
    }

    async fn hiding_either_sibling_withholds_a_joint_text(database: &TestDatabase) {
        let (day, [_, him, minutes]) = minuted(database).await;
        let reads =
            async |user: &Client| user.get(&minutes).ok().await.to_string().contains(DISCUSSION);
        let lawyer = day.user("lawyer", Role::LegalAdviser);
        assert!(reads(&lawyer).await && reads(&day.worker("sw-Wren")).await);
        let access = format!("/cases/{him}/access");
        day.head.person("lawyer", "Hollis Invented").create().await;
        day.head
            .post(&access, json!({ "person": "lawyer", "reason": "His aunt.", "excluded": true }))
            .created()
            .await;
        assert!(!reads(&lawyer).await && reads(&day.clerk).await);
        day.restrict(&him).await;
        assert!(!reads(&day.clerk).await && !reads(&day.worker("sw-Wren")).await);
        day.head
            .post(
                &access,
                json!({ "person": "test-panel_administrator", "reason": "Takes the minutes." }),
            )
            .created()
            .await;
        assert!(reads(&day.clerk).await);
    }

    async fn the_history_of_a_moved_booking_does_not_name_a_sibling(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let (march, april) = (
            day.clerk.sitting("2026-03-25").id().await,
            day.clerk.sitting("2026-04-29").id().await,
        );
        let (her, him) = (day.child("Wren", json!({})).await, day.child("Ash", json!({})).await);
        let hers = day.book(&her, &march, json!({})).await;
        let his = day.book(&him, &march, json!({ "withBookingId": hers })).await;
        day.clerk
            .post(
                &format!("/bookings/{his}/relocation"),
                json!({ "sittingId": april, "reason": "His report is late." }),
            )
            .ok()
            .await;
        let history =
            day.worker("sw-Ash").get(&format!("/cases/{him}/history")).ok().await.to_string();
        assert!(history.contains(&april) && !history.contains("formerlyWith"));
    }

    async fn either_sibling_can_have_a_joint_text_removed(database: &TestDatabase) {
        let (day, [_, him, minutes]) = minuted(database).await;
        redact(&day, &him, json!({ "scope": "text", "text": "their school" })).await;
        assert!(!day.clerk.get(&minutes).await.text.contains("their school"));
    }

    async fn the_text_of_a_joint_letter_stays_in_the_file_for_which_it_was_typed(
        database: &TestDatabase,
    ) {
        let (day, [her, him, _]) = minuted(database).await;
        let letter =
            async |case: &str| id(&day.clerk.tasks(&format!("kind=letter&caseId={case}")).await[0]);
        let (hers, his) = (letter(&her).await, letter(&him).await);
        let draft = json!({ "text": "Her aunt may visit.", "facts": { "fosterCarerNames": ["Robin Heath"], "panelChairName": "Rowan Ashdown" } });
        day.clerk.put(&format!("/letters/{hers}/draft"), draft).ok().await;
        day.clerk.post(&format!("/follow-ups/{his}/completion"), json!({})).ok().await;
        assert!(
            day.clerk
                .get(&format!("/letters/{his}/page"))
                .await
                .text
                .contains("Her aunt may visit.")
        );
        assert!(
            day.worker("sw-Wren")
                .get(&format!("/letters/{hers}/page"))
                .await
                .text
                .contains("Her aunt may visit.")
        );
        for path in [
            format!("/letters/{his}/page"),
            format!("/follow-ups/{his}"),
            format!("/cases/{him}/history"),
        ] {
            assert!(!day.worker("sw-Ash").get(&path).await.text.contains("aunt"), "{path}");
        }
    }

    async fn equal_text_is_not_one_household_if_the_placements_differ(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let sitting = day.clerk.sitting("2026-03-25").id().await;
        let her = day.child("Wren", json!({ "carers": "Details withheld" })).await;
        let him = day.child("Ash", json!({ "carers": "Details withheld", "careEvents": [episode("2025-10-01", "S", "U3", None)] })).await;
        let hers = day.book(&her, &sitting, json!({})).await;
        let his = day.book(&him, &sitting, json!({ "withBookingId": hers })).await;
        assert!(
            day.clerk.get(&format!("/bookings/{his}")).await.text.contains("same_carers_unknown")
        );
    }

    async fn a_corrected_event_is_stored_under_its_id(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let with = |on: &str| json!({ "careEvents": [admission(None), { "id": "r1", "kind": "review", "startedOn": on }] });
        let case = day.child("Wren", with("2025-12-20")).await;
        let reviews =
            async || day.clerk.all(&format!("/cases/{case}/care-events?kind=review")).await;
        redact(&day, &case, json!({ "scope": "record", "recordId": id(&reviews().await[0]) }))
            .await;
        let again =
            json!([admission(None), { "id": "r2", "kind": "review", "startedOn": "2025-12-20" }]);
        assert!(
            day.sync("Wren", json!({ "careEvents": again }))
                .await
                .to_string()
                .contains("data_redacted")
        );
        for (on, count) in [("2025-12-20", 0), ("2025-12-22", 1)] {
            day.sync("Wren", with(on)).await;
            assert_eq!(reviews().await.len(), count);
        }
    }

    async fn a_wrong_name_goes_from_what_the_source_last_sent(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let wrong = json!({ "familyName": "Mistaken" });
        let case = day.child("Wren", wrong.clone()).await;
        day.clerk.patch(&format!("/cases/{case}"), json!({ "familyName": "Example" })).ok().await;
        redact(&day, &case, json!({ "scope": "earlier_versions", "recordId": case })).await;
        day.sync("Wren", wrong).await;
        assert_eq!(day.clerk.get(&format!("/cases/{case}")).ok().await["familyName"], "Example");
        let copies = "SELECT operation AS line FROM audit_events WHERE document LIKE '%Mistaken%'";
        assert_eq!(database.lines(copies).await, [""; 0]);
        assert!(!day.clerk.get("/conflicts").await.text.contains("Mistaken"));
    }

    async fn a_redacted_row_of_a_table_stays_out(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", json!({})).await;
        let import = async |text: &str| {
            let files = [
                json!({ "name": "actions.csv", "content": format!("reference,description\nWren,{text}\n") }),
            ];
            let import = day.user("lcs", Role::IntegrationClient).import_files(files).await;
            let issues = day.head.get(&format!("/imports/{}/issues", id(&import))).await.text;
            (
                day.clerk.tasks(&format!("kind=action&caseId={case}")).await,
                issues.contains("data_redacted"),
            )
        };
        let (actions, _) = import("Visit the other child.").await;
        redact(&day, &case, json!({ "scope": "record", "recordId": id(&actions[0]) })).await;
        assert_eq!(import("Visit the other child.").await, (Vec::new(), true));
        assert_eq!(import("Visit Wren.").await.0.len(), 1);
    }
);
