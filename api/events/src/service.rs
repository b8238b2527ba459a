//! Positions in the feed.

use permanence_service::{Caller, ServiceError, Services};
use permanence_store::audit::audit_head;
use permanence_store::audit::recovery::recovery_is_lost;
use permanence_store::{Conn, StoreError, Tx};

/// Whether the events after a position are all that its holder has not seen.
///
/// # Errors
///
/// Database errors; also on a standby, which may only be behind.
pub(crate) async fn can_continue(
    services: &Services,
    caller: &Caller,
    position: i64,
) -> Result<bool, ServiceError> {
    if position == 0 {
        return Ok(true);
    }
    // Whether the feed has reached the position. If not, the caller has it from changes that are lost, or from another database.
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
