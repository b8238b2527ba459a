//! A transaction is stored completely or not at all, even if its caller disappears.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use permanence_api::cases::record::CaseScope;
use permanence_api::cases::store::{case_create_in_txn, case_get, case_update_in_txn};
use permanence_api::store::ids::CaseId;
use permanence_api::store::{Conn, Store, StoreError, Tx};
use tokio::sync::Notify;

use super::cases::{case, council, create};
use crate::on_both_databases;

async fn is_there(store: &Store, id: CaseId) -> bool {
    let found = store
        .read(async |conn: &mut Conn| case_get(conn, &council(), &CaseScope::all(), id).await)
        .await;
    found.unwrap().is_some()
}

on_both_databases!(
    async fn a_cancelled_caller_leaves_a_complete_transaction_or_none(database: &TestDatabase) {
        let store = database.store().await;
        let (first, second) = (case("A-1", "Finch"), case("A-2", "Heron"));
        let (first_id, second_id) = (first.id, second.id);
        let (midway, go_on) = (Arc::new(Notify::new()), Arc::new(Notify::new()));
        let (said, heard) = (Arc::clone(&midway), Arc::clone(&go_on));
        let work = store.write(async move |tx: &mut Tx| {
            case_create_in_txn(tx, &council(), &first).await?;
            said.notify_one();
            heard.notified().await;
            case_create_in_txn(tx, &council(), &second).await
        });
        tokio::select! {
            _ = work => panic!("the transaction waits for the signal"),
            () = midway.notified() => {}
        }
        // The future has been dropped. If the transaction runs on a separate thread, it still finishes there.
        go_on.notify_one();
        let again = create(&store, case("A-3", "Avocet"));
        tokio::time::timeout(Duration::from_secs(20), again)
            .await
            .expect("the store still works")
            .unwrap();
        let kept = (is_there(&store, first_id).await, is_there(&store, second_id).await);
        assert_eq!(kept.0, kept.1, "half a transaction was stored");
        assert_eq!(kept.0, !database.is_postgres());
    }

    async fn a_panic_stores_nothing_and_the_store_still_works(database: &TestDatabase) {
        let store = database.store().await;
        let first = case("A-1", "Finch");
        let id = first.id;
        let writing = store.clone();
        let outcome = tokio::task::LocalSet::new()
            .run_until(async move {
                tokio::task::spawn_local(async move {
                    writing
                        .write(async move |tx: &mut Tx| {
                            case_create_in_txn(tx, &council(), &first).await?;
                            assert!(id.as_uuid().is_nil(), "a planned panic");
                            Ok::<_, StoreError>(())
                        })
                        .await
                })
                .await
            })
            .await;
        assert!(!matches!(outcome, Ok(Ok(()))));
        assert!(!is_there(&store, id).await);
        create(&store, case("A-1", "Finch")).await.unwrap();
    }

    async fn a_rejected_statement_ends_the_transaction(database: &TestDatabase) {
        let store = database.store().await;
        create(&store, case("A-1", "Finch")).await.unwrap();
        let (before, again) = (case("A-2", "Heron"), case("A-1", "Heron"));
        let id = before.id;
        let outcome = store
            .write(async move |tx: &mut Tx| {
                case_create_in_txn(tx, &council(), &before).await?;
                case_create_in_txn(tx, &council(), &again).await
            })
            .await;
        assert!(matches!(outcome, Err(StoreError::Duplicate(_))));
        assert!(!is_there(&store, id).await);
    }

    async fn steps_that_are_sent_together_run_in_their_order(database: &TestDatabase) {
        let store = database.store().await;
        let found = store.write(async move |tx: &mut Tx| {
            let mut found = Vec::new();
            // The second statement is then prepared already, and the first is not until the second round.
            case_get(tx, &council(), &CaseScope::all(), CaseId::generate()).await?;
            for new in [case("A-1", "Finch"), case("A-2", "Heron")] {
                let insert = async |tx: &mut Tx| case_create_in_txn(tx, &council(), &new).await;
                let read =
                    async |tx: &mut Tx| case_get(tx, &council(), &CaseScope::all(), new.id).await;
                found.push(tx.in_order(insert, read).await?.1.is_some());
            }
            Ok::<_, StoreError>(found)
        });
        assert_eq!(found.await.unwrap(), [true, true]);
    }

    async fn many_concurrent_writers_all_succeed(database: &TestDatabase) {
        let store = database.store().await;
        let many = (0..32).map(|at| create(&store, case(&format!("A-{at}"), "Finch")));
        let made = futures_util::future::join_all(many).await;
        assert!(made.iter().all(Result::is_ok));
    }
);

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_restored_database_connection_is_used_again() {
    let database = crate::databases::TestDatabase::postgres();
    let store = database.store().await;
    let kept = create(&store, case("A-1", "Finch")).await.unwrap();
    assert!(is_there(&store, kept.id).await);
    let end = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity \
        WHERE datname = current_database() AND pid <> pg_backend_pid()";
    database.run(end).await;
    // The drivers notice only when their sockets close.
    for _ in 0..200 {
        let asked = store
            .read(async |conn: &mut Conn| {
                case_get(conn, &council(), &CaseScope::all(), kept.id).await
            })
            .await;
        if asked.is_ok() {
            break;
        }
        tokio::task::yield_now().await;
    }
    assert!(is_there(&store, kept.id).await);
    create(&store, case("A-2", "Heron")).await.unwrap();
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn two_transactions_that_wait_for_each_other_both_succeed() {
    let database = crate::databases::TestDatabase::postgres();
    let store = database.store().await;
    let one = create(&store, case("A-1", "Finch")).await.unwrap();
    let other = create(&store, case("A-2", "Heron")).await.unwrap();
    // Both have changed their first case before either changes its second one.
    let met = Arc::new(tokio::sync::Barrier::new(2));
    let runs = Arc::new(AtomicUsize::new(0));
    let change = async |first: CaseId, second: CaseId, team: &'static str| {
        let (met, runs) = (Arc::clone(&met), Arc::clone(&runs));
        let work = async move |tx: &mut Tx| {
            rename(tx, first, team).await?;
            if runs.fetch_add(1, Ordering::Relaxed) < 2 {
                met.wait().await;
            }
            rename(tx, second, team).await
        };
        store.write(work).await
    };
    let (there, back) =
        tokio::join!(change(one.id, other.id, "north-1"), change(other.id, one.id, "south-1"));
    there.unwrap();
    back.unwrap();
    assert_eq!(runs.load(Ordering::Relaxed), 3, "one of them ran again");
    let teams = database.lines("SELECT DISTINCT team AS line FROM cases").await;
    assert_eq!(teams.len(), 1, "the later one has changed both cases");
}

async fn rename(tx: &mut Tx, id: CaseId, team: &str) -> Result<(), StoreError> {
    let found = case_get(tx, &council(), &CaseScope::all(), id).await?;
    let mut case = found.expect("the case is stored");
    case.team = Some(team.to_owned());
    case_update_in_txn(tx, &council(), case).await?.expect("nobody else has changed it");
    Ok(())
}
