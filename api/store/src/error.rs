//! Errors of the store.

use std::error::Error;
use std::sync::Arc;

use diesel::result::{DatabaseErrorKind, Error as DieselError};

use crate::causes::with_causes;

/// An error of the store. A missing row is not an error but `None`.
///
/// Clones share the cause: a transaction may hold an error that was found before it, and run again.
#[derive(Debug, Clone, thiserror::Error)]
pub enum StoreError {
    /// A row with the same unique key exists.
    #[error("a row with the same key exists")]
    Duplicate(#[source] Arc<DieselError>),
    #[error("a referenced row does not exist")]
    MissingReference(#[source] Arc<DieselError>),
    /// Another transaction held a lock for too long.
    #[error("the database is busy")]
    Busy(#[source] Arc<dyn Error + Send + Sync>),
    /// The database is not available. Contains the reason, and a hint if a setting is wrong.
    #[error("the database is not available: {0}")]
    Unavailable(String),
    /// The database schema does not match this version of the program.
    #[error("{0}")]
    SchemaBehind(String),
    /// A stored document does not have the expected format.
    #[error("a stored document has the wrong format")]
    Document(#[source] Arc<serde_json::Error>),
    #[error("a stored value is invalid: {0}")]
    Corrupt(&'static str),
    #[error("file system error")]
    Io(#[source] Arc<std::io::Error>),
    #[error("the transaction was aborted")]
    Abandoned,
    #[error("database error")]
    Database(#[source] Arc<DieselError>),
}

impl StoreError {
    /// Names the row of a damaged document, so that an operator can repair it.
    #[must_use]
    pub fn in_row(self, table: &str, key: impl std::fmt::Debug) -> Self {
        let Self::Document(cause) = self else { return self };
        Self::Document(Arc::new(serde::de::Error::custom(format!("{table} {key:?}: {cause}"))))
    }

    /// Adds the path of the file or folder to a file system error.
    #[must_use]
    pub fn in_path(self, path: &std::path::Path) -> Self {
        let Self::Io(cause) = self else { return self };
        std::io::Error::new(cause.kind(), format!("{}: {cause}", path.display())).into()
    }

    /// An error because of other work in the database: the same request succeeds later.
    pub fn busy(cause: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self::Busy(cause.into().into())
    }

    /// An error of a connection that failed or was closed.
    ///
    /// The reason is part of the text and not a source, because a command prints only the text.
    pub fn unavailable(cause: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self::Unavailable(with_causes(cause.into().as_ref()))
    }

    pub fn is_damage(&self) -> bool {
        let Self::Database(cause) = self else { return false };
        matches!(&**cause, DieselError::DatabaseError(_, info) if is_damage(info.message()))
    }
}

impl From<serde_json::Error> for StoreError {
    fn from(fault: serde_json::Error) -> Self {
        // serde's message quotes the value that it found. That may be a child's data, and this error is logged, so the value is
        // removed.
        let message = fault.to_string();
        let without_value = match message.rsplit_once(", expected ") {
            Some((_, wanted)) => format!("expected {wanted}"),
            None if !fault.is_data() || message.starts_with("missing field") => message,
            None => "a value is invalid".to_owned(),
        };
        Self::Document(Arc::new(serde::de::Error::custom(without_value)))
    }
}

impl From<std::io::Error> for StoreError {
    fn from(fault: std::io::Error) -> Self {
        Self::Io(Arc::new(fault))
    }
}

impl From<DieselError> for StoreError {
    fn from(fault: DieselError) -> Self {
        if let DieselError::DeserializationError(cause) = &fault
            && let Some(own) = cause.downcast_ref::<Self>()
        {
            return own.clone();
        }
        let DieselError::DatabaseError(kind, info) = &fault else {
            return Self::Database(Arc::new(fault));
        };
        match kind {
            DatabaseErrorKind::UniqueViolation => Self::Duplicate(Arc::new(fault)),
            DatabaseErrorKind::ForeignKeyViolation => Self::MissingReference(Arc::new(fault)),
            DatabaseErrorKind::SerializationFailure => Self::busy(fault),
            DatabaseErrorKind::ClosedConnection | DatabaseErrorKind::UnableToSendCommand => {
                Self::unavailable(fault)
            }
            // A standby, a disk that was mounted read-only, or a file without write permission.
            DatabaseErrorKind::ReadOnlyTransaction => Self::unavailable(fault),
            _ if is_lock_timeout(info.message()) => Self::busy(fault),
            _ if is_storage_failure(info.message()) || is_ended(info.message()) => {
                Self::unavailable(fault)
            }
            _ => Self::Database(Arc::new(fault)),
        }
    }
}

/// Neither driver has a code for a lock timeout, so their fixed messages are compared.
fn is_lock_timeout(message: &str) -> bool {
    // PostgreSQL cancels statements that wait or run for too long, and those that an administrator ends.
    message.starts_with("canceling statement due to")
        || message == "database is locked"
        || is_deadlock(message)
}

/// Whether PostgreSQL ended one of two transactions that waited for each other. diesel does not pass on the code.
pub(crate) fn is_deadlock(message: &str) -> bool {
    message.contains("deadlock detected")
}

/// Whether PostgreSQL has closed the connection, or has just started and accepts no work yet.
fn is_ended(message: &str) -> bool {
    message.starts_with("terminating connection") || message.starts_with("the database system is")
}

pub(super) fn is_damage(message: &str) -> bool {
    const SQLITE: [&str; 3] =
        ["database disk image is malformed", "file is not a database", "malformed database schema"];
    SQLITE.iter().any(|start| message.starts_with(start))
}

/// Whether the database cannot use its files at the moment. Its messages are fixed, and diesel does not pass on its codes.
pub(super) fn is_storage_failure(message: &str) -> bool {
    is_access_failure(message)
        || is_io_failure(message)
        || message == "database or disk is full"
        || message.ends_with("No space left on device")
}

/// Whether a read, a write or a sync of SQLite has failed. A write to a full disk has another message.
pub(super) fn is_io_failure(message: &str) -> bool {
    message == "disk I/O error"
}

/// Whether SQLite could not open its files for writing.
pub(super) fn is_access_failure(message: &str) -> bool {
    ["attempt to write a readonly database", "unable to open database file"].contains(&message)
}
