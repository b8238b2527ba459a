//! The stories make records of every kind, so they also show that a follower can read the address of every event.

use std::collections::BTreeSet;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use super::judge::World;
use super::story;
use crate::on_both_databases;
use crate::reports::redactions::redact;
use crate::support::{Asked, Process, Spec, wait_until};

const CLIENT: Role = Role::IntegrationClient;

const LIST_8: &str = "Child Unique ID,Date of Birth,Date Started to be Looked After,Start date of current legal status,\
    Child's Legal Status,Date of Latest Statutory Review,Date Ceased to be Looked After,Reason Ceased to be Looked After,\
    Start Date of Most Recent Placement,Placement Type,Placement Provider\n\
    A1,01/02/2016,01/05/2023,02/06/2025,C2,,,,01/05/2023,U6,PR1\n";

/// Reads the address of each event of a council, and returns their kinds.
async fn follow(council: &str, get: impl Fn(&str) -> Asked) -> BTreeSet<String> {
    let (mut events, mut cursor) = (Vec::<Value>::new(), Some(String::new()));
    while let Some(after) = cursor {
        let page = get(&format!("/v1/councils/{council}/events?limit=200{after}")).send().await;
        let page = page.expect(200).json();
        events
            .extend(page["items"].as_array().expect("events").iter().map(|it| it["data"].clone()));
        cursor = page["nextCursor"].as_str().map(|next| format!("&cursor={next}"));
    }
    let mut read = BTreeSet::new();
    for event in
        events.iter().filter(|it| read.insert((it["path"].to_string(), it["recordId"].to_string())))
    {
        let (kind, path) = (
            event["recordKind"].as_str().expect("a kind"),
            event["path"].as_str().expect("a path"),
        );
        let answer = get(path).send().await;
        // The one event about a case that is hidden from the follower.
        let status = if event["restricted"] == true { 404 } else { 200 };
        assert_eq!(answer.status, status, "{event}: {}", answer.text);
        let (id, record) = (event["recordId"].as_str().expect("an id"), answer.json());
        let is_there = match kind {
            _ if status == 404 => true,
            "booking" => record["booking"]["id"] == id,
            "paperwork" | "legal_advice" => record["booking"]["caseId"] == event["caseId"],
            "attendance" => record["attendance"].is_array(),
            "case_fact" | "source_facts" => {
                path.contains(event["caseId"].as_str().expect("a case"))
                    && record["items"].is_array()
            }
            "calendar_feed" | "webhook" => record["items"].is_array(),
            "hold" => record["retention"].is_object() || record["plugin"].is_object(),
            "letter_template" => record["text"].is_string(),
            "rulebook" | "recovery" | "emergency_access" | "redaction" => {
                record["plugin"].is_object()
            }
            _ => path.ends_with(id) && answer.text.contains(id),
        };
        assert!(is_there, "{event}: {record}");
    }
    events.iter().map(|event| event["recordKind"].as_str().expect("a kind").to_owned()).collect()
}

/// The kinds that only an operator causes.
async fn after_a_restore() -> BTreeSet<String> {
    let home = tempfile::tempdir().expect("a folder");
    let run = |command: &str| {
        let output =
            Process::command(home.path(), &[command, "copy"], &[]).output().expect("it starts");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    };
    let server = Process::start(home.path(), &[]);
    run("backup");
    server.kill();
    std::fs::remove_file(home.path().join("data/permanence.db")).expect("the database is lost");
    run("restore");
    let server = Process::start(home.path(), &[]);
    let below =
        |path: &str| path.strip_prefix("/v1/councils/derby").expect("its council").to_owned();
    follow("derby", |path| server.ask(CLIENT, Method::GET, &below(path))).await
}

on_both_databases!(
    async fn every_kind_of_event_is_listed_and_has_an_address(database: &TestDatabase) {
        let spec = Spec::of_this_build();
        let mut seen = after_a_restore().await;
        for council in ["derby", "somerset"] {
            let mut world = World::new(database, council).await;
            story::tell(&mut world, &spec).await;
            let (app, token) = (&world.app, world.app.token(council, CLIENT));
            let post = |path: &str| app.post(&format!("/v1/councils/{council}{path}"));
            let take =
                json!({ "reference": world.values["R.reference"], "reason": "Missing tonight." });
            let administrator = app.token(council, Role::PanelAdministrator);
            post("/emergency-access").token(&administrator).json(&take).send().await.expect(201);
            let name = json!({
                "caseId": world.values["S.caseId"], "scope": "text", "text": world.values["S.familyName"], "reason": "wrong_child"
            });
            redact(app, council, &name).await;
            let list = json!({ "kind": "ssda903", "files": [{ "name": "list 8 2026-01-10.csv", "content": LIST_8 }] });
            let sent = post("/imports").token(&token).json(&list).send().await.expect(202);
            wait_until(60, async || {
                let import = app.get(sent.header("location")).token(&token).send().await.json();
                (import["status"] == "succeeded").then_some(()).ok_or_else(|| import.to_string())
            })
            .await;
            seen.extend(follow(council, |path| app.get(path).token(&token)).await);
        }
        let kind =
            &spec.document()["components"]["schemas"]["EventData"]["properties"]["recordKind"];
        let listed = serde_json::from_value::<BTreeSet<String>>(kind["x-extensible-enum"].clone());
        assert_eq!(
            seen,
            listed.expect("the kinds"),
            "`KINDS` must have exactly the kinds that occur"
        );
        assert!(kind["enum"].is_null(), "clients must accept later kinds");
    }
);
