//! Each follow-up of a decision is completed once, by a named person and on a day. A letter with missing information is
//! not sent.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{MATCH_PAPERS, attend, book, booking, case, submit};
use crate::databases::TestDatabase;
use crate::journeys::panel::{follow_ups, refused};
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, id};

/// A match that the panel approved on 25 March, at 16:00 on that day.
async fn decided(database: &TestDatabase) -> (Day, Value) {
    let before = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
    let sittings = before.make_sittings("2026-03-01", "2026-03-31").await;
    let case = case(&before, "CH-1").await;
    let item =
        id(&book(&before, &booking(&case, &sittings[0].1, "permanent_fostering_match")).await);
    submit(&before, &item, &MATCH_PAPERS).await;
    drop(before);
    let day = Day::at(database, "derby", "2026-03-25T16:00:00Z").await;
    let there = json!({ "present": [{ "role": "head_of_service_specialist_services", "capacity": "member" }] });
    attend(&day, &sittings[0].1, &there).await;
    let path = format!("/bookings/{item}");
    let body = json!({ "outcome": "approved", "rationale": "The carers meet the child's needs." });
    let made = day.change(Role::PanelChair, &path, &format!("{path}/decision"), &body).await;
    let made = made.expect(201).json();
    (day, made)
}

/// Changes a follow-up, with this version as `If-Match`.
async fn act(
    day: &Day,
    method: reqwest::Method,
    path: &str,
    version: u32,
    body: &Value,
) -> Answered {
    let request = day.by(Role::PanelAdministrator).request(method, path);
    request.if_match(&format!("\"v{version}\"")).json(body).await
}

on_both_databases!(
    async fn a_letter_can_be_sent_once_and_only_when_it_is_complete(database: &TestDatabase) {
        let (day, made) = decided(database).await;
        let letter = id(follow_ups(&made, "letter")[0]);
        let (draft, issue) =
            (format!("/letters/{letter}/draft"), format!("/follow-ups/{letter}/completion"));
        let sending = json!({ "sentTo": ["foster_carer"], "note": "By secure mail." });
        let early = act(&day, reqwest::Method::POST, &issue, 1, &sending).await;
        refused(&early, "letter_field_missing", "DER-LETTER-02");

        let mut says =
            json!({ "facts": { "childName": "Wren Finch" }, "text": "Dear carers, ..." });
        let kept = act(&day, reqwest::Method::PUT, &draft, 1, &says).await.expect(200).json();
        assert_eq!(kept["details"]["draft"]["missing"], json!(["addressee_names"]), "{kept}");
        assert_eq!(kept["status"], "open");
        let still = act(&day, reqwest::Method::POST, &issue, 2, &sending).await;
        refused(&still, "letter_field_missing", "DER-LETTER-02");
        says["facts"]["colour"] = "red".into();
        let unknown = act(&day, reqwest::Method::PUT, &draft, 2, &says).await;
        assert_eq!(unknown.faults()[0].0, "/facts/colour", "{}", unknown.text);

        says["facts"] = json!({ "childName": "Wren Finch", "addresseeNames": ["Robin Heath"], "panelChairName": "Jo Marsh" });
        let kept = act(&day, reqwest::Method::PUT, &draft, 2, &says).await.expect(200).json();
        assert_eq!(kept["details"]["draft"]["missing"], json!([]), "{kept}");
        act(&day, reqwest::Method::POST, &issue, 2, &sending)
            .await
            .problem(412, "version_conflict");
        let mut early = sending.clone();
        early["completedOn"] = json!("2025-03-25");
        let refused = act(&day, reqwest::Method::POST, &issue, 3, &early).await;
        assert_eq!(refused.faults(), [("/completedOn".to_owned(), "out_of_order".to_owned())]);
        let sent = act(&day, reqwest::Method::POST, &issue, 3, &sending).await.expect(200).json();
        assert_eq!(sent["status"], "completed_on_time", "{sent}");
        assert_eq!(sent["completedOn"], "2026-03-25");
        assert!(
            sent["completedBy"].as_str().is_some_and(|by| by.contains("test-panel_administrator")),
            "{sent}"
        );
        assert_eq!(sent["details"]["sentTo"], json!(["foster_carer"]));
        act(&day, reqwest::Method::POST, &issue, 4, &sending).await.problem(409, "conflict");
        act(&day, reqwest::Method::PUT, &draft, 4, &says).await.problem(409, "conflict");
    }

    async fn records_and_distributions_are_completed_once(database: &TestDatabase) {
        let (day, made) = decided(database).await;
        let records = follow_ups(&made, "record");
        let minutes = records.iter().find(|one| one["code"] == "minutes").expect("minutes");
        let path = format!("/follow-ups/{}/completion", id(minutes));
        let ahead = json!({ "completedOn": "2026-03-26" });
        let refused = act(&day, reqwest::Method::POST, &path, 1, &ahead).await;
        assert_eq!(refused.faults(), [("/completedOn".to_owned(), "in_the_future".to_owned())]);
        let done = json!({ "reference": "DOC-20931" });
        let record = act(&day, reqwest::Method::POST, &path, 1, &done).await.expect(200).json();
        assert_eq!(
            (&record["kind"], &record["status"]),
            (&json!("record"), &json!("completed_on_time"))
        );
        assert_eq!(record["details"]["reference"], "DOC-20931");
        act(&day, reqwest::Method::POST, &path, 2, &done).await.problem(409, "conflict");

        let approval = format!("/records/{}/approval", id(minutes));
        act(&day, reqwest::Method::POST, &approval, 2, &json!({})).await.expect(200);
        let round = id(follow_ups(&made, "distribution")[0]);
        let path = format!("/follow-ups/{round}/completion");
        let nobody = json!({ "sentTo": ["no_such_role"] });
        let refused = act(&day, reqwest::Method::POST, &path, 1, &nobody).await;
        assert_eq!(
            refused.faults(),
            [("/sentTo/0".to_owned(), "unknown_code".to_owned())],
            "{}",
            refused.text
        );
        let sent = json!({ "sentTo": ["team_manager", "social_worker"] });
        let view = act(&day, reqwest::Method::POST, &path, 1, &sent).await.expect(200).json();
        assert_eq!(view["details"]["sentTo"], json!(["team_manager", "social_worker"]));
        // The id of a decision is not that of a task.
        let path = format!("/follow-ups/{}/completion", id(&made));
        act(&day, reqwest::Method::POST, &path, 2, &json!({})).await.problem(404, "not_found");
        let path = format!("/cases/{}/history?limit=200", made["caseId"].as_str().unwrap());
        let history = day.by(Role::HeadOfService).all(&path).await;
        for task in [id(minutes), round] {
            let completes =
                |it: &Value| it["operation"] == "completeTask" && it.to_string().contains(&task);
            assert!(history.iter().any(completes), "{task} is not in {history:?}");
        }
    }
);
