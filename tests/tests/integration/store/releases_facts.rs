//! The rules still read facts that 1.4.0 stored under older names or in older forms.
//!
//! The reader of stored facts drops a name that it does not know, without an error. So each assertion is on a result that
//! needs the fact.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::releases::{RELEASE_1_4, upgraded};
use crate::databases::TestDatabase;
use crate::support::{Client, id, text};

async fn case(head: &Client, reference: &str) -> String {
    let found = head.post("/cases/searches", json!({ "reference": reference })).items().await;
    assert_eq!(found.len(), 1, "{reference}");
    id(&found[0])
}

async fn booking(head: &Client, reference: &str) -> Value {
    let case = case(head, reference).await;
    let bookings = head.all(&format!("/bookings?caseId={case}")).await;
    head.get(&format!("/bookings/{}", id(&bookings[0]))).ok().await
}

async fn older_facts_are_read(database: TestDatabase, kind: &str) {
    let app = upgraded(database, &RELEASE_1_4, kind).await;
    let head = app.client("derby", Role::HeadOfService);

    // In a case's fact, `discussed` is an older name of a member.
    let path = format!("/cases/{}", case(&head, "CH-8001").await);
    let stages = head.get(&format!("{path}/facts/assessmentStages")).ok().await;
    assert_eq!(
        [&stages["name"], &stages["value"][0]["discussed"]],
        [&json!("stages"), &json!(false)]
    );
    let checkpoints = head.get(&format!("{path}/checkpoints")).ok().await;
    assert_eq!(checkpoints["results"]["missingStages"], json!(["viability_assessment"]));
    // Three more have a single value in place of a list.
    assert!(!checkpoints.to_string().contains("fact_not_accepted"), "{checkpoints}");

    // The first is a name of Derby's, and the second a name of the shared vocabulary.
    for (reference, name) in [("CH-8003", "afterRevocation"), ("CH-8004", "revokedOn")] {
        let booking = booking(&head, reference).await;
        assert!(!booking["facts"][name].is_null(), "{booking}");
        assert_eq!(
            booking["byClause"]["DER-ATTENDANCE-01"]["invitedRoles"],
            json!(["supervising_social_worker", "adoption_social_worker"]),
            "{name}"
        );
    }

    // This has an older name, and is a record in place of a list.
    let knot = booking(&head, "CH-8003").await;
    let contents = json!({ "voiceOfChild": true, "carersViews": true });
    assert_eq!(knot["facts"]["singleAssessmentContents"], contents);
    assert_eq!(
        knot["byClause"]["DER-PAPERWORK-16"]["missingContents"],
        json!([
            "long_term_placement_suitability",
            "childs_wishes_and_feelings",
            "iro_views",
            "other_significant_persons_views"
        ])
    );

    // The minutes give a decision's facts their present names.
    let sitting = text(&knot["booking"]["sittingId"]);
    let minutes = head.all(&format!("/sittings/{sitting}/minutes")).await;
    let minutes = head.get(&format!("/minutes/{}", id(&minutes[0]))).ok().await;
    assert_eq!(
        minutes["entries"][0]["decision"]["facts"],
        json!({ "letterRequested": true, "specialGuardianshipExploredOn": "2026-02-09", "statutoryReviewsWhereDiscussed": "2025-12-15" })
    );
    let decision = text(&booking(&head, "CH-8001").await["booking"]["decisionId"]);
    let stored = head.get(&format!("/decisions/{decision}")).ok().await;
    assert_eq!(
        stored["facts"],
        json!({ "decisionLetterRequested": true, "sgoExploredOn": "2026-02-09", "sgoDiscussedAtReviewOn": "2025-12-15" })
    );

    // No response shows the other reference from SSD tables, but a search reads it.
    assert_eq!(case(&head, "P7214001").await, case(&head, "14001").await);
}

#[tokio::test]
async fn older_facts_are_read_on_sqlite() {
    older_facts_are_read(TestDatabase::empty_sqlite(), "sqlite").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn older_facts_are_read_on_postgres() {
    older_facts_are_read(TestDatabase::empty_postgres(), "postgres").await;
}
