//! Rows that are all there, but have wrong values: they take no child off the list.

use serde_json::Value;

use super::{Council, EPISODES, Files, good};
use crate::on_both_databases;

const LIST: &str = "Child Unique ID,Date of Birth,Date Started to be Looked After,Child's Legal Status,\
    Date of Latest Statutory Review,What is the permanence plan for this child?,Date Ceased to be Looked After,\
    Reason Ceased to be Looked After\n";

/// List 8 of a day. L1 has no plan, the review of L2 is overdue, and the other children are in time.
fn list(children: usize, day: &str) -> Files {
    let mut rows = "L1,2019-05-06,2024-01-08,C2,2026-04-20,,,\n".to_owned()
        + "L2,2018-07-09,2024-01-08,C2,2025-09-15,Long-term fostering,,\n";
    for child in 3..=children {
        rows += &format!("L{child},2015-03-02,2024-01-08,C2,2026-04-20,Long-term fostering,,\n");
    }
    Files::default().with("list 8.csv", LIST, &rows).under(day)
}

async fn children(council: &Council, list: &str) -> Vec<Value> {
    let rows = council.list(&format!("/overdue-children?list={list}&")).await;
    let mut references: Vec<Value> = rows.iter().map(|row| row["reference"].clone()).collect();
    references.sort_by_key(Value::to_string);
    references
}

async fn known_to(council: &Council, reference: &str) -> Value {
    let rows = council.list("/overdue-children?").await;
    rows.iter().find(|row| row["reference"] == reference).unwrap()["reason"]["knownTo"].clone()
}

on_both_databases!(
    async fn a_cell_that_cannot_be_read_keeps_the_earlier_value_with_its_day(
        database: &TestDatabase,
    ) {
        let council = Council::on(database).await;
        council.import(&list(4, "2026-06-01")).await;
        for (files, rule) in [
            (
                list(4, "2026-06-02").replace("20,,,", "20,#REF!,,").replace("2025-09-15", "#N/A!"),
                "cell_error",
            ),
            (
                list(4, "2026-06-03")
                    .replace("20,,,", "20,TBC,,")
                    .replace("2025-09-15", "2025-09-31"),
                "list_plan_unknown",
            ),
            (
                list(4, "2026-06-04")
                    .replace("20,,,", "20,TBC,,")
                    .replace("2025-09-15", "2026-06-25"),
                "review_booked",
            ),
            (
                list(4, "2026-06-05")
                    .replace("What is the", "Other")
                    .replace("Latest Statutory Review", "Lunch"),
                "column_missing",
            ),
        ] {
            council.import(&files).await.line(rule);
            assert_eq!(children(&council, "overdue").await, ["L1", "L2"], "{rule}");
            assert_eq!(
                [known_to(&council, "L1").await, known_to(&council, "L2").await],
                ["2026-06-01", "2026-06-01"]
            );
        }
        council.import(&list(4, "2026-06-08").replace("20,,,", "20,Return home,,")).await;
        assert_eq!(children(&council, "overdue").await, ["L2"]);
        assert_eq!(known_to(&council, "L2").await, "2026-06-08");
    }

    async fn two_lists_in_one_import_keep_the_earlier_value_too(database: &TestDatabase) {
        let council = Council::on(database).await;
        council
            .import(
                &list(4, "2026-06-08").replace("20,,,", "20,#REF!,,").and(list(4, "2026-06-01")),
            )
            .await;
        assert_eq!(
            [known_to(&council, "L1").await, known_to(&council, "L2").await],
            ["2026-06-01", "2026-06-08"]
        );
    }

    async fn a_column_that_is_empty_for_many_children_changes_no_finding(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&list(12, "2026-06-01")).await;
        for (files, rule) in [
            (list(12, "2026-06-02").replace("Long-term fostering", ""), "column_empty"),
            (
                list(12, "2026-06-03").replace("2026-04-20", "").replace("2025-09-15", ""),
                "column_empty",
            ),
            (
                list(12, "2026-06-04").replace("20,Long-term fostering", "20,"),
                "removes_many_records",
            ),
            (
                list(4, "2026-06-05").replace("2026-04-20", "").replace("2025-09-15", ""),
                "removes_many_records",
            ),
        ] {
            council.import(&files).await.line(rule);
            assert_eq!(children(&council, "overdue").await, ["L1", "L2"], "{rule}");
        }
    }

    async fn many_children_leave_at_once_only_with_a_confirmation(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&good().and(list(4, "2026-06-01"))).await;
        let returned =
            good().replace("PR1,,", "PR1,2026-03-02,E8").replace("PR0,,", "PR0,2026-03-03,E8");
        let listed = list(4, "2026-06-08").replace(",,\n", ",2026-06-05,E8\n");
        for (files, children) in [(returned, 3), (listed, 4)] {
            let report = council.import(&files).await;
            report.line("many_children_leave");
            assert_eq!(report.changes(), 0);
            assert_eq!(council.send(&files, true).await.import["result"]["casesClosed"], children);
        }
    }

    async fn only_a_reason_for_leaving_and_a_past_day_end_care_in_a_list(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&list(4, "2026-06-01")).await;
        let ended = |end: &str| list(4, "2026-06-08").replace("20,,,", &format!("20,,{end}"));
        for (files, rule) in [
            (ended("2026-06-05,E8").replace("Reason Ceased", "Lunch"), "list_end_without_reason"),
            (ended("2026-06-05,Still looked after"), "list_end_without_reason"),
            (ended("2026-06-05,TBC"), "list_end_without_reason"),
            (ended("2026-12-25,E4A"), "list_end_in_future"),
        ] {
            council.import(&files).await.line(rule);
            assert_eq!(children(&council, "overdue").await, ["L1", "L2"]);
        }
        council.import(&ended("2026-06-05,Moved abroad")).await.line("left_care");
    }

    async fn the_next_good_extract_brings_wrong_leavers_back(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&good().under("2026-03-16").and(list(4, "2026-05-25"))).await;
        let wrong = good()
            .replace("E1,N1,U6,PR1,,", "E1,N1,U6,PR1,2026-03-19,E4A")
            .replace("PR0,,", "PR0,2026-03-19,E4A");
        council.import(&wrong.under("2026-03-23")).await;
        council
            .import(
                &list(4, "2026-06-01").replace("20,Long-term fostering,,", "20,,2026-05-28,E4A"),
            )
            .await;
        assert_eq!(council.list("/cases?status=closed&").await.len(), 5);
        let report = council.import(&good().under("2026-03-30").and(list(4, "2026-06-08"))).await;
        assert_eq!(report.import["result"]["casesReopened"], 4, "{report:#?}");
    }

    async fn lists_8_and_10_are_the_same_together_and_one_by_one(database: &TestDatabase) {
        let council = Council::on(database).await;
        let care = "Child Unique ID,Date Started to be Looked After,Child's Legal Status,Start date of current legal status,\
            What is the permanence plan for this child?,Date Ceased to be Looked After\n";
        let adoption = "Child Unique ID,Date of Decision that Child Should be Placed for Adoption,Date of Placement Order,\
            Date of Decision that Child Should No Longer be Placed for Adoption\n";
        let rows = |row: &str| ["A1", "A2", "A3"].map(|child| format!("{child},{row}\n")).concat();
        let eight =
            Files::default().with("8.csv", care, &rows("2025-01-13,E1,2025-05-19,Adoption,"));
        let ten = Files::default().with("10.csv", adoption, &rows("2025-04-03,2025-05-19,"));
        let both = eight.clone().and(ten.clone());
        for (files, day) in [
            (&both, "2026-06-01"),
            (&ten, "2026-06-08"),
            (&both, "2026-06-15"),
            (&eight, "2026-06-22"),
            (&both, "2026-06-29"),
        ] {
            let report = council.import(&files.clone().under(day)).await;
            assert_eq!(report.import["result"]["rowsNotUsed"], 0, "{report:#?}");
        }
        // The placement orders of three siblings are revoked.
        let report = council
            .import(&eight.replace("E1,2025-05-19", "C2,2026-06-30").under("2026-06-30"))
            .await;
        assert_eq!(report.import["result"]["rowsNotUsed"], 0, "{report:#?}");
    }

    async fn a_change_that_ends_a_finding_without_an_event_is_reported(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&list(4, "2026-06-01")).await;
        let report = council
            .import(
                &list(4, "2026-06-08")
                    .replace("2025-09-15", "")
                    .replace("06,2024-01-08", "06,2026-04-01"),
            )
            .await;
        assert_eq!(report.members("value_removed"), ["DATE_OF_LATEST_STATUTORY_REVIEW"]);
        assert_eq!(report.line("care_start_moved")["caseId"], council.case("L1").await["id"]);
    }

    async fn a_mistyped_start_of_an_episode_from_last_year_restarts_no_clock(
        database: &TestDatabase,
    ) {
        let council = Council::on(database).await;
        let this_year = |start: &str, day: &str| {
            let rows = format!(
                "K1,{start},L,E1,N1,U6,PR1,,\nK9,2026-04-07,S,V2,N1,U6,PR1,2026-05-05,E4A\n"
            );
            Files::default().with("episodes.csv", EPISODES, &rows).under(day)
        };
        council.import(&good().under("2025-26").and(this_year("2025-05-19", "2026-06-22"))).await;
        let report = council.import(&this_year("2026-06-22", "2026-06-29")).await;
        assert_eq!(
            (&report.line("care_breaks_off")["action"], report.changes()),
            (&"held_back".into(), 0)
        );
    }

    async fn a_booked_review_is_not_held_and_does_not_move_the_last_day(database: &TestDatabase) {
        let council = Council::on(database).await;
        let booked = |day| good().replace("K3,2025-05-02", &format!("K4,{day},PN1\nK3,2025-05-02"));
        council.import(&booked("2026-03-27").under("2026-03-09")).await.line("review_booked");
        assert_eq!(council.known_on("K4").await, "2026-03-09");
        assert!(children(&council, "overdue").await.contains(&"K4".into()));
        let report = council.import(&good().under("2026-03-16")).await;
        assert_eq!((&report.import["result"]["warnings"], report.changes()), (&0.into(), 0));
        council.import(&booked("2026-07-02")).await.line("review_booked");

        // A name that the episodes contradict is not the day of the extract.
        let council = Council::on(&crate::databases::TestDatabase::sqlite()).await;
        assert!(
            council.import(&good().under("2025-09-30")).await.members("review_booked").is_empty()
        );
    }

    async fn a_mistyped_year_of_birth_does_not_make_a_child_an_adult(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&good().and(list(4, "2026-06-01"))).await;
        let findings = council.findings("2026-07-01").await;
        let other_list = Files::default().with(
            "2026-06-01/list 8.csv",
            LIST,
            "K1,2002-06-14,2025-01-13,E1,2026-01-22,Adoption,,\n",
        );
        for files in [
            good().replace("2020-06-14", "2002-06-14"),
            good().replace("2020-06-14", "2026-06-14"),
            list(4, "2026-06-01").replace("2019-", "2001-"),
        ] {
            let report = council.import(&files).await;
            assert_eq!(
                (&report.line("date_of_birth_doubtful")["action"], report.changes()),
                (&"held_back".into(), 0)
            );
            assert_eq!(council.findings("2026-07-01").await, findings);
        }
        council.import(&other_list).await.line("203");
        assert!(children(&council, "overdue").await.contains(&"K1".into()));

        council.send(&good().replace("2020-06-14", "2002-06-14"), true).await;
        assert_eq!(council.case("K1").await["dateOfBirth"], "2002-06-14");
    }

    async fn a_reference_without_a_digit_is_a_child_and_a_total_is_not(database: &TestDatabase) {
        let council = Council::on(database).await;
        let files =
            good().replace("K2,", "ABC,").replace("PR0,,\n", "PR0,,\nChildren,4\nTotal,45000\n");
        assert_eq!(council.import(&files).await.members("child_not_a_reference").len(), 2);
        assert_eq!(council.case("ABC").await["dateOfBirth"], "2022-10-21");
        assert_eq!(council.list("/cases?").await.len(), 4);
    }

    async fn a_last_day_that_is_not_the_named_one_is_reported(database: &TestDatabase) {
        let council = Council::on(database).await;
        let files =
            Files::default().with("episodes.csv", EPISODES, "K1,2026-04-07,S,C1,N1,U6,PR1,,\n");
        council.import(&files).await.line("last_day_assumed");
        assert!(
            council.import(&files.under("2026-06-29")).await.members("last_day_assumed").is_empty()
        );
        let rows = (1..=6)
            .map(|child| format!("Q{child},2026-04-0{child},S,C1,N1,U6,PR1,,\n"))
            .collect::<String>();
        let quiet = Files::default().with("episodes.csv", EPISODES, &rows).under("2026-06-30");
        council.import(&quiet).await.line("last_day_earlier");
    }
);
