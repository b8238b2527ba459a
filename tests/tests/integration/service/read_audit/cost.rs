//! Reads take little space, and queries that leave them out do not pass over them.
//!
//! With `--nocapture` the tests print the sizes that `docs/operations.md` gives.
#![allow(clippy::print_stdout, reason = "the manual takes its sizes from here")]

use std::sync::{Arc, Mutex};

use diesel::Connection as _;
use diesel::connection::InstrumentationEvent;
use diesel::sql_types::BigInt;
use permanence_api::auth::Role;
use permanence_api::service::store_changes::changes_since;
use permanence_api::store::audit::imports::{audit_cases_corrected, audit_changes_of_cases};
use permanence_api::store::audit::read_journal::{CaseRead, ReadKind};
use permanence_api::store::audit::record::{Actor, AuditFilter, Event};
use permanence_api::store::audit::{audit_list, audit_record_in_txn, audit_state_as_of};
use permanence_api::store::ids::CaseId;
use permanence_api::store::{Conn, Store, StoreError, Tx};
use serde_json::json;

use super::{at, caseload, council, read, record};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::store::query_plans::plan;
use crate::support::TestApp;

/// Requests of 30 users, each for `size` cases from all over the caseload.
fn requests(cases: &[CaseId], operation: &str, count: usize, size: usize) -> Vec<CaseRead> {
    let users: Vec<String> = (0..30).map(|_| uuid::Uuid::now_v7().to_string()).collect();
    let request = |number: usize| {
        let places = (0..size).map(|place| (number * 389 + place * 101) % cases.len());
        let mut page: Vec<CaseId> = places.map(|place| cases[place]).collect();
        page.sort();
        read(i64::try_from(number / 4).unwrap(), &users[number % 30], operation, &page)
    };
    (0..count).map(request).collect()
}

/// The size of all tables and indexes.
async fn bytes(database: &TestDatabase) -> usize {
    let sql = if database.is_postgres() {
        "SELECT sum(pg_total_relation_size(relid))::text AS line FROM pg_stat_user_tables"
    } else {
        "SELECT '' || (page_count * page_size) AS line FROM pragma_page_count, pragma_page_size"
    };
    database.lines(sql).await[0].parse().unwrap()
}

/// Records the creation of each case.
async fn create(store: &Store, cases: &[CaseId]) {
    let event = |id: &CaseId| Event {
        council: council(),
        occurred_at: at(0),
        actor: Actor { id: "ann".to_owned(), role: None },
        operation: "createCase".to_owned(),
        subject_kind: "case",
        subject_id: Some(id.untyped()),
        subject_version: Some(1),
        case_id: Some(*id),
        after_document: Some(json!({ "id": id, "version": 1 })),
        why: None,
        request_id: None,
    };
    let events: Vec<Event> = cases.iter().map(event).collect();
    let write = async move |tx: &mut Tx| {
        for event in events {
            audit_record_in_txn(tx, event);
        }
        Ok::<_, StoreError>(())
    };
    store.write(write).await.unwrap();
}

#[derive(Clone, Debug)]
enum Question {
    List(Box<AuditFilter>),
    ChangesSince,
    State(CaseId),
    OfImport(CaseId),
}

async fn ask(conn: &mut Conn, question: Question) -> Result<(), StoreError> {
    let council = &council();
    match question {
        Question::List(filter) => {
            audit_list(conn, council, &filter, Some(5), false, 20).await?;
            audit_list(conn, council, &filter, None, true, 20).await.map(drop)
        }
        Question::ChangesSince => changes_since(
            conn,
            council,
            Some(5),
            permanence_api::service::audit::kinds::Cache::Findings,
        )
        .await
        .map(drop),
        Question::State(id) => {
            audit_state_as_of(conn, council, "case", id.untyped(), at(9_000)).await.map(drop)
        }
        Question::OfImport(id) => {
            audit_cases_corrected(conn, council, &[id]).await?;
            audit_changes_of_cases(conn, council, &[id]).await.map(drop)
        }
    }
}

/// The rows and index entries that PostgreSQL reads for the answer.
async fn rows_read(store: &Store, question: Question) -> i64 {
    const READ: &str = "(SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint \
        FROM pg_class WHERE relname LIKE 'audit%')";
    let count = async move |tx: &mut Tx| {
        let so_far = || diesel::select(diesel::dsl::sql::<BigInt>(READ));
        let before: i64 = permanence_api::on!(tx, get_result(so_far()))?;
        ask(tx, question).await?;
        let after: i64 = permanence_api::on!(tx, get_result(so_far()))?;
        Ok::<_, StoreError>(after - before)
    };
    store.write(count).await.unwrap()
}

/// The steps in which SQLite reads the audit log for the answer.
async fn steps(store: &Store, question: Question) -> Vec<String> {
    let explain = async move |conn: &mut Conn| {
        let queries = Arc::new(Mutex::new(Vec::new()));
        let noted = Arc::clone(&queries);
        let Conn::Sqlite(sqlite) = conn else { panic!("not SQLite") };
        sqlite.set_instrumentation(move |event: InstrumentationEvent<'_>| {
            if let InstrumentationEvent::StartQuery { query, .. } = event {
                noted.lock().unwrap().push(query.to_string());
            }
        });
        ask(conn, question).await?;
        let Conn::Sqlite(sqlite) = conn else { panic!("not SQLite") };
        let (queries, mut steps) = (queries.lock().unwrap().clone(), Vec::new());
        for query in queries {
            steps.extend(plan(sqlite, query.split(" -- binds").next().unwrap()));
        }
        steps.retain(|step| step.contains(" audit_events") || step.contains(" audit_read"));
        Ok::<_, StoreError>(steps)
    };
    store.list(explain).await.unwrap()
}

on_both_databases!(
    async fn a_page_of_50_adds_at_most_4_kb(database: &TestDatabase) {
        let (store, cases) = (database.store().await, caseload(1_400));
        for (count, size, most) in [(800, 50, 4_000), (2_000, 1, 800), (20, 1_400, 100_000)] {
            let before = bytes(database).await;
            record(&store, ReadKind::Case, &requests(&cases, "listCases", count, size)).await;
            let each = (bytes(database).await - before) / count;
            println!("a read of {size} adds {each} bytes; PostgreSQL: {}", database.is_postgres());
            assert!(each <= most, "a read of {size} adds {each} bytes");
        }
    }

    async fn a_new_case_adds_at_most_4_kb(database: &TestDatabase) {
        let app = TestApp::on(database.clone()).await;
        let client = app.client("derby", Role::HeadOfService);
        let before = bytes(database).await;
        for number in 0..200 {
            let body = json!({ "reference": format!("case-{number}") });
            client.post("/cases", &body).await.expect(201);
        }
        let each = (bytes(database).await - before) / 200;
        println!("a write adds {each} bytes; PostgreSQL: {}", database.is_postgres());
        assert!(each <= 4_000, "a write adds {each} bytes");
    }

    async fn queries_do_not_pass_over_the_reads_that_they_leave_out(database: &TestDatabase) {
        let (store, cases) = (database.store().await, caseload(300));
        let (child, rare) = (cases[0], CaseId::generate());
        create(&store, &cases[..10]).await;
        record(&store, ReadKind::Case, &requests(&[child], "getCase", 2_000, 1)).await;
        record(&store, ReadKind::Case, &[read(700, "ann", "getAgenda", &[child, rare])]).await;
        record(&store, ReadKind::Case, &requests(&cases, "listCases", 2_000, 5)).await;
        create(&store, &cases[10..12]).await;
        if database.is_postgres() {
            database.run("VACUUM ANALYZE").await;
        }
        let any = AuditFilter::default;
        let list = |filter| Question::List(Box::new(filter));
        let changes = AuditFilter { changes_only: true, ..any() };
        let operations = vec!["getAgenda".to_owned(), "getCase".to_owned(), "other".to_owned()];
        // Each with the indexes that SQLite may use.
        let questions: [(Question, &[&str]); 9] = [
            (list(changes.clone()), &["events_changes "]),
            (Question::ChangesSince, &["events_changes "]),
            (list(AuditFilter { case_id: Some(child), ..changes }), &["case_changes "]),
            (Question::State(child), &["case_changes ", "events_subject "]),
            (Question::OfImport(child), &["case_changes "]),
            (list(AuditFilter { operations, ..any() }), &["events_operation ", "audit_reads_1 "]),
            (list(AuditFilter { refused_only: true, ..any() }), &["events_refused "]),
            (
                list(AuditFilter { from: Some(at(699)), until: Some(at(701)), ..any() }),
                &["events_day ", "seq>? AND seq<?", "audit_reads_1 "],
            ),
            (
                list(AuditFilter { case_id: Some(rare), ..any() }),
                &["case_id=?", "council=? AND seq=?"],
            ),
        ];
        for (question, indexes) in questions {
            if database.is_postgres() {
                // After five runs of a statement, PostgreSQL can change to a plan for any values.
                for _ in 0..8 {
                    let rows = rows_read(&store, question.clone()).await;
                    assert!((0..200).contains(&rows), "{rows} rows for {question:?}");
                }
            } else {
                let steps = steps(&store, question.clone()).await;
                let is_narrow = |step: &String| indexes.iter().any(|index| step.contains(index));
                assert!(
                    !steps.is_empty() && steps.iter().all(is_narrow),
                    "{question:?}\n{steps:#?}"
                );
            }
        }
    }
);
