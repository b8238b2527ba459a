//! Minutes that wait keep no case open, and can always be approved.

use permanence_api::auth::Role;
use serde_json::json;

use super::{Derby, admission, appoint, heard, tasks};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::id;

const APPROVE: &str = "approve_minutes";

/// The draft of the sitting of 25 March goes to its chair the day after. Returns the case and the path of the minutes.
async fn drafted(database: &TestDatabase) -> [String; 2] {
    let [case, sitting, booking, _] = heard(database).await;
    let day = Derby::on(database, "2026-03-26").await;
    let minutes = day.minute(&sitting, &booking, "Heard in full.").await;
    let send = tasks(&day.clerk, "minutes").await.remove(0);
    day.clerk.post(&format!("/follow-ups/{}/completion", id(&send)), json!({})).ok().await;
    [case, minutes]
}

async fn assert_approved_by_successor(day: &Derby, minutes: &str) {
    let next = day.user("next", Role::PanelChair);
    let task = tasks(&next, APPROVE).await.remove(0);
    next.post(&format!("/follow-ups/{}/completion", id(&task)), json!({})).ok().await;
    let approved = day.clerk.get(minutes).ok().await["minutes"].take();
    assert_eq!(approved["approvedBySuccessor"], true);
    assert_eq!(approved["onBehalf"], json!([]));
    let page = day.clerk.get(&format!("{minutes}/page")).await.text;
    assert!(page.contains("present chair approved these minutes"), "{page}");
}

on_both_databases!(
    async fn the_head_of_service_sends_what_an_excluded_administrator_cannot(
        database: &TestDatabase,
    ) {
        let [case, minutes] = drafted(database).await;
        let day = Derby::on(database, "2026-03-27").await;
        day.user("chair", Role::PanelChair)
            .post(&format!("{minutes}/approval"), json!({}))
            .ok()
            .await;
        let of_child = async || {
            let own = tasks(&day.head, "minutes").await.into_iter();
            own.filter(|it| it["kind"] == "distribution" && it["caseId"] == *case)
                .collect::<Vec<_>>()
        };
        let exclusion = json!({ "person": "test-panel_administrator", "excluded": true, "reason": "A relative." });
        day.head.post(&format!("/cases/{case}/access"), exclusion).success().await;
        let sitting = tasks(&day.clerk, "minutes").await.remove(0);
        day.clerk.post(&format!("/follow-ups/{}/completion", id(&sitting)), json!({})).ok().await;
        let [task] = &of_child().await[..] else {
            panic!("the head of service has not exactly this task")
        };
        day.head.post(&format!("/follow-ups/{}/completion", id(task)), json!({})).ok().await;
        assert!(of_child().await.is_empty());
    }

    async fn the_present_chair_approves_once_the_chair_has_left(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-01").await;
        appoint(&day, "chair", "2026-01-01", None).await;
        let person = day.clerk.person("chair", "Rowan Ashdown").id().await;
        let [_, minutes] = drafted(database).await;
        let approval = format!("{minutes}/approval");

        let day = Derby::on(database, "2026-03-31").await;
        appoint(&day, "next", "2026-03-31", None).await;
        day.clerk.patch(&format!("/people/{person}"), json!({ "leftOn": "2026-03-31" })).ok().await;
        let next = day.user("next", Role::PanelChair);
        assert!(tasks(&next, APPROVE).await.is_empty());
        next.post(&approval, json!({})).await.expect(422);

        let day = Derby::on(database, "2026-04-01").await;
        assert!(day.user("chair", Role::PanelChair).post(&approval, json!({})).await.status >= 400);
        assert!(tasks(&day.head, APPROVE).await.is_empty());
        assert_approved_by_successor(&day, &minutes).await;
    }

    async fn the_present_chair_approves_once_the_chairs_term_has_ended(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-01").await;
        appoint(&day, "chair", "2026-01-01", Some("2026-03-31")).await;
        appoint(&day, "next", "2026-04-01", None).await;
        let [_, minutes] = drafted(database).await;
        assert_approved_by_successor(&Derby::on(database, "2026-04-01").await, &minutes).await;
    }

    async fn a_deputy_loses_a_sitting_after_twelve_weeks_without_an_approval(
        database: &TestDatabase,
    ) {
        appoint(&Derby::on(database, "2026-03-01").await, "next", "2026-01-01", None).await;
        let [case, minutes] = drafted(database).await;
        let path = format!("/cases/{case}");
        let approval = format!("{minutes}/approval");

        let day = Derby::on(database, "2026-06-17").await;
        day.user("chair", Role::PanelChair).get(&path).ok().await;
        assert_eq!(tasks(&day.user("chair", Role::PanelChair), APPROVE).await.len(), 1);
        day.user("next", Role::PanelChair).post(&approval, json!({})).await.expect(422);

        let day = Derby::on(database, "2026-06-18").await;
        let deputy = day.user("chair", Role::PanelChair);
        deputy.get(&path).await.expect(404);
        deputy.post(&approval, json!({})).await.expect(404);
        assert!(tasks(&deputy, APPROVE).await.is_empty());
        assert_approved_by_successor(&day, &minutes).await;
    }

    async fn a_former_chair_loses_the_legal_advice_after_twelve_weeks(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-01").await;
        appoint(&day, "chair", "2026-01-01", Some("2026-03-31")).await;
        let [_, _, booking, _] = heard(database).await;
        let day = Derby::on(database, "2026-03-25").await;
        let path = format!("/bookings/{booking}/legal-advice");
        let advice = json!({ "givenBy": "local_authority_lawyer", "advice": "The order can end." });
        day.user("lawyer", Role::LegalAdviser).post(&path, advice).success().await;
        for (on, is_shown) in [("2026-06-17", true), ("2026-06-18", false)] {
            let day = Derby::on(database, on).await;
            let read = day.user("chair", Role::PanelChair).get(&path).await;
            assert_eq!(read.text.contains("The order can end."), is_shown, "{on}: {}", read.text);
        }
    }

    async fn the_administrator_records_a_late_approval_of_minutes_with_a_closed_case(
        database: &TestDatabase,
    ) {
        appoint(&Derby::on(database, "2026-03-01").await, "chair", "2026-01-01", None).await;
        let [case, minutes] = drafted(database).await;
        let path = format!("/cases/{case}");
        let approval = format!("{minutes}/approval");

        let day = Derby::on(database, "2026-06-17").await;
        day.sync("Wren", json!({ "careEvents": [admission(Some(("2026-06-16", "E4A")))] })).await;
        let chair = day.user("chair", Role::PanelChair);
        assert_eq!(chair.get(&path).ok().await["status"], "closed");
        assert_eq!(tasks(&chair, APPROVE).await.len(), 1);
        assert!(tasks(&day.clerk, APPROVE).await.is_empty());

        let day = Derby::on(database, "2026-06-18").await;
        let chair = day.user("chair", Role::PanelChair);
        chair.get(&path).await.expect(404);
        assert!(tasks(&chair, APPROVE).await.is_empty());
        let offers = chair.get(&minutes).ok().await["minutes"]["operations"].to_string();
        assert!(!offers.contains("approveSittingMinutes"), "{offers}");
        let refused = chair.post(&approval, json!({})).await;
        assert_eq!(refused.faults(), [("".into(), "post_not_held".into())]);
        assert_eq!(tasks(&day.clerk, APPROVE).await.len(), 1);
        day.clerk.post(&approval, json!({ "onBehalfOf": "Rowan Ashdown" })).ok().await;
        assert!(tasks(&day.clerk, APPROVE).await.is_empty());
    }
);
