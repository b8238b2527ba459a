//! The overview shows a move with its reason, and the review that a lost home brings forward.

use permanence_api::auth::Role::SocialWorker;
use serde_json::{Value, json};

use super::{Child, anytown};
use crate::on_both_databases;
use crate::support::{Callers, Day};

on_both_databases!(
    async fn a_lost_home_is_shown_and_brings_the_review_forward(database: &TestDatabase) {
        let day = anytown(database, "2026-03-02").await;
        let mut child = Child::new(&day, "CH-1", "2025-06-02", "U6").await;
        for on in ["2025-06-23", "2025-09-15", "2025-11-26"] {
            child.record(&day, "review", on, json!({})).await;
        }
        let plan = json!({ "option": "permanent_fostering" });
        child.record(&day, "permanence_plan", "2025-09-15", plan).await;
        child.moves(&day, "2025-10-06", "PLACE T U4").await;
        let overview = child.overview(&day).await;
        assert_eq!(overview["timeline"]["moves"], json!([]), "the carers are the same");
        assert_eq!(overview["earlierReviewDueOn"], Value::Null);

        child.moves(&day, "2026-02-27", "CREQB P K2").await;
        let overview = child.overview(&day).await;
        let lost = json!({
            "movedOn": "2026-02-27", "fromPlacement": "U4", "toPlacement": "K2", "reason": "CREQB",
            "isBreakdown": true, "isLossOfHome": true
        });
        assert_eq!(overview["timeline"]["moves"], json!([lost]));
        assert_eq!(overview["timeline"]["keptHere"], true);
        let mut rows = overview["steps"].as_array().unwrap().iter().map(|it| &it["reason"]);
        let row = rows.find(|it| it["step"]["eventKinds"] == json!(["review"])).expect("a row");
        assert_eq!([&overview["earlierReviewDueOn"], &row["dueOn"]], ["2026-02-27"; 2]);
        assert_eq!(overview["nextReviewDueOn"], "2026-05-26");

        child.record(&day, "review", "2026-03-02", json!({})).await;
        assert_eq!(child.overview(&day).await["earlierReviewDueOn"], Value::Null);
    }

    async fn a_planned_move_is_no_breakdown_and_a_stay_in_hospital_no_move(
        database: &TestDatabase,
    ) {
        let day = anytown(database, "2026-03-02").await;
        let mut child = Child::new(&day, "CH-1", "2025-06-02", "U6").await;
        child.moves(&day, "2025-08-04", "OTHER P T1").await;
        child.moves(&day, "2025-08-08", "OTHER P U6").await;
        child.moves(&day, "2026-01-05", "CARPL P U3").await;
        child.moves(&day, "2026-02-02", "PLACE T U1").await;
        let planned = json!({
            "movedOn": "2026-01-05", "fromPlacement": "U6", "toPlacement": "U3", "reason": "CARPL",
            "isBreakdown": false, "isLossOfHome": false
        });
        assert_eq!(child.overview(&day).await["timeline"]["moves"], json!([planned]));
    }

    async fn a_task_to_hold_a_review_early_brings_it_forward(database: &TestDatabase) {
        let day = Day::at(database, "east-riding", "2026-03-02T09:00:00Z").await;
        let child = Child::new(&day, "CH-1", "2025-06-02", "U6").await;
        for on in ["2025-06-23", "2025-09-15", "2025-11-26"] {
            child.record(&day, "review", on, json!({})).await;
        }
        assert_eq!(child.overview(&day).await["earlierReviewDueOn"], Value::Null);
        let content = json!({ "eventKind": "plan_not_achievable", "happenedOn": "2026-03-02" });
        let path = format!("/cases/{}/form-submissions", child.case);
        day.post(SocialWorker, &path, json!({ "form": "plan_event", "content": content }))
            .created()
            .await;
        assert_eq!(child.overview(&day).await["earlierReviewDueOn"], "2026-03-02");
    }
);
