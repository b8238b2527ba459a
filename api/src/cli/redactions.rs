//! `permanence redactions`: writes the destruction log, and applies it again after a restore. Other commands check it here.

use std::collections::BTreeSet;
use std::io::Write;
use std::path::PathBuf;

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
        /// Output of `export`, or a file `COUNCIL.destruction.jsonl` from the folder of checkpoints
        #[arg(required = true, value_name = "FILE")]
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
        for file in files {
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

/// Applies the server's own log before the first request. With `repair`, an entry that fails does not stop the start.
pub(super) async fn before_serving(
    config: &Config,
    services: &Services,
    repair: bool,
) -> Result<(), Failure> {
    if services.checkpoints.is_none() && !config.is_development() {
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
        warnings.extend((!config.is_development()).then(|| NO_LOG.to_owned()));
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
    let (folder, missing) = (folder.display(), missing.join("\n"));
    Err(format!("the database lacks these entries of the destruction log; run `permanence redactions apply {folder}/*.destruction.jsonl`:\n{missing}").into())
}
