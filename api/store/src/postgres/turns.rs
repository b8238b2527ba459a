//! The order in which the transactions of this process append to a council's audit chain.
//!
//! Waiting for a turn costs the database nothing; other processes wait at the head of the chain. A transaction takes its turn
//! before it locks that head: PostgreSQL cannot see a deadlock between the two.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use permanence_core::CouncilCode;
use tokio::sync::{Mutex as AsyncMutex, OwnedMutexGuard};
use tokio::time::timeout;

use crate::StoreError;

/// Maximum time to wait for a turn.
const TIMEOUT: Duration = Duration::from_secs(5);

/// The queue of each council.
pub(crate) type Queues = Arc<Mutex<HashMap<CouncilCode, Arc<AsyncMutex<()>>>>>;

/// The turns of one transaction. They end when this is dropped.
pub(crate) struct Turns {
    queues: Queues,
    held: Vec<(CouncilCode, OwnedMutexGuard<()>)>,
}

impl Turns {
    pub(super) fn new(queues: &Queues) -> Self {
        Self { queues: Arc::clone(queues), held: Vec::new() }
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
