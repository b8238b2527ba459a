//! Errors of the services.

pub use permanence_core::rejection::Fault;
use permanence_core::rejection::Rejection;
use permanence_store::StoreError;
use permanence_store::ids::AnyId;

#[derive(Debug, Clone, thiserror::Error)]
pub enum ServiceError {
    /// The record does not exist or is outside the caller's scope; the response does not reveal which.
    #[error("not found")]
    NotFound,
    /// The record was changed since the caller read it.
    #[error("changed in the meantime")]
    Stale,
    /// The record already exists, and a change must name its version.
    #[error("a change requires the version of the record")]
    VersionNeeded,
    /// A record with the same key already exists; includes its id if the caller can see it.
    #[error("already exists")]
    AlreadyExists(Option<AnyId>),
    /// The current state of the record does not allow the request; includes the reason.
    #[error("{0}")]
    Conflict(String),
    /// The current state does not allow the request; names the member that is in conflict, and the reason.
    #[error("{}", .0.message)]
    ConflictAt(Fault),
    /// Other records depend on this one; includes a fault for each of them.
    #[error("{} later changes depend on it", .0.len())]
    BuiltOn(Vec<Fault>),
    #[error("{} errors in the request", .0.len())]
    Invalid(Vec<Fault>),
    #[error("refused by {} rules of the council", .0.len())]
    Refused(Vec<Fault>),
    /// The idempotency key was already used for a different request.
    #[error("the idempotency key was already used for a different request")]
    KeyReused,
    #[error("another request is in progress")]
    StillRunning,
    /// Another transaction held a lock for too long.
    #[error("the database is busy")]
    Busy(#[source] StoreError),
    /// The council's plugin failed. No default answer is substituted.
    #[error("the council's plugin failed: {0}")]
    PluginFailed(String),
    #[error("{}", if matches!(.0, StoreError::Io(_)) { "file system error" } else { "the database is not available" })]
    Unavailable(#[source] StoreError),
    #[error("database error")]
    Internal(#[source] StoreError),
}

impl ServiceError {
    /// A conflict between the current state and one member of the request.
    pub fn conflict_at(
        pointer: impl Into<String>,
        code: impl Into<String>,
        message: impl Into<String>,
    ) -> Self {
        Self::ConflictAt(Fault::new(pointer, code, message))
    }

    /// Moves all locations below `base`, for content that is part of a larger body.
    #[must_use]
    pub fn below(mut self, base: &str) -> Self {
        if let Self::Invalid(faults) | Self::Refused(faults) = &mut self {
            for fault in faults.iter_mut().filter(|fault| !fault.pointer.is_empty()) {
                fault.pointer.insert_str(0, base);
            }
        }
        self
    }

    /// A single error in the request.
    pub fn invalid(
        pointer: impl Into<String>,
        code: impl Into<String>,
        message: impl Into<String>,
    ) -> Self {
        Self::Invalid(vec![Fault::new(pointer, code, message)])
    }
}

impl From<Rejection> for ServiceError {
    fn from(rejection: Rejection) -> Self {
        match rejection {
            Rejection::Invalid(faults) => Self::Invalid(faults),
            Rejection::Conflict(reason) => Self::Conflict(reason.into()),
            Rejection::ConflictAt(fault) => Self::ConflictAt(fault),
        }
    }
}

impl From<StoreError> for ServiceError {
    fn from(fault: StoreError) -> Self {
        match fault {
            StoreError::Duplicate(_) => Self::AlreadyExists(None),
            StoreError::Busy(_) => Self::Busy(fault),
            // A file error is a full, missing or read-only disk: the same request succeeds later.
            StoreError::Unavailable(_) | StoreError::SchemaBehind(_) | StoreError::Io(_) => {
                Self::Unavailable(fault)
            }
            StoreError::MissingReference(_)
            | StoreError::Document(_)
            | StoreError::Corrupt(_)
            | StoreError::Abandoned
            | StoreError::Database(_) => Self::Internal(fault),
        }
    }
}
