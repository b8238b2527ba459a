//! Checks that a client's position in the feed of changes is still valid, which it may not be after the database was restored.

use permanence_service::{Caller, ServiceError, Services};
use permanence_store::audit::audit_head;
use permanence_store::audit::recovery::recovery_is_lost;
use permanence_store::{Conn, StoreError, Tx};

/// Whether a client that has read the feed up to `position` can continue from there without missing a change.
///
/// # Errors
///
/// Database errors. A standby that lacks the position fails too, because it may only be lagging.
pub(crate) async fn can_continue(
    services: &Services,
    caller: &Caller,
    position: i64,
) -> Result<bool, ServiceError> {
    if position == 0 {
        return Ok(true);
    }
    // A position beyond the end of the feed comes from changes that were lost, or from another database.
    let council = caller.council.clone();
    let reached = async move |conn: &mut Conn| {
        let head = audit_head(conn, &council).await?;
        Ok::<_, StoreError>(position <= head.map_or(0, |head| head.seq))
    };
    // The first transaction after a restore or a failover moves the feed beyond all lost positions.
    let has_reached = services.store.read(reached.clone()).await?
        || services.store.write(async move |tx: &mut Tx| reached(tx).await).await?;
    let is_lost = async |conn: &mut Conn| recovery_is_lost(conn, &caller.council, position).await;
    Ok(has_reached && !services.store.read::<_, StoreError, _>(is_lost).await?)
}
