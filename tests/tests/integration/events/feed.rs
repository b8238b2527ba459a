//! The feed returns every change once and in order, from any point on, and nothing about its content.

use std::collections::BTreeSet;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use crate::on_both_databases;
use crate::support::{Callers, Day};

/// All events after a position, read in pages of three.
async fn feed(day: &Day, query: &str) -> Vec<Value> {
    day.by(Role::IntegrationClient).all(&format!("/events?limit=3{query}")).await
}

fn sequence(event: &Value) -> i64 {
    event["sequence"].as_str().expect("a text").parse().expect("a number")
}

fn types(events: &[Value]) -> Vec<&str> {
    events.iter().map(|event| event["type"].as_str().expect("a type")).collect()
}

async fn open(day: &Day, reference: &str) -> Value {
    day.by(Role::HeadOfService).case(reference).set("givenName", "Wren").create().await
}

on_both_databases!(
    async fn a_client_can_follow_all_changes_from_any_point(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let mut cases = Vec::new();
        for number in 1..=4 {
            cases.push(open(&day, &format!("CH-{number}")).await);
        }
        // Reads are no changes.
        day.get(Role::HeadOfService, "/cases").await.expect(200);
        let all = feed(&day, "").await;
        assert_eq!(types(&all), ["permanence.case.created"; 4]);
        let subjects: Vec<&Value> = all.iter().map(|event| &event["subject"]).collect();
        assert_eq!(subjects, cases.iter().map(|case| &case["id"]).collect::<Vec<_>>());
        assert_eq!(
            (&all[0]["specversion"], &all[0]["source"]),
            (&json!("1.0"), &json!("/v1/councils/derby"))
        );
        let text = json!(all).to_string();
        assert!(!text.contains("CH-1") && !text.contains("Wren"), "{text}");
        assert_eq!(
            all.iter().map(|event| event["id"].to_string()).collect::<BTreeSet<_>>().len(),
            4
        );

        let path = format!("/cases/{}", cases[1]["id"].as_str().expect("an id"));
        let body = json!({ "team": "north" });
        day.patch(Role::HeadOfService, &path, body).if_match("*").await.expect(200);
        let last = sequence(&all[3]);
        let new = feed(&day, &format!("&since={last}")).await;
        assert_eq!(types(&new), ["permanence.case.changed"]);
        assert_eq!(
            (&new[0]["data"]["recordVersion"], &new[0]["data"]["operation"]),
            (&json!(2), &json!("updateCase"))
        );
        assert!(sequence(&new[0]) > last);
        assert_eq!(
            feed(&day, "").await,
            [all, new].concat(),
            "the feed is the same from its beginning"
        );
        let own = feed(&day, &format!("&caseId={}", cases[1]["id"].as_str().expect("an id"))).await;
        assert_eq!(types(&own), ["permanence.case.created", "permanence.case.changed"]);
        day.get(Role::PanelAdministrator, "/events").await.problem(403, "forbidden");
    }

    async fn a_restricted_case_has_only_its_restriction_in_the_feed(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let (first, second) = (open(&day, "CH-1").await, open(&day, "CH-2").await);
        let path = format!("/cases/{}/restriction", first["id"].as_str().expect("an id"));
        let etag = day.by(Role::HeadOfService).version(&path).await;
        let put = day.by(Role::HeadOfService).request(Method::PUT, &path).if_match(&etag);
        let body =
            json!({ "restricted": true, "reason": "The child's aunt works for the council." });
        put.json(&body).send().await.expect(200);
        let all = feed(&day, "").await;
        let about =
            |case: &Value| all.iter().filter(|event| event["data"]["caseId"] == case["id"]).count();
        assert_eq!((about(&first), about(&second)), (1, 1), "{all:?}");
        assert_eq!(all.last().map(|event| &event["data"]["restricted"]), Some(&json!(true)));
        assert!(all.iter().all(|event| event["data"]["recordKind"] != "case_access"));
    }
);
