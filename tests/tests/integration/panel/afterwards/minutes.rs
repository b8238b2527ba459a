//! A sitting has one task for the next step of its minutes.

use serde_json::json;

use super::{Office, Role, act, only, own, why};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::text;

/// Two approved matches in Derby, on the day after the sitting. Also returns the first case.
async fn decided(database: &TestDatabase) -> (Office, String) {
    let office = Office::open(database, "derby").await;
    let (first, second) =
        (office.booked("CH-1", json!({})).await, office.booked("CH-2", json!({})).await);
    office.on("03-26");
    for it in [&first, &second] {
        office.decide(&it.booking, "approved", json!({})).await;
    }
    (office, first.case)
}

/// The kind and the due date of each open task on minutes.
async fn steps(office: &Office) -> Vec<String> {
    let all = office.clerk().all("/tasks").await.into_iter().map(|mut it| it["followUp"].take());
    let own = all.filter(|it| it["code"] == "minutes" || it["code"] == "approve_minutes");
    own.map(|it| format!("{} {}", text(&it["kind"]), text(&it["dueOn"]))).collect()
}

on_both_databases!(
    async fn minutes_go_to_the_chair_then_out_and_again_after_a_correction(
        database: &TestDatabase,
    ) {
        let (office, case) = decided(database).await;
        let minutes = office.draft(json!({})).await;
        assert_eq!(steps(&office).await, ["record 2026-04-01"]);
        act(&office.clerk(), &only(&office.clerk(), "minutes").await, "completion", json!({}))
            .await;
        assert_eq!(office.clerk().get(&minutes).ok().await["sentToChairOn"], "2026-03-26");

        office.on("04-07");
        let (clerk, chair) = (office.clerk(), office.chair());
        assert_eq!(steps(&office).await, ["action 2026-04-09"]);
        // This office has appointed no chair.
        assert!(
            own(&clerk, "overdue").await.iter().all(|it| it["details"]["code"] == "appoint_chair")
        );
        assert!(
            !clerk
                .get(&format!("/cases/{case}/checkpoints"))
                .await
                .expect(200)
                .text
                .contains("minutes_overdue")
        );
        let approval = only(&chair, "approve_minutes").await;
        clerk
            .post(&format!("/follow-ups/{}/completion", text(&approval["id"])), json!({}))
            .await
            .expect(409);
        act(&chair, &approval, "completion", json!({})).await;
        assert_eq!(steps(&office).await, ["distribution 2026-04-21"]);
        assert_eq!(clerk.tasks("kind=record&code=minutes&status=completed_on_time").await.len(), 2);
        act(&clerk, &only(&clerk, "minutes").await, "completion", json!({})).await;
        assert_eq!(clerk.get(&minutes).ok().await["minutes"]["status"], "distributed");
        assert!(steps(&office).await.is_empty());

        let corrected = office.draft(why()).await;
        assert_eq!(steps(&office).await, ["record 2026-04-21"]);
        chair.post(&format!("{corrected}/approval"), json!({})).ok().await;
        let some = json!({ "sentTo": ["panel_chair", "social_worker"] });
        let sent = clerk.post(&format!("{corrected}/distribution"), some).ok().await;
        assert_eq!(sent["missingRecipients"][0]["role"], "team_manager");
        let done = act(&clerk, &only(&clerk, "minutes").await, "completion", json!({})).await;
        assert_eq!(done["status"], "completed_on_time");
        assert!(steps(&office).await.is_empty());
    }

    async fn a_correction_keeps_done_actions_and_reaches_the_minutes(database: &TestDatabase) {
        let office = Office::open(database, "derby").await;
        let child = office.booked("CH-1", json!({})).await;
        office.on("03-25");
        let later = json!({ "reviewOn": "2026-05-20" });
        let decision = office.decide(&child.booking, "deferred", later).await;
        let (clerk, chair, worker) = (office.clerk(), office.chair(), office.worker());
        assert_eq!(only(&worker, "book_next_available_panel").await["dueOn"], "2026-05-27");
        act(&worker, &only(&worker, "visit_child").await, "completion", json!({})).await;
        let minutes = office.draft(json!({})).await;

        let right = json!({ "reason": "A slip.", "decision": { "outcome": "deferred", "rationale": "The right words." } });
        chair
            .post(&format!("/decisions/{}/correction", text(&decision["id"])), right)
            .created()
            .await;
        assert!(own(&worker, "visit_child").await.is_empty());
        assert!(own(&clerk, "review_completed_actions").await.is_empty());
        let approved = chair.post(&format!("{minutes}/approval"), json!({})).ok().await;
        assert_eq!(approved["entries"][0]["decision"]["rationale"], "The right words.");
        assert!(own(&clerk, "correct_minutes").await.is_empty());
    }

    async fn late_minutes_are_chased_once_also_after_a_completion_by_mistake(
        database: &TestDatabase,
    ) {
        let (office, _) = decided(database).await;
        let done =
            act(&office.clerk(), &only(&office.clerk(), "minutes").await, "completion", json!({}))
                .await;
        act(&office.clerk(), &done, "reopening", why()).await;
        office.on("04-02");
        assert_eq!(office.clerk().tasks("kind=record&code=minutes&status=overdue").await.len(), 2);
        assert_eq!(steps(&office).await, ["record 2026-04-01"]);
        only(&office.clerk(), "overdue").await;
    }

    async fn the_tasks_of_single_decisions_move_the_minutes_on(database: &TestDatabase) {
        let (office, _) = decided(database).await;
        let (clerk, minutes) = (office.clerk(), office.draft(json!({})).await);
        let of_system = office.user("system", Role::IntegrationClient).all("/tasks").await;
        assert_eq!(of_system.iter().filter(|it| it["followUp"]["code"] == "minutes").count(), 4);
        for task in clerk.tasks("kind=record&code=minutes").await {
            assert_eq!(steps(&office).await, ["record 2026-04-01"]);
            act(&clerk, &task, "completion", json!({})).await;
        }
        assert_eq!(steps(&office).await, ["action 2026-04-09"]);
        office.chair().post(&format!("{minutes}/approval"), json!({})).ok().await;
        let version = clerk.version(&minutes).await;
        for task in clerk.tasks("kind=distribution").await {
            assert_eq!(clerk.get(&minutes).ok().await["minutes"]["status"], "approved");
            act(&clerk, &task, "completion", json!({})).await;
        }
        assert_eq!(clerk.get(&minutes).ok().await["minutes"]["status"], "distributed");
        assert!(steps(&office).await.is_empty());

        // A client may then record the same for the sitting.
        let request = clerk.request(reqwest::Method::POST, &format!("{minutes}/distribution"));
        request.if_match(&version).json(&json!({ "sentTo": ["social_worker"] })).ok().await;
    }

    async fn the_chair_has_the_limit_of_a_policy_that_needs_the_approval(database: &TestDatabase) {
        for (council, outcome, due) in
            [("somerset", "refused", "2026-04-01"), ("bradford", "resolved", "2026-03-30")]
        {
            let office = Office::open(database, council).await;
            let it = office.booked("CH-1", json!({})).await;
            office.on("03-26");
            office.quorate(0).await;
            office.decide(&it.booking, outcome, json!({})).await;
            office.draft(json!({})).await;
            act(&office.clerk(), &only(&office.clerk(), "minutes").await, "completion", json!({}))
                .await;
            assert_eq!(steps(&office).await, [format!("action {due}")], "{council}");
        }
    }

    async fn a_sitting_whose_cases_are_not_minuted_has_no_such_task(database: &TestDatabase) {
        let office = Office::open(database, "derby").await;
        let it =
            office.booked("CH-1", json!({ "requestType": "staying_put", "papers": null })).await;
        let path = format!("/bookings/{}", it.booking);
        for entry in office.worker().get(&path).ok().await["checklist"].as_array().unwrap() {
            office
                .worker()
                .post(&format!("{path}/papers"), json!({ "document": entry["document"] }))
                .created()
                .await;
        }
        office.on("04-07");
        office.decide(&it.booking, "approved", json!({})).await;
        assert!(steps(&office).await.is_empty());
    }
);
