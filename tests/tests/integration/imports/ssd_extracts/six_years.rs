//! A complete extract leaves out the records that ended over six years ago. That withdraws nothing, and proves nothing.

use chrono::{Days, NaiveDate};

use super::{Council, Extract, extract};
use crate::on_both_databases;
use crate::support::text;

/// L1 to L3 have been in care since 2017, with a review every 150 days from 5 March 2020. L1 and L2 moved on that day, L3 never.
/// L4 left care on that day. The extract of 2 March 2026 still has the day, and that of 10 March does not.
fn long_stays() -> Extract {
    let mut all = extract();
    for id in ["L1", "L2", "L3", "L4"] {
        all = all.add("person", &format!("{id},Robin,Madeup,F,2012-01-01"));
    }
    for id in ["L1", "L2"] {
        all = all
            .add("episodes", &format!("old{id},{id},c{id},2017-03-01,S,2020-03-05,X1"))
            .add("episodes", &format!("e{id},{id},c{id},2020-03-05,P,,"));
    }
    let first: NaiveDate = "2020-03-05".parse().unwrap();
    for id in ["L1", "L2", "L3"] {
        for n in 0..15 {
            let (age, on) = (if n == 0 { "old" } else { "r" }, first + Days::new(150 * n));
            all = all.add("reviews", &format!("{age}{id}-{n},c{id},{on},N,PN1"));
        }
        all = all.add("statuses", &format!("{id},C2,2017-03-01,"));
    }
    all.add("episodes", "eL3,L3,cL3,2017-03-01,S,,")
        .add("episodes", "oldL4,L4,cL4,2019-03-01,S,2020-03-05,E4A")
        .add("statuses", "L4,V2,2019-03-01,2020-03-05")
        .add("plans", "L1,2018-01-01,,Long term fostering")
        .add("plans", "L2,2018-01-01,,Long term fostering")
}

fn a_week_later() -> Extract {
    long_stays().without(&["oldL", "L4,V2"])
}

impl Council {
    /// The law's findings on a child's reviews and plan.
    async fn of_law(&self, reference: &str) -> Vec<String> {
        let id = text(&self.case(reference).await["id"]);
        let items = self.list(&format!("/exceptions?caseId={id}&")).await;
        let lines = items.iter().filter_map(|item| {
            let code = item["finding"]["code"].as_str()?.strip_prefix("statutory_")?;
            Some(format!("{code} {}", text(&item["finding"]["certainty"])))
        });
        lines.collect()
    }
}

on_both_databases!(
    async fn records_that_leave_the_period_stay(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.complete(&long_stays(), 2).await;
        for (day, switches) in [(10, &["complete"][..]), (11, &["complete", "confirm"])] {
            let report = council.send(a_week_later().files(day), switches).await.expect([0, 0, 0]);
            let warnings = report.lines.iter().filter(|it| it["severity"] != "notice");
            let warnings: Vec<_> = warnings.filter(|it| it["rule"] != "column_missing").collect();
            assert!(warnings.is_empty(), "{warnings:#?}");
        }
        assert_eq!(council.days("L1", "episode").await, ["2017-03-01", "2020-03-05"]);
        assert_eq!(council.days("L1", "review").await.len(), 15);
        assert_eq!(council.days("L4", "episode").await, ["2019-03-01"]);
        assert_eq!(council.fact("L1", "becameLookedAfterOn").await.unwrap(), "2017-03-01");
        assert_eq!(council.of_law("L1").await, [""; 0]);

        // A review within the period was deleted.
        council.complete(&a_week_later().without(&["rL1-1,"]), 12).await.expect([0, 0, 1]);
    }

    async fn the_first_reviews_of_a_long_stay_are_unknown_and_not_missed(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.complete(&a_week_later().without(&["rL2-"]), 10).await;
        assert_eq!(council.of_law("L1").await, [""; 0]);

        // The second review in the extract is not the child's second, so the plan has no exact due date.
        assert_eq!(council.fact("L3", "secondStatutoryReviewOn").await, None);
        assert_eq!(council.of_law("L3").await, ["permanence_plan_overdue at_least"]);

        // Six years without a review are a delay, but not that of a first review.
        assert_eq!(council.of_law("L2").await, ["review_overdue at_least"]);
    }

    async fn a_whole_history_still_numbers_its_reviews(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let whole = long_stays()
            .add("reviews", "oldL3-a,cL3,2017-03-20,N,PN1")
            .add("reviews", "oldL3-b,cL3,2017-06-12,N,PN1");
        for (extract, day) in [(whole, 2), (a_week_later(), 10)] {
            council.complete(&extract, day).await;
            assert_eq!(council.fact("L3", "secondStatutoryReviewOn").await.unwrap(), "2017-06-12");
            assert_eq!(council.of_law("L3").await, ["permanence_plan_overdue certain"]);
        }
    }
);
