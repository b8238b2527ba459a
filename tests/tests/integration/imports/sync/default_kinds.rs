//! What is complete if a request has no `completeKinds`.

use super::pilot::{Pilot, held, plan, stay, with};
use super::*;
use crate::on_both_databases;

const FIRST_REVIEW: &str = "statutory_first_review_overdue";

/// Wren has been in care for five months, and the system has no review and no plan.
fn wren() -> Value {
    with("WREN", &[stay("2025-10-01", "S C2 U6")])
}

fn lark(review: Value) -> Value {
    with("LARK", &[stay("2026-01-05", "S C2 U6"), review, plan("2026-01-20", "return_home")])
}

/// Sends Wren alone, and returns whether the first review is then overdue.
async fn is_overdue_after_sync(pilot: &Pilot) -> bool {
    pilot.post(json!({ "cases": [wren()] })).await;
    pilot.reason("overdue", "WREN", FIRST_REVIEW).await.is_some()
}

on_both_databases!(
    async fn reviews_are_complete_once_the_system_has_sent_one(database: &TestDatabase) {
        let pilot = Pilot::on(database, "derby", "2026-03-02", &[]).await;
        assert!(!is_overdue_after_sync(&pilot).await);
        assert_ne!(pilot.codes("missing_data", "WREN").await, [""; 0]);

        // A trial, a review that is only booked, and another system's review say nothing about this system.
        pilot.post(json!({ "cases": [lark(held("2026-01-20"))], "dryRun": true })).await;
        pilot.post(json!({ "cases": [lark(held("2026-03-20"))] })).await;
        let other = with("TEAL", &[stay("2026-01-05", "S C2 U6"), held("2026-01-20")]);
        let sender = pilot.by(Role::IntegrationClient);
        sender.post("/external/other/cases", json!({ "cases": [other] })).ok().await;
        assert!(!is_overdue_after_sync(&pilot).await);

        pilot.post(json!({ "cases": [lark(held("2026-01-20"))], "completeKinds": [] })).await;
        let restarted = Pilot::on(database, "derby", "2026-03-03", &[]).await;
        assert!(is_overdue_after_sync(&restarted).await);
        assert_eq!(restarted.fact("WREN", "hasPermanencePlan").await, None);
    }
);

#[tokio::test]
async fn a_review_counts_for_the_other_children_of_its_own_request() {
    let pilot = Pilot::derby("2026-03-02").await;
    pilot.post(json!({ "cases": [wren(), lark(held("2026-01-20"))] })).await;
    assert!(pilot.reason("overdue", "WREN", FIRST_REVIEW).await.is_some());
}
