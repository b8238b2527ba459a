//! A typed day that does not count is stored, and the response says why.

use permanence_api::auth::Role::SocialWorker;
use serde_json::{Value, json};

use super::{Child, anytown};
use crate::on_both_databases;
use crate::support::Callers;

on_both_databases!(
    async fn a_day_that_does_not_count_gets_a_warning(database: &TestDatabase) {
        let day = anytown(database, "2026-03-16").await;
        let mut child = Child::new(&day, "CH-1", "2026-01-05", "U6").await;
        child.moves(&day, "2026-03-02", "CARPL P K2").await;
        let worker = day.by(SocialWorker);
        let mut versions = json!({});
        let mut set = async |name: &str, on: &str| -> Value {
            let mut request = worker.fact(&child.case, name, on);
            if let Some(version) = versions[name].as_str() {
                request = request.if_match(version);
            }
            let mut answer = request.ok().await;
            versions[name] = answer["etag"].take();
            assert!(
                answer["warnings"].is_null()
                    || answer["warnings"][0]["code"] == "value_does_not_count"
            );
            answer["warnings"][0]["message"].clone()
        };
        assert_eq!(
            set("carersVisitedOn", "2026-01-26").await,
            "26 January 2026 does not count, because it belongs to the time before the present placement. Only a day from 2 February 2026 counts."
        );
        assert_eq!(
            set("homeCheckedOn", "2026-02-23").await,
            "23 February 2026 does not meet ANY-HOME-02. That time limit runs from 2 March 2026, and this day is too early for it."
        );
        let ahead = worker.fact(&child.case, "carersVisitedOn", "2026-04-01").if_match("*").await;
        assert_eq!(ahead.faults(), [("/value".to_owned(), "in_the_future".to_owned())]);
        let found = async || {
            let all = worker.all(&format!("/exceptions?caseId={}", child.case)).await;
            let codes = all.iter().map(|it| &it["finding"]["code"]);
            codes.filter(|it| *it == "not_visited" || *it == "home_not_checked").count()
        };
        assert_eq!(found().await, 2);

        assert_eq!(set("carersVisitedOn", "2026-02-02").await, Value::Null);
        assert_eq!(set("homeCheckedOn", "2026-03-03").await, Value::Null);
        assert_eq!(found().await, 0);
    }
);
