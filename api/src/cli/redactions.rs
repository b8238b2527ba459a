//! `permanence redactions`: writes the destruction log, and applies it again after a restore. Other commands check it here.

use std::collections::BTreeSet;
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use permanence_case_file::redactions::log::{self, Line};
use permanence_case_file::redactions::overwrite::overwrite;
use permanence_case_file::redactions::restore::{Log, Outcome};
use permanence_service::config::Config;
use permanence_service::{ServiceError, Services};
use permanence_store::audit::audit_councils;
use permanence_store::causes::with_causes;
use permanence_store::clock::Clock;
use permanence_store::ids::RedactionId;
use permanence_store::{Conn, Moment, Store};

use super::Failure;
use super::backup::explain;

const NO_LOG: &str = "`database.checkpoints` is not set, so a restore would bring removed data back and lift later restrictions and holds";
const TO_REPAIR: &str =
    "To correct the records, start with `permanence serve --repair`; see docs/data-protection.md.";

/// Options of the command.
#[derive(Debug, Args)]
pub(crate) struct Options {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Write the approved redactions, the restrictions and the holds of every council, one line of JSON for each
    Export,
    /// Repeat the redactions, restrictions and holds of these logs that the database lacks; run it after a restore
    Apply {
        /// Output of `export`, a file `COUNCIL.destruction.jsonl`, or a folder of such files. Default: `database.checkpoints`
        #[arg(value_name = "PATH")]
        files: Vec<PathBuf>,
        /// Count this redaction as applied although its data is not found; can be repeated
        #[arg(long, value_name = "ID")]
        accept_missing: Vec<RedactionId>,
    },
}

pub(crate) fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    actix_web::rt::System::new().block_on(async {
        let store = Store::connect(&config.database.url).await?;
        let councils = store.read(async |conn: &mut Conn| audit_councils(conn).await).await?;
        let Command::Apply { files, accept_missing } = &options.command else {
            for council in &councils {
                for entry in log::export(&store, council).await? {
                    writeln!(out, "{}", serde_json::to_string(&entry)?)?;
                }
            }
            return Ok(());
        };
        let (mut lines, mut outcomes) = (Vec::new(), Vec::new());
        let failure = |name: String, why: &str| (name, Outcome::Failed(why.to_owned()));
        for file in &logs(files, config, out)? {
            let bytes = std::fs::read(file).map_err(|fault| format!("{}: {fault}", file.display()))?;
            let (read, damaged) = log::parse(file, &String::from_utf8_lossy(&bytes));
            lines.extend(read);
            let why = "it is not an entry of a destruction log";
            outcomes.extend(damaged.into_iter().map(|place| failure(place, why)));
        }
        let now = || Moment::new(Clock::System.now()).utc();
        for council in lines.iter().map(Line::council).collect::<BTreeSet<_>>() {
            let log = Log::new(council, &lines);
            let applied = match councils.contains(council) {
                true => log.apply(&store, now(), accept_missing).await.map_err(|it| with_causes(&it)),
                false => Err("the database has no records of this council".to_owned()),
            };
            outcomes.extend(applied.unwrap_or_else(|why| vec![failure(council.to_string(), &why)]));
        }
        for (name, outcome) in &outcomes {
            writeln!(out, "{name}: {outcome}")?;
        }
        let failed = outcomes.iter().filter(|(_, it)| matches!(it, Outcome::Failed(_))).count();
        for council in &councils {
            if !overwrite(&store, council, true, now()).await? {
                writeln!(out, "{council}: the database is in use; the daily work will overwrite the last traces")?;
            }
        }
        match failed {
            0 => Ok(()),
            _ => Err(format!("{failed} entries were not applied; remove the causes and run the command again").into()),
        }
    })
}

/// The given files and the logs in the given folders. Without any, the server's own logs.
fn logs(given: &[PathBuf], config: &Config, out: &mut impl Write) -> Result<Vec<PathBuf>, Failure> {
    let list = |folder: &Path| logs_in(folder).map_err(|it| format!("{}: {it}", folder.display()));
    let mut files = Vec::new();
    for path in given {
        let found = if path.is_dir() { list(path)? } else { vec![path.clone()] };
        if found.is_empty() {
            return Err(format!("{} has no destruction log", path.display()).into());
        }
        files.extend(found);
    }
    if given.is_empty() {
        let unset = "`database.checkpoints` is not set, or `copy` is, so name the log's file or folder: `permanence redactions apply PATH`";
        let folder = config.database.checkpoints_folder().ok_or(unset)?;
        files = list(&folder)?;
        if files.is_empty() {
            let advice = "If data was removed, restricted or put on hold, put the log back.";
            writeln!(out, "Warning: {} has no destruction log. {advice}", folder.display())?;
        }
    }
    Ok(files)
}

fn logs_in(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let entries = match folder.read_dir() {
        Err(missing) if missing.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries?,
    };
    let mut files =
        entries.map(|entry| entry.map(|it| it.path())).collect::<io::Result<Vec<_>>>()?;
    files.retain(|file| file.to_string_lossy().ends_with(".destruction.jsonl"));
    files.sort();
    Ok(files)
}

/// Applies the server's own log before the first request. With `repair`, an entry that fails does not stop the start.
pub(super) async fn before_serving(
    config: &Config,
    services: &Services,
    repair: bool,
) -> Result<(), Failure> {
    if services.checkpoints.is_none() && !config.is_development() && !config.is_copy() {
        tracing::warn!("{NO_LOG}");
    }
    for council in services.store.read(async |conn: &mut Conn| audit_councils(conn).await).await? {
        let what = "the destruction log is not applied, so removed data may be back";
        if let Some(folder) = services.checkpoints.as_ref().filter(|_| !repair)
            && let Ok(log) = Log::read(folder, &council)
            && let Some(why) = log.doubt(&services.store).await?
        {
            return Err(format!("{why}\n{TO_REPAIR}").into());
        }
        match log::apply_own(services, &council).await {
            Ok(warnings) => warnings.iter().for_each(|warning| tracing::warn!("{warning}")),
            Err(cause) if repair => tracing::error!("{}", explain(what, &cause)),
            Err(ServiceError::Conflict(why)) => {
                return Err(format!("{what}: {why}\n{TO_REPAIR}").into());
            }
            Err(cause) => return Err(explain(what, &cause).into()),
        }
        if let Err(cause) = log::keep(services, &council).await {
            tracing::error!("{}", explain("the destruction log could not be written", &cause));
        }
    }
    Ok(())
}

/// Compares the database with the server's own log, and changes nothing.
///
/// # Errors
/// If the database lacks entries, or the log cannot be read.
pub(super) async fn compare(
    config: &Config,
    store: &Store,
    warnings: &mut Vec<String>,
) -> Result<(), Failure> {
    let Some(folder) = config.database.checkpoints_folder() else {
        warnings.extend((!config.is_development() && !config.is_copy()).then(|| NO_LOG.to_owned()));
        return Ok(());
    };
    let mut missing = Vec::new();
    for council in store.read(async |conn: &mut Conn| audit_councils(conn).await).await? {
        let log = Log::read(&folder, &council).map_err(|it| explain("the destruction log", &it))?;
        if let Some(why) = log.doubt(store).await? {
            return Err(why.into());
        }
        warnings.extend_from_slice(&log.damaged);
        if log.is_ahead(store).await? {
            warnings
                .push(format!("the audit trail of {council} has lost events, as after a restore"));
        }
        missing.extend(log.missing(store).await?);
    }
    if missing.is_empty() {
        return Ok(());
    }
    let missing = missing.join("\n");
    Err(format!("the database lacks these entries of the destruction log; run `permanence redactions apply`:\n{missing}").into())
}
