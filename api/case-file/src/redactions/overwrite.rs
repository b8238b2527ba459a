//! Removes the last traces of approved redactions from the files of the database.

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_service::Services;
use permanence_store::{Conn, Store, StoreError, Tx};

use super::store::{redaction_list_not_overwritten, redaction_note_overwritten_in_txn};

const LOG_TARGET: &str = "permanence_api::redactions";

/// A larger SQLite file is rebuilt by the daily work, because writers would wait for more than seconds.
const REBUILT_AT_ONCE: u64 = 256 << 20;

/// Removes the last traces of approved redactions from the files of the database. Returns whether none is left.
///
/// With `at_any_size` it also rebuilds a large SQLite file.
pub async fn overwrite(
    store: &Store,
    council: &CouncilCode,
    at_any_size: bool,
    now: DateTime<Utc>,
) -> Result<bool, StoreError> {
    let read = async |conn: &mut Conn| redaction_list_not_overwritten(conn, council).await;
    let (waiting, council) = (store.read(read).await?, council.clone());
    if waiting.is_empty() {
        return Ok(true);
    }
    if !store.overwrite_deleted(if at_any_size { u64::MAX } else { REBUILT_AT_ONCE }).await? {
        return Ok(false);
    }
    let note = async move |tx: &mut Tx| {
        redaction_note_overwritten_in_txn(tx, &council, &waiting, now).await.map(|()| true)
    };
    store.write(note).await
}

/// Follows an approval. The redaction is committed, so a failure here is only logged.
pub(super) async fn after_approval(services: &Services, council: &CouncilCode) {
    if let Err(fault) = overwrite(&services.store, council, false, services.now()).await {
        tracing::error!(
            target: LOG_TARGET, %council, error = &fault as &dyn std::error::Error,
            "the work after a redaction failed; the daily work will repeat it"
        );
    }
}
