//! The hash chain of a council's audit events: each event contains the hash of the previous one.

use diesel::sql_types::{BigInt, Binary, Nullable, Text};
use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;

use super::read_cases::{insert_on_postgres, insert_on_sqlite};
use super::record::AuditHead;
use super::rows::{AuditRow, Recorded};
use crate::bulk::columns;
use crate::conn::on;
use crate::ids::{AnyId, AuditEventId, CaseId, ImportId};
use crate::prepared::Prepared;
use crate::schema::{audit_events, audit_heads};
use crate::types::{Stamp, Uid};
use crate::{Conn, Moment, StoreError, Tx};

/// Appends the events collected by a transaction, in order. Other writers of these councils wait from here until the commit.
pub(crate) async fn append_recorded_in_txn(tx: &mut Tx) -> Result<(), StoreError> {
    let mut events = std::mem::take(&mut tx.recorded);
    // Always lock several councils in the same order, to avoid deadlocks.
    events.sort_by(|one, other| one.council().cmp(other.council()));
    while let Some(first) = events.first() {
        let council = first.council().clone();
        let others = events.partition_point(|event| *event.council() == council);
        let later = events.split_off(others);
        append_in_txn(tx, &council, events).await?;
        events = later;
    }
    Ok(())
}

async fn append_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    events: Vec<Recorded>,
) -> Result<(), StoreError> {
    let count: usize = events.iter().map(Recorded::count).sum();
    let count = i64::try_from(count)
        .map_err(|_| StoreError::Corrupt("a transaction has too many audit events"))?;
    let head = advance_head(tx, council, count).await?;
    let mut hash = head.hash;
    let (mut rows, mut reads) = (Vec::with_capacity(events.len()), Vec::new());
    let mut next = head.seq - count + 1;
    for event in events {
        let row = event.row(next, hash, &mut reads)?;
        next = row.seq + 1;
        hash = row.hash.clone();
        rows.push(row);
    }
    let council = council.as_str();
    let end =
        Prepared(diesel::update(audit_heads::table.find(council)).set(audit_heads::hash.eq(&hash)));
    match tx.either() {
        Conn::Pg(shared) => {
            // Other writers wait for this, so the statements are sent together.
            // Reads arrive in hundreds: as column arrays the statement is parsed and planned once, as separate rows every time.
            let (mut one, mut other) = (shared.diesel(), shared.diesel());
            let insert = Prepared(Columns::of(rows).insert());
            let inserted = diesel_async::RunQueryDsl::execute(insert, &mut one);
            let moved = diesel_async::RunQueryDsl::execute(end, &mut other);
            let listed = insert_on_postgres(shared, council, reads);
            futures_util::future::try_join3(inserted, listed, moved).await?;
        }
        Conn::Sqlite(sqlite) => {
            for row in &rows {
                let insert = Prepared(diesel::insert_into(audit_events::table).values(row));
                sqlite.run(insert)?;
            }
            insert_on_sqlite(sqlite, council, reads)?;
            sqlite.run(end)?;
        }
    }
    Ok(())
}

/// Advances and locks the head; returns its new position with the previous hash.
pub(super) async fn advance_head(
    tx: &mut Tx,
    council: &CouncilCode,
    by: i64,
) -> Result<AuditHead, StoreError> {
    let council = council.as_str();
    for _ in 0..2 {
        let moved: Option<(i64, Vec<u8>)> = on!(
            tx,
            get_result(Prepared(
                diesel::update(audit_heads::table.find(council))
                    .set(audit_heads::seq.eq(audit_heads::seq + by))
                    .returning((audit_heads::seq, audit_heads::hash))
            ))
        )
        .optional()?;
        if let Some((seq, hash)) = moved {
            return Ok(AuditHead { seq, hash });
        }
        let first = (
            audit_heads::council.eq(council),
            audit_heads::seq.eq(0),
            audit_heads::hash.eq(GENESIS.as_slice()),
        );
        on!(
            tx,
            execute(diesel::insert_into(audit_heads::table).values(first).on_conflict_do_nothing())
        )?;
    }
    Err(StoreError::Corrupt("the head of an audit chain cannot be created"))
}

pub(crate) const GENESIS: [u8; 32] = [0; 32];

columns! {
    Columns of AuditRow in "audit_events" {
        council: Text => String,
        seq: BigInt => i64,
        id: Uid => AuditEventId,
        occurred_at: Stamp => Moment,
        actor: Text => String,
        actor_role: Nullable<Text> => Option<String>,
        operation: Text => String,
        subject_kind: Text => String,
        subject_id: Nullable<Uid> => Option<AnyId>,
        subject_version: Nullable<BigInt> => Option<i64>,
        case_id: Nullable<Uid> => Option<CaseId>,
        document: Nullable<Text> => Option<String>,
        why: Nullable<Text> => Option<String>,
        request_id: Nullable<Text> => Option<String>,
        prev_hash: Binary => Vec<u8>,
        hash: Binary => Vec<u8>,
        marks: Nullable<Binary> => Option<Vec<u8>>,
        import_id: Nullable<Uid> => Option<ImportId>,
    }
}
