//! Pages continue where the previous one ended, and names never appear in URLs.

use permanence_api::auth::Role;
use serde_json::json;

use super::{CASES, open, references};
use crate::on_both_servers;

on_both_servers!(
    async fn each_page_continues_where_the_previous_one_ended(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        for reference in ["C", "A", "E", "B", "D"] {
            open(&caller, reference, "Finch").await;
        }
        for (sort, expected) in [
            ("reference", ["A", "B", "C", "D", "E"]),
            ("-reference", ["E", "D", "C", "B", "A"]),
            ("createdAt", ["C", "A", "E", "B", "D"]),
            ("familyName", ["C", "A", "E", "B", "D"]),
            ("-updatedAt", ["D", "B", "E", "A", "C"]),
        ] {
            let mut seen = Vec::new();
            let mut next = format!("{CASES}?sort={sort}&limit=2");
            loop {
                let page = caller.get(&next).await.expect(200);
                seen.extend(references(&page.json()));
                let link = page.header("link");
                assert_eq!(link.is_empty(), page.json()["nextCursor"].is_null());
                let Some(address) =
                    link.split_once('>').map(|(address, _)| address.trim_start_matches('<'))
                else {
                    break;
                };
                next = address.to_owned();
            }
            assert_eq!(seen, expected, "{sort}");
        }
    }

    async fn a_cursor_is_valid_only_for_its_own_query(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        for reference in ["A", "B", "C"] {
            open(&caller, reference, "Finch").await;
        }
        let page = caller.get(&format!("{CASES}?sort=reference&limit=1")).await.expect(200);
        let cursor = page.json()["nextCursor"].as_str().expect("a cursor").to_owned();
        for other in ["sort=-reference", "sort=reference&team=north", "limit=1"] {
            let asked = caller.get(&format!("{CASES}?{other}&cursor={cursor}")).await;
            asked.problem(400, "bad_cursor");
        }
        caller.get(&format!("{CASES}?cursor=nonsense")).await.problem(400, "bad_cursor");
        caller.get(&format!("{CASES}?sort=colour")).await.problem(400, "bad_query");
        caller.get(&format!("{CASES}?limit=0")).await.problem(400, "bad_query");
    }

    async fn filters_restrict_the_list_of_cases(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        open(&caller, "A", "Finch").await;
        let other = open(&caller, "B", "Heron").await;
        let change = json!({ "team": "south", "socialWorker": "sw-2" });
        caller.patch(other.header("location"), &change).if_match("*").await.expect(200);
        for (question, expected) in [
            ("team=north", vec!["A"]),
            ("team=north&team=south", vec!["A", "B"]),
            ("socialWorker=sw-2", vec!["B"]),
            ("reference=A", vec!["A"]),
            ("status=closed", vec![]),
            ("updatedFromAt=2026-03-02T09:30:00Z", vec!["A", "B"]),
            ("updatedFromAt=2026-03-02T09:30:01Z", vec![]),
        ] {
            let page = caller.get(&format!("{CASES}?{question}&sort=reference")).await.expect(200);
            assert_eq!(references(&page.json()), expected, "{question}");
        }
    }

    async fn a_search_matches_the_beginning_of_a_name(app: &TestApp) {
        let caller = app.client("derby", Role::IntegrationClient);
        for (reference, name) in [("A", "Finch"), ("B", "Finchley"), ("C", "Heron")] {
            open(&caller, reference, name).await;
        }
        let search = |question: &'static str, body| {
            caller.post(&format!("{CASES}/searches{question}"), &body).send()
        };
        let found = search("", json!({ "familyName": "FINCH" })).await.expect(200);
        assert_eq!(references(&found.json()), ["A", "B"]);
        let found = search("", json!({ "familyName": "finchl", "dateOfBirth": "2017-05-04" }))
            .await
            .expect(200);
        assert_eq!(references(&found.json()), ["B"]);
        let none = search("", json!({ "dateOfBirth": "2017-05-05" })).await.expect(200);
        assert!(references(&none.json()).is_empty());
        let first = search("?limit=1", json!({ "familyName": "finch" })).await.expect(200);
        let cursor = first.json()["nextCursor"].as_str().expect("a cursor").to_owned();
        let go_on = |name| {
            let path = format!("{CASES}/searches?limit=1&cursor={cursor}");
            caller.post(&path, json!({ "familyName": name })).send()
        };
        assert_eq!(references(&go_on("finch").await.expect(200).json()), ["B"]);
        go_on("heron").await.problem(400, "bad_cursor");
    }
);
