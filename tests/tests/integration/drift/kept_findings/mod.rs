//! What a server keeps about overdue children: it is never out of date, and a change costs the same in any caseload.

mod fresh;
mod memory_limit;
mod reads;
mod work;

use permanence_api::auth::Role;
use serde_json::json;

use crate::support::{Client, TestApp};

/// The head of service sees the whole council, a manager the team `north`, and a social worker the children of `sw-1`.
fn user(app: &TestApp, role: Role) -> Client {
    let subject = if role == Role::SocialWorker { "sw-1" } else { role.as_str() };
    app.user("derby", subject, role, &["north"])
}

fn head(app: &TestApp) -> Client {
    user(app, Role::HeadOfService)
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
    user(app, Role::IntegrationClient).import(&body).await;
}

async fn sitting(app: &TestApp, on: &str) -> String {
    head(app).sitting(on).set("startTime", "09:00").id().await
}
