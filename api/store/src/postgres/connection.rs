//! A connection to PostgreSQL. It tracks whether it is still open, and whether an error has aborted its transaction.

use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use diesel::QueryResult;
use diesel::result::{DatabaseErrorKind, Error as DieselError};
use diesel_async::{AsyncPgConnection, SimpleAsyncConnection as _};
use tokio::task::AbortHandle;

use super::runner::{QueryRunner, TextsByType};
use crate::error::is_deadlock;

pub struct PgConn {
    inner: AsyncPgConnection,
    texts: TextsByType,
    closed: Arc<AtomicBool>,
    driver: AbortHandle,
    sent: AtomicU32,
    trouble: Mutex<Option<Trouble>>,
    was_continuous: AtomicBool,
}

/// What the error of a statement means for its transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Trouble {
    /// Another transaction was in the way. The same transaction succeeds if it runs again.
    Conflict,
    /// The server accepts no changes: it is a standby now, and another server has taken over.
    ReadOnly,
    /// Any other error. PostgreSQL has aborted the transaction.
    Failed,
}

impl PgConn {
    pub(super) fn new(
        inner: AsyncPgConnection,
        closed: Arc<AtomicBool>,
        driver: AbortHandle,
    ) -> Self {
        Self {
            inner,
            texts: TextsByType::default(),
            closed,
            driver,
            sent: AtomicU32::new(0),
            trouble: Mutex::default(),
            was_continuous: AtomicBool::new(false),
        }
    }

    /// The connection for diesel-async, which needs only a shared reference. Each statement asks for it once.
    #[must_use]
    pub fn diesel(&self) -> QueryRunner<'_> {
        self.sent.fetch_add(1, Ordering::Relaxed);
        QueryRunner { conn: &self.inner, texts: &self.texts }
    }

    /// The connection alone, for work that needs it exclusively.
    pub(crate) fn into_diesel(self) -> AsyncPgConnection {
        self.inner
    }

    /// Records what the error of a statement means for its transaction, and passes the result on.
    ///
    /// The pool needs this to decide whether to repeat a transaction, because a use case may convert the error into another one.
    #[inline]
    pub fn noted<T>(&self, answer: QueryResult<T>) -> QueryResult<T> {
        if let Err(fault) = &answer {
            self.note(fault);
        }
        answer
    }

    #[cold]
    fn note(&self, fault: &DieselError) {
        let DieselError::DatabaseError(kind, info) = fault else {
            return;
        };
        let trouble = match kind {
            DatabaseErrorKind::SerializationFailure => Trouble::Conflict,
            DatabaseErrorKind::ReadOnlyTransaction => Trouble::ReadOnly,
            _ if is_deadlock(info.message()) => Trouble::Conflict,
            _ => Trouble::Failed,
        };
        // Later statements of an aborted transaction fail only because of the first one.
        self.trouble.lock().unwrap_or_else(PoisonError::into_inner).get_or_insert(trouble);
    }

    /// Returns the first [`Trouble`] since the last call, and forgets it.
    pub(super) fn take_trouble(&self) -> Option<Trouble> {
        self.trouble.lock().unwrap_or_else(PoisonError::into_inner).take()
    }

    /// Whether this connection has already checked that the database was not restored or replaced.
    pub(super) fn was_continuous(&self) -> bool {
        self.was_continuous.load(Ordering::Relaxed)
    }

    pub(super) fn note_continuous(&self) {
        self.was_continuous.store(true, Ordering::Relaxed);
    }

    /// The number of statements sent so far; it wraps around.
    pub(super) fn sent(&self) -> u32 {
        self.sent.load(Ordering::Relaxed)
    }

    pub(crate) async fn batch(&self, sql: &str) -> QueryResult<()> {
        let answer = self.diesel().batch_execute(sql).await;
        self.noted(answer)
    }

    pub(super) fn is_closed(&self) -> bool {
        self.closed.load(Ordering::Acquire)
    }

    /// Closes the connection at once. Statements that wait for their answers fail.
    pub(super) fn abandon(&self) {
        self.closed.store(true, Ordering::Release);
        self.driver.abort();
    }
}

/// Marks the connection as closed when the driver ends for any reason, including a dropped runtime.
pub(super) struct Ended(pub(super) Arc<AtomicBool>);

impl Drop for Ended {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Release);
    }
}
