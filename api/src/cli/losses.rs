//! Checks that several commands make before they use a database: that it has not gone missing, and that a restore has not
//! brought back data that the destruction log lists as removed.

use std::path::Path;

use permanence_case_file::redactions::log::Log;
use permanence_case_file::redactions::review::{Doubt, Review, notice_recovery};
use permanence_case_file::redactions::watch::{self, TO_REVIEW};
use permanence_core::CouncilCode;
use permanence_service::Services;
use permanence_service::audit::checkpoint::Checkpoint;
use permanence_service::config::Config;
use permanence_service::destruction_log::ENDING;
use permanence_service::destruction_log::lineage::{Database, Lineage};
use permanence_store::audit::audit_councils;
use permanence_store::moving::has_moved;
use permanence_store::{Conn, Location, Store, contents};

use super::backup::explain;
use super::{Failure, in_use, runtime};

/// Fails if the database is missing.
pub(super) fn require_database(url: &str) -> Result<(), Failure> {
    if runtime()?.block_on(contents::is_missing(url))? {
        return Err(Location::parse(url)?.missing().into());
    }
    Ok(())
}

/// The error that lists the reasons why the server does not start.
fn refusal(folder: &Path, problems: &[String]) -> String {
    format!(
        "the database does not agree with its destruction log in {}, so it may be older, and removed data may be back:\n{}\nAfter a \
        restore or a snapshot, {TO_REVIEW}; see docs/restoring.md",
        folder.display(),
        problems.join("\n")
    )
}

/// Fails if the database is missing, and other files show that there was one.
pub(super) fn refuse_missing_database(config: &Config, url: &str) -> Result<(), Failure> {
    let logs = config.destruction_log().and_then(|folder| folder.read_dir().ok());
    let mut logs = logs.into_iter().flatten().flatten().map(|entry| entry.path());
    let log = logs
        .find(|it| [ENDING, ".checkpoints"].iter().any(|end| it.to_string_lossy().ends_with(end)));
    if matches!(Location::parse(url)?, Location::Sqlite(file) if has_moved(&file).is_some()) {
        return require_database(url);
    }
    let Some(sign) = log.or_else(|| in_use::markers(config).next()) else { return Ok(()) };
    if !runtime()?.block_on(contents::is_missing(url))? {
        return Ok(());
    }
    let missing = Location::parse(url)?.missing();
    Err(format!("{missing}. But {} shows that there was a database", sign.display()).into())
}

/// Runs before the first request. It applies the entries of the destruction log that protect records, such as holds. It fails
/// if removed data may be back, unless the server starts with `--repair`.
pub(super) async fn before_serving(services: &Services, repair: bool) -> Result<(), Failure> {
    let Some(folder) = &services.checkpoints else { return Ok(()) };
    let mut problems = Vec::new();
    for council in services.store.read(async |conn: &mut Conn| audit_councils(conn).await).await? {
        match watch::start(services, &council, folder).await {
            Ok(found) => problems.extend(found),
            Err(cause) => problems.push(explain("the destruction log cannot be compared", &cause)),
        }
    }
    if !problems.is_empty() {
        let message = refusal(folder, &problems);
        if !repair {
            return Err(message.into());
        }
        tracing::error!("{message}");
    }
    check_logs(services).await;
    Ok(())
}

/// Compares the database with the destruction log. Call it also after the last request: otherwise the next start could mistake
/// entries from a copy of the server for entries that the database has lost.
pub(super) async fn check_logs(services: &Services) {
    for council in services.latest().councils.iter() {
        watch::check(services, council.code()).await;
    }
}

/// Compares the database with the server's own log. Unless it `may_write`, a restore looks like an old database.
///
/// # Errors
/// If removed data may be back, or the log cannot be read.
pub(super) async fn compare(
    config: &Config,
    store: &Store,
    may_write: bool,
    warnings: &mut Vec<String>,
) -> Result<(), Failure> {
    let Some(folder) = config.destruction_log() else { return Ok(()) };
    if may_write {
        notice_recovery(store).await?;
    }
    let mut problems = Vec::new();
    for council in store.read(async |conn: &mut Conn| audit_councils(conn).await).await? {
        let log = Log::read(&folder, &council).map_err(|it| explain("the destruction log", &it))?;
        warnings.extend(log.damaged.iter().map(|(_, place)| format!("{place} is damaged")));
        let mut found = Review::of(&log, store, &council, false).await?;
        if found.is_lost {
            warnings.push(format!("{} has no log of {council}", folder.display()));
        }
        if !may_write && found.doubts == [Doubt::Stranger] {
            found.doubts.clear();
        }
        if found.is_behind {
            warnings
                .push(format!("the audit log of {council} has lost events, as after a restore"));
        }
        for entry in found.waiting.iter().filter(|it| !it.stops_start()) {
            warnings.push(match entry.needs_decision() {
                true => format!("{}: it waits; {TO_REVIEW}", entry.name),
                false => format!("{}: the next start applies what protects", entry.name),
            });
        }
        problems.extend(found.problems());
    }
    match problems.is_empty() {
        true => Ok(()),
        false => Err(refusal(&folder, &problems).into()),
    }
}

/// Fails if an entry of the destruction log waits for an operator's decision. After the database has moved, the log could not
/// tell which database the entry came from.
pub(super) async fn require_nothing_waiting(config: &Config, store: &Store) -> Result<(), Failure> {
    notice_recovery(store).await?;
    compare(config, store, true, &mut Vec::new()).await?;
    let Some(folder) = config.destruction_log() else { return Ok(()) };
    for council in store.read(async |conn: &mut Conn| audit_councils(conn).await).await? {
        let review = Review::of(&Log::read(&folder, &council)?, store, &council, false).await?;
        if review.undecided().next().is_some() {
            return Err(format!(
                "the destruction log of {council} has changes that wait; {TO_REVIEW}"
            )
            .into());
        }
    }
    Ok(())
}

/// Drops the checkpoints that a copy of the server has added to this server's folder, and returns their number.
pub(super) async fn drop_those_of_copies(
    config: &Config,
    store: &Store,
    council: &CouncilCode,
    checkpoints: &mut Vec<Checkpoint>,
) -> Result<usize, Failure> {
    let has_periods = checkpoints.iter().any(|it| it.period.is_some());
    let Some(folder) = config.destruction_log().filter(|_| has_periods) else {
        return Ok(0);
    };
    let periods = Log::read(&folder, council)?.periods(council);
    let database = Database::read(store, council, false).await?;
    let (lineage, before) = (Lineage::new(&database, &periods), checkpoints.len());
    checkpoints.retain(|it| !it.period.is_some_and(|id| lineage.is_of_copy_elsewhere(id)));
    Ok(before - checkpoints.len())
}
