//! Removes the traces of deleted data from the files of an SQLite database.
//!
//! `secure_delete` overwrites a deleted row in its page. Earlier versions of the page stay in the log until it is emptied. A copy
//! of the row can also stay in the unused part of a page from which it once moved, until its table is rebuilt.

use std::io;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use diesel::connection::SimpleConnection as _;

use super::connection::Fault;
use super::{SqlitePool, log, rebuild};
use crate::StoreError;

const MIB: u64 = 1 << 20;

/// The free space that is left for other work.
const RESERVE: u64 = 2 * MIB;

impl SqlitePool {
    /// See [`Store::overwrite_deleted`](crate::Store::overwrite_deleted).
    pub(crate) async fn overwrite_deleted(
        self: &Arc<Self>,
        rebuild_up_to: u64,
    ) -> Result<bool, StoreError> {
        let pool = Arc::clone(self);
        let work = tokio::task::spawn_blocking(move || {
            let mut conn = pool.connect()?;
            let size = rebuild::size(&mut conn, rebuild_up_to)?;
            // This lock makes the writers of this process wait without a time limit, instead of failing with SQLite's busy
            // timeout.
            let _alone = pool.writer.blocking_lock();
            // The log is emptied first, so that it can be emptied again after a failed rebuild even on a full disk.
            if !log::truncate(&mut conn)? || size > rebuild_up_to {
                return Ok(false);
            }
            pool.require_room_to_rebuild(size)?;
            let mut own = pool.connect()?;
            pool.is_rebuilding.store(true, Ordering::Relaxed);
            let rebuilt = rebuild::run(&mut own);
            let rebuilt = own.noted(rebuilt);
            if matches!(own.fault(), Some((Fault::Io, _))) {
                pool.distrust_log();
            }
            drop(own);
            let emptied = log::truncate(&mut conn);
            pool.is_rebuilding.store(false, Ordering::Relaxed);
            rebuilt?;
            emptied
        });
        work.await.unwrap_or(Err(StoreError::Abandoned))
    }

    /// See [`Store::check_room`](crate::Store::check_room).
    pub(crate) fn check_room(&self) -> Result<(), StoreError> {
        self.require_room_to_rebuild(rebuild::size(&mut *self.connect()?, u64::MAX)?)
    }

    /// Checks that the disk has room for the log and for the temporary copy, which is usually on the same disk. Both can be
    /// larger than the tables, because their pages can be less full.
    fn require_room_to_rebuild(&self, size: u64) -> Result<(), StoreError> {
        require_room(&self.path, size * 5 / 2)
    }

    /// See [`Store::empty_log`](crate::Store::empty_log).
    pub(crate) async fn empty_log(self: &Arc<Self>) -> Result<bool, StoreError> {
        let pool = Arc::clone(self);
        let work = tokio::task::spawn_blocking(move || {
            let mut conn = pool.connect()?;
            // A passive checkpoint does most of the work without blocking writers.
            conn.batch_execute("PRAGMA busy_timeout = 100; PRAGMA wal_checkpoint(PASSIVE)")?;
            let _alone = pool.writer.blocking_lock();
            log::truncate(&mut conn)
        });
        work.await.unwrap_or(Err(StoreError::Abandoned))
    }
}

/// Fails unless the disk of a file has this many free bytes, and a reserve.
pub(crate) fn require_room(file: &Path, bytes: u64) -> Result<(), StoreError> {
    let (free, needed) = (permanence_os::files::free_bytes(file)?, bytes + RESERVE);
    if free >= needed {
        return Ok(());
    }
    let (free, needed) = (free / MIB, needed.div_ceil(MIB));
    let cause = format!("its disk has {free} MiB free, and {needed} MiB are needed");
    Err(StoreError::from(io::Error::new(io::ErrorKind::StorageFull, cause)).in_path(file))
}
