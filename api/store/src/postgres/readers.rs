//! The read connections: one for each thread, on which the reads of that thread are pipelined.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::thread::{self, ThreadId};

use tokio::sync::Mutex as AsyncMutex;

use super::PgConn;

/// Maximum number of slow reads of a thread that keep a connection for themselves.
const SLOW: usize = 4;

#[derive(Default)]
pub(super) struct Readers(Mutex<HashMap<ThreadId, ThreadConnection>>);

#[derive(Default)]
struct ThreadConnection {
    current: Option<Arc<PgConn>>,
    /// Held while a connection is opened, so that a thread opens only one.
    opening: Arc<AsyncMutex<()>>,
    slow: Vec<Weak<PgConn>>,
}

impl Readers {
    /// The connection of this thread, if it is open.
    pub(super) fn current(&self) -> Option<Arc<PgConn>> {
        let readers = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let current = readers.get(&thread::current().id())?.current.clone();
        current.filter(|reader| !reader.is_closed())
    }

    /// The lock to hold while opening the connection of this thread.
    pub(super) fn opening(&self) -> Arc<AsyncMutex<()>> {
        self.of_this_thread(|reader| Arc::clone(&reader.opening))
    }

    pub(super) fn replace(&self, opened: Arc<PgConn>) {
        self.of_this_thread(|reader| reader.current = Some(opened));
    }

    /// Stops using a connection that has a slow read for new reads, so that they are not delayed. The reads already on it
    /// continue.
    pub(super) fn set_aside(&self, slow: &Arc<PgConn>) {
        self.of_this_thread(|reader| {
            reader.slow.retain(|other| other.strong_count() > 0);
            let is_current = reader.current.as_ref().is_some_and(|it| Arc::ptr_eq(it, slow));
            if is_current && reader.slow.len() < SLOW {
                reader.current = None;
                reader.slow.push(Arc::downgrade(slow));
            }
        });
    }

    /// Opens new connections for all later reads. Reads in progress keep theirs.
    pub(super) fn forget(&self) {
        let mut readers = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        readers.values_mut().for_each(|reader| reader.current = None);
    }

    fn of_this_thread<T>(&self, change: impl FnOnce(&mut ThreadConnection) -> T) -> T {
        let mut readers = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        change(readers.entry(thread::current().id()).or_default())
    }
}
