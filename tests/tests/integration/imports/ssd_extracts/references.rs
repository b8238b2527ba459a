//! Each child has one case, under the number that staff know or with it, whatever happens to `ssd_person`.

use super::*;
use crate::on_both_databases;
use crate::support::Process;

const PEOPLE: &str = "pers_person_id,pers_legacy_id,pers_sex,pers_dob\n\
    S1,L1,F,2019-04-09\nS2,L2,M,2022-10-21\nS3,L3,F,2012-02-17\nS4,L4,M,2015-08-19\n";

/// S1 to S4 are keys of the warehouse, and staff know L1 to L4. `ssd_permanence` has the latter.
fn with_people(people: &str) -> Extract {
    let mut extract = extract().replace("p21,S2", "p21,L2").replace("p31,S3", "p31,L3");
    extract.0.insert("person", people.to_owned());
    extract
}

/// A fifth child has come into care.
fn with_newcomer(people: &str) -> Extract {
    let extract = with_people(people).add("episodes", "e51,S5,c5,2026-03-02,S,,");
    extract.add("statuses", "S5,V2,2026-03-02,")
}

fn five_people() -> String {
    format!("{PEOPLE}S5,L5,F,2024-05-06\n")
}

/// A table that is empty, a file that is, and three that are refused.
fn faulty_people() -> [String; 5] {
    [
        PEOPLE.lines().next().unwrap().to_owned(),
        String::new(),
        five_people().replace("S3,L3", "S3,\"L3"),
        five_people().replace("pers_dob", "born"),
        "Msg 208, Level 16, State 1\nInvalid object name.\n".to_owned(),
    ]
}

impl Council {
    /// A council whose cases have the keys of the warehouse as their references.
    async fn with_keys(database: &TestDatabase) -> Self {
        let council = Self::on(database).await;
        assert_eq!(council.complete(&with_people(PEOPLE), 3).await.problems(), [""; 0]);
        council
    }

    async fn references(&self) -> String {
        let cases = self.list("/cases?sort=reference&").await;
        cases.iter().map(|it| text(&it["reference"])).collect::<Vec<_>>().join(" ")
    }

    async fn found(&self, role: Role, reference: &str) -> Vec<String> {
        let found = self.by(role).post("/cases/searches", json!({ "reference": reference }));
        found.items().await.iter().map(|it| text(&it["reference"])).collect()
    }
}

on_both_databases!(
    async fn a_new_council_gets_the_numbers_that_staff_know(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let lacking = PEOPLE.replace("L4", "NULL");
        assert_eq!(council.complete(&with_people(&lacking), 2).await.problems(), [""; 0]);
        assert_eq!(council.references().await, "L1 L2 L3 S4");
        assert_eq!(council.found(Role::HeadOfService, "S1").await, [""; 0]);

        // An id arrives, one is blank for a night, one changes, and then the column is empty.
        let blank = (1..5).fold(PEOPLE.to_owned(), |it, n| it.replace(&format!("L{n}"), ""));
        let nights = [PEOPLE.to_owned(), PEOPLE.replace("L1", ""), PEOPLE.replace("L1", "L9")];
        for (day, people) in (3..).zip(nights) {
            let report = council.complete(&with_people(&people), day).await.expect([0, 0, 0]);
            assert_eq!(report.problems(), [""; 0]);
        }
        assert_eq!(council.found(Role::HeadOfService, "L4").await, ["S4"]);
        assert_eq!(council.found(Role::HeadOfService, "L9").await, ["L1"]);
        council.complete(&with_people(&blank), 6).await.expect([0, 0, 0]);
        council.complete(&with_newcomer(&five_people()), 7).await.expect([1, 0, 0]);
        assert_eq!(council.references().await, "L1 L2 L3 L5 S4");
    }

    async fn ids_that_only_some_children_have_are_not_the_references(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let people = PEOPLE.replace("L1", "").replace("L4", "");
        council.complete(&with_people(&people), 2).await.line("reference_assumed");
        assert_eq!(council.references().await, "S1 S2 S3 S4");
    }

    async fn another_council_keeps_its_references_and_searches_by_both(database: &TestDatabase) {
        let council = Council::with_keys(database).await;
        council.complete(&with_newcomer(&five_people()), 4).await.expect([1, 0, 0]);
        assert_eq!(council.references().await, "S1 S2 S3 S4 S5");
        for number in ["L5", " l5 ", "S5"] {
            assert_eq!(council.found(Role::HeadOfService, number).await, ["S5"]);
        }
        assert!(council.case("L5").await.is_null());

        // A mistyped number is corrected, and the correction is undone.
        let corrected = with_newcomer(&five_people().replace("L5", "L6"));
        let report = council.complete(&corrected, 5).await;
        assert_eq!(council.found(Role::HeadOfService, "L5").await, [""; 0]);
        assert_eq!(council.found(Role::HeadOfService, "L6").await, ["S5"]);
        council.undo(&report).await;
        assert_eq!(council.found(Role::HeadOfService, "L5").await, ["S5"]);
    }

    async fn the_search_keeps_to_the_scope_and_follows_a_merge(database: &TestDatabase) {
        let council = Council::with_keys(database).await;
        assert_eq!(council.found(Role::SocialWorker, "L1").await, [""; 0]);
        council.restrict("S1").await;
        assert_eq!(council.found(Role::PanelAdministrator, "L1").await, [""; 0]);

        let (kept, duplicate) = (council.case("S3").await, council.case("S4").await);
        let merge = json!({ "caseId": kept["id"], "duplicateId": duplicate["id"], "reason": "Entered twice.", "confirm": true });
        council.by(Role::HeadOfService).post("/case-merges", merge).success().await;
        for number in ["L3", "L4"] {
            assert_eq!(council.found(Role::HeadOfService, number).await, ["S3"]);
        }
    }

    async fn a_case_that_staff_created_is_found_by_both_numbers(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.by(Role::HeadOfService).case("S1").set("dateOfBirth", "2019-04-09").create().await;
        council.complete(&with_people(PEOPLE), 2).await;
        assert_eq!(council.references().await, "S1 S2 S3 S4");
        assert_eq!(council.found(Role::HeadOfService, "L1").await, ["S1"]);
    }

    async fn a_faulty_table_of_people_creates_no_case(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.complete(&with_people(""), 1).await.line("people_absent");
        assert_eq!(council.references().await, "");

        council.complete(&with_people(PEOPLE), 2).await.expect([12, 0, 0]);
        let mut absent = with_newcomer("");
        absent.0.remove("person");
        let nights = faulty_people().map(|it| with_newcomer(&it)).into_iter().chain([absent]);
        for (day, extract) in (3..).zip(nights) {
            let report = council.complete(&extract, day).await.expect([0, 0, 0]);
            assert_eq!(report.line("people_absent")["severity"], "error");
            assert_eq!(council.references().await, "L1 L2 L3 L4", "{day}");
        }
        // The known children are still updated.
        let reviewed = |people| with_newcomer(people).add("reviews", "r41,c4,2026-03-04,N,PN1");
        council.complete(&reviewed(""), 9).await.expect([1, 0, 0]);

        let people = five_people();
        assert_eq!(council.complete(&reviewed(&people), 10).await.problems(), [""; 0]);
        assert_eq!(council.references().await, "L1 L2 L3 L4 L5");
    }

    async fn an_empty_table_of_people_doubles_no_child_of_a_return(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        // The return's S4 is another child than the warehouse's.
        let rows = "L1,01/12/2025,S,V2,N1,U6,PR1,,,,\nS4,07/07/2025,S,C2,N1,U6,PR1,,,,\n";
        let file = json!({ "name": "episodes.csv", "content": crate::imports::episodes(rows) });
        council.send(vec![file], &[]).await;
        for (day, people) in (2..).zip(faulty_people()) {
            council.complete(&with_people(&people), day).await.expect([0, 0, 0]);
            assert_eq!(council.references().await, "L1 S4");
        }
    }

    async fn a_return_with_the_person_ids_finds_the_cases(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.complete(&with_people(PEOPLE), 2).await;
        let header = "CHILD,SEX,DOB\nS1,F,09/04/2019\nS2,M,21/10/2022\n";
        council.send(vec![json!({ "name": "header.csv", "content": header })], &[]).await;
        council.complete(&with_people(PEOPLE), 3).await.expect([0, 0, 0]);
        assert_eq!(council.references().await, "L3 L4 S1 S2");
    }
);

#[test]
fn a_report_keeps_the_references_of_the_earlier_one() {
    let home = tempfile::tempdir().unwrap();
    extract().write(&home.path().join("2026-03-02"));
    with_people(PEOPLE).write(&home.path().join("2026-03-09"));
    let report = |day: &str, more: &[&str]| {
        let arguments = [&["report", "--complete", "--as-of", day, day], more].concat();
        let output = Process::command(home.path(), &arguments, &[]).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        std::fs::read_to_string(home.path().join("week.csv")).unwrap_or_default()
    };
    report("2026-03-02", &["--out", "week.xlsx"]);
    assert!(report("2026-03-09", &["--out", "week.csv"]).contains("L4"));
    let later = report("2026-03-09", &["--out", "week.csv", "--since", "week.xlsx"]);
    assert!(later.contains("S4") && !later.contains("L4"), "{later}");
}
