//! What this process knows of each council's destruction log, for its writers, readiness and the metrics.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use permanence_core::CouncilCode;

use crate::Services;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct LogState {
    /// Whether this process has begun a [period](super::lineage). Until then, its lines could be mistaken for those of another
    /// copy of the database.
    pub has_begun: bool,
    pub alerts: Alerts,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Alerts {
    /// The number of log entries and open questions that wait for `permanence redactions review`.
    pub waiting: usize,
    /// Whether the last attempt to read or write the log failed.
    pub is_failing: bool,
    /// Whether this process found the log lost, and wrote it again.
    pub was_lost: bool,
}

#[derive(Debug, Default)]
pub struct LogStates(Mutex<BTreeMap<CouncilCode, LogState>>);

impl LogStates {
    pub fn with<T>(&self, council: &CouncilCode, work: impl FnOnce(&mut LogState) -> T) -> T {
        work(
            self.0
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
                .entry(council.clone())
                .or_default(),
        )
    }

    /// The state of all councils' logs, combined.
    pub fn alerts(&self) -> Alerts {
        let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        Alerts {
            waiting: all.values().map(|it| it.alerts.waiting).sum(),
            is_failing: all.values().any(|it| it.alerts.is_failing),
            was_lost: all.values().any(|it| it.alerts.was_lost),
        }
    }
}

impl Services {
    /// The folder of checkpoints, once this process may write to it.
    #[must_use]
    pub fn log_folder(&self, council: &CouncilCode) -> Option<&Path> {
        self.checkpoints.as_deref().filter(|_| self.logs.with(council, |it| it.has_begun))
    }
}
