//! The board of overdue children: order, filters, reports, and that it is never out of date.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::on_both_databases;
use crate::panel::stated::{event, in_care};
use crate::support::{Callers, Day};

/// All pages of the board.
async fn board(day: &Day, query: &str) -> Vec<Value> {
    day.by(Role::HeadOfService).all(&format!("/exceptions?{query}")).await
}

fn keys(found: &[Value]) -> Vec<(String, String)> {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    found.iter().map(|it| (text(&it["reference"]), text(&it["finding"]["code"]))).collect()
}

on_both_databases!(
    async fn the_board_is_sorted_and_filtered_over_pages(database: &TestDatabase) {
        let day = Day::at(database, "bradford", "2026-03-02T09:30:00Z").await;
        let mut cases = Vec::new();
        for reference in ["B-1", "B-2", "B-3"] {
            cases.push(in_care(&day, reference).await);
        }
        // The third child became overdue earlier: the second review was earlier.
        event(&day, &cases[2], "review", "2025-06-10", json!({})).await;
        let all = board(&day, "limit=200").await;
        for (sort, descending) in [("ranOutOn", false), ("-ranOutOn", true)] {
            let sorted = board(&day, &format!("limit=2&sort={sort}")).await;
            assert_eq!(sorted.len(), all.len());
            let days: Vec<&str> =
                sorted.iter().filter_map(|it| it["finding"]["ranOutOn"].as_str()).collect();
            let in_order =
                |pair: &[&str]| if descending { pair[0] >= pair[1] } else { pair[0] <= pair[1] };
            assert!(days.len() > 3 && days.windows(2).all(in_order), "{days:?}");
        }
        let longest =
            all.iter().filter_map(|it| it["finding"]["ranOutOn"].as_str()).min().expect("a date");
        let until = board(&day, &format!("ranOutTo={longest}")).await;
        assert!(
            !until.is_empty() && until.iter().all(|it| it["finding"]["ranOutOn"] == longest),
            "{until:?}"
        );
        assert_eq!(board(&day, "ranOutFrom=2026-03-03").await, [] as [Value; 0]);
        assert_eq!(board(&day, "team=south").await, [] as [Value; 0]);
        assert_eq!(board(&day, "team=north&limit=200").await, all);
        assert_eq!(all[0]["socialWorker"], "test-social_worker");

        let path = format!("/cases/{}/facts/permanencePlanOn", cases[0]);
        let body = json!({ "value": null });
        day.put(Role::SocialWorker, &path, body).await.expect(200);
        let report = json!({ "code": "statutory_permanence_plan_overdue", "reasons": "The assessment took longer.",
            "plan": "It is finished this month." });
        let made = day
            .post(Role::SocialWorker, &format!("/cases/{}/exception-reports", cases[0]), &report)
            .created()
            .await;
        let reported = board(&day, "reported=true").await;
        assert_eq!(
            keys(&reported),
            [("B-1".to_owned(), "statutory_permanence_plan_overdue".to_owned())]
        );
        assert_eq!(reported[0]["exceptionReportId"], made["id"]);
        assert_eq!(board(&day, "reported=false&limit=200").await.len(), all.len() - 1);
    }
);

on_both_databases!(
    async fn a_change_through_another_server_is_on_the_board_at_once(database: &TestDatabase) {
        let one = Day::at(database, "bradford", "2026-03-02T09:30:00Z").await;
        let other = Day::at(database, "bradford", "2026-03-02T09:30:00Z").await;
        let (first, second) = (in_care(&one, "B-1").await, in_care(&one, "B-2").await);
        let before = board(&one, "limit=200").await;
        assert_eq!(board(&other, "limit=200").await, before);
        let of = |found: &[Value], case: &str| {
            found
                .iter()
                .filter(|it| it["caseId"] == case)
                .map(|it| it["finding"].clone())
                .collect::<Vec<_>>()
        };
        event(
            &other,
            &first,
            "permanence_plan",
            "2025-08-01",
            json!({ "option": "permanent_fostering" }),
        )
        .await;
        let after = board(&one, "limit=200").await;
        assert!(of(&after, &first).len() < of(&before, &first).len(), "{after:?}");
        assert_eq!(of(&after, &second), of(&before, &second));
        assert_eq!(board(&other, "limit=200").await, after);
        let summary = one.get(Role::HeadOfService, "/exceptions/summary").ok().await;
        assert_eq!(summary["cases"], 2, "{summary}");
    }
);
