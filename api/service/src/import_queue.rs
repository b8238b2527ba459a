//! The state that request handlers share with the background worker for imports: its wake-up signal, and the imports that it is
//! running.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError};

use permanence_core::CouncilCode;
use permanence_store::ids::ImportId;
use tokio::sync::Notify;

/// An import that this server is working on, with its council.
pub type RunningImport = (CouncilCode, ImportId);

/// What the requests of this process share with its worker.
#[derive(Debug, Default)]
pub struct Queue {
    /// Wakes the worker for a new import.
    new: Notify,
    /// Imports that this process works on.
    held: Mutex<BTreeSet<RunningImport>>,
    /// Set when the process is about to stop. The worker then starts nothing new, or it would claim again the imports that it has
    /// just released.
    stopping: AtomicBool,
    /// Whether SQLite's write-ahead log may still contain uploaded files that were deleted.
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

    /// Whether the write-ahead log may contain deleted files. The flag is reset.
    pub fn take_traces(&self) -> bool {
        self.has_traces.swap(false, Ordering::AcqRel)
    }

    pub fn held(&self) -> Vec<RunningImport> {
        self.held.lock().unwrap_or_else(PoisonError::into_inner).iter().cloned().collect()
    }

    pub fn hold(&self, import: RunningImport) {
        self.held.lock().unwrap_or_else(PoisonError::into_inner).insert(import);
    }

    pub fn finish(&self, import: &RunningImport) {
        self.held.lock().unwrap_or_else(PoisonError::into_inner).remove(import);
    }
}
