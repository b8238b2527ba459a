//! The queue of imports, processed after their requests have been answered.
//!
//! Any server process can work on it. An import belongs to the process that last updated it. If it is not updated for a
//! while, its process has stopped, and another one resumes it. A process that shuts down cleanly returns its imports to the
//! queue. An import that was interrupted by two crashes is not started again, because it would probably crash the next
//! process too. The work runs on a separate thread, so that requests do not wait for it.

use std::thread;
use std::time::Duration;

use chrono::{DateTime, TimeDelta};
use permanence_core::CouncilCode;
use permanence_service::Services;
use permanence_store::ids::ImportId;
use permanence_store::{Conn, StoreError, Tx};
use tokio::sync::oneshot;
use tokio::task::{LocalSet, spawn_local};

use crate::content::{overwrite_removed, tidy};
use crate::progress::Progress;
use crate::record::{ImportStatus, ImportTask};
use crate::store::{import_get, import_update_in_txn};
use crate::store_work::import_next;
use crate::undo::store::import_undo_update_in_txn;
use crate::undo::work::undo;
use crate::work::work_on;

pub use permanence_service::import_queue::Queue;

const LOG_TARGET: &str = "permanence_api::imports::queue";

/// Time without an update after which another worker resumes an import.
const LEFT_BEHIND_AFTER: TimeDelta = TimeDelta::seconds(60);

/// Number of imports that this process works on at a time, because each needs memory.
const AT_ONCE: usize = 2;
/// Number of attempts to put an import back in the queue while its worker is still writing.
const TRIES: u32 = 5;

/// The thread that processes imports; it stops when this value is dropped.
#[derive(Debug)]
pub struct Worker {
    _running: oneshot::Sender<()>,
}

impl Worker {
    /// Starts the thread. It checks the queue when this process creates an import, and at the interval `every` for imports of
    /// other processes.
    ///
    /// # Errors
    ///
    /// If the thread cannot be started.
    pub fn start(services: Services, every: Duration) -> std::io::Result<Self> {
        let (running, ended) = oneshot::channel::<()>();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        thread::Builder::new().name("imports".to_owned()).spawn(move || {
            let work = async {
                tokio::select! {
                    _ = ended => {}
                    () = work_forever(&services, every) => {}
                }
            };
            LocalSet::new().block_on(&runtime, work);
            runtime.shutdown_background();
        })?;
        Ok(Self { _running: running })
    }
}

async fn work_forever(services: &Services, every: Duration) {
    // The previous process may have stopped before it cleared removed files from the database's log.
    services.imports.note_traces();
    loop {
        begin_all(services).await;
        if let Err(cause) = tidy(services).await.and(overwrite_removed(services).await) {
            tracing::warn!(target: LOG_TARGET,
                error = &cause as &dyn std::error::Error,
                "files of finished imports not removed; will retry"
            );
        }
        // Check the queue after the interval or when there is new work.
        let _ = tokio::time::timeout(every, services.imports.notified()).await;
    }
}

/// Starts the work that can start now: at most one import for each council.
async fn begin_all(services: &Services) {
    let queue = &services.imports;
    while !queue.is_stopping() && queue.held().len() < AT_ONCE {
        match claim(services).await {
            Ok(Some((council, task))) => {
                let services = services.latest();
                let held = (council.clone(), task.import_id());
                services.imports.hold(held.clone());
                spawn_local(async move {
                    match task {
                        ImportTask::Import(import) => work_on(&services, council, import).await,
                        ImportTask::Undo(request) => undo(&services, council, request).await,
                    }
                    services.imports.finish(&held);
                    services.imports.notify_one();
                });
            }
            Ok(None) => return,
            Err(cause) => {
                tracing::warn!(target: LOG_TARGET,
                    error = &cause as &dyn std::error::Error,
                    "import queue not available; will retry"
                );
                return;
            }
        }
    }
}

/// Returns all imports of this process to the queue, before the process stops as planned.
pub async fn release_all(services: &Services) {
    services.imports.stop();
    for (council, id) in services.imports.held() {
        if let Err(cause) = release(services, &council, id).await {
            tracing::warn!(target: LOG_TARGET, import = %id, error = &cause as &dyn std::error::Error, "import not returned to the queue; it continues after a minute");
        }
    }
}

/// Returns an import to the queue. The next worker continues from the last transaction, and this attempt does not count.
pub(super) async fn release(
    services: &Services,
    council: &CouncilCode,
    id: ImportId,
) -> Result<(), StoreError> {
    // The worker may store its progress between this read and this update, and then the update is repeated.
    for _ in 0..TRIES {
        let own = council.clone();
        let given_back = services.store.write(async move |tx: &mut Tx| {
            let import = import_get(tx, &own, id).await?;
            let running = import.filter(|import| import.status == ImportStatus::Running);
            let Some(mut import) = running else {
                return Ok::<_, StoreError>(true);
            };
            let mut progress = Progress::of(&import);
            progress.attempts = progress.attempts.saturating_sub(1);
            import.progress = progress.document();
            import.updated_at = DateTime::UNIX_EPOCH;
            Ok(import_update_in_txn(tx, &own, import).await?.is_some())
        });
        if given_back.await? {
            return Ok(());
        }
    }
    Err(StoreError::busy("another process changes the import"))
}

/// Claims the next import or undo in the queue, if there is one.
async fn claim(services: &Services) -> Result<Option<(CouncilCode, ImportTask)>, StoreError> {
    // Claims use real time, even if the service's clock is fixed.
    let now = permanence_store::clock::Clock::System.now();
    let next = async move |conn: &mut Conn| import_next(conn, now - LEFT_BEHIND_AFTER).await;
    let Some((council, task)) = services.store.list(next).await? else {
        return Ok(None);
    };
    let own = council.clone();
    let claimed = services.store.write(async move |tx: &mut Tx| {
        Ok::<_, StoreError>(match task {
            ImportTask::Import(mut import) => {
                let mut progress = Progress::of(&import);
                progress.attempts += 1;
                import.progress = progress.document();
                import.status = ImportStatus::Running;
                import.updated_at = now;
                import_update_in_txn(tx, &own, import).await?.map(ImportTask::Import)
            }
            ImportTask::Undo(mut undo) => {
                undo.status = ImportStatus::Running;
                undo.updated_at = now;
                import_undo_update_in_txn(tx, &own, undo).await?.map(ImportTask::Undo)
            }
        })
    });
    Ok(claimed.await?.map(|task| (council, task)))
}
