//! A sync of changes keeps the other children up to date, unless a change of theirs may be missing.

use super::pilot::{ALL_KINDS, Pilot, held};
use super::quiet::{NOT_SENT, SECOND_REVIEW, children};
use super::*;
use crate::on_both_databases;

async fn changes(pilot: &Pilot, cases: &[Value]) -> Value {
    pilot.post(json!({ "cases": cases, "completeKinds": ALL_KINDS, "changesOnly": true })).await
}

/// The children whose second review is known to be overdue.
async fn overdue(pilot: &Pilot) -> Vec<usize> {
    let mut numbers = Vec::new();
    for number in 0..children().len() {
        let reason = pilot.reason("overdue", &format!("CH-{number}"), SECOND_REVIEW).await;
        numbers.extend(reason.map(|_| number));
    }
    numbers
}

/// Records what `permanence restore` does when it has put a backup back.
async fn recover(database: &crate::databases::TestDatabase) {
    let store = permanence_store::Store::connect(database.url()).await.unwrap();
    store
        .write_once(async |tx| permanence_store::audit::recovery::recovery_record_in_txn(tx).await)
        .await
        .unwrap();
}

on_both_databases!(
    async fn a_child_whose_change_was_not_used_stays_behind_until_sent(database: &TestDatabase) {
        let (pilot, all) = (Pilot::on(database, "derby", "2026-10-01", &[]).await, children());
        pilot.sync(&all).await;
        let mut wrong = all[..5].to_vec();
        wrong[0]["careEvents"][0]["endedOn"] = "soon".into();
        wrong[1]["reference"] = "CH-7".into();
        wrong[2]["id"] = "".into();
        wrong[3]["careEvents"].as_array_mut().unwrap().push(held("2026-10-12"));
        wrong.push(all[4].clone());
        // An earlier request of the night has renewed them all.
        pilot.move_to("2026-10-02");
        changes(&pilot, &all[7..]).await;
        assert_eq!(changes(&pilot, &wrong).await["notUsed"], 5);
        pilot.move_to("2026-11-02");
        changes(&pilot, &all[7..]).await;
        assert_eq!(overdue(&pilot).await, [5, 6, 7]);
        assert_eq!(
            pilot.reason("overdue", "CH-5", SECOND_REVIEW).await.unwrap()["knownTo"],
            "2026-11-02"
        );

        changes(&pilot, &all[1..5]).await;
        assert_eq!(overdue(&pilot).await, [1, 2, 3, 4, 5, 6, 7]);
        assert!(pilot.reason("questions", "CH-0", NOT_SENT).await.is_some());
    }

    async fn after_one_request_without_changes_only_the_nightly_job_is_told(
        database: &TestDatabase,
    ) {
        let (pilot, all) = (Pilot::on(database, "derby", "2026-10-01", &[]).await, children());
        pilot.sync(&all).await;
        let night = async |day: &str, extracted_on: &str| {
            pilot.move_to(day);
            let body = json!({ "cases": &all[7..], "completeKinds": ALL_KINDS, "changesOnly": true, "extractedOn": extracted_on });
            let answer = pilot.post(body).await;
            answer["warnings"]
                .as_array()
                .unwrap()
                .iter()
                .map(|it| it["rule"].clone())
                .collect::<Value>()
        };
        // A child is sent again by day, first as the manual says.
        assert_eq!(night("2026-10-03", "2026-10-02").await, json!([]));
        changes(&pilot, &all[..1]).await;
        assert_eq!(night("2026-10-04", "2026-10-03").await, json!([]));
        pilot.sync(&all[..1]).await;
        assert_eq!(night("2026-10-05", "2026-10-04").await, json!(["full_sync_needed"]));
        assert_eq!(night("2026-10-06", "2026-10-05").await, json!(["full_sync_needed"]));

        pilot.sync(&all).await;
        assert_eq!(night("2026-11-02", "2026-11-01").await, json!([]));
        assert_eq!(overdue(&pilot).await.len(), 8);
    }

    async fn changes_resume_after_files_have_gone_on_for_a_quiet_week(database: &TestDatabase) {
        let (pilot, all) = (Pilot::on(database, "derby", "2026-10-01", &[]).await, children());
        pilot.sync(&all).await;
        pilot.move_to("2026-10-08");
        let row = |number| {
            format!(
                "CH-{number},2018-06-11,2026-07-01,C2,2026-07-01,U6,2026-07-01,2026-07-20,Return to family,,"
            )
        };
        pilot.list_8(&(0..8).map(row).collect::<Vec<_>>()).await;
        for day in ["2026-10-09", "2026-11-02"] {
            pilot.move_to(day);
            changes(&pilot, &all[7..]).await;
        }
        assert_eq!(overdue(&pilot).await.len(), 8);
        let chain = pilot.by(Role::Auditor).get("/audit-chain?compareRecords=true").ok().await;
        assert_eq!(chain["intact"], true, "{chain}");
    }

    async fn after_a_restore_changes_renew_no_one_until_all_are_sent(database: &TestDatabase) {
        let (pilot, all) = (Pilot::on(database, "derby", "2026-10-01", &[]).await, children());
        pilot.sync(&all).await;
        recover(database).await;
        pilot.move_to("2026-10-02");
        assert_eq!(changes(&pilot, &[]).await["warnings"][1]["rule"], "full_sync_needed");
        assert_eq!(changes(&pilot, &all[7..]).await["warnings"][0]["rule"], "full_sync_needed");
        pilot.move_to("2026-11-02");
        changes(&pilot, &all[7..]).await;
        assert_eq!(overdue(&pilot).await, [7]);

        pilot.sync(&all).await;
        recover(database).await;
        pilot.sync(&all).await;
        pilot.move_to("2026-11-20");
        assert_eq!(changes(&pilot, &all[7..]).await["warnings"], json!([]));
        assert_eq!(pilot.summary().await["oldDataEndsOn"], Value::Null);
    }
);

#[tokio::test]
async fn changes_do_not_renew_a_child_whom_a_full_sync_has_left_out() {
    let (pilot, all) = (Pilot::derby("2026-10-01").await, children());
    pilot.sync(&all).await;
    pilot.move_to("2026-10-08");
    pilot.sync(&all[1..]).await;
    pilot.move_to("2026-10-15");
    changes(&pilot, &all[7..]).await;
    assert_eq!(pilot.codes("questions", "CH-0").await, [NOT_SENT]);
    assert_eq!(pilot.summary().await["questions"], 1);
}
