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
use crate::support::{Callers, Day, TestApp, id, own_councils, released, text};

const PILOT: &str = "7cf1a27a-pilot";
const FIRST_DAY: &str = "2026-09-07";
const DAY_AFTER_UPGRADE: &str = "2026-10-20";

async fn upgraded() -> TestDatabase {
    let database = TestDatabase::empty_sqlite();
    database.run(&released::dump(&format!("{PILOT}.sqlite"))).await;
    migrations::run(database.url()).expect("the migrations are applied");
    database
}

async fn on(database: &TestDatabase, day: &str) -> Day {
    let settings = [
        ("PERMANENCE__COUNCILS__DERBY__STEPS_TRACKED_FROM", FIRST_DAY),
        ("PERMANENCE__STRICT", "true"),
    ];
    let now = format!("{day}T05:00:00Z");
    let app = TestApp::with(database.clone(), own_councils(), &now, &settings).await;
    Day { app, council: "derby" }
}

/// Imports the tables of the last extract again, as those of a later day.
async fn import(day: &Day, extracted_on: &str) -> Value {
    let file =
        |(name, content)| json!({ "name": format!("{extracted_on}/{name}"), "content": content });
    let files: Vec<Value> = released::tables(PILOT).into_iter().map(file).collect();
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
