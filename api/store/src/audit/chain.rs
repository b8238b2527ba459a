//! The hash chain of a council's audit events: each event contains the hash of the previous one.

use std::sync::LazyLock;

use diesel::sql_types::{BigInt, Binary, Nullable, Text};
use diesel::{ExpressionMethods as _, OptionalExtension as _, QueryDsl as _};
use permanence_core::CouncilCode;

use super::read_cases::{insert_on_postgres, insert_on_sqlite};
use super::record::AuditHead;
use super::rows::{AuditRow, PendingEvents};
use crate::bulk::{columns, insertion};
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

/// Up to this many events are appended optimistically, assuming that the chain's head has not moved. If it has, they are hashed
/// and sent again.
const MAX_EVENTS_ON_EXPECTED: usize = 16;

async fn append_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    events: Vec<PendingEvents>,
) -> Result<(), StoreError> {
    let are_few = events.len() <= MAX_EVENTS_ON_EXPECTED
        && events.iter().all(|event| matches!(event, PendingEvents::One(_)));
    // Usually this process was the last writer, so the head that it remembers is still current.
    if let Some(expected) = expected_head(tx, council).and_then(Option::take).filter(|_| are_few)
        && append_at(tx, council, expected, events.clone()).await?
    {
        return Ok(());
    }
    let head = advance_head(tx, council, 0).await?;
    match append_at(tx, council, head, events).await? {
        true => Ok(()),
        false => Err(StoreError::Corrupt("the head of an audit chain moved while it was locked")),
    }
}

fn expected_head<'a>(tx: &'a mut Tx, council: &CouncilCode) -> Option<&'a mut Option<AuditHead>> {
    tx.turns.as_mut()?.last_head(council)
}

/// Locks the chain's head, and appends the events if it equals `head`. Returns whether it did.
async fn append_at(
    tx: &mut Tx,
    council: &CouncilCode,
    head: AuditHead,
    events: Vec<PendingEvents>,
) -> Result<bool, StoreError> {
    let (mut rows, mut reads) = (Vec::with_capacity(events.len()), Vec::new());
    let mut end = head.clone();
    for event in events {
        let row = event.row(end.seq + 1, end.hash, &mut reads)?;
        end = AuditHead { seq: row.seq, hash: row.hash.clone() };
        rows.push(row);
    }
    match tx.either() {
        Conn::Pg(shared) => {
            let append = Columns::of(rows).bound_to(&APPEND).bind::<Text, _>(council.as_str());
            let append = append.bind::<BigInt, _>(head.seq).bind::<Binary, _>(&head.hash);
            let append = append.bind::<BigInt, _>(end.seq).bind::<Binary, _>(&end.hash);
            // Other writers wait for the lock on the head, so both statements are sent in one round trip. The cases of reads are
            // only inserted if the head was the expected one.
            let mut pg = shared.diesel();
            let inserted = diesel_async::RunQueryDsl::execute(Prepared(append), &mut pg);
            let listed = insert_on_postgres(shared, council.as_str(), reads);
            if shared.noted(futures_util::future::try_join(inserted, listed).await)?.0 == 0 {
                return Ok(false);
            }
        }
        Conn::Sqlite(sqlite) => {
            for row in &rows {
                let insert = Prepared(diesel::insert_into(audit_events::table).values(row));
                sqlite.run(insert)?;
            }
            insert_on_sqlite(sqlite, council.as_str(), reads)?;
            let moved = (audit_heads::seq.eq(end.seq), audit_heads::hash.eq(&end.hash));
            sqlite.run(Prepared(
                diesel::update(audit_heads::table.find(council.as_str())).set(moved),
            ))?;
        }
    }
    if let Some(expected) = expected_head(tx, council) {
        *expected = Some(end);
    }
    Ok(true)
}

/// The statement that moves the head and inserts the rows, if the head is the expected one. Its first parameters are the columns
/// of the rows.
///
/// The head is compared in `SET`. A comparison in `WHERE` would fail at once instead of waiting for the previous writer, whose
/// new head is not visible yet.
static APPEND: LazyLock<String> = LazyLock::new(|| {
    let [council, seq, hash, end_seq, end_hash] =
        [1, 2, 3, 4, 5].map(|it| Columns::NAMES.len() + it);
    let is_expected = format!("seq = ${seq} AND hash = ${hash}");
    format!(
        "WITH head AS (UPDATE audit_heads SET \
            seq = CASE WHEN {is_expected} THEN ${end_seq} ELSE seq END, \
            hash = CASE WHEN {is_expected} THEN ${end_hash} ELSE hash END \
            WHERE council = ${council} RETURNING hash) \
        {} FROM head WHERE head.hash = ${end_hash}",
        insertion("audit_events", Columns::NAMES)
    )
});

/// Advances and locks the head; returns its new position with the previous hash.
pub(super) async fn advance_head(
    tx: &mut Tx,
    council: &CouncilCode,
    by: i64,
) -> Result<AuditHead, StoreError> {
    let council = council.as_str();
    for _ in 0..2 {
        let advance = diesel::update(audit_heads::table.find(council))
            .set(audit_heads::seq.eq(audit_heads::seq + by))
            .returning((audit_heads::seq, audit_heads::hash));
        let moved: Option<(i64, Vec<u8>)> = on!(tx, get_result(Prepared(advance))).optional()?;
        if let Some((seq, hash)) = moved {
            return Ok(AuditHead { seq, hash });
        }
        let first = (
            audit_heads::council.eq(council),
            audit_heads::seq.eq(0),
            audit_heads::hash.eq(GENESIS.as_slice()),
        );
        let insert = diesel::insert_into(audit_heads::table).values(first).on_conflict_do_nothing();
        on!(tx, execute(insert))?;
    }
    Err(StoreError::Corrupt("the head of an audit chain cannot be created"))
}

pub(crate) const GENESIS: [u8; 32] = [0; 32];

columns! {
    Columns of AuditRow {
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
