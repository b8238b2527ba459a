//! `permanence redactions`: writes the destruction log, and applies it again after a restore.

use std::io::Write;
use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use permanence_case_file::redactions::log::{self, Applied, Entry};
use permanence_case_file::redactions::overwrite::overwrite;
use permanence_case_file::redactions::record::RedactionStatus;
use permanence_service::config::Config;
use permanence_store::audit::audit_councils;
use permanence_store::causes::with_causes;
use permanence_store::clock::Clock;
use permanence_store::{Conn, Moment, Store};

use super::Failure;

/// Options of the command.
#[derive(Debug, Args)]
pub(crate) struct Options {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Write the approved redactions of every council, one line of JSON for each
    Export,
    /// Remove again what these logs say was removed; run it after a restore
    Apply {
        /// Output of `export`, or a file `COUNCIL.destruction.jsonl` from the folder of checkpoints
        #[arg(required = true, value_name = "FILE")]
        files: Vec<PathBuf>,
    },
}

pub(crate) fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    actix_web::rt::System::new().block_on(async {
        let store = Store::connect(&config.database.url).await?;
        let councils = store.read(async |conn: &mut Conn| audit_councils(conn).await).await?;
        let Command::Apply { files } = &options.command else {
            for council in &councils {
                for entry in log::entries(&store, council).await? {
                    writeln!(out, "{}", serde_json::to_string(&entry)?)?;
                }
            }
            return Ok(());
        };
        let (mut entries, mut failed) = (Vec::new(), 0);
        for file in files {
            for entry in read(file)? {
                match entry {
                    Ok(entry) => entries.push(entry),
                    Err(why) => {
                        failed += 1;
                        writeln!(out, "{why}")?;
                    }
                }
            }
        }
        entries.sort_by_key(|entry| entry.redaction.decided_at);
        let now = || Moment::new(Clock::System.now()).utc();
        for entry in entries {
            let name = format!("{} {} of case {}", entry.council, entry.redaction.id, entry.redaction.case_id);
            let applied = match councils.contains(&entry.council) {
                true => log::apply_again(&store, entry, now()).await.map_err(|it| with_causes(&it)),
                false => Err("the database has no records of this council".to_owned()),
            };
            failed += usize::from(applied.is_err());
            match applied {
                Ok(Applied::Before) => writeln!(out, "{name}: already applied")?,
                Ok(Applied::Now) => writeln!(out, "{name}: applied")?,
                Ok(Applied::NothingFound) => writeln!(out, "{name}: nothing to remove")?,
                Err(why) => writeln!(out, "{name}: NOT APPLIED: {why}")?,
            }
        }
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

/// The entries of a file. A damaged line does not keep the others from being applied.
fn read(file: &Path) -> Result<Vec<Result<Entry, String>>, Failure> {
    let name = file.display();
    let text = std::fs::read_to_string(file).map_err(|fault| format!("{name}: {fault}"))?;
    let lines = (1..).zip(text.trim_start_matches('\u{feff}').lines());
    let entries = lines.filter(|(_, line)| !line.trim().is_empty()).map(|(number, line)| {
        let entry = serde_json::from_str::<Entry>(line).ok();
        entry.filter(|entry| entry.redaction.status == RedactionStatus::Approved).ok_or_else(|| {
            format!("{name}, line {number}: NOT APPLIED: it is not an entry of a destruction log")
        })
    });
    Ok(entries.collect())
}
