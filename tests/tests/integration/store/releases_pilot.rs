//! A pilot that began on 1.3.0 with SSD tables continues after the upgrade.
//!
//! The released program imported Derby's complete extracts of 7 September, 28 September and 19 October 2026, as
//! `docs/pilot.md` does. Each has only a child's active row of plans. The references are the values of `pers_person_id`, and
//! `pers_legacy_id` runs from `P7100001` to `P7100012`. All people are invented.
//!
//! | Reference | Plan |
//! | --- | --- |
//! | 13001 to 13007 | is in the first extract, and never changes; 13002 and 13007 wait for long-term foster carers |
//! | 13008 | none, then long-term fostering in a row from 14 September |
//! | 13009 | to go home, then long-term fostering in a new row from 5 October |
//! | 13010 | to go home, then long-term fostering in the second extract, in the same row from 17 November 2025 |
//! | 13011 | none |
//! | 13012 | long-term fostering, and the same in a new row from 15 September |

use permanence_api::auth::Role;
use permanence_api::store::migrations;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Day, TestApp, id, own_councils, releases, text};

const PILOT: &str = "7cf1a27a-pilot";
const FIRST_DAY: &str = "2026-09-07";
const DAY_AFTER_UPGRADE: &str = "2026-10-20";

async fn upgraded() -> TestDatabase {
    let database = TestDatabase::empty_sqlite();
    database.run(&releases::dump(&format!("{PILOT}.sqlite"))).await;
    migrations::run(database.url()).expect("the migrations are applied");
    database
}

async fn on(database: &TestDatabase, day: &str) -> Day {
    let settings = [("PERMANENCE__COUNCILS__DERBY__STEPS_TRACKED_FROM", FIRST_DAY)];
    let now = format!("{day}T05:00:00Z");
    let app = TestApp::with(database.clone(), own_councils(), &now, &settings).await;
    Day { app, council: "derby" }
}

/// Imports the tables of the last extract again, as those of a later day.
async fn import(day: &Day, extracted_on: &str) -> Value {
    import_with(day, extracted_on, |_, content| content).await
}

/// The same with a change to each table.
async fn import_with(
    day: &Day,
    extracted_on: &str,
    change: impl Fn(&str, String) -> String,
) -> Value {
    let file = |(name, content): (String, String)| json!({ "name": format!("{extracted_on}/{name}"), "content": change(&name, content) });
    let files: Vec<Value> = releases::tables(PILOT).into_iter().map(file).collect();
    let body = json!({ "kind": "ssda903", "complete": true, "storeNames": true, "files": files });
    day.by(Role::IntegrationClient).import(&body).await
}

/// The reference and the id of each case.
async fn cases(day: &Day) -> Vec<(String, String)> {
    let all = day.by(Role::HeadOfService).all("/cases").await;
    let mut cases: Vec<_> = all.iter().map(|it| (text(&it["reference"]), id(it))).collect();
    cases.sort();
    cases
}

#[tokio::test]
async fn the_next_extract_keeps_every_case_and_its_reference() {
    let day = on(&upgraded().await, DAY_AFTER_UPGRADE).await;
    let before = cases(&day).await;
    let references: Vec<u32> = before.iter().map(|it| it.0.parse().unwrap()).collect();
    assert_eq!(references, Vec::from_iter(13001..=13012));

    let import = import(&day, DAY_AFTER_UPGRADE).await;
    assert_eq!(import["status"], "succeeded", "{import}");
    assert_eq!(
        [&import["result"]["errors"], &import["result"]["casesCreated"]],
        [0, 0],
        "{import}"
    );
    assert_eq!(cases(&day).await, before);
    let chain = day.get(Role::Auditor, "/audit-chain?compareRecords=true").ok().await;
    assert_eq!(chain["intact"], true, "{chain}");
}

/// The children whose row on a list has a reason with this code.
async fn listed(day: &Day, list: &str, code: &str) -> Vec<String> {
    let mut rows = day.by(Role::HeadOfService).all(&format!("/overdue-children?list={list}")).await;
    rows.retain(|row| {
        let further = row["furtherReasons"].as_array().unwrap();
        further.iter().chain([&row["reason"]]).any(|it| it["code"] == code)
    });
    let mut references: Vec<String> = rows.iter().map(|it| text(&it["reference"])).collect();
    references.sort();
    references
}

#[tokio::test]
async fn the_plans_that_began_before_the_upgrade_are_asked_for_and_no_other() {
    let database = upgraded().await;
    for night in [DAY_AFTER_UPGRADE, "2026-10-21"] {
        let day = on(&database, night).await;
        import(&day, night).await;
        assert_eq!(
            listed(&day, "missing_data", "plan_day_unknown").await,
            ["13008", "13009", "13010"]
        );
        assert_eq!(listed(&day, "overdue", "permanent_fostering_not_booked").await, [""; 0]);
        day.app.run_jobs().await.unwrap();
        let tasks = day.by(Role::HeadOfService).all("/tasks").await;
        assert!(tasks.iter().all(|it| it["followUp"]["caseId"].is_null()), "{tasks:?}");
    }

    let day = on(&database, "2026-10-22").await;
    let case = cases(&day).await.into_iter().find(|it| it.0 == "13008").unwrap().1;
    let plan = json!({ "kind": "permanence_plan", "startedOn": "2026-09-14", "details": { "option": "permanent_fostering" } });
    day.post(Role::PanelAdministrator, &format!("/cases/{case}/care-events"), plan)
        .await
        .expect(201);
    assert_eq!(listed(&day, "missing_data", "plan_day_unknown").await, ["13009", "13010"]);
    assert_eq!(listed(&day, "overdue", "permanent_fostering_not_booked").await, ["13008"]);

    // Staff can also fill in the day.
    let case = cases(&day).await.into_iter().find(|it| it.0 == "13010").unwrap().1;
    let path = format!("/cases/{case}/facts/optionChosenOn");
    day.by(Role::PanelAdministrator).put(&path, json!({ "value": "2026-09-21" })).success().await;
    assert_eq!(listed(&day, "missing_data", "plan_day_unknown").await, ["13009"]);
    assert_eq!(listed(&day, "overdue", "permanent_fostering_not_booked").await, ["13008", "13010"]);
}

#[tokio::test]
async fn a_change_in_the_first_night_has_its_day() {
    let day = on(&upgraded().await, DAY_AFTER_UPGRADE).await;
    // The option of 13012 changes in the row of 15 September, which the released program did not keep.
    let change = |name: &str, content: String| {
        let row = |row: &str| match name.contains("care_plan") && row.contains("|13012|") {
            true => row
                .replace("LTFOST18", "\0")
                .replace("RETURNEV", "LTFOST18")
                .replace('\0', "RETURNEV"),
            false => row.to_owned(),
        };
        content.split_inclusive('\n').map(row).collect()
    };
    import_with(&day, DAY_AFTER_UPGRADE, change).await;
    let case = cases(&day).await.into_iter().find(|it| it.0 == "13012").unwrap().1;
    for (name, value) in [("option", "return_home"), ("optionChosenOn", DAY_AFTER_UPGRADE)] {
        let fact = day.get(Role::HeadOfService, &format!("/cases/{case}/facts/{name}")).ok().await;
        assert_eq!(fact["value"], value);
    }
}

#[tokio::test]
async fn the_table_of_missing_facts_dates_a_plan() {
    let day = on(&upgraded().await, DAY_AFTER_UPGRADE).await;
    import(&day, DAY_AFTER_UPGRADE).await;
    let table =
        day.get(Role::HeadOfService, "/overdue-children?fillIn=true").await.expect(200).text;
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    let mut filled = csv::Writer::from_writer(Vec::new());
    let heading = reader.headers().unwrap().clone();
    filled.write_record(&heading).unwrap();
    for row in reader.records().map(Result::unwrap) {
        let is_answered = &row[0] == "13009" && &row[1] == "optionChosenOn";
        let cells = heading.iter().zip(&row);
        let cells =
            cells.map(|(name, it)| if is_answered && name == "value" { "28/09/2026" } else { it });
        filled.write_record(cells).unwrap();
    }
    let content = String::from_utf8(filled.into_inner().unwrap()).unwrap();
    let files = [json!({ "name": "missing.csv", "content": content })];
    day.by(Role::IntegrationClient).import_files(&files).await;
    assert_eq!(listed(&day, "missing_data", "plan_day_unknown").await, ["13008", "13010"]);
    assert_eq!(listed(&day, "overdue", "permanent_fostering_not_booked").await, ["13009"]);
}

#[tokio::test]
#[expect(clippy::disallowed_methods, reason = "a migration reads the database's own clock")]
async fn the_day_of_the_upgrade_is_the_first_day_of_a_council_with_imported_children_and_no_booking()
 {
    let before = chrono::Utc::now().date_naive();
    let days =
        upgraded().await.lines("SELECT council || ' ' || began_on AS line FROM first_days").await;
    let expected =
        [before, chrono::Utc::now().date_naive()].map(|day| vec![format!("derby {day}")]);
    assert!(expected.contains(&days), "{days:?}");
}
