//! Nothing is removed by one person, under a hold, too early, or in a way that hides tampering.

use serde_json::json;

use super::*;
use crate::on_both_databases;

fn code(answer: Answered, status: u16) -> String {
    answer.expect(status).faults().remove(0).1
}

on_both_databases!(
    async fn it_takes_two_people_with_the_permission(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (case, _) = server.child("CH-1").await;
        let request = of_text(&case, NOTE);
        server.by(ADMINISTRATOR).post("/redactions", request.clone()).await.expect(403);
        let asked = id(&server.request(&request).await.expect(201));
        assert_eq!(code(server.request(&request).await, 409), "already_pending");
        assert_eq!(code(server.decide(OFFICER, &asked, "approved").await, 409), "same_person");
        server.decide(ADMINISTRATOR, &asked, "approved").await.expect(403);

        for _ in 0..2 {
            server.decide(OFFICER, &asked, "rejected").await.expect(200);
        }
        assert_eq!(code(server.decide(HEAD, &asked, "approved").await, 409), "already_decided");
        assert!(server.history(&case).await.contains(NOTE));
        assert!(!tables(database).await["redactions"].contains("Quibble"));
    }

    async fn a_hold_stops_a_request_and_an_approval(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let ((case, _), (other, _)) = (server.child("CH-1").await, server.child("CH-2").await);
        let asked = id(&server.request(&of_text(&case, NOTE)).await.expect(201));
        server
            .by(OFFICER)
            .post("/holds", json!({ "reason": "A public inquiry." }))
            .await
            .expect(201);
        assert_eq!(code(server.decide(HEAD, &asked, "approved").await, 409), "on_hold");
        assert_eq!(code(server.request(&of_text(&other, NOTE)).await, 409), "on_hold");
    }

    async fn a_case_is_disposed_of_after_the_75th_birthday(database: &TestDatabase) {
        let app = start(database).await;
        let (case, _) = (&app, "derby").child("CH-1").await;
        let request = of_case(&case, "retention_ended");
        assert_eq!(code((&app, "derby").request(&request).await, 409), "case_open");
        (&app, "derby").close(&case).await;

        let app = TestApp::with(database.clone(), councils(), "2092-05-04T12:00:00Z", &[]).await;
        assert_eq!(code((&app, "derby").request(&request).await, 409), "still_retained");
        let app = TestApp::with(database.clone(), councils(), "2092-05-05T12:00:00Z", &[]).await;
        assert_eq!((&app, "derby").redact(&request).await["retainUntil"], "2092-05-04");
        (&app, "derby").by(HEAD).get(&format!("/cases/{case}")).await.expect(404);
    }

    async fn a_bad_request_names_its_member_and_not_its_text(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let ((case, event), (_, foreign)) =
            (server.child("CH-100").await, server.child("CH-2").await);
        for (mut body, status, pointer, code) in [
            (json!({ "scope": "text" }), 422, "/text", "required"),
            (json!({ "scope": "text", "text": " .. " }), 422, "/text", "required"),
            (json!({ "scope": "text", "text": "Quib" }), 422, "/text", "not_found"),
            (json!({ "scope": "text", "text": "planning_meeting" }), 422, "/text", "not_found"),
            (json!({ "scope": "text", "text": "2017-05-04" }), 422, "/text", "not_found"),
            (json!({ "scope": "text", "text": "CH-100" }), 409, "/text", "in_use"),
            (
                json!({ "scope": "text", "text": NOTE, "recordId": event }),
                422,
                "/recordId",
                "not_allowed",
            ),
            (json!({ "scope": "record" }), 422, "/recordId", "required"),
            (json!({ "scope": "record", "recordId": foreign }), 422, "/recordId", "not_found"),
            (json!({ "scope": "record", "recordId": case }), 422, "/recordId", "not_allowed"),
            (json!({ "scope": "record", "fact": "Quibble!" }), 422, "/fact", "not_found"),
            (json!({ "scope": "case", "text": NOTE }), 422, "/text", "not_allowed"),
        ] {
            (body["caseId"], body["reason"]) = (json!(case), json!("wrong_child"));
            let refused = server.request(&body).await.expect(status);
            assert_eq!(refused.faults(), [(pointer.to_owned(), code.to_owned())], "{body}");
            assert!(!refused.text.contains("Quib"));
        }
    }

    async fn only_a_redaction_can_change_an_event_and_it_hides_no_tampering(
        database: &TestDatabase,
    ) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (case, _) = server.child("CH-1").await;
        server.redact(&of_text(&case, "Zillah")).await;
        let alter = |more: &str| {
            format!(
                "UPDATE audit_events SET document = replace(document, 'aunt', 'niece'){more} WHERE redacted_by IS NOT NULL"
            )
        };
        for more in
            ["", ", redacted_by = redacted_by + 1", ", redacted_by = NULL", ", actor = 'other'"]
        {
            assert!(
                database.try_run(&alter(more)).await.unwrap_err().contains("append-only"),
                "{more}"
            );
        }

        database.unguard().await;
        database.run(&alter("")).await;
        assert_eq!(server.by(OFFICER).get("/audit-chain").await.json()["intact"], false);
        let asked = id(&server.request(&of_text(&case, "Quibble")).await.expect(201));
        assert_eq!(code(server.decide(HEAD, &asked, "approved").await, 409), "chain_broken");
        assert!(tables(database).await["care_events"].contains("Quibble"));
    }
);
