//! What is done again and again in the story: asking, saying, attending.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::support::{Callers, Day};

/// The answer to a question that stores nothing.
pub(super) async fn ask(day: &Day, path: &str, question: &Value) -> Value {
    day.post(Role::SocialWorker, path, question).ok().await
}

/// Says a fact of the child for the first time.
pub(super) async fn say(day: &Day, case: &str, fact: &str, value: Value) {
    let answer = day.by(Role::SocialWorker).fact(case, fact, value).await;
    assert!([200, 201].contains(&answer.status), "{fact}: {}", answer.text);
}

/// The findings of this policy on the child as of today, without those of the law for all councils.
pub(super) async fn waiting(day: &Day, case: &str) -> Value {
    let path = format!("/exceptions?caseId={case}");
    let page = day.get(Role::HeadOfService, &path).ok().await;
    let items = page["items"].as_array().expect("items");
    let findings = items.iter().map(|item| item["finding"].clone());
    findings
        .filter(|finding| {
            let clause = finding["clauses"][0].as_str().unwrap_or_default();
            clause.starts_with("DUD-")
        })
        .collect()
}

pub(super) async fn sitting_of(day: &Day, booking: &str) -> String {
    let view = day.get(Role::PanelChair, booking).ok().await;
    let sitting = view["booking"]["sittingId"].as_str();
    sitting.expect("a sitting").to_owned()
}

/// Records who was there: members, and those who present the child.
pub(super) async fn attend(
    day: &Day,
    sitting: &str,
    members: &[&str],
    presenters: &[&str],
) -> Value {
    let as_member = members.iter().map(|role| json!({ "role": role, "capacity": "member" }));
    let as_presenter =
        presenters.iter().map(|role| json!({ "role": role, "capacity": "presenter" }));
    let present: Vec<Value> = as_member.chain(as_presenter).collect();
    let mut body = json!({ "present": present });
    if let Some(chair) = members.first() {
        body["chair"] = json!(chair);
    }
    day.by(Role::PanelAdministrator).attend(sitting, &body).await
}
