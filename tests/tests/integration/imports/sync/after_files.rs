//! A child who was in a file and is synced now is judged like a twin who was only synced.

use super::pilot::{ALL_KINDS, Pilot, Way, held, plan, stay, with};
use super::*;
use crate::databases::TestDatabase;
use crate::on_both_databases;

const PLAN_OVERDUE: &str = "statutory_permanence_plan_overdue";

/// Three children as list 8 has them on 4 September.
fn september() -> [String; 3] {
    [
        "COURT,2018-06-11,2026-04-20,C1,2026-04-20,U6,2026-04-20,2026-08-03,Long-term fostering,,",
        "NOPLAN,2018-06-11,2026-07-01,C2,2026-07-01,U6,2026-07-01,2026-07-20,,,",
        "WAITS,2018-06-11,2026-04-10,E1,2026-04-10,U6,2026-04-10,2026-07-01,Adoption,,",
    ]
    .map(str::to_owned)
}

/// The same children in November, and a twin of each.
fn november() -> Vec<Value> {
    let lives = [
        (
            "COURT",
            vec![
                stay("2026-04-20", "S C1 U6"),
                held("2026-05-11"),
                held("2026-08-03"),
                plan("2026-08-03", "permanent_fostering"),
            ],
        ),
        ("NOPLAN", vec![stay("2026-07-01", "S C2 U6"), held("2026-07-20"), held("2026-10-12")]),
        (
            "WAITS",
            vec![
                stay("2026-04-10", "S E1 U6"),
                held("2026-05-01"),
                held("2026-07-01"),
                plan("2026-04-10", "adoption"),
            ],
        ),
    ];
    lives
        .iter()
        .flat_map(|(name, events)| [with(name, events), with(&format!("{name}2"), events)])
        .collect()
}

async fn assert_twins_agree(pilot: &Pilot) {
    for list in ["overdue", "due_soon", "missing_data", "questions", "waiting_longest"] {
        for name in ["COURT", "NOPLAN", "WAITS"] {
            let twin = pilot.reasons(list, &format!("{name}2")).await;
            assert_eq!(pilot.reasons(list, name).await, twin, "{name} on {list}");
        }
    }
}

on_both_databases!(
    async fn one_list_does_not_freeze_a_synced_child(database: &TestDatabase) {
        let tracked = [("PERMANENCE__COUNCILS__BRADFORD__STEPS_TRACKED_FROM", "2026-09-04")];
        let pilot = Pilot::on(database, "bradford", "2026-09-04", &tracked).await;
        pilot.list_8(&september()).await;
        pilot.move_to("2026-11-09");
        pilot.sync(&november()).await;

        let court =
            pilot.reason("missing_data", "COURT", "care_proceedings_over_26_weeks").await.unwrap();
        assert_eq!(court["missing"], json!(["proceedingsExtendedTo"]));
        assert!(pilot.reason("overdue", "NOPLAN", PLAN_OVERDUE).await.is_some());
        assert!(
            pilot
                .reason("overdue", "WAITS", "placement_order_not_placed_over_26_weeks")
                .await
                .is_some()
        );
        assert_twins_agree(&pilot).await;
        assert_eq!(pilot.summary().await["oldDataEndsOn"], Value::Null);
    }
);

#[tokio::test]
async fn the_twins_agree_in_every_council_with_or_without_declared_plans() {
    for council in ["bradford", "derby", "dudley", "east-riding", "somerset"] {
        let pilot = Pilot::on(&TestDatabase::sqlite(), council, "2026-09-04", &[]).await;
        pilot.list_8(&september()).await;
        pilot.move_to("2026-11-09");
        for kinds in [json!(["review"]), json!(ALL_KINDS)] {
            pilot.post(json!({ "cases": november(), "completeKinds": kinds })).await;
            assert_twins_agree(&pilot).await;
        }
    }
}

#[tokio::test]
async fn a_weekly_list_beside_the_sync_changes_no_row() {
    let pilot = Pilot::derby("2026-11-09").await;
    pilot.sync(&november()).await;
    // The list is a day ahead of the sync. One of its rows has an end of care that was taken back.
    let mut rows = september();
    rows[1] = "NOPLAN,2018-06-11,2026-07-01,C2,2026-07-01,U6,2026-07-01,2026-10-12,,2026-11-02,E4A"
        .to_owned();
    for (listed_on, synced_on) in [("2026-11-10", "2026-11-16"), ("2026-11-17", "2026-11-23")] {
        pilot.move_to(listed_on);
        pilot.list_8(&rows).await;
        assert_twins_agree(&pilot).await;
        pilot.move_to(synced_on);
        pilot.sync(&november()).await;
        assert_twins_agree(&pilot).await;
    }
}

#[tokio::test]
async fn files_alone_name_the_child_for_a_limit_of_the_law() {
    let pilot = Pilot::derby("2026-11-09").await;
    pilot.list_8(&september()).await;
    let court =
        pilot.reason("missing_data", "COURT", "care_proceedings_over_26_weeks").await.unwrap();
    assert_eq!(court["step"]["facts"][0]["name"], "proceedingsExtendedTo");
}

#[tokio::test]
async fn a_step_counts_from_the_day_for_steps_by_every_way_in() {
    const EXPLORE: &str = "sgo_exploration_due";
    let tracked = [("PERMANENCE__COUNCILS__DERBY__STEPS_TRACKED_FROM", "2026-09-01")];
    for way in super::pilot::WAYS {
        // Special guardianship is explored after two years with the same carers.
        for (placed_on, is_overdue) in [("2024-06-03", false), ("2024-10-01", true)] {
            let pilot = Pilot::on(&TestDatabase::sqlite(), "derby", "2026-11-09", &tracked).await;
            pilot
                .deliver(way, &with("CH-1", &[stay(placed_on, "S C2 U6"), held("2026-11-09")]))
                .await;
            let place = format!("{way:?} since {placed_on}");
            assert_eq!(
                pilot.reason("overdue", "CH-1", EXPLORE).await.is_some(),
                is_overdue,
                "{place}"
            );
            assert_eq!(pilot.reason("missing_data", "CH-1", EXPLORE).await, None, "{place}");
            let counted = json!({ "clause": "DER-CHECKPOINT-01", "children": 1 });
            let clauses = pilot.summary().await["notCheckedClauses"].take();
            assert_eq!(
                clauses.as_array().unwrap().contains(&counted),
                !is_overdue,
                "{place}: {clauses}"
            );
        }
    }
}

#[tokio::test]
async fn without_a_day_for_steps_they_count_from_the_first_sync() {
    let pilot = Pilot::derby("2026-09-01").await;
    let children = [("EARLIER", "2024-06-03"), ("LATER", "2024-10-01")]
        .map(|(name, on)| with(name, &[stay(on, "S C2 U6")]));
    pilot.sync(&children).await;
    pilot.move_to("2026-11-09");
    pilot.sync(&children).await;
    assert_eq!(pilot.reason("overdue", "EARLIER", "sgo_exploration_due").await, None);
    assert!(pilot.reason("overdue", "LATER", "sgo_exploration_due").await.is_some());
}

#[tokio::test]
async fn a_one_off_step_that_was_due_earlier_is_counted_and_is_no_finding() {
    let tracked = [("PERMANENCE__COUNCILS__DERBY__STEPS_TRACKED_FROM", "2026-11-01")];
    let pilot = Pilot::on(&TestDatabase::sqlite(), "derby", "2026-11-09", &tracked).await;
    pilot.deliver(Way::Sync, &with("EARLIER", &[stay("2024-06-03", "S C2 U6")])).await;
    let counted = json!({ "clause": "DER-CHECKPOINT-01", "children": 1 });
    assert!(pilot.summary().await["notCheckedClauses"].as_array().unwrap().contains(&counted));
    assert!(
        pilot.by(Role::HeadOfService).all("/exceptions?clause=DER-CHECKPOINT-01").await.is_empty()
    );
}

#[tokio::test]
async fn an_earlier_step_stays_unchecked_while_files_go_on_for_a_paused_sync() {
    let pilot = Pilot::on(&TestDatabase::sqlite(), "dudley", "2026-09-07", &[]).await;
    pilot.sync(&november()[..1]).await;
    let before = pilot.codes("overdue", "COURT").await;
    pilot.move_to("2026-09-11");
    pilot.list_8(&september()[..1]).await;
    assert_eq!(pilot.codes("overdue", "COURT").await, before);
}
