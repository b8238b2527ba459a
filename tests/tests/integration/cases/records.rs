//! Care events and facts are validated, all errors are returned together, and earlier values are kept in the history.

use permanence_api::auth::Role;
use serde_json::json;

use super::open;
use crate::on_both_servers;

on_both_servers!(
    async fn a_care_event_is_recorded_changed_and_withdrawn(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        let made = open(&caller, "CH-1", "Finch").await;
        let events = format!("{}/care-events", made.header("location"));
        let body = json!({
            "kind": "episode",
            "startedOn": "2025-01-10",
            "details": { "start": "S", "legalStatus": "V2", "placement": "U6", "note": "x" },
        });
        let event = caller.post(&events, &body).await.expect(201);
        assert_eq!(event.json()["details"], body["details"]);
        let place = event.header("location").to_owned();
        let mut stored = event.json();
        assert_eq!(stored["warnings"].take(), json!([]));
        assert_eq!(caller.get(&place).ok().await, stored);
        let patch = |body| caller.patch(&place, &body).if_match("*").send();
        let change =
            json!({ "endedOn": "2025-02-01", "details": { "legalStatus": "C2", "note": null } });
        let changed = patch(change).await.expect(200);
        assert_eq!(
            changed.json()["details"],
            json!({ "start": "S", "legalStatus": "C2", "placement": "U6" })
        );
        let wrong = patch(json!({ "details": { "legalStatus": 7 } })).await;
        assert_eq!(wrong.status, 422);
        assert_eq!(wrong.faults(), [("/details/legalStatus".to_owned(), "wrong_type".to_owned())]);
        let wrong = patch(json!({ "details": { "legalStatus": null } })).await;
        assert_eq!(wrong.faults(), [("/details/legalStatus".to_owned(), "required".to_owned())]);
        let withdrawn = patch(json!({ "withdrawnOn": "2026-03-02", "why": "Another child's." }))
            .await
            .expect(200);
        assert_eq!(
            (withdrawn.etag(), &withdrawn.json()["withdrawnOn"]),
            ("\"v3\"", &json!("2026-03-02"))
        );
        let listed = caller.get(&format!("{events}?kind=episode")).ok().await;
        let mut expected = withdrawn.json();
        (expected["counts"], expected["warnings"]) = (json!(false), json!(null));
        assert_eq!(listed["items"], json!([expected]));
        let none = caller.get(&format!("{events}?kind=review")).ok().await;
        assert_eq!(none["items"], json!([]));
    }

    async fn all_errors_of_a_care_event_are_returned_together(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        let made = open(&caller, "CH-1", "Finch").await;
        let events = format!("{}/care-events", made.header("location"));
        let body = json!({ "kind": "episode", "endedOn": "2025-01-10", "details": { "placement": "U66", "attended": [] } });
        let refused = caller.post(&events, &body).await;
        refused.problem(422, "invalid");
        let faults: Vec<_> = refused.faults().into_iter().map(|(pointer, _)| pointer).collect();
        assert_eq!(
            faults,
            ["/startedOn", "/details/legalStatus", "/details/placement", "/details/attended"]
        );
        assert!(!refused.text.contains("U66"), "the error must not repeat the value");
        let strange = json!({ "kind": "episode", "details": { "colour": "red" } });
        let refused = caller.post(&events, &strange).await;
        assert_eq!((refused.status, refused.faults()[0].0.as_str()), (422, "/details/colour"));
    }

    async fn a_fact_is_changed_only_with_its_current_version(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        let made = open(&caller, "CH-1", "Finch").await;
        let facts = format!("{}/facts", made.header("location"));
        let place = format!("{facts}/gatewayDecisionOn");
        caller.get(&place).await.problem(404, "not_found");
        let put = |body| caller.put(&place, &body);
        let said =
            put(json!({ "value": "2026-01-05", "note": "By letter." })).send().await.expect(200);
        assert_eq!((said.etag(), &said.json()["name"]), ("\"v1\"", &json!("gatewayDecisionOn")));
        put(json!({ "value": "2026-01-06" })).send().await.problem(428, "precondition_required");
        put(json!({ "value": "2026-01-06" }))
            .if_match("\"v9\"")
            .send()
            .await
            .problem(412, "version_conflict");
        let changed = put(json!({ "value": null })).if_match("\"v1\"").send().await.expect(200);
        assert_eq!((changed.etag(), &changed.json()["value"]), ("\"v2\"", &json!(null)));
        let listed = caller.get(&facts).ok().await;
        let items = listed["items"].as_array().unwrap();
        let names: Vec<&str> = items.iter().filter_map(|fact| fact["name"].as_str()).collect();
        assert_eq!((names, &items[1]), (vec!["dateOfBirth", "gatewayDecisionOn"], &changed.json()));
        let wrong = put(json!({ "value": "soon" })).if_match("\"v2\"").send().await;
        wrong.problem(422, "invalid");
        assert_eq!(wrong.faults(), [("/value".to_owned(), "wrong_type".to_owned())]);
        let unknown = caller.put(&format!("{facts}/favouriteColour"), json!({ "value": "red" }));
        unknown.send().await.problem(404, "not_found");
        let history = format!("{}/history", made.header("location"));
        let history = caller.get(&history).ok().await;
        assert_eq!(history["items"][0]["differences"][1]["before"], "2026-01-05");
    }

    async fn records_of_a_case_out_of_scope_get_404(app: &TestApp) {
        let all = app.client("derby", Role::IntegrationClient);
        let made = open(&all, "CH-1", "Finch").await;
        let place = made.header("location");
        let stranger = app.user("derby", "sw-2", Role::SocialWorker, &[]);
        for path in ["history", "timeline", "as-of?at=2026-03-02T09:30:00Z", "care-events", "facts"]
        {
            stranger.get(&format!("{place}/{path}")).await.problem(404, "not_found");
        }
        let event = json!({ "kind": "review", "startedOn": "2026-02-01" });
        let asked = stranger.post(&format!("{place}/care-events"), &event).await;
        asked.problem(404, "not_found");
        let asked =
            stranger.put(&format!("{place}/facts/gatewayDecisionOn"), json!({ "value": null }));
        asked.send().await.problem(404, "not_found");
    }
);
