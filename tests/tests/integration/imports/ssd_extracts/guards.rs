//! A faulty extract withdraws nothing, even if it is declared complete.

use super::{Council, extract};
use crate::on_both_databases;

on_both_databases!(
    async fn a_refused_row_keeps_the_records_and_their_last_day(database: &TestDatabase) {
        let council = Council::on(database).await;
        let faulty = extract()
            .replace("2025-12-19", "2025-13-19")
            .replace("2026-01-20", "soon")
            .replace("S3,C2", "S3,C22")
            .add("reviews", "r41,c4,2026-02-30,N,PN1");
        council.complete(&faulty, 10).await.expect([0, 0, 0]).line("166");
        assert_eq!(council.overdue("S4", 10).await, ["first_review_overdue cannot_be_known"]);
        assert_eq!(council.fact("S2", "matchedOn").await.unwrap(), "2026-01-20");

        // A row that names no known period of care may be about any child.
        council
            .complete(&extract().replace("r11,c1", "r11,c9"), 11)
            .await
            .expect([0, 0, 0])
            .line("record_not_in_extract");
    }

    async fn an_older_extract_is_held_back(database: &TestDatabase) {
        let council = Council::on(database).await;
        let older = extract().without(&["r11", "i11", "p21"]).replace("2019-04-09", "2019-04-10");
        council.complete(&older, 1).await.expect([0, 0, 0]).line("extract_older");
        let case = council.case("S1").await;
        assert_eq!([&case["dateOfBirth"], &case["socialWorker"]], ["2019-04-09", "worker-1"]);
    }

    async fn an_unusual_share_waits_for_a_confirmation(database: &TestDatabase) {
        let council = Council::on(database).await;
        let thin = extract().without(&["r11", "r21", "p21", "p31", "i11", "i21", ",V2,", "\"Y\""]);
        let report = council.complete(&thin, 3).await.expect([0, 0, 0]);
        let held = report.lines.iter().filter(|line| line["rule"] == "removes_many_records");
        assert_eq!(held.count(), 5, "{:#?}", report.lines);
        assert_eq!(council.fact("S1", "option").await.unwrap(), "return_home");

        council.send(thin.files(3), &["complete", "confirm", "dryRun"]).await.expect([0, 2, 4]);
        assert_eq!(council.days("S1", "review").await, ["2025-12-19"]);
        council.send(thin.files(3), &["complete", "confirm"]).await.expect([0, 2, 4]);
        assert!(council.case("S2").await["socialWorker"].is_null());
    }

    async fn an_empty_table_of_reviews_makes_no_child_overdue(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.complete(&extract().without(&[",N,PN"]), 2).await.line("table_empty");
        assert_eq!(council.overdue("S1", 2).await, ["first_review_overdue cannot_be_known"]);
    }

    async fn a_child_or_a_table_that_is_missing_stays(database: &TestDatabase) {
        let council = Council::on(database).await;
        let mut fewer = extract().without(&["S4", "e11", "r11"]);
        fewer.0.remove("permanence");
        let report = council.complete(&fewer, 10).await.expect([0, 0, 0]);
        assert_eq!(report.line("child_not_in_extract")["caseId"], council.case("S4").await["id"]);
        assert_eq!(report.line("record_not_in_extract")["caseId"], council.case("S1").await["id"]);
        assert_eq!(council.overdue("S4", 10).await, ["first_review_overdue cannot_be_known"]);

        // S1 is still in `ssd_person`, so a confirmation shows that the time in care was deleted.
        council.send(fewer.files(10), &["complete", "confirm"]).await.expect([0, 0, 2]);
    }

    async fn a_deleted_return_to_care_closes_the_case_but_a_break_does_not(
        database: &TestDatabase,
    ) {
        let council = Council::on(database).await;
        council
            .complete(&extract().without(&["e22"]), 3)
            .await
            .expect([0, 0, 0])
            .line("care_breaks_off");

        let returned = extract().replace("2025-06-02,X1", "2025-05-30,E4A").replace(",L,,", ",S,,");
        council.complete(&returned, 4).await.expect([0, 2, 0]);
        // The review of October still needs a child in care.
        let deleted = returned.without(&["e22"]);
        council.complete(&deleted, 5).await.expect([0, 0, 1]).line("review_after_end_of_care");
        assert_eq!(council.case("S2").await["status"], "open");
        council.complete(&deleted.without(&["r23"]), 6).await.expect([0, 0, 1]);
        assert_eq!(council.case("S2").await["closedOn"], "2025-05-30");
    }
);
