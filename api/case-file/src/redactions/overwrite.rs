//! Removes the last traces of approved redactions from the files of the database.

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_panel::papers::content;
use permanence_service::Services;
use permanence_store::{Conn, Store, StoreError, Tx};

use super::store::{redaction_list_not_overwritten, redaction_note_overwritten_in_txn};

const LOG_TARGET: &str = "permanence_api::redactions";

/// Maximum size of the SQLite tables that are rebuilt straight away.
/// Larger ones wait for the night, because a rebuild blocks all writers.
const REBUILT_AT_ONCE: u64 = 64 << 20;

/// Removes the last traces of approved redactions from the files of the database. Returns whether none is left.
///
/// With `at_any_size` it also rebuilds large tables of SQLite.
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
    content::tidy(store, &council).await?;
    if !store.overwrite_deleted(if at_any_size { u64::MAX } else { REBUILT_AT_ONCE }).await? {
        return Ok(false);
    }
    let note = async move |tx: &mut Tx| {
        redaction_note_overwritten_in_txn(tx, &council, &waiting, now).await.map(|()| true)
    };
    store.write(note).await
}

/// Like [`overwrite`], and logs a failure.
pub async fn attempt(services: &Services, council: &CouncilCode, at_any_size: bool) {
    if let Err(fault) = overwrite(&services.store, council, at_any_size, services.now()).await {
        tracing::error!(
            target: LOG_TARGET, %council, error = &fault as &dyn std::error::Error,
            "the last traces of a redaction were not overwritten; check the free space beside the database and in SQLITE_TMPDIR"
        );
    }
}
