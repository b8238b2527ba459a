//! Minutes are distributed and filed as the council's policy requires: in Derby and in Somerset after the chair has approved
//! them.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{MATCH_PAPERS, attend, book, booking, case, submit};
use crate::databases::TestDatabase;
use crate::journeys::panel::{codes, follow_ups, refused};
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, id};

/// For each council a panel, the day of a sitting, a type of request that it hears, and a decision that it may make.
fn decisions() -> [(&'static str, &'static str, &'static str, &'static str, Value); 5] {
    let decision =
        |outcome: &str| json!({ "outcome": outcome, "rationale": "It meets the child's needs." });
    let mut ratified = decision("ratified");
    ratified["timescale"] = "Before the summer.".into();
    let request = "permanent_fostering_match";
    [
        ("derby", "permanence_panel", "2026-03-25", request, decision("approved")),
        ("bradford", "permanence_panel", "2026-03-24", request, decision("approved")),
        (
            "dudley",
            "early_permanence_panel",
            "2026-03-23",
            "early_permanence_consideration",
            decision("agreed"),
        ),
        (
            "east-riding",
            "permanence_panel",
            "2026-03-25",
            "special_guardianship_application",
            decision("recommend_support"),
        ),
        ("somerset", "permanence_panel", "2026-03-26", "placement_move", ratified),
    ]
}

/// A case that the council's panel has decided, on the next day.
async fn decided(
    database: &TestDatabase,
    (council, panel, held_on, request_type, decision): (&'static str, &str, &str, &str, Value),
) -> (Day, Value) {
    let before = Day::at(database, council, "2026-03-02T09:30:00Z").await;
    let body = json!({ "panel": panel, "heldOn": held_on, "startTime": "14:00", "reason": "An extra one." });
    let made = before.post(Role::PanelAdministrator, "/sittings", &body).created().await;
    let sitting = id(&made["made"][0]);
    let item = booking(&case(&before, "CH-1").await, &sitting, request_type);
    let item = id(&book(&before, &item).await);
    if council == "derby" {
        submit(&before, &item, &MATCH_PAPERS).await;
    }
    drop(before);
    let day = Day::at(database, council, "2026-03-27T09:30:00Z").await;
    let member = |role: &str| json!({ "role": role, "capacity": "member" });
    let there =
        ["head_of_service", "through_care_service_manager", "iro_manager", "court_consultant"];
    let there: Vec<Value> =
        if council == "bradford" { there.map(member).to_vec() } else { Vec::new() };
    attend(&day, &sitting, &json!({ "chair": "head_of_service", "present": there })).await;
    let path = format!("/bookings/{item}");
    let made = day.change(Role::PanelChair, &path, &format!("{path}/decision"), &decision).await;
    assert_eq!(made.status, 201, "{council}: {}", made.text);
    (day, made.json())
}

async fn act(day: &Day, path: &str, one: &Value, body: &Value) -> Answered {
    let request = day.post(Role::PanelAdministrator, path, body);
    request.if_match(one["etag"].as_str().expect("a version")).await
}

fn minutes(made: &Value) -> Value {
    let found = follow_ups(made, "record").into_iter().find(|one| one["code"] == "minutes");
    found.expect("minutes").clone()
}

on_both_databases!(
    async fn derbys_minutes_are_distributed_only_after_the_chair_approved_them(
        database: &TestDatabase,
    ) {
        let (day, made) = decided(database, decisions()[0].clone()).await;
        let copies = follow_ups(&made, "distribution")[0].clone();
        let (send, sent) = (
            format!("/follow-ups/{}/completion", id(&copies)),
            json!({ "sentTo": ["social_worker"] }),
        );
        let early = act(&day, &send, &copies, &sent).await;
        refused(&early, "distribution_before_approval", "DER-DISTRIBUTION-01");
        assert_eq!(early.faults()[0].0, "/completedOn", "{}", early.text);

        let minutes = minutes(&made);
        let approve = format!("/records/{}/approval", id(&minutes));
        for (on, code) in [("2026-03-28", "in_the_future"), ("2026-03-24", "out_of_order")] {
            let wrong = act(&day, &approve, &minutes, &json!({ "approvedOn": on })).await;
            assert_eq!(
                wrong.faults(),
                [("/approvedOn".to_owned(), code.to_owned())],
                "{}",
                wrong.text
            );
        }
        let approved = act(&day, &approve, &minutes, &json!({ "approvedOn": "2026-03-26" }))
            .await
            .expect(200)
            .json();
        assert_eq!(approved["details"]["approvedByChairOn"], "2026-03-26", "{approved}");
        assert_eq!(approved["status"], "open");
        act(&day, &approve, &approved, &json!({})).await.problem(409, "conflict");

        let before = json!({ "sentTo": ["social_worker"], "completedOn": "2026-03-25" });
        let early = act(&day, &send, &copies, &before).await;
        refused(&early, "distribution_before_approval", "DER-DISTRIBUTION-01");
        act(&day, &send, &copies, &sent).await.expect(200);
    }

    async fn somersets_notes_are_filed_once_the_chair_approved_them(database: &TestDatabase) {
        let (day, made) = decided(database, decisions()[4].clone()).await;
        let files = async || {
            json!(
                day.by(Role::PanelAdministrator)
                    .tasks("kind=record&code=add_minutes_to_child_file")
                    .await
            )
        };
        assert_eq!(files().await, json!([]));
        let minutes = minutes(&made);
        act(&day, &format!("/records/{}/approval", id(&minutes)), &minutes, &json!({}))
            .await
            .expect(200);
        let found = files().await;
        assert_eq!(codes(&found), ["add_minutes_to_child_file"], "{found}");
        let record = &found[0];
        assert_eq!((&record["status"], &record["decisionId"]), (&json!("open"), &made["id"]));
        assert_eq!(record["clauses"], json!(["SOM-RECORD-01"]));
        assert_eq!(record["responsibleRole"], "panel_administrator");
        day.by(Role::PanelAdministrator)
            .complete(record, json!({ "reference": "LCS-7" }))
            .await
            .expect(200);
    }

    async fn every_follow_up_can_be_completed_after_the_approval(database: &TestDatabase) {
        for decision in decisions() {
            let council = decision.0;
            let (day, made) = decided(database, decision).await;
            for one in follow_ups(&made, "record") {
                if one["code"] == "minutes" {
                    act(&day, &format!("/records/{}/approval", id(one)), one, &json!({}))
                        .await
                        .expect(200);
                }
            }
            let read = day.get(Role::PanelChair, &format!("/decisions/{}", id(&made))).ok().await;
            for kind in ["action", "record", "distribution"] {
                for one in follow_ups(&read, kind) {
                    let body = if kind == "distribution" {
                        json!({ "sentTo": ["social_worker"] })
                    } else {
                        json!({})
                    };
                    let done = day.by(Role::PanelAdministrator).complete(one, &body).await;
                    assert_eq!(done.status, 200, "{council} {one}: {}", done.text);
                }
            }
        }
    }
);
