//! A link between two tables that leads nowhere is reported, and is not replaced by a guess.

use super::*;
use crate::on_both_databases;

const MOVED: &str =
    "The child's placement in ssd_cla_placement has changed since the open episode began";

/// With a table of placements that every episode names. S2 moved when the order was made.
fn with_placements() -> Extract {
    let mut extract = extract();
    let ids = ["clae_cla_placement_id", "11", "21", "22", "31", "41"];
    let rows = extract.0["episodes"].lines().zip(ids).map(|(row, id)| format!("{row},{id}\n"));
    let episodes = rows.collect();
    extract.0.insert("episodes", episodes);
    let placements = "clap_cla_placement_id,clap_cla_id,clap_cla_placement_start_date,clap_cla_placement_type,\
        clap_cla_placement_end_date\n11.0,c1,2025-12-01,U6,\n21,c2,2025-01-06,U6,\n22,c2,2025-06-02,U5,\n\
        31,c3,2023-05-02,K3,\n41,c4,2026-02-05,U6,\n";
    extract.0.insert("placements", placements.to_owned());
    extract
}

/// The table and the first sentence of each warning.
fn warnings(report: &Report) -> Vec<String> {
    let rules = ["episode_not_linked", "episode_out_of_date"];
    let lines = report.lines.iter().filter(|it| rules.iter().any(|rule| it["rule"] == *rule));
    let sentence = |line: &Value| {
        assert_eq!(line["severity"], "warning");
        text(&line["message"]).split('.').next().unwrap().to_owned()
    };
    lines.map(sentence).collect()
}

on_both_databases! {
    async fn an_extract_whose_rows_are_all_linked_gets_no_warning(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        assert_eq!(warnings(&council.partial(&extract(), 2).await), [""; 0]);
        assert_eq!(warnings(&council.partial(&with_placements(), 3).await), [""; 0]);
        assert_eq!(council.events("S2", "episode").await[1]["details"]["placement"], "U5");
    }

    async fn missing_placements_give_one_warning_with_the_number_of_children(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let report = council.partial(&with_placements().without(&["K3", "U5"]), 2).await;
        assert_eq!(warnings(&report), ["Children with an episode whose placement is not in ssd_cla_placement: 2"]);
        // The earlier placement has no end, but it is that of another episode.
        assert_eq!(council.events("S2", "episode").await[1]["details"]["placement"], Value::Null);

        let mut without_table = with_placements();
        without_table.0.remove("placements");
        let report = council.partial(&without_table, 3).await;
        assert_eq!(warnings(&report), ["Children with an episode whose placement is not in ssd_cla_placement: 4"]);
    }

    async fn a_missing_legal_status_or_person_is_reported_too(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let report = council.partial(&extract().without(&["S1,V2", "S2,C1", "S2,E1", "S3,Fern"]), 2).await;
        let expected = [
            "Children with an episode whose person is not in ssd_person: 1",
            "Children with an episode whose legal status on its first day is not in ssd_legal_status: 2",
        ];
        assert_eq!(warnings(&report), expected);
    }

    async fn a_change_that_the_open_episode_lacks_is_reported_until_an_episode_begins_with_it(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let changed = with_placements()
            .replace("S1,V2,2025-12-01,", "S1,V2,2025-12-01,2026-02-20\nS1,C1,2026-02-20,")
            .replace("11.0,c1,2025-12-01,U6,", "11,c1,2025-12-01,U6,2026-02-20\n12,c1,2026-02-20,U3,");
        let expected = [
            "The child's legal status in ssd_legal_status has changed since the open episode began",
            MOVED,
        ];
        let report = council.partial(&changed, 2).await;
        assert_eq!(warnings(&report), expected);
        assert_eq!(report.line("episode_out_of_date")["caseId"], council.case("S1").await["id"]);

        let corrected = changed.replace("2025-12-01,S,,,11", "2025-12-01,S,2026-02-20,X1,11\ne12,S1,c1,2026-02-20,B,,,12");
        assert_eq!(warnings(&council.partial(&corrected, 3).await), [""; 0]);
        let details = &council.events("S1", "episode").await[1]["details"];
        assert_eq!([&details["legalStatus"], &details["placement"]], ["C1", "U3"]);
    }

    async fn a_move_is_found_without_the_id_or_the_end_of_the_old_placement(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let unended = with_placements().add("placements", "12,c1,2026-02-20,U3,");
        let unnamed = unended.clone().replace("S,,,11", "S,,,");
        let ended = unnamed.clone().replace("2025-12-01,U6,", "2025-12-01,U6,2026-02-20");
        for (day, extract) in (2..).zip([&unended, &unnamed, &ended]) {
            assert_eq!(warnings(&council.partial(extract, day).await), [MOVED]);
        }
        // Neither a stay in hospital nor a planned move is one.
        for (day, (from, to)) in (5..).zip([("U3", "T1"), ("2026-02-20", "2026-03-30")]) {
            let extract = unended.clone().replace(from, to);
            assert_eq!(warnings(&council.partial(&extract, day).await), [""; 0]);
        }

        council.restrict("S1").await;
        let report = council.partial(&unended, 7).await;
        let path = format!("/imports/{}/issues?rule=episode_out_of_date", text(&report.import["id"]));
        assert!(council.get(Role::DataAnalyst, &path).items().await.is_empty());
    }

    async fn a_placement_order_without_a_row_of_permanence_is_reported(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let report = council.complete(&extract().without(&["p21", "p31"]), 2).await;
        assert!(text(&report.line("permanence_rows_missing")["message"]).contains("ssd_permanence: 1."));
        assert_eq!(council.complete(&extract(), 3).await.problems(), [""; 0]);
    }

    async fn a_review_of_a_period_that_two_children_have_is_given_to_neither(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let report = council.partial(&extract().replace("S4,c4", "S4,c1"), 2).await;
        assert_eq!(report.line("child_not_linked")["action"], "row_not_used");
        assert_eq!(council.days("S4", "review").await, [""; 0]);
    }
}
