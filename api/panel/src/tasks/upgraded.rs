//! Finishes the migration of old notices. The first database format stored notices as completed although no one had sent them.
//!
//! A SQL migration reopens or cancels them, but it cannot extend the audit log's hash chain.
//! So their new versions and audit events are written here.

use chrono::{DateTime, Utc};
use permanence_core::contract::code::REMOVED_FROM_LIST;
use permanence_service::{Caller, ServiceError, Unit};
use permanence_store::audit::audit_councils;
use permanence_store::{Conn, Store, StoreError, Tx};

use super::engine::apply_in_txn;
use super::record::{FollowUpKind, Task, TaskState, Verdict};
use super::store::{task_list_first_versions, task_update_in_txn};
use crate::bookings::store::booking_get;

/// The note that the migration leaves on each of them.
const NOTE: &str = "It is not on record whether this notice was sent.";

/// Number of notices in one transaction.
const PAGE: i64 = 200;

/// Whether the migration has changed this notice.
pub(crate) fn is_upgraded(notice: &Task) -> bool {
    notice.note.as_deref() == Some(NOTE)
}

/// Records each change of the migration that is not in the audit trail yet, and returns their number.
///
/// # Errors
/// Any store error. Notices that were recorded before it stay recorded.
pub async fn record_all(store: &Store, now: DateTime<Utc>) -> Result<usize, ServiceError> {
    let all = async |conn: &mut Conn| audit_councils(conn).await;
    let mut count = 0;
    for council in store.read::<_, StoreError, _>(all).await? {
        loop {
            let read = async |conn: &mut Conn| {
                task_list_first_versions(conn, &council, FollowUpKind::Notice, NOTE, PAGE).await
            };
            let notices = store.read::<_, StoreError, _>(read).await?;
            if notices.is_empty() {
                break;
            }
            count += notices.len();
            let caller = Caller { operation: "migrateDatabase", ..Caller::of_jobs(&council) };
            let work = async move |tx: &mut Tx| {
                let mut unit = Unit::new(tx, &caller, now);
                for notice in notices {
                    record_in_txn(&mut unit, notice).await?;
                }
                Ok::<_, ServiceError>(())
            };
            store.write(work).await?;
        }
    }
    Ok(count)
}

async fn record_in_txn(unit: &mut Unit<'_>, mut notice: Task) -> Result<(), ServiceError> {
    notice.updated_at = unit.now;
    // Another process may have been faster.
    let Some(notice) = task_update_in_txn(unit.tx, unit.council, notice).await? else {
        return Ok(());
    };
    unit.audit(&notice, Some(NOTE.to_owned()))?;
    let is_removal = notice.code == *REMOVED_FROM_LIST && notice.status == TaskState::Open;
    if let Some(id) = notice.booking_id.filter(|_| is_removal)
        && booking_get(unit.tx, unit.council, id).await?.is_some_and(|booking| booking.is_listed())
    {
        apply_in_txn(unit, [notice], Verdict::cancel("back_on_list"), None).await?;
    }
    Ok(())
}
