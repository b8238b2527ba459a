//! Corrections and deletions in the case system reach the records and the findings.

use permanence_api::auth::Role;
use serde_json::json;

use super::{Council, extract};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, text};

const NONE: [&str; 0] = [];

on_both_databases!(
    async fn a_row_replaces_the_record_with_its_id(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.partial(&extract(), 2).await;
        let review = council.events("S2", "review").await.remove(0);
        let path = format!("{}/care-events/{}", council.path("S2").await, text(&review["id"]));
        council.edit(&path, json!({ "details": { "participation": "PN2" } })).await;

        let corrected = extract()
            .replace("2025-01-28", "2025-01-30")
            .replace("2023-05-02", "2025-05-02")
            .replace("2025-05-12", "2025-05-14");
        council.partial(&corrected, 3).await.expect([0, 3, 0]).line("correction_kept");
        let reviews = council.events("S2", "review").await;
        assert_eq!((reviews.len(), &reviews[0]["id"]), (3, &review["id"]));
        assert_eq!(reviews[0]["startedOn"], "2025-01-30");
        assert_eq!(reviews[0]["details"]["participation"], "PN2");
        assert_eq!(council.days("S3", "episode").await, ["2025-05-02"]);
        assert_eq!(council.fact("S3", "becameLookedAfterOn").await.unwrap(), "2025-05-02");
        assert_eq!(council.days("S2", "placed_for_adoption").await, ["2025-05-14"]);

        // A new row takes the former day of the first review, and the only review of S1 turns out to be cancelled.
        let later =
            corrected.add("reviews", "r20,c2,2025-01-28,N,PN0").replace("12-19,N", "12-19,Y");
        council.partial(&later, 4).await.expect([1, 0, 1]);
        assert_eq!(council.events("S2", "review").await[1]["id"], review["id"]);
        assert_eq!(council.days("S1", "review").await, NONE);

        // Without the declaration a missing row may only be outside the period of the extract.
        council.partial(&later.without(&["r20", "r31"]), 5).await.expect([0, 0, 0]);
        assert_eq!(council.overdue("S1", 5).await, ["first_review_overdue cannot_be_known"]);
    }

    async fn two_rows_can_exchange_their_days_and_undo_restores_them(database: &TestDatabase) {
        let council = Council::on(database).await;
        let before = council.events("S2", "review").await;
        let exchanged = extract().replace("r21", "r2x").replace("r22", "r21").replace("r2x", "r22");
        let report = council.complete(&exchanged, 3).await.expect([0, 2, 0]);
        assert_eq!(council.events("S2", "review").await[0]["id"], before[1]["id"]);
        council.undo(&report).await;
        assert_eq!(council.events("S2", "review").await[0]["id"], before[0]["id"]);
    }

    async fn records_without_ids_get_them_and_are_not_doubled(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let nameless = extract()
            .replace("clar_cla_review_id", "other")
            .replace("clae_cla_episode_id", "other");
        council.partial(&nameless, 2).await;
        council.partial(&extract(), 3).await.expect([0, 0, 0]);
        council.partial(&extract().replace("2025-01-28", "2025-01-30"), 4).await.expect([0, 1, 0]);
    }

    async fn a_deleted_only_review_is_overdue_now_and_a_week_later(database: &TestDatabase) {
        let council = Council::on(database).await;
        assert_eq!(council.overdue("S1", 2).await, NONE);
        let deleted = extract().without(&["r11"]);
        let report = council.complete(&deleted, 3).await.expect([0, 0, 1]);
        assert_eq!(report.line("record_withdrawn")["column"], "review");
        for day in [3, 10] {
            assert_eq!(council.overdue("S1", day).await, ["first_review_overdue certain"]);
            assert_eq!(council.overdue("S2", day).await, NONE);
        }

        // The limit of S4 runs out after the data ends, until a newer extract covers it.
        assert_eq!(council.overdue("S4", 3).await, NONE);
        assert_eq!(council.overdue("S4", 10).await, ["first_review_overdue cannot_be_known"]);
        council.partial(&deleted, 9).await.expect([0, 0, 0]);
        assert_eq!(council.overdue("S4", 10).await, ["first_review_overdue cannot_be_known"]);
        council.complete(&deleted, 10).await.expect([0, 0, 0]);
        assert_eq!(council.overdue("S4", 10).await, ["first_review_overdue certain"]);

        council.complete(&extract(), 11).await.expect([0, 1, 0]);
        assert_eq!(council.overdue("S1", 11).await, NONE);
    }

    async fn a_review_that_a_user_recorded_counts_once(database: &TestDatabase) {
        let council = Council::on(database).await;
        let missing = extract().without(&["r11"]);
        council.complete(&missing, 10).await;
        let path = format!("{}/care-events", council.path("S1").await);
        let review = json!({ "kind": "review", "startedOn": "2025-12-04" });
        council.post(Role::HeadOfService, &path, review).await.expect(201);
        assert_eq!(council.overdue("S1", 10).await, ["second_review_overdue certain"]);
        council.complete(&missing.add("reviews", "r12,c1,2025-12-05,N,PN1"), 11).await;
        assert_eq!(council.overdue("S1", 11).await, ["second_review_overdue certain"]);
    }

    async fn a_corrected_review_moves_the_next_limit(database: &TestDatabase) {
        let council = Council::on(database).await;
        let corrected =
            extract().replace("2025-10-14", "2025-08-14").replace("2025-12-19", "2025-12-05");
        council.complete(&corrected, 3).await.expect([0, 2, 0]);
        assert_eq!(council.overdue("S2", 3).await, ["review_overdue certain"]);
        assert_eq!(council.overdue("S2", 10).await, ["review_overdue certain"]);
        assert_eq!(council.overdue("S1", 3).await, NONE);
        assert_eq!(council.overdue("S1", 10).await, ["second_review_overdue cannot_be_known"]);
        council.complete(&corrected, 10).await.expect([0, 0, 0]);
        assert_eq!(council.overdue("S1", 10).await, ["second_review_overdue certain"]);
    }

    async fn deleted_rows_of_every_table_are_withdrawn(database: &TestDatabase) {
        let council = Council::on(database).await;
        assert_eq!(council.fact("S2", "matchedOn").await.unwrap(), "2026-01-20");
        assert_eq!(council.fact("S1", "option").await.unwrap(), "return_home");
        assert_eq!(council.case("S1").await["socialWorker"], "worker-1");
        let deleted =
            extract().without(&["e21", "p21", "RETURN6M", "i11", "S4,V2"]).replace(",L,,", ",S,,");
        let report = council.complete(&deleted, 3).await.expect([0, 2, 2]);
        assert_eq!(council.days("S2", "episode").await, ["2025-06-02"]);
        assert_eq!(council.fact("S2", "becameLookedAfterOn").await.unwrap(), "2025-06-02");
        assert_eq!(council.fact("S2", "shobpaDecision").await.unwrap(), false);
        assert_eq!(council.fact("S2", "matchedOn").await, None);
        assert_eq!(council.fact("S1", "option").await, None);
        assert_eq!(council.fact("S4", "legalStatus").await, None);
        assert!(council.case("S1").await["socialWorker"].is_null());

        council.undo(&report).await;
        assert_eq!(council.fact("S2", "matchedOn").await.unwrap(), "2026-01-20");
        assert_eq!(council.fact("S2", "becameLookedAfterOn").await.unwrap(), "2025-01-06");
        assert_eq!(council.case("S1").await["socialWorker"], "worker-1");

        council.complete(&deleted, 4).await.expect([0, 2, 2]);
        let feed = council.feed().await;
        council.complete(&deleted, 5).await.expect([0, 0, 0]);
        assert_eq!(council.feed().await, feed);
    }

    async fn a_reversed_decision_takes_its_match_with_it(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.partial(&extract(), 2).await;
        let reversed = extract().replace("2026-01-20,", "2026-01-20,2026-03-02");
        council.partial(&reversed, 3).await.expect([0, 1, 0]);
        assert_eq!(council.fact("S2", "matchedOn").await, None);
    }

    async fn a_date_of_birth_is_corrected_and_reported(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let returned = [
            json!({ "name": "header.csv", "content": "CHILD,SEX,DOB\nS1,F,2019-04-09\n" }),
            json!({ "name": "episodes.csv", "content": "CHILD,DECOM,RNE,LS,PLACE,DEC,REC\nS1,2025-12-01,S,V2,U6,,\n" }),
        ];
        council.send(returned.to_vec(), &[]).await;
        council.complete(&extract(), 2).await;

        // Only the id of the episode shows that S3 is the same child.
        let corrected = extract()
            .replace("2019-04-09", "2018-11-23")
            .replace("2012-02-17", "2013-07-01")
            .replace("2023-05-02", "2025-05-02");
        let report = council.complete(&corrected, 3).await.expect([0, 1, 0]);
        let lines = report.lines.iter().filter(|line| line["rule"] == "203");
        assert_eq!(lines.map(|line| &line["action"]).collect::<Vec<_>>(), ["later_value_kept"; 2]);
        for (child, born) in [("S1", "2018-11-23"), ("S3", "2013-07-01")] {
            assert_eq!(council.case(child).await["dateOfBirth"], born);
            assert_eq!(council.fact(child, "dateOfBirth").await.unwrap(), born);
        }

        council.edit(&council.path("S1").await, json!({ "dateOfBirth": "2018-11-24" })).await;
        council.complete(&corrected, 4).await.line("correction_kept");
        assert_eq!(council.case("S1").await["dateOfBirth"], "2018-11-24");
    }

    async fn the_same_rows_on_the_next_day_create_no_event(database: &TestDatabase) {
        let council = Council::on(database).await;
        let feed = council.feed().await;
        assert!(feed > 12);
        for day in [3, 4] {
            council.complete(&extract(), day).await.expect([0, 0, 0]);
        }
        assert_eq!(council.feed().await, feed);
    }

    async fn of_two_nights_in_one_import_the_later_one_counts(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let later = extract().replace("2025-01-28", "2025-01-30").without(&["r11"]);
        let files = [later.files(3), extract().files(2)].concat();
        council.send(files.clone(), &[]).await.expect([12, 0, 0]).line("copy_older");
        assert_eq!(council.days("S2", "review").await[0], "2025-01-30");
        council.send(files, &["complete"]).await.expect([0, 0, 1]);
    }
);

#[tokio::test]
async fn a_review_that_is_neither_cancelled_nor_held_is_refused_until_it_is_corrected() {
    let council = Council::on(&TestDatabase::sqlite()).await;
    let with = |answer: &str| extract().add("reviews", &format!("r41,c4,2026-03-03,{answer},PN1"));
    let report = council.complete(&with("Postponed"), 10).await;
    assert_eq!(report.problems(), ["review_cancelled_not_readable"]);
    assert_eq!(council.days("S4", "review").await, [""; 0]);
    assert_eq!(council.overdue("S4", 10).await, ["first_review_overdue cannot_be_known"]);

    council.complete(&with("N"), 11).await.expect([1, 0, 0]);
    assert_eq!(council.overdue("S4", 11).await, [""; 0]);
}
