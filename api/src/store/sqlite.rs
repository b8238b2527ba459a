//! SQLite connections: any number of readers and one writer.

use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use diesel::connection::{AnsiTransactionManager, SimpleConnection as _, TransactionManager as _};
use diesel::{Connection as _, RunQueryDsl as _, SqliteConnection};
use tokio::runtime::Handle;

use super::StoreError;
use super::conn::{Conn, Tx};
use super::log_sync::LogSync;
use super::work::{Movable, Outcome, Work, typed};
use crate::audit::store_chain::append_recorded_in_txn;

/// Time after a successful transaction in which the file counts as writable.
const WRITE_CHECK_EVERY: Duration = Duration::from_secs(5);

/// Settings of every connection. The journal mode is a property of the file and is set by the writer.
/// With `NORMAL`, SQLite syncs the log only before it moves it into the database; [`LogSync`] syncs it for each commit.
const PRAGMAS: &str = "PRAGMA busy_timeout = 5000; PRAGMA synchronous = NORMAL; PRAGMA foreign_keys = ON; \
    PRAGMA mmap_size = 268435456; PRAGMA cache_size = -20000;";

/// All connections to one file.
pub(crate) struct SqlitePool {
    path: PathBuf,
    file: FileId,
    #[expect(
        clippy::vec_box,
        reason = "`Conn` contains a boxed connection, and keeping the box avoids a move"
    )]
    readers: Mutex<Vec<Box<SqliteConnection>>>,
    writer: Arc<tokio::sync::Mutex<Writer>>,
    log: Arc<LogSync>,
    last_write: Mutex<Option<Instant>>,
}

/// The write connection; `None` after a failure.
struct Writer {
    conn: Option<Box<SqliteConnection>>,
}

/// Identity of a file: its device and inode.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct FileId(u64, u64);

impl FileId {
    fn of(path: &Path) -> std::io::Result<Self> {
        let file = std::fs::metadata(path)?;
        Ok(Self(file.dev(), file.ino()))
    }
}

impl SqlitePool {
    pub(crate) fn open(path: &Path) -> Result<Self, StoreError> {
        let writer = connect(path)?;
        Ok(Self {
            path: path.to_owned(),
            file: FileId::of(path)?,
            readers: Mutex::default(),
            writer: Arc::new(tokio::sync::Mutex::new(Writer { conn: Some(writer) })),
            log: Arc::new(LogSync::of(path)),
            last_write: Mutex::default(),
        })
    }

    /// Runs reads on the current thread, for look-ups by key that take less time than switching threads.
    pub(crate) async fn read(&self, work: Box<dyn Work<Conn> + '_>) -> Outcome {
        let mut conn = Conn::Sqlite(self.reader()?);
        let outcome = work.run(&mut conn).await;
        self.give_back(conn);
        outcome
    }

    /// Runs reads on a separate thread.
    pub(crate) async fn list(self: &Arc<Self>, work: Movable<Conn>) -> Outcome {
        let pool = Arc::clone(self);
        off_thread(move |runtime| {
            let mut conn = Conn::Sqlite(pool.reader()?);
            let outcome = runtime.block_on(work.run(&mut conn));
            pool.give_back(conn);
            outcome
        })
        .await
    }

    /// Runs a transaction on a separate thread, one at a time, and returns once it is on the disk.
    ///
    /// It runs to its end even if the caller is cancelled.
    pub(crate) async fn write(self: &Arc<Self>, work: Movable<Tx>) -> Outcome {
        let mut writer = Arc::clone(&self.writer).lock_owned().await;
        let pool = Arc::clone(self);
        off_thread(move |runtime| {
            // Until this transaction has succeeded, the file may be one that cannot be written.
            pool.set_last_write(None);
            // A panic in `work` drops the connection with its open transaction.
            let mut tx = Tx::new(Conn::Sqlite(pool.begin(&mut writer)?));
            let outcome = runtime.block_on(async {
                let done = work.run(&mut tx).await?;
                append_recorded_in_txn(&mut tx).await?;
                Ok(done)
            });
            let Conn::Sqlite(mut sqlite) = tx.conn else {
                return Err(StoreError::Corrupt("the type of a connection has changed").into());
            };
            if outcome.is_err() {
                // Do not reuse a connection that failed to end its transaction.
                if AnsiTransactionManager::rollback_transaction(&mut *sqlite).is_ok() {
                    writer.conn = Some(sqlite);
                }
                return outcome;
            }
            AnsiTransactionManager::commit_transaction(&mut *sqlite).map_err(StoreError::from)?;
            let commit = pool.log.committed();
            writer.conn = Some(sqlite);
            // The next writer need not wait for the sync.
            drop(writer);
            pool.log.wait(&commit).map_err(StoreError::from)?;
            pool.set_last_write(Some(Instant::now()));
            outcome
        })
        .await
    }

    /// Checks that the file can be read and written, unless a transaction has just succeeded.
    pub(crate) async fn check(self: &Arc<Self>) -> Result<(), StoreError> {
        let last = *self.last_write.lock().unwrap_or_else(PoisonError::into_inner);
        if last.is_some_and(|last| last.elapsed() < WRITE_CHECK_EVERY) {
            return Ok(());
        }
        // Nothing reads this value, but SQLite writes the page that contains it.
        let write =
            async |tx: &mut Tx| tx.batch("PRAGMA user_version = 1").await.map_err(StoreError::from);
        typed(self.write(Box::new(write)).await)
    }

    fn set_last_write(&self, at: Option<Instant>) {
        *self.last_write.lock().unwrap_or_else(PoisonError::into_inner) = at;
    }

    /// Starts a transaction. A connection that was opened while the file could not be written stays useless, so it is replaced.
    fn begin(&self, writer: &mut Writer) -> Result<Box<SqliteConnection>, StoreError> {
        // After a removal SQLite would continue with a file that nobody can open again.
        if FileId::of(&self.path)? != self.file {
            return Err(StoreError::unavailable(
                "the database file was replaced while the server was running; stop the server first",
            ));
        }
        if let Some(conn) = writer.conn.take() {
            match self.begin_on(conn) {
                Err(StoreError::Unavailable(cause)) => {
                    tracing::warn!(cause = %cause, "write connection to the database replaced");
                }
                other => return other,
            }
        }
        self.begin_on(connect(&self.path)?)
    }

    fn begin_on(
        &self,
        mut conn: Box<SqliteConnection>,
    ) -> Result<Box<SqliteConnection>, StoreError> {
        if self.log.is_torn() {
            empty_log(&mut conn)?;
            self.log.mended();
        }
        // Use diesel's transaction manager, so that a batch insert opens a savepoint and not a second transaction.
        AnsiTransactionManager::begin_transaction_sql(&mut *conn, "BEGIN IMMEDIATE")?;
        Ok(conn)
    }

    fn reader(&self) -> Result<Box<SqliteConnection>, StoreError> {
        let idle = self.readers.lock().unwrap_or_else(PoisonError::into_inner).pop();
        match idle {
            Some(conn) => Ok(conn),
            None => connect(&self.path),
        }
    }

    fn give_back(&self, conn: Conn) {
        if let Conn::Sqlite(conn) = conn {
            self.readers.lock().unwrap_or_else(PoisonError::into_inner).push(conn);
        }
    }
}

/// Opens a connection to the file.
pub(crate) fn connect(path: &Path) -> Result<Box<SqliteConnection>, StoreError> {
    let text = path
        .to_str()
        .ok_or_else(|| StoreError::unavailable("the path of the database is not UTF-8"))?;
    let mut conn = SqliteConnection::establish(text).map_err(StoreError::unavailable)?;
    // Set the busy timeout first, because another process can lock the file briefly while closing it.
    conn.batch_execute(PRAGMAS)?;
    conn.batch_execute("PRAGMA journal_mode = WAL;")?;
    Ok(Box::new(conn))
}

/// Moves the whole log into the database, which SQLite then syncs.
fn empty_log(conn: &mut SqliteConnection) -> Result<(), StoreError> {
    #[derive(diesel::QueryableByName)]
    struct Checkpoint {
        #[diesel(sql_type = diesel::sql_types::Integer)]
        busy: i32,
    }
    let query = diesel::sql_query("PRAGMA wal_checkpoint(TRUNCATE)");
    let ended: Checkpoint = query.get_result(conn)?;
    match ended.busy {
        0 => Ok(()),
        _ => Err(StoreError::busy("readers use the log of the database")),
    }
}

/// Runs blocking work on a separate thread; a panic there fails only this call.
async fn off_thread(work: impl FnOnce(Handle) -> Outcome + Send + 'static) -> Outcome {
    let runtime = Handle::current();
    match tokio::task::spawn_blocking(move || work(runtime)).await {
        Ok(outcome) => outcome,
        Err(_) => Err(StoreError::Abandoned.into()),
    }
}
