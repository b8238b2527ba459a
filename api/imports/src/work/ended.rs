//! Reasons why processing an import ends early.

use permanence_service::ServiceError;
use permanence_store::StoreError;

/// Reason why processing an import ended early.
pub(crate) enum Ended {
    /// Another worker has resumed the import.
    Lost,
    /// The order of the children differs from the one seen by the previous worker: the import must be restarted.
    Reordered,
    /// The process stopped during every allowed attempt, so the import is given up.
    Repeatedly,
    Failed(ServiceError),
}

impl Ended {
    /// Whether a retry can succeed: another writer changed a record or held a lock for too long.
    pub(crate) fn is_passing(&self) -> bool {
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

impl From<ServiceError> for Ended {
    fn from(error: ServiceError) -> Self {
        Self::Failed(error)
    }
}

impl From<StoreError> for Ended {
    fn from(error: StoreError) -> Self {
        Self::Failed(error.into())
    }
}

impl From<std::io::Error> for Ended {
    fn from(error: std::io::Error) -> Self {
        StoreError::from(error).into()
    }
}
