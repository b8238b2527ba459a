//! The stories put a marker into every text of the API, so they also show that a redaction reaches every copy.

use std::collections::BTreeSet;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::judge::{KEEPER, World};
use super::{story, sweep};
use crate::databases::TestDatabase;
use crate::reports::pack::with_poppler;
use crate::reports::redactions::{HEAD, OFFICER, redact, stored, tables};
use crate::support::{Client, Spec};

/// The tables that have no text of a child in the stories. Add a new table here only if it cannot have any. Otherwise plant a
/// marker in it, and add it to `api/case-file/src/redactions`.
const WITHOUT_TEXT: &str = "__continuity __diesel_schema_migrations audit_heads audit_read_cases audit_reads calendar_feeds \
    cursor_keys file_uploads first_days import_chunks import_issues import_undos imports job_runs letter_templates panel_members people \
    log_decisions log_openings log_periods lost_protections read_journals redactions review_senders rulebooks sitting_days sittings webhook_deliveries webhook_states webhooks";

const LIST_NAME: &str = "list 8 invented";
const LIST_8: &str = "Child Unique ID,Date of Birth,Date Started to be Looked After,Start date of current legal status,\
    Child's Legal Status,Date of Latest Statutory Review,Date Ceased to be Looked After,Reason Ceased to be Looked After,\
    Start Date of Most Recent Placement,Placement Type,Placement Provider\n";

async fn with_story(database: &TestDatabase, council: &'static str) -> (World, Spec) {
    let (mut world, spec) = (World::new(database, council).await, Spec::of_this_build());
    story::tell(&mut world, &spec).await;
    (world, spec)
}

fn head(world: &World) -> Client {
    world.app.client(world.council, HEAD)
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
    let now = head(world).get(&format!("/cases/{case}/as-of?at=2030-01-01T00:00:00Z")).ok().await;
    [now, head(world).get(&format!("/cases/{case}/history?limit=200")).ok().await["items"].take()]
}

pub(super) async fn dispose_of_r(world: &mut World, spec: &Spec) {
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

/// Facts from a list have no free text, so the name of the file is their marker.
async fn import_list(world: &World) {
    let (app, reference) = (&world.app, &world.values["R.reference"]);
    let content =
        format!("{LIST_8}{reference},04/05/2017,06/01/2025,06/01/2025,C2,,,,06/01/2025,U6,PR1\n");
    let list = json!({ "kind": "ssda903", "files": [{ "name": format!("{LIST_NAME} 2026-01-10.csv"), "content": content }] });
    app.client("derby", Role::IntegrationClient).import(&list).await;
}

/// Asks and approves without verifying; returns the code of a refusal.
async fn try_redaction(world: &World, body: &Value) -> Result<(), String> {
    let (app, path) = (&world.app, "/v1/councils/derby/redactions");
    let asked = app.post(path).token(&app.token("derby", OFFICER)).json(body).send().await;
    if asked.status != 201 {
        return Err(asked.faults().remove(0).1);
    }
    let approval = app.post(&format!("{}/decision", asked.header("location")));
    let approval = approval.token(&app.token("derby", HEAD)).json(&json!({ "status": "approved" }));
    approval.send().await.expect(200);
    Ok(())
}

/// The origins of the markers of a child that the database still has.
async fn left(world: &World, child: char) -> BTreeSet<&str> {
    let stored = stored(world.app.database()).await;
    let marker = regex::Regex::new("mark[rst][0-9]+").expect("a pattern");
    let found: BTreeSet<&str> = marker.find_iter(&stored).map(|word| word.as_str()).collect();
    let markers = world
        .markers
        .iter()
        .filter(|(word, it)| it.child == child && found.contains(&*word.to_lowercase()));
    markers.map(|(_, marker)| marker.origin.as_str()).collect()
}

async fn assert_intact(world: &World) {
    let (app, path) = (&world.app, "/v1/councils/derby/audit-chain?compareRecords=true");
    let chain = app.get(path).token(&app.token("derby", OFFICER)).ok().await;
    assert!(chain["intact"] == true && chain["differences"] == json!([]), "{chain}");
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn every_free_text_can_be_removed() {
    let (world, _) = with_story(&TestDatabase::sqlite(), "derby").await;
    let case = &world.values["T.caseId"];
    let words: BTreeSet<&String> =
        world.markers.keys().filter(|word| word.starts_with("MarkT")).collect();
    for word in words {
        let request =
            json!({ "caseId": case, "scope": "text", "text": word, "reason": "wrong_child" });
        let refusal = try_redaction(&world, &request).await.err();
        assert!(matches!(refusal.as_deref(), None | Some("not_found" | "in_use")), "{word}");
    }
    let not_free = [
        "`content` from uploadPaperFile",
        "`id` from createCase",
        "`personRef` from recordAttendance",
        "`personRef` from recordAttendance (without R)",
        "`privileged` from uploadPaperFile",
        "`reference` from createCase",
    ];
    assert_eq!(left(&world, 'T').await, BTreeSet::from(not_free));
    assert_intact(&world).await;
}

with_poppler!(
    async fn no_marker_of_a_disposed_child_is_left(database: &TestDatabase) {
        let (mut derby, spec) = with_story(database, "derby").await;
        let (mut somerset, _) = with_story(database, "somerset").await;
        import_list(&derby).await;
        let (planted, listed) =
            (having(database, "MarkR").await, having(database, LIST_NAME).await);
        let mut unknown = tables(database).await;
        unknown.retain(|table, _| !planted.contains(table) && !listed.contains(table));
        unknown.retain(|table, _| WITHOUT_TEXT.split_whitespace().all(|known| known != table));
        assert!(unknown.is_empty(), "no marker is planted in {:?}", unknown.keys());

        dispose_of_r(&mut derby, &spec).await;
        dispose_of_r(&mut somerset, &spec).await;
        assert_eq!(having(database, "MarkR").await, BTreeSet::new());
        assert_eq!(having(database, "MarkS").await, planted);
        assert!(
            listed.contains("source_facts") && tables(database).await["source_facts"].is_empty()
        );
        assert!(!stored(database).await.contains("markr"));
        assert_intact(&derby).await;
    }

    async fn every_record_can_be_removed(database: &TestDatabase) {
        let (mut world, spec) = with_story(database, "derby").await;
        let case = world.values["T.caseId"].clone();
        let request = |id: &str| json!({ "caseId": case, "scope": "record", "recordId": id, "reason": "wrong_child" });
        for counting in ["T.decisionId", "T.bookingId"] {
            let refusal = try_redaction(&world, &request(&world.values[counting])).await;
            assert_eq!(refusal, Err("not_withdrawn".to_owned()));
        }
        let [now, _] = records(&world, 'T').await;
        let mut all = now["records"].as_array().expect("records").clone();
        // The parts go first, so that each kind is removed on its own; of one kind, the latest.
        all.reverse();
        all.sort_by_key(|it| {
            ["action", "letter", "record", "distribution", "decision", "booking"]
                .iter()
                .position(|kind| it["kind"] == *kind)
        });
        all.retain(|it| {
            !["case", "case_access", "hold", "attendance"].iter().any(|kind| it["kind"] == *kind)
        });
        let mut kinds = BTreeSet::new();
        for record in &all {
            let id = record["id"].as_str().expect("an id");
            if record["kind"] == "decision" && record["document"]["withdrawnOn"].is_null() {
                world.values.insert("T.decisionId".to_owned(), id.to_owned());
                send(
                    &mut world,
                    &spec,
                    'T',
                    "withdrawDecision",
                    json!({ "reason": "The wrong child." }),
                )
                .await;
            }
            let done = try_redaction(&world, &request(id)).await;
            // A copy of a paper has gone with its original.
            assert!(
                done.is_ok() || record["document"]["details"]["carriedFrom"].is_string(),
                "{record}"
            );
            if kinds.insert(record["kind"].to_string()) {
                assert_intact(&world).await;
            }
        }
        let left = left(&world, 'T').await;
        let of_case = ["Case", "CaseAccess", "Hold", "Redaction", "confirmRecords"];
        assert!(
            left.iter().all(|origin| of_case.iter().any(|end| origin.ends_with(end))),
            "{left:?}"
        );
        assert!(shown(&mut world, &spec).await.contains("MarkS"));
        assert_intact(&world).await;
    }
);
