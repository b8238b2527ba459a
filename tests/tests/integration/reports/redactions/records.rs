//! What each scope removes, and what it leaves.

use serde_json::{Value, json};

use super::*;
use crate::on_both_databases;

async fn hashes(server: &impl Server) -> Vec<Value> {
    let events = server.by(OFFICER).get("/audit-events?limit=200").ok().await;
    events["items"].as_array().expect("items").iter().map(|it| it["hash"].clone()).collect()
}

async fn types_of_events(server: &impl Server) -> Vec<String> {
    let events = server.by(Role::IntegrationClient).get("/events?limit=200").await.json();
    let events = events["items"].as_array().expect("items").iter();
    let redacted =
        events.filter(|it| it["data"]["operation"].as_str().unwrap().contains("Redaction"));
    redacted.map(|it| it["type"].as_str().unwrap().to_owned()).collect()
}

on_both_databases!(
    async fn a_cleared_note_leaves_the_history_and_no_hash_changes(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (case, event) = server.child("CH-1").await;
        let path = format!("/cases/{case}/care-events/{event}");
        server.correct(&path, json!({ "details": { "note": "Nothing to report." } })).await;
        let before = hashes(&server).await;

        let asked = server.request(&of_text(&case, NOTE)).await.expect(201);
        let preview = &server
            .by(HEAD)
            .get(asked.header("location").trim_start_matches("/v1/councils/derby"))
            .await
            .json()["preview"];
        assert_eq!(
            preview["records"],
            json!([{ "kind": "care_event", "id": event, "effect": "history_edited" }])
        );
        assert_eq!((&preview["text"], &preview["reference"]), (&json!(NOTE), &json!("CH-1")));
        assert!(server.history(&case).await.contains(NOTE));
        assert!(types_of_events(&server).await.is_empty());

        let done = server.decide(HEAD, &id(&asked), "approved").await.expect(200).json();
        assert!(done["overwrittenAt"].is_string() && done["preview"].is_null(), "{done}");
        let history = server.history(&case).await;
        assert!(history.contains("[removed]") && history.contains("Nothing to report."));
        assert!(!stored(database).await.contains("quibble"));
        assert!(hashes(&server).await.starts_with(&before));
        assert_eq!(
            server.by(OFFICER).get("/audit-chain?compareRecords=true").await.json()["intact"],
            true
        );
        assert_eq!(types_of_events(&server).await, ["permanence.redaction.changed"]);
        let log = server.by(OFFICER).get("/redactions?status=approved").await.json();
        assert_eq!(log["items"], json!([done]));
    }

    async fn one_event_can_be_redacted_twice_and_another_child_keeps_the_text(
        database: &TestDatabase,
    ) {
        let app = start(database).await;
        let server = (&app, "derby");
        let ((case, event), (other, _)) = (server.child("CH-1").await, server.child("CH-2").await);
        let path = format!("/cases/{case}/care-events/{event}");
        let read = server.by(ADMINISTRATOR).get(&path).await;
        server.redact(&of_text(&case, "Zillah Quibble")).await;
        server.redact(&of_text(&case, " the move ")).await;
        let note = &server.by(ADMINISTRATOR).get(&path).await.json()["details"]["note"];
        assert_eq!(note, "Her aunt [removed] spoke of [removed].");
        assert!(!server.history(&case).await.contains("Quibble"));
        assert!(server.history(&other).await.contains(NOTE));

        // A form that was opened before the redaction cannot bring the text back.
        let stale = server.by(ADMINISTRATOR).request(Method::PATCH, &path).if_match(read.etag());
        stale.merge_patch(&json!({ "details": { "note": NOTE } })).send().await.expect(412);
    }

    async fn a_retry_does_not_bring_back_a_text_or_a_record(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (case, _) = server.child("CH-1").await;
        let add = |key: &str, note: &str| {
            let event = json!({ "kind": "planning_meeting", "startedOn": "2025-03-03", "details": { "note": note } });
            server.by(ADMINISTRATOR).post(&format!("/cases/{case}/care-events"), event).key(key)
        };
        let [first, second, third] = [(); 3].map(|()| uuid::Uuid::now_v7().to_string());
        add(&first, "Barnaby Crumb came.").created().await;
        let wrong = add(&second, "It is about Ottoline.").created().await;
        let untouched = add(&third, "Nobody came.").created().await;
        server.redact(&of_text(&case, "Crumb")).await;
        let whole = json!({ "caseId": case, "scope": "record", "recordId": wrong["id"], "reason": "entered_in_error" });
        server.redact(&whole).await;

        add(&first, "Barnaby Crumb came.").await.problem(422, "key_reused");
        add(&second, "It is about Ottoline.").await.problem(422, "key_reused");
        assert_eq!(add(&third, "Nobody came.").created().await, untouched);
        let left = stored(database).await;
        assert!(!left.contains("crumb") && !left.contains("ottoline"));
    }

    async fn a_name_does_not_stay_in_an_idempotency_key(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (case, _) = server.child("CH-1").await;
        let add = |key: &str, note: &str| {
            let event = json!({ "kind": "planning_meeting", "startedOn": "2025-03-03", "details": { "note": note } });
            server.by(ADMINISTRATOR).post(&format!("/cases/{case}/care-events"), event).key(key)
        };
        add("visit-of-Crumb", "Somebody came.").created().await;
        add("visit_of_Tolvex", "Barnaby Crumb left.").created().await;
        let wrong = add("call-Ottoline", "It is about Ottoline.").created().await;
        server.redact(&of_text(&case, "Crumb")).await;
        let whole = json!({ "caseId": case, "scope": "record", "recordId": wrong["id"], "reason": "entered_in_error" });
        server.redact(&whole).await;

        let left = stored(database).await;
        for name in ["crumb", "tolvex", "ottoline"] {
            assert!(!left.contains(name), "{name}");
        }
    }

    async fn the_preview_names_another_spelling_that_stays(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (case, _) = server.child("CH-1").await;
        server.correct(&format!("/cases/{case}"), json!({ "familyName": "QUIBBLE" })).await;
        let preview = server.redact(&of_text(&case, "Quibble")).await;
        assert_eq!(
            preview["remaining"],
            json!([{ "kind": "case", "id": case, "caseId": null, "member": "familyName" }])
        );
    }

    async fn one_word_leaves_a_form_and_the_stored_preview(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (case, _) = server.child("CH-1").await;
        let form =
            json!({ "form": "agency_ssw_report", "content": { "abilityContact": "cannabis" } });
        server
            .by(ADMINISTRATOR)
            .post(&format!("/cases/{case}/form-submissions"), form)
            .await
            .expect(201);
        let ask = server.by(OFFICER).request(Method::POST, "/redactions").key("first");
        let asked = ask.json(&of_text(&case, "cannabis")).send().await.expect(201);
        server.decide(HEAD, &id(&asked), "approved").await.expect(200);
        assert!(!stored(database).await.contains("cannabis"));
    }

    async fn a_record_or_a_fact_goes_with_its_history(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (case, event) = server.child("CH-1").await;
        let fact = format!("/cases/{case}/facts/planContested");
        let put = async || {
            let put = server.by(ADMINISTRATOR).request(Method::PUT, &fact);
            assert!(put.json(&json!({ "value": true })).send().await.status < 300);
        };
        put().await;
        let of_record = |name: &str, value: &str| json!({ "caseId": case, "scope": "record", name: value, "reason": "wrong_child" });
        server.redact(&of_record("recordId", &event)).await;
        server.redact(&of_record("fact", "planContested")).await;

        server
            .by(ADMINISTRATOR)
            .get(&format!("/cases/{case}/care-events/{event}"))
            .await
            .expect(404);
        server.by(ADMINISTRATOR).get(&fact).await.expect(404);
        let history = server.history(&case).await;
        assert!(
            !history.contains("2025-02-03") && !history.contains("plan_contested"),
            "{history}"
        );
        let then =
            server.by(HEAD).get(&format!("/cases/{case}/as-of?at={NOW}")).await.expect(200).text;
        assert!(then.contains("Finch") && !then.contains(&event), "{then}");
        let types = types_of_events(&server).await;
        assert_eq!(
            [&types[0], &types[2]],
            ["permanence.care_event.removed", "permanence.case_fact.removed"]
        );

        put().await;
        assert_eq!(
            server.by(OFFICER).get("/audit-chain?compareRecords=true").await.json()["intact"],
            true
        );
    }

    async fn a_corrected_date_of_birth_goes_with_the_earlier_versions(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (case, _) = server.child("CH-1").await;
        let path = format!("/cases/{case}");
        let sitting = json!({ "heldOn": "2026-03-25", "location": "Room 2; Wren Finch attends" });
        server.by(ADMINISTRATOR).post("/sittings", sitting).await.expect(201);
        server.correct(&path, json!({ "dateOfBirth": "2018-06-07", "familyName": "Linnet" })).await;
        let earlier = json!({ "caseId": case, "scope": "earlier_versions", "recordId": case, "reason": "wrong_child" });
        server.redact(&earlier).await;

        let left = stored(database).await;
        assert!(!left.contains("2017-05-04") && !left.contains("finch"));
        assert!(server.history(&case).await.contains("2018-06-07"));
        assert_eq!(server.by(ADMINISTRATOR).get(&path).await.json()["familyName"], "Linnet");
        assert_eq!(
            server.request(&earlier).await.faults(),
            [("/recordId".to_owned(), "not_found".to_owned())]
        );
    }

    async fn a_disposal_covers_the_duplicates_and_frees_the_references(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let ((case, _), (duplicate, _)) = (server.child("CH-1").await, server.child("CH-2").await);
        let merge = json!({ "caseId": case, "duplicateId": duplicate, "reason": "Entered twice." });
        server.by(ADMINISTRATOR).post("/case-merges", merge).await.expect(200);
        server.close(&case).await;
        let refused = server.request(&of_case(&duplicate, "wrong_child")).await.expect(409);
        assert_eq!(refused.faults()[0].1, "case_merged");

        server.redact(&of_case(&case, "wrong_child")).await;
        let left = stored(database).await;
        assert!(
            ["finch", "quibble", "ch-1", "ch-2", "2017-05-04"].iter().all(|it| !left.contains(it))
        );
        assert_eq!(types_of_events(&server).await[..2], ["permanence.case.removed"; 2]);
        server.by(HEAD).get(&format!("/cases/{duplicate}/history")).await.expect(404);
        server.child("CH-2").await;
    }

    async fn a_disposal_after_an_undone_merge_reaches_the_other_log(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let (twin, _) = server.child("TWIN-1").await;
        let case = json!({ "reference": "CH-1", "dateOfBirth": "2017-05-04" });
        let case = id(&server.by(ADMINISTRATOR).post("/cases", case).await.expect(201));
        let merge = json!({ "caseId": case, "duplicateId": twin, "reason": "Entered twice." });
        server.by(ADMINISTRATOR).post("/case-merges", merge).await.expect(200);
        let undo = json!({ "reason": "They are twins." });
        server.by(ADMINISTRATOR).post(&format!("/cases/{twin}/merge-undo"), undo).await.expect(200);
        server.close(&twin).await;

        server.redact(&of_case(&twin, "wrong_child")).await;
        let left = stored(database).await;
        let found: Vec<_> =
            ["quibble", "twin-1", "finch"].into_iter().filter(|it| left.contains(it)).collect();
        assert!(found.is_empty(), "{found:?}");
        assert!(server.history(&case).await.contains("CH-1"));
    }
);
