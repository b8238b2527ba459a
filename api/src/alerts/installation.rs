//! The operator's alerts that need only the configuration and this machine's files: backups, the export, free disk space, and
//! settings that are meant for tests.

use std::fs::{File, TryLockError};
use std::path::{Path, PathBuf};
use std::{fs, io};

use chrono::{DateTime, TimeDelta, Utc};
use itertools::Itertools as _;
use permanence_imports::folders::EXPORT_FAILED;
use permanence_service::config::Config;
use permanence_store::Location;
use permanence_store::clock::Clock;

use super::{Alert, local};

/// One day between nightly backups, and two hours for the backup itself.
const MAX_BACKUP_AGE: TimeDelta = TimeDelta::hours(26);

/// The variable with the share of a disk that must be free, and its default.
const MIN_FREE_PERCENT: (&str, u64) = ("PERMANENCE_MIN_FREE_PERCENT", 10);

const TAKE_BACKUP: &str = "`systemctl start permanence-backup`";

pub(super) struct Disk {
    pub(super) folder: PathBuf,
    pub(super) free: u64,
    total: u64,
}

pub(super) fn alerts(config: &Config) -> Vec<Alert> {
    let mut alerts = Vec::from_iter(config.copy_warning().map(|it| Alert::new("test_setting", it)));
    alerts.extend(backup(config).filter(|_| !config.copy));
    alerts.extend(full_disks(config));
    for folder in &config.imports.folders {
        let mark = folder.path.join(EXPORT_FAILED);
        let is_running = File::open(&mark)
            .is_ok_and(|it| matches!(it.try_lock_shared(), Err(TryLockError::WouldBlock)));
        alerts.extend(modified(&mark).filter(|_| !is_running).map(|at| {
            let text = format!(
                "The export of {} imported nothing. Read the cause with `journalctl -u permanence-export`, fix it, and run `permanence-export`.",
                local(at)
            );
            Alert::new("export_failed", text).of(&folder.council)
        }));
    }
    alerts
}

fn modified(file: &Path) -> Option<DateTime<Utc>> {
    file.symlink_metadata().and_then(|it| it.modified()).ok().map(DateTime::from)
}

/// The age of a backup is measured in real time, even if the server's clock is fixed.
fn backup(config: &Config) -> Option<Alert> {
    let last = config.last_backup();
    if let Some(at) = modified(&config.failed_backup_file()).filter(|at| Some(*at) > last) {
        let text = format!(
            "The backup of {} failed. Read the cause with `journalctl -u permanence-backup`, fix it, and run {TAKE_BACKUP}.",
            local(at)
        );
        return Some(Alert::new("backup_failed", text));
    }
    let state = match last {
        Some(at) if Clock::System.now() - at <= MAX_BACKUP_AGE => return None,
        Some(at) => format!("The newest backup is from {}", local(at)),
        None => "There is no backup yet".to_owned(),
    };
    let text = format!(
        "{state}. Run {TAKE_BACKUP}, and check that backups are scheduled; see docs/restoring.md."
    );
    Some(Alert::new("backup_old", text))
}

pub(crate) fn min_free_percent() -> io::Result<u64> {
    let (name, default) = MIN_FREE_PERCENT;
    let Ok(text) = std::env::var(name) else { return Ok(default) };
    let percent = text.parse().ok().filter(|percent| *percent <= 100);
    percent.ok_or_else(|| io::Error::other(format!("{name} must be a number from 0 to 100")))
}

/// The folders that the server and its backups write to, as far as they exist.
pub(super) fn disks(config: &Config) -> Vec<Disk> {
    let database = match Location::parse(&config.database.url) {
        Ok(Location::Sqlite(file)) => {
            file.canonicalize().ok().and_then(|it| Some(it.parent()?.to_owned()))
        }
        _ => None,
    };
    let backups = fs::read_to_string(config.last_backup_file()).ok().map(PathBuf::from);
    let own = [
        database,
        Some(config.database.reads_folder()),
        Some(config.database.scratch_folder()),
        config.destruction_log(),
        backups,
    ];
    let watched = config.imports.folders.iter().map(|it| it.path.clone());
    let folders = own.into_iter().flatten().chain(watched).filter_map(|it| it.canonicalize().ok());
    let disk = |folder: PathBuf| {
        let (free, total) = permanence_os::files::free_and_total_bytes(&folder).ok()?;
        Some(Disk { folder, free, total })
    };
    folders.unique().filter_map(disk).collect()
}

fn full_disks(config: &Config) -> Vec<Alert> {
    let least = min_free_percent().unwrap_or(MIN_FREE_PERCENT.1);
    let percent = |it: &Disk| it.free.saturating_mul(100).checked_div(it.total);
    let full = disks(config).into_iter().filter(|it| percent(it).is_some_and(|free| free < least));
    // Folders on the same disk are recognised by their equal size.
    let alert = |disk: Disk| {
        let text = format!(
            "The disk of {} has only {}% free ({} MiB). Enlarge it, or delete files that are not the server's.",
            disk.folder.display(),
            percent(&disk).unwrap_or_default(),
            disk.free >> 20
        );
        Alert::new("disk_full", text)
    };
    full.unique_by(|it| it.total >> 20).map(alert).collect()
}
