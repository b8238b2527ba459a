//! The share of children with a plan by the second review, and a record that is corrected.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{states, trend, values};
use crate::on_both_databases;
use crate::panel::case;
use crate::support::{Callers, Day, id};

async fn record(day: &Day, child: &str, event: Value) -> String {
    let path = format!("/cases/{child}/care-events");
    id(&day.post(Role::HeadOfService, &path, &event).await.expect(201).json())
}

on_both_databases!(
    async fn a_plan_counts_if_it_was_made_by_the_second_review(database: &TestDatabase) {
        let first = Day::at(database, "derby", "2025-06-10T09:00:00Z").await;
        let mut children = Vec::new();
        for number in 1..=4 {
            let child = case(&first, &format!("CH-{number}")).await;
            let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
            let episode =
                json!({ "kind": "episode", "startedOn": "2025-06-10", "details": details });
            record(&first, &child, episode).await;
            children.push(child);
        }
        drop(first);

        // The last child's second review was missed. It was due by 1 October.
        let day = Day::at(database, "derby", "2025-12-02T09:00:00Z").await;
        let mut plans = Vec::new();
        let days = [Some("2025-09-20"), Some("2025-09-21"), None, Some("2025-09-30")];
        for (number, (child, planned_on)) in children.iter().zip(days).enumerate() {
            for held_on in ["2025-07-01", "2025-09-20"].iter().take(if number == 3 { 1 } else { 2 })
            {
                record(&day, child, json!({ "kind": "review", "startedOn": held_on })).await;
            }
            if let Some(on) = planned_on {
                let details = json!({ "option": "permanent_fostering" });
                let plan =
                    json!({ "kind": "permanence_plan", "startedOn": on, "details": details });
                plans.push(record(&day, child, plan).await);
            }
        }
        let head = day.by(Role::HeadOfService);
        let share = async |code: &str, month: usize| {
            let all = trend(&head, "").await;
            let value = &values(&all, code)[month];
            json!([value["monthEndsOn"], value["value"], value["count"], value["outOf"]])
        };
        assert_eq!(share("plan_by_second_review", 33).await, json!(["2025-09-30", 33, 1, 3]));
        assert_eq!(share("plan_by_second_review", 35).await, json!(["2025-11-30", 50, 2, 4]));
        assert_eq!(share("reviews_in_time", 35).await, json!(["2025-11-30", 88, 7, 8]));

        // The server has no earlier children, and not yet a whole year of those who reached a home.
        let all = trend(&head, "").await;
        assert_eq!(states(&all, "in_care"), ["not_known", "known"]);
        assert_eq!(states(&all, "reached_home"), ["not_known"]);

        let path = format!("/cases/{}/care-events/{}", children[1], plans[1]);
        head.edit(&path, json!({ "startedOn": "2025-09-12" })).await.expect(200);
        assert_eq!(share("plan_by_second_review", 35).await, json!(["2025-11-30", 75, 3, 4]));
    }
);
