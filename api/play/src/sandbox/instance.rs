//! The state of a sandbox between two resets: a database with its caches and its background work.
//!
//! A reset replaces all of it, so no cache needs to know about resets.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use chrono::{DateTime, Utc};
use permanence_events::webhooks::worker::deliver_forever;
use permanence_http::app::AppState;
use permanence_service::Services;
use permanence_store::clock::Clock;
use permanence_store::{Store, StoreError, Tx, private};
use tokio::sync::oneshot;
use tokio::task::LocalSet;

use super::settings::{Program, Settings};
use super::tokens::Tokens;
use crate::Failure;

const LOG_TARGET: &str = "permanence_api::cli::sandbox::instance";

const DATABASE: &str = "sandbox.db";
const DATABASE_LOG: &str = "sandbox.db-wal";

const LOOK_FOR_REQUESTS_EVERY: Duration = Duration::from_millis(200);

/// The settings, the tokens and the clock of a sandbox. They outlast a reset.
pub(super) struct Setup {
    pub program: Program,
    pub settings: Settings,
    pub tokens: Tokens,
    /// The clock, in seconds since 1970.
    now: &'static AtomicI64,
}

/// One database with its server state. Dropping this value stops the background work and removes the files.
pub(super) struct Instance {
    pub state: AppState,
    folder: PathBuf,
    _running: oneshot::Sender<()>,
}

/// The folder with a copy of a database.
pub(super) struct Snapshot(PathBuf);

impl Setup {
    pub fn new(program: Program, settings: Settings) -> Result<Self, Failure> {
        Ok(Self {
            program,
            tokens: Tokens::new(&settings.config, settings.council.code())?,
            now: Box::leak(Box::new(AtomicI64::new(settings.start.timestamp()))),
            settings,
        })
    }

    pub fn clock(&self) -> Clock {
        Clock::Moved(self.now)
    }

    pub fn set_clock(&self, time: DateTime<Utc>) {
        self.now.store(time.timestamp(), Ordering::SeqCst);
    }
}

impl Instance {
    /// Starts with the records of the snapshot, or with none.
    pub async fn start(setup: &Setup, snapshot: Option<&Snapshot>) -> Result<Self, Failure> {
        let folder = tempfile::tempdir_in(&setup.settings.folder)?;
        let database = folder.path().join(DATABASE);
        let mut config = setup.settings.config.clone();
        config.database.url = database.display().to_string();
        let store = match snapshot {
            None => Store::temporary(&database)?,
            Some(Snapshot(from)) => {
                copy_database(from, folder.path())?;
                Store::connect(&config.database.url).await?
            }
        };
        let auth = setup.tokens.authenticator(&config);
        let councils = std::iter::once(Arc::clone(&setup.settings.council)).collect();
        let state = AppState::new(config, setup.clock(), auth, store, councils)?;
        let (services, delivers_webhooks) =
            (state.services.clone(), setup.settings.delivers_webhooks);
        let program = setup.program;
        let (running, dropped) = oneshot::channel();
        let instance = Self { state, folder: folder.path().to_owned(), _running: running };
        let (report, started) = oneshot::channel();
        std::thread::Builder::new().name("sandbox".to_owned()).spawn(move || {
            let journal = Arc::downgrade(&services.reads);
            if let Err(cause) = work(program, services, delivers_webhooks, report, dropped) {
                tracing::error!(target: LOG_TARGET, %cause, "the background work cannot start");
            }
            // A request that began before the reset still needs the files.
            while journal.strong_count() > 0 {
                std::thread::sleep(LOOK_FOR_REQUESTS_EVERY);
            }
            drop(folder);
        })?;
        started.await.map_err(|_| "the sandbox has no background work; the log has the cause")?;
        Ok(instance)
    }

    /// Copies the files while it holds the write lock. A backup would put a recovery into the audit log and the feed.
    pub async fn into_snapshot(self, setup: &Setup) -> Result<Snapshot, StoreError> {
        let AppState { store, services, .. } = &self.state;
        services.reads.drain(store).await?;
        store.empty_log().await?;
        let (from, to) = (self.folder.clone(), setup.settings.folder.clone());
        let copy = async move |_: &mut Tx| {
            copy_database(&from, &to)?;
            Ok(Snapshot(to))
        };
        store.write_once(copy).await
    }
}

/// Does the background work on a runtime of its own, so that the tasks which it starts end with it.
fn work(
    program: Program,
    services: Services,
    delivers_webhooks: bool,
    started: oneshot::Sender<()>,
    until: oneshot::Receiver<()>,
) -> std::io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let tasks = LocalSet::new();
    tasks.spawn_local((program.finish_requests)(&services)?);
    if delivers_webhooks {
        tasks.spawn_local(deliver_forever(services));
    }
    if started.send(()).is_ok() {
        // The sender is only ever dropped.
        let _ = tasks.block_on(&runtime, until);
    }
    Ok(())
}

fn copy_database(from: &Path, to: &Path) -> std::io::Result<()> {
    // On Windows, `fs::copy` can refuse a file that is open for writing.
    let copy = |name: &str| {
        std::io::copy(&mut File::open(from.join(name))?, &mut private::create_file(&to.join(name))?)
    };
    copy(DATABASE)?;
    if from.join(DATABASE_LOG).exists() {
        copy(DATABASE_LOG)?;
    }
    Ok(())
}
