//! What a server does with its own destruction log.
//!
//! At the start it repeats its proved past. Later it only puts back protections that a failover has lost, and raises alerts.

use std::collections::BTreeMap;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::time::{Duration, Instant};

use permanence_core::CouncilCode;
use permanence_service::destruction_log::LogFile;
use permanence_service::destruction_log::lineage::{Origin, Period};
use permanence_service::{ServiceError, Services};
use permanence_store::StoreError;
use permanence_store::ids::AnyId;

use super::log::{Log, unwritten};
use super::restore::Outcome;
use super::review::{Review, notice_recovery};
use super::waiting::Waiting;

const LOG_TARGET: &str = "permanence_api::redactions";

const LOOK_EVERY: Duration = Duration::from_millis(500);
/// Also without a change of the file, for a failover or a line that a crash has left out.
const COMPARE_EVERY: Duration = Duration::from_secs(60);
const COMPARE_DURING_ALERT_EVERY: Duration = Duration::from_secs(3);

/// The next step for each problem of a log.
pub const TO_REVIEW: &str = "run `permanence redactions review`";

/// Applies the proved past, unless anything is in doubt. Returns the entries that failed, and what is left.
pub async fn start(
    services: &Services,
    council: &CouncilCode,
    folder: &Path,
) -> Result<(Vec<String>, Review), ServiceError> {
    notice_recovery(&services.store).await?;
    let (mut found, mut failed) = (review(services, council, folder).await?, Vec::new());
    if !found.needs_operator() && !found.is_complete() {
        failed = repeat(services, &found, &found.lost().collect::<Vec<_>>()).await?;
        found = review(services, council, folder).await?;
    }
    let is_disputed =
        found.database.is_intact() && found.lost().any(|it| it.origin == Origin::SamePlace);
    if let Some(last) = found.database.periods.last().filter(|_| is_disputed) {
        // A second branch in this place, so that a restore does not take the first one for the past.
        let empty =
            Period { begins: AnyId::generate(), follows: Some(last.begins), ..last.clone() };
        LogFile::read(folder, council)?.append(&[empty])?;
    }
    Ok((failed, found))
}

/// Compares the database with the log, and writes what the log lacks. Problems become alerts.
pub async fn check(services: &Services, council: &CouncilCode) {
    let Some(folder) = &services.checkpoints else { return };
    let done = compare(services, council, folder, true).await;
    let was_failing = services
        .logs()
        .with(council, |it| std::mem::replace(&mut it.alerts.is_failing, done.is_err()));
    if let (Err(cause), false) = (done, was_failing) {
        tracing::error!(
            target: LOG_TARGET, %council, error = &cause as &dyn std::error::Error,
            "the destruction log could not be written or compared with the database"
        );
    }
}

/// The same for the scheduled jobs, which can run in another process.
///
/// # Errors
/// [`ServiceError::Conflict`] if such a process finds that data may be lost.
pub async fn tidy(services: &Services, council: &CouncilCode) -> Result<(), ServiceError> {
    let Some(folder) = &services.checkpoints else { return Ok(()) };
    let found = compare(services, council, folder, false).await?;
    if found.is_complete() || found.database.is_running {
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
            let stamp = file.map(|it| (it.len(), it.ctime(), it.ctime_nsec()));
            let has_alert =
                services.logs().with(council, |it| it.alerts.is_failing || it.alerts.waiting > 0);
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
    let harmless: Vec<_> =
        found.lost().filter(|it| it.origin == Origin::Own && it.only_protects()).collect();
    if !harmless.is_empty() {
        repeat(services, &found, &harmless).await?;
        found = review(services, council, folder).await?;
    }
    let has_more = alert(services, &found);
    let needs_period = match found.database.is_running {
        // A clone of the running machine writes in this period, without a branch of its own.
        true => found.has_new_branch || found.database.has_recovered || has_more,
        false => {
            is_server
                || found.is_lost
                || !unwritten(store, council, &LogFile::read(folder, council)?).await?.is_empty()
        }
    };
    if needs_period && found.is_complete() {
        found.database.begin_period(store, council).await?;
        services.logs().with(council, |it| it.has_begun = true);
    }
    if services.log_folder(council).is_some() && (found.is_complete() || !found.is_lost) {
        found.write_log(store, folder).await?;
    }
    Ok(found)
}

/// Returns whether more entries wait than before.
fn alert(services: &Services, found: &Review) -> bool {
    let (council, waiting) = (&found.council, found.waiting.len() + found.doubts.len());
    let before = services.logs().with(council, |it| {
        let before = it.alerts;
        it.alerts.waiting = waiting;
        // A log that could not be created was never there.
        it.alerts.was_lost |= found.is_lost && !before.is_failing;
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

/// Returns the entries that failed.
async fn repeat(
    services: &Services,
    found: &Review,
    chosen: &[&Waiting],
) -> Result<Vec<String>, ServiceError> {
    let mut failed = Vec::new();
    for (name, outcome) in found.apply(&services.store, services.now(), chosen, &[]).await? {
        match outcome {
            Outcome::Failed(_) => failed.push(format!("{name}: {outcome}")),
            _ => tracing::warn!(target: LOG_TARGET, "lost in a restore: {name}: {outcome}"),
        }
    }
    Ok(failed)
}
