//! The commands of the program, one in each file.

pub mod backup;
pub mod config;
pub mod coverage;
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
mod remote;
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
#[derive(Debug, Parser)]
#[command(name = "permanence", version = version())]
struct Cli {
    /// Configuration file; see `permanence.toml` in the repository for all keys
    #[arg(long, global = true, env = "PERMANENCE_CONFIG")]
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
    Sandbox(sandbox::Options),
    /// Start a server with invented children
    Demo(demo::Options),
    /// Write the list of overdue children from a council's files, without a server
    Report(report::Options),
    /// Start the server; SIGHUP reloads the councils' rules
    Serve {
        #[command(flatten)]
        rulebooks: Rulebooks,
        /// Start although entries of the destruction log cannot be applied, to correct the records that they need
        #[arg(long)]
        repair: bool,
        /// Run `migrate` first
        #[arg(long)]
        migrate: bool,
    },
    /// Update the database schema to this version
    Migrate {
        /// Create an empty database, also if these settings have had one before
        #[arg(long)]
        new: bool,
        /// Fail if there is no database; the package's service uses this
        #[arg(long, conflicts_with = "new")]
        existing: bool,
    },
    /// Create an access token with the development key
    Token(token::Options),
    /// Import files into a running service
    Import(import::Options),
    /// Work on a council's rulebook
    Rulebook(rulebook::Options),
    /// Check a council's plugin, or create a new one
    Plugin(plugin::Options),
    /// Show how each clause of the loaded councils is implemented, and run the stories that prove it
    Coverage(coverage::Options),
    /// Write invented children for `evaluate`, or the files of an invented council
    Invent(invent::Options),
    /// Evaluate exceptions and checkpoints for many children, one JSON document on each line
    Evaluate(evaluate::Options),
    /// Check the configuration and everything that it names
    Config(config::Options),
    /// Ask the server of this configuration whether it is ready
    Health(health::Options),
    /// Perform scheduled tasks
    Jobs(jobs::Options),
    /// Copy an SQLite database, also while the server works
    Backup(backup::BackupOptions),
    /// Put a backup of an SQLite database in its place
    Restore(backup::RestoreOptions),
    /// Verify the audit trail and the records of every council in the database
    Verify(verify::Options),
    /// Print a checkpoint of each council's audit trail, to keep elsewhere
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
                run(&Cli {
                    config: cli.config.clone(),
                    command: Command::Migrate { new: false, existing: false },
                })?;
            }
            let (file, again) = (cli.config.clone(), rulebooks.clone());
            let read = move || Ok(again.apply(Config::load(file.as_deref(), std::env::vars())?));
            serve::run_with(rulebooks.apply(config), *repair, read)
        }
        Command::Jobs(options) => jobs::run(options, config()?, &mut stdout()),
        Command::Migrate { new, existing } => {
            let config = config()?;
            migrate::refuse_other_database(&config)?;
            if *existing {
                losses::require_database(config.database.url_for_migrations())?;
            } else if !new {
                losses::refuse_missing_database(&config, config.database.url_for_migrations())?;
            }
            Ok(migrate::run(config.database.url_for_migrations(), &mut stdout())?)
        }
        Command::Openapi(options) => openapi::run(options),
        Command::Plugin(options) => plugin::run(options, &mut stdout()),
        Command::Token(options) => token::run(options, &config()?, &mut stdout()),
        Command::Verify(options) => verify::run(options, &config()?, &mut stdout()),
    }
}
