//! Papers, legal advice and decisions are refused with days that cannot be true.

use permanence_api::auth::Role::{HeadOfService, LegalAdviser, PanelAdministrator};
use serde_json::json;

use super::MATCH_PAPERS;
use crate::databases::TestDatabase;
use crate::support::{Callers as _, Day, NOW, id};

fn fault(pointer: &str, code: &str) -> [(String, String); 1] {
    [(pointer.to_owned(), code.to_owned())]
}

/// A booking for 25 March, of a child who was born on 11 June 2025.
async fn booked(database: &TestDatabase) -> (Day, String) {
    let day = Day::at(database, "derby", NOW).await;
    let clerk = day.by(PanelAdministrator);
    let made = clerk.post("/sittings", json!({ "heldOn": "2026-03-25" })).created().await;
    let case = clerk.case("CH-1").set("dateOfBirth", "2025-06-11").id().await;
    let booking = clerk.booking(&case, &id(&made["made"][0]), "permanent_fostering_match");
    let booking = booking.set("papers", MATCH_PAPERS);
    let path = format!("/bookings/{}", booking.id().await);
    (day, path)
}

#[tokio::test]
async fn a_paper_arrives_after_the_pregnancy_began_and_has_each_approval_once() {
    let (day, booking) = booked(&TestDatabase::sqlite()).await;
    let (clerk, path) = (day.by(PanelAdministrator), format!("{booking}/papers"));
    let paper = |at: &str| json!({ "document": "care_plan", "receivedAt": at, "approvals": ["team_manager", "team_manager"] });
    for (at, code) in
        [("2006-02-20T10:00:00Z", "out_of_order"), ("2026-03-20T10:00:00Z", "in_the_future")]
    {
        assert_eq!(clerk.post(&path, paper(at)).await.faults(), fault("/receivedAt", code));
    }
    let saved = clerk.post(&path, paper("2025-05-20T10:00:00Z")).created().await;
    let mut papers = saved["papers"].as_array().into_iter().flatten();
    let plan = papers.find(|it| it["document"] == "care_plan").expect("the paper");
    assert_eq!(plan["approvals"], json!(["team_manager"]));
}

#[tokio::test]
async fn advice_is_confirmed_after_it_was_given_and_by_today() {
    let (day, booking) = booked(&TestDatabase::sqlite()).await;
    let (lawyer, path) = (day.by(LegalAdviser), format!("{booking}/legal-advice"));
    let advice =
        |given: &str, confirmed: &str| json!({ "givenOn": given, "confirmedOn": confirmed });
    for (given, confirmed, pointer, code) in [
        ("2006-02-20", "2026-02-21", "/givenOn", "out_of_order"),
        ("2026-02-20", "2026-02-19", "/confirmedOn", "out_of_order"),
        ("2026-02-20", "2026-03-03", "/confirmedOn", "in_the_future"),
    ] {
        assert_eq!(
            lawyer.post(&path, advice(given, confirmed)).await.faults(),
            fault(pointer, code)
        );
    }
    lawyer.post(&path, advice("2026-02-20", "2026-02-20")).created().await;
}

#[tokio::test]
async fn an_action_is_not_due_before_the_sitting_that_set_it() {
    let database = TestDatabase::sqlite();
    let (_, booking) = booked(&database).await;
    let day = Day::at(&database, "derby", "2026-03-25T15:00:00Z").await;
    let (head, path) = (day.by(HeadOfService).any_version(), format!("{booking}/decision"));
    let decision = |due: &str| {
        let action = json!({ "description": "Visit the carers.", "dueOn": due });
        json!({ "outcome": "approved", "rationale": "The carers meet the needs.", "actions": [action] })
    };
    let refused = head.post(&path, decision("2025-04-20")).await;
    assert_eq!(refused.faults(), fault("/actions/0/dueOn", "out_of_order"));
    head.post(&path, decision("2026-04-20")).created().await;
}
