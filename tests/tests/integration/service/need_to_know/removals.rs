//! What a redaction has removed stays removed.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Derby, admission};
use crate::on_both_databases;
use crate::support::id;

pub(super) async fn redact(day: &Derby, case: &str, mut request: Value) {
    (request["caseId"], request["reason"]) = (json!(case), json!("wrong_child"));
    let asked = day
        .user("officer", Role::DataProtectionOfficer)
        .post("/redactions", request)
        .created()
        .await;
    day.head
        .post(&format!("/redactions/{}/decision", id(&asked)), json!({ "status": "approved" }))
        .ok()
        .await;
}

fn with_review(id: &str, note: &str) -> Value {
    json!({ "careEvents": [admission(None), { "id": id, "kind": "review", "startedOn": "2025-12-20", "details": { "note": note } }] })
}

on_both_databases!(
    async fn a_sync_brings_back_neither_a_record_nor_a_text(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", with_review("r1", "About another child.")).await;
        let reviews =
            async || day.clerk.all(&format!("/cases/{case}/care-events?kind=review")).await;
        redact(&day, &case, json!({ "scope": "record", "recordId": id(&reviews().await[0]) }))
            .await;
        let result = day.sync("Wren", with_review("r1", "About another child.")).await;
        assert!(
            result.to_string().contains("data_redacted") && reviews().await.is_empty(),
            "{result}"
        );
        day.sync("Wren", with_review("r2", "About another child.")).await;
        assert!(reviews().await.is_empty());
        day.sync("Wren", with_review("r2", "Lives in Mill Lane.")).await;
        redact(&day, &case, json!({ "scope": "text", "text": "Mill Lane" })).await;
        day.sync("Wren", with_review("r2", "About another child. Still lives in Mill Lane.")).await;
        assert_eq!(reviews().await[0]["details"]["note"], "[removed] Still lives in [removed].");

        let result = day.sync("Wren", with_review("r2", "Corrected.")).await;
        assert!(!result.to_string().contains("data_redacted"), "{result}");
        assert_eq!(reviews().await[0]["details"]["note"], "Corrected.");
    }

    async fn a_disposal_finds_what_an_undone_merge_left_after_earlier_versions_are_gone(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let (kept, other) = (
            day.child("Wren", json!({})).await,
            day.child("Zephyr", with_review("r1", "Zephyr was ill.")).await,
        );
        let reason = json!({ "reason": "A mistake." });
        day.head.post("/case-merges", json!({ "caseId": kept, "duplicateId": other, "reason": "One child.", "confirm": true })).success().await;
        day.head.post(&format!("/cases/{other}/merge-undo"), &reason).success().await;
        redact(&day, &other, json!({ "scope": "earlier_versions", "recordId": other })).await;
        day.head.put(&format!("/cases/{other}/closure"), &reason).ok().await;
        let copies = "SELECT operation AS line FROM audit_events WHERE document LIKE '%Zephyr%'";
        assert!(!database.lines(copies).await.is_empty());
        redact(&day, &other, json!({ "scope": "case" })).await;
        assert_eq!(database.lines(copies).await, [""; 0]);
    }
);
