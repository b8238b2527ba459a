//! Reads the audit log: its heads, earlier states of records, and verification of the chain.

use chrono::{DateTime, Utc};
use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::chain::GENESIS;
use super::list::audit_list;
use super::read_cases::{CasesAhead, MANY_CASES, is_searchable};
use super::record::{AuditEvent, AuditFilter, AuditHead, CheckedStretch};
use super::recovery::RECOVERY;
use super::redaction::RedactedEvents;
use super::rows::AuditRow;
use crate::conn::on;
use crate::ids::AnyId;
use crate::schema::{audit_events, audit_heads};
use crate::{Conn, Moment, StoreError, load};

/// The head of a council's chain; `None` before its first event.
pub async fn audit_head(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<AuditHead>, StoreError> {
    let row =
        audit_heads::table.find(council.as_str()).select((audit_heads::seq, audit_heads::hash));
    let head: Option<(i64, Vec<u8>)> = on!(conn, get_result(row)).optional()?;
    Ok(head.map(|(seq, hash)| AuditHead { seq, hash }))
}

/// The councils that have a chain, for the verification of a whole database.
pub async fn audit_councils(conn: &mut Conn) -> Result<Vec<CouncilCode>, StoreError> {
    let chains = audit_heads::table.select(audit_heads::council).order(audit_heads::council.asc());
    let codes: Vec<String> = on!(conn, load(chains))?;
    let code = |code| {
        CouncilCode::new(code)
            .map_err(|_| StoreError::Corrupt("an audit chain has an invalid council code"))
    };
    codes.into_iter().map(code).collect()
}

/// The last event of a record at or before a time; its document is the record's state at that time.
pub async fn audit_state_as_of(
    conn: &mut Conn,
    council: &CouncilCode,
    subject_kind: &str,
    subject_id: AnyId,
    at: DateTime<Utc>,
) -> Result<Option<AuditEvent>, StoreError> {
    let filter = AuditFilter {
        subject: Some((subject_kind.to_owned(), subject_id)),
        changes_only: true,
        until: Some(Moment::new(at).utc() + chrono::TimeDelta::microseconds(1)),
        ..AuditFilter::default()
    };
    let events = audit_list(conn, council, &filter, None, true, 1).await?;
    Ok(events.into_iter().find(|event| !event.is_removed()))
}

/// The event before this one that left the same record in a different state; `None` if this one created the record.
pub async fn audit_state_before(
    conn: &mut Conn,
    council: &CouncilCode,
    event: &AuditEvent,
) -> Result<Option<AuditEvent>, StoreError> {
    let Some(subject_id) = event.subject_id else {
        return Ok(None);
    };
    let filter = AuditFilter {
        subject: Some((event.subject_kind.clone(), subject_id)),
        // Events that share a row are found by their case.
        case_id: event.case_id,
        changes_only: true,
        ..AuditFilter::default()
    };
    let events = audit_list(conn, council, &filter, Some(event.seq), true, 1).await?;
    Ok(events.into_iter().find(|event| !event.is_removed()))
}

/// Verifies about `limit` events after a position with a known hash; start with `None`.
pub async fn audit_check(
    conn: &mut Conn,
    council: &CouncilCode,
    after: Option<AuditHead>,
    limit: i64,
) -> Result<CheckedStretch, StoreError> {
    let mut good = after.unwrap_or(AuditHead { seq: 0, hash: GENESIS.to_vec() });
    let until = good.seq.saturating_add(limit);
    let (mut skipped, mut redacted) = (0, 0);
    let mut listed = RedactedEvents::default();
    loop {
        let mut rows = chain_after(conn, council, good.seq, until, limit).await?;
        // No row ends within this range of positions, so load the next row, which extends beyond it.
        if rows.is_empty() && good.seq < until {
            rows = chain_after(conn, council, good.seq, i64::MAX, 1).await?;
        }
        let reached_end = rows.is_empty() && good.seq < until;
        if rows.is_empty() {
            let (good_until, broken_at) = (good, None);
            return Ok(CheckedStretch { good_until, broken_at, reached_end, skipped, redacted });
        }
        let (mut rows, mut ahead) = (rows.into_iter(), CasesAhead::default());
        while let Some(row) = rows.next() {
            let before = good.seq;
            let differing = if row.read_count().is_some() {
                let cases = ahead.take(conn, &row, rows.as_slice(), MANY_CASES).await?;
                let is_valid =
                    row.reads_follow(&cases, &good) && is_searchable(conn, row.seq, &cases)?;
                if is_valid {
                    good = AuditHead { seq: row.seq, hash: row.hash.clone() };
                }
                is_valid.then_some(0)
            } else {
                listed.load_for(conn, &row).await?;
                row.follow(&mut good, &listed)
            };
            let Some(differing) = differing else {
                return Ok(CheckedStretch {
                    broken_at: Some(good.seq + 1),
                    good_until: good,
                    reached_end: false,
                    skipped,
                    redacted,
                });
            };
            redacted += differing;
            if row.subject_kind == RECOVERY {
                skipped += good.seq - before - 1;
            }
        }
    }
}

async fn chain_after(
    conn: &mut Conn,
    council: &CouncilCode,
    after: i64,
    until: i64,
    limit: i64,
) -> Result<Vec<AuditRow>, StoreError> {
    let section = audit_events::table
        .filter(audit_events::council.eq(council.as_str()))
        .filter(audit_events::seq.gt(after))
        .filter(audit_events::seq.le(until))
        .order(audit_events::seq.asc())
        .limit(limit);
    load!(conn, section.select(AuditRow::as_select()))
}
