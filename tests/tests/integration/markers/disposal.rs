//! The stories put a marker into every text of the API, so they also show that a redaction reaches every copy.

use std::collections::BTreeSet;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::judge::{KEEPER, World};
use super::{story, sweep};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::redactions::{HEAD, OFFICER, redact, stored, tables};
use crate::support::Spec;

/// The tables that have no text of a child in the stories. Add a new table here only if it cannot have any. Otherwise plant a
/// marker in it, and add it to `api/reports/src/redactions`.
const WITHOUT_TEXT: &str = "__continuity __diesel_schema_migrations audit_heads audit_read_cases audit_reads calendar_feeds \
    cursor_keys file_uploads import_chunks import_issues import_undos imports job_runs letter_templates panel_members people \
    read_journals redactions rulebooks sitting_days sittings webhook_deliveries webhook_states webhooks";

const LIST_8: &str = "Child Unique ID,Date of Birth,Date Started to be Looked After,Start date of current legal status,\
    Child's Legal Status,Date of Latest Statutory Review,Date Ceased to be Looked After,Reason Ceased to be Looked After,\
    Start Date of Most Recent Placement,Placement Type,Placement Provider\n";

async fn told(database: &TestDatabase, council: &'static str) -> (World, Spec) {
    let (mut world, spec) = (World::new(database, council).await, Spec::of_this_build());
    story::tell(&mut world, &spec).await;
    (world, spec)
}

async fn get(world: &World, path: &str) -> Value {
    let (app, council) = (&world.app, world.council);
    let read = app.get(&format!("/v1/councils/{council}{path}")).token(&app.token(council, HEAD));
    read.send().await.expect(200).json()
}

/// Sends a request as the keeper of R.
async fn send(world: &mut World, spec: &Spec, child: char, operation: &str, body: Value) {
    let mut request =
        story::request(world, &spec.operation(operation), Some(child)).expect("a path");
    request.body = Some(body);
    let (status, text) = world.send((KEEPER, HEAD), &request).await;
    assert!(status < 300, "{operation}: {text}");
}

/// Everything that the API shows the keeper. No read may fail for a record that is gone.
async fn shown(world: &mut World, spec: &Spec) -> String {
    let mut all = String::new();
    for operation in
        spec.operations().iter().filter(|one| one.method == "GET" && one.scope.is_some())
    {
        let variants = sweep::variants(world, spec, operation).into_iter();
        let mut children = BTreeSet::new();
        for request in variants.filter(|one| children.insert(one.child)).collect::<Vec<_>>() {
            let role = if operation.scope.as_deref() == Some("events.read") {
                Role::IntegrationClient
            } else {
                HEAD
            };
            let (status, text) = world.send((KEEPER, role), &request).await;
            assert!(status < 500, "{}: {text}", operation.id);
            all += &text;
        }
    }
    all
}

/// The records of a child with their history.
async fn records(world: &World, child: char) -> [Value; 2] {
    let case = &world.values[&format!("{child}.caseId")];
    let now = get(world, &format!("/cases/{case}/as-of?at=2030-01-01T00:00:00Z")).await;
    [now, get(world, &format!("/cases/{case}/history?limit=200")).await["items"].take()]
}

async fn dispose_of_r(world: &mut World, spec: &Spec) {
    for person in ["test-data_protection_officer", "test-head_of_service"] {
        send(
            world,
            spec,
            'R',
            "grantCaseAccess",
            json!({ "person": person, "reason": "MarkR1000" }),
        )
        .await;
    }
    send(world, spec, 'R', "closeCase", json!({ "reason": "MarkR1001" })).await;
    let before = [records(world, 'S').await, records(world, 'T').await];
    let request = json!({ "caseId": world.values["R.caseId"], "scope": "case", "reason": "legal_obligation" });
    assert_eq!(redact(&world.app, world.council, &request).await["remaining"], json!([]));
    assert_eq!([records(world, 'S').await, records(world, 'T').await], before);
    let shown = shown(world, spec).await;
    assert!(shown.contains("MarkS") && !shown.contains("MarkR"));
}

/// The tables that have this text, as characters or as bytes.
async fn having(database: &TestDatabase, text: &str) -> BTreeSet<String> {
    let hex: String = text.bytes().map(|byte| format!("{byte:02X}")).collect();
    let tables = tables(database).await.into_iter();
    tables
        .filter(|(_, rows)| rows.contains(text) || rows.contains(&hex))
        .map(|(table, _)| table)
        .collect()
}

on_both_databases!(
    async fn no_marker_of_a_disposed_child_is_left(database: &TestDatabase) {
        let (mut derby, spec) = told(database, "derby").await;
        let (mut somerset, _) = told(database, "somerset").await;
        let row = format!(
            "{},04/05/2017,06/01/2025,06/01/2025,C2,,,,06/01/2025,U6,PR1\n",
            derby.values["S.reference"]
        );
        let _ = (LIST_8, row);
        let all: BTreeSet<String> = tables(database).await.into_keys().collect();
        let known: BTreeSet<String> = WITHOUT_TEXT.split_whitespace().map(str::to_owned).collect();
        let planted = having(database, "MarkR").await;
        let unknown: Vec<_> =
            all.iter().filter(|it| !planted.contains(*it) && !known.contains(*it)).collect();
        assert!(unknown.is_empty(), "no marker is planted in {unknown:?}");

        dispose_of_r(&mut derby, &spec).await;
        dispose_of_r(&mut somerset, &spec).await;
        assert_eq!(having(database, "MarkR").await, BTreeSet::new());
        assert_eq!(having(database, "MarkS").await, planted);
        assert!(!stored(database).await.contains("markr"));
    }

    async fn every_text_and_every_record_can_be_removed(database: &TestDatabase) {
        let (mut world, spec) = told(database, "derby").await;
        let (app, case) = (&world.app, &world.values["T.caseId"]);
        let token = app.token("derby", OFFICER);
        let ask = async |body: &Value| {
            app.post("/v1/councils/derby/redactions").token(&token).json(body).send().await
        };
        let approve = async |asked: &Value| {
            let path =
                format!("/v1/councils/derby/redactions/{}/decision", asked["id"].as_str().unwrap());
            let approval = app.post(&path).token(&app.token("derby", HEAD));
            approval.json(&json!({ "status": "approved" })).send().await.expect(200);
        };
        let mut markers: Vec<_> =
            world.markers.iter().filter(|(word, _)| word.starts_with("MarkT")).collect();
        markers.sort_by_key(|(word, _)| (word.len(), *word));
        let mut kept = BTreeSet::new();
        for (word, marker) in &markers {
            let asked = ask(
                &json!({ "caseId": case, "scope": "text", "text": word, "reason": "wrong_child" }),
            )
            .await;
            match asked.status {
                201 => approve(&asked.json()).await,
                _ => kept.extend([format!("{word} {} {}", marker.origin, asked.faults()[0].1)]),
            }
        }
        let left = stored(database).await;
        let is_left = |word: &str| {
            regex::Regex::new(&format!("{}[^0-9]", word.to_lowercase())).unwrap().is_match(&left)
        };
        let left: BTreeSet<&str> = markers
            .iter()
            .filter(|(word, _)| is_left(word))
            .map(|(_, it)| it.origin.as_str())
            .collect();
        assert_eq!(left, BTreeSet::new(), "{kept:?}");
    }
);
