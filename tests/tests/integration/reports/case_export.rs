//! What leaves the system: everything held on one child, with the parts that have to be checked.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::on_both_databases;
use crate::support::{Callers, Day, wait_until};

async fn case(day: &Day, reference: &str) -> String {
    let body = json!({ "reference": reference, "givenName": "Wren", "familyName": "Finch", "dateOfBirth": "2017-05-04",
        "socialWorker": "test-social_worker", "team": "north",
        "externalRefs": [{ "system": "lcs", "id": format!("lcs-{reference}") }] });
    let made = day.post(Role::HeadOfService, "/cases", &body).created().await;
    made["id"].as_str().expect("an id").to_owned()
}

/// The marks of the first record of this kind.
fn marks(export: &Value, kind: &str) -> (Value, Value) {
    let records = export["records"].as_array().expect("records");
    let found = records.iter().find(|record| record["kind"] == kind);
    let found = found.unwrap_or_else(|| panic!("no {kind} in {export}"));
    (found["restricted"].clone(), found["thirdParty"].clone())
}

on_both_databases!(
    async fn everything_about_a_child_is_exported_with_marks(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-02-02T09:30:00Z").await;
        let child = case(&day, "CH-1").await;
        let other = case(&day, "CH-2").await;
        let made = day
            .post(Role::PanelAdministrator, "/sittings", json!({ "heldOn": "2026-03-02" }))
            .created()
            .await;
        let sitting = made["made"][0]["id"].as_str().expect("an id");
        let mut bookings = Vec::new();
        for case in [&child, &other] {
            let body = json!({ "caseId": case, "sittingId": sitting, "requestType": "permanent_fostering_match", "requestedBy": "social_worker" });
            let made = day.post(Role::PanelAdministrator, "/bookings", &body).created().await;
            let id = made["booking"]["id"].as_str().expect("an id").to_owned();
            for document in [
                "updated_single_assessment",
                "child_chronology",
                "last_statutory_review_minutes",
                "agency_ssw_report",
            ] {
                let paper = json!({ "document": document, "submittedBy": "social_worker" });
                day.post(Role::PanelAdministrator, &format!("/bookings/{id}/papers"), &paper)
                    .await
                    .expect(201);
            }
            bookings.push(id);
        }
        let body =
            json!({ "givenBy": "local_authority_lawyer", "advice": "The aunt should be asked." });
        day.post(Role::LegalAdviser, &format!("/bookings/{}/legal-advice", bookings[0]), &body)
            .await
            .expect(201);
        drop(day);
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        day.post(Role::PanelAdministrator, &format!("/sittings/{sitting}/minutes"), json!({}))
            .await
            .expect(201);

        let path = format!("/cases/{child}/export");
        let export = day.get(Role::HeadOfService, &path).await.expect(200);
        assert!(!export.text.contains("CH-2"), "another child is in the export");
        assert!(export.text.contains("The aunt should be asked."));
        let export = export.json();
        assert_eq!(export["records"][0]["kind"], "case");
        assert_eq!(marks(&export, "case"), (json!([]), json!(["/socialWorker"])));
        let (restricted, others) = marks(&export, "legal_advice");
        assert_eq!((restricted, others), (json!(["", "/advice"]), json!(["/advice"])));
        marks(&export, "booking");
        marks(&export, "minutes_item");
        let place = format!("{path}/page");
        let request = day.get(Role::HeadOfService, &place);
        let page = request.header("accept", "text/html").await.expect(200);
        assert!(page.text.contains("Restricted") && page.text.contains("Wren"), "{}", page.text);
        assert!(
            page.text.contains("lcs-CH-1"),
            "the id in another system is not on the page: {}",
            page.text
        );
        day.get(Role::PanelAdministrator, &path).await.problem(403, "forbidden");
        // A background task moves the reads to the audit trail.
        wait_until(30, async || {
            let later = day.get(Role::HeadOfService, &path).ok().await;
            let readers = later["readers"].as_array().expect("readers");
            let is_there =
                readers.iter().any(|one| one["role"] == "head_of_service" && one["people"] == 1);
            is_there.then_some(()).ok_or_else(|| format!("{readers:?}"))
        })
        .await;
    }
);
