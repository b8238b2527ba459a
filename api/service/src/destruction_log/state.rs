//! What this process knows of each council's destruction log, for its writers, readiness and the metrics.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use permanence_core::CouncilCode;

use crate::Services;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct LogState {
    /// Whether this process has begun a period. Until then its lines could pass for those of another copy.
    pub has_begun: bool,
    pub alerts: Alerts,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Alerts {
    /// The number of entries and doubts that wait for an operator.
    pub waiting: usize,
    /// Whether the last attempt to read or write it failed.
    pub is_failing: bool,
    /// Whether this process had to write it anew.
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

    /// Those of all councils together.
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
