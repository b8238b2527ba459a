//! A row counts from its own cause, and has the step of its own rule.

use permanence_api::auth::Role::SocialWorker;
use serde_json::{Value, json};

use super::on;
use crate::databases::TestDatabase;
use crate::support::{Callers, Day, TestApp, compiled};

/// A child of eight whose episodes have these starts, reasons, legal statuses and placements. Returns the path of the case.
async fn child(day: &Day, reference: &str, episodes: &[[&str; 4]]) -> String {
    let known = json!({ "dateOfBirth": "2018-01-01", "team": "north" });
    let path = format!("/cases/{}", day.by(SocialWorker).case(reference).with(known).id().await);
    for (at, [on, start, status, placement]) in episodes.iter().enumerate() {
        let details = json!({ "start": start, "legalStatus": status, "placement": placement });
        let mut event = json!({ "kind": "episode", "startedOn": on, "details": details });
        if let Some(next) = episodes.get(at + 1) {
            event["endedOn"] = json!(next[0]);
        }
        day.post(SocialWorker, &format!("{path}/care-events"), event).created().await;
    }
    path
}

async fn set(day: &Day, case: &str, fact: &str, value: &str) {
    let path = format!("{case}/facts/{fact}");
    day.by(SocialWorker).put(&path, json!({ "value": value })).success().await;
}

/// The child's reason with this clause on any list, or null.
async fn reason(day: &Day, reference: &str, clause: &str) -> Value {
    let rows = day.get(SocialWorker, "/overdue-children?list=in_care").items().await;
    let row = rows.iter().find(|it| it["reference"] == reference).unwrap();
    let mut all = row["furtherReasons"].as_array().unwrap().iter().chain([&row["reason"]]);
    let found = all.find(|it| it["clauses"].as_array().unwrap().contains(&json!(clause)));
    found.cloned().unwrap_or_default()
}

#[tokio::test]
async fn new_proceedings_count_from_their_own_start() {
    let database = TestDatabase::sqlite();
    let day = on(&database, "2026-07-06").await;
    let first = ["2025-06-02", "S", "C1", "U6"];
    let twice = [first, ["2026-02-09", "L", "V2", "U6"], ["2026-06-15", "L", "C1", "U6"]];
    let cases = [
        child(&day, "AGAIN", &twice).await,
        child(&day, "CONCLUDED", &twice).await,
        child(&day, "STILL", &[first]).await,
    ];
    for case in &cases {
        set(&day, case, "proceedingsIssuedOn", "2025-05-28").await;
        set(&day, case, "proceedingsExtendedTo", "2026-02-16").await;
    }
    set(&day, &cases[1], "proceedingsConcludedOn", "2026-02-09").await;
    for clause in ["ENG-PROCEEDINGS-02", "PRACTICE-PROCEEDINGS"] {
        for (reference, is_late) in [("AGAIN", false), ("CONCLUDED", false), ("STILL", true)] {
            let found = reason(&day, reference, clause).await;
            assert_eq!(!found.is_null(), is_late, "{reference}: {found}");
        }
    }

    // The old extension says nothing about the new proceedings, so staff are asked again.
    let day = on(&database, "2027-01-11").await;
    let asked = reason(&day, "AGAIN", "ENG-PROCEEDINGS-01").await;
    assert_eq!(asked["missing"], json!(["proceedingsExtendedTo"]), "{asked}");
    set(&day, &cases[0], "proceedingsIssuedOn", "2026-06-10").await;
    set(&day, &cases[0], "proceedingsExtendedTo", "2027-01-04").await;
    assert_eq!(reason(&day, "AGAIN", "ENG-PROCEEDINGS-02").await["dueOn"], "2027-01-04");
}

#[tokio::test]
async fn a_row_is_not_due_before_the_move_that_causes_it() {
    let day = on(&TestDatabase::sqlite(), "2026-03-02").await;
    let moves = ["2025-06-02", "2025-10-06", "2026-02-27"].map(|on| [on, "P", "C2", "U6"]);
    child(&day, "MOVES", &[&[["2025-01-06", "S", "C2", "U6"]], &moves[..]].concat()).await;
    assert_eq!(reason(&day, "MOVES", "PRACTICE-MOVES").await["dueOn"], "2026-02-27");

    child(&day, "K3", &[["2026-01-05", "S", "C2", "U6"], ["2026-02-27", "P", "C2", "K3"]]).await;
    assert_eq!(reason(&day, "K3", "ENG-ACCOMMODATION-01").await["dueOn"], "2026-02-27");

    child(&day, "LOST", &[["2022-01-03", "S", "C2", "U4"], ["2026-03-02", "P", "C2", "U6"]]).await;
    let lost = reason(&day, "LOST", "PRACTICE-TIME-IN-CARE").await;
    assert_eq!(lost["message"], "Lost a permanent home on 2 March 2026.");
    assert_eq!((&lost["dueOn"], &lost["daysOverdue"]), (&json!("2026-03-02"), &Value::Null));
}

#[tokio::test]
async fn a_plan_for_adoption_can_wait_for_the_hearing() {
    let day = on(&TestDatabase::sqlite(), "2026-03-02").await;
    let case = child(&day, "CH-1", &[["2025-01-06", "S", "C2", "U6"]]).await;
    let details = json!({ "option": "adoption" });
    let plan = json!({ "kind": "permanence_plan", "startedOn": "2025-06-02", "details": details });
    day.post(SocialWorker, &format!("{case}/care-events"), plan).created().await;
    set(&day, &case, "proceedingsIssuedOn", "2026-02-02").await;
    let step = reason(&day, "CH-1", "PRACTICE-ADOPTION-PLAN").await["step"].take();
    assert_eq!(step["kind"], "accept_delay");
    assert!(step["text"].as_str().unwrap().contains("accept the delay until the hearing"));
}

/// The two rules differ only in whom they are for, and in the fact that meets them.
const TWO_RULES: &str = "
format: 2
council: { code: anytown, name: Anytown, gss: E00000000 }
facts:
  carers_visited_on: { type: date, means: The day of the visit to the foster carers. }
  home_visited_on: { type: date, means: The day of the visit to the children's home. }
clauses:
  - { id: ANY-VISIT-01, at: '1', topic: exception, kind: rule, says: A manager visits within four weeks. }
rules:
  - clauses: [ANY-VISIT-01]
    when: { fact: placement_type, is: foster_placement }
    next_step: Visit the child.
    rule: { due_date: { from: [{ fact: placement_started_on, offset: 4 weeks }], met_by: [carers_visited_on], flag: exception_report_due } }
  - clauses: [ANY-VISIT-01]
    when: { fact: placement_type, is: residential }
    next_step: Visit the child.
    rule: { due_date: { from: [{ fact: placement_started_on, offset: 4 weeks }], met_by: [home_visited_on], flag: exception_report_due } }
";

#[tokio::test]
async fn of_two_rules_with_the_same_words_each_has_its_own_step() {
    let councils = compiled("anytown", TWO_RULES);
    let app = TestApp::with(TestDatabase::sqlite(), councils, "2026-03-02T09:30:00Z", &[]).await;
    let day = Day { app, council: "anytown" };
    for (placement, fact) in [("U6", "carersVisitedOn"), ("K2", "homeVisitedOn")] {
        let case = child(&day, placement, &[["2026-01-05", "S", "C2", placement]]).await;
        let found = reason(&day, placement, "ANY-VISIT-01").await;
        assert_eq!(found["step"]["facts"][0]["name"], fact, "{found}");
        set(&day, &case, fact, "2026-03-02").await;
        assert_eq!(reason(&day, placement, "ANY-VISIT-01").await, Value::Null);
    }
}
