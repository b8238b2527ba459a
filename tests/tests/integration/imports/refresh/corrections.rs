//! What users correct survives imports.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Council, Files, good};
use crate::on_both_databases;
use crate::support::Callers;

async fn correct(council: &Council, reference: &str, started_on: &str, change: Value) {
    let path = format!("{}/care-events", council.path(reference).await);
    let events = council.list(&format!("{path}?")).await;
    let event = events.iter().find(|event| event["startedOn"] == started_on).unwrap();
    council.edit(&format!("{path}/{}", event["id"].as_str().unwrap()), change).await;
}

on_both_databases!(
    async fn corrections_stay_and_the_report_lists_the_differences(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&good()).await;
        council
            .edit(
                &council.path("K1").await,
                json!({ "dateOfBirth": "2019-01-02", "reference": "N1" }),
            )
            .await;
        correct(
            &council,
            "K4",
            "2024-11-18",
            json!({ "details": { "placement": "U3", "note": "With an aunt." } }),
        )
        .await;
        correct(&council, "K2", "2025-07-03", json!({ "withdrawnOn": "2026-07-01" })).await;
        correct(&council, "K2", "2025-09-25", json!({ "startedOn": "2025-09-26" })).await;
        let (day, path) = (&council.0, council.path("K2").await);
        let read = day.get(Role::HeadOfService, &path).await;
        let place = format!("{path}/closure");
        let body = json!({ "reason": "left_care" });
        day.put(Role::HeadOfService, &place, body).if_match(read.etag()).await.expect(200);
        let records = council.records().await;

        for week in ["next", "later"] {
            let report = council.import(&good().under(week)).await;
            let differences = [
                "dateOfBirth",
                "episode.placement",
                "review.startedOn",
                "review.withdrawnOn",
                "status",
            ];
            assert_eq!(
                (report.members("correction_kept"), report.changes()),
                (differences.to_vec(), 0)
            );
        }

        // The case system is corrected too.
        let files = good()
            .replace("2020-06-14", "2019-01-02")
            .replace(",P1,", ",U3,")
            .without("2025-07-03")
            .replace("2025-09-25", "2025-09-26");
        assert_eq!(council.import(&files).await.members("correction_kept"), ["status"]);
        assert_eq!(council.records().await, records);
    }

    async fn a_corrected_mistake_does_not_return_through_list_8(database: &TestDatabase) {
        let council = Council::on(database).await;
        let heading = "Child Unique ID,Date Started to be Looked After,Date of Latest Statutory Review,\
            Start Date of Most Recent Placement,Placement Type,Date Ceased to be Looked After\n";
        let rows =
            "K1,2025-01-13,2026-01-22,2025-01-13,U6,\nK4,2024-11-18,2025-08-28,2024-11-18,P1,\n";
        let list = |day: &str| Files::default().with("list 8.csv", heading, rows).under(day);
        let fact = async |reference: &str, name: &str| {
            let path = format!("{}/facts/{name}", council.path(reference).await);
            council.0.get(Role::HeadOfService, &path).ok().await["value"].clone()
        };
        council.import(&good().and(list("2026-06-01"))).await;
        correct(&council, "K1", "2026-01-22", json!({ "withdrawnOn": "2026-07-01" })).await;
        correct(&council, "K4", "2024-11-18", json!({ "details": { "placement": "U3" } })).await;
        for day in ["2026-06-08", "2026-06-15"] {
            assert!(!fact("K1", "reviews").await.to_string().contains("2026-01-22"));
            assert_eq!(fact("K4", "placementType").await, "connected_person");
            assert_eq!(council.import(&good().and(list(day))).await.changes(), 0);
        }

        // What happens later is not a repeat of the mistake.
        council
            .import(
                &list("2026-06-22")
                    .replace("2026-01-22", "2026-06-17")
                    .replace("2024-11-18,P1", "2026-06-18,P1"),
            )
            .await;
        assert!(fact("K1", "reviews").await.to_string().contains("2026-06-17"));
        assert_eq!(fact("K4", "placementStartedOn").await, "2026-06-18");
    }

    async fn the_other_members_of_a_corrected_episode_follow_the_files(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&good()).await;
        correct(&council, "K4", "2024-11-18", json!({ "details": { "placement": "U3" } })).await;
        let before = council.records().await;
        let report = council
            .import(
                &good().replace("2024-11-18", "2024-11-15").replace("PR0,,", "PR0,2026-02-02,E4A"),
            )
            .await;
        let episodes =
            council.list(&format!("{}/care-events?kind=episode&", council.path("K4").await)).await;
        assert_eq!(episodes.len(), 1);
        assert_eq!(
            [&episodes[0]["startedOn"], &episodes[0]["details"]["placement"]],
            ["2024-11-15", "U3"]
        );
        assert_eq!(council.case("K4").await["closedOn"], "2026-02-02");

        council.undo(&report).await;
        council.import(&good().under("again")).await.line("correction_kept");
        assert_eq!(council.records().await, before);
    }
);
