//! Storage in SQLite or PostgreSQL; each query is written once for both.
//!
//! The server has one file of queries for each kind of record. A missing row is `None` and not an error.
//! Function names start with the resource and end with the verb (`case_create_in_txn`); those ending in `_in_txn` take a [`Tx`].
//! `CONTRIBUTING.md` explains how to add a query or a table.
//!
//! Each module that logs has a `LOG_TARGET` below `permanence_api`, because operators select the server's lines by that name.

pub mod among;
pub mod audit;
pub mod bulk;
pub mod causes;
pub mod clock;
mod column_list;
pub mod columns;
pub mod conn;
pub mod contents;
pub mod copies;
pub mod coverage;
pub mod cursor_keys;
pub mod error;
pub mod files;
mod filters;
pub mod first_day;
pub mod idempotency;
pub mod ids;
pub mod keyed;
pub mod keyset;
mod limited;
mod location;
mod locked;
pub mod migrations;
pub mod moving;
pub mod of_cases;
pub mod place;
pub mod postgres;
pub mod prepared;
pub mod private;
mod row;
pub mod schema;
mod scope;
pub mod source_days;
mod sqlite;
pub mod together;
pub mod types;
mod work;

use std::sync::Arc;

use futures_util::FutureExt as _;
use futures_util::future::LocalBoxFuture;

pub use column_list::ColumnList;
pub use conn::{Conn, Tx};
pub use error::StoreError;
pub use filters::Filters;
pub use limited::Limited;
pub use location::Location;
pub use locked::Locked;
pub use prepared::Prepared;
pub use row::Row;
pub use scope::CaseScope;
pub use types::{Document, Moment};

/// The limit of a list that is read without pages. Any lower limit would drop rows without a warning.
pub const ALL_ROWS: i64 = i64::MAX;

use postgres::PgPool;
use sqlite::{Size, SqlitePool};
use work::{Movable, Outcome, Work, typed};

/// The database with the records of all councils; clones share the same connections.
#[derive(Clone)]
pub struct Store {
    backend: Backend,
}

#[derive(Clone)]
enum Backend {
    Pg(Arc<PgPool>),
    Sqlite(Arc<SqlitePool>),
}

impl Store {
    /// Opens the database at `url`: `postgres://…`, or the path of an SQLite file.
    ///
    /// # Errors
    ///
    /// If the database is not available, or its schema does not match this version (see [`migrations::run`]).
    pub async fn connect(url: &str) -> Result<Self, StoreError> {
        let backend = match Location::parse(url)? {
            Location::Postgres(url) => {
                let pool = PgPool::new(&url)?;
                pool.check().await?;
                Backend::Pg(Arc::new(pool))
            }
            Location::Sqlite(path) if !path.exists() => {
                return Err(StoreError::SchemaBehind(Location::Sqlite(path).missing()));
            }
            Location::Sqlite(path) => Backend::Sqlite(Arc::new(SqlitePool::open(&path, false)?)),
        };
        let store = Self { backend };
        let applied = store.read(async |conn: &mut Conn| migrations::applied(conn).await).await?;
        if applied.is_empty() {
            return Err(StoreError::SchemaBehind(Location::parse(url)?.missing()));
        }
        migrations::check(&applied)?;
        Ok(store)
    }

    /// Creates an SQLite file for one command, which removes it afterwards. A power cut can damage it.
    pub fn temporary(path: &std::path::Path) -> Result<Self, StoreError> {
        migrations::run(&path.display().to_string())?;
        Ok(Self { backend: Backend::Sqlite(Arc::new(SqlitePool::open(path, true)?)) })
    }

    /// Opens an SQLite file of this version for a command that only reads. The file is not mapped into memory.
    pub fn for_reading(path: &std::path::Path) -> Result<Self, StoreError> {
        Ok(Self { backend: Backend::Sqlite(Arc::new(SqlitePool::open(path, true)?)) })
    }

    /// Whether this store was opened with [`Store::temporary`], so that long work delays no other user.
    #[must_use]
    pub fn is_temporary(&self) -> bool {
        matches!(&self.backend, Backend::Sqlite(pool) if pool.is_temporary)
    }

    /// Checks that the database can be read and written.
    pub async fn check(&self) -> Result<(), StoreError> {
        match &self.backend {
            Backend::Pg(pool) => pool.ping().await,
            Backend::Sqlite(pool) => pool.check().await,
        }
    }

    /// Runs short reads (look-ups by key) on the current thread.
    pub fn read<'a, T, E, F>(&'a self, work: F) -> impl Future<Output = Result<T, E>>
    where
        T: Send + 'static,
        E: From<StoreError> + Send + 'static,
        F: AsyncFnOnce(&mut Conn) -> Result<T, E> + 'a,
    {
        self.backend.read(Box::new(work)).map(typed)
    }

    /// Runs longer reads (lists, reports); with SQLite on a separate thread.
    ///
    /// `work` must not await anything except store calls.
    ///
    /// # Errors
    ///
    /// Those of `work`, and [`StoreError::Unavailable`].
    pub fn list<T, E, F>(&self, work: F) -> impl Future<Output = Result<T, E>>
    where
        T: Send + 'static,
        E: From<StoreError> + Send + 'static,
        F: AsyncFnOnce(&mut Conn) -> Result<T, E> + Send + 'static,
    {
        self.backend.list(Box::new(work)).map(typed)
    }

    /// Collects statistics for PostgreSQL's planner, for use while a table grows fast.
    ///
    /// Every index begins with the council. While PostgreSQL believes that a table is nearly empty, all of them look equal, and
    /// it may check each foreign key by reading all cases of the council. Autovacuum corrects that, but only after minutes.
    ///
    /// # Errors
    ///
    /// [`StoreError::Unavailable`] and other database errors.
    pub async fn collect_statistics(&self) -> Result<(), StoreError> {
        match &self.backend {
            Backend::Pg(pool) => pool.collect_statistics().await,
            Backend::Sqlite(_) => Ok(()),
        }
    }

    /// Overwrites the traces of deleted data in SQLite's files: rebuilds the tables of records, and then empties the write-ahead
    /// log. Writers wait meanwhile.
    ///
    /// Returns false if traces may remain, because the tables have more than `rebuild_up_to` bytes or a long read holds the log.
    /// On PostgreSQL it does nothing, because the server reuses the space by itself.
    ///
    /// # Errors
    ///
    /// Database errors, such as a disk without room for the rebuild. The space that it took is free again.
    pub async fn overwrite_deleted(&self, rebuild_up_to: u64) -> Result<bool, StoreError> {
        match &self.backend {
            Backend::Pg(_) => Ok(true),
            Backend::Sqlite(pool) => pool.overwrite_deleted(rebuild_up_to).await,
        }
    }

    /// Checks that the disk has room for [`Store::overwrite_deleted`]. It reads all records, and blocks.
    pub fn check_room(&self) -> Result<(), StoreError> {
        match &self.backend {
            Backend::Pg(_) => Ok(()),
            Backend::Sqlite(pool) => pool.check_room(),
        }
    }

    /// The number of redactions of all councils that wait for [`Store::overwrite_deleted`].
    pub async fn not_overwritten(&self) -> Result<i64, StoreError> {
        use diesel::{ExpressionMethods as _, QueryDsl as _};
        use schema::redactions::{overwritten_at, status, table};
        let Backend::Sqlite(_) = self.backend else { return Ok(0) };
        let waiting = table.filter(status.eq("approved")).filter(overwritten_at.is_null()).count();
        self.read(async |conn: &mut Conn| Ok(conn::on!(conn, get_result(waiting))?)).await
    }

    /// Empties SQLite's log, which has earlier versions of changed pages. Writers wait only briefly.
    ///
    /// Returns false if a read still needs the log; try again later.
    ///
    /// # Errors
    ///
    /// Database errors.
    pub async fn empty_log(&self) -> Result<bool, StoreError> {
        match &self.backend {
            Backend::Pg(_) => Ok(true),
            Backend::Sqlite(pool) => pool.empty_log().await,
        }
    }

    /// Runs a transaction: it is committed if `work` succeeds, and rolled back if `work` fails or is cancelled.
    ///
    /// `work` must not await anything except store calls, because with SQLite all other writers wait for it.
    /// With PostgreSQL a copy of it runs again after a conflict with another transaction (a deadlock, for example).
    /// So it must have no effect outside the transaction.
    ///
    /// # Errors
    ///
    /// Those of `work`, and errors when starting or committing the transaction.
    pub fn write<T, E, F>(&self, work: F) -> impl Future<Output = Result<T, E>>
    where
        T: Send + 'static,
        E: From<StoreError> + Send + 'static,
        F: AsyncFnOnce(&mut Tx) -> Result<T, E> + Clone + Send + 'static,
    {
        self.backend.write(Box::new(move || Box::new(work.clone()))).map(typed)
    }

    /// Like [`Store::write`] without a repetition after a conflict, for batches that are too large to copy.
    ///
    /// The caller handles [`StoreError::Busy`] itself. With SQLite it does not share its commit with other writes.
    ///
    /// # Errors
    ///
    /// Those of `work`, and errors when starting or committing the transaction.
    pub fn write_once<T, E, F>(&self, work: F) -> impl Future<Output = Result<T, E>>
    where
        T: Send + 'static,
        E: From<StoreError> + Send + 'static,
        F: AsyncFnOnce(&mut Tx) -> Result<T, E> + Send + 'static,
    {
        self.backend.write_once(Box::new(work)).map(typed)
    }
}

impl Backend {
    fn read<'a>(&'a self, work: Box<dyn Work<Conn> + 'a>) -> LocalBoxFuture<'a, Outcome> {
        match self {
            Self::Pg(pool) => Box::pin(pool.read(work)),
            Self::Sqlite(pool) => Box::pin(pool.read(work)),
        }
    }

    fn list(&self, work: Movable<Conn>) -> LocalBoxFuture<'_, Outcome> {
        match self {
            Self::Pg(pool) => Box::pin(pool.read(work)),
            Self::Sqlite(pool) => Box::pin(pool.list(work)),
        }
    }

    fn write(&self, copy: Box<dyn Fn() -> Movable<Tx>>) -> LocalBoxFuture<'_, Outcome> {
        match self {
            Self::Pg(pool) => Box::pin(pool.write(copy)),
            Self::Sqlite(pool) => Box::pin(pool.write(copy(), Size::Small)),
        }
    }

    fn write_once(&self, work: Movable<Tx>) -> LocalBoxFuture<'_, Outcome> {
        match self {
            Self::Pg(pool) => Box::pin(pool.write_once(work)),
            Self::Sqlite(pool) => Box::pin(pool.write(work, Size::Large)),
        }
    }
}
