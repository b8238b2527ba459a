//! Staff ask each other with a task, and hear back.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::Derby;
use crate::on_both_databases;
use crate::support::{Client, id};

const OFFICER: Role = Role::IndependentReviewingOfficer;

/// All that a user has asked for.
async fn asked(user: &Client) -> Vec<Value> {
    let all = user.all("/tasks?asked=true&status=open&status=completed&status=cancelled").await;
    all.into_iter().map(|mut it| it["followUp"].take()).collect()
}

fn concern(case: &str) -> Value {
    json!({ "caseId": case, "description": "Why is this delay accepted?", "responsibleRole": "team_manager", "dueOn": "2026-03-09" })
}

on_both_databases!(
    async fn a_reviewing_officer_asks_only_about_their_own_children(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        day.clerk.person("officer", "Jo Marsh").create().await;
        let own =
            day.child("Wren", json!({ "team": "north", "reviewingOfficer": "officer" })).await;
        let other = day.child("Ash", json!({ "team": "north" })).await;
        let officer = day.user("officer", OFFICER);
        for (case, is_offered) in [(&own, true), (&other, false)] {
            let offers =
                officer.get(&format!("/cases/{case}")).ok().await["operations"].to_string();
            assert_eq!(offers.contains("createAction"), is_offered, "{offers}");
        }
        let refused = officer.post("/actions", concern(&other)).await;
        assert_eq!(refused.faults(), [("/caseId".into(), "post_not_held".into())]);
        let refused = officer.post("/actions", json!({ "description": "Book the room." })).await;
        assert_eq!(refused.faults(), [("/caseId".into(), "required".into())]);

        let path =
            format!("/follow-ups/{}", id(&officer.post("/actions", concern(&own)).created().await));
        officer.patch(&path, json!({ "dueOn": "2026-03-03" })).await.expect(403);
        let manager = day.app.user("derby", "manager", Role::TeamManager, &["north"]).any_version();
        let [task] = &manager.all("/tasks?mine=true&code=other_action").await[..] else {
            panic!("the manager has not exactly this task")
        };
        assert_eq!(task["followUp"]["details"]["askedBy"], "officer");
        let answer = json!({ "note": "The court hears it in April." });
        manager.post(&format!("{path}/completion"), &answer).ok().await;
        assert_eq!(asked(&officer).await[0]["note"], answer["note"]);
        assert!(
            asked(&manager).await.is_empty() && asked(&day.user("other", OFFICER)).await.is_empty()
        );
    }

    async fn the_asker_sees_why_a_task_is_put_off_dropped_or_back(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", json!({ "team": "north" })).await;
        let action =
            json!({ "caseId": case, "description": "Ask the aunt.", "dueOn": "2026-03-19" });
        let path =
            format!("/follow-ups/{}", id(&day.head.post("/actions", action).created().await));

        let day = Derby::on(database, "2026-03-20").await;
        let worker = day.worker("sw-Wren");
        let seen = async |names: [&str; 2]| {
            let details = asked(&day.head).await[0]["details"].take();
            json!(names.map(|it| &details[it]))
        };
        let delay = ["putOffFrom", "putOffBecause"];
        for (due, reason) in
            [("2026-04-01", "She is abroad."), ("2026-09-01", "She is still away.")]
        {
            worker.patch(&path, json!({ "dueOn": due, "reason": reason })).ok().await;
            assert_eq!(seen(delay).await, json!(["2026-03-19", reason]));
        }
        worker.patch(&path, json!({ "remindOn": "2026-08-03" })).ok().await;
        assert_eq!(seen(delay).await[0], "2026-03-19");
        // A date that the asker sets is no delay.
        day.head.patch(&path, json!({ "dueOn": "2026-05-01" })).ok().await;
        assert_eq!(seen(delay).await, json!([null, null]));

        worker.post(&format!("{path}/cancellation"), json!({ "reason": "No time." })).ok().await;
        assert_eq!(seen(["cancelledBy", "cancelledBecause"]).await, json!(["sw-Wren", "No time."]));
        day.head
            .post(&format!("{path}/reopening"), json!({ "reason": "It is needed." }))
            .ok()
            .await;
        assert_eq!(worker.get(&path).ok().await["details"]["reopenedBecause"], "It is needed.");
    }
);
