//! PostgreSQL connections: a shared one for reads on each worker thread, and a small pool for transactions.
//!
//! Reads of one worker are pipelined on one connection. Measurements show half the cost of a pool, for both the server and the
//! database.
//! The driver of a connection runs on the runtime that opened it, so each thread has its own.

pub mod address;
mod checks;
mod connect;
mod connection;
mod continuity;
mod readers;
mod refusal;
pub(crate) mod runner;
mod tls;
pub(crate) mod turns;
mod watchdog;

use std::collections::BTreeSet;
use std::pin::pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::ThreadId;
use std::time::{Duration, Instant};

use tokio::sync::{Mutex as AsyncMutex, Semaphore};
use tokio::time::timeout;
use uuid::Uuid;

use super::StoreError;
use super::conn::{Conn, Tx};
use super::work::{Movable, Outcome, Work};
use crate::audit::rows::PendingEvents;

pub(crate) use connect::{Connector, Purpose};
pub use connection::PgConn;
use connection::Trouble;
use continuity::Continuity;
use readers::Readers;
use turns::{Queues, Turns};
use watchdog::{Failures, SILENT};

const LOG_TARGET: &str = "permanence_api::store::postgres";

/// Begins a transaction. A server's or a role's default must not change what the queries see.
const BEGIN: &str = "BEGIN ISOLATION LEVEL READ COMMITTED";
/// Maximum number of concurrent transactions.
const MAX_WRITERS: usize = 16;
/// Maximum time to wait until fewer than [`MAX_WRITERS`] transactions are open.
const WRITER_TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum time for `BEGIN` on an idle connection. It is short, because `BEGIN` waits for no lock.
const BEGIN_TIMEOUT: Duration = Duration::from_secs(2);
/// Shortest pauses before a transaction runs again after a conflict; each is lengthened at random, up to twice as long.
const PAUSES: [Duration; 4] = [
    Duration::from_millis(5),
    Duration::from_millis(20),
    Duration::from_millis(60),
    Duration::from_millis(150),
];

pub(crate) struct PgPool {
    connector: Connector,
    readers: Readers,
    writers: Mutex<Vec<(ThreadId, PgConn)>>,
    permits: Semaphore,
    turns: Queues,
    continuity: Continuity,
    failures: Failures,
    asked: AsyncMutex<Option<(Instant, bool)>>,
}

impl PgPool {
    pub(crate) fn new(url: &str) -> Result<Self, StoreError> {
        Ok(Self {
            connector: Connector::new(url, Purpose::Work)?,
            readers: Readers::default(),
            writers: Mutex::default(),
            permits: Semaphore::new(MAX_WRITERS),
            turns: Queues::default(),
            continuity: Continuity::default(),
            failures: Failures::default(),
            asked: AsyncMutex::default(),
        })
    }

    /// Runs reads on the connection of this thread, together with other reads.
    pub(crate) async fn read(&self, work: Box<dyn Work<Conn> + '_>) -> Outcome {
        let reader = self.reader().await?;
        let mut conn = Conn::Pg(Arc::clone(&reader));
        self.attended(&reader, pin!(work.run(&mut conn))).await
    }

    /// The read connection of this thread; reopened if it was closed.
    async fn reader(&self) -> Result<Arc<PgConn>, StoreError> {
        if let Some(reader) = self.readers.current() {
            return Ok(reader);
        }
        let asked = Instant::now();
        let opening = self.readers.opening();
        let _opening = opening.lock().await;
        if let Some(reader) = self.readers.current() {
            return Ok(reader);
        }
        let opened = Arc::new(self.open_since(asked).await?);
        self.readers.replace(Arc::clone(&opened));
        Ok(opened)
    }

    /// Opens a connection. If another attempt has failed since `asked`, that error is returned at once, so that queued requests
    /// do not each wait for a timeout.
    async fn open_since(&self, asked: Instant) -> Result<PgConn, StoreError> {
        if let Some(why) = self.failures.since(asked) {
            return Err(StoreError::unavailable(why));
        }
        // The future is boxed, or its 10 KB would be part of the future of every read and every transaction.
        let opened = Box::pin(self.connector.open()).await;
        Ok(opened.inspect_err(|fault| self.failures.note(&fault.why))?)
    }

    /// Runs a transaction, and runs it again if another one was in its way.
    pub(crate) async fn write(&self, copy: Box<dyn Fn() -> Movable<Tx>>) -> Outcome {
        for pause in PAUSES {
            match self.attempt(copy()).await {
                (Err(_), Some(Trouble::Conflict)) => {
                    tracing::debug!(target: LOG_TARGET, "a transaction runs again after a conflict with another one");
                    tokio::time::sleep(lengthened(pause)).await;
                }
                (outcome, _) => return outcome,
            }
        }
        self.write_once(copy()).await
    }

    /// Runs a transaction once.
    pub(crate) async fn write_once(&self, work: Movable<Tx>) -> Outcome {
        self.attempt(work).await.0
    }

    /// Runs a transaction, and returns the trouble that it had in the database.
    ///
    /// Its connection returns to the pool only after a successful end.
    /// If the caller is cancelled, the connection is dropped and PostgreSQL rolls back the transaction.
    async fn attempt(&self, work: Movable<Tx>) -> (Outcome, Option<Trouble>) {
        let asked = Instant::now();
        let Ok(Ok(_permit)) = timeout(WRITER_TIMEOUT, self.permits.acquire()).await else {
            return (Err(StoreError::busy("too many transactions are in progress").into()), None);
        };
        let writer = match self.begin(asked).await {
            Ok(writer) => Arc::new(writer),
            Err(fault) => return (Err(fault.into()), None),
        };
        let mut tx = Tx::new(Conn::Pg(Arc::clone(&writer)));
        tx.turns = Some(Turns::new(&self.turns));
        let working = async {
            self.continuity.check_in_txn(&mut tx, &writer).await?;
            let done = work.run(&mut tx).await?;
            Self::append_recorded(&mut tx).await?;
            Ok(done)
        };
        let mut outcome = self.attended(&writer, pin!(working)).await;
        drop(tx);
        let mut trouble = writer.take_trouble();
        if trouble.is_some() && outcome.is_ok() {
            // The transaction is aborted. PostgreSQL would answer `COMMIT` with a rollback and no error, so fail here.
            outcome = Err(StoreError::Abandoned.into());
        }
        let end = if outcome.is_ok() { "COMMIT" } else { "ROLLBACK" };
        let ending = async { Ok(writer.batch(end).await?) };
        if let Err(fault) = self.attended(&writer, pin!(ending)).await {
            // The connection is dropped with its transaction. An error of the work itself takes precedence over this one.
            outcome = outcome.and(Err(uncertain(fault).into()));
            trouble = trouble.or(writer.take_trouble());
        } else if trouble == Some(Trouble::ReadOnly) {
            // After a failover, the host name may lead to another server, so all connections are opened again.
            self.forget();
        } else if let Some(writer) = Arc::into_inner(writer) {
            self.give_back(writer);
        }
        (outcome, trouble)
    }

    /// Collects statistics on the tables that imports fill. A table that another process analyses is skipped.
    pub(crate) async fn collect_statistics(&self) -> Result<(), StoreError> {
        // This database function runs with the rights of the tables' owner, which `ANALYZE` needs.
        const COLLECT: &str = "SELECT collect_statistics()";
        let conn = Arc::new(self.open_since(Instant::now()).await?);
        self.attended(&conn, pin!(async { Ok(conn.batch(COLLECT).await?) })).await
    }

    /// Appends the audit events of a transaction, after it has waited for its [turn](turns) at each council's chain.
    async fn append_recorded(tx: &mut Tx) -> Result<(), StoreError> {
        if let Some(turns) = &mut tx.turns {
            for council in tx.recorded.iter().map(PendingEvents::council).collect::<BTreeSet<_>>() {
                turns.take(council).await?;
            }
        }
        tx.finish().await
    }

    /// Starts a transaction on an idle connection, or on a new one if the idle ones have failed.
    async fn begin(&self, asked: Instant) -> Result<PgConn, StoreError> {
        while let Some(idle) = self.idle() {
            if idle.is_closed() {
                continue;
            }
            match timeout(BEGIN_TIMEOUT, idle.batch(BEGIN)).await {
                Ok(Ok(())) => return Ok(idle),
                Ok(Err(fault)) => tracing::debug!(
                    target: LOG_TARGET, error = &fault as &dyn std::error::Error,
                    "idle connection dropped"
                ),
                Err(_) => {
                    idle.abandon();
                    if !self.answers().await {
                        return Err(StoreError::unavailable(SILENT));
                    }
                }
            }
        }
        let fresh = self.open_since(asked).await?;
        match timeout(BEGIN_TIMEOUT, fresh.batch(BEGIN)).await {
            Ok(begun) => Ok(begun.map(|()| fresh)?),
            Err(late) => Err(StoreError::unavailable(late)),
        }
    }

    /// An idle write connection, preferably of this thread.
    fn idle(&self) -> Option<PgConn> {
        let thread = std::thread::current().id();
        let mut writers = self.writers.lock().unwrap_or_else(PoisonError::into_inner);
        match writers.iter().rposition(|(owner, _)| *owner == thread) {
            Some(own) => Some(writers.swap_remove(own).1),
            None => writers.pop().map(|(_, other)| other),
        }
    }

    fn give_back(&self, writer: PgConn) {
        let thread = std::thread::current().id();
        self.writers.lock().unwrap_or_else(PoisonError::into_inner).push((thread, writer));
    }

    /// Closes all idle connections, and opens new ones for later work.
    fn forget(&self) {
        self.readers.forget();
        let idle =
            std::mem::take(&mut *self.writers.lock().unwrap_or_else(PoisonError::into_inner));
        idle.iter().for_each(|(_, writer)| writer.abandon());
    }
}

/// Lengthens a pause at random, so that two transactions that conflicted do not retry at the same moment.
fn lengthened(pause: Duration) -> Duration {
    let chance = Uuid::new_v4().as_bytes().first().copied().unwrap_or_default();
    pause + pause * u32::from(chance) / 256
}

/// The error for a commit that got no answer, so that it is unknown whether the changes are stored.
fn uncertain(fault: StoreError) -> StoreError {
    match fault {
        StoreError::Unavailable(why) => StoreError::Unavailable(format!(
            "{why}; the answer to a commit is missing, so its changes may be stored"
        )),
        other => other,
    }
}
