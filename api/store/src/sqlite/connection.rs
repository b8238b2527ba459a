//! A connection to an SQLite file. It remembers errors that show a fault of the file or its disk, so that the pool can react.

use std::ops::{Deref, DerefMut};
use std::path::Path;

use diesel::connection::SimpleConnection as _;
use diesel::query_dsl::methods::ExecuteDsl;
use diesel::result::Error as DieselError;
use diesel::{Connection as _, QueryResult, SqliteConnection};

use crate::StoreError;
use crate::error::{is_access_failure, is_damage, is_io_failure, is_storage_failure};

/// Settings of every connection. With `FULL`, SQLite syncs the log before it shows a commit to any reader.
/// With `secure_delete`, it overwrites what it deletes.
/// The busy timeout comes first, because another process can lock the file briefly while closing it.
const PRAGMAS: &str = "PRAGMA busy_timeout = 5000; PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON; \
    PRAGMA secure_delete = ON; PRAGMA mmap_size = 268435456; PRAGMA cache_size = -20000; PRAGMA journal_mode = WAL;";

pub struct SqliteConn {
    inner: Box<SqliteConnection>,
    fault: Option<(Fault, StoreError)>,
}

/// What is wrong with the file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Fault {
    Damage,
    /// The file could not be opened for writing.
    Access,
    /// The disk has failed to read, write or sync.
    Io,
    /// The disk is full.
    Full,
}

pub(crate) fn connect(path: &Path) -> Result<SqliteConn, StoreError> {
    let text = path
        .to_str()
        .ok_or_else(|| StoreError::unavailable("the path of the database is not UTF-8"))?;
    let mut conn = SqliteConnection::establish(text).map_err(StoreError::unavailable)?;
    conn.batch_execute(PRAGMAS)?;
    Ok(SqliteConn { inner: Box::new(conn), fault: None })
}

impl SqliteConn {
    /// Records what the error of a statement shows about the file, and passes the result on.
    ///
    /// The pool needs this, because a use case may convert the error into another one.
    #[inline]
    pub fn noted<T>(&mut self, answer: QueryResult<T>) -> QueryResult<T> {
        if let Err(fault) = &answer {
            self.note(fault);
        }
        answer
    }

    /// Runs a statement, and returns the number of rows that it changed.
    pub fn run(&mut self, statement: impl ExecuteDsl<SqliteConnection>) -> QueryResult<usize> {
        let answer = ExecuteDsl::execute(statement, &mut *self.inner);
        self.noted(answer)
    }

    /// The fault of the file or its disk, if a statement has met one.
    pub(super) fn fault(&self) -> Option<&(Fault, StoreError)> {
        self.fault.as_ref()
    }

    #[cold]
    fn note(&mut self, fault: &DieselError) {
        let DieselError::DatabaseError(kind, info) = fault else { return };
        let message = info.message();
        let found = match message {
            _ if is_damage(message) => Fault::Damage,
            _ if is_access_failure(message) => Fault::Access,
            _ if is_io_failure(message) => Fault::Io,
            _ if is_storage_failure(message) => Fault::Full,
            _ => return,
        };
        let copy = DieselError::DatabaseError(*kind, Box::new(message.to_owned()));
        self.fault.get_or_insert((found, copy.into()));
    }
}

impl Deref for SqliteConn {
    type Target = SqliteConnection;

    fn deref(&self) -> &SqliteConnection {
        &self.inner
    }
}

impl DerefMut for SqliteConn {
    fn deref_mut(&mut self) -> &mut SqliteConnection {
        &mut self.inner
    }
}
