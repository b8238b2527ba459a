//! Request bodies are read as the API specification describes them, and errors use its terms.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::anytown::{anytown, at, open, user};
use crate::on_both_databases;

/// The first error of a problem: pointer, code and message.
fn fault(problem: &Value) -> (&str, &str, &str) {
    let text = |name: &str| problem["errors"][0][name].as_str().unwrap_or_default();
    (text("pointer"), text("code"), text("message"))
}

on_both_databases!(
    async fn dates_and_timestamps_have_one_format(database: &TestDatabase) {
        let app = anytown(database).await;
        let caller = user(&app, "head", Role::HeadOfService);
        let day = "Expected a date such as 2026-03-02.";
        for (born, code) in [
            (json!("2018-2-3"), "invalid_value"),
            (json!("2018-02-30"), "invalid_value"),
            (json!("+2018-2-03"), "invalid_value"),
            (json!("2018-02-03T00:00:00Z"), "invalid_value"),
            (json!(20_180_203), "wrong_type"),
        ] {
            let body = json!({ "reference": "CH-1", "dateOfBirth": born });
            let refused = caller.post("/cases", &body).await.problem(422, "invalid");
            assert_eq!(fault(&refused), ("/dateOfBirth", code, day), "{born}");
        }
        let case = open(&app, "CH-2").await;
        for (rest, pointer) in
            [("checkpoints?asOf=2026-3-2", "/asOf"), ("as-of?at=2026-03-02%2009:00:00Z", "/at")]
        {
            let refused =
                caller.get(&format!("/cases/{case}/{rest}")).await.problem(400, "bad_query");
            assert_eq!(
                (fault(&refused).0, fault(&refused).1),
                (pointer, "invalid_value"),
                "{rest}"
            );
        }
        let place = at(&format!("/cases/{case}"));
        let patch = caller.patch(&place, json!({ "dateOfBirth": "2018-2-3" })).if_match("*");
        assert_eq!(
            fault(&patch.send().await.problem(422, "invalid")),
            ("/dateOfBirth", "invalid_value", day)
        );
        let patch = caller.patch(&place, json!({ "dateOfBirth": null })).if_match("*");
        patch.send().await.expect(200);
    }

    async fn an_array_is_not_accepted_as_an_object(database: &TestDatabase) {
        let app = anytown(database).await;
        let caller = user(&app, "head", Role::HeadOfService);
        let case = open(&app, "CH-1").await;
        let events = format!("/cases/{case}/care-events");
        let body = json!({ "kind": "review", "startedOn": "2026-01-14", "details": [] });
        let refused = caller.post(&events, &body).await.problem(422, "invalid");
        assert_eq!(fault(&refused), ("/details", "wrong_type", "Expected an object."));
        let made = caller
            .post("/sittings", json!({ "from": "2026-03-01", "to": "2026-03-31" }))
            .created()
            .await;
        let sitting = made["made"][0]["id"].as_str().expect("a sitting").to_owned();
        let place = at(&format!("/sittings/{sitting}/attendance"));
        for (present, pointer, expected) in [
            (json!([["panel_chair", "member"]]), "/present/0", "Expected an object."),
            (json!({ "role": "panel_chair" }), "/present", "Expected an array."),
        ] {
            let put = caller.put(&place, json!({ "present": present })).if_match("*");
            let refused = put.send().await.problem(422, "invalid");
            assert_eq!(fault(&refused), (pointer, "wrong_type", expected));
        }
        let refused = caller
            .post("/evaluations/quorum", json!({ "facts": [] }))
            .await
            .problem(422, "invalid");
        assert_eq!(fault(&refused), ("/facts", "wrong_type", "Expected an object."));
    }

    async fn clearing_a_required_member_is_an_error(database: &TestDatabase) {
        let app = anytown(database).await;
        let caller = user(&app, "head", Role::HeadOfService);
        let case = open(&app, "CH-1").await;
        let path = format!("/cases/{case}");
        let body = json!({ "reference": null });
        let refused = caller.patch(&path, body).if_match("*").await.problem(422, "invalid");
        assert_eq!((fault(&refused).0, fault(&refused).1), ("/reference", "invalid_value"));
    }

    async fn invalid_facts_give_the_same_error_everywhere(database: &TestDatabase) {
        let app = anytown(database).await;
        let caller = user(&app, "head", Role::HeadOfService);
        let case = open(&app, "CH-1").await;
        let made = caller
            .post("/sittings", json!({ "from": "2026-03-01", "to": "2026-03-31" }))
            .created()
            .await;
        let booking = json!({
            "caseId": case, "sittingId": made["made"][0]["id"], "requestType": "permanence_plan",
            "requestedBy": "social_worker", "facts": { "noSuchFact": 1 }
        });
        let unknown =
            ("/facts/noSuchFact", "unknown_fact", "This fact is not in the council's dictionary.");
        let asked =
            caller.post("/evaluations/quorum", json!({ "facts": { "noSuchFact": 1 } })).await;
        assert_eq!(fault(&asked.problem(422, "invalid")), unknown);
        let booked = caller.post("/bookings", &booking).await;
        assert_eq!(fault(&booked.problem(422, "invalid")), unknown);
    }

    async fn a_compressed_body_is_unsupported_not_malformed(database: &TestDatabase) {
        let app = anytown(database).await;
        let caller = user(&app, "head", Role::HeadOfService);
        let request = caller.post("/cases", json!({ "reference": "CH-1" }));
        request.header("content-encoding", "gzip").await.problem(415, "unsupported_media_type");
        let change = json!({ "reference": "CH-1" });
        caller.post("/cases", change).header("content-encoding", "identity").await.expect(201);
    }
);
