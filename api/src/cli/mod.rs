//! The commands of the program, one in each file.

pub mod backup;
pub mod config;
pub mod coverage;
pub mod database;
pub mod demo;
pub mod evaluate;
mod health;
mod hints;
pub mod import;
mod in_use;
pub mod invent;
mod isolated;
pub mod jobs;
mod losses;
pub mod migrate;
pub mod openapi;
pub mod plugin;
mod redactions;
mod reload;
pub mod report;
pub mod rulebook;
pub(crate) mod rulebooks;
mod sandbox;
pub mod secrets;
pub mod serve;
pub mod token;
pub mod verify;

use std::io::{Write, stderr, stdout};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Parser, Subcommand};
use permanence_service::config::{Config, ConfigError};
use permanence_store::causes::with_causes;
use permanence_store::migrations::FORMAT;

use self::rulebooks::Rulebooks;

/// Permanence panels of English councils, under each council's own policy.
///
/// To try the API, begin with `permanence sandbox`. `permanence help COMMAND` describes a command in full.
///
/// Write a DATE as 2026-03-31. Every command accepts --config, but `import`, `openapi`, `plugin` and `sandbox` do not
/// read the file.
#[derive(Debug, Parser)]
#[command(name = "permanence", version = version())]
struct Cli {
    /// Configuration file; `permanence.toml` in the repository has all keys
    #[arg(long, global = true, value_name = "FILE", env = "PERMANENCE_CONFIG")]
    config: Option<PathBuf>,
    #[command(subcommand)]
    command: Command,
}

fn version() -> &'static str {
    format!("{} (database format {FORMAT})", env!("CARGO_PKG_VERSION")).leak()
}

// `--help` has this order: first steps, data and rules, then the care of a server.
#[derive(Debug, Subcommand)]
enum Command {
    /// Start a server for tests: one small council, a token for each role, a reset and a movable clock
    ///
    /// With the release files it also serves the example screens. To look at them, add --england.
    ///
    /// On Windows, a sandbox that is killed leaves `sandbox.json` behind. The next sandbox replaces that file.
    Sandbox(sandbox::Options),
    /// Start a server with invented children
    ///
    /// The server runs in development mode, and the command prints an access token. To try the API or to test a client,
    /// use `permanence sandbox`.
    ///
    /// One webhook fails on purpose, as an example. So the server does not log failed deliveries;
    /// `listWebhookDeliveries` shows them.
    Demo(demo::Options),
    /// Write the weekly list from a council's files, without a server
    ///
    /// The command lists the rows that it cannot read, and carries on. It warns you if most children are overdue, or if
    /// the data on a child in care is over 14 days old. Without Annex A list 10, a policy's clauses on matches with
    /// adopters are not checked.
    ///
    /// In Annex A list 8, "other" and a parallel plan each count as a plan. That list has only the latest review, so
    /// earlier reviews since the last return are unknown. Moves since the last return are counted from the list's
    /// number of placements.
    ///
    /// Names come from an SSD extract, from your own table, or from columns that you add to Annex A list 8: "Name", or
    /// "Forename" and "Surname". To list siblings together, add a column "Family identifier" to list 8 or 10, or set
    /// the fact `siblingGroupId`.
    ///
    /// Prefer the workbook for --since. The .html page has no answers, has notes only with --names, and does not hold
    /// every child, so it can miss a change that was entered late. A move or a match dated over three months ago counts as a correction, not as a change. "No longer
    /// known" means that the new files lack the child, or no longer show whether the child is overdue.
    ///
    /// A workbook whose notes were not read is never overwritten. An accepted delay ends if no copy has its row. What was
    /// typed for a child whom the files lack is kept for a year.
    ///
    /// On Windows, nothing is written while Excel has an output file open. On Linux, only you can read the output
    /// files. The command works in a private folder below `TMPDIR`, which it removes at the end. After `kill -9` or a
    /// power failure, delete `permanence-report-*` there.
    Report(report::Options),
    /// Start the server; SIGHUP reloads the councils' rules
    ///
    /// SIGTERM stops the server. It accepts --rulebook only in development mode, which `PERMANENCE__MODE=development`
    /// turns on.
    ///
    /// The variable `PERMANENCE_MEMORY_LIMIT_MIB`, such as 512, limits the server's memory (Linux's `RssAnon`). By
    /// default there is no limit. Above 70% of the limit, the scheduled jobs no longer calculate findings in advance.
    /// Above 80%, the server drops the findings of the councils that have been idle longest, and logs each council.
    /// Their next weekly list is slower. Rulebooks, open requests and the council that was used last always stay in
    /// memory. If they exceed the limit, the server only warns.
    Serve {
        #[command(flatten)]
        rulebooks: Rulebooks,
        /// Start although entries of the destruction log cannot be applied, to correct the records that they need
        #[arg(long)]
        repair: bool,
        /// Run `migrate` first, as the container image does
        #[arg(long)]
        migrate: bool,
    },
    /// Create the database's tables, or update them to this version
    ///
    /// The command prints the path of a new SQLite file, and each panel without an appointed chair. Several servers
    /// can safely migrate one PostgreSQL database at the same time.
    ///
    /// The systemd service never creates a database, so that it cannot start empty just because a disk is not mounted.
    /// Run `migrate --new` before its first start.
    ///
    /// If an upgrade says that the database is missing, or "Created a new, empty database", this command did not find
    /// your database. Check --config and `database.url`.
    ///
    /// If an upgrade says "its destruction log is missing", you have also moved the database, such as with a dump.
    /// Bring the old folder `database.checkpoints` along.
    Migrate {
        /// Create an empty database, also if these settings have had one before
        #[arg(long)]
        new: bool,
        /// Fail if there is no database; the systemd service uses this
        #[arg(long, conflicts_with = "new")]
        existing: bool,
    },
    /// Print an access token; this works only in development mode
    Token(token::Options),
    /// Import files into a running server
    ///
    /// Workbooks: save formulas with their results. A merged cell counts for each of its rows, but only for its first
    /// column. An .xls file can have at most 128 MiB.
    ///
    /// Dates: a time with a zone is converted to the day in England, except that midnight keeps its date. In your own
    /// tables, the month comes first only if the table has at least three dates like 01/30/2025, and none like
    /// 30/01/2025. A day in a file's name is ignored if it is in the future, or if the file has a later date other than
    /// that of a review.
    ///
    /// Annex A: lists of different children, such as one for each team, are read as one list.
    ///
    /// Dates of birth: a new date is accepted as a correction if the same source repeats the first day, last day or id
    /// of one of the child's episodes. It is also accepted if the dates of care fit together and only the day, the
    /// month or the year differs, or day and month are swapped.
    ///
    /// With --complete, a new date of birth is used unless a user set the date or created the case. The records of a
    /// missing child or table stay. If a child has no episode, or the table of reviews is empty, the stored records
    /// stay until you add --confirm.
    Import(import::Options),
    /// Work on a council's rulebook
    Rulebook(rulebook::Options),
    /// Check a council's plugin, or create a new one
    Plugin(plugin::Options),
    /// Show how each clause of the loaded councils is implemented, and run the stories that prove it
    ///
    /// The command fails if a clause is not implemented, or if a story fails.
    ///
    /// With --json, `proofs` has each clause's story, or the reason why it has none. `rulebook explain --page` shows
    /// the same results, but assumes that the stories pass.
    ///
    /// Two variations check less than the plain story: `moved` does not check reports, and `day-passes` stops comparing
    /// dates once it has moved the clock.
    ///
    /// A story whose clauses read a plan or a placement also runs for a child who left care 80 days before and has come
    /// back. That child's earlier time in care has a plan, a review, a meeting and every date that the clauses read.
    Coverage(coverage::Options),
    /// Write invented children for `evaluate`, or the files of an invented council
    ///
    /// Without --files, the children go to standard output, one on each line.
    ///
    /// With --files, the command names more children than `report` finds overdue under the law alone. Some of their
    /// delays, such as a year with parents under a care order, pass only limits that councils set.
    Invent(invent::Options),
    /// Calculate findings and due dates for many children, without a server or a database
    ///
    /// The command writes one line of JSON for each child, and the totals to standard error. Its memory use does not
    /// grow with the file. If it rejects a line, it still evaluates the others, and then fails.
    Evaluate(evaluate::Options),
    /// Check the configuration and everything that it names
    Config(config::Options),
    /// Ask the server of this configuration whether it is ready
    ///
    /// The command prints the server's answer, and fails if the server is not ready.
    Health(health::Options),
    /// Run the scheduled jobs
    Jobs(jobs::Options),
    /// Copy an SQLite database, also while the server works
    ///
    /// A backup gets its name only when it is complete and has passed SQLite's integrity check.
    ///
    /// --keep removes only the backups that it created, which it lists beside the database, such as in
    /// `permanence.db.backups`. If that file is lost, or you move the backups or the database, delete the earlier
    /// backups yourself.
    ///
    /// Without a key the backup is a plain folder, even if its name ends in `.age`. With a key, the command needs room
    /// for a plain copy in `database.scratch`. If a crash leaves that copy behind, the next encrypted backup removes
    /// it. SSH keys and passphrases are not supported.
    Backup(backup::BackupOptions),
    /// Put a backup of an SQLite database in its place
    Restore(backup::RestoreOptions),
    /// Move an SQLite database to PostgreSQL
    Database(database::Options),
    /// Verify the audit log and the records of every council in the database
    ///
    /// The command works while the server runs, and prints only tables and ids, never content.
    ///
    /// It fails if an audit log is broken, an audit checkpoint is not in it, a record differs from it, or the database
    /// may have lost an entry of the destruction log. It also fails if it can verify nothing: the database does not
    /// exist, needs `migrate`, or is from a newer version.
    ///
    /// The file for --checkpoint has lines of the form `permanence-checkpoint COUNCIL POSITION HASH TIME`. The time is
    /// optional, and an unknown position is `-`. The file can have several councils, empty lines, and comments that
    /// begin with `#`. Each backup has such a file, `checkpoints.txt`, and `permanence checkpoint` prints such lines.
    /// The check fails for a council that is in the file but not in the database. It skips lines that a copy of the
    /// database wrote to `database.checkpoints`.
    ///
    /// After a restore, audit checkpoints that are newer than the backup fail. If you know of that restore, put `#`
    /// before them.
    ///
    /// Give --continue a file of its own, because the server writes its audit checkpoints without verifying the events
    /// before them.
    Verify(verify::Options),
    /// Print a checkpoint of each council's audit log, to keep elsewhere
    Checkpoint,
    /// Write the destruction log, apply it after a restore, or review the entries that the database lacks
    Redactions(redactions::Options),
    /// Work on the secrets that `secrets.key_file` protects
    Secrets(secrets::Options),
    /// Write the API description, or check that the committed file is up to date
    Openapi(openapi::Options),
    /// Add the PDF file on standard input to a pack; the program starts this itself
    #[command(hide = true)]
    AppendPaper { first: u32 },
    /// Read the workbook on standard input; the program starts this itself
    #[command(hide = true)]
    ConvertWorkbook,
}

/// Loads the configuration and applies the settings of the whole process, such as bank holidays.
pub(crate) fn configured(
    file: Option<&Path>,
    environment: impl Iterator<Item = (String, String)>,
) -> Result<Config, ConfigError> {
    let config = Config::load(file, environment)?;
    config.set_bank_holidays()?;
    Ok(config)
}

pub(crate) type Failure = Box<dyn std::error::Error>;

/// A runtime on this thread, for a command that serves no requests.
fn runtime() -> std::io::Result<tokio::runtime::Runtime> {
    tokio::runtime::Builder::new_current_thread().enable_all().build()
}

/// Takes over the signals that would end the process. The returned future is ready at the first of them.
fn stop_signal(runtime: &tokio::runtime::Runtime) -> std::io::Result<impl Future + Send + use<>> {
    let _inside = runtime.enter();
    permanence_os::signals::stop()
}

pub fn main() -> ExitCode {
    let cli = Cli::try_parse_from(permanence_os::process::begin())
        .unwrap_or_else(|error| hints::with_token_tip(error).exit());
    permanence_returns::isolate_workbooks(isolated::convert_in_child);
    permanence_pages::isolate_papers(isolated::append_in_child);
    match run(&cli) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            // Ignore errors here: there is no other place to report them.
            let _ = writeln!(stderr(), "permanence: {}", with_causes(failure.as_ref()));
            match failure.downcast_ref::<import::Incomplete>() {
                Some(_) => ExitCode::from(import::INCOMPLETE),
                None => ExitCode::FAILURE,
            }
        }
    }
}

fn run(cli: &Cli) -> Result<(), Failure> {
    let config = || configured(cli.config.as_deref(), std::env::vars());
    match &cli.command {
        Command::AppendPaper { first } => isolated::paper(*first),
        Command::Backup(options) => backup::back_up(options, &config()?, &mut stdout()),
        Command::Checkpoint => verify::checkpoint(&config()?, &mut stdout()),
        Command::Config(options) => config::run(options, &config()?, &mut stdout()),
        Command::ConvertWorkbook => isolated::workbook(),
        Command::Coverage(options) => coverage::run(options, &config()?, &mut stdout()),
        Command::Database(options) => database::run(options, &config()?, &mut stdout()),
        Command::Evaluate(options) => evaluate::run(options, &config()?, &mut stdout()),
        Command::Health(options) => health::run(options, &config()?, &mut stdout()),
        Command::Invent(options) => invent::run(options, &config()?, &mut stdout()),
        Command::Demo(options) => demo::run(options, cli.config.as_deref(), &mut stdout()),
        Command::Import(options) => import::run(options, &mut stdout()),
        Command::Redactions(options) => redactions::run(options, &config()?, &mut stdout()),
        Command::Report(options) => report::run(options, config()?, &mut stdout()),
        Command::Restore(options) => backup::restore(options, &config()?, &mut stdout()),
        Command::Rulebook(options) => rulebook::run(options, config()?, &mut stdout()),
        Command::Sandbox(options) => sandbox::run(options, cli.config.as_deref(), &mut stdout()),
        Command::Secrets(options) => secrets::run(options, &config()?, &mut stdout()),
        Command::Serve { rulebooks, repair, migrate } => {
            let config = config()?;
            if !rulebooks.files.is_empty() && !config.is_development() {
                return Err(rulebooks::ONLY_IN_DEVELOPMENT.into());
            }
            if *migrate {
                migrate_database(&config, false, false)?;
            }
            let (file, again) = (cli.config.clone(), rulebooks.clone());
            let read = move || Ok(again.apply(Config::load(file.as_deref(), std::env::vars())?));
            serve::run(rulebooks.apply(config), *repair, read)
        }
        Command::Jobs(options) => jobs::run(options, config()?, &mut stdout()),
        Command::Migrate { new, existing } => {
            let config = config()?;
            migrate_database(&config, *new, *existing)?;
            Ok(migrate::name_panels_without_chair(&config, &mut stdout())?)
        }
        Command::Openapi(options) => openapi::run(options),
        Command::Plugin(options) => plugin::run(options, &mut stdout()),
        Command::Token(options) => token::run(options, &config()?, &mut stdout()),
        Command::Verify(options) => verify::run(options, &config()?, &mut stdout()),
    }
}

fn migrate_database(config: &Config, is_new: bool, must_exist: bool) -> Result<(), Failure> {
    let database = config.database.url_for_migrations();
    migrate::refuse_other_database(config)?;
    if must_exist {
        losses::require_database(database)?;
    } else if !is_new {
        losses::refuse_missing_database(config, database)?;
    }
    Ok(migrate::run(database, &mut stdout())?)
}
