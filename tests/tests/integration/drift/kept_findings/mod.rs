//! What a server keeps about overdue children: it is never out of date, and a change costs the same in any caseload.

mod fresh;
mod work;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use crate::support::{Answered, TestApp, wait_until};

const COUNCIL: &str = "/v1/councils/derby";

/// The head of service sees the whole council, a manager the team `north`, and a social worker the children of `sw-1`.
fn token(app: &TestApp, role: Role) -> String {
    let subject = if role == Role::SocialWorker { "sw-1" } else { role.as_str() };
    app.mint(subject, &["derby"], &[role], &["north"], 3600)
}

async fn get(app: &TestApp, role: Role, path: &str) -> Value {
    let asked = app.get(&format!("{COUNCIL}{path}")).token(&token(app, role));
    asked.send().await.expect(200).json()
}

/// A change by the head of service. `of` is the path of the record whose current version it needs.
async fn send(app: &TestApp, method: Method, path: &str, of: &str, body: Value) -> Answered {
    let token = token(app, Role::HeadOfService);
    let is_patch = method == Method::PATCH;
    let mut asked = app.ask(method, &format!("{COUNCIL}{path}")).token(&token);
    if !of.is_empty() {
        let record = app.get(&format!("{COUNCIL}{of}")).token(&token).send().await.expect(200);
        asked = asked.if_match(record.etag());
    }
    if is_patch { asked.merge_patch(&body) } else { asked.json(&body) }.send().await
}

async fn create(app: &TestApp, path: &str, body: Value) -> Value {
    send(app, Method::POST, path, "", body).await.expect(201).json()
}

fn id(record: &Value) -> String {
    record["id"].as_str().unwrap_or_else(|| panic!("no id: {record}")).to_owned()
}

/// Imports list 8 of Annex A with children of two teams and three social workers. Their reviews are overdue.
async fn import(app: &TestApp, drawn_on: &str, children: usize) {
    let head = "Child Unique ID,Date of Birth,Date of Latest Statutory Review,Allocated Team,Allocated Worker,\
        What is the permanence plan for this child?,Date Started to be Looked After,Start date of current legal status,\
        Child's Legal Status,Start Date of Most Recent Placement,Placement Type,Placement Provider,\
        Date Ceased to be Looked After,Reason Ceased to be Looked After\n";
    let row = |n: usize| {
        let (born, review) = (2011 + n % 13, format!("{:02}/{:02}/2025", 1 + n % 28, 6 + n % 3));
        let (team, plan) = (["north", "south"][n % 2], ["", "Long-term fostering"][n / 2 % 2]);
        let care = "03/03/2025,03/03/2025,C2,03/03/2025,U4,PR1,,";
        format!("K{n:04},01/02/{born},{review},{team},sw-{},{plan},{care}\n", n % 3)
    };
    let content = head.to_owned() + &(0..children).map(row).collect::<String>();
    let file = json!({ "name": format!("List 8 {drawn_on}.csv"), "content": content });
    let body = json!({ "kind": "ssda903", "confirm": true, "files": [file] });
    let asked = app.post(&format!("{COUNCIL}/imports")).token(&token(app, Role::IntegrationClient));
    let path = format!("/imports/{}", id(&asked.json(&body).send().await.expect(202).json()));
    wait_until(120, async || {
        let import = get(app, Role::IntegrationClient, &path).await;
        if import["status"] == "succeeded" { Ok(()) } else { Err(import.to_string()) }
    })
    .await;
}

/// All pages of a list. The address must have a query.
async fn all(app: &TestApp, role: Role, path: &str) -> Vec<Value> {
    let (mut found, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = get(app, role, &format!("{path}{cursor}")).await;
        found.extend(page["items"].as_array().unwrap().iter().cloned());
        match page["nextCursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => return found,
        }
    }
}

async fn sitting(app: &TestApp, on: &str) -> String {
    id(&create(app, "/sittings", json!({ "heldOn": on, "startTime": "09:00" })).await["made"][0])
}

async fn book(app: &TestApp, case: &str, sitting: &str) {
    let body = json!({ "caseId": case, "sittingId": sitting, "requestedBy": "social_worker",
        "requestType": "special_guardianship_support" });
    create(app, "/bookings", body).await;
}
