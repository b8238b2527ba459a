//! Being named on a case, or being able to tick a task, gives no more than the post needs.

use std::path::Path;
use std::sync::Arc;

use permanence_api::auth::Role;
use permanence_api::plugins::from_document;
use permanence_api::routes::API;
use permanence_api::stories::{self, Book};
use serde_json::json;

use super::{Derby, admission, tasks};
use crate::on_both_databases;
use crate::support::id;

on_both_databases!(
    async fn a_named_person_does_their_own_tasks_but_neither_closes_nor_reallocates(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day
            .child("Wren", json!({ "supervisingSocialWorker": "ssw", "teamManager": "manager" }))
            .await;
        let (path, ssw) = (format!("/cases/{case}"), day.worker("ssw"));
        let completion = async |role: &str| {
            let action =
                json!({ "caseId": case, "description": "Visit.", "responsibleRole": role });
            format!(
                "/follow-ups/{}/completion",
                id(&day.clerk.post("/actions", action).created().await)
            )
        };
        let episode = id(&ssw.all(&format!("{path}/care-events")).await[0]);
        let closure = json!({ "reason": "The carers have resigned." });
        let sitting = day.clerk.sitting("2026-03-25").id().await;
        let booking = day.book(&case, &sitting, json!({})).await;
        let own = day.child("Ash", json!({ "socialWorker": "ssw" })).await;
        for request in [
            ssw.post("/case-merges", json!({ "caseId": own, "duplicateId": case, "reason": "One child.", "confirm": true })),
            ssw.post(&format!("/bookings/{booking}/withdrawal"), &closure),
            ssw.patch(&path, json!({ "dateOfBirth": "2006-05-04" })),
            ssw.put(&format!("{path}/closure"), &closure),
            ssw.patch(&path, json!({ "socialWorker": "ssw" })),
            ssw.patch(
                &format!("{path}/care-events/{episode}"),
                json!({ "endedOn": "2026-03-01", "details": { "end": "E8" } }),
            ),
            ssw.post(&completion("social_worker").await, json!({})),
        ] {
            assert!(request.await.expect(422).text.contains("post_not_held"));
        }
        ssw.post(&completion("supervising_social_worker").await, json!({})).ok().await;
        day.user("manager", Role::TeamManager).put(&format!("{path}/closure"), &closure).ok().await;
    }

    async fn only_those_who_can_seal_a_case_can_close_the_task_to_seal_it(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let adoption = crate::service::need_to_know::episode(
            "2023-01-09",
            "S",
            "A6",
            Some(("2024-03-01", "E11")),
        );
        day.child("Wren", json!({ "careEvents": [adoption, admission(None)] })).await;
        let task = format!("/follow-ups/{}", id(&tasks(&day.head, "seal_adopted_case").await[0]));
        let (worker, reason) = (day.worker("sw-Wren"), json!({ "reason": "Not needed." }));
        for request in [
            worker.post(&format!("{task}/cancellation"), &reason),
            worker.post(&format!("{task}/completion"), json!({})),
        ] {
            assert!(request.await.expect(422).text.contains("access.manage"));
        }
        day.head.post(&format!("{task}/cancellation"), &reason).ok().await;
    }
);

#[test]
fn a_rulebook_can_mark_an_action_as_a_signature() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("data/policies/signatures/rulebook");
    let document = permanence_plugin::build::compile(&folder).unwrap();
    let book = Book::of(&Arc::new(from_document(&document).unwrap()));
    let outcomes = stories::run(&API, &[book], false).unwrap().remove(0).outcomes;
    assert!(!outcomes.is_empty());
    assert_eq!(outcomes.iter().find_map(|it| it.failure.as_deref()), None);
}
