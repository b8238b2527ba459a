//! A sync that leaves a child out raises a question, and one that stops or leaves out many raises one task.

use super::pilot::{Pilot, held, plan, stay, with};
use super::*;
use crate::on_both_databases;

pub(super) const NOT_SENT: &str = "not_in_sync";
pub(super) const SECOND_REVIEW: &str = "statutory_second_review_overdue";

/// Eight children whose second review is due by 20 October.
pub(super) fn children() -> Vec<Value> {
    let events =
        [stay("2026-07-01", "S C2 U6"), held("2026-07-20"), plan("2026-07-20", "return_home")];
    (0..8).map(|number| with(&format!("CH-{number}"), &events)).collect()
}

async fn tasks(pilot: &Pilot) -> Vec<Value> {
    let mut rows = pilot.by(Role::PanelAdministrator).all("/tasks?mine=true").await;
    rows.retain(|row| row["followUp"]["code"] == "restore_sync");
    rows.into_iter().map(|mut row| row["followUp"].take()).collect()
}

async fn complete(pilot: &Pilot, task: &Value) {
    let path = format!("/follow-ups/{}/completion", task["id"].as_str().unwrap());
    pilot.by(Role::PanelAdministrator).post(&path, json!({})).ok().await;
}

on_both_databases!(
    async fn a_child_who_is_left_out_stays_listed_and_is_a_question_until_sent(
        database: &TestDatabase,
    ) {
        let (pilot, all) = (Pilot::on(database, "derby", "2026-11-02", &[]).await, children());
        pilot.sync(&all).await;
        for (day, questions) in [("2026-11-15", vec![]), ("2026-11-16", vec![NOT_SENT])] {
            pilot.move_to(day);
            pilot.sync(&all[1..]).await;
            assert_eq!(pilot.codes("questions", "CH-0").await, questions, "{day}");
            assert!(pilot.reason("overdue", "CH-0", SECOND_REVIEW).await.is_some());
        }
        assert_eq!(pilot.summary().await["questions"], 1);
        assert!(tasks(&pilot).await.is_empty());

        let mut leaver = all[0].clone();
        leaver["careEvents"][0] = ended(leaver["careEvents"][0].take(), "2026-11-03", "E4A");
        pilot.sync(&[leaver]).await;
        assert_eq!(pilot.summary().await["questions"], 0);
        assert_eq!(pilot.case("CH-0").await["status"], "closed");
    }

    async fn many_children_who_are_left_out_give_one_task_instead(database: &TestDatabase) {
        let (pilot, all) = (Pilot::on(database, "derby", "2026-11-02", &[]).await, children());
        pilot.sync(&all).await;
        pilot.move_to("2026-11-16");
        pilot.sync(&all[3..]).await;
        let [task] = &tasks(&pilot).await[..] else { panic!("not one task") };
        assert!(task["details"]["description"].as_str().unwrap().contains("3 of its 8"), "{task}");
        assert_eq!(pilot.summary().await["questions"], 0);

        // Completing it mends nothing, so it comes back.
        complete(&pilot, task).await;
        assert!(tasks(&pilot).await.is_empty());
        pilot.move_to("2026-11-23");
        pilot.sync(&all[3..]).await;
        assert_eq!(tasks(&pilot).await.len(), 1);

        // Two of eight are not over a quarter.
        pilot.sync(&all[2..]).await;
        assert!(tasks(&pilot).await.is_empty());
        assert_eq!(pilot.summary().await["questions"], 2);
    }
);

#[tokio::test]
async fn staff_can_record_the_end_of_care_of_a_child_who_is_no_longer_sent() {
    let (pilot, all) = (Pilot::derby("2026-11-02").await, children());
    pilot.sync(&all).await;
    pilot.move_to("2026-11-16");
    pilot.sync(&all[1..]).await;
    // The child had left some days before the case system knew.
    pilot
        .correct("CH-0", "episode", json!({ "endedOn": "2026-10-28", "details": { "end": "E4A" } }))
        .await;
    let (path, closure) =
        (pilot.path("CH-0").await + "/closure", json!({ "reason": "Went home." }));
    pilot.by(Role::PanelAdministrator).put(&path, closure).ok().await;
    assert_eq!(pilot.summary().await["questions"], 0);
    assert!(pilot.codes("tracker", "CH-0").await.is_empty());
}

#[tokio::test]
async fn closing_a_case_can_turn_the_task_into_questions() {
    let (pilot, all) = (Pilot::derby("2026-11-02").await, children());
    pilot.sync(&all[..7]).await;
    pilot.move_to("2026-11-16");
    pilot.sync(&all[2..7]).await;
    assert_eq!(
        (tasks(&pilot).await.len(), pilot.summary().await["questions"].take()),
        (1, json!(0))
    );
    let closure = json!({ "reason": "Went home." });
    pilot
        .by(Role::PanelAdministrator)
        .put(&(pilot.path("CH-0").await + "/closure"), closure)
        .ok()
        .await;
    assert_eq!(pilot.codes("questions", "CH-1").await, [NOT_SENT]);
    assert!(tasks(&pilot).await.is_empty());
}

#[tokio::test]
async fn a_stopped_sync_gives_one_task_although_its_job_still_calls() {
    let (pilot, all) = (Pilot::derby("2026-11-02").await, children());
    pilot.sync(&all).await;
    for (day, count) in [("2026-11-15", 0), ("2026-11-16", 1), ("2026-11-17", 1)] {
        pilot.move_to(day);
        let answer = pilot.post(json!({ "cases": [], "changesOnly": true })).await;
        assert_eq!(answer["warnings"][0]["rule"], "no_children");
        assert_eq!(tasks(&pilot).await.len(), count, "{day}");
    }
    assert_eq!(pilot.summary().await["questions"], 0);
    pilot.sync(&all).await;
    assert!(tasks(&pilot).await.is_empty());

    // Each stop gives one task.
    pilot.move_to("2026-12-01");
    complete(&pilot, &tasks(&pilot).await[0]).await;
    pilot.move_to("2026-12-29");
    assert!(tasks(&pilot).await.is_empty());
}

#[tokio::test]
async fn a_listed_child_whom_the_sync_never_sends_is_a_question_but_a_yearly_return_is_not_quiet() {
    let (pilot, all) = (Pilot::derby("2026-09-04").await, children());
    pilot.list_8(&["LISTED,2018-06-11,2026-07-01,C2,2026-07-01,U6,2026-07-01,2026-07-20,Return to family,,".to_owned()]).await;
    pilot
        .deliver(
            super::pilot::Way::Return,
            &with("RETURNED", &[stay("2026-07-01", "S C2 U6"), held("2026-07-20")]),
        )
        .await;
    pilot.move_to("2026-11-02");
    // A sync of a few children is not expected to have the others.
    pilot.sync(&all[..1]).await;
    assert_eq!(pilot.summary().await["questions"], 0);
    pilot.sync(&all).await;
    assert_eq!(pilot.codes("questions", "LISTED").await, [NOT_SENT]);
    assert_eq!(pilot.summary().await["questions"], 1);
    assert!(tasks(&pilot).await.is_empty());
}
