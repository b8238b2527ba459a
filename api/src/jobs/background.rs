//! The work that a server does beside requests: moving reads to the audit log, checkpoints, due work, webhooks, mail, alerts, imports, and watched folders.

use std::sync::Arc;
use std::time::Duration;

use chrono::Timelike as _;
use permanence_case_file::redactions::overwrite;
use permanence_case_file::redactions::watch;
use permanence_core::calendar::london;
use permanence_drift::weekly::service::prepare;
use permanence_events::mail::send_forever;
use permanence_events::webhooks::worker::deliver_forever;
use permanence_host::plugins::Council;
use permanence_imports::folders::Watcher;
use permanence_imports::service::Worker;
use permanence_service::CouncilContext;
use permanence_service::audit::checkpoint::write_checkpoint;
use permanence_service::config::Config;
use permanence_service::{Caller, LastSuccess, Services};

use super::memory_limit::MemoryLimit;
use crate::alerts;

/// Interval at which recorded reads are moved to the audit log.
const DRAIN_EVERY: Duration = Duration::from_secs(1);

/// Time between the start and the first run of the due work. It is short, so that the work is done even on a server that is
/// restarted often.
const FIRST_JOBS_AFTER: Duration = Duration::from_secs(60);

/// Interval at which the queue is checked for imports that another process did not finish.
const LOOK_FOR_IMPORTS_EVERY: Duration = Duration::from_secs(3);

/// Interval between two checkpoints of the audit log, and after one that could not be written.
const CHECKPOINT_EVERY: Duration = Duration::from_secs(24 * 3600);
const CHECKPOINT_AGAIN_AFTER: Duration = Duration::from_secs(3600);

/// The variable with the hour in which large tables of SQLite are rebuilt, and its default.
const REBUILD_HOUR: (&str, u32) = ("PERMANENCE_REBUILD_HOUR", 2);

/// Interval between two attempts in that hour.
const REBUILD_AGAIN_AFTER: Duration = Duration::from_secs(600);

/// Starts the work; it stops with this runtime.
pub(crate) fn start(config: &Config, services: &Services) -> std::io::Result<()> {
    actix_web::rt::spawn(finish_requests(services)?);
    let memory = MemoryLimit::configured()?;
    if let Some(limit) = memory {
        actix_web::rt::spawn(limit.keep_forever(services.clone()));
    }
    if config.jobs.run_every_minutes > 0 {
        let every = Duration::from_secs(config.jobs.run_every_minutes.saturating_mul(60));
        actix_web::rt::spawn(run_jobs(config.clone(), services.clone(), every, memory));
    }
    actix_web::rt::spawn(watch::forever(services.clone()));
    actix_web::rt::spawn(alerts::running::watch_forever(config.clone(), services.clone()));
    actix_web::rt::spawn(write_checkpoints(services.clone()));
    actix_web::rt::spawn(rebuild_at(rebuild_hour()?, services.clone()));
    if !config.copy {
        actix_web::rt::spawn(deliver_forever(services.clone()));
    }
    if config.mail.is_on() {
        actix_web::rt::spawn(send_forever(services.clone()));
    }
    let folders = &config.imports;
    let watcher = (!folders.folders.is_empty()).then(|| {
        let every = Duration::from_secs(folders.look_every_seconds);
        Watcher::start(services.clone(), folders.folders.clone(), every)
    });
    let watcher = watcher.transpose()?;
    actix_web::rt::spawn(async move {
        let _working = watcher;
        std::future::pending::<()>().await;
    });
    Ok(())
}

/// Runs only the background work that requests depend on: imports, and moving reads to the audit log. It stops when the future is
/// dropped.
pub(crate) fn finish_requests(
    services: &Services,
) -> std::io::Result<impl Future<Output = ()> + use<>> {
    let worker = Worker::start(services.clone(), LOOK_FOR_IMPORTS_EVERY)?;
    let Services { reads, store, last_success, .. } = services.clone();
    Ok(async move {
        let _working = worker;
        let moved = || LastSuccess::now(&last_success.reads);
        reads.drain_forever(&store, DRAIN_EVERY, moved).await;
    })
}

/// Checks the environment variables that [`start`] reads.
pub(crate) fn check_variables() -> std::io::Result<()> {
    rebuild_hour()?;
    alerts::min_free_percent()?;
    MemoryLimit::configured().map(drop)
}

fn rebuild_hour() -> std::io::Result<u32> {
    let (name, default) = REBUILD_HOUR;
    let Ok(text) = std::env::var(name) else { return Ok(default) };
    let hour = text.parse().ok().filter(|hour| *hour < 24);
    hour.ok_or_else(|| std::io::Error::other(format!("{name} must be an hour from 0 to 23")))
}

/// In this hour of each day, rebuilds SQLite's tables to overwrite redacted data. In a large database that blocks writers for too
/// long to be done at once.
async fn rebuild_at(hour: u32, services: Services) {
    loop {
        if london::local(services.now()).hour() == hour {
            for council in services.latest().councils.iter() {
                overwrite::attempt(&services, council.code(), true).await;
            }
        }
        tokio::time::sleep(REBUILD_AGAIN_AFTER).await;
    }
}

/// Writes a checkpoint of each council at the start, and then once a day.
async fn write_checkpoints(services: Services) {
    loop {
        let mut pause = CHECKPOINT_EVERY;
        for council in services.latest().councils.iter() {
            if services.log_folder(council.code()).is_none() {
                watch::check(&services, council.code()).await;
            }
            if let Err(cause) = write_checkpoint(&services, council.code()).await {
                pause = CHECKPOINT_AGAIN_AFTER;
                tracing::error!(council = %council.code(), error = &cause as &dyn std::error::Error, "the checkpoint could not be written; check database.checkpoints");
            }
        }
        tokio::time::sleep(pause).await;
    }
}

/// Evaluates the caseload, so that the first person who asks for the overdue children does not wait for it.
async fn prepare_drift(services: &Services, council: &Arc<Council>) {
    let caller = Caller::of_jobs(council.code());
    let context =
        CouncilContext { services: services.clone(), caller, council: Arc::clone(council) };
    if let Err(cause) = Box::pin(prepare(&context)).await {
        tracing::warn!(council = %council.code(), error = &cause as &dyn std::error::Error, "the overdue children could not be evaluated in advance");
    }
}

/// Does the due work of each council at regular intervals. Several servers can do so at once, because each piece of work is
/// claimed by one of them.
async fn run_jobs(
    config: Config,
    services: Services,
    every: Duration,
    memory: Option<MemoryLimit>,
) {
    tokio::time::sleep(FIRST_JOBS_AFTER.min(every)).await;
    let mut has_run = false;
    loop {
        let mut all = true;
        let latest = services.latest().councils;
        for council in latest.not_loaded() {
            all = false;
            tracing::warn!(%council, "due work skipped: the council's plugin could not be loaded");
        }
        for council in latest.iter() {
            let services = services.latest();
            let council = services.councils.get(council.code().as_str()).unwrap_or(council);
            // The list goes first, because the tasks can then share its reads. But the first run has to apply the destruction log.
            if has_run && memory.is_none_or(MemoryLimit::has_room) {
                prepare_drift(&services, council).await;
            }
            match super::run(&services, services.today(), Some(council.code())).await {
                Ok(reports) => {
                    for report in reports {
                        tracing::info!(
                            council = report.council,
                            notices = report.notices,
                            removals = report.removals,
                            papers_sent = report.papers_sent,
                            overdue = report.overdue,
                            left = report.left,
                            "due work done"
                        );
                    }
                    if memory.is_none_or(MemoryLimit::has_room) {
                        prepare_drift(&services, council).await;
                    }
                }
                Err(cause) => {
                    all = false;
                    tracing::error!(council = %council.code(), error = &cause as &dyn std::error::Error, "due work failed; will retry");
                }
            }
        }
        has_run = all;
        if all {
            LastSuccess::now(&services.last_success.jobs);
        }
        if alerts::mail::is_on(&config)
            && let Err(cause) = alerts::mail::send(&config, &services.latest()).await
        {
            tracing::error!(cause, "the alerts could not be mailed to `mail.operator`; will retry");
        }
        tokio::time::sleep(every).await;
    }
}
