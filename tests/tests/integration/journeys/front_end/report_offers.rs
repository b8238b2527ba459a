//! An exception report explains a finding. An overview offers it only if there is one; a case does not read the findings.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::desk::items;
use super::offers::{BEFORE, child};
use super::pressing::{Office, REVIEWERS, USERS};
use crate::databases::TestDatabase;
use crate::support::{Client, TestApp, councils, id};

const REPORT: &str = "createExceptionReport";
const NO_FINDING: &str = "The child has no finding to report.";

fn offers_report(case: &Value) -> bool {
    items(&case["operations"]).any(|it| it == REPORT)
}

fn reason(case: &Value) -> Option<&str> {
    items(&case["notOffered"]).find(|it| it["operation"] == REPORT)?["reason"].as_str()
}

/// Sends a report for each user who can open the child's overview, and returns those who were offered one.
async fn press_for_all(office: &Office, path: &str) -> Vec<&'static str> {
    let mut offered = Vec::new();
    for (name, _) in USERS.iter().chain(&REVIEWERS) {
        let user = office.user(name);
        let overview = user.get(&format!("{path}/overview")).await;
        if [403, 404].contains(&overview.status) {
            continue;
        }
        let case = overview.expect(200).json()["case"].clone();
        assert_eq!(offers_report(&case), reason(&case).is_none(), "{name}: {case}");
        let alone = user.get(path).ok().await;
        let is_permitted = offers_report(&case) || reason(&case) == Some(NO_FINDING);
        assert_eq!(offers_report(&alone), is_permitted, "{name}: {alone}");
        assert_eq!(reason(&alone).is_none(), is_permitted, "{name}: {alone}");
        assert_eq!(user.all("/cases").await.iter().any(offers_report), is_permitted, "{name}");

        let report = json!({ "code": "statutory_first_review_overdue", "reasons": "The reviewing officer was ill.", "plan": "Hold it next week." });
        let path = format!("{path}/exception-reports");
        if offers_report(&case) {
            let copy = office.copy().await;
            copy.user(name).post(&path, report).created().await;
            offered.push(*name);
        } else if reason(&case) == Some(NO_FINDING) {
            let refused = user.post(&path, report).await.expect(422);
            assert_eq!(refused.json()["errors"][0]["code"], "no_such_finding", "{}", refused.text);
        } else {
            let refused = user.post(&path, report).await;
            assert!([403, 404].contains(&refused.status), "{name}: {}", refused.text);
        }
    }
    offered
}

async fn miss_the_first_review(head: &Client, path: &str) {
    let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
    let episode = json!({ "kind": "episode", "startedOn": "2025-01-10", "details": details });
    head.post(&format!("{path}/care-events"), episode).created().await;
}

#[tokio::test]
async fn an_overview_offers_a_report_exactly_when_it_can_be_made() {
    let office = Office::open(TestDatabase::sqlite(), "derby", BEFORE).await;
    let path = format!("/cases/{}", child(&office.user("clerk"), "CH-1").await);
    assert_eq!(press_for_all(&office, &path).await, [""; 0]);
    let overview = office.user("worker").get(&format!("{path}/overview")).ok().await;
    assert_eq!(reason(&overview["case"]), Some(NO_FINDING));

    miss_the_first_review(&office.user("head"), &path).await;
    let offered = press_for_all(&office, &path).await;
    assert!(["worker", "manager", "head"].iter().all(|it| offered.contains(it)), "{offered:?}");
    assert!(!offered.contains(&"other-manager"));
}

#[tokio::test]
async fn every_open_case_offers_a_report() {
    let app = TestApp::with(TestDatabase::sqlite(), councils(), BEFORE, &[]).await;
    let head = app.client("derby", Role::HeadOfService).any_version();
    let created = head.case("CH-1").create().await;
    let path = format!("/cases/{}", id(&created));
    assert!(offers_report(&created));
    assert!(offers_report(&head.get(&path).ok().await));
    assert!(offers_report(&head.all("/cases").await[0]));
    assert!(!offers_report(&head.get(&format!("{path}/overview")).ok().await["case"]));

    let closure = json!({ "closedOn": "2026-01-05", "reason": "Opened by mistake." });
    head.put(&format!("{path}/closure"), closure).success().await;
    assert!(!offers_report(&head.get(&path).ok().await));
}
