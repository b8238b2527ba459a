//! Panel operations outside the main journey: agenda, cancellation, legal advice, decisions outside panel, follow-ups.

mod afterwards;
mod agenda;
mod calendars;
mod chair_decision;
mod closed_cases;
mod completions;
mod contract;
mod corrections;
mod decision_days;
mod decisions_listed;
mod documents;
mod due_work;
mod duties;
mod facts;
mod filing;
mod forms;
mod hearings;
mod holders;
mod impossible;
mod item;
mod legal_advice;
mod life_cycles;
mod mail;
mod members;
mod members_named;
mod minutes;
mod next_steps;
mod notices;
mod papers;
mod people;
mod plain_requests;
mod printed_names;
mod put_back;
mod races;
mod random_calls;
mod recommending;
mod refusals;
mod restricted;
mod screens;
mod several_panels;
mod sittings;
pub(crate) mod stated;
mod stories;
mod tasks;
mod unusual;
mod urgent;
mod waiting_steps;
mod what_happened;
mod year;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::support::{Callers, Day};

/// The papers that Derby requires for a match.
pub(crate) const MATCH_PAPERS: [&str; 4] = [
    "updated_single_assessment",
    "child_chronology",
    "last_statutory_review_minutes",
    "agency_ssw_report",
];

/// Submits papers for a booking.
pub(crate) async fn submit(day: &Day, booking: &str, documents: &[&str]) {
    for document in documents {
        let paper = json!({ "document": document, "submittedBy": "social_worker" });
        let path = format!("/bookings/{booking}/papers");
        day.post(Role::PanelAdministrator, &path, &paper).await.expect(201);
    }
}

/// Creates a case of the test's social worker.
pub(crate) async fn case(day: &Day, reference: &str) -> String {
    let case = day.by(Role::HeadOfService).case(reference).set("dateOfBirth", "2017-05-04");
    case.set("socialWorker", "test-social_worker").set("team", "north").id().await
}

/// The request body for a booking.
pub(crate) fn booking(case: &str, sitting: &str, request_type: &str) -> Value {
    json!({ "caseId": case, "sittingId": sitting, "requestType": request_type, "requestedBy": "social_worker" })
}

/// Creates a booking and returns it.
pub(crate) async fn book(day: &Day, body: &Value) -> Value {
    day.post(Role::PanelAdministrator, "/bookings", body).created().await["booking"].clone()
}

/// The ids of the cases that these operations read, according to the audit. Waits until there are at least this many.
pub(crate) async fn reads(day: &Day, operation: &str, wanted: usize) -> Vec<String> {
    let path = format!("/audit-events?operation={operation}&limit=200");
    let mut cases = Vec::new();
    // The background task may be moving the journal to the audit at the moment; the events appear when it is finished.
    for _ in 0..100 {
        let page = day.get(Role::Auditor, &path).ok().await;
        let items = page["items"].as_array().expect("items");
        let case = |item: &Value| item["caseId"].as_str().map(str::to_owned);
        cases = items.iter().filter_map(case).collect();
        if cases.len() >= wanted {
            break;
        }
    }
    cases
}

/// Records the attendance at a sitting.
pub(crate) async fn attend(day: &Day, sitting: &str, list: &Value) -> Value {
    day.by(Role::PanelAdministrator).attend(sitting, list).await
}
