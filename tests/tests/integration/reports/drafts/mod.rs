//! What a draft of a rulebook would change for the stored children.

mod access;
mod command;
mod effects;
mod refusals;

use std::sync::Arc;

use permanence_api::auth::Role;
use permanence_api::plugins::from_document;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Answered, NOW, TestApp};

const COUNCIL: &str = "/v1/councils/anytown";

/// A referred child is heard within this period. The panel needs its chair.
fn rulebook(period: &str) -> Value {
    let mut document = json!({
        "council": { "code": "anytown", "name": "Anytown Council", "gss": "E00000000" },
        "editions": [{
            "edition": { "id": "1", "title": "Permanence procedure" },
            "facts": { "sent_to_panel_on": { "type": "date", "means": "When the child was referred." } },
            "codes": { "flags": { "title": "Flags", "codes": { "not_heard": { "label": "Not heard" } } } },
            "clauses": [], "rules": [],
        }],
    });
    add(&mut document, "ANY-DRIFT-01", "exception", deadline("sent_to_panel_on", period));
    let chaired =
        json!({ "requires": { "fact": "chair", "known": true }, "returns": { "met": "quorate" } });
    let rule = json!({ "when": { "fact": "present", "known": true }, "rule": { "must_be_recorded": chaired } });
    add(&mut document, "ANY-QUORUM-01", "quorum", rule);
    document
}

fn deadline(fact: &str, period: &str) -> Value {
    json!({ "rule": { "due_date": { "from": [{ "fact": fact, "offset": period }], "flag": "not_heard" } } })
}

fn add(document: &mut Value, id: &str, topic: &str, mut rule: Value) {
    let edition = &mut document["editions"][0];
    let clause = json!({ "id": id, "at": "1", "topic": topic, "kind": "rule", "says": "A rule." });
    edition["clauses"].as_array_mut().unwrap().push(clause);
    rule["clauses"] = json!([id]);
    edition["rules"].as_array_mut().unwrap().push(rule);
}

/// The council on 2 March 2026 with a period of 12 weeks, and the ids of its cases. CH-1 is overdue, CH-2 and CH-3 were
/// referred 10 weeks ago and CH-4 one week ago. CH-5 was not referred.
async fn anytown(database: &TestDatabase, settings: &[(&str, &str)]) -> (TestApp, Vec<String>) {
    let council = from_document(&rulebook("12 weeks").to_string()).expect("a good rulebook");
    let councils = std::iter::once(Arc::new(council)).collect();
    let app = TestApp::with(database.clone(), councils, NOW, settings).await;
    let client = app.client("anytown", Role::IntegrationClient);
    let mut ids = Vec::new();
    for (reference, worker, referred_on) in [
        ("CH-1", "sw-1", Some("2025-11-03")),
        ("CH-2", "sw-1", Some("2025-12-22")),
        ("CH-3", "sw-2", Some("2025-12-22")),
        ("CH-4", "sw-2", Some("2026-02-23")),
        ("CH-5", "sw-2", None),
    ] {
        let case =
            json!({ "reference": reference, "socialWorker": worker, "dateOfBirth": "2019-05-04" });
        let id = client.post(&format!("{COUNCIL}/cases"), &case).created().await["id"]
            .as_str()
            .unwrap()
            .to_owned();
        if let Some(day) = referred_on {
            let body = json!({ "value": day });
            client
                .put(&format!("{COUNCIL}/cases/{id}/facts/sentToPanelOn"), body)
                .await
                .expect(200);
        }
        ids.push(id);
    }
    (app, ids)
}

async fn send(app: &TestApp, token: &str, body: &Value) -> Answered {
    app.client_with("anytown", token).post("/comparisons", body).await
}

fn request(draft: &Value) -> Value {
    json!({ "against": { "draft": draft }, "caseload": true })
}

/// The member `draft` of the answer to a head of service.
async fn changes(app: &TestApp, draft: &Value) -> Value {
    let token = app.token("anytown", Role::HeadOfService);
    send(app, &token, &request(draft)).await.expect(200).json()["draft"].take()
}

fn each<'a>(list: &'a Value, member: &str) -> Vec<&'a str> {
    list.as_array().unwrap().iter().map(|it| it[member].as_str().unwrap()).collect()
}

fn clause<'a>(changes: &'a Value, id: &str) -> &'a Value {
    let mut clauses = changes["clauses"].as_array().unwrap().iter();
    clauses.find(|it| it["clause"] == id).unwrap_or_else(|| panic!("no {id} in {changes}"))
}

fn counts(active: u32, draft: u32) -> Value {
    json!({ "active": active, "draft": draft })
}
