//! Notices that the database is not the one that received the last write: it was restored, or a replica took over.
//!
//! The function `claim_recovery` in the database decides; its migration explains how.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use diesel::dsl::sql;
use diesel::sql_types::Bool;

use super::{BEGIN, PgConn};
use crate::audit::recovery::recovery_record_in_txn;
use crate::conn::on;
use crate::{Prepared, StoreError, Tx};

/// How often a connection checks again after its first write. That is enough, because no connection survives a failover, and a
/// restore takes longer than this.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// When a connection last found that no recovery has to be recorded.
#[derive(Default)]
pub(super) struct Continuity(Mutex<Option<Instant>>);

impl Continuity {
    /// Records a recovery before the first write after it. The transaction must have just begun, and is open again afterwards.
    pub(super) async fn check_in_txn(
        &self,
        tx: &mut Tx,
        writer: &PgConn,
    ) -> Result<(), StoreError> {
        if writer.was_continuous() && self.last().is_some_and(|at| at.elapsed() < POLL_INTERVAL) {
            return Ok(());
        }
        let claim = Prepared(diesel::select(sql::<Bool>("claim_recovery()")));
        let is_claimed: bool = on!(tx, get_result(claim))?;
        if is_claimed {
            recovery_record_in_txn(tx).await?;
            // The recovery is committed separately, so that it is kept even if the write fails.
            writer.batch(&format!("COMMIT; {BEGIN}")).await?;
        }
        writer.note_continuous();
        *self.last() = Some(Instant::now());
        Ok(())
    }

    fn last(&self) -> MutexGuard<'_, Option<Instant>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
