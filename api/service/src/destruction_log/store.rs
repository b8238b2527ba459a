//! Queries for what the database stores about the destruction log: its own [periods](super::lineage), and the operator's
//! decisions on log entries that the database lacked.

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_store::audit::recovery::RECOVER;
use permanence_store::audit::redaction::audit_lock_in_txn;
use permanence_store::audit::{AuditFilter, audit_head, audit_list};
use permanence_store::ids::AnyId;
use permanence_store::schema::{log_decisions, log_openings, log_periods, redactions};
use permanence_store::{Conn, Document, Moment, Store, StoreError, Tx, on};
use serde_json::Value;

use super::lineage::{Database, Period};

/// An upper bound on the audit events that migrations and the destruction log add between a restore and the server's start.
const EVENTS_BEFORE_A_START: i64 = 2_000;

/// The database's periods, oldest first.
pub async fn period_list(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<Period>, StoreError> {
    let all = log_periods::table
        .filter(log_periods::council.eq(council.as_str()))
        .order(log_periods::number)
        .select((log_periods::id, log_periods::address, log_periods::place, log_periods::position));
    let rows: Vec<(AnyId, String, String, i64)> = on!(conn, load(all))?;
    let mut last = None;
    let period = |(begins, address, place, position): (AnyId, String, String, i64)| Period {
        council: council.clone(),
        begins,
        follows: last.replace(begins),
        address,
        place,
        position,
    };
    Ok(rows.into_iter().map(period).collect())
}

impl Database {
    /// Call this after reading the log file, so that the result includes every change that the database has written to the file.
    pub async fn read(
        store: &Store,
        council: &CouncilCode,
        is_running: bool,
    ) -> Result<Self, StoreError> {
        let ((address, place), council) = (store.address_and_place().await?, council.clone());
        let read = async move |conn: &mut Conn| {
            let head = audit_head(conn, &council).await?.map_or(0, |head| head.seq);
            let periods = period_list(conn, &council).await?;
            let has_recovered = has_recovered(conn, &council, periods.last()).await?;
            Ok(Self { periods, address, place, head, has_recovered, is_running })
        };
        store.list(read).await
    }

    /// Begins a period at the audit position that was read, so that a recovery which is recorded later falls within the new
    /// period.
    pub async fn begin_period(
        &self,
        store: &Store,
        council: &CouncilCode,
    ) -> Result<(), StoreError> {
        let (council, place, position) = (council.clone(), self.place.clone(), self.head);
        let address = self.address.clone();
        let write = async move |tx: &mut Tx| {
            audit_lock_in_txn(tx, &council).await?;
            let of_council = log_periods::council.eq(council.as_str());
            let number: i64 = on!(tx, get_result(log_periods::table.filter(of_council).count()))?;
            let row = (
                of_council,
                log_periods::number.eq(number),
                log_periods::id.eq(AnyId::generate()),
                log_periods::address.eq(address.as_str()),
                log_periods::place.eq(place.as_str()),
                log_periods::position.eq(position),
            );
            on!(tx, execute(diesel::insert_into(log_periods::table).values(row)))?;
            Ok(())
        };
        store.write(write).await
    }
}

/// Whether a restore or a failover was recorded in this period. If there is no period: whether no one has worked with the
/// database since the last one.
async fn has_recovered(
    conn: &mut Conn,
    council: &CouncilCode,
    period: Option<&Period>,
) -> Result<bool, StoreError> {
    let recoveries = AuditFilter { operations: vec![RECOVER.to_owned()], ..AuditFilter::default() };
    let Some(last) = audit_list(conn, council, &recoveries, None, true, 1).await?.pop() else {
        return Ok(false);
    };
    if let Some(period) = period {
        return Ok(last.seq > period.position);
    }
    let changes = AuditFilter { changes_only: true, ..AuditFilter::default() };
    let since =
        audit_list(conn, council, &changes, Some(last.seq), false, EVENTS_BEFORE_A_START).await?;
    Ok(since.iter().all(|event| event.actor.id.starts_with("system:")))
}

/// The entries that were applied or rejected.
pub async fn decided_list(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<String>, StoreError> {
    let all = log_decisions::table.filter(log_decisions::council.eq(council.as_str()));
    Ok(on!(conn, load(all.select(log_decisions::entry)))?)
}

pub async fn decided_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    entry: &str,
    applied: bool,
    now: DateTime<Utc>,
) -> Result<(), StoreError> {
    let row = (
        log_decisions::council.eq(council.as_str()),
        log_decisions::entry.eq(entry),
        log_decisions::applied.eq(applied),
        log_decisions::decided_at.eq(Moment::new(now)),
    );
    on!(
        tx,
        execute(diesel::insert_into(log_decisions::table).values(row).on_conflict_do_nothing())
    )?;
    on!(tx, execute(diesel::delete(log_openings::table.find((council.as_str(), entry)))))?;
    Ok(())
}

/// A log entry that both protects data and opens access. The protection has been applied, and the opening waits for an operator.
#[derive(Clone)]
pub struct Opening {
    pub entry: String,
    pub is_of_copy: bool,
    /// The last position in the audit log when the entry began to wait.
    pub position: i64,
    pub lines: Value,
}

pub async fn opening_list(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<Opening>, StoreError> {
    use log_openings::dsl;
    let all = dsl::log_openings
        .filter(dsl::council.eq(council.as_str()))
        .order((dsl::position, dsl::entry))
        .select((dsl::entry, dsl::is_of_copy, dsl::position, dsl::lines));
    let rows: Vec<(String, bool, i64, Document)> = on!(conn, load(all))?;
    let opening = |(entry, is_of_copy, position, Document(lines))| Opening {
        entry,
        is_of_copy,
        position,
        lines,
    };
    Ok(rows.into_iter().map(opening).collect())
}

pub async fn opening_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    opening: Opening,
) -> Result<(), StoreError> {
    use log_openings::dsl;
    let row = (
        dsl::council.eq(council.as_str()),
        dsl::entry.eq(opening.entry),
        dsl::is_of_copy.eq(opening.is_of_copy),
        dsl::position.eq(opening.position),
        dsl::lines.eq(Document(opening.lines)),
    );
    on!(tx, execute(diesel::insert_into(dsl::log_openings).values(row).on_conflict_do_nothing()))?;
    Ok(())
}

pub async fn rejected_list(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<String>, StoreError> {
    let all = log_decisions::table
        .filter(log_decisions::council.eq(council.as_str()))
        .filter(log_decisions::applied.eq(false));
    Ok(on!(conn, load(all.select(log_decisions::entry)))?)
}

/// The number of approved redactions.
pub async fn redaction_count(conn: &mut Conn, council: &CouncilCode) -> Result<i64, StoreError> {
    let all = redactions::table
        .filter(redactions::council.eq(council.as_str()))
        .filter(redactions::status.eq("approved"));
    Ok(on!(conn, get_result(all.count()))?)
}
