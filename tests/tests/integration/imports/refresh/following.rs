//! A child is followed from one import to the next, and files give the same result together and one by one.

use super::{Council, EPISODES, Files, HEADER, REVIEWS, good};
use crate::databases::TestDatabase;
use crate::on_both_databases;

/// Imports the files one by one, and compares the result with that of one import into another database.
async fn one_by_one(database: &TestDatabase, imports: &[Files], rule: &str) -> Council {
    let (council, other) =
        (Council::on(database).await, Council::on(&TestDatabase::sqlite()).await);
    let mut lines = 0;
    for files in imports {
        lines += council.import(files).await.members(rule).len();
    }
    let together = other.import(&imports.iter().cloned().fold(Files::default(), Files::and)).await;
    together.line(rule);
    assert_eq!(lines, together.members(rule).len());
    assert_eq!(council.records().await, other.records().await);
    assert_eq!(council.findings("2026-07-01").await, other.findings("2026-07-01").await);
    council
}

on_both_databases!(
    async fn a_later_return_corrects_the_start_of_an_open_episode(database: &TestDatabase) {
        let rows = "K4,2024-11-25,S,C2,N1,P1,PR0,,\nK1,2025-01-06,S,C1,N1,U6,PR1,,\n";
        let last_year = Files::default().with("2024-25/episodes.csv", EPISODES, rows);
        let this_year = good().replace("PR0,,", "PR0,2025-09-15,E4A").under("2025-26");
        let council = one_by_one(database, &[last_year, this_year.clone()], "left_care").await;
        assert_eq!(council.case("K4").await["closedOn"], "2025-09-15");
        assert!(
            council
                .records()
                .await
                .iter()
                .all(|it| !it.contains("2024-11-25") && !it.contains("2025-01-06"))
        );

        council.import(&this_year.replace("2025-09-15", "2025-09-12")).await;
        assert_eq!(council.case("K4").await["closedOn"], "2025-09-12");
    }

    async fn a_child_who_is_missing_from_a_new_year_keeps_its_findings(database: &TestDatabase) {
        let next = good().without("K1,").without("K3,").with(
            "reviews.csv",
            REVIEWS,
            "K2,2026-06-18,PN0\nK4,2026-06-25,PN1\n",
        );
        let council = one_by_one(
            database,
            &[good().under("2025-26"), next.under("2026-27")],
            "episode_not_continued",
        )
        .await;
        assert_eq!(council.known_on("K1").await, "2026-03-31");
        assert!(council.findings("2026-07-01").await.iter().any(|it| it.contains("K1")));
    }

    async fn a_child_with_another_date_of_birth_gets_no_record_into_the_case(
        database: &TestDatabase,
    ) {
        let extract = Files::default()
            .with("ssd/person.csv", "pers_person_id,pers_sex,pers_dob\n", "K2,F,2010-03-05\n")
            .with(
                "ssd/episodes.csv",
                "clae_person_id,clae_cla_episode_start_date,clae_cla_episode_ceased_date\n",
                "K2,2019-09-09,\n",
            );
        let missing = Files::default().with(
            "missing.csv",
            "CHILD,DOB,MISSING,MIS_START,MIS_END\n",
            "K4,2009-01-27,M,2025-12-01,2025-12-02\n",
        );
        let council = one_by_one(database, &[good(), extract, missing], "child_other_birth").await;
        assert!(
            council
                .records()
                .await
                .iter()
                .all(|it| !it.contains("2019-09-09") && !it.contains("missing"))
        );

        council.import(&good().replace("2022-10-21", "2021-11-03")).await.line("203");
        assert_eq!(
            council.case("K2").await["dateOfBirth"],
            "2021-11-03",
            "the same episodes show a correction"
        );
    }

    async fn a_return_finds_the_cases_that_an_ssd_extract_created_under_its_other_id(
        database: &TestDatabase,
    ) {
        let council = Council::on(database).await;
        let people = "pers_person_id,pers_legacy_id,pers_sex,pers_dob\n";
        let episodes = "clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,\
            clae_cla_episode_ceased_date,clae_cla_episode_ceased_reason\n";
        let extract = Files::default()
            .with("ssd_person.csv", people, "901,K1,F,2020-06-14\n902,K2,M,2022-10-21\n903,K7,F,2012-01-09\n904,K8,F,2013-02-11\n905,K9,M,2014-03-12\n")
            .with("ssd_cla_episodes.csv", episodes, "901,a,2025-01-13,S,,\n902,b,2025-06-16,S,,\n903,c,2026-04-07,S,,\n904,d,2026-04-07,S,,\n905,e,2026-04-07,S,,\n");
        // With a case of another child, nothing shows which id the council uses.
        council.import(&Files::default().with("header.csv", HEADER, "L1,F,2005-05-23\n")).await;
        council.import(&extract.clone().under("2026-06-01")).await.line("reference_assumed");
        assert_eq!(council.import(&good()).await.members("reference_changed").len(), 2);
        assert_eq!(council.import(&extract.under("2026-06-08")).await.changes(), 0);
        let cases = council.list("/cases?sort=reference&").await;
        let references: Vec<_> =
            cases.iter().map(|case| case["reference"].as_str().unwrap()).collect();
        assert_eq!(references, ["903", "904", "905", "K1", "K2", "K3", "K4", "L1"]);
    }

    async fn a_care_leaver_in_the_header_has_no_open_case(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&Files::default().with("header.csv", HEADER, "L1,F,2005-05-23\n")).await;
        council
            .import(&good().replace("K4,F", "L2,M,2006-01-16\nK4,F"))
            .await
            .line("child_not_in_care");
        assert_eq!(council.case("L1").await["closedReason"], "care_leaver");
        assert!(council.case("L2").await.is_null());
    }
);
