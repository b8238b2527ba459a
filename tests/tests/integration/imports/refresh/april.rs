//! Nightly files with whole histories and without a stated year go on across 1 April.

use super::*;
use crate::on_both_databases;

const ADMITTED: &str = "A1,2026-04-07,S,C2,N1,U6,PR1,,\n";
const MOVED: &str = "A1,2026-04-07,S,C2,N1,U6,PR1,2026-06-15,X1\nA1,2026-06-15,P,C2,N1,U4,PR1,,\n";

/// Thirty children who came and left in 2025-26, one who stays, and these further episodes.
fn export(further: &str) -> Files {
    let left = (1..=30).map(|n| {
        let month = 4 + n % 8;
        format!("L{n},2025-{month:02}-03,S,V2,N1,U6,PR1,2025-{month:02}-20,E4A\n")
    });
    let rows = format!("{}K1,2026-03-02,S,C2,N1,U6,PR1,,\n{further}", left.collect::<String>());
    Files::default().with("episodes.csv", EPISODES, &rows).with(
        "reviews.csv",
        REVIEWS,
        "K1,2026-03-25,PN1\n",
    )
}

fn year(report: &Report) -> &Value {
    &report.import["result"]["sections"][0]["collectionYear"]
}

async fn on_day(database: &TestDatabase, day: &str) -> Council {
    Council(Day::at(database, "bradford", &format!("{day}T21:00:00Z")).await)
}

async fn has_moved(council: &Council) -> bool {
    council.records().await.iter().any(|it| it.starts_with(r#""A1" "episode" "2026-06-15""#))
}

on_both_databases! {
    async fn a_child_who_comes_into_care_in_april_is_followed(database: &TestDatabase) {
        for (day, rows) in [("2026-04-10", ADMITTED), ("2026-04-20", ADMITTED), ("2026-06-16", MOVED)] {
            let council = on_day(database, day).await;
            let report = council.import(&export(rows).under(day)).await;
            assert_eq!(year(&report), "2026-27", "{day}");
            assert!(report.members("care_breaks_off").is_empty(), "{day}");
            assert_eq!(council.known_on("A1").await, day);
        }
        let council = on_day(database, "2026-06-16").await;
        assert!(has_moved(&council).await);
        let overdue = r#""A1" "statutory_first_review_overdue""#;
        let findings = council.findings("2026-06-16").await;
        assert!(findings.iter().any(|it| it.starts_with(overdue)), "{findings:#?}");
    }

    async fn an_april_episode_that_was_stored_under_the_year_before_holds_nothing_back(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&export(ADMITTED).under("2025-26")).await;
        for (day, rows) in [("2026-04-30", ADMITTED), ("2026-05-01", ADMITTED), ("2026-06-16", MOVED)] {
            let report = council.import(&export(rows).under(day)).await;
            assert!(report.members("care_breaks_off").is_empty(), "{day}");
        }
        assert!(has_moved(&council).await);
    }

    async fn files_without_a_day_are_of_this_year_if_their_episodes_go_on(database: &TestDatabase) {
        let council = on_day(database, "2026-04-10").await;
        let rows = format!("{ADMITTED}A2,2026-04-09,S,C2,N1,U6,PR1,,\n");
        assert_eq!(year(&council.import(&export(&rows)).await), "2026-27");
    }

    async fn last_years_return_keeps_its_year_despite_a_mistyped_start(database: &TestDatabase) {
        let council = Council::on(database).await;
        let more: String = (1..=60).map(|n| format!("M{n},2026-03-09,S,V2,N1,U6,PR1,,\n")).collect();
        for rows in [more.clone(), more + ADMITTED] {
            assert_eq!(year(&council.import(&export(&rows).under("2026-05-29")).await), "2025-26");
        }
    }
}
