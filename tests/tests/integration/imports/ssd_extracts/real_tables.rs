//! What real case systems and `sqlcmd` write is read as it is meant.

use super::*;
use crate::on_both_databases;
use crate::support::Process;

impl Extract {
    /// With a table as `sqlcmd` prints it.
    fn printed(mut self, table: &'static str, heading: &str, rows: &str) -> Self {
        let dashes = heading.replace(|it| it != '|', "-");
        self.0.insert(table, format!("{heading}\n{dashes}\n{rows}"));
        self
    }
}

impl Council {
    /// The first day, the reason for it, the legal status and the reason for the end of each episode.
    async fn episodes(&self, reference: &str) -> Vec<String> {
        let episode = |it: &Value| {
            let codes = ["start", "legalStatus", "end"].map(|name| it["details"][name].as_str());
            format!("{} {}", text(&it["startedOn"]), codes.map(|it| it.unwrap_or("-")).join(" "))
        };
        self.events(reference, "episode").await.iter().map(episode).collect()
    }
}

on_both_databases!(
    async fn an_episode_of_no_length_hides_no_other(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let brief = "e10,S1,c1,2025-12-01,S,2025-12-01,X1";
        let protected = extract().add("statuses", "S1,L1,2025-12-01,2025-12-01");
        let lasting = "e11,S1,c1,2025-12-01,L,,";
        let both = |rows: String| protected.clone().replace("e11,S1,c1,2025-12-01,S,,", &rows);
        for (day, rows) in (2..).zip([format!("{brief}\n{lasting}"), format!("{lasting}\n{brief}")])
        {
            let report = council.complete(&both(rows), day).await;
            assert_eq!(report.problems(), [""; 0]);
            assert_eq!(report.line("355")["action"], "row_not_used");
            assert_eq!(council.episodes("S1").await, ["2025-12-01 S V2 -"]);
        }
        // The council deletes the row.
        council.complete(&extract(), 4).await.expect([0, 0, 0]);

        // S2 moves on the day of the order, and S4 goes home on the day of a move.
        let later = extract()
            .add("episodes", "e23,S2,c2,2025-06-02,P,2025-06-02,X1")
            .replace("2026-02-05,S,,", "2026-02-05,S,2026-03-03,X1")
            .add("episodes", "e42,S4,c4,2026-03-03,P,2026-03-03,X1")
            .add("episodes", "e43,S4,c4,2026-03-03,L,2026-03-03,E4A");
        council.complete(&later, 5).await;
        assert_eq!(council.episodes("S2").await, ["2025-01-06 S C1 X1", "2025-06-02 B E1 -"]);
        assert_eq!(council.case("S4").await["closedOn"], "2026-03-03");
    }

    async fn a_return_keeps_the_episode_that_lasts_too(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let rows =
            "R1,02/06/2025,S,L1,N1,U6,PR1,02/06/2025,X1,,\nR1,02/06/2025,L,V2,N1,U6,PR1,,,,\n";
        let file = json!({ "name": "episodes.csv", "content": crate::imports::episodes(rows) });
        council.send(vec![file], &[]).await;
        assert_eq!(council.episodes("R1").await, ["2025-06-02 S V2 -"]);
    }

    async fn short_breaks_in_other_words_are_not_full_time_care(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let worded = extract()
            .replace("S4,V2", "S4,regular occ. acc. by LA S.20(1) CA under 16")
            .replace("S1,V2", "S1,Family link S20 with Aunt Madeup");
        let report = council.complete(&worded, 10).await;
        assert_eq!(council.episodes("S4").await, ["2026-02-05 S V4 -"]);
        assert_eq!(council.overdue("S4", 10).await, [""; 0]);
        let notices = report.lines.iter().filter(|it| it["rule"] == "legal_status_read");
        let read = |it: &Value| {
            text(&it["message"])
                .rsplit_once("\" ")
                .map(|(words, rest)| format!("{words}\" {}", rest.split(" (").next().unwrap()))
        };
        let expected = [
            r#""Family … S20 with … …" is read as V2"#,
            r#""regular occ. acc. by LA S.20(1) CA under 16" is read as V4"#,
        ];
        assert_eq!(notices.filter_map(read).collect::<Vec<_>>(), expected);

        // The manual's mapping corrects a reading.
        let page = include_str!("../../../../../docs/imports.md");
        let mapping = page.lines().find(|it| it.starts_with(r#"[{"table": "ssd_legal_status""#));
        let mapping: Value = serde_json::from_str(mapping.unwrap()).unwrap();
        let files = worded.replace(" with Aunt Madeup", "").files(11);
        let body = json!({ "kind": "ssd", "complete": true, "files": files, "mapping": mapping });
        council.by(Role::IntegrationClient).import(&body).await;
        assert_eq!(council.episodes("S1").await, ["2025-12-01 S V3 -"]);
    }

    async fn a_quotation_mark_from_sqlcmd_is_part_of_the_name(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let heading = "pers_person_id|pers_forename|pers_surname|pers_sex|pers_dob";
        let rows = "X9|\"Bobby|Stranger|M|2011-01-01\nS1|\"Wren\" Ivy|Testwood|F|2019-04-09\n\
            S2|\"Ash|Madeup\"|M|2022-10-21\nS3|\"Fern\"|\"Sample|Smith\"|F|2012-02-17\nS4|\"|Example|M|2015-08-19";
        let files = extract().printed("person", heading, rows).files(2);
        assert_eq!(council.send(files, &["complete", "storeNames"]).await.problems(), [""; 0]);
        for (reference, names) in [
            ("S1", ["\"Wren\" Ivy", "Testwood"]),
            ("S2", ["\"Ash", "Madeup\""]),
            ("S3", ["Fern", "Sample|Smith"]),
            ("S4", ["\"", "Example"]),
        ] {
            let case = council.case(reference).await;
            assert_eq!([&case["givenName"], &case["familyName"]], names);
        }
    }

    async fn an_estimated_birthday_counts_until_the_true_one_is_known(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let heading = "pers_person_id|pers_sex|pers_dob|pers_expected_dob";
        let rows = "S1|F|NULL|2009-01-01 00:00:00.000\nS2|M|2022-10-21|2022-11-01\n\
            S3|F|NULL|NULL\nS4|M|NULL|2026-02-20\nX9|U|NULL|2026-07-01\n";
        let report = council.complete(&extract().printed("person", heading, rows), 2).await;
        assert_eq!(report.problems(), ["302"]);
        assert_eq!(report.line("302")["caseId"], council.case("S4").await["id"]);
        let born = async |reference| council.case(reference).await["dateOfBirth"].clone();
        assert_eq!([born("S1").await, born("S2").await], ["2009-01-01", "2022-10-21"]);
        assert!(born("S4").await.is_null());

        let assessed = rows.replace("NULL|2009-01-01 00:00:00.000", "2010-06-15|NULL");
        council.complete(&extract().printed("person", heading, &assessed), 3).await;
        assert_eq!(born("S1").await, "2010-06-15");
    }

    async fn the_heading_of_the_older_scripts_is_read(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let older = extract().replace("episode_ceased_date", "episode_ceased");
        council.complete(&older, 2).await.expect([12, 0, 0]);
    }
);

#[tokio::test]
async fn the_command_prints_the_wordings_and_the_children_to_correct() {
    let home = tempfile::tempdir().unwrap();
    let server = Process::start(home.path(), &[]);
    let changed = extract().replace("S1,V2,2025-12-01,", "S1,V2,2025-12-01,2026-02-20");
    changed.add("statuses", "S1,Interim care order,2026-02-20,").write(&home.path().join("ssd"));
    let token = server.token(Role::IntegrationClient);
    let import = ["import", "--council", "derby", "--url", server.url(), "--token", &token, "ssd"];
    let report = ["report", "--as-of", "2026-03-02", "--out", "week.csv", "ssd"];
    let [of_import, _] = [&import[..], &report].map(|arguments| {
        let output = Process::command(home.path(), arguments, &[]).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(printed.contains("\"Interim care order\" is read as C1"), "{printed}");
        printed
    });
    assert!(of_import.contains("child S1: ssd_legal_status: "), "{of_import}");
}
