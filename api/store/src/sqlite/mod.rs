//! SQLite connections: any number of readers and one writer.
//!
//! The planner's statistics are written in migrations, because collected ones would change the plans of a running server.

mod connection;
mod log;
mod overwrite;
mod rebuild;
mod writer;

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use diesel::connection::SimpleConnection as _;
use permanence_os::{FileId, files};
use tokio::runtime::Handle;

use super::StoreError;
use super::conn::{Conn, Tx};
use super::work::{Movable, Outcome, Work, typed};

use connection::Fault;
pub use connection::SqliteConn;
pub(crate) use connection::connect;
use log::LogState;
pub(crate) use overwrite::require_room;
use writer::{IN_USE, Queue};

const LOG_TARGET: &str = "permanence_api::store::sqlite";
pub(super) use writer::{RESTORED, Size};

/// Time after a successful transaction in which the file counts as writable.
const WRITE_CHECK_EVERY: Duration = Duration::from_secs(5);

/// What an operator has to know about a damaged file.
const DAMAGED: &str =
    "SQLite reports that the database file is damaged; stop the server and restore a backup";

/// Settings of a file that does not outlive its process: nothing is synced, and its log is emptied less often.
const TEMPORARY: &str =
    "PRAGMA synchronous = OFF; PRAGMA wal_autocheckpoint = 20000; PRAGMA mmap_size = 0;";

pub(crate) struct SqlitePool {
    pub(crate) is_temporary: bool,
    pub(crate) path: PathBuf,
    file: FileId,
    readers: Mutex<Vec<SqliteConn>>,
    /// The write connection; `None` after a failure.
    writer: Arc<tokio::sync::Mutex<Option<SqliteConn>>>,
    queue: Queue,
    log: Mutex<LogState>,
    /// A connection that is kept open after a disk error. The log can then end in a commit whose sync failed, which the next
    /// write discards. If all connections were closed, SQLite would read the log again and accept that commit.
    witness: Mutex<Option<SqliteConn>>,
    last_write: Mutex<Option<Instant>>,
    /// Whether it has been checked that the file is not a freshly restored backup, whose recovery would still have to be
    /// recorded.
    is_in_use: AtomicBool,
    is_damaged: AtomicBool,
    is_rebuilding: AtomicBool,
}

impl SqlitePool {
    pub(crate) fn open(path: &Path, is_temporary: bool) -> Result<Self, StoreError> {
        let writer = connect_as(path, is_temporary)?;
        Ok(Self {
            is_temporary,
            path: path.to_owned(),
            file: files::id_at(path)?,
            readers: Mutex::default(),
            writer: Arc::new(tokio::sync::Mutex::new(Some(writer))),
            queue: Queue::default(),
            log: Mutex::new(if is_temporary { LogState::Sound } else { LogState::Inherited }),
            witness: Mutex::default(),
            last_write: Mutex::default(),
            is_in_use: AtomicBool::new(false),
            is_rebuilding: AtomicBool::new(false),
            is_damaged: AtomicBool::new(false),
        })
    }

    /// Runs reads on the current thread, for look-ups by key that take less time than switching threads.
    pub(crate) async fn read(&self, work: Box<dyn Work<Conn> + '_>) -> Outcome {
        let mut conn = Conn::Sqlite(self.reader()?);
        let outcome = work.run(&mut conn).await;
        if let Some(conn) = self.usable(conn) {
            self.readers.lock().unwrap_or_else(PoisonError::into_inner).push(conn);
        }
        outcome
    }

    /// Runs reads on a separate thread. A panic there fails only this call.
    pub(crate) async fn list(self: &Arc<Self>, work: Movable<Conn>) -> Outcome {
        let (pool, runtime) = (Arc::clone(self), Handle::current());
        let reading = tokio::task::spawn_blocking(move || runtime.block_on(pool.read(work)));
        reading.await.unwrap_or_else(|_| Err(StoreError::Abandoned.into()))
    }

    /// Checks that no damage was found, and that the file can be written, unless a transaction has just succeeded.
    pub(crate) async fn check(self: &Arc<Self>) -> Result<(), StoreError> {
        if self.is_damaged.load(Ordering::Relaxed) {
            return Err(StoreError::unavailable(DAMAGED));
        }
        // During a rebuild the database counts as healthy: reads go on, and writes only wait.
        if self.is_rebuilding.load(Ordering::Relaxed) {
            return Ok(());
        }
        // After a disk error the free space is checked too, because the small test write below could still fit into the log.
        if self.witness.lock().unwrap_or_else(PoisonError::into_inner).is_some() {
            require_room(&self.path, 0)?;
        }
        let last = *self.last_write.lock().unwrap_or_else(PoisonError::into_inner);
        if last.is_some_and(|last| last.elapsed() < WRITE_CHECK_EVERY) {
            return Ok(());
        }
        // This changes nothing, but SQLite writes the page that contains the value.
        let write = async |tx: &mut Tx| tx.batch(IN_USE).await.map_err(StoreError::from);
        typed(self.write(Box::new(write), Size::Small).await)
    }

    fn set_last_write(&self, at: Option<Instant>) {
        *self.last_write.lock().unwrap_or_else(PoisonError::into_inner) = at;
    }

    fn reader(&self) -> Result<SqliteConn, StoreError> {
        let idle = self.readers.lock().unwrap_or_else(PoisonError::into_inner).pop();
        idle.map_or_else(|| self.connect(), Ok)
    }

    fn connect(&self) -> Result<SqliteConn, StoreError> {
        connect_as(&self.path, self.is_temporary).inspect_err(|fault| {
            if fault.is_damage() {
                self.note_damage();
            }
        })
    }

    /// Returns the connection for reuse; `None` if an error means that it must be replaced.
    fn usable(&self, conn: Conn) -> Option<SqliteConn> {
        let Conn::Sqlite(mut conn) = conn else { return None };
        match conn.fault().map(|(fault, _)| *fault) {
            None => return Some(conn),
            Some(Fault::Damage) => self.note_damage(),
            Some(fault @ (Fault::Io | Fault::Full)) => {
                if fault == Fault::Io {
                    self.distrust_log();
                }
                // The connection must hold no lock. An error is ignored, because it only means that SQLite has already ended the
                // transaction.
                drop(conn.batch_execute("ROLLBACK"));
                self.witness.lock().unwrap_or_else(PoisonError::into_inner).get_or_insert(conn);
            }
            // A connection that was opened while the file could not be written stays read-only. So does the index of the log,
            // which all connections of the process share.
            Some(Fault::Access) => {
                self.readers.lock().unwrap_or_else(PoisonError::into_inner).clear()
            }
        }
        None
    }

    fn note_damage(&self) {
        if !self.is_damaged.swap(true, Ordering::Relaxed) {
            tracing::error!(target: LOG_TARGET, "{DAMAGED}");
        }
    }
}

fn connect_as(path: &Path, is_temporary: bool) -> Result<SqliteConn, StoreError> {
    let mut conn = connect(path)?;
    if is_temporary {
        conn.batch_execute(TEMPORARY)?;
    }
    Ok(conn)
}
