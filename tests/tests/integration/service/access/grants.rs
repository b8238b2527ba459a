//! A grant says who gave it, and whether it ends with a post.

use serde_json::json;

use super::sitting::{ADMINISTRATOR, HEAD};
use crate::on_both_databases;
use crate::support::{Callers, Day, NOW};

const ROWS: &str = "SELECT granted_by AS line FROM case_access ORDER BY person";

on_both_databases!(
    async fn access_that_ends_with_a_post_keeps_its_stored_form(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let head = day.by(HEAD).any_version();
        let case = day.by(ADMINISTRATOR).case("CH-1").set("socialWorker", "sw-1").id().await;
        let restriction = format!("/cases/{case}/restriction");
        head.put(&restriction, json!({ "restricted": true, "reason": "Known to staff." }))
            .ok()
            .await;
        let grant = json!({ "person": "sw-2", "reason": "Covers a leave." });
        head.post(&format!("/cases/{case}/access"), grant).created().await;

        let stored = ["with-post:test-head_of_service", "test-head_of_service"];
        assert_eq!(database.lines(ROWS).await, stored);
        let read = head.get(&restriction).ok().await;
        for (index, ends_with_post) in [true, false].into_iter().enumerate() {
            let view = &read["access"][index];
            assert_eq!(view["grantedBy"], "test-head_of_service");
            assert_eq!(view["endsWithPost"], ends_with_post);
        }
    }

    async fn a_grant_is_read_as_it_was_returned_for_any_caller(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let case = day.by(ADMINISTRATOR).case("CH-1").id().await;
        let head = day.app.user("derby", "with-post:head-1", HEAD, &[]);
        let grant = json!({ "person": "sw-2", "reason": "Covers a leave." });
        let given = head.post(&format!("/cases/{case}/access"), grant).created().await;
        let read = &head.all("/case-access").await[0];
        for field in ["grantedBy", "endsWithPost"] {
            assert_eq!(given[field], read[field], "{field}");
        }
    }
);
