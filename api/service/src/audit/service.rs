//! Reads and verifies the audit log for auditors.

use permanence_core::CouncilCode;
use permanence_store::audit::bounds::audit_row_before;
use permanence_store::audit::read_journal::ReadKind;
use permanence_store::audit::record::{AuditEvent, AuditHead};
use permanence_store::audit::redaction::{REDACTED_BY, REDACTION};
use permanence_store::audit::{AuditFilter, audit_check, audit_head, audit_list};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, Store, StoreError};

use super::access::record;
use crate::pages::{one_more, whole_page};
use crate::{Caller, ServiceError, Services};

/// Number of events verified in one database read.
const EVENTS_PER_READ: i64 = 2_000;

/// The kind of record for grants of access to a restricted case. Only callers who manage access may see these events.
const ACCESS: &str = "case_access";

/// Result of verifying a chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChainCheck {
    /// Number of valid events from the start of the verification.
    pub good: i64,
    /// Position of the first missing or altered event.
    pub broken_at: Option<i64>,
    /// The last valid event, to be stored elsewhere for later comparison.
    pub head: Option<AuditHead>,
    /// Number of valid events whose content a redaction has changed.
    pub redacted: i64,
    /// Whether the only fault is that there are events beyond the stored head, which was removed or moved back.
    pub beyond_head: bool,
}

/// Lists events. The second value is the position of the next page, if there is one.
///
/// Recorded reads are moved to the audit log first.
pub async fn list(
    services: &Services,
    caller: &Caller,
    filter: AuditFilter,
    after: Option<i64>,
    newest_first: bool,
    limit: u16,
) -> Result<(Vec<AuditEvent>, Option<i64>), ServiceError> {
    services.reads.drain(&services.store).await?;
    let (council, case_id) = (caller.council.clone(), filter.case_id);
    let events = services
        .store
        .list(async move |conn: &mut Conn| {
            let rows = one_more(limit);
            audit_list(conn, &council, &filter, after, newest_first, rows).await
        })
        .await?;
    let (events, next) = whole_page(events, limit, |event| event.seq);
    // A read of the log is itself an event. If each page added one, a client with small pages would never reach the end of the
    // list.
    let kind = ReadKind::AuditLog;
    if after.is_none() || events.iter().any(|event| event.subject_kind != kind.as_str()) {
        record(services, caller, kind, case_id)?;
    }
    Ok((events, next))
}

/// Lists changes after a position in the chain, oldest first, without those of cases that are hidden from the caller. The second
/// value is the position of the next page, if there is one.
pub async fn changes(
    services: &Services,
    caller: &Caller,
    filter: AuditFilter,
    after: i64,
    limit: u16,
) -> Result<(Vec<AuditEvent>, Option<i64>), ServiceError> {
    let council = caller.council.clone();
    let filter = AuditFilter { changes_only: true, ..filter };
    let read = async move |conn: &mut Conn| {
        audit_list(conn, &council, &filter, Some(after), false, one_more(limit)).await
    };
    let events = services.store.list(read).await?;
    let (mut events, next) = whole_page(events, limit, |event| event.seq);
    events.retain(|event| is_shown(event, &caller.scope.hidden));
    Ok((events, next))
}

/// Whether a change may be shown to a caller from whom these cases are hidden. The restriction or removal of a case is shown to
/// all, so that client systems can hide or delete their copies.
#[must_use]
pub fn is_shown(event: &AuditEvent, hidden: &[CaseId]) -> bool {
    let is_open = event.case_id.is_none_or(|id| !hidden.contains(&id));
    // A sync that changes no case has nothing to announce.
    let is_sync = event.operation == "syncCases" && event.case_id.is_none();
    let is_removal =
        event.operation == REDACTED_BY && (event.subject_kind == REDACTION || event.is_removed());
    event.subject_kind != ACCESS
        && !is_sync
        && !event.is_idle_redaction()
        // A removed case is no longer in `hidden`, so its earlier changes are left out here.
        && (is_removal || !event.is_removed())
        && (is_open || is_removal || event.restriction() == Some(true))
}

/// Verifies the chain of the caller's council from its first to its last event.
pub async fn verify(services: &Services, caller: &Caller) -> Result<ChainCheck, ServiceError> {
    Ok(verify_chain(&services.store, &caller.council).await?)
}

/// Verifies the chain of a council from its first to its last event.
pub async fn verify_chain(store: &Store, council: &CouncilCode) -> Result<ChainCheck, StoreError> {
    verify_chain_from(store, council, 1).await
}

/// Verifies the chain of a council from the row with the event at a position. The events before that row are not read.
pub async fn verify_chain_from(
    store: &Store,
    council: &CouncilCode,
    position: i64,
) -> Result<ChainCheck, StoreError> {
    // The order of these reads matters: an event that is added between them is either covered by the head or ignored.
    let ends = async |conn: &mut Conn| {
        let start = audit_row_before(conn, council, position).await?;
        let end = audit_row_before(conn, council, i64::MAX).await?;
        Ok::<_, StoreError>((start, end, audit_head(conn, council).await?))
    };
    let (start, end, head) = store.read(ends).await?;
    let seq_of = |event: Option<&AuditHead>| event.map_or(0, |event| event.seq);
    let (first, until) = (seq_of(start.as_ref()), seq_of(head.as_ref()));
    let (mut good, mut skipped, mut redacted) = (start, 0, 0);
    loop {
        let (council, from) = (council.clone(), good.clone());
        let left = until - seq_of(from.as_ref());
        if left <= 0 {
            break;
        }
        let stretch = store
            .list(async move |conn: &mut Conn| {
                audit_check(conn, &council, from, left.min(EVENTS_PER_READ)).await
            })
            .await?;
        skipped += stretch.skipped;
        redacted += stretch.redacted;
        good = Some(stretch.good_until).filter(|good| good.seq > 0);
        if stretch.broken_at.is_some() || stretch.reached_end {
            break;
        }
    }
    let last = seq_of(good.as_ref());
    let is_at_head = good == head.filter(|head| head.seq > 0);
    let beyond_head = (is_at_head || until < first) && seq_of(end.as_ref()) > until;
    let broken_at = match (is_at_head, last == until) {
        _ if beyond_head => Some(until + 1),
        (true, _) => None,
        // The last event exists, but its hash differs from the one stored in the head.
        (false, true) => Some(until),
        (false, false) => Some(last + 1),
    };
    Ok(ChainCheck { good: last - first - skipped, broken_at, head: good, redacted, beyond_head })
}
