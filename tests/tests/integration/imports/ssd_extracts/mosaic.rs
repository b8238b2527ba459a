//! Mosaic's tables have codes for roles, and a finished step of a review for each plan.

use serde_json::json;

use super::{Council, Extract, extract};
use crate::databases::TestDatabase;

/// S1's last step has no answer. S4's only step is from an earlier time in care.
fn with_steps() -> Extract {
    [
        "S1,2025-12-02,2025-12-19,A) Return to Family",
        "S1,2025-12-20,2026-02-20,",
        "S3,2024-08-01,2024-09-10,B) Adoption",
        "S3,2025-08-01,2026-02-10,F) Long-Term Fostering",
        "S4,2022-01-04,2022-02-01,F) Long-Term Fostering",
    ]
    .iter()
    .fold(extract().without(&["RETURN6M", "LTFOST18"]), |it, row| it.add("plans", row))
}

#[tokio::test]
async fn the_last_finished_step_of_the_time_in_care_is_the_plan() {
    let council = Council::empty(&TestDatabase::sqlite(), &[]).await;
    assert_eq!(council.complete(&with_steps(), 2).await.problems(), [""; 0]);
    assert_eq!(council.fact("S1", "option").await, Some(json!("return_home")));
    assert_eq!(council.fact("S3", "option").await, Some(json!("permanent_fostering")));
    assert_eq!(council.fact("S4", "hasPermanencePlan").await, Some(json!(false)));

    // The step began long before the review decided anything.
    let changed = with_steps().add("plans", "S1,2026-02-21,2026-03-09,F) Long-Term Fostering");
    assert_eq!(council.complete(&changed, 10).await.problems(), [""; 0]);
    assert_eq!(council.fact("S1", "option").await, Some(json!("permanent_fostering")));
    assert_eq!(council.fact("S1", "optionChosenOn").await, Some(json!("2026-03-09")));
}

#[tokio::test]
async fn mosaics_code_names_the_worker_and_a_table_without_a_known_role_is_reported() {
    let council = Council::empty(&TestDatabase::sqlite(), &[]).await;
    let report = council.complete(&extract().replace("Allocated Worker", "KEYWKR"), 2).await;
    assert_eq!(report.problems(), ["role_not_allocated_worker"]);
    assert_eq!(council.case("S1").await["team"], json!(null));

    let report = council.complete(&extract().replace("Allocated Worker", "ALLWKR"), 3).await;
    assert!(!report.has("role_not_allocated_worker"));
    assert_eq!(council.case("S1").await["team"], "north");

    let report = council.complete(&extract().replace("Allocated Worker", "KEYWKR"), 4).await;
    assert!(report.problems().contains(&"role_not_allocated_worker".to_owned()));
    assert_eq!(council.case("S1").await["team"], "north");
}
