//! Records a *recovery* in the audit log: the database was restored from a backup, or a replica took over.
//!
//! The latest changes may then be lost, although other systems and the servers' caches have seen them. So no position in a chain
//! is ever used again: each chain jumps beyond every position that it can have had, and continues with a recovery event. A client
//! that asks for the events after a lost position then gets the recovery event and all later ones.
//!
//! A position that was kept outside the database still needs [`recovery_is_lost`], because it can come from another restored
//! copy.

use permanence_core::CouncilCode;
use serde::{Deserialize, Serialize};

use super::chain::{advance_head, append_recorded_in_txn};
use super::record::{Actor, AuditEvent, Event};
use super::{AuditFilter, audit_councils, audit_list, audit_record_in_txn};
use crate::clock::Clock;
use crate::ids::AnyId;
use crate::{Conn, StoreError, Tx};

const LOG_TARGET: &str = "permanence_api::audit::store_recovery";

/// The kind of record of recovery events. Only before such an event may positions be skipped.
pub(crate) const RECOVERY: &str = "recovery";

/// The operation of recovery events.
pub const RECOVER: &str = "recoverDatabase";

/// The assumed minimum time between two recoveries, in microseconds.
const BETWEEN_RECOVERIES: i64 = 100_000;

/// The document of a recovery event.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Recovery {
    /// Position of the last event that the database still had.
    last_kept_seq: i64,
}

/// Appends a recovery event to the chain of every council, before anything else that the transaction records.
pub async fn recovery_record_in_txn(tx: &mut Tx) -> Result<(), StoreError> {
    let now = Clock::System.now();
    for council in audit_councils(tx).await? {
        let last_kept_seq = advance_head(tx, &council, 0).await?.seq;
        // The chain jumps to the current time in microseconds. That is beyond every lost position, even if the same backup is
        // restored twice, because a chain grows by less than one event in a microsecond. The numbers stay exact in JavaScript
        // until the year 2255.
        advance_head(tx, &council, (now.timestamp_micros() - last_kept_seq).max(0)).await?;
        tracing::warn!(
            target: LOG_TARGET, %council,
            last_kept_seq,
            "the database was restored, has failed over or has crashed; later changes may be lost, see docs/restoring.md"
        );
        let event = Event {
            council,
            occurred_at: now,
            actor: Actor { id: "system:database".to_owned(), role: None },
            operation: RECOVER.to_owned(),
            subject_kind: RECOVERY,
            subject_id: Some(AnyId::generate()),
            subject_version: Some(1),
            case_id: None,
            after_document: Some(serde_json::to_value(Recovery { last_kept_seq })?),
            why: None,
            request_id: None,
        };
        audit_record_in_txn(tx, event);
    }
    append_recorded_in_txn(tx).await
}

/// Whether a position was issued after a recovery that this database does not know of, because it has since been restored again.
/// A client with such a position may have missed events that this chain has.
///
/// The position lies in the gap before a recovery event, as do those of ordinary lost changes. They can be told apart: lost
/// changes continue from the last kept event, whereas positions after a recovery are close to its time in microseconds.
pub async fn recovery_is_lost(
    conn: &mut Conn,
    council: &CouncilCode,
    position: i64,
) -> Result<bool, StoreError> {
    let after_gap = event_from(conn, council, position).await?.filter(|next| next.seq > position);
    let Some(last_kept_seq) = after_gap.and_then(|next| next.last_kept_seq()) else {
        return Ok(false);
    };
    let last_kept = event_from(conn, council, last_kept_seq).await?;
    let kept_at = last_kept.map_or(0, |event| event.occurred_at.timestamp_micros());
    Ok(position >= kept_at.max(last_kept_seq + BETWEEN_RECOVERIES))
}

/// The event at a position, or else the next one.
async fn event_from(
    conn: &mut Conn,
    council: &CouncilCode,
    position: i64,
) -> Result<Option<AuditEvent>, StoreError> {
    let all = AuditFilter::default();
    Ok(audit_list(conn, council, &all, Some(position - 1), false, 1).await?.pop())
}

impl AuditEvent {
    /// For the event of a recovery, the position of the last event that the database still had.
    pub fn last_kept_seq(&self) -> Option<i64> {
        let document = self.document.as_deref().filter(|_| self.subject_kind == RECOVERY)?;
        serde_json::from_str(document).ok().map(|recovery: Recovery| recovery.last_kept_seq)
    }
}
