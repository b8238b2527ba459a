//! A child is followed from one extract to the next.

use permanence_api::auth::Role;
use serde_json::json;

use super::{Council, extract};
use crate::on_both_databases;
use crate::support::Callers;

on_both_databases!(
    async fn a_new_reference_is_reported_for_the_former_case(database: &TestDatabase) {
        let council = Council::on(database).await;
        let report = council.complete(&extract().replace("S1", "N1"), 3).await.expect([2, 0, 0]);
        assert_eq!(report.line("child_not_in_extract")["caseId"], council.case("S1").await["id"]);
        assert_eq!(report.line("came_into_care")["caseId"], council.case("N1").await["id"]);
    }

    async fn a_reference_that_a_user_replaced_finds_the_case_that_has_its_records(
        database: &TestDatabase,
    ) {
        let council = Council::empty(database, &[]).await;
        for reference in ["S1", "S2"] {
            council.by(Role::HeadOfService).case(reference).create().await;
        }
        // This reference was mistyped, and belongs to another child.
        council.edit(&council.path("S2").await, json!({ "reference": "N2" })).await;
        council.complete(&extract(), 2).await;
        assert!(council.events("N2", "episode").await.is_empty());

        council.edit(&council.path("S1").await, json!({ "reference": "N1" })).await;
        council.edit(&council.path("S3").await, json!({ "reference": "N3" })).await;
        council.complete(&extract(), 3).await.expect([0, 0, 0]);
        council.complete(&extract().replace("S1", "N1"), 4).await.expect([0, 0, 0]);
        assert_eq!(council.list("/cases?").await.len(), 5);
    }

    async fn a_closed_case_follows_later_corrections(database: &TestDatabase) {
        let council = Council::on(database).await;
        let left =
            |day: &str| extract().replace("2025-12-01,S,,", &format!("2025-12-01,S,{day},E4A"));
        council.complete(&left("2026-02-27"), 3).await.line("left_care");
        let corrected = left("2026-02-20").replace("2019-04-09", "2019-09-04").without(&["r11"]);
        council.complete(&corrected, 4).await.expect([0, 1, 1]);
        let case = council.case("S1").await;
        assert_eq!([&case["closedOn"], &case["dateOfBirth"]], ["2026-02-20", "2019-09-04"]);

        council.complete(&extract(), 5).await.line("in_care_again");
        assert_eq!(council.case("S1").await["status"], "open");
    }
);
