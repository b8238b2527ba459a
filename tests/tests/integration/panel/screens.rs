//! A front end needs one or two calls for each of its screens.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{book, booking, case};
use crate::on_both_databases;
use crate::support::{Callers, Day};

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
);
