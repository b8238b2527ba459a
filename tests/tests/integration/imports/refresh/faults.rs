//! Faulty, partial and older returns.

use super::{Council, DECISIONS, EPISODES, Files, REVIEWS, good};
use crate::on_both_databases;

fn september() -> Files {
    good().without("2026-").replace("2025-10-20,E4A", ",")
}

on_both_databases!(
    async fn a_faulty_return_is_reported_and_changes_no_record_and_no_finding(
        database: &TestDatabase,
    ) {
        let council = Council::on(database).await;
        council.import(&good()).await;
        let findings = council.findings("2026-03-31").await;
        assert!(findings.iter().any(|finding| finding.contains("K1")), "{findings:?}");
        for (files, rule) in [
            (good().replace("2025-05-19,L", "2025-05-39,L"), "care_breaks_off"),
            (good().without(",E1,"), "care_breaks_off"),
            (good().without(",X1"), "record_not_in_extract"),
            (good().without("2025-04-03"), "removes_many_records"),
            (good().replace(",E1,", ",E,"), "144"),
            (good().replace("PR0,,", "PR0,2026-02-02,"), "care_breaks_off"),
            (good().replace("PR0,,", "PR0,2026-02-02,X1"), "care_breaks_off"),
            (good().replace("2026-01-22", "soon"), "record_not_in_extract"),
            (good().replace("K2,2025-09-25", ",2025-09-25"), "record_not_in_extract"),
            (good().replace("K2,2025-09-25", "K22,2025-09-25"), "record_not_in_extract"),
            (good().without("K1,"), "child_not_in_extract"),
            (good().without("K1,").without("K4,"), "many_children_missing"),
            (good().with("reviews.csv", REVIEWS, ""), "removes_many_records"),
            (good().without("PN0"), "removes_many_records"),
            (good().with("episodes.csv", EPISODES, ""), "table_empty"),
            (
                good().with("reviews.csv", REVIEWS, "K1,x,PN1\n").with(
                    "decisions.csv",
                    DECISIONS,
                    "K1,x,,\n",
                ),
                "166",
            ),
            (september(), "extract_older"),
        ] {
            let report = council.import(&files).await;
            report.line(rule);
            assert_eq!(report.changes(), 0, "{files:#?} {report:#?}");
            assert_eq!(council.findings("2026-03-31").await, findings, "{files:#?}");
        }
    }

    async fn a_confirmed_older_return_replaces_the_newer_one_until_it_is_undone(
        database: &TestDatabase,
    ) {
        let council = Council::on(database).await;
        let (older, newer) = (september().under("z 2025-09-30"), good().under("a 2026-02-02"));
        council.import(&older.clone().and(newer)).await.line("copy_older");
        let records = council.records().await;
        council.import(&older).await.line("extract_older");
        assert_eq!(council.case("K3").await["status"], "closed");

        let confirmed = council.send(&older, true).await;
        assert_eq!(council.case("K3").await["status"], "open");
        assert_eq!(council.known_on("K1").await, "2025-09-30");
        council.undo(&confirmed).await;
        assert_eq!(council.records().await, records);
        assert_eq!(council.known_on("K1").await, "2026-02-02");
    }

    async fn the_last_day_moves_only_for_what_was_delivered(database: &TestDatabase) {
        let council = Council::on(database).await;
        // The next review of K2 is due on 25 March.
        let is_overdue = async || {
            council
                .findings("2026-03-31")
                .await
                .iter()
                .any(|it| it.contains("K2") && it.contains("2026-03-25"))
        };
        council.import(&good().under("2026-02-02")).await;
        council.import(&good().with("reviews.csv", REVIEWS, "").under("2026-03-27")).await;
        assert_eq!(council.known_on("K1").await, "2026-02-02");

        let report = council.import(&good().without("K2,").under("2026-03-28")).await;
        assert_eq!(report.line("child_not_in_extract")["caseId"], council.case("K2").await["id"]);
        assert_eq!(
            [council.known_on("K1").await, council.known_on("K2").await],
            ["2026-03-28", "2026-02-02"]
        );
        council
            .import(
                &good()
                    .replace("K3,2025-05-02", "K2,2026-02-31,PN1\nK3,2025-05-02")
                    .under("2026-03-29"),
            )
            .await;
        assert!(!is_overdue().await);

        for (name, text) in good().rows(|rows| rows.reverse()).under("2025-26 of 2026-03-30").0 {
            assert_eq!(council.import(&Files::default().with(&name, &text, "")).await.changes(), 0);
        }
        assert_eq!(council.known_on("K2").await, "2026-03-30");
        assert!(is_overdue().await);
    }

    async fn an_ordinary_week_needs_no_confirmation(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&good()).await;
        let files = good().without("2025-08-14").replace("2026-01-22", "2026-01-20").replace(
            "PR0,,",
            "PR0,2026-02-02,X1\nK4,2026-02-02,P,C2,N1,U6,PR1,,\nK5,2026-02-03,S,V2,N1,U6,PR1,,",
        );
        let report = council.import(&files).await;
        assert_eq!(report.import["result"]["warnings"], 0, "{report:#?}");
        assert_eq!(report.members("record_withdrawn"), ["review", "review"]);
        assert_eq!(report.line("placement_changed")["caseId"], council.case("K4").await["id"]);
        assert_eq!(report.line("came_into_care")["caseId"], council.case("K5").await["id"]);
    }
);
