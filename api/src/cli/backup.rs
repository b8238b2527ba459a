//! `permanence backup` and `permanence restore`: copies of an SQLite database with its read journal.
//!
//! A backup is a folder with the file `permanence.db` and the folder `reads`.

use std::fs;
use std::fs::File;
use std::io::{ErrorKind, Write};
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};

use chrono::{DateTime, Utc};
use clap::Args;
use permanence_service::config::Config;
use permanence_store::audit::recovery::recovery_record_in_txn;
use permanence_store::causes::with_causes;
use permanence_store::clock::Clock;
use permanence_store::{Location, Store, Tx, copies};

use super::{Failure, verify};

pub use super::verify::verify;

const DATABASE: &str = "permanence.db";
const READS: &str = "reads";

/// Options of `permanence backup`.
#[derive(Debug, Args)]
pub struct BackupOptions {
    /// New folder for the backup
    folder: PathBuf,
}

/// Options of `permanence restore`.
#[derive(Debug, Args)]
pub struct RestoreOptions {
    /// Folder with the backup
    #[arg(required_unless_present = "record_only")]
    folder: Option<PathBuf>,
    /// Replace an existing database; it is kept beside the new one
    #[arg(long)]
    replace: bool,
    /// Only record that the database was put back by other means, such as a snapshot of its disk
    #[arg(long, conflicts_with_all = ["folder", "replace"])]
    record_only: bool,
}

/// Copies the database and the read journal, also while the server works.
pub fn back_up(
    options: &BackupOptions,
    config: &Config,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let database = file_of(config)?;
    // Without a slash at its end, which would put the unfinished backup inside the folder.
    let folder = &options.folder.components().collect::<PathBuf>();
    if folder.exists() {
        return Err(format!("{} exists; a backup needs a new folder", folder.display()).into());
    }
    // An interrupted backup does not get the name of a complete one.
    let unfinished = PathBuf::from(format!("{}.unfinished", folder.display()));
    if unfinished.exists() {
        fs::remove_dir_all(&unfinished)?;
    }
    let _unfinished = copies::Unfinished(unfinished.clone());
    private_folder(&unfinished.join(READS))?;
    // The server can remove a journal whose lines are in the database. An open file stays complete.
    let before = journals(&config.database.reads_folder())?;
    let copy = unfinished.join(DATABASE);
    copies::copy(&database, &copy).map_err(|cause| explain("backup failed", &cause))?;
    let after = journals(&config.database.reads_folder())?;
    for (name, mut journal) in before.into_iter().chain(after) {
        let mut file = private_file(&unfinished.join(READS).join(name))?;
        std::io::copy(&mut journal, &mut file)?;
        file.sync_all()?;
    }
    File::open(&unfinished)?.sync_all()?;
    fs::rename(&unfinished, folder)?;
    let size = fs::metadata(folder.join(DATABASE))?.len();
    writeln!(out, "Backed up {} to {} ({size} bytes).", database.display(), folder.display())?;
    Ok(())
}

/// Puts a backup in the place of the configured database, and verifies its audit trail.
///
/// # Errors
///
/// If the backup is damaged, a database exists and is not to be replaced, or a program uses it.
pub fn restore(
    options: &RestoreOptions,
    config: &Config,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let Some(backup) = options.folder.as_deref().filter(|_| !options.record_only) else {
        return record_recovery(config, out);
    };
    let database = file_of(config)?;
    let copy = backup.join(DATABASE);
    if !copy.is_file() {
        return Err(format!("{} is not a backup: it has no {DATABASE}", backup.display()).into());
    }
    copies::check(&copy).map_err(|cause| explain("the backup cannot be used", &cause))?;
    if database.exists() && !options.replace {
        return Err(format!("{} exists; add --replace to replace it", database.display()).into());
    }
    let now = Clock::System.now();
    if let Some(folder) = database.parent() {
        fs::create_dir_all(folder)?;
    }
    let former = copies::put_back(&copy, &database, &aside(&database, now))
        .map_err(|cause| match cause.is_damage() {
            true => explain("nothing was restored; stop the server, and move the database and its -wal file away", &cause),
            false => explain("nothing was restored; stop the server first", &cause),
        })?;
    if let Some(former) = former {
        writeln!(out, "The former database is now {}.", former.display())?;
    }
    let reads = config.database.reads_folder();
    if reads.exists() {
        fs::rename(&reads, aside(&reads, now))?;
    }
    private_folder(&reads)?;
    for (name, mut journal) in journals(&backup.join(READS))? {
        let mut file = private_file(&reads.join(name))?;
        std::io::copy(&mut journal, &mut file)?;
        file.sync_all()?;
    }
    writeln!(out, "Restored {} from {}.", database.display(), backup.display())?;
    verify::restored(backup, config, out)
}

/// Lets every council's audit trail continue at positions that were never used.
fn record_recovery(config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let recorded = runtime.block_on(async {
        let store = Store::connect(&config.database.url).await?;
        store.write(async |tx: &mut Tx| recovery_record_in_txn(tx).await).await
    });
    recorded.map_err(|cause| explain("database", &cause))?;
    Ok(writeln!(out, "Recorded the restore in the audit trail of every council.")?)
}

/// The path of the SQLite file itself, if the configuration names a link to it.
fn file_of(config: &Config) -> Result<PathBuf, Failure> {
    match Location::parse(&config.database.url)? {
        Location::Sqlite(file) => Ok(copies::target(&file)),
        Location::Postgres(_) => Err(
            "this command is for SQLite; for PostgreSQL use pg_dump and pg_restore, as docs/postgresql.md describes".into(),
        ),
    }
}

/// The files of a read journal, opened.
fn journals(folder: &Path) -> Result<Vec<(std::ffi::OsString, File)>, Failure> {
    let entries = match fs::read_dir(folder) {
        Err(missing) if missing.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries?,
    };
    let mut found = Vec::new();
    for entry in entries {
        let entry = entry?;
        if entry.path().extension().is_none_or(|ending| ending != "reads") {
            continue;
        }
        match File::open(entry.path()) {
            Err(missing) if missing.kind() == ErrorKind::NotFound => {}
            file => found.push((entry.file_name(), file?)),
        }
    }
    Ok(found)
}

fn aside(path: &Path, now: DateTime<Utc>) -> PathBuf {
    PathBuf::from(format!("{}.replaced-{}", path.display(), now.format("%Y%m%dT%H%M%SZ")))
}

fn private_folder(path: &Path) -> std::io::Result<()> {
    fs::DirBuilder::new().recursive(true).mode(0o700).create(path)
}

fn private_file(path: &Path) -> std::io::Result<File> {
    File::options().write(true).create(true).truncate(true).mode(0o600).open(path)
}

pub(super) fn explain(what: &str, cause: &dyn std::error::Error) -> String {
    format!("{what}: {}", with_causes(cause))
}
