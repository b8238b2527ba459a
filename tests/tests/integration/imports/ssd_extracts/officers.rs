//! `ssd_involvements` names a child's reviewing officer as it does their social worker.

use super::*;
use crate::on_both_databases;

const ROLE: &str = "independent_reviewing_officer";
const STAFF: &str = "User ID,Name,Registration number\n\
    iro-lee,Lee Madeup,4200\niro-kit,Kit Invented,4201\niro-max,Max Sample,\n\
    worker-1,Sam Pretend,4101\nworker-2,Jo Notreal,4102\n";

/// Lee reviews S1 and S4.
fn with_officers() -> Extract {
    extract()
        .add("involvements", "o11,S1,4200,IRO,reviewing,2025-12-03,")
        .add("involvements", "o41,S4,4200,Independent Reviewing Officer,reviewing,2026-02-06,")
}

/// Another officer has taken over S4.
fn handed_over(number: &str) -> Extract {
    with_officers()
        .replace("2026-02-06,", "2026-02-06,2026-03-03")
        .add("involvements", &format!("o42,S4,{number},IRO,reviewing,2026-03-03,"))
}

impl Council {
    async fn with_officers(database: &TestDatabase) -> Self {
        let council = Self::empty(database, &[]).await;
        council.send(vec![json!({ "name": "staff.csv", "content": STAFF })], &[]).await;
        council.complete(&with_officers(), 2).await;
        council
    }

    async fn officers(&self, reference: &str) -> Vec<String> {
        let case = self.get(Role::HeadOfService, &self.path(reference).await).ok().await;
        let people = case["people"].as_array().unwrap().iter();
        people.filter(|it| it["role"] == ROLE).map(|it| text(&it["person"])).collect()
    }
}

on_both_databases!(
    async fn the_officer_owns_the_rows_until_the_involvement_ends(database: &TestDatabase) {
        let council = Council::with_officers(database).await;
        assert_eq!(council.officers("S1").await, ["iro-lee"]);
        let case = council.case("S1").await;
        assert_eq!([&case["socialWorker"], &case["team"]], ["worker-1", "north"]);
        assert!(council.case("S4").await["team"].is_null());

        let feed = council.feed().await;
        council.complete(&with_officers(), 3).await;
        assert_eq!(council.feed().await, feed);

        let report = council.complete(&handed_over("4201"), 10).await;
        assert_eq!(report.import["result"]["casesUpdated"], 1);
        assert_eq!(council.officers("S4").await, ["iro-kit"]);
        let kit = council.0.user("bradford", "iro-kit", Role::IndependentReviewingOfficer, &[]);
        let rows = kit.all("/overdue-children").await;
        let row = rows.iter().find(|it| it["reference"] == "S4").unwrap();
        assert_eq!(row["reason"]["responsibleRole"], ROLE);
        council.undo(&report).await;
        assert_eq!(council.officers("S4").await, ["iro-lee"]);

        // The post is vacant, and then the rows are deleted.
        council.complete(&handed_over("NULL"), 11).await;
        assert_eq!(council.officers("S4").await, [""; 0]);
        council.complete(&with_officers().without(&["o11"]), 12).await;
        assert_eq!(council.officers("S1").await, [""; 0]);
        assert_eq!(council.officers("S4").await, ["iro-lee"]);
    }

    async fn an_edit_stays_until_the_extract_names_another_officer(database: &TestDatabase) {
        let council = Council::with_officers(database).await;
        let people = json!({ "people": [{ "role": ROLE, "person": "iro-max" }] });
        council.edit(&council.path("S4").await, people).await;
        let report = council.complete(&with_officers(), 3).await;
        assert_eq!(report.line("correction_kept")["column"], "reviewingOfficer");
        assert_eq!(council.officers("S4").await, ["iro-max"]);

        council.complete(&handed_over("4201"), 4).await;
        assert_eq!(council.officers("S4").await, ["iro-kit"]);
    }

    async fn a_number_that_the_staff_lack_is_reported_and_names_no_one(database: &TestDatabase) {
        let council = Council::with_officers(database).await;
        let report = council.complete(&handed_over("4299"), 4).await;
        assert!(text(&report.line("person_unknown")["message"]).contains("case: 1."));
        assert_eq!(council.officers("S4").await, [""; 0]);

        let staff = STAFF.replace("Sample,", "Sample,4299");
        council.send(vec![json!({ "name": "staff.csv", "content": staff })], &[]).await;
        let report = council.complete(&handed_over("4299"), 5).await;
        assert!(!report.has("person_unknown"));
        assert_eq!(council.officers("S4").await, ["iro-max"]);
    }

    async fn a_table_that_loses_its_officers_or_workers_is_reported(database: &TestDatabase) {
        let council = Council::with_officers(database).await;
        council.complete(&extract(), 3).await.line("removes_many_records");
        assert_eq!(council.officers("S1").await, ["iro-lee"]);

        let unknown_role = with_officers().replace("Allocated Worker", "KEY");
        let report = council.partial(&unknown_role, 4).await;
        assert_eq!(report.problems(), ["role_not_allocated_worker"]);
    }

    async fn only_the_named_officer_sees_a_restricted_child(database: &TestDatabase) {
        let council = Council::with_officers(database).await;
        let path = council.path("S4").await;
        council.restrict("S4").await;
        let opens = async |user| {
            let officer = council.0.user("bradford", user, Role::IndependentReviewingOfficer, &[]);
            officer.get(&path).await.status
        };
        assert_eq!([opens("iro-lee").await, opens("iro-kit").await], [200, 404]);
        council.complete(&handed_over("4201"), 4).await;
        assert_eq!([opens("iro-lee").await, opens("iro-kit").await], [404, 200]);
    }
);
