//! The main job, for each council, through the running service and the councils' compiled libraries:
//! from a return to a panel decision, and what its history shows of it afterwards.

mod bradford;
mod derby;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Answered, Callers, Day, id, library, pinned};

/// The child of the return, by the council's reference.
const CHILD: &str = "0031415";

/// A return of one child: with the same foster carers since May 2023, on a Placement Order since January 2025.
pub(crate) fn the_return() -> Value {
    json!({
        "kind": "ssda903",
        "files": [
            { "name": "header.csv", "collectionYear": "2024-25",
              "content": "CHILD,SEX,DOB,ETHNIC,UPN,MOTHER,MC_DOB\r\n0031415,2,04/05/2017,WBRI,X00000000000A,,\r\n" },
            { "name": "episodes.csv", "collectionYear": "2024-25",
              "content": "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,HOME_POST,PL_POST,URN\r\n\
                0031415,01/05/2023,S,C2,N1,U4,PR1,15/01/2025,X1,,,,SC1\r\n\
                0031415,15/01/2025,L,E1,N1,U4,PR1,,,,,,SC1\r\n" }
        ]
    })
}

/// Step 2: the return goes in, and the child is given a social worker. Returns the id of the case.
pub(crate) async fn import_child(day: &Day) -> String {
    let (system, head) = (day.by(Role::IntegrationClient), day.by(Role::HeadOfService));
    let sent = system.post("/imports", the_return()).key("return-1").await.expect(202);
    let import = system.follow(&sent).await;
    assert_eq!(import["status"], "succeeded", "{import}");
    assert_eq!(import["result"]["children"], 1, "{import}");
    assert_eq!(import["result"]["rowsRead"], 3, "{import}");
    let case = id(&head.find_case(CHILD).await);
    let worker = json!({ "socialWorker": "test-social_worker", "team": "north", "service": "children_in_care" });
    head.edit(&format!("/cases/{case}"), worker).await.expect(200);
    case
}

/// Step 3: the finding of this code on the child, as of today.
async fn exception(day: &Day, case: &str, code: &str) -> Value {
    let path = format!("/exceptions?caseId={case}&code={code}");
    let found = day.get(Role::PanelAdministrator, &path).items().await;
    assert_eq!(found.len(), 1, "{found:?}");
    found[0]["finding"].clone()
}

/// Runs `permanence jobs run` as an operator does, at a moment, and gives what it printed of a council.
pub(crate) async fn run_jobs(
    database: &TestDatabase,
    council: &str,
    now: &str,
    as_of: &str,
) -> String {
    let home = tempfile::tempdir().expect("a folder");
    let mut command = std::process::Command::new(library("permanence"));
    command
        .args(["jobs", "run", "--council", council, "--as-of", as_of])
        .current_dir(home.path())
        .env("PERMANENCE__MODE", "development")
        .env("PERMANENCE__DATABASE__URL", database.url())
        .env("PERMANENCE__DATABASE__READS", home.path().join("reads"))
        .env("PERMANENCE__PLUGINS__LIBRARIES", pinned(council))
        .env("PERMANENCE__CLOCK__FIXED", now);
    let output = tokio::task::spawn_blocking(move || command.output())
        .await
        .expect("it ran")
        .expect("it ran");
    let said = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success(), "{said}{}", String::from_utf8_lossy(&output.stderr));
    said.trim().to_owned()
}

/// The day that a list of named days gives under a name.
pub(crate) fn day<'a>(view: &'a Value, name: &str) -> &'a Value {
    let days = view["dates"].as_array().expect("dates");
    let found = days.iter().find(|day| day["name"] == name);
    found.unwrap_or_else(|| panic!("no {name} among {days:?}"))
}

/// The codes of a list of findings.
pub(crate) fn codes(findings: &Value) -> Vec<&str> {
    findings.as_array().expect("findings").iter().filter_map(|one| one["code"].as_str()).collect()
}

/// The faults of a refusal, each with its clauses.
fn refusals(problem: &Value) -> Vec<(String, Vec<String>)> {
    let texts = |value: &Value| {
        let list = value.as_array().map(Vec::as_slice).unwrap_or_default();
        list.iter().filter_map(|text| text.as_str().map(str::to_owned)).collect::<Vec<_>>()
    };
    let errors = problem["errors"].as_array().expect("errors");
    errors
        .iter()
        .map(|error| {
            (error["code"].as_str().unwrap_or_default().to_owned(), texts(&error["clauses"]))
        })
        .collect()
}

pub(crate) fn refused(answer: &Answered, code: &str, clause: &str) {
    let problem = answer.problem(422, "rule_refused");
    let found = refusals(&problem)
        .iter()
        .any(|(is, clauses)| is == code && clauses.iter().any(|id| id == clause));
    assert!(found, "{problem}");
}

/// What follows from a decision, of one kind.
pub(crate) fn follow_ups<'a>(decision: &'a Value, kind: &str) -> Vec<&'a Value> {
    let all = decision["followUps"].as_array().expect("follow-ups");
    all.iter().filter(|one| one["kind"] == kind).collect()
}

/// The status of a booking of a case, as it stood at a moment.
async fn booking_at(day: &Day, case: &str, booking: &str, moment: &str) -> Option<String> {
    let path = format!("/cases/{case}/as-of?at={moment}");
    let view = day.get(Role::HeadOfService, &path).ok().await;
    let records = view["records"].as_array().expect("records");
    let booking =
        records.iter().find(|record| record["kind"] == "booking" && record["id"] == booking)?;
    booking["document"]["status"].as_str().map(str::to_owned)
}

/// The operations in the history of a case.
pub(crate) async fn operations(day: &Day, case: &str) -> Vec<String> {
    let path = format!("/cases/{case}/history?limit=200");
    let page = day.get(Role::HeadOfService, &path).ok().await;
    let items = page["items"].as_array().expect("changes");
    let mut names: Vec<String> =
        items.iter().filter_map(|item| item["operation"].as_str().map(str::to_owned)).collect();
    names.sort();
    names.dedup();
    names
}
