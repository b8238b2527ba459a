//! Begins a new write-ahead log after an error of the disk.
//!
//! A failed sync can leave a part of the log that never reaches the disk, although later syncs succeed. After a power failure
//! SQLite reads the log only up to that part, so every later commit would be lost. Nothing more is written to such a log: its
//! commits are copied into the database, which is synced, and the log is cut to nothing.

use std::sync::{MutexGuard, PoisonError};

use diesel::RunQueryDsl as _;
use diesel::connection::SimpleConnection as _;
use diesel::sql_types::Integer;

use super::{SqliteConn, SqlitePool};
use crate::{Conn, StoreError};

const LOG_TARGET: &str = "permanence_api::store::sqlite::log";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LogState {
    /// The log is from an earlier process, which may have ended just after a disk error. This process has not written yet.
    Inherited,
    Sound,
    /// The disk has reported an error since the log began.
    Suspect,
}

#[derive(diesel::QueryableByName)]
struct Checkpoint {
    #[diesel(sql_type = Integer)]
    busy: i32,
}

impl SqlitePool {
    pub(super) fn distrust_log(&self) {
        if std::mem::replace(&mut *self.log_state(), LogState::Suspect) != LogState::Suspect {
            tracing::error!(
                target: LOG_TARGET,
                "the database's disk has reported an error; changes are refused until a new write-ahead log can be begun"
            );
        }
    }

    /// Fails unless a commit to the log would survive a power failure. The caller must hold the write connection.
    pub(super) fn require_sound_log(&self) -> Result<(), StoreError> {
        let state = *self.log_state();
        if state == LogState::Sound {
            return Ok(());
        }
        let mut conn = self.connect()?;
        if state == LogState::Inherited {
            conn.batch_execute("PRAGMA busy_timeout = 0")?;
        }
        let emptied = truncate(&mut conn);
        drop(self.usable(Conn::Sqlite(conn)));
        // Only after a disk error must the log be emptied. Otherwise a failure is ignored: a command need not wait for a running
        // server's readers, and the log can have room on a full disk.
        if *self.log_state() == LogState::Suspect {
            if !emptied? {
                return Err(StoreError::busy("a read still needs the former write-ahead log"));
            }
            tracing::warn!(target: LOG_TARGET, "a new write-ahead log has begun; changes are accepted again");
        }
        *self.log_state() = LogState::Sound;
        Ok(())
    }

    fn log_state(&self) -> MutexGuard<'_, LogState> {
        self.log.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Moves the log into the database, and empties it. Returns false if a read still needs the log.
pub(super) fn truncate(conn: &mut SqliteConn) -> Result<bool, StoreError> {
    let query = diesel::sql_query("PRAGMA wal_checkpoint(TRUNCATE)");
    let done = query.get_result::<Checkpoint>(&mut **conn);
    Ok(conn.noted(done)?.busy == 0)
}
