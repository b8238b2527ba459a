//! Only an acceptance of a finding of the law covers a finding of the law.

use permanence_api::auth::Role;
use serde_json::{Value, json};
use tempfile::TempDir;

use super::council::{Workbook, export, folder_of, report};
use super::page;
use crate::databases::TestDatabase;
use crate::support::{Callers, Day, TestApp, id, own_councils, text};

const OF_POLICY: &str = "no_match_within_six_months";
const OF_LAW: &str = "statutory_placement_delay_not_reviewed";
const NONE: [Value; 0] = [];

async fn somerset(database: &TestDatabase, day: &str) -> Day {
    let now = format!("{day}T09:30:00Z");
    let app = TestApp::with(database.clone(), own_councils(), &now, &[]).await;
    Day { app, council: "somerset" }
}

/// A child who has had a placement order since a day, and has no match. Returns the id of the case.
async fn without_match(day: &Day, ordered_on: &str) -> String {
    let case = json!({
        "reference": "WREN", "dateOfBirth": "2023-01-10", "team": "north", "socialWorker": "test-social_worker"
    });
    let case = id(&day.post(Role::PanelAdministrator, "/cases", &case).created().await);
    let details = json!({ "start": "S", "legalStatus": "E1", "placement": "U6" });
    let episode = json!({ "kind": "episode", "startedOn": ordered_on, "details": details });
    day.post(Role::SocialWorker, &format!("/cases/{case}/care-events"), &episode).created().await;
    answer_none(day, &case, "matchedOn").await;
    case
}

async fn answer_none(day: &Day, case: &str, fact: &str) {
    day.by(Role::SocialWorker).fact(case, fact, Value::Null).success().await;
}

async fn accept(day: &Day, case: &str, code: &str, until: &str) {
    let body = json!({ "code": code, "reasons": "A family is being assessed.", "plan": "Match in May.", "acceptedUntil": until });
    day.post(Role::TeamManager, &format!("/cases/{case}/exception-reports"), &body).created().await;
}

/// The child's reasons about the match on a list.
async fn reasons(day: &Day, list: &str) -> Vec<Value> {
    let page = page(day, Role::TeamManager, &format!("list={list}")).await;
    let rows = page["items"].as_array().unwrap().iter();
    let all =
        rows.flat_map(|it| it["furtherReasons"].as_array().unwrap().iter().chain([&it["reason"]]));
    all.filter(|it| it["code"] == OF_POLICY || it["code"] == OF_LAW).cloned().collect()
}

#[tokio::test]
async fn a_breach_that_comes_to_light_needs_its_own_acceptance() {
    let database = TestDatabase::sqlite();
    let day = somerset(&database, "2026-03-02").await;
    let case = without_match(&day, "2025-05-01").await;
    assert_eq!(reasons(&day, "overdue").await[0]["code"], OF_POLICY);
    accept(&day, &case, OF_POLICY, "2027-03-01").await;
    assert_eq!(reasons(&day, "overdue").await, NONE);
    assert_eq!(reasons(&day, "missing_data").await[0]["code"], OF_LAW);

    let day = somerset(&database, "2026-03-09").await;
    answer_none(&day, &case, "placementDelayReviewedOn").await;
    assert_eq!(reasons(&day, "accepted").await, NONE);
    assert_eq!(reasons(&day, "overdue").await[0]["code"], OF_LAW);
    let reports = day.by(Role::TeamManager).all("/exception-reports").await;
    assert_eq!(reports[0]["acceptedUntil"], "2027-03-01");

    let day = somerset(&database, "2026-03-16").await;
    accept(&day, &case, OF_POLICY, "2027-03-01").await;
    let step = reasons(&day, "overdue").await[0]["step"].take();
    assert_eq!(step["canAcceptDelay"], true);
    accept(&day, &case, &text(&step["findingCode"]), "2026-04-13").await;
    assert_eq!(reasons(&day, "overdue").await, NONE);
    assert_eq!(reasons(&day, "accepted").await[0]["acceptedUntil"], "2026-04-13");

    // The policy's later date does not extend the law's.
    let day = somerset(&database, "2026-04-13").await;
    assert_eq!(reasons(&day, "overdue").await[0]["code"], OF_LAW);
    let held = day.by(Role::SocialWorker).fact(&case, "placementDelayReviewedOn", "2026-04-10");
    held.if_match("*").ok().await;
    assert_eq!(reasons(&day, "overdue").await, NONE);
    assert_eq!(reasons(&day, "accepted").await[0]["code"], OF_POLICY);
}

#[tokio::test]
async fn a_limit_of_the_law_is_due_soon_although_a_delay_under_the_policy_is_accepted() {
    let database = TestDatabase::sqlite();
    let day = somerset(&database, "2026-03-02").await;
    let case = without_match(&day, "2025-06-20").await;
    answer_none(&day, &case, "placementDelayReviewedOn").await;
    accept(&day, &case, OF_POLICY, "2027-03-01").await;

    let day = somerset(&database, "2026-03-09").await;
    let soon = reasons(&day, "due_soon").await;
    assert_eq!(soon.len(), 1);
    assert_eq!([&soon[0]["code"], &soon[0]["dueOn"]], [OF_LAW, "2026-03-20"]);
}

const ACTION: &str = "Action now";
const REVIEWED: &str = "K1 | 2023-01-10 | Adoption | 2025-06-02 S C2 U6, 2026-02-02";
const NOT_REVIEWED: &str = "K1 | 2023-01-10 | Adoption | 2025-06-02 S C2 U6, 2025-06-16";
const RULEBOOK: &str = "
format: 2
council: { code: anytown, name: Anytown, gss: E00000000 }
clauses:
  - id: ANY-REVIEW-01
    says: The reviews lead to a placement order.
    requires: { fact: legal_status, is: placement_order }
    earlier: listed
    matter: statutory_review
";

/// The report of a Monday in March, from Friday's files and last week's workbook.
fn week(folder: &TempDir, child: &str, day: u8, arguments: &str) -> (String, Workbook) {
    export(folder, child, &format!("2026-03-{:02}", day - 3));
    std::fs::write(folder.path().join("anytown.yaml"), RULEBOOK).unwrap();
    let printed = report(folder, &format!("--as-of 2026-03-{day:02} --out week.xlsx {arguments}"));
    (printed, Workbook::open(folder))
}

fn accept_row(folder: &TempDir, mut book: Workbook) {
    book.note(ACTION, "K1", "It is agreed.", "2026-06-01");
    book.save(folder);
}

#[test]
fn a_workbook_accepts_a_breach_only_in_a_row_that_shows_it() {
    let (folder, next) = (folder_of(REVIEWED), "--rulebook anytown.yaml --since week.xlsx");
    accept_row(&folder, week(&folder, REVIEWED, 9, "--rulebook anytown.yaml").1);
    let (_, mut book) = week(&folder, REVIEWED, 16, next);
    assert!(book.lines(ACTION, &["Reference"]).is_empty());
    book.set("Accepted", "K1", "Accepted until", "2026-07-01");
    book.save(&folder);

    let (printed, book) = week(&folder, NOT_REVIEWED, 23, next);
    assert!(printed.contains("A time limit of the law has passed"), "{printed}");
    assert_eq!(book.lines(ACTION, &["Reference", "Note"]), ["K1 | It is agreed."]);
    accept_row(&folder, book);

    let (_, mut book) = week(&folder, NOT_REVIEWED, 30, next);
    book.set("Accepted", "K1", "Accepted until", "2026-08-03");
    book.save(&folder);
    let (_, book) = week(&folder, NOT_REVIEWED, 30, next);
    assert!(book.lines(ACTION, &["Reference"]).is_empty());
    assert_eq!(book.lines("Accepted", &["Accepted until"]), ["2026-08-03"]);
}

#[test]
fn a_workbook_of_version_1_3_covers_a_breach_unless_the_policy_shares_its_row() {
    for (rules, overdue) in [("--weeks 4", 0), ("--rulebook anytown.yaml", 1)] {
        let folder = folder_of(NOT_REVIEWED);
        let (_, mut book) = week(&folder, NOT_REVIEWED, 9, rules);
        let sheet = book.0.iter_mut().find(|it| it.name == "For next week").unwrap();
        assert_eq!(sheet.head.pop(), Some("Is late in law"));
        sheet.rows.iter_mut().for_each(|it| it.truncate(sheet.head.len()));
        accept_row(&folder, book);
        for day in [16, 23] {
            let (_, book) = week(&folder, NOT_REVIEWED, day, &format!("{rules} --since week.xlsx"));
            assert_eq!(book.lines(ACTION, &["Reference"]).len(), overdue, "{rules}");
        }
    }
}
