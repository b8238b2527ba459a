//! What the command `permanence sandbox` passes to a sandbox: the user's options, and the program's routes and jobs.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use chrono::{DateTime, Utc};
use futures_util::future::LocalBoxFuture;
use permanence_host::plugins::Council;
use permanence_http::Configure;
use permanence_service::config::Config;
use permanence_service::{ServiceError, Services};

pub struct Settings {
    pub config: Config,
    pub council: Arc<Council>,
    /// A temporary folder for the databases. The caller removes it.
    pub folder: PathBuf,
    /// The time of the clock at the start and after a reset.
    pub start: DateTime<Utc>,
    /// Number of children in care.
    pub children: u32,
    pub seed: u64,
    /// Whether the council has England's proportions, three teams and a sitting today.
    pub is_like_england: bool,
    /// Whether the council begins with a decided sitting and with bookings.
    pub with_work: bool,
    pub delivers_webhooks: bool,
    /// The folder with the example front end, if the user named one.
    pub screens: Option<PathBuf>,
}

/// The parts of the program that a sandbox runs. This crate is below the program, so it cannot import them.
#[derive(Clone, Copy)]
pub struct Program {
    /// Registers every route of the API.
    pub routes: Configure,
    /// Performs everything that is due today.
    pub run_jobs: fn(&Services) -> LocalBoxFuture<'_, Result<(), ServiceError>>,
    /// Starts the background work that requests leave behind, such as imports. It stops when the future is dropped.
    pub finish_requests: fn(&Services) -> io::Result<LocalBoxFuture<'static, ()>>,
}
