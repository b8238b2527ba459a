//! Reasons why processing an import ends early.

use permanence_service::ServiceError;
use permanence_store::StoreError;

/// Reason why processing an import ended early.
pub(crate) enum EarlyEnd {
    /// Another worker has resumed the import.
    TakenOver,
    /// The order of the children differs from the one seen by the previous worker: the import must be restarted.
    Reordered,
    /// The process stopped during every allowed attempt, so the import is given up.
    CrashedRepeatedly,
    Failed(ServiceError),
}

impl EarlyEnd {
    /// Whether a retry can succeed: another writer changed a record or held a lock for too long.
    pub(crate) fn is_transient(&self) -> bool {
        matches!(
            self,
            Self::Failed(
                ServiceError::Stale
                    | ServiceError::AlreadyExists(_)
                    | ServiceError::StillRunning
                    | ServiceError::Busy(_)
                    | ServiceError::Unavailable(_)
            )
        )
    }
}

impl From<ServiceError> for EarlyEnd {
    fn from(error: ServiceError) -> Self {
        Self::Failed(error)
    }
}

impl From<StoreError> for EarlyEnd {
    fn from(error: StoreError) -> Self {
        Self::Failed(error.into())
    }
}

impl From<std::io::Error> for EarlyEnd {
    fn from(error: std::io::Error) -> Self {
        StoreError::from(error).into()
    }
}
