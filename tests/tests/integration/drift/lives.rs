//! A child's second plan, placement and time in care. The stories are in `tests/data/lives`; these tests add what a story may
//! not do: set by name a fact that a record gives, and import files.

use std::any::Any;
use std::path::PathBuf;

use permanence_api::auth::Role;
use permanence_api::routes::API;
use permanence_api::stories::{self, Book};
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::imports::{episodes, texts};
use crate::on_both_databases;
use crate::support::{Callers, Client, Day, councils, id};

fn stories_pass(database: fn() -> TestDatabase) {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("data/lives");
    let mut books = Vec::new();
    for council in councils().iter() {
        let mut book = Book::at(council, &folder.join("every-council")).unwrap();
        let own = folder.join(council.code().as_str());
        if own.exists() {
            book.files.extend(Book::at(council, &own).unwrap().files);
        }
        books.push(book);
    }
    let new = || -> Result<(String, Box<dyn Any>), String> {
        let database = database();
        Ok((database.url().to_owned(), Box::new(database)))
    };
    let mut failures = Vec::new();
    for (book, report) in
        books.iter().zip(stories::run_on_databases(&API, &books, false, &new).unwrap())
    {
        assert!(report.outcomes.len() >= 3);
        let failed = report.outcomes.into_iter().filter_map(|it| it.failure.or(it.warning));
        failures.extend(failed.map(|it| format!("{}, {it}", book.council.code())));
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n\n"));
}

#[test]
fn the_stories_of_whole_lives_pass_on_sqlite() {
    stories_pass(TestDatabase::sqlite);
}

#[test]
#[ignore = "needs PostgreSQL: run ./test --all"]
fn the_stories_of_whole_lives_pass_on_postgres() {
    stories_pass(TestDatabase::postgres);
}

struct Life {
    user: Client,
    case: String,
}

impl Life {
    async fn new(day: &Day, born: &str) -> Self {
        let user = day.by(Role::HeadOfService);
        Self { case: user.case("CH-1").set("dateOfBirth", born).id().await, user }
    }

    async fn of(day: &Day, reference: &str) -> Self {
        let user = day.by(Role::HeadOfService);
        Self { case: id(&user.find_case(reference).await), user }
    }

    async fn add(&self, kind: &str, on: &str, details: Value) {
        self.record(json!({ "kind": kind, "startedOn": on, "details": details })).await;
    }

    async fn record(&self, event: Value) {
        let path = format!("/cases/{}/care-events", self.case);
        self.user.post(&path, event).created().await;
    }

    /// Records an episode from `start legalStatus placement`, and `end` if it has a last day.
    async fn episode(&self, from: &str, to: Option<&str>, codes: &str) {
        let members =
            ["start", "legalStatus", "placement", "end"].into_iter().zip(codes.split(' '));
        let details: Value = members.collect();
        self.record(
            json!({ "kind": "episode", "startedOn": from, "endedOn": to, "details": details }),
        )
        .await;
    }

    async fn set(&self, name: &str, value: Value) -> Value {
        self.user.fact(&self.case, name, value).ok().await
    }

    /// The certainty of the finding under a clause; empty if there is none.
    async fn found(&self, clause: &str, as_of: &str) -> String {
        let path = format!("/exceptions?caseId={}&clause={clause}&asOf={as_of}", self.case);
        let all = self.user.all(&path).await;
        all.iter().map(|it| it["finding"]["certainty"].as_str().unwrap()).collect()
    }

    /// Imports list 8 of a day, with the row `in care since,legal status,plan,placed since,placement`.
    async fn listed(database: &TestDatabase, on: &str, row: &str) -> (Day, Self) {
        let day = Day::at(database, "somerset", &format!("{on}T09:00:00Z")).await;
        let list = format!(
            "Child Unique ID,Date Started to be Looked After,Child's Legal Status,What is the permanence plan for this child?,\
             Start Date of Most Recent Placement,Placement Type,Date of Latest Statutory Review,Date Ceased to be Looked After\n\
             CH1,{row},{on},\n"
        );
        let files = texts(&[(&format!("list 8 {on}.csv"), &list)]);
        day.by(Role::IntegrationClient).import_files(files).await;
        let life = Self::of(&day, "CH1").await;
        (day, life)
    }

    async fn fact(&self, name: &str) -> Value {
        let all = self.user.all(&format!("/cases/{}/facts", self.case)).await;
        all.iter().find(|it| it["name"] == name).map(|it| it["value"].clone()).unwrap_or_default()
    }

    async fn timeline(&self) -> Value {
        self.user.get(&format!("/cases/{}/overview", self.case)).ok().await["timeline"].take()
    }
}

const NOW: &str = "2027-12-01T09:00:00Z";
const TODAY: &str = "2027-12-01";

on_both_databases!(
    async fn a_match_and_an_application_end_with_their_adopters(database: &TestDatabase) {
        let day = Day::at(database, "somerset", NOW).await;
        let life = Life::new(&day, "2023-04-02").await;
        life.episode("2025-01-06", Some("2025-06-02"), "S E1 U6 X1").await;
        life.episode("2025-06-02", Some("2026-03-02"), "P E1 A6 X1").await;
        life.episode("2026-03-02", Some("2027-03-01"), "P E1 U6 X1").await;
        life.episode("2027-03-01", None, "P E1 A6").await;
        assert_eq!(life.set("matchedOn", json!("2025-05-01")).await["applies"], false);
        life.set("adoptionApplicationLodgedOn", json!("2025-10-01")).await;
        assert_eq!(life.found("SOM-EXCEPTION-02", "2026-02-02").await, "");
        // No one has been asked about the next adopters.
        assert_eq!(life.found("SOM-EXCEPTION-01", "2026-12-01").await, "cannot_be_known");
        assert_eq!(life.found("SOM-EXCEPTION-02", TODAY).await, "cannot_be_known");
        // The second values need no version, and the match is before the move.
        assert_eq!(life.set("matchedOn", json!("2027-02-01")).await["applies"], true);
        life.set("adoptionApplicationLodgedOn", json!(TODAY)).await;
        assert_eq!(life.found("SOM-EXCEPTION-02", TODAY).await, "");
    }
);

on_both_databases!(
    async fn what_was_set_by_name_ends_with_its_time_in_care(database: &TestDatabase) {
        let day = Day::at(database, "dudley", "2026-04-01T09:00:00Z").await;
        let life = Life::new(&day, "2020-04-02").await;
        life.episode("2026-01-05", Some("2026-03-02"), "S V2 U6 E4A").await;
        life.set("permanencePlanOn", json!("2026-02-02")).await;
        life.set("hasPermanencePlan", json!(true)).await;
        life.set("lookedAfter", json!(false)).await;
        let day = Day::at(database, "dudley", NOW).await;
        let life = Life::of(&day, "CH-1").await;
        life.episode("2026-09-01", None, "S V2 U6").await;
        assert_eq!(life.found("ENG-PLAN-01", TODAY).await, "certain");
    }
);

on_both_databases!(
    async fn a_corrected_form_stays_in_its_time_in_care(database: &TestDatabase) {
        let day = Day::at(database, "bradford", "2026-02-02T09:00:00Z").await;
        let life = Life::new(&day, "2020-04-02").await;
        life.episode("2026-01-05", None, "S V2 U6").await;
        let form = json!({ "form": "permanence_plan", "content": { "option": "return_home" } });
        let path = format!("/cases/{}/form-submissions", life.case);
        let saved = life.user.post(&path, &form).created().await;
        let path = format!("/form-submissions/{}", id(&saved["submission"]));
        let day = Day::at(database, "bradford", NOW).await;
        let life = Life::of(&day, "CH-1").await;
        life.episode("2026-09-01", None, "S V2 U6").await;
        let mut content = form["content"].clone();
        content["stability"] = json!("Spelling corrected.");
        life.user.patch(&path, json!({ "content": content })).if_match("*").ok().await;
        assert_eq!(life.found("ENG-PLAN-01", TODAY).await, "certain");
    }

    async fn a_first_review_is_overdue_if_the_next_episode_was_never_entered(
        database: &TestDatabase,
    ) {
        let day = Day::at(database, "dudley", NOW).await;
        let life = Life::new(&day, "2020-04-02").await;
        life.episode("2026-01-05", Some("2026-01-12"), "S V2 U6 X1").await;
        assert_eq!(life.found("ENG-REVIEW-01", TODAY).await, "certain");
    }

    async fn care_after_short_breaks_begins_on_a_known_day(database: &TestDatabase) {
        let day = Day::at(database, "dudley", NOW).await;
        let life = Life::new(&day, "2020-04-02").await;
        life.episode("2025-09-01", Some("2026-01-05"), "S V4 U6 X1").await;
        life.episode("2026-01-05", None, "L V2 U6").await;
        assert_eq!(life.found("ENG-REVIEW-01", TODAY).await, "certain");
    }

    async fn the_clock_for_adoption_starts_with_its_plan_and_not_an_earlier_review(
        database: &TestDatabase,
    ) {
        let day = Day::at(database, "east-riding", NOW).await;
        let life = Life::new(&day, "2020-04-02").await;
        life.episode("2026-01-05", None, "S C1 U6").await;
        life.add("permanence_plan", "2026-04-22", json!({ "option": "return_home" })).await;
        life.set("endorsingReviewOn", json!("2026-04-22")).await;
        life.add("permanence_plan", "2027-01-05", json!({ "option": "adoption" })).await;
        assert_ne!(life.found("ERY-DEADLINE-04", "2027-03-05").await, "certain");
        assert_eq!(life.found("ERY-DEADLINE-04", "2027-03-06").await, "certain");
        life.user.fact(&life.case, "endorsingReviewOn", "2027-01-05").if_match("*").ok().await;
        assert_eq!(life.found("ERY-DEADLINE-04", TODAY).await, "certain");
    }

    async fn a_later_record_replaces_not_yet(database: &TestDatabase) {
        let day = Day::at(database, "dudley", "2027-11-01T09:00:00Z").await;
        let life = Life::new(&day, "2011-01-04").await;
        life.episode("2025-01-06", None, "S C2 U6").await;
        life.set("pathwayAssessmentCompletedOn", Value::Null).await;
        let day = Day::at(database, "dudley", NOW).await;
        let life = Life::of(&day, "CH-1").await;
        assert_eq!(life.found("ENG-PATHWAY-01", TODAY).await, "certain");
        life.add("assessment", "2027-10-25", json!({ "assessment": "pathway" })).await;
        assert_eq!(life.found("ENG-PATHWAY-01", TODAY).await, "");
    }
);

on_both_databases!(
    async fn an_imported_child_is_kept_here_from_the_first_later_review(database: &TestDatabase) {
        let day = Day::at(database, "dudley", NOW).await;
        let rows = "KEPT1,01/08/2025,S,C2,N1,U6,PR1,,,,,,\nLEFT1,01/08/2025,S,C2,N1,U6,PR1,,,,,,\n";
        let reviews = "CHILD,DOB,REVIEW,REVIEW_CODE\nKEPT1,,11/08/2025,PN1\nKEPT1,,03/11/2025,PN1\n\
            LEFT1,,11/08/2025,PN1\nLEFT1,,03/11/2025,PN1\nLEFT1,,31/03/2026,PN1\n";
        let list = "Child Unique ID,Date Started to be Looked After,Date of Latest Statutory Review,Date Ceased to be Looked After\n\
            KEPT1,01/08/2025,04/11/2025,\nLEFT1,01/08/2025,31/03/2026,\n";
        let files = texts(&[
            ("2025-26/episodes.csv", &episodes(rows)),
            ("2025-26/reviews.csv", reviews),
            ("list 8 2026-04-07.csv", list),
        ]);
        day.by(Role::IntegrationClient).import_files(files).await;
        let (kept, left) = (Life::of(&day, "KEPT1").await, Life::of(&day, "LEFT1").await);
        kept.add("review", "2026-06-01", json!({})).await;
        assert_eq!(kept.found("ENG-REVIEW-03", TODAY).await, "certain");
        assert_eq!(left.found("ENG-REVIEW-03", TODAY).await, "cannot_be_known");
        // No file shows the early panel, which was due before the child was kept here.
        assert_eq!(kept.found("DUD-DEADLINE-01", TODAY).await, "cannot_be_known");
        assert_eq!(kept.found("ENG-PLAN-01", TODAY).await, "cannot_be_known");
        let timeline = kept.timeline().await;
        assert_eq!(
            timeline["timesInCare"][0]["reviews"],
            json!(["2025-08-11", "2025-11-03", "2026-06-01"])
        );
        assert_eq!(timeline["reviewsCompleteTo"], TODAY);
        assert_eq!(left.timeline().await["reviewsCompleteTo"], "2026-04-07");
    }
);

on_both_databases!(
    async fn a_series_of_lists_keeps_the_spans_that_each_forgets(database: &TestDatabase) {
        let listed = async |on, row| Life::listed(database, on, row).await;
        let (_day, life) = listed("2025-03-03", "2024-01-15,E1,Adoption,2025-01-06,A6").await;
        life.set("matchedOn", json!("2024-12-02")).await;
        life.set("proceedingsIssuedOn", json!("2024-01-15")).await;
        assert_eq!(life.fact("matchedOn").await, "2024-12-02");
        let (_day, life) = listed("2025-04-07", "2024-01-15,E1,Adoption,2025-04-01,U6").await;
        assert_eq!(life.fact("matchedOn").await, Value::Null);
        life.add("permanence_plan", "2025-04-07", json!({ "option": "return_home" })).await;
        // A corrected start is no new time in care, and the repeated plan is no new plan.
        let (_day, life) = listed("2025-05-05", "2024-01-22,E1,Adoption,2025-04-01,U6").await;
        assert_eq!(life.fact("option").await, "return_home");
        assert_eq!(life.fact("proceedingsIssuedOn").await, "2024-01-15");
        let (_day, life) = listed("2026-01-05", "2025-07-01,C1,None,2025-07-01,U6").await;
        assert_eq!(life.fact("proceedingsIssuedOn").await, Value::Null);
        assert_eq!(life.fact("hasPermanencePlan").await, false);
        assert_eq!(life.timeline().await["timesInCare"].as_array().unwrap().len(), 2);
    }

    async fn an_approval_just_before_a_move_is_for_the_new_relatives(database: &TestDatabase) {
        let day = Day::at(database, "somerset", NOW).await;
        let life = Life::new(&day, "2020-04-02").await;
        life.episode("2026-01-05", Some("2027-06-02"), "S C2 U3 X1").await;
        life.episode("2027-06-02", None, "P C2 U3").await;
        assert_eq!(life.set("fullApprovalOn", json!("2026-03-02")).await["applies"], false);
        assert_eq!(life.set("temporaryApprovalOn", json!("2027-05-28")).await["applies"], true);
    }

    async fn a_reversed_decision_ends_the_written_plan(database: &TestDatabase) {
        let day = Day::at(database, "somerset", NOW).await;
        let life = Life::new(&day, "2020-04-02").await;
        life.episode("2026-01-05", None, "S C2 U6").await;
        life.add("permanence_plan", "2026-04-01", json!({ "option": "adoption" })).await;
        life.record(json!({
            "kind": "placed_for_adoption", "startedOn": "2026-03-02", "endedOn": "2027-06-01",
            "details": { "reversalReason": "RD1" },
        }))
        .await;
        assert_eq!(life.found("ENG-PLAN-01", "2027-05-31").await, "");
        assert_eq!(life.found("ENG-PLAN-01", TODAY).await, "certain");
    }
);
