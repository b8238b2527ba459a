//! Reads the audit trail: lists, earlier states of records, and verification of the chain.

use chrono::{DateTime, Utc};
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, NullableExpressionMethods as _,
    OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::CouncilCode;

use super::chain::GENESIS;
use super::read_journal::ReadKind;
use super::record::{AuditEvent, AuditFilter, AuditHead, CheckedStretch};
use super::recovery::RECOVERY;
use super::redaction::Listed;
use super::rows::AuditRow;
use crate::conn::on;
use crate::ids::{AnyId, CareEventId, CaseId};
use crate::schema::{audit_events, audit_heads, care_events};
use crate::{Conn, Moment, StoreError};

/// The head of a council's chain; `None` before its first event.
pub async fn audit_head(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Option<AuditHead>, StoreError> {
    let head: Option<(i64, Vec<u8>)> = on!(
        conn,
        get_result(
            audit_heads::table.find(council.as_str()).select((audit_heads::seq, audit_heads::hash))
        )
    )
    .optional()?;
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

/// Lists events after a position in the chain, oldest first; with `newest_first`, events before the position, newest first.
pub async fn audit_list(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &AuditFilter,
    cursor: Option<i64>,
    newest_first: bool,
    limit: i64,
) -> Result<Vec<AuditEvent>, StoreError> {
    let wanted = usize::try_from(limit).unwrap_or_default();
    let beyond = |event: &AuditEvent| match cursor {
        Some(seq) if newest_first => event.seq < seq,
        Some(seq) => event.seq > seq,
        None => true,
    };
    let of_subject = |event: &AuditEvent| match &filter.subject {
        Some((kind, id)) => event.subject_kind == *kind && event.subject_id == Some(*id),
        None => true,
    };
    let together = match (&filter.subject, filter.case_id) {
        (Some((kind, id)), None) => case_of(conn, council, kind, *id).await?,
        (_, case_id) => case_id,
    };
    let mut place = match cursor {
        Some(seq) if newest_first => Some(row_of(conn, council, seq - 1).await? + 1),
        cursor => cursor,
    };
    let mut found: Vec<AuditEvent> = Vec::new();
    loop {
        let rows = rows(conn, council, filter, together, place, newest_first, limit).await?;
        let is_last = rows.len() < wanted;
        place = rows.last().map(|row| row.seq).or(place);
        for row in rows {
            let mut events = row.into_events()?;
            if newest_first {
                events.reverse();
            }
            found.extend(events.into_iter().filter(|event| beyond(event) && of_subject(event)));
        }
        if is_last || found.len() >= wanted {
            found.truncate(wanted);
            return Ok(found);
        }
    }
}

/// Rows that can contain matching events. A row shared by several events is found by its case.
async fn rows(
    conn: &mut Conn,
    council: &CouncilCode,
    filter: &AuditFilter,
    together: Option<CaseId>,
    place: Option<i64>,
    newest_first: bool,
    limit: i64,
) -> Result<Vec<AuditRow>, StoreError> {
    Ok(on!(
        conn,
        load({
            let mut query = audit_events::table
                .filter(audit_events::council.eq(council.as_str()))
                .select(AuditRow::as_select())
                .limit(limit)
                .into_boxed::<Db>();
            if let Some((kind, id)) = &filter.subject {
                let alone = audit_events::subject_kind
                    .eq(kind)
                    .and(audit_events::subject_id.eq(id).assume_not_null());
                query = match together {
                    Some(case_id) => query.filter(
                        alone.or(audit_events::marks
                            .is_not_null()
                            .and(audit_events::case_id.eq(case_id).assume_not_null())),
                    ),
                    None => query.filter(alone),
                };
            }
            if let Some(case_id) = &filter.case_id {
                query = query.filter(audit_events::case_id.eq(case_id));
            }
            if let Some(actor) = &filter.actor {
                query = query.filter(audit_events::actor.eq(actor));
            }
            if !filter.operations.is_empty() {
                query = query.filter(audit_events::operation.eq_any(&filter.operations));
            }
            if filter.refused_only {
                query =
                    query.filter(audit_events::subject_kind.eq(ReadKind::RefusedAttempt.as_str()));
            }
            if filter.changes_only {
                query = query.filter(audit_events::document.is_not_null());
            }
            if let Some(from) = filter.from {
                query = query.filter(audit_events::occurred_at.ge(Moment::new(from)));
            }
            if let Some(until) = filter.until {
                query = query.filter(audit_events::occurred_at.lt(Moment::new(until)));
            }
            match (place, newest_first) {
                (Some(seq), false) => query = query.filter(audit_events::seq.gt(seq)),
                (Some(seq), true) => query = query.filter(audit_events::seq.lt(seq)),
                (None, _) => {}
            }
            if newest_first {
                query.order(audit_events::seq.desc())
            } else {
                query.order(audit_events::seq.asc())
            }
        })
    )?)
}

/// Position of the row that contains the event at this position.
async fn row_of(conn: &mut Conn, council: &CouncilCode, seq: i64) -> Result<i64, StoreError> {
    let row: Option<i64> = on!(
        conn,
        get_result(
            audit_events::table
                .filter(audit_events::council.eq(council.as_str()))
                .filter(audit_events::seq.ge(seq))
                .order(audit_events::seq.asc())
                .limit(1)
                .select(audit_events::seq)
        )
    )
    .optional()?;
    Ok(row.unwrap_or(seq))
}

/// The case whose shared rows can contain this record.
async fn case_of(
    conn: &mut Conn,
    council: &CouncilCode,
    kind: &str,
    id: AnyId,
) -> Result<Option<CaseId>, StoreError> {
    match kind {
        "case" => Ok(Some(CaseId::from(*id.as_uuid()))),
        "care_event" => {
            let id = CareEventId::from(*id.as_uuid());
            Ok(on!(
                conn,
                get_result(
                    care_events::table.find((council.as_str(), id)).select(care_events::case_id)
                )
            )
            .optional()?)
        }
        _ => Ok(None),
    }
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
    let mut listed = Listed::default();
    loop {
        let rows = chain_after(conn, council, good.seq, until, limit).await?;
        // No row ends within this section: the next row, if there is one, extends beyond it.
        let rows = if rows.is_empty() && good.seq < until {
            chain_after(conn, council, good.seq, i64::MAX, 1).await?
        } else {
            rows
        };
        let reached_end = rows.is_empty() && good.seq < until;
        if rows.is_empty() {
            let (good_until, broken_at) = (good, None);
            return Ok(CheckedStretch { good_until, broken_at, reached_end, skipped, redacted });
        }
        for row in rows {
            let before = good.seq;
            listed.load_for(conn, &row).await?;
            let Some(differing) = row.follow(&mut good, &listed) else {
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
    Ok(on!(
        conn,
        load(
            audit_events::table
                .filter(audit_events::council.eq(council.as_str()))
                .filter(audit_events::seq.gt(after))
                .filter(audit_events::seq.le(until))
                .order(audit_events::seq.asc())
                .limit(limit)
                .select(AuditRow::as_select())
        )
    )?)
}
