//! The statutory duties that no import shows: they act on stored records, and add nothing to an imported caseload's list.

use std::any::Any;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use permanence_api::auth::Role;
use permanence_api::plugins::from_document;
use permanence_api::routes::API;
use permanence_api::stories::{self, Book};
use permanence_play::invented::{InventOptions, well_run};
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{TestApp, wait_until};

const NOT_IMPORTED: [&str; 5] =
    ["ENG-CONNECTED", "ENG-FOSTERING", "ENG-LEAVING", "ENG-PARENT", "ENG-PATHWAY"];

fn stories_pass(database: fn() -> TestDatabase) {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("data/law");
    // It has no rule, and only says that it records every assessment for a pathway plan.
    let recorded = json!({ "fact": "pathway_assessment_completed_on", "from": "care_event",
        "where": { "assessment": "pathway" }, "member": "date", "or_none": true });
    let document = json!({ "council": { "code": "anytown", "name": "Anytown", "gss": "E06000999" },
        "editions": [{ "edition": { "id": "1", "title": "The law alone" }, "clauses": [], "rules": [],
            "recorded": [recorded] }] });
    let council = Arc::new(from_document(&document.to_string()).unwrap());
    let new = || -> Result<(String, Box<dyn Any>), String> {
        let database = database();
        Ok((database.url().to_owned(), Box::new(database)))
    };
    let reports =
        stories::run_on_databases(&API, &[Book::at(&council, &folder).unwrap()], false, &new)
            .unwrap();
    let outcomes = &reports[0].outcomes;
    let failures: Vec<String> =
        outcomes.iter().filter_map(|it| it.failure.as_ref().map(ToString::to_string)).collect();
    assert!(failures.is_empty() && !outcomes.is_empty(), "\n{}", failures.join("\n\n"));
}

#[test]
fn the_stories_of_the_law_pass_on_sqlite() {
    stories_pass(TestDatabase::sqlite);
}

#[test]
#[ignore = "needs PostgreSQL: run ./test --all"]
fn the_stories_of_the_law_pass_on_postgres() {
    stories_pass(TestDatabase::postgres);
}

#[tokio::test]
async fn an_imported_caseload_gets_dates_and_no_rows_on_the_weekly_list() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let invented = well_run(&InventOptions::new(150, "2026-03-02".parse().unwrap()));
    let files: Value =
        invented.files.iter().map(|it| json!({ "name": it.name, "content": it.text })).collect();
    let client = app.client("derby", Role::IntegrationClient);
    let body = json!({ "kind": "ssda903", "files": files });
    let sent = client.post("/imports", &body).await;
    let sent = sent.expect(202);
    wait_until(300, async || {
        let import = client.get(sent.header("location")).await.json();
        if import["status"] == "succeeded" { Ok(()) } else { Err(import.to_string()) }
    })
    .await;

    let head = app.client("derby", Role::HeadOfService);
    let get = async |path: String| {
        let path = format!("/v1/councils/derby/{path}");
        head.get(&path).ok().await
    };
    for list in ["", "&list=due_soon", "&list=missing_data"] {
        let page = get(format!("overdue-children?limit=200{list}")).await;
        assert_eq!(page["nextCursor"], Value::Null);
        let text = page.to_string();
        assert!(!NOT_IMPORTED.iter().any(|clause| text.contains(clause)), "{list}");
    }
    let mut shown = BTreeSet::new();
    for case in get("cases?limit=200".to_owned()).await["items"].as_array().unwrap() {
        let answer = get(format!("cases/{}/checkpoints", case["id"].as_str().unwrap())).await;
        let (dates, findings) = (answer["statute"].to_string(), answer["findings"].to_string());
        assert!(!NOT_IMPORTED.iter().any(|clause| findings.contains(clause)), "{findings}");
        shown.extend(NOT_IMPORTED.into_iter().filter(|clause| dates.contains(clause)));
    }
    assert_eq!(shown, NOT_IMPORTED.into());
}
