//! An approval is for one text. In Bradford, the team manager approves every paper.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::panel::case;
use crate::support::{Callers, Day, id};

const WORKER: Role = Role::SocialWorker;
const MANAGER: Role = Role::TeamManager;
const MATCH: &str = "permanent_fostering_match";
const REPORT: &str = "long_term_fostering_matching_report";
const AUNT: &str = "Wren should stay with her aunt.";
const ADOPTED: &str = "Wren should be adopted.";
const EARLY: &str = "2026-03-02T09:30:00Z";
/// After the deadline for the papers of 24 March.
const LATE: &str = "2026-03-23T09:30:00Z";

/// A new sitting on 24 March, and a booking for it.
async fn booked(day: &Day) -> (String, String) {
    let child = case(day, "CH-1").await;
    let sitting = day.by(Role::PanelAdministrator).sitting("2026-03-24").id().await;
    let booking = day.by(WORKER).booking(&child, &sitting, MATCH).id().await;
    (sitting, booking)
}

/// Returns the id of the booking's latest paper.
async fn submit(day: &Day, role: Role, booking: &str, paper: Value) -> String {
    let view = day.post(role, &format!("/bookings/{booking}/papers"), paper).created().await;
    id(view["papers"].as_array().unwrap().last().unwrap())
}

async fn approve(day: &Day, booking: &str, document: &str) -> String {
    let approval = json!({ "document": document, "approvals": ["team_manager"] });
    submit(day, MANAGER, booking, approval).await
}

/// Returns the paper's approvals.
async fn upload(day: &Day, paper: &str, text: &str) -> Value {
    let file = json!({ "content": STANDARD.encode(text) });
    day.put(WORKER, &format!("/papers/{paper}/file"), file).ok().await["approvals"].take()
}

async fn entry(day: &Day, booking: &str, document: &str) -> Value {
    let view = day.get(WORKER, &format!("/bookings/{booking}")).ok().await;
    let mut all = view["checklist"].as_array().unwrap().iter();
    all.find(|it| it["document"] == document).unwrap_or_else(|| panic!("{view}")).clone()
}

async fn tasks(day: &Day) -> Vec<Value> {
    day.get(MANAGER, "/tasks?mine=true&code=approve_paper").items().await
}

on_both_databases!(
    async fn a_different_file_needs_the_approval_again(database: &TestDatabase) {
        let day = Day::at(database, "bradford", EARLY).await;
        let (_, booking) = booked(&day).await;
        let paper = submit(&day, WORKER, &booking, json!({ "document": REPORT })).await;
        let task = id(&tasks(&day).await[0]["followUp"]);
        let completion = format!("/follow-ups/{task}/completion");
        day.by(MANAGER).any_version().post(&completion, json!({})).ok().await;
        for _first_and_same in 0..2 {
            assert_eq!(upload(&day, &paper, AUNT).await, json!(["team_manager"]));
        }
        assert!(tasks(&day).await.is_empty());

        assert_eq!(upload(&day, &paper, ADOPTED).await, json!([]));
        assert_eq!(entry(&day, &booking, REPORT).await["awaits"], "team_manager");
        assert_eq!(tasks(&day).await.len(), 1);

        // The same post approves the same paper again, so it is not late.
        let day = Day::at(database, "bradford", LATE).await;
        assert_eq!(approve(&day, &booking, REPORT).await, paper);
        let entry = entry(&day, &booking, REPORT).await;
        assert_eq!((&entry["awaits"], &entry["late"]), (&Value::Null, &json!(false)));
        assert!(tasks(&day).await.is_empty());
    }
);

#[tokio::test]
async fn a_file_that_is_swapped_while_the_manager_reads_is_not_approved() {
    let day = Day::at(&TestDatabase::sqlite(), "bradford", EARLY).await;
    let (_, booking) = booked(&day).await;
    let paper = submit(&day, WORKER, &booking, json!({ "document": REPORT })).await;
    upload(&day, &paper, AUNT).await;
    let (task, seen) = (tasks(&day).await.remove(0), entry(&day, &booking, REPORT).await);
    upload(&day, &paper, ADOPTED).await;

    let completion = format!("/follow-ups/{}/completion", id(&task["followUp"]));
    let etag = task["etag"].as_str().unwrap();
    day.post(MANAGER, &completion, json!({})).if_match(etag).await.expect(412);
    let approve = |entry: &Value| {
        let body = json!({ "document": REPORT, "approvals": ["team_manager"], "textVersion": entry["textVersion"] });
        day.post(MANAGER, &format!("/bookings/{booking}/papers"), body)
    };
    approve(&seen).await.expect(409);
    let now = entry(&day, &booking, REPORT).await;
    assert_eq!(now["awaits"], "team_manager");

    approve(&now).created().await;
    assert!(tasks(&day).await.is_empty());
}

#[tokio::test]
async fn a_late_approval_does_not_pass_to_another_file() {
    let database = TestDatabase::sqlite();
    let day = Day::at(&database, "bradford", EARLY).await;
    let (_, booking) = booked(&day).await;
    let paper = submit(&day, WORKER, &booking, json!({ "document": REPORT })).await;
    upload(&day, &paper, AUNT).await;

    let day = Day::at(&database, "bradford", LATE).await;
    assert_ne!(approve(&day, &booking, REPORT).await, paper);
    assert_eq!(entry(&day, &booking, REPORT).await["awaits"], Value::Null);
    upload(&day, &paper, ADOPTED).await;
    assert_eq!(entry(&day, &booking, REPORT).await["awaits"], "team_manager");

    // The worker gives the new text to the record of the approval.
    let approval = approve(&day, &booking, REPORT).await;
    assert_eq!(upload(&day, &approval, AUNT).await, json!([]));
    approve(&day, &booking, REPORT).await;
    assert_eq!(entry(&day, &booking, REPORT).await["awaits"], Value::Null);
}

#[tokio::test]
async fn a_worker_cannot_send_the_approval_with_another_link() {
    let day = Day::at(&TestDatabase::sqlite(), "bradford", EARLY).await;
    let (_, booking) = booked(&day).await;
    let paper = |version: u8, approvals: &[&str]| {
        let link = format!("https://documents.example.org/{version}");
        json!({ "document": REPORT, "link": link, "approvals": approvals })
    };
    let put = |role: Role, mut paper: Value| {
        paper["bookingId"] = json!(booking);
        day.put(role, "/external/edrms/papers/d1", paper)
    };
    put(WORKER, paper(1, &[])).ok().await;
    approve(&day, &booking, REPORT).await;
    put(WORKER, paper(1, &["team_manager"])).ok().await;

    let not_held = [("/approvals".to_owned(), "post_not_held".to_owned())];
    assert_eq!(put(WORKER, paper(2, &["team_manager"])).await.expect(422).faults(), not_held);
    let new = paper(2, &["social_worker", "team_manager"]);
    let refused = day.post(WORKER, &format!("/bookings/{booking}/papers"), new).await;
    assert_eq!(refused.expect(422).faults(), not_held);

    put(WORKER, paper(2, &[])).ok().await;
    assert_eq!(tasks(&day).await.len(), 1);
    put(MANAGER, paper(3, &["team_manager"])).ok().await;
    assert!(tasks(&day).await.is_empty());
}

#[tokio::test]
async fn an_approval_for_a_sibling_ends_with_the_shared_file() {
    const SHARED: &str = "form_f_assessment";
    let day = Day::at(&TestDatabase::sqlite(), "bradford", EARLY).await;
    let (sitting, first) = booked(&day).await;
    let second = day.by(WORKER).booking(&case(&day, "CH-2").await, &sitting, MATCH);
    let second = second.set("withBookingId", &first).set("sameCarers", true).id().await;
    let paper = submit(&day, WORKER, &first, json!({ "document": SHARED })).await;
    upload(&day, &paper, AUNT).await;
    for booking in [&second, &first] {
        approve(&day, booking, SHARED).await;
        assert_eq!(entry(&day, booking, SHARED).await["approvals"], json!(["team_manager"]));
    }

    upload(&day, &paper, ADOPTED).await;
    for booking in [&second, &first] {
        assert_eq!(entry(&day, booking, SHARED).await["approvals"], json!([]));
    }
    approve(&day, &first, SHARED).await;
    assert_eq!(entry(&day, &second, SHARED).await["approvals"], json!(["team_manager"]));
}

#[tokio::test]
async fn a_changed_form_needs_the_signatures_of_others_again() {
    let day = Day::at(&TestDatabase::sqlite(), "bradford", EARLY).await;
    let child = case(&day, "CH-1").await;
    let signature = |name: &str| json!({ "name": name, "signedOn": "2026-03-02" });
    let content = json!({
        "childName": "Wren Example", "circumstances": [{ "circumstance": "plo_over_4_months" }],
        "reasonsForLackOfProgress": [{ "reason": AUNT }], "socialWorkerSignature": signature("Rowan Ashdown")
    });
    let form = json!({ "form": "exception_report_form", "content": content });
    let form = day.post(WORKER, &format!("/cases/{child}/form-submissions"), form).created().await;
    let path = format!("/form-submissions/{}", id(&form));
    let signed_after = async |role: Role, change: Value| {
        let view = day.by(role).any_version().patch(&path, json!({ "content": change })).ok().await;
        let content = &view["submission"]["content"];
        ["socialWorkerSignature", "teamManagerSignature"].map(|it| content.get(it).is_some())
    };
    let sign = json!({ "teamManagerSignature": signature("Kit Harrow") });
    let reason = |text: &str| json!({ "reasonsForLackOfProgress": [{ "reason": text }] });
    assert_eq!(signed_after(MANAGER, sign.clone()).await, [true, true]);
    assert_eq!(signed_after(WORKER, reason(AUNT)).await, [true, true]);
    assert_eq!(signed_after(WORKER, reason(ADOPTED)).await, [true, false]);
    assert_eq!(signed_after(MANAGER, sign).await, [true, true]);
}

#[tokio::test]
async fn a_new_business_case_is_not_signed_by_the_approvals_of_the_earlier_one() {
    let day = Day::at(&TestDatabase::sqlite(), "dudley", EARLY).await;
    let (clerk, child) = (day.by(Role::PanelAdministrator), case(&day, "CH-1").await);
    let episode =
        json!({ "start": "S", "legalStatus": "C2", "placement": "U6", "provider": "PR4" });
    let plan = json!({ "option": "permanent_fostering" });
    for (kind, details) in [("episode", episode), ("permanence_plan", plan)] {
        let event = json!({ "kind": kind, "startedOn": "2026-03-02", "details": details });
        clerk.post(&format!("/cases/{child}/care-events"), event).created().await;
    }
    let sitting = clerk.sitting("2026-05-12").set("panel", "fostering_panel").id().await;
    let booking = clerk.booking(&child, &sitting, MATCH).id().await;
    let is_signed_after = async |reference: &str, approvals: &[&str]| {
        let paper = json!({ "document": "arp_business_case", "reference": reference, "approvals": approvals });
        submit(&day, Role::PanelAdministrator, &booking, paper).await;
        clerk.all("/exceptions?code=arp_sign_off_missing").await.is_empty()
    };
    let both = ["head_of_service_lac", "chief_officer"];
    assert!(is_signed_after("doc-1", &both).await);
    assert!(!is_signed_after("doc-2", &[]).await);
    assert!(is_signed_after("doc-2", &both).await);
}
