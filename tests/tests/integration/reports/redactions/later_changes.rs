//! An approval destroys only what the preview of its request had, and a follower learns of it without access.

use super::*;
use crate::on_both_databases;

async fn is_outdated(server: &impl Server, asked: &str) {
    let refused = server.decide(HEAD, asked, "approved").await.expect(409);
    assert_eq!(refused.faults()[0].1, "preview_changed");
    server.decide(HEAD, asked, "rejected").await.expect(200);
}

on_both_databases!(
    async fn a_case_that_is_merged_in_after_the_request_is_not_destroyed(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let empty = server.by(ADMINISTRATOR).case("EMPTY").id().await;
        let (real, _) = server.child("CH-1").await;
        server.close(&empty).await;
        server.close(&real).await;
        let disposal = of_case(&empty, "entered_in_error");
        let asked = id(&server.request(&disposal).await.expect(201));
        server.merge(&empty, &real).await;
        is_outdated(&server, &asked).await;
        assert!(server.history(&empty).await.contains(NOTE));

        let asked = id(&server.request(&disposal).await.expect(201));
        server.correct(&format!("/cases/{empty}"), json!({ "givenName": "Robin" })).await;
        is_outdated(&server, &asked).await;

        let asked = id(&server.request(&disposal).await.expect(201));
        server.restrict(&empty, &["test-head_of_service", "test-data_protection_officer"]).await;
        server.release(&server.hold(Some(&empty)).await).await;
        server.decide(HEAD, &asked, "approved").await.expect(200);
    }

    async fn only_a_new_copy_of_a_text_stops_its_removal(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (case, event) = server.child("CH-1").await;
        let asked = id(&server.request(&of_text(&case, "Quibble")).await.expect(201));
        server.note(&case, "Mr Quibble is her teacher.").await;
        is_outdated(&server, &asked).await;

        let asked = id(&server.request(&of_text(&case, "Quibble")).await.expect(201));
        server.note(&case, "She likes her school.").await;
        let path = format!("/cases/{case}/care-events/{event}");
        server.correct(&path, json!({ "startedOn": "2025-02-04" })).await;
        server.decide(HEAD, &asked, "approved").await.expect(200);
    }

    async fn a_follower_who_lost_access_learns_only_of_removals(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (case, _) = server.child("CH-1").await;
        let event = server.note(&case, "About another child.").await;
        server.restrict(&case, &["test-head_of_service", "test-data_protection_officer"]).await;
        let rejected = id(&server.request(&of_text(&case, "aunt")).await.expect(201));
        server.decide(HEAD, &rejected, "rejected").await.expect(200);
        server.redact(&of_text(&case, "Quibble")).await;
        server.redact(&json!({ "caseId": case, "scope": "record", "recordId": event, "reason": "wrong_child" })).await;

        let feed = server.by(Role::IntegrationClient).get("/events?since=0").items().await;
        let own = feed.iter().filter(|event| event["data"]["caseId"] == case);
        let types: Vec<_> = own.map(|event| event["type"].as_str().unwrap()).collect();
        let wanted =
            ["case.changed", "redaction.changed", "care_event.removed", "redaction.changed"];
        assert_eq!(types, wanted.map(|name| format!("permanence.{name}")));
    }
);
