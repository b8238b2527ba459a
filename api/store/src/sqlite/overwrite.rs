//! Removes the traces of deleted data from the files of an SQLite database.
//!
//! `secure_delete` overwrites a deleted row in its page. Earlier versions of the page stay in the log until it is emptied. A copy
//! of the row can also stay in the unused part of a page from which it once moved, until the file is rebuilt.

use std::sync::Arc;

use diesel::RunQueryDsl as _;
use diesel::connection::SimpleConnection as _;
use diesel::sql_types::Integer;

use super::SqlitePool;
use crate::StoreError;

#[derive(diesel::QueryableByName)]
struct Checkpoint {
    #[diesel(sql_type = Integer)]
    busy: i32,
}

impl SqlitePool {
    /// See [`Store::overwrite_deleted`](crate::Store::overwrite_deleted).
    pub(crate) async fn overwrite_deleted(
        self: &Arc<Self>,
        rebuild_up_to: u64,
    ) -> Result<bool, StoreError> {
        // The writers of this process wait here, where they have no time limit.
        let alone = Arc::clone(&self.writer).lock_owned().await;
        let pool = Arc::clone(self);
        let work = tokio::task::spawn_blocking(move || {
            let _alone = alone;
            let mut conn = pool.connect()?;
            let is_rebuilt = std::fs::metadata(&pool.path)?.len() <= rebuild_up_to;
            if is_rebuilt {
                conn.batch_execute("VACUUM")?;
            }
            let log: Checkpoint =
                diesel::sql_query("PRAGMA wal_checkpoint(TRUNCATE)").get_result(&mut *conn)?;
            Ok(is_rebuilt && log.busy == 0)
        });
        work.await.unwrap_or(Err(StoreError::Abandoned))
    }

    /// See [`Store::empty_log`](crate::Store::empty_log).
    pub(crate) async fn empty_log(self: &Arc<Self>) -> Result<bool, StoreError> {
        let pool = Arc::clone(self);
        let work = tokio::task::spawn_blocking(move || {
            let mut conn = pool.connect()?;
            // This does most of the work while writers go on.
            conn.batch_execute("PRAGMA busy_timeout = 100; PRAGMA wal_checkpoint(PASSIVE)")?;
            let _alone = pool.writer.blocking_lock();
            let log: Checkpoint =
                diesel::sql_query("PRAGMA wal_checkpoint(TRUNCATE)").get_result(&mut *conn)?;
            Ok(log.busy == 0)
        });
        work.await.unwrap_or(Err(StoreError::Abandoned))
    }
}
