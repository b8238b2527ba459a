//! The kinds of event in the API description and in webhooks.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{ADMINISTRATOR, CLIENT, Council, HEAD};
use crate::on_both_databases;
use crate::support::{Callers, NOW, Spec, TestApp, councils, id};

on_both_databases!(
    async fn a_webhook_for_an_unknown_kind_gets_a_warning(database: &TestDatabase) {
        let private = [("PERMANENCE__WEBHOOKS__ALLOW_PRIVATE_ADDRESSES", "true")];
        let app = TestApp::with(database.clone(), councils(), NOW, &private).await;
        let council = Council { app, code: "derby" };
        let kinds = [
            "case",
            "paper",
            "decisions",
            "Papers",
            "permanence.case_fact.created",
            "careEvent",
            "zebra",
        ];
        let url = format!("{}/health/live", council.app.address());
        let made = council
            .post(CLIENT, "/webhooks", json!({ "url": url, "recordKinds": kinds }))
            .success()
            .await;
        let path = format!("/webhooks/{}", id(&made["webhook"]));
        let warnings = made["webhook"]["warnings"].as_array().expect("warnings");
        let meant = ["paperwork", "decision", "paperwork", "case_fact", "care_event", "recordKind"];
        assert_eq!(warnings.len(), meant.len(), "{made}");
        for ((warning, meant), index) in warnings.iter().zip(meant).zip(1..) {
            assert_eq!(warning["pointer"], format!("/recordKinds/{index}"));
            assert!(warning["message"].to_string().contains(&format!("`{meant}`")), "{warning}");
        }
        assert_eq!(council.get(CLIENT, &path).ok().await["warnings"], json!(warnings));
        let corrected = council
            .by(CLIENT)
            .patch_json(&path, json!({ "recordKinds": ["paperwork"] }))
            .success()
            .await;
        assert_eq!(corrected["warnings"], json!([]));
    }

    async fn only_the_current_format_describes_the_request_to_a_webhook(database: &TestDatabase) {
        let app = TestApp::on(database.clone()).await;
        let read = async |path: &str| app.get(path).ok().await;
        let request = &read("/openapi.json").await["webhooks"]["change"]["post"];
        let body = &request["requestBody"]["content"]["application/cloudevents+json"];
        assert_eq!(body["example"]["specversion"], "1.0", "{request}");
        assert_eq!(Spec::of_this_build().violations(&body["schema"], &body["example"]), [""; 0]);
        for (path, schemas) in
            [("/openapi-3.0.json", "/components/schemas"), ("/openapi-2.0.json", "/definitions")]
        {
            let older = read(path).await;
            assert!(older["webhooks"].is_null(), "{path}");
            let kind =
                &older.pointer(schemas).expect("schemas")["EventData"]["properties"]["recordKind"];
            assert!(kind["description"].to_string().contains("`paperwork`"), "{path}: {kind}");
        }
    }

    async fn a_follower_of_a_restricted_case_needs_access_to_go_on(database: &TestDatabase) {
        let council = Council::at(database, "derby", NOW).await;
        let (case, sitting) =
            (council.case("CH-1").await, council.sitting("2026-03-25", "Room 2").await);
        let (path, feed) =
            (format!("/cases/{}", id(&case)), format!("/events?caseId={}", id(&case)));
        council.book(&case, &sitting, "permanent_fostering_match").await;
        let restrict = json!({ "restricted": true, "reason": "Her aunt works here.", "people": ["test-head_of_service"] });
        council.put(HEAD, &format!("{path}/restriction"), restrict).success().await;
        council.by(HEAD).patch_json(&path, json!({ "team": "south" })).success().await;
        let events = council.get(CLIENT, &feed).ok().await["items"].clone();
        assert_eq!(events.as_array().map(Vec::len), Some(1), "{events}");
        assert_eq!(
            events[0]["data"],
            json!({ "operation": "setCaseRestriction", "recordKind": "case", "recordId": case["id"], "caseId": case["id"],
                "recordVersion": 2, "restricted": true, "path": format!("/v1/councils/derby{path}") })
        );
        council.get(CLIENT, &path).await.expect(404);
        let child = json!({ "id": "case-CH-1", "reference": "CH-1", "givenName": "Robin", "careEvents": [] });
        council.post(CLIENT, "/external/lcs/cases", json!({ "cases": [child] })).success().await;
        assert_eq!(council.get(HEAD, &path).ok().await["givenName"], "Robin");

        let grant =
            json!({ "person": "test-integration_client", "reason": "It writes our case notes." });
        council.post(HEAD, &format!("{path}/access"), grant).success().await;
        assert_eq!(council.get(CLIENT, &path).ok().await["team"], "south");
        let events = council.get(CLIENT, &feed).ok().await["items"].to_string();
        assert!(events.contains("createBooking") && events.contains("updateCase"), "{events}");
    }

    async fn the_addresses_of_events_work_after_a_merge_and_its_undo(database: &TestDatabase) {
        let council = Council::at(database, "derby", NOW).await;
        let (case, duplicate, other) =
            (council.case("CH-1").await, council.case("CH-2").await, council.case("CH-3").await);
        let review = json!({ "kind": "review", "startedOn": "2026-01-05" });
        let review = council
            .post(CLIENT, &format!("/cases/{}/care-events", id(&duplicate)), review)
            .success()
            .await;
        council
            .book(
                &duplicate,
                &council.sitting("2026-03-25", "Room 2").await,
                "permanent_fostering_match",
            )
            .await;
        council.post(ADMINISTRATOR, "/actions", json!({ "description": "Visit her.", "caseId": duplicate["id"], "responsibleRole": "social_worker" })).success().await;
        council
            .post(
                ADMINISTRATOR,
                "/actions",
                json!({ "description": "Book a room.", "responsibleRole": "panel_administrator" }),
            )
            .success()
            .await;
        let at = |case: &Value| format!("/cases/{}/care-events/{}", id(case), id(&review));
        let merge = json!({ "caseId": case["id"], "duplicateId": duplicate["id"], "reason": "Entered twice." });
        let undo = (
            format!("/cases/{}/merge-undo", id(&duplicate)),
            json!({ "reason": "They are twins." }),
        );
        for ((path, body), owner) in
            [(("/case-merges".to_owned(), merge), &case), (undo, &duplicate)]
        {
            council.post(CLIENT, &path, body).success().await;
            for event in council.get(CLIENT, "/events?limit=200").ok().await["items"]
                .as_array()
                .expect("events")
            {
                let path = event["data"]["path"].as_str().expect("a path");
                council.get(CLIENT, &path.replace("/v1/councils/derby", "")).ok().await;
            }
            for case in [&case, &duplicate] {
                assert_eq!(council.get(CLIENT, &at(case)).ok().await["caseId"], owner["id"]);
            }
            council.get(CLIENT, &at(&other)).await.expect(404);
        }
        let path = format!("/cases/{}/restriction", id(&duplicate));
        council
            .put(HEAD, &path, json!({ "restricted": true, "reason": "Adopted." }))
            .success()
            .await;
        council.get(CLIENT, &at(&case)).await.expect(404);
    }

    async fn a_follow_up_is_read_as_its_list_has_it(database: &TestDatabase) {
        let council = Council::at(database, "derby", NOW).await;
        let (case, sitting) =
            (council.case("CH-1").await, council.sitting("2026-03-25", "Room 2").await);
        council.book(&case, &sitting, "permanent_fostering_match").await;
        let council = Council::at(database, "derby", "2026-03-20T09:00:00Z").await;
        let listed = council
            .by(ADMINISTRATOR)
            .tasks(&format!("kind=notice&caseId={}", id(&case)))
            .await
            .remove(0);
        let path = format!("/follow-ups/{}", id(&listed));
        let mut alone = council.get(Role::SocialWorker, &path).ok().await;
        assert!(alone.as_object_mut().unwrap().remove("notOffered").is_some());
        assert_eq!(alone, listed);
        for stranger in [Role::TeamManager, Role::PanelMember] {
            council.get(stranger, &path).await.problem(404, "not_found");
        }
    }
);
