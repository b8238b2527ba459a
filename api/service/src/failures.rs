//! Counts the failed requests and folder scans of the running server, from which it raises alerts for the operator.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};

#[derive(Debug, Default)]
pub struct Failures {
    /// The number of responses with the status 500.
    pub internal: AtomicU64,
    /// The number of responses with the status 503.
    pub unavailable: AtomicU64,
    /// The watched folders whose last scan failed.
    folders: Mutex<BTreeSet<PathBuf>>,
}

impl Failures {
    pub fn note_response(&self, status: u16) {
        match status {
            500 => self.internal.fetch_add(1, Ordering::Relaxed),
            503 => self.unavailable.fetch_add(1, Ordering::Relaxed),
            _ => return,
        };
    }

    pub fn note_scan(&self, folder: &Path, has_failed: bool) {
        let mut folders = self.folders.lock().unwrap_or_else(PoisonError::into_inner);
        match has_failed {
            true => folders.insert(folder.to_owned()),
            false => folders.remove(folder),
        };
    }

    pub fn folders(&self) -> BTreeSet<PathBuf> {
        self.folders.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
