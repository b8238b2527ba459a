//! When the server's own work last succeeded, for the metrics.

use std::sync::atomic::{AtomicI64, Ordering};

use permanence_store::clock::Clock;

/// When the server's own work last succeeded, in seconds since 1970; 0 before the first time.
#[derive(Debug, Default)]
pub struct LastSuccess {
    /// The due work of all councils.
    pub jobs: AtomicI64,
    /// Moving read events to the audit log.
    pub reads: AtomicI64,
    /// Handing the due messages of all councils to the mail server.
    pub mail: AtomicI64,
}

impl LastSuccess {
    /// Records a success at this moment.
    pub fn now(of: &AtomicI64) {
        // Alerts compare this with real time, even if the service's clock is fixed.
        of.store(Clock::System.now().timestamp(), Ordering::Relaxed);
    }
}
