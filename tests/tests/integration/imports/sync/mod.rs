//! A case system keeps the children's histories right with one repeatable call.

mod absent;
mod after_files;
mod carers;
mod changes_only;
mod closures;
mod confirmations;
mod corrections;
mod days;
mod default_kinds;
mod disagreements;
mod doubts;
mod ends;
mod extracts;
mod feed_end;
mod first_days;
mod first_import;
mod gaps;
mod guards;
mod histories;
mod impossible_days;
mod matches;
mod merges;
mod nights;
mod padding;
mod pilot;
mod quiet;
mod recoded;
mod sources;
mod trackers;
mod values;
mod words;
mod workers;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::support::{Client, TestApp};

fn episode(id: &str, from: &str) -> Value {
    json!({ "id": id, "kind": "episode", "startedOn": from, "details": { "start": "S", "legalStatus": "C2", "placement": "U6" } })
}

fn ended(mut episode: Value, on: &str, reason: &str) -> Value {
    episode["endedOn"] = on.into();
    episode["details"]["end"] = reason.into();
    episode
}

fn review(id: &str, on: &str) -> Value {
    json!({ "id": id, "kind": "review", "startedOn": on })
}

/// A child in care since October with the first review. Episodes and reviews are numbered apart.
fn child(number: usize) -> Value {
    json!({
        "id": number.to_string(), "reference": format!("CH-{number}"), "givenName": "Linnet", "familyName": "Example",
        "dateOfBirth": "2018-06-11", "socialWorker": "sw-1", "team": "north",
        "careEvents": [episode("1", "2025-10-01"), review("1", "2025-10-20")]
    })
}

fn head(app: &TestApp) -> Client {
    app.client("derby", Role::HeadOfService)
}

fn system(app: &TestApp) -> Client {
    app.client("derby", Role::IntegrationClient)
}

/// Sends the people whom the children have as workers.
async fn add_workers(app: &TestApp) {
    for id in ["sw-1", "sw-2", "sw-3"] {
        let person = json!({ "reference": id, "name": format!("Example {id}"), "kind": "staff" });
        system(app).put(&format!("/external/lcs/people/{id}"), person).ok().await;
    }
}

/// A correction by the head of service.
async fn correct(app: &TestApp, path: &str, body: Value) {
    head(app).patch(path, body).if_match("*").await.expect(200);
}

async fn send(app: &TestApp, body: Value) -> Vec<Value> {
    let answer = system(app).post("/external/lcs/cases", &body).await;
    answer.expect(200).json()["results"].as_array().unwrap().clone()
}

async fn sync(app: &TestApp, child: &Value) -> Value {
    send(app, json!({ "cases": [child] })).await.remove(0)
}

fn case_path(result: &Value) -> String {
    format!("/cases/{}", result["caseId"].as_str().unwrap_or_else(|| panic!("{result}")))
}

/// The rules of a result's issues, each with its member.
fn issues(result: &Value) -> Vec<String> {
    let text = |issue: &Value| format!("{} {}", issue["rule"], issue["member"]).replace('"', "");
    result["issues"].as_array().unwrap().iter().map(text).collect()
}

/// The codes of all reasons on a list.
async fn listed(app: &TestApp, list: &str) -> Vec<String> {
    let rows = head(app).all(&format!("/overdue-children?list={list}")).await;
    let reasons = rows.iter().flat_map(|row| {
        [&row["reason"]].into_iter().chain(row["furtherReasons"].as_array().unwrap())
    });
    reasons.map(|it| it["code"].as_str().unwrap().to_owned()).collect()
}

/// The care events that count.
async fn events(app: &TestApp, result: &Value) -> Vec<Value> {
    let page = head(app).get(&format!("{}/care-events", case_path(result))).ok().await;
    let all = page["items"].as_array().unwrap().iter();
    all.filter(|event| event["withdrawnOn"].is_null()).cloned().collect()
}

/// The codes of the certain findings on reviews.
async fn overdue_reviews(app: &TestApp, case: &Value) -> Vec<String> {
    let path = format!("/exceptions?certainty=certain&caseId={}", case.as_str().unwrap());
    let page = head(app).get(&path).ok().await;
    let codes =
        page["items"].as_array().unwrap().iter().map(|it| it["finding"]["code"].as_str().unwrap());
    codes
        .filter(|code| code.starts_with("statutory_") && code.contains("review_overdue"))
        .map(str::to_owned)
        .collect()
}

async fn feed_length(app: &TestApp) -> usize {
    let page = system(app).get("/events?limit=200").ok().await;
    assert!(page["nextCursor"].is_null());
    page["items"].as_array().unwrap().len()
}

/// Imports a return with one child, `000504`, in care since 2023 and reviewed on 2025-10-21.
async fn import_return(app: &TestApp) {
    let files = [
        ("2026-01-05/header.csv", "CHILD,SEX,DOB\n000504,F,11/06/2018\n"),
        (
            "2026-01-05/episodes.csv",
            "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n000504,01/10/2023,S,C2,N1,U6,PR1,,\n",
        ),
        (
            "2026-01-05/reviews.csv",
            "CHILD,REVIEW,REVIEW_CODE\n000504,21/10/2025,PN1\n000504,02/01/2026,PN1\n",
        ),
    ];
    let files = files.map(
        |(name, content)| json!({ "name": name, "content": content, "collectionYear": "2025-26" }),
    );
    system(app).import_files(files).await;
}
