//! A front end needs one or two calls for each of its screens, and sends several entries at once.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{book, booking, case};
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

on_both_databases!(
    async fn one_call_returns_everything_about_a_child(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sittings = day.make_sittings("2026-03-01", "2026-03-31").await;
        let child = case(&day, "CH-1").await;
        let episode = json!({ "kind": "episode", "startedOn": "2025-01-10", "details": { "start": "S", "legalStatus": "C2", "placement": "U6" } });
        day.post(Role::HeadOfService, &format!("/cases/{child}/care-events"), &episode)
            .await
            .expect(201);
        let item =
            book(&day, &booking(&child, &sittings[0].1, "special_guardianship_support")).await;
        let body = json!({ "caseId": child, "requestType": "special_guardianship_support", "decidedBy": "head_of_service",
            "outcome": "approved", "rationale": "The carers cannot wait for the panel.", "reason": "The carers move this week." });
        day.post(Role::HeadOfService, "/urgent-decisions", &body).await.expect(201);
        let path = format!("/cases/{child}/overview");
        let all = day.get(Role::HeadOfService, &path).ok().await;
        let list =
            async |path: String| day.get(Role::HeadOfService, &path).ok().await["items"].clone();
        assert_eq!(
            all["case"],
            day.get(Role::HeadOfService, &format!("/cases/{child}")).await.json()
        );
        assert_eq!(all["facts"], list(format!("/cases/{child}/facts?limit=200")).await);
        assert_eq!(all["careEvents"], list(format!("/cases/{child}/care-events")).await);
        assert_eq!(all["bookings"], list(format!("/bookings?caseId={child}")).await);
        assert_eq!(all["bookings"][0]["id"], item["id"]);
        assert_eq!(all["decisions"], list(format!("/decisions?caseId={child}")).await);
        assert_eq!(all["exceptions"], list(format!("/exceptions?caseId={child}&limit=200")).await);
        assert!(!all["exceptions"].as_array().expect("findings").is_empty(), "{all}");
        assert!(!all["tasks"].as_array().expect("tasks").is_empty(), "{all}");
        for name in ["exceptionReports", "trackerEntries", "formSubmissions"] {
            assert_eq!(all[name], json!([]), "{name}");
        }
        let adviser = day.get(Role::LegalAdviser, &path).ok().await;
        assert_eq!(
            (&adviser["exceptions"], &adviser["trackerEntries"]),
            (&Value::Null, &Value::Null)
        );
        assert!(adviser["bookings"].is_array());
        // A second role that does not cover the child adds nothing, and takes nothing away.
        let roles = [Role::LegalAdviser, Role::SocialWorker];
        let both = day.app.mint("test-legal_adviser", &["derby"], &roles, &[], 3600);
        let seen = day.app.client_with("derby", &both).get(&path).ok().await;
        assert_eq!((&seen["facts"], &seen["exceptions"]), (&adviser["facts"], &Value::Null));
        assert_eq!(seen["bookings"][0]["id"], item["id"]);
        day.get(Role::PerformanceAnalyst, &path).await.problem(403, "forbidden");
    }

    async fn each_entry_of_a_request_has_its_own_result(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sittings = day.make_sittings("2026-03-01", "2026-04-30").await;
        let child = case(&day, "CH-1").await;
        let item =
            id(&book(&day, &booking(&child, &sittings[0].1, "permanent_fostering_match")).await);
        let nobody = "01980f0e-8a70-7c55-9d36-1b1f5a8f0c11";
        let body = json!({ "papers": [
            { "bookingId": item, "document": "child_chronology" },
            { "bookingId": nobody, "document": "child_chronology" },
            { "bookingId": item, "document": "child_chronology", "approvals": ["caretaker"] }
        ] });
        let send = async || {
            day.post(Role::PanelAdministrator, "/papers", &body).key("papers-1").await.expect(200)
        };
        let first = send().await;
        let results = first.json();
        assert_eq!(results["refused"], 2, "{results}");
        let said = |index: usize| {
            (
                results["results"][index]["done"].clone(),
                results["results"][index]["problem"]["code"].clone(),
            )
        };
        assert_eq!(said(0), (json!(true), Value::Null));
        assert_eq!(said(1), (json!(false), json!("not_found")));
        assert_eq!(said(2), (json!(false), json!("invalid")));
        assert_eq!(results["results"][2]["problem"]["errors"][0]["pointer"], "/approvals/0");
        assert_eq!(send().await.text, first.text);
        let view = day.get(Role::PanelAdministrator, &format!("/bookings/{item}")).ok().await;
        assert_eq!(
            view["papers"].as_array().map(Vec::len),
            Some(1),
            "a repeated request adds nothing: {view}"
        );

        let version = async |sitting: &str| {
            day.get(Role::PanelAdministrator, &format!("/sittings/{sitting}"))
                .await
                .etag()
                .to_owned()
        };
        let there = json!({ "present": [{ "role": "head_of_service", "capacity": "member" }] });
        let body = json!({ "sittings": [
            { "sittingId": sittings[0].1, "etag": version(&sittings[0].1).await, "attendance": there },
            { "sittingId": sittings[1].1, "etag": "\"v9\"", "attendance": there }
        ] });
        let results = day.post(Role::PanelAdministrator, "/attendance-lists", &body).ok().await;
        assert_eq!(
            (&results["results"][0]["done"], &results["results"][1]["problem"]["code"]),
            (&json!(true), &json!("version_conflict"))
        );

        let urgent = json!({ "caseId": child, "requestType": "special_guardianship_support", "decidedBy": "head_of_service",
            "outcome": "approved", "rationale": "The carers cannot wait for the panel.", "reason": "The carers move this week." });
        day.post(Role::HeadOfService, "/urgent-decisions", &urgent).await.expect(201);
        let open = day.get(Role::PanelAdministrator, "/actions?status=open&limit=200").ok().await;
        let open = open["items"].as_array().expect("actions").clone();
        let done = |one: &Value| json!({ "actionId": one["id"], "etag": one["etag"], "evidence": [{ "title": "Visit", "reference": "DOC-1" }] });
        let mut actions: Vec<Value> = open.iter().map(done).collect();
        actions.push(json!({ "actionId": nobody, "etag": "\"v1\"" }));
        let results = day
            .post(Role::PanelAdministrator, "/action-completions", json!({ "actions": actions }))
            .ok()
            .await;
        assert_eq!(results["refused"], 1, "{results}");
        let left =
            day.get(Role::PanelAdministrator, "/actions?status=open&status=overdue").ok().await;
        assert_eq!(left["items"], json!([]));
        let done = day.get(Role::PanelAdministrator, "/actions?status=completed").ok().await;
        assert_eq!(done["items"][0]["details"]["evidence"][0]["reference"], "DOC-1");
    }
);
