//! The imports that this process works on.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

use permanence_core::CouncilCode;
use permanence_store::ids::ImportId;
use tokio::sync::Notify;

/// What the requests of this process share with its worker.
#[derive(Debug, Default)]
pub struct Queue {
    /// Wakes the worker for a new import.
    new: Notify,
    /// Imports that this process works on.
    held: Mutex<BTreeSet<(CouncilCode, ImportId)>>,
    /// The process is about to stop, so it starts no other work. Otherwise it would claim the imports that it returns.
    stopping: AtomicBool,
    /// The log of the database may still contain files that were removed.
    has_traces: AtomicBool,
}

impl Queue {
    /// Wakes the worker, because there is a new import.
    pub fn notify_one(&self) {
        self.new.notify_one();
    }

    pub async fn notified(&self) {
        self.new.notified().await;
    }

    pub fn stop(&self) {
        self.stopping.store(true, Ordering::Release);
    }

    pub fn is_stopping(&self) -> bool {
        self.stopping.load(Ordering::Acquire)
    }

    pub fn note_traces(&self) {
        self.has_traces.store(true, Ordering::Release);
    }

    /// Whether traces were noted since the last call.
    pub fn take_traces(&self) -> bool {
        self.has_traces.swap(false, Ordering::AcqRel)
    }

    pub fn held(&self) -> Vec<(CouncilCode, ImportId)> {
        self.held.lock().unwrap_or_else(PoisonError::into_inner).iter().cloned().collect()
    }

    pub fn hold(&self, import: (CouncilCode, ImportId)) {
        self.held.lock().unwrap_or_else(PoisonError::into_inner).insert(import);
    }

    pub fn finish(&self, import: &(CouncilCode, ImportId)) {
        self.held.lock().unwrap_or_else(PoisonError::into_inner).remove(import);
    }
}
