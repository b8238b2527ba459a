//! `permanence database move`: moves a stopped SQLite installation into an empty PostgreSQL database.

use std::io::{IsTerminal as _, Write, stderr, stdin};
use std::path::Path;

use clap::{Args, Subcommand};
use indicatif::ProgressBar;
use permanence_service::config::Config;
use permanence_store::causes::with_causes;
use permanence_store::moving::{Progress, Source, has_moved, set_aside};
use permanence_store::{Location, Store, contents};

use super::backup::explain;
use super::{Failure, losses, runtime, verify};

/// Options of `permanence database`.
#[derive(Debug, Args)]
pub struct Options {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Copy the SQLite database of a stopped server into an empty PostgreSQL database, with all its councils
    ///
    /// The command verifies the source, copies it in one transaction, compares every row, and verifies the copy. Only
    /// then does it rename the SQLite file. It deletes nothing. After a failure or an interruption, run it again.
    ///
    /// There is no way back to SQLite, and no merge into a database that has records.
    Move {
        /// URL of the PostgreSQL database, with the role that is to own the tables; `-` reads it from standard input
        #[arg(long, value_name = "URL", env = "PERMANENCE_MOVE_TO", hide_env_values = true)]
        to: String,
    },
}

pub(super) fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let Command::Move { to } = &options.command;
    let url = match to.as_str() {
        "-" => {
            if stdin().is_terminal() {
                write!(stderr(), "URL of the PostgreSQL database: ")?;
            }
            stdin().lines().next().transpose()?.unwrap_or_default()
        }
        url => url.to_owned(),
    };
    move_to(url.trim(), config, out)
}

/// Moves the configured SQLite database to this URL.
///
/// # Errors
///
/// If the source is in use or does not verify, or the target has other records. The source then stays in its place.
pub fn move_to(url: &str, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let Location::Sqlite(file) = Location::parse(&config.database.url)? else {
        return Err("`database.url` must still name the SQLite file; only SQLite can be moved to PostgreSQL".into());
    };
    if !matches!(Location::parse(url), Ok(Location::Postgres(_))) {
        return Err("--to: expected a URL such as `postgres://user:password@host/name`".into());
    }
    let is_new = runtime()?.block_on(contents::is_missing(url));
    let is_new = is_new.map_err(|it| about_target(&explain("--to", &it)))?;
    if has_moved(&file).is_some() {
        return match is_new {
            false => say_what_is_left(&file, config, out),
            true => Err("the database has moved to another PostgreSQL database already, and the SQLite file lacks all later \
                changes; copy that one with pg_dump"
                .into()),
        };
    }
    if !file.exists() {
        return Err(Location::Sqlite(file).missing().into());
    }
    if set_aside(&file).exists() {
        let left = set_aside(&file);
        return Err(format!(
            "{} is left from an earlier move; put it elsewhere first",
            left.display()
        )
        .into());
    }
    let not_moved = |cause: Failure| explain("the database has not moved", cause.as_ref());
    let source = copy(&file, url, config, out).map_err(not_moved)?;
    source.set_aside().map_err(|cause| not_moved(cause.into()))?;
    say_what_is_left(&file, config, out)
}

/// Adapts an error about the target database. The store's hints name the server's settings, which still describe SQLite.
fn about_target(message: &str) -> String {
    message.replace("`database.migration_url`", "--to").replace("`database.url`", "--to")
}

/// Copies the SQLite file into the target database. Returns the source, which is still locked.
fn copy(file: &Path, url: &str, config: &Config, out: &mut impl Write) -> Result<Source, Failure> {
    drop(Source::lock(file)?);
    writeln!(out, "Verifying {} ...", file.display())?;
    runtime()?.block_on(async {
        // This records a restore that no server has seen yet.
        losses::require_nothing_waiting(config, &Store::connect(&config.database.url).await?)
            .await?;
        verify::require_intact(config, &Store::for_reading(file)?, out).await
    })?;
    let mut source = Source::lock(file)?;
    writeln!(out, "Copying and comparing the tables ...")?;
    let (bar, mut rows) = (ProgressBar::new(0), 0);
    let copied = source.copy_to(url, &mut |progress| {
        let line = match progress {
            Progress::Begun(all) => return bar.set_length(all),
            Progress::Read(count) => return bar.inc(count),
            Progress::Proved(_, 0) => return,
            Progress::Proved(table, count) => {
                rows += count;
                format!("{table}: {count} row(s)")
            }
            Progress::NotFilled(table) => {
                format!("{table}: is only in PostgreSQL, and stays as it is")
            }
        };
        // A closed terminal must not end the copy.
        drop(bar.suspend(|| writeln!(stderr(), "  {line}")));
    });
    bar.finish_and_clear();
    copied.map_err(|it| about_target(&with_causes(&it)))?;
    writeln!(
        out,
        "All {rows} rows are the same in PostgreSQL, with the heads of the audit logs. Verifying the copy ..."
    )?;
    runtime()?.block_on(async {
        let store = Store::connect(url).await?;
        verify::require_intact(config, &store, out).await?;
        losses::compare(config, &store, false, &mut Vec::new()).await
    })?;
    Ok(source)
}

fn say_what_is_left(file: &Path, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    // The default of this folder follows from the database, and it can have reads that are not in the audit log yet.
    let reads = match config.database.reads.is_empty() {
        true => format!(
            " Set `database.reads` to {}.",
            std::path::absolute(config.database.reads_folder())?.display()
        ),
        false => String::new(),
    };
    Ok(writeln!(
        out,
        "The database has moved to PostgreSQL. Before you start the server:\n\
        1. Set `database.url` to the new database, and `database.migration_url` if another role owns the tables.{reads} Keep all \
        other settings, folders and keys. Then run `permanence config check`.\n\
        2. The nightly backup works only for SQLite. Run `systemctl disable --now permanence-backup.timer`, and schedule pg_dump; \
        see docs/restoring.md.\n\
        The SQLite file is now {}. Later redactions and disposals will not reach it, so delete it and the old backups \
        once you have a backup of PostgreSQL. There is no way back.",
        set_aside(file).display()
    )?)
}
