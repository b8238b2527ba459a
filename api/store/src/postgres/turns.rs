//! The order in which the transactions of this process append to a council's audit chain.
//!
//! Transactions queue in this process, which costs the database nothing; other processes wait for the lock on the chain's
//! head. A transaction takes its turn before that lock, because PostgreSQL could not detect a deadlock between the two. It
//! releases its turn before it commits, so that the next transaction is already waiting for the lock.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use permanence_core::CouncilCode;
use tokio::sync::{Mutex as AsyncMutex, OwnedMutexGuard};
use tokio::time::timeout;

use crate::StoreError;
use crate::audit::record::AuditHead;

/// Maximum time to wait for a turn.
const TIMEOUT: Duration = Duration::from_secs(5);

/// A lock for each council, which holds the head of its chain as the last transaction of this process wrote it.
pub(crate) type Queues = Arc<Mutex<HashMap<CouncilCode, Arc<AsyncMutex<Option<AuditHead>>>>>>;

/// The councils' locks that one transaction holds. They are released when this is dropped.
pub(crate) struct Turns {
    queues: Queues,
    held: Vec<(CouncilCode, OwnedMutexGuard<Option<AuditHead>>)>,
}

impl Turns {
    pub(super) fn new(queues: &Queues) -> Self {
        Self { queues: Arc::clone(queues), held: Vec::new() }
    }

    /// The head that this process wrote last, if the transaction holds the council's lock. Another process may have moved the
    /// head since.
    pub(crate) fn last_head(&mut self, council: &CouncilCode) -> Option<&mut Option<AuditHead>> {
        self.held.iter_mut().find(|(held, _)| held == council).map(|(_, head)| &mut **head)
    }

    pub(crate) async fn take(&mut self, council: &CouncilCode) -> Result<(), StoreError> {
        if self.held.iter().all(|(held, _)| held != council) {
            let queue = {
                let mut queues = self.queues.lock().unwrap_or_else(PoisonError::into_inner);
                Arc::clone(queues.entry(council.clone()).or_default())
            };
            let turn = timeout(TIMEOUT, queue.lock_owned()).await.map_err(StoreError::busy)?;
            self.held.push((council.clone(), turn));
        }
        Ok(())
    }
}
