//! Keeps a running server's database and its destruction log (the file with all redactions, restrictions and holds) in step.
//!
//! New changes are appended to the log. If the log has entries that the database lacks, as after a restore,
//! those that add protection are applied, and those that lift protection or destroy data raise an alert.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};

use permanence_core::CouncilCode;
use permanence_panel::due_work::restored;
use permanence_service::destruction_log::LogFile;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::StoreError;

use super::log::{Log, unwritten};
use super::review::{Review, notice_recovery};

const LOG_TARGET: &str = "permanence_api::redactions";

const LOOK_EVERY: Duration = Duration::from_millis(500);
/// Interval of comparisons while the file is unchanged. They detect a failover, or a line that a crash kept from being written.
const COMPARE_EVERY: Duration = Duration::from_secs(60);
const COMPARE_DURING_ALERT_EVERY: Duration = Duration::from_secs(3);

/// The advice that follows each message about a problem with the log.
pub const TO_REVIEW: &str = "run `permanence redactions review`";

/// Runs when the server starts: applies the entries that add protection, and returns the reasons not to start, if any.
pub async fn start(
    services: &Services,
    council: &CouncilCode,
    folder: &Path,
) -> Result<Vec<String>, ServiceError> {
    let noticed = notice_recovery(&services.store).await;
    let found = review(services, council, folder).await?;
    // A database that cannot be written at the moment is served only if it lacks nothing.
    if !found.waiting.is_empty() || !found.doubts.is_empty() {
        noticed?;
    }
    let problems = found.problems();
    if problems.is_empty() && found.shows_loss() && !found.database.has_recovered {
        tracing::warn!(target: LOG_TARGET, %council, "the database is older than its destruction log: a snapshot was put back, or a clone of this machine has run");
        found.record_recovery(&services.store).await?;
    }
    protect(services, &found).await?;
    Ok(problems)
}

/// Compares the database with the log, and writes what the log lacks. Problems become alerts.
pub async fn check(services: &Services, council: &CouncilCode) {
    let Some(folder) = &services.checkpoints else { return };
    let done = compare(services, council, folder, true).await;
    let was_failing = services
        .logs
        .with(council, |it| std::mem::replace(&mut it.alerts.is_failing, done.is_err()));
    if let (Err(cause), false) = (done, was_failing) {
        tracing::error!(
            target: LOG_TARGET, %council, error = &cause as &dyn std::error::Error,
            "the destruction log could not be written or compared with the database"
        );
    }
}

/// Like [`check`], for the scheduled jobs, which can run in another process.
///
/// # Errors
/// [`ServiceError::Conflict`] if such a process finds that data may be lost.
pub async fn tidy(services: &Services, council: &CouncilCode) -> Result<(), ServiceError> {
    let Some(folder) = &services.checkpoints else { return Ok(()) };
    let found = compare(services, council, folder, false).await?;
    if found.problems().is_empty() || found.database.is_running {
        return Ok(());
    }
    Err(ServiceError::Conflict(format!("{}; {TO_REVIEW}", found.problems().join("; "))))
}

/// Checks each council's log whenever its file changes.
pub async fn forever(services: Services) {
    let Some(folder) = &services.checkpoints else { return };
    let mut seen = BTreeMap::new();
    loop {
        for council in services.latest().councils.iter().map(|it| it.code()) {
            let path = LogFile::path(folder, council);
            // A network folder can hang.
            let file =
                tokio::task::spawn_blocking(move || path.metadata().ok()).await.ok().flatten();
            let stamp = file.map(|it| (it.len(), permanence_os::files::change_stamp(&it)));
            let has_alert =
                services.logs.with(council, |it| it.alerts.is_failing || it.alerts.waiting > 0);
            let pause = if has_alert || stamp.is_none() {
                COMPARE_DURING_ALERT_EVERY
            } else {
                COMPARE_EVERY
            };
            if seen
                .get(council)
                .is_none_or(|(last, at): &(_, Instant)| *last != stamp || at.elapsed() > pause)
            {
                check(&services, council).await;
                seen.insert(council.clone(), (stamp, Instant::now()));
            }
        }
        tokio::time::sleep(LOOK_EVERY).await;
    }
}

async fn compare(
    services: &Services,
    council: &CouncilCode,
    folder: &Path,
    is_server: bool,
) -> Result<Review, ServiceError> {
    let (store, mut found) = (&services.store, review(services, council, folder).await?);
    if !found.waiting.is_empty() || !found.doubts.is_empty() || found.has_new_branch {
        notice_recovery(store).await?;
        found = review(services, council, folder).await?;
    }
    if !found.database.is_running && found.problems().is_empty() && found.shows_loss() {
        found.record_recovery(store).await?;
        found = review(services, council, folder).await?;
    }
    let has_protected = protect(services, &found).await?;
    if has_protected {
        found = review(services, council, folder).await?;
    }
    if let Ok(context) = services.context(Caller::of_jobs(council)) {
        Box::pin(restored::settle(&context, found.database.has_recovered)).await?;
    }
    let (has_more, is_complete) =
        (alert(services, &found) || has_protected, found.problems().is_empty());
    let needs_period = match found.database.is_running {
        // An exact clone of this machine would write under the current period's id, so a new period separates its lines from this server's.
        true => found.has_new_branch || found.database.has_recovered || has_more,
        false => {
            is_server
                || found.is_lost
                || !unwritten(store, council, &LogFile::read(folder, council)?).await?.is_empty()
        }
    };
    if needs_period && is_complete {
        found.database.begin_period(store, council).await?;
        services.logs.with(council, |it| it.has_begun = true);
    }
    if services.log_folder(council).is_some() && (is_complete || !found.is_lost) {
        found.write_log(store, folder).await?;
    }
    Ok(found)
}

/// Updates the alerts from a review. Returns whether more entries wait than before.
fn alert(services: &Services, found: &Review) -> bool {
    let (council, waiting) = (&found.council, found.waiting.len() + found.doubts.len());
    let before = services.logs.with(council, |state| {
        let before = state.alerts;
        state.alerts.waiting = waiting;
        // A log that could not be created does not count as lost.
        state.alerts.was_lost |= found.is_lost && !before.is_failing;
        before
    });
    if found.is_lost && !before.was_lost && !before.is_failing {
        tracing::error!(target: LOG_TARGET, %council, "the destruction log is lost; check that database.checkpoints is the right, lasting folder");
    }
    if waiting > before.waiting {
        tracing::error!(target: LOG_TARGET, %council, waiting, "the destruction log has entries that this database lacks; {TO_REVIEW}");
    }
    waiting > before.waiting
}

async fn review(
    services: &Services,
    council: &CouncilCode,
    folder: &Path,
) -> Result<Review, StoreError> {
    let is_running = services.log_folder(council).is_some();
    Review::of(&Log::read(folder, council)?, &services.store, council, is_running).await
}

/// Applies and logs the entries that add protection. Returns whether there were any.
async fn protect(services: &Services, found: &Review) -> Result<bool, ServiceError> {
    let outcomes = found.protect(&services.store, services.now()).await?;
    for (name, outcome) in &outcomes {
        tracing::warn!(target: LOG_TARGET, "from the destruction log: {name}: {outcome}");
    }
    Ok(!outcomes.is_empty())
}
