//! Skips due work for the whole council if its last run today had nothing to do, and no record has changed since.
//!
//! Changes are found in the audit log, so those of other servers and of imports count too. New rules empty this cache.
//! Work that depends on the caller, on the time of day or on anything without an audit event must not be skipped in this way.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_service::kept::Lock;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;

use super::store::{audit_position, has_changes_after};
use crate::tasks::engine::Tally;

/// The kinds of due work that can be skipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum CouncilWork {
    Minutes,
    Duties,
    Chairs,
    Restrictions,
    OverdueNotices,
}

/// For each kind of work, the last day and position in the audit log at which it had nothing to do.
#[derive(Default)]
struct LastIdle(Lock<HashMap<CouncilWork, (NaiveDate, i64)>>);

/// Runs `work`, unless it is known to have nothing to do. Returns the number of tasks that it created.
/// Work as of another day than today always runs.
pub(super) async fn unless_unchanged(
    context: &CouncilContext,
    kind: CouncilWork,
    as_of: NaiveDate,
    work: impl Future<Output = Result<Tally, ServiceError>>,
) -> Result<usize, ServiceError> {
    if as_of != context.services.today() {
        return Ok(work.await?.created);
    }
    let idle = context.services.kept.of::<LastIdle>(&context.caller.council);
    let last = idle.0.lock().await.get(&kind).copied();
    let since = last.filter(|(day, _)| *day == as_of).map(|(_, position)| position);
    // The position is read first, so that the next request finds any change that is made during the work.
    let read = context.work().list(async move |conn, caller| {
        let position = audit_position(conn, &caller.council).await?;
        let has_changed = match since {
            Some(since) if since == position => false,
            Some(since) if since < position => {
                has_changes_after(conn, &caller.council, since).await?
            }
            _ => true,
        };
        Ok::<_, StoreError>((position, has_changed))
    });
    let (position, has_changed) = read.await?;
    let tally = if has_changed { work.await? } else { Tally::default() };
    if !tally.had_changes {
        idle.0.lock().await.insert(kind, (as_of, position));
    }
    Ok(tally.created)
}
