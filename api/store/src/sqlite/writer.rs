//! Writes to an SQLite file, one at a time.
//!
//! SQLite syncs each commit while it holds the write lock, and a sync takes longer than a small write. So small writes that wait
//! together run as savepoints of one transaction. None of them is visible or answered before that is on the disk.

use std::collections::VecDeque;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Instant;

use diesel::connection::{AnsiTransactionManager, TransactionManager as _};
use diesel::dsl::sql;
use diesel::sql_types::Bool;
use diesel::{QueryResult, SqliteConnection};
use tokio::runtime::Handle;
use tokio::sync::oneshot;

use super::{SqliteConn, SqlitePool};
use crate::StoreError;
use crate::audit::recovery::recovery_record_in_txn;
use crate::conn::{Conn, Tx, on};
use crate::work::{Movable, Outcome};

const LOG_TARGET: &str = "permanence_api::store::sqlite::writer";

/// Marks a file as a backup, so that the first write after a restore records a recovery. The mark is in the file's header, which
/// every schema version has.
pub(crate) const RESTORED: &str = "PRAGMA user_version = 2";
/// Removes the mark that [`RESTORED`] sets.
pub(super) const IN_USE: &str = "PRAGMA user_version = 1";
/// Tests for the mark that [`RESTORED`] sets.
const IS_RESTORED: &str = "(SELECT user_version = 2 FROM pragma_user_version)";

const MAX_TOGETHER: usize = 32;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Size {
    /// A write that is short enough to share a transaction with others.
    Small,
    /// A write that gets its own transaction.
    Large,
}

/// The writes that wait for the connection, oldest first.
#[derive(Default)]
pub(super) struct Queue(Mutex<VecDeque<PendingWrite>>);

struct PendingWrite {
    work: Movable<Tx>,
    size: Size,
    caller: oneshot::Sender<Outcome>,
}

impl Queue {
    fn push(&self, write: PendingWrite) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).push_back(write);
    }

    /// Takes the oldest write whose caller still waits, if `fits` accepts its size.
    fn next(&self, fits: impl FnOnce(Size) -> bool) -> Option<PendingWrite> {
        let mut queue = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        while queue.front().is_some_and(|write| write.caller.is_closed()) {
            queue.pop_front();
        }
        if fits(queue.front()?.size) { queue.pop_front() } else { None }
    }
}

impl SqlitePool {
    /// Runs a write on a separate thread, and returns once it is on the disk.
    ///
    /// A write that has begun runs to its end even if the caller is cancelled.
    pub(crate) async fn write(self: &Arc<Self>, work: Movable<Tx>, size: Size) -> Outcome {
        let (caller, mut answer) = oneshot::channel();
        self.queue.push(PendingWrite { work, size, caller });
        loop {
            let mut writer = tokio::select! {
                biased;
                // If the writer panics, its transaction is rolled back and the channels of all its callers are closed.
                outcome = &mut answer => return outcome.unwrap_or_else(|_| Err(StoreError::Abandoned.into())),
                writer = Arc::clone(&self.writer).lock_owned() => writer,
            };
            let (pool, runtime) = (Arc::clone(self), Handle::current());
            tokio::task::spawn_blocking(move || runtime.block_on(pool.write_waiting(&mut writer)));
        }
    }

    /// Runs the oldest writes in one transaction, and answers their callers.
    async fn write_waiting(&self, writer: &mut Option<SqliteConn>) {
        let Some(PendingWrite { work, size, caller }) = self.queue.next(|_| true) else { return };
        // Until this transaction has succeeded, the file may be one that cannot be written.
        self.set_last_write(None);
        let mut tx = match self.begin(writer).await {
            Ok(tx) => tx,
            Err(fault) => return answer(caller, Err(fault.into())),
        };
        let outcome = run(work, &mut tx).await;
        if outcome.is_err() {
            let ended = step(&mut tx, AnsiTransactionManager::rollback_transaction);
            *writer = self.usable(tx.conn).filter(|_| ended.is_ok());
            return answer(caller, outcome);
        }
        let mut done = vec![(caller, outcome)];
        let mut ended = Ok(());
        while ended.is_ok()
            && done.len() < MAX_TOGETHER
            && let Some(next) = self.queue.next(|next| (size, next) == (Size::Small, Size::Small))
        {
            let (outcome, kept) = run_in_savepoint(next.work, &mut tx).await;
            done.push((next.caller, outcome));
            ended = kept;
        }
        let ended = ended.and_then(|()| step(&mut tx, AnsiTransactionManager::commit_transaction));
        *writer = self.usable(tx.conn).filter(|_| ended.is_ok());
        self.set_last_write(ended.is_ok().then(Instant::now));
        for (caller, outcome) in done {
            // Even an error is sent only after the commit, because it may depend on an earlier write in the same transaction.
            answer(caller, ended.clone().map_err(Into::into).and(outcome));
        }
    }

    /// Starts a transaction. The first one in a restored file records the restore.
    async fn begin(&self, writer: &mut Option<SqliteConn>) -> Result<Tx, StoreError> {
        // If the file has been removed or replaced, SQLite would go on writing to a file that no one can open again.
        if permanence_os::files::id_at(&self.path)? != self.file {
            return Err(StoreError::unavailable(
                "the database file was replaced while the server was running; stop the server first",
            ));
        }
        if let Some(conn) = writer.take() {
            match self.begin_on(conn).await {
                Err(StoreError::Unavailable(cause)) => {
                    tracing::warn!(target: LOG_TARGET, cause = %cause, "write connection to the database replaced");
                }
                other => return other,
            }
        }
        self.begin_on(self.connect()?).await
    }

    async fn begin_on(&self, conn: SqliteConn) -> Result<Tx, StoreError> {
        self.require_sound_log()?;
        // Use diesel's transaction manager, so that a batch insert opens a savepoint and not a second transaction.
        let begin = |conn: &mut SqliteConnection| {
            AnsiTransactionManager::begin_transaction_sql(conn, "BEGIN IMMEDIATE")
        };
        let mut tx = Tx::new(Conn::Sqlite(conn));
        let begun = async {
            step(&mut tx, begin)?;
            if !self.is_in_use.load(Ordering::Relaxed) {
                let is_restored: bool =
                    on!(tx, get_result(diesel::select(sql::<Bool>(IS_RESTORED))))?;
                if is_restored {
                    tx.batch(IN_USE).await?;
                    recovery_record_in_txn(&mut tx).await?;
                    step(&mut tx, AnsiTransactionManager::commit_transaction)?;
                    step(&mut tx, begin)?;
                }
                self.is_in_use.store(true, Ordering::Relaxed);
            }
            Ok(())
        };
        match begun.await {
            Ok(()) => Ok(tx),
            Err(fault) => {
                drop(self.usable(tx.conn));
                Err(fault)
            }
        }
    }
}

/// Runs a write, and appends its audit events.
async fn run(work: Movable<Tx>, tx: &mut Tx) -> Outcome {
    let outcome = match work.run(tx).await {
        Ok(done) => tx.finish().await.map(|()| done).map_err(Into::into),
        failed => failed,
    };
    // These are reset, because the next write may share the transaction.
    (tx.recorded, tx.key) = (Vec::new(), None);
    outcome
}

/// Runs a write so that its failure undoes nothing else. The second value is an error if the whole transaction is lost.
async fn run_in_savepoint(work: Movable<Tx>, tx: &mut Tx) -> (Outcome, Result<(), StoreError>) {
    if let Err(fault) = step(tx, AnsiTransactionManager::begin_transaction) {
        return (Err(fault.clone().into()), Err(fault));
    }
    let outcome = run(work, tx).await;
    let kept = match outcome {
        Ok(_) => step(tx, AnsiTransactionManager::commit_transaction),
        Err(_) => step(tx, AnsiTransactionManager::rollback_transaction),
    };
    (outcome, kept)
}

/// Begins or ends a transaction or a savepoint.
fn step(
    tx: &mut Tx,
    step: impl FnOnce(&mut SqliteConnection) -> QueryResult<()>,
) -> Result<(), StoreError> {
    let Conn::Sqlite(conn) = tx.either() else {
        return Err(StoreError::Corrupt("the type of a connection has changed"));
    };
    // After a fault of the file SQLite may have rolled back the whole transaction by itself.
    if let Some((_, fault)) = conn.fault() {
        return Err(fault.clone());
    }
    let answer = step(conn);
    Ok(conn.noted(answer)?)
}

fn answer(caller: oneshot::Sender<Outcome>, outcome: Outcome) {
    // The caller may have been cancelled.
    drop(caller.send(outcome));
}
