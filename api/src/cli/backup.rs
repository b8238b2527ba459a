//! `permanence backup` and `permanence restore`: copies of an SQLite database with its read journal.
//!
//! A backup is a folder with the file `permanence.db` and the folder `reads`, or that folder as one encrypted file.

mod encrypted;
mod series;
mod tar;

use std::fs;
use std::fs::File;
use std::io::{ErrorKind, Write};
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

use chrono::{DateTime, TimeDelta, Utc};
use clap::Args;
use permanence_os::files;
use permanence_service::config::Config;
use permanence_store::audit::recovery::recovery_record_in_txn;
use permanence_store::causes::with_causes;
use permanence_store::clock::Clock;
use permanence_store::{Location, Store, Tx, copies, private};

use self::encrypted::PlainCopy;
use super::{Failure, hints, in_use, runtime, verify};

pub(super) use self::encrypted::encryption;
pub use super::verify::verify;

const DATABASE: &str = "permanence.db";
const READS: &str = "reads";
const DAMAGED: &str =
    "the database is damaged, so no backup was made or removed; see docs/restoring.md";

/// Options of `permanence backup`.
#[derive(Debug, Args)]
pub struct BackupOptions {
    /// New folder for the backup, or new file if it is encrypted; with --keep, the folder of all backups
    #[arg(value_name = "PATH")]
    folder: PathBuf,
    /// Encrypt it for this public key of age, beside those of the configuration; can be repeated
    #[arg(long, value_name = "RECIPIENT")]
    encrypt_to: Vec<String>,
    /// Encrypt it for the public keys in this file, one on each line; can be repeated
    #[arg(long, value_name = "FILE")]
    recipients_file: Vec<PathBuf>,
    /// Add a dated backup to the folder, then remove the oldest that this option created there, so that N remain
    #[arg(long, value_name = "N")]
    keep: Option<NonZeroUsize>,
}

/// Options of `permanence restore`.
#[derive(Debug, Args)]
pub struct RestoreOptions {
    /// Folder with the backup, or its encrypted file
    #[arg(value_name = "PATH", required_unless_present = "record_only")]
    folder: Option<PathBuf>,
    /// File with the private key for an encrypted backup, as `age-keygen` writes it
    #[arg(long, value_name = "FILE")]
    identity: Option<PathBuf>,
    /// Replace an existing database; it is kept beside the new one
    #[arg(long)]
    replace: bool,
    /// Only record that the database was put back by other means, such as a snapshot of its disk
    #[arg(long, conflicts_with_all = ["folder", "replace", "identity"])]
    record_only: bool,
}

/// Copies the database and the read journal, also while the server works.
pub fn back_up(
    options: &BackupOptions,
    config: &Config,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let failed = config.failed_backup_file();
    let done = copy(options, config, out);
    // The alerts read this file. If it cannot be written, they still notice that the newest backup is old.
    drop(fs::remove_file(&failed));
    if done.is_err() && private::file().write(true).create_new(true).open(&failed).is_ok() {
        drop(private::give_to_owner_of(&config.database.reads_folder(), &failed));
    }
    done
}

fn copy(options: &BackupOptions, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let database = file_of(config)?;
    let encryption = encryption(config, &options.encrypt_to, &options.recipients_file)?;
    if matches!(database.try_exists(), Ok(false)) {
        return Err(Location::Sqlite(database).missing().into());
    }
    // The path must not end in a slash, or the unfinished backup would be put inside the folder.
    let path = options.folder.components().collect::<PathBuf>();
    let Some(keep) = options.keep else {
        write_backup(&database, &path, encryption, config, out)?;
        return note_success(&database, &path, config);
    };
    if config.copy {
        return Err(
            "`copy` is set, and --keep could remove backups of the live server; leave out --keep"
                .into(),
        );
    }
    let mut series = series::Series::open(&database, &path)?;
    series.remove_unfinished()?;
    let target = series.reserve(Clock::System.now(), encryption.is_some())?;
    write_backup(&database, &target, encryption, config, out)?;
    verify::before_pruning(config, out)?;
    note_success(&database, &target, config)?;
    series.prune(keep, out)
}

fn write_backup(
    database: &Path,
    target: &Path,
    encryption: Option<age::Encryptor>,
    config: &Config,
    out: &mut impl Write,
) -> Result<(), Failure> {
    if target.exists() {
        let kind = if encryption.is_some() { "file" } else { "folder" };
        return Err(format!("{} exists; a backup needs a new {kind}", target.display()).into());
    }
    // The backup is written under another name first, so that an interrupted backup does not look complete.
    let unfinished = unfinished(target);
    drop(copies::Unfinished(unfinished.clone()));
    let _unfinished = copies::Unfinished(unfinished.clone());
    let unwritable = |cause| explain(&format!("{} cannot be written", target.display()), &cause);
    private::create_folder(target.parent().unwrap_or(target)).map_err(unwritable)?;
    let failed = |cause: Failure| explain(&target.display().to_string(), cause.as_ref());
    let form = if encryption.is_some() { "an encrypted file" } else { "a plain folder" };
    let is_misnamed = encryption.is_none()
        && target.extension().is_some_and(|end| end.eq_ignore_ascii_case("age"));
    let size = match encryption {
        None => {
            private::create_folder(&unfinished).map_err(unwritable)?;
            write_folder(database, config, &unfinished).map_err(failed)?;
            fs::metadata(unfinished.join(DATABASE))?.len()
        }
        // SQLite can only write a plain copy, which stays on the disk of the server.
        Some(encryptor) => {
            let plain = PlainCopy::create(config)?;
            write_folder(database, config, plain.path()).map_err(failed)?;
            encrypted::encrypt(plain.path(), encryptor, &unfinished).map_err(unwritable)?;
            fs::metadata(&unfinished)?.len()
        }
    };
    fs::rename(&unfinished, target).map_err(unwritable)?;
    let (database, target) = (database.display(), target.display());
    writeln!(out, "Backed up {database} to {target} ({size} bytes). It is {form}.")?;
    if is_misnamed {
        writeln!(
            std::io::stderr(),
            "Warning: {target} is NOT encrypted, despite its name. Add --encrypt-to, or set `backup.encrypt_to`."
        )?;
    }
    Ok(())
}

fn unfinished(backup: &Path) -> PathBuf {
    let mut name = backup.as_os_str().to_owned();
    name.push(".unfinished");
    name.into()
}

/// Replaces the file from which the server reads the time and the folder of the newest backup.
fn note_success(database: &Path, backup: &Path, config: &Config) -> Result<(), Failure> {
    let (folder, file) = (config.database.reads_folder(), config.last_backup_file());
    let replace = || {
        permanence_service::data_files::create_folder(&folder)?;
        let mut note = tempfile::NamedTempFile::new_in(&folder)?;
        let backup = std::path::absolute(backup)?;
        // On a full disk this write fails, and the file's modification time still shows when the backup was made.
        drop(write!(note, "{}", backup.parent().unwrap_or(&backup).display()));
        note.persist(&file)?;
        private::give_to_owner_of(database, &file)
    };
    if let Err(cause) = replace().map_err(at(&file)) {
        writeln!(
            std::io::stderr(),
            "Warning: the alerts and the metrics will not show this backup: {cause}"
        )?;
    }
    Ok(())
}

/// Writes the files of a backup into an empty folder.
fn write_folder(database: &Path, config: &Config, folder: &Path) -> Result<(), Failure> {
    private::create_folder(&folder.join(READS))?;
    verify::add_checkpoints(database, folder)?;
    // The server may remove a journal during the copy, once its lines are in the database. A file that is open stays readable.
    let before = journals(&config.database.reads_folder())?;
    let copy = folder.join(DATABASE);
    copies::copy(database, &copy).map_err(|cause| match cause.is_damage() {
        true => explain(DAMAGED, &cause),
        false => explain("backup failed", &cause),
    })?;
    // SQLite can copy a damaged database without an error, and such a backup must not replace a good one.
    copies::check(&copy).map_err(|cause| explain(DAMAGED, &cause))?;
    let after = journals(&config.database.reads_folder())?;
    for (name, mut journal) in before.into_iter().chain(after) {
        let mut file = private::create_file(&folder.join(READS).join(name))?;
        std::io::copy(&mut journal, &mut file)?;
        file.sync_all()?;
    }
    Ok(files::sync(folder)?)
}

/// Puts a backup in the place of the configured database, and verifies its audit log.
///
/// # Errors
///
/// If the backup is damaged, a database exists and is not to be replaced, or a program uses it.
pub fn restore(
    options: &RestoreOptions,
    config: &Config,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let Some(given) = options.folder.as_deref().filter(|_| !options.record_only) else {
        return record_recovery(config, out);
    };
    let database = file_of(config)?;
    if let Some(message) = permanence_store::moving::has_moved(&database) {
        return Err(message.into());
    }
    in_use::refuse_shared_folder(config)?;
    let decrypt = || encrypted::decrypt(given, options.identity.as_deref(), config);
    let plain = given.is_file().then(decrypt).transpose()?;
    let backup = plain.as_ref().map_or(given, PlainCopy::path);
    let copy = backup.join(DATABASE);
    fs::metadata(given).map_err(|cause| {
        let hint = "name a folder or file that `permanence backup` wrote";
        format!("{}: {}", given.display(), hints::if_missing(&cause, hint))
    })?;
    if let Err(cause) = File::open(&copy)
        && cause.kind() != ErrorKind::NotFound
    {
        return Err(at(&copy)(cause).into());
    }
    if !copy.is_file() {
        return Err(format!("{} is not a backup: it has no {DATABASE}", given.display()).into());
    }
    copies::check(&copy).map_err(|cause| explain("the backup cannot be used", &cause))?;
    let saved_reads = journals(&backup.join(READS))?;
    if database.exists() && !options.replace {
        return Err(format!("{} exists; add --replace to replace it", database.display()).into());
    }
    let reads: PathBuf = config.database.reads_folder().components().collect();
    if let Some(folder) = database.parent() {
        permanence_service::data_files::create_folder(folder).map_err(at(folder))?;
    }
    let [database_aside, reads_aside] = aside([&database, &reads], Clock::System.now());
    let former = copies::put_back(&copy, &database, &database_aside)
        .map_err(|cause| match cause.is_damage() {
            true => explain("nothing was restored; stop the server, and move the database and its -wal file away", &cause),
            false => explain("nothing was restored; stop the server first", &cause),
        })?;
    if let Some(former) = former {
        writeln!(out, "The former database is now {}.", former.display())?;
        make_private(&former, 0o600, out)?;
    }
    if reads.exists() {
        fs::rename(&reads, &reads_aside)?;
        make_private(&reads_aside, 0o700, out)?;
    }
    private::create_folder(&reads).map_err(at(&reads))?;
    for (name, mut journal) in saved_reads {
        let mut file = private::create_file(&reads.join(&name))?;
        private::give_to_owner_of(&database, &reads.join(name))?;
        std::io::copy(&mut journal, &mut file)?;
        file.sync_all()?;
    }
    private::give_to_owner_of(&database, &reads)?;
    writeln!(out, "Restored {} from {}.", database.display(), given.display())?;
    let log = if config.copy { " LIVE_LOG" } else { "" };
    writeln!(
        out,
        "If data was removed, restricted or put on hold after the backup, run `permanence redactions review{log}` now."
    )?;
    verify::restored(backup, config, out)
}

/// Lets every council's audit log continue at positions that were never used.
fn record_recovery(config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let recorded = runtime()?.block_on(async {
        let store = Store::connect(&config.database.url).await?;
        store.write(async |tx: &mut Tx| recovery_record_in_txn(tx).await).await
    });
    recorded.map_err(|cause| explain("database", &cause))?;
    Ok(writeln!(out, "Recorded the restore in the audit log of every council.")?)
}

/// The path of the SQLite file itself, if the configuration names a link to it.
fn file_of(config: &Config) -> Result<PathBuf, Failure> {
    match Location::parse(&config.database.url)? {
        Location::Sqlite(file) => Ok(copies::target(&file)),
        Location::Postgres(_) => Err(
            "this command is for SQLite; for PostgreSQL use pg_dump and pg_restore, as docs/restoring.md describes".into(),
        ),
    }
}

/// Opens the files of the read journal, in which the server notes reads before they reach the audit log.
fn journals(folder: &Path) -> Result<Vec<(std::ffi::OsString, File)>, Failure> {
    let entries = match fs::read_dir(folder) {
        Err(missing) if missing.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.map_err(at(folder))?,
    };
    let mut found = Vec::new();
    for entry in entries {
        let entry = entry?;
        if entry.path().extension().is_none_or(|ending| ending != "reads") {
            continue;
        }
        match File::open(entry.path()) {
            Err(missing) if missing.kind() == ErrorKind::NotFound => {}
            file => found.push((entry.file_name(), file.map_err(at(&entry.path()))?)),
        }
    }
    Ok(found)
}

/// Finds unused names, with one common suffix, for the files that a restore replaces. The process id in the suffix keeps two
/// simultaneous restores apart.
fn aside(paths: [&Path; 2], mut time: DateTime<Utc>) -> [PathBuf; 2] {
    loop {
        let end = format!("replaced-{}-{}", time.format("%Y%m%dT%H%M%SZ"), std::process::id());
        let names = paths.map(|path| PathBuf::from(format!("{}.{end}", path.display())));
        if names.iter().all(|name| name.symlink_metadata().is_err()) {
            return names;
        }
        time += TimeDelta::seconds(1);
    }
}

/// Only the owner can change a mode, and the restore must not stop half way for that.
fn make_private(path: &Path, mode: u32, out: &mut impl Write) -> std::io::Result<()> {
    files::set_mode(path, mode)
        .or_else(|cause| writeln!(out, "Warning: {} keeps its mode: {cause}.", path.display()))
}

/// Returns a function that adds a file's path to an I/O error.
fn at(path: &Path) -> impl Fn(std::io::Error) -> String {
    move |cause| format!("{}: {cause}", path.display())
}

pub(super) fn explain(what: &str, cause: &dyn std::error::Error) -> String {
    format!("{what}: {}", with_causes(cause))
}
