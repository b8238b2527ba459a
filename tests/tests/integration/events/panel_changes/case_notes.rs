//! One read gives a decision as a case note, which says whether the decision applies.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{ADMINISTRATOR, CLIENT, Council, HEAD};
use crate::on_both_databases;
use crate::support::{Callers, NOW, id};

async fn note(council: &Council, decision: &Value) -> Value {
    council.get(CLIENT, &format!("/decisions/{}", id(decision))).ok().await["caseNote"].clone()
}

#[track_caller]
fn assert_says(note: &Value, effect: &str, words: &str) {
    assert_eq!(note["effect"], effect, "{note}");
    let (title, text) =
        (note["title"].as_str().expect("a title"), note["text"].as_str().expect("a text"));
    assert!(text.starts_with(title) && text.contains(words), "{text}");
}

on_both_databases!(
    async fn a_note_follows_a_decision_and_its_corrections(database: &TestDatabase) {
        let council = Council::at(database, "bradford", NOW).await;
        let (case, sitting) =
            (council.case("CH-1").await, council.sitting("2026-03-24", "Room 2").await);
        let item = format!(
            "/bookings/{}",
            id(&council.book(&case, &sitting, "permanent_fostering_match").await)
        );
        let advice = json!({ "givenBy": "local_authority_lawyer", "advice": "Privileged words." });
        council.post(Role::LegalAdviser, &format!("{item}/legal-advice"), advice).success().await;

        let council = Council::at(database, "bradford", "2026-03-24T15:00:00Z").await;
        let present = ["head_of_service", "through_care_service_manager", "iro_manager"]
            .map(|role| json!({ "role": role, "capacity": "member" }));
        let attendance = json!({ "chair": "head_of_service", "present": present });
        council
            .put(ADMINISTRATOR, &format!("/sittings/{}/attendance", id(&sitting)), attendance)
            .success()
            .await;
        let decision = json!({ "outcome": "approved", "rationale": "It meets her needs.", "consensus": "reached",
            "conditions": ["Contact goes on."], "timescale": "2026-06-01", "facts": { "legalAdvice": "not_required" },
            "memberViews": [{ "role": "iro_manager", "view": "A member's words.", "dissents": false }],
            "actions": [{ "action": "tell_the_child", "description": "At home.", "responsibleRole": "social_worker", "dueOn": "2026-04-01" }] });
        let first = council
            .post(Role::PanelChair, &format!("{item}/decision"), decision.clone())
            .success()
            .await;
        let read = note(&council, &first).await;
        let title = "Decision: Approved (Permanent fostering match)";
        let text = format!(
            "{title}\nDecided on 24 March 2026 by the panel.\nHeard by Permanence panel.\n\nReasons: It meets her needs.\n\
                Timescale: 1 June 2026\n\nConditions:\n- Contact goes on.\n\n\
                Actions:\n- Carry out the decision within its timescale (Team manager, due 1 June 2026)\n\
                - Tell the child (Social worker, due 1 April 2026): At home."
        );
        let expected = json!({ "effect": "decided", "title": title, "text": text, "carers": [], "outcomeLabel": "Approved",
            "requestType": "permanent_fostering_match", "requestTypeLabel": "Permanent fostering match",
            "panel": "permanence_panel", "panelLabel": "Permanence panel", "decidedByLabel": "Permanence panel",
            "caseExternalRefs": [{ "system": "lcs", "id": "case-CH-1" }],
            "bookingExternalRefs": [{ "system": "lcs", "id": format!("step-{}", id(&case)) }],
            "actions": [{ "label": "Carry out the decision within its timescale", "description": null, "responsibleLabel": "Team manager", "dueOn": "2026-06-01" },
                { "label": "Tell the child", "description": "At home.", "responsibleLabel": "Social worker", "dueOn": "2026-04-01" }] });
        assert_eq!(read, expected);
        assert_eq!(
            council.get(HEAD, &format!("/decisions/{}", id(&first))).ok().await["caseNote"],
            read
        );

        let council = Council::at(database, "bradford", "2026-03-31T09:00:00Z").await;
        let correct = async |old: &Value, reason: &str, decision: &Value| {
            let path = format!("/decisions/{}/correction", id(old));
            let body = json!({ "reason": reason, "decision": decision });
            council.post(Role::PanelChair, &path, body).success().await
        };
        let second = correct(&first, "The reasons were incomplete.", &decision).await;
        let old = note(&council, &first).await;
        assert_says(&old, "corrected", "Corrected on 31 March 2026.");
        assert!(!old["text"].to_string().contains("incomplete"), "{old}");
        assert!(!old["actions"].to_string().contains("At home."), "{old}");
        let words = "It corrects an earlier version, and the outcome is the same.";
        assert_says(&note(&council, &second).await, "decided", words);

        let mut refusal = decision.clone();
        refusal["outcome"] = json!("rejected");
        let third = correct(&second, "The wrong outcome.", &refusal).await;
        let words = "Withdrawn and replaced on 31 March 2026.";
        assert_says(&note(&council, &second).await, "corrected", words);
        let words = "It replaces a decision that was withdrawn.";
        assert_says(&note(&council, &third).await, "decided", words);

        let path = format!("/decisions/{}/withdrawal", id(&third));
        council
            .post(Role::PanelChair, &path, json!({ "reason": "The wrong child." }))
            .success()
            .await;
        assert_says(&note(&council, &third).await, "withdrawn", "Withdrawn decision: ");
    }

    async fn a_note_says_whether_an_urgent_decision_was_ratified(database: &TestDatabase) {
        let council = Council::at(database, "somerset", NOW).await;
        let sitting = council.sitting("2026-03-26", "Room 2").await;
        council.by(ADMINISTRATOR).give_post(HEAD, "deputy_director_children_and_families").await;
        let mut made = Vec::new();
        for reference in ["CH-1", "CH-2"] {
            let case = council.case(reference).await;
            let urgent = json!({ "caseId": case["id"], "requestType": "adoption_review", "outcome": "ratified", "reason": "It could not wait.",
                "decidedBy": "deputy_director_children_and_families", "rationale": "The plan stays.", "timescale": "2026-03-31" });
            let urgent = council.post(HEAD, "/urgent-decisions", urgent).success().await;
            let read = note(&council, &urgent).await;
            assert_says(
                &read,
                "awaits_ratification",
                "Decided outside panel on 2 March 2026 by Hollis Invented, Deputy",
            );
            assert_eq!(
                (&read["requestType"], &read["panel"]),
                (&json!("adoption_review"), &sitting["panel"])
            );
            assert_eq!(read["bookingExternalRefs"], json!([]));
            made.push((urgent, council.book(&case, &sitting, "adoption_review").await));
        }
        let council = Council::at(database, "somerset", "2026-03-26T15:00:00Z").await;
        let attendance = json!({ "chair": "head_of_service", "present": [
            { "role": "head_of_service", "capacity": "member", "personRef": "test-head_of_service" },
            { "role": "team_manager", "capacity": "member" }
        ] });
        council
            .put(ADMINISTRATOR, &format!("/sittings/{}/attendance", id(&sitting)), attendance)
            .success()
            .await;
        let endings = [
            ("ratified", "decided", "Ratified on 26 March 2026."),
            ("refused", "not_ratified", "Decision not ratified: "),
        ];
        for ((urgent, booking), (outcome, effect, words)) in made.iter().zip(endings) {
            let body = json!({ "bookingId": booking["id"], "decision": { "outcome": outcome, "rationale": "Discussed.",
                "timescale": "2026-04-30", "facts": { "explanation": "It is too early." } } });
            council
                .post(HEAD, &format!("/decisions/{}/ratification", id(urgent)), body)
                .success()
                .await;
            assert_says(&note(&council, urgent).await, effect, words);
        }
    }
);
