//! A merge and its undo never show a child to more people.

use permanence_api::auth::Role;
use serde_json::json;

use super::{Office, key, refused};
use crate::on_both_databases;
use crate::support::NOW;

async fn restrict(day: &Office, case: &str, people: &[&str]) {
    let body = json!({ "restricted": true, "people": people, "reason": "Adopted." });
    day.head().put(&format!("/cases/{case}/restriction"), body).await.expect(200);
}

async fn grant(day: &Office, case: &str, person: &str, excluded: bool) {
    let body = json!({ "person": person, "excluded": excluded, "reason": "Knows the family." });
    day.head().post(&format!("/cases/{case}/access"), body).created().await;
}

/// Those of the people who can read the history of a case.
async fn readers(day: &Office, case: &str) -> Vec<&'static str> {
    let mut readers = Vec::new();
    for person in ["aunt", "former", "keeper", "other"] {
        let (who, path) = ((person, Role::HeadOfService), format!("/cases/{case}/history"));
        let read = day.user(who).get(&path).await.json();
        readers.extend(read["items"].is_array().then_some(person));
    }
    readers
}

on_both_databases!(
    async fn the_restriction_of_a_duplicate_covers_the_remaining_case(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let (case, duplicate) = (day.case("A", json!({})).await, day.case("B", json!({})).await);
        grant(&day, &case, "former", false).await;
        restrict(&day, &duplicate, &["head", "keeper"]).await;
        let body = json!({ "caseRef": key("A"), "duplicateRef": key("B"), "reason": "One child." });
        let tried = day.system().post("/case-merges", body).await;
        refused(tried, 422, "/duplicateRef", "not_found");
        let path = format!("/audit-events?refusedOnly=true&caseId={duplicate}");
        let log = day.user(("auditor", Role::Auditor)).get(&path).await;
        assert_eq!(log.json()["items"][0]["operation"], "mergeCases");

        assert_eq!(day.merge(&case, &duplicate).await.expect(200).json()["moved"], json!([]));
        let last = day.feed().await.pop().expect("an event");
        assert_eq!((&last["subject"], &last["data"]["restricted"]), (&json!(case), &json!(true)));
        for one in [&case, &duplicate] {
            assert_eq!(readers(&day, one).await, ["keeper"]);
        }
        day.undo(&duplicate).await.expect(200);
        for one in [&case, &duplicate] {
            assert_eq!(readers(&day, one).await, ["keeper"]);
        }
    }

    async fn later_limits_cover_the_duplicates_too(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let mut cases = Vec::new();
        for reference in ["A", "B", "C"] {
            cases.push(day.case(reference, json!({})).await);
        }
        let [a, b, c] = &cases[..] else { panic!("three cases") };
        day.head().person("aunt", "Hollis Invented").create().await;
        grant(&day, a, "aunt", true).await;
        day.merge(b, a).await.expect(200);
        day.merge(c, b).await.expect(200);
        for one in &cases {
            assert_eq!(readers(&day, one).await, ["former", "keeper", "other"]);
        }
        restrict(&day, c, &["head", "keeper"]).await;
        for step in [None, Some(b), Some(a)] {
            if let Some(duplicate) = step {
                day.undo(duplicate).await.expect(200);
            }
            for one in &cases {
                assert_eq!(readers(&day, one).await, ["keeper"]);
            }
        }
        for one in &cases {
            assert_eq!(
                day.list(&format!("/case-access?caseId={one}&excluded=true")).await.len(),
                1
            );
        }
    }
);
