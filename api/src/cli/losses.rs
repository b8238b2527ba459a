//! The checks for lost data that other commands make.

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
use permanence_store::{Conn, Store, contents};

use super::backup::explain;
use super::{Failure, in_use, runtime};

const NO_LOG: &str = "`database.checkpoints` is not set, so a restore would bring removed data back and lift later restrictions and holds";
const TO_REPAIR: &str =
    "To correct the records, start with `permanence serve --repair`; see docs/restoring.md.";

/// Fails if the database is missing, and other files show that there was one.
pub(super) fn refuse_missing_database(config: &Config, url: &str) -> Result<(), Failure> {
    let logs = config.database.checkpoints_folder().and_then(|folder| folder.read_dir().ok());
    let mut logs = logs.into_iter().flatten().flatten().map(|entry| entry.path());
    let log = logs
        .find(|it| [ENDING, ".checkpoints"].iter().any(|end| it.to_string_lossy().ends_with(end)));
    let Some(sign) = log.or_else(|| in_use::signs(config).next()) else { return Ok(()) };
    if !runtime()?.block_on(contents::is_missing(url))? {
        return Ok(());
    }
    Err(format!(
        "the database is missing or has no tables, but {} shows that there was one. Check `database.url` and its disk, or restore \
        a backup and {TO_REVIEW}; see docs/restoring.md. To begin again without any records, run `permanence migrate --new`",
        sign.display()
    )
    .into())
}

/// Repeats the database's own past before the first request, and fails if data may be lost, unless it is to `repair` that.
pub(super) async fn before_serving(
    config: &Config,
    services: &Services,
    repair: bool,
) -> Result<(), Failure> {
    let Some(folder) = &services.checkpoints else {
        if !config.is_development() && !config.is_copy() {
            tracing::warn!("{NO_LOG}");
        }
        return Ok(());
    };
    let mut problems = Vec::new();
    for council in services.store.read(async |conn: &mut Conn| audit_councils(conn).await).await? {
        match watch::start(services, &council, folder).await {
            Ok((failed, left)) if failed.is_empty() => problems.extend(left.problems()),
            Ok((failed, _)) => problems.extend(failed.into_iter().chain([TO_REPAIR.to_owned()])),
            Err(cause) => problems.push(explain("the destruction log cannot be compared", &cause)),
        }
    }
    if !problems.is_empty() {
        let message = format!(
            "data may be lost; {TO_REVIEW}. If this is a copy, set `copy = true`.\n{}",
            problems.join("\n")
        );
        if !repair {
            return Err(message.into());
        }
        tracing::error!("{message}");
    }
    check_logs(services).await;
    Ok(())
}

/// Call it also after the last request: the next start could take a copy that the server has not seen for a lost past.
pub(super) async fn check_logs(services: &Services) {
    for council in services.latest().councils.iter() {
        watch::check(services, council.code()).await;
    }
}

/// Compares the database with the server's own log. Unless it `may_write`, a restore looks like an old database.
///
/// # Errors
/// If data may be lost, or the log cannot be read.
pub(super) async fn compare(
    config: &Config,
    store: &Store,
    may_write: bool,
    warnings: &mut Vec<String>,
) -> Result<(), Failure> {
    let Some(folder) = config.database.checkpoints_folder() else {
        warnings.extend((!config.is_development() && !config.is_copy()).then(|| NO_LOG.to_owned()));
        return Ok(());
    };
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
        if !may_write && found.doubts == [Doubt::Behind] {
            found.doubts.clear();
            warnings
                .push(format!("the audit trail of {council} has lost events, as after a restore"));
        }
        if let count @ 1.. = found.waiting.len() - found.lost().count() {
            warnings.push(format!("a copy of the database has written {count} entries to the log of {council}; {TO_REVIEW}"));
        }
        problems.extend(found.problems());
    }
    match problems.is_empty() {
        true => Ok(()),
        false => Err(format!("data may be lost; after a restore run `permanence redactions apply`, and otherwise {TO_REVIEW}:\n{}", problems.join("\n")).into()),
    }
}

/// Drops the checkpoints that a copy has added to the server's folder, and returns their number.
pub(super) async fn drop_those_of_copies(
    config: &Config,
    store: &Store,
    council: &CouncilCode,
    checkpoints: &mut Vec<Checkpoint>,
) -> Result<usize, Failure> {
    let has_periods = checkpoints.iter().any(|it| it.period.is_some());
    let Some(folder) = config.database.checkpoints_folder().filter(|_| has_periods) else {
        return Ok(0);
    };
    let periods = Log::read(&folder, council)?.periods(council);
    let database = Database::read(store, council, false).await?;
    let (lineage, before) = (Lineage::new(&database, &periods), checkpoints.len());
    checkpoints.retain(|it| !it.period.is_some_and(|id| lineage.is_of_copy_elsewhere(id)));
    Ok(before - checkpoints.len())
}
