//! The reads of one request share a row of the audit log, and are still listed and verified one by one.

mod cost;

use std::collections::BTreeSet;

use chrono::{DateTime, TimeDelta, Utc};
use permanence_api::auth::Role;
use permanence_api::store::audit::read_journal::{CaseRead, ReadJournal, ReadKind};
use permanence_api::store::audit::record::{AuditEvent, AuditFilter};
use permanence_api::store::audit::{audit_check, audit_head, audit_list};
use permanence_api::store::ids::CaseId;
use permanence_api::store::{Conn, Store};
use permanence_core::CouncilCode;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::TestApp;

fn council() -> CouncilCode {
    "derby".parse().unwrap()
}

fn at(hours: i64) -> DateTime<Utc> {
    "2026-03-02T09:00:00Z".parse::<DateTime<Utc>>().unwrap() + TimeDelta::hours(hours)
}

fn caseload(count: usize) -> Vec<CaseId> {
    (0..count).map(|_| CaseId::generate()).collect()
}

fn read(hours: i64, actor: &str, operation: &str, cases: &[CaseId]) -> CaseRead {
    CaseRead {
        at: at(hours),
        actor: actor.to_owned(),
        role: Some("panel_administrator".to_owned()),
        operation: operation.to_owned(),
        cases: cases.to_vec(),
        request_id: Some(uuid::Uuid::now_v7().to_string()),
    }
}

async fn record(store: &Store, kind: ReadKind, reads: &[CaseRead]) {
    let folder = tempfile::tempdir().unwrap();
    let journal = ReadJournal::open(folder.path()).unwrap();
    for read in reads {
        journal.record_as(&council(), kind, read).unwrap();
    }
    journal.drain(store).await.unwrap();
}

/// All matching events, read in pages.
async fn listed(store: &Store, filter: &AuditFilter, newest: bool, size: i64) -> Vec<AuditEvent> {
    let mut events: Vec<AuditEvent> = Vec::new();
    loop {
        let (filter, cursor) = (filter.clone(), events.last().map(|event| event.seq));
        let list = async move |conn: &mut Conn| {
            audit_list(conn, &council(), &filter, cursor, newest, size).await
        };
        let page = store.list(list).await.unwrap();
        let count = i64::try_from(page.len()).unwrap();
        assert!(count <= size);
        events.extend(page);
        if count < size {
            return events;
        }
    }
}

async fn broken_at(store: &Store) -> Option<i64> {
    let check = async |conn: &mut Conn| audit_check(conn, &council(), None, 1_000_000).await;
    store.list(check).await.unwrap().broken_at
}

fn matches(filter: &AuditFilter, event: &AuditEvent) -> bool {
    filter.case_id.is_none_or(|id| event.case_id == Some(id))
        && filter
            .subject
            .as_ref()
            .is_none_or(|(kind, id)| event.subject_kind == *kind && event.subject_id == Some(*id))
        && filter.actor.as_ref().is_none_or(|actor| event.actor.id == *actor)
        && (filter.operations.is_empty() || filter.operations.contains(&event.operation))
        && (!filter.refused_only || event.subject_kind == "refused_attempt")
        && filter.from.is_none_or(|from| event.occurred_at >= from)
        && filter.until.is_none_or(|until| event.occurred_at < until)
}

on_both_databases!(
    async fn a_page_is_one_row_and_an_event_for_each_child(database: &TestDatabase) {
        let app = TestApp::on(database.clone()).await;
        let (head, auditor) =
            (app.token("derby", Role::HeadOfService), app.token("derby", Role::Auditor));
        let mut ids = Vec::new();
        for reference in ["one", "two", "three"] {
            let body = json!({ "reference": reference });
            let case = app.post("/v1/councils/derby/cases").token(&head).json(&body).send().await;
            ids.push(case.expect(201).json()["id"].clone());
        }
        app.get("/v1/councils/derby/cases").token(&head).send().await.expect(200);
        let get = async |path: &str| {
            let path = format!("/v1/councils/derby/{path}");
            app.get(&path).token(&auditor).ok().await
        };
        let events = get("audit-events?operation=listCases").await["items"].clone();
        let read: Vec<Value> =
            events.as_array().unwrap().iter().map(|event| event["caseId"].clone()).collect();
        assert_eq!(read, ids);
        let second =
            format!("audit-events?operation=listCases&caseId={}", ids[1].as_str().unwrap());
        assert_eq!(get(&second).await["items"], json!([events[1]]));
        assert_eq!(get("audit-chain").await["intact"], true);
        let rows = "SELECT operation AS line FROM audit_events WHERE operation = 'listCases'";
        assert_eq!(database.lines(rows).await.len(), 1);
    }

    async fn every_filter_finds_the_same_events_in_pages_of_any_size(database: &TestDatabase) {
        let (store, cases) = (database.store().await, caseload(7));
        let mut reads = vec![read(0, "ann", "getCase", &cases[2..3])];
        reads.extend((0..6).map(|hours| read(hours, "ann", "listCases", &cases[1..4])));
        reads.extend([
            read(50, "bob", "getAgenda", &cases),
            // From the journal of a process that had stopped.
            read(1, "bob", "listCases", &cases[4..]),
            read(51, "bob", "getCase", &cases[2..3]),
            read(99, "cat", "listCases", &[cases[2], cases[0], cases[2]]),
        ]);
        record(&store, ReadKind::Case, &reads).await;
        let refused = [read(99, "cat", "mergeCases", &cases[2..4])];
        record(&store, ReadKind::RefusedAttempt, &refused).await;

        let any = AuditFilter::default;
        let all = listed(&store, &any(), false, 100).await;
        let expected = reads.iter().chain(&refused).flat_map(|read| {
            read.cases.iter().map(|id| (Some(*id), read.at, read.request_id.clone()))
        });
        let found =
            all.iter().map(|event| (event.case_id, event.occurred_at, event.request_id.clone()));
        assert_eq!(found.collect::<Vec<_>>(), expected.collect::<Vec<_>>());
        assert!(all.iter().zip(1..).all(|(event, seq)| event.seq == seq && event.hash.len() == 32));
        assert_eq!(all.iter().map(|event| event.id).collect::<BTreeSet<_>>().len(), all.len());
        assert_eq!(all.iter().map(|event| &event.hash).collect::<BTreeSet<_>>().len(), all.len());
        let head = store.read(async |conn: &mut Conn| audit_head(conn, &council()).await).await;
        assert_eq!(head.unwrap().unwrap().hash, all.last().unwrap().hash);
        assert_eq!(broken_at(&store).await, None);

        let operations = |names: &[&str]| names.iter().map(ToString::to_string).collect();
        let filters = [
            any(),
            AuditFilter { actor: Some("cat".to_owned()), ..any() },
            AuditFilter { operations: operations(&["getAgenda"]), ..any() },
            AuditFilter { operations: operations(&["getCase", "listCases", "getCase"]), ..any() },
            AuditFilter { refused_only: true, ..any() },
            AuditFilter { from: Some(at(51)), ..any() },
            AuditFilter { until: Some(at(3)), ..any() },
            AuditFilter { from: Some(at(1)), until: Some(at(51)), ..any() },
            AuditFilter { from: Some(at(500)), ..any() },
            AuditFilter { subject: Some(("case".to_owned(), cases[2].untyped())), ..any() },
        ];
        for (filter, case_id) in filters.iter().flat_map(|it| [(it, None), (it, Some(cases[2]))]) {
            let filter = AuditFilter { case_id, ..filter.clone() };
            let mut expected = all.clone();
            expected.retain(|event| matches(&filter, event));
            for newest in [false, true] {
                for size in [1, 4, 100] {
                    assert_eq!(listed(&store, &filter, newest, size).await, expected, "{filter:?}");
                }
                expected.reverse();
            }
        }
    }

    async fn a_request_can_read_a_large_caseload(database: &TestDatabase) {
        let (store, cases) = (database.store().await, caseload(14_000));
        let nights: Vec<_> = (0..5).map(|day| read(day * 24, "bi", "listCases", &cases)).collect();
        record(&store, ReadKind::Case, &nights).await;
        let child = AuditFilter { case_id: Some(cases[9_000]), ..AuditFilter::default() };
        let found: Vec<_> =
            listed(&store, &child, false, 50).await.iter().map(|it| it.seq).collect();
        assert_eq!(found, [9_001, 23_001, 37_001, 51_001, 65_001]);
        assert_eq!(broken_at(&store).await, None);

        // A page loads only the cases of the rows that it shows.
        unguard(database).await;
        database.run("DELETE FROM audit_reads WHERE seq > 28000").await;
        let page = async |conn: &mut Conn| {
            audit_list(conn, &council(), &AuditFilter::default(), Some(13_998), false, 4).await
        };
        let page: Vec<_> = store.list(page).await.unwrap().iter().map(|it| it.case_id).collect();
        assert_eq!(page, [13_998, 13_999, 0, 1].map(|place| Some(cases[place])));
    }

    async fn a_read_cannot_be_changed_or_hidden_unnoticed(database: &TestDatabase) {
        let (store, cases) = (database.store().await, caseload(7));
        let reads: Vec<_> = cases.windows(2).map(|two| read(0, "ann", "listCases", two)).collect();
        record(&store, ReadKind::Case, &reads).await;
        // Each change is earlier in the chain than the one before it.
        let mut changes = vec![
            (11, "DELETE FROM audit_reads WHERE seq = 12"),
            (
                9,
                "UPDATE audit_reads SET cases = (SELECT cases FROM audit_reads WHERE seq = 2) WHERE seq = 10",
            ),
            (7, "UPDATE audit_events SET actor = 'bob' WHERE seq = 8"),
            (5, "UPDATE audit_events SET marks = NULL WHERE seq = 6"),
        ];
        if !database.is_postgres() {
            changes.push((
                3,
                "DELETE FROM audit_read_cases WHERE seq = 4 \
                 AND case_id = (SELECT max(case_id) FROM audit_read_cases WHERE seq = 4)",
            ));
        }
        for (_, change) in &changes {
            let refused = database.try_run(change).await;
            assert!(refused.is_err_and(|text| text.contains("append-only")), "{change}");
        }
        unguard(database).await;
        assert_eq!(broken_at(&store).await, None);
        for (seq, change) in changes {
            database.run(change).await;
            assert_eq!(broken_at(&store).await, Some(seq), "{change}");
        }
    }

    async fn reverting_the_migration_gives_each_read_a_row(database: &TestDatabase) {
        let (store, cases) = (database.store().await, caseload(3));
        let reads = [read(0, "ann", "listCases", &cases), read(0, "ann", "getCase", &cases[..1])];
        record(&store, ReadKind::Case, &reads).await;
        let events = async || {
            let events = listed(&store, &AuditFilter::default(), false, 50).await;
            events.into_iter().map(|it| (it.seq, it.case_id, it.request_id)).collect::<Vec<_>>()
        };
        let before = events().await;
        let kind = if database.is_postgres() { "postgres" } else { "sqlite" };
        for file in ["down", "up"] {
            let root = env!("CARGO_MANIFEST_DIR");
            let path =
                format!("{root}/../migrations/{kind}/2026-12-26-000020_shared_reads/{file}.sql");
            database.run(&std::fs::read_to_string(path).unwrap()).await;
        }
        assert_eq!(database.lines("SELECT actor AS line FROM audit_events").await.len(), 4);
        assert_eq!(events().await, before);
    }
);

/// Removes the triggers, as the owner of a database could.
async fn unguard(database: &TestDatabase) {
    let sql = if database.is_postgres() {
        "ALTER TABLE audit_events DISABLE TRIGGER ALL; ALTER TABLE audit_reads DISABLE TRIGGER ALL"
    } else {
        "DROP TRIGGER audit_events_no_update; DROP TRIGGER audit_events_only_redact; \
         DROP TRIGGER audit_reads_no_update; DROP TRIGGER audit_reads_no_delete; \
         DROP TRIGGER audit_read_cases_no_delete"
    };
    database.run(sql).await;
}
