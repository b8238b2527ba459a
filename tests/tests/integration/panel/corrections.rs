//! A decision and a completion that were recorded by mistake can be withdrawn or corrected. What followed from them is
//! undone, and the earlier state stays in the history.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::urgent::{TODAY, anytown, ratify, waiting};
use super::{MATCH_PAPERS, book, booking, case, submit};
use crate::databases::TestDatabase;
use crate::journeys::panel::{follow_ups, refused};
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, id};

/// A match that Derby's panel approved on 25 March, on the next day.
async fn decided(database: &TestDatabase) -> (Day, Value) {
    let before = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
    let sittings = before.make_sittings("2026-03-01", "2026-03-31").await;
    let body = booking(&case(&before, "CH-1").await, &sittings[0].1, "permanent_fostering_match");
    let item = id(&book(&before, &body).await);
    submit(&before, &item, &MATCH_PAPERS).await;
    drop(before);
    let day = Day::at(database, "derby", "2026-03-26T09:30:00Z").await;
    let path = format!("/bookings/{item}");
    let body = json!({ "outcome": "approved", "rationale": "The carers meet the child's needs." });
    let made = day.change(Role::PanelChair, &path, &format!("{path}/decision"), &body).await;
    (day, made.expect(201).json())
}

async fn status_of(day: &Day, made: &Value) -> (Value, Value) {
    let path = format!("/bookings/{}", made["bookingId"].as_str().expect("a booking"));
    let view = day.get(Role::PanelChair, &path).ok().await;
    (view["booking"]["status"].clone(), view["booking"]["decisionId"].clone())
}

/// Changes a decision at its current version.
async fn change(day: &Day, made: &Value, what: &str, body: &Value) -> Answered {
    let path = format!("/decisions/{}", id(made));
    day.change(Role::PanelChair, &path, &format!("{path}/{what}"), body).await
}

on_both_databases!(
    async fn a_withdrawn_decision_leaves_its_booking_to_be_decided_again(database: &TestDatabase) {
        let (day, made) = decided(database).await;
        let action = follow_ups(&made, "action")[0].clone();
        let place = format!("/follow-ups/{}/completion", id(&action));
        let body = json!({});
        day.post(Role::PanelAdministrator, &place, body).if_match("\"v1\"").await.expect(200);

        let reason = json!({ "reason": "It was recorded on the wrong child." });
        let gone = change(&day, &made, "withdrawal", &reason).await.expect(200).json();
        assert_eq!(
            (&gone["status"], &gone["withdrawal"]["withdrawnOn"]),
            (&json!("withdrawn"), &json!("2026-03-26"))
        );
        assert_eq!(gone["withdrawal"]["reason"], reason["reason"]);
        let states: Vec<&Value> = gone["followUps"]
            .as_array()
            .expect("follow-ups")
            .iter()
            .map(|one| &one["status"])
            .collect();
        assert_eq!(states[0], "completed_on_time", "what was done stays done: {gone}");
        assert!(states[1..].iter().all(|status| *status == "cancelled"), "{gone}");
        assert_eq!(status_of(&day, &made).await, (json!("listed"), Value::Null));
        change(&day, &made, "withdrawal", &reason).await.problem(409, "conflict");
        let known = format!("/cases/{}/facts", made["caseId"].as_str().expect("a case"));
        let known = day.get(Role::HeadOfService, &known).await.expect(200).text;
        assert!(!known.contains("panelDecisions"), "a withdrawn decision states no fact: {known}");

        let list = async |query: &str| {
            let page = day.get(Role::PanelChair, &format!("/decisions{query}")).ok().await;
            page["items"].as_array().expect("items").len()
        };
        assert_eq!((list("").await, list("?status=withdrawn").await), (0, 1));
        let path = format!("/bookings/{}", made["bookingId"].as_str().expect("a booking"));
        let again = json!({ "outcome": "rejected", "rationale": "The carers withdrew." });
        let again = day
            .change(Role::PanelChair, &path, &format!("{path}/decision"), &again)
            .await
            .expect(201)
            .json();
        assert_eq!(status_of(&day, &made).await, (json!("decided"), again["id"].clone()));
        assert_eq!((list("").await, list("?status=withdrawn&status=in_force").await), (1, 2));

        let path = format!("/cases/{}/history?limit=200", made["caseId"].as_str().expect("a case"));
        let history = day.get(Role::HeadOfService, &path).ok().await;
        let why = history["items"]
            .as_array()
            .expect("changes")
            .iter()
            .find(|one| one["operation"] == "withdrawDecision");
        assert_eq!(why.expect("an event")["why"], reason["reason"], "{history}");
    }

    async fn a_correction_is_checked_like_a_decision_and_replaces_it(database: &TestDatabase) {
        let (day, made) = decided(database).await;
        let mut body = json!({
            "reason": "The outcome was recorded wrongly.",
            "decision": { "outcome": "agreed", "rationale": "The carers need more time." }
        });
        let wrong = change(&day, &made, "correction", &body).await;
        refused(&wrong, "outcome_not_allowed", "DER-DECISION-01");
        assert_eq!(wrong.faults()[0].0, "/decision/outcome");
        assert_eq!(status_of(&day, &made).await, (json!("decided"), made["id"].clone()));

        body["decision"]["outcome"] = "deferred".into();
        let new = change(&day, &made, "correction", &body).await.expect(201).json();
        assert_eq!((&new["corrects"], &new["outcome"]), (&made["id"], &json!("deferred")));
        assert!(follow_ups(&new, "action").iter().all(|one| one["status"] == "open"), "{new}");
        assert_eq!(status_of(&day, &made).await, (json!("decided"), new["id"].clone()));
        let old = day.get(Role::PanelChair, &format!("/decisions/{}", id(&made))).ok().await;
        assert_eq!(old["withdrawal"]["correctedBy"], new["id"]);
        change(&day, &made, "correction", &body).await.problem(409, "conflict");
    }

    async fn an_urgent_decision_awaits_ratification_again(database: &TestDatabase) {
        let day = anytown(database, TODAY).await;
        let (urgent, item) = waiting(&day).await;
        let made = ratify(&day, &urgent, &item, "ratified").await.expect(201).json();
        let reason = json!({ "reason": "The panel has not heard it yet." });
        let outside = json!({ "id": urgent });
        change(&day, &outside, "withdrawal", &reason).await.problem(409, "conflict");
        change(&day, &made, "withdrawal", &reason).await.expect(200);
        let view = day.get(Role::PanelChair, &format!("/decisions/{urgent}")).ok().await;
        assert_eq!(view["ratification"]["status"], "awaited", "{view}");
        assert_eq!(view["ratification"]["ratifiedOn"], Value::Null);
        let action = follow_ups(&view, "action")
            .into_iter()
            .find(|one| one["code"] == "ratify_urgent_decision");
        assert_eq!(action.expect("an action")["status"], "open");
        ratify(&day, &urgent, &item, "refused").await.expect(201);
    }

    async fn a_follow_up_that_was_completed_by_mistake_is_opened_again(database: &TestDatabase) {
        let (day, made) = decided(database).await;
        let letter = follow_ups(&made, "action")[0].clone();
        let act = async |path: String, version: u32, body: &Value| {
            let request = day.post(Role::PanelAdministrator, &path, body);
            request.if_match(&format!("\"v{version}\"")).await
        };
        let reopen = format!("/follow-ups/{}/reopening", id(&letter));
        let reason = json!({ "reason": "It was another child's." });
        act(reopen.clone(), 1, &reason).await.problem(409, "conflict");
        let complete = format!("/follow-ups/{}/completion", id(&letter));
        act(complete.clone(), 1, &json!({ "note": "Told at home." })).await.expect(200);
        let open = act(reopen.clone(), 2, &reason).await.expect(200).json();
        assert_eq!(
            (&open["status"], &open["completedOn"], &open["note"]),
            (&json!("open"), &Value::Null, &Value::Null)
        );
        act(reopen, 2, &reason).await.problem(412, "version_conflict");
        act(complete, 3, &json!({})).await.expect(200);
    }
);
