//! `permanence redactions`: writes the destruction log, and applies it again after a restore.

mod review;

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use chrono::{DateTime, Utc};
use clap::{Args, Subcommand};
use permanence_case_file::redactions::log::{self, Log};
use permanence_case_file::redactions::overwrite::overwrite;
use permanence_case_file::redactions::restore::Outcome;
use permanence_case_file::redactions::review::{Review, notice_recovery};
use permanence_case_file::redactions::waiting::MissingEntry;
use permanence_case_file::redactions::watch::TO_REVIEW;
use permanence_core::CouncilCode;
use permanence_service::config::Config;
use permanence_service::destruction_log::ENDING;
use permanence_store::audit::audit_councils;
use permanence_store::clock::Clock;
use permanence_store::ids::RedactionId;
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
    /// Print the destruction log of every council: its approved redactions, restrictions and holds, as lines of JSON
    Export,
    /// After a restore, put back the restrictions, holds and revocations of these logs, and list what waits for
    /// `review`
    ///
    /// The command fails if an entry cannot be read or applied, or while a removal waits for `review`. The other
    /// entries are still applied.
    ///
    /// If a restricted or held case was created after the backup, the restore loses the case. It is protected again
    /// when a case with the same reference or id is entered. If this command says "protect it when it is entered
    /// again", the log cannot recognise the child, and staff must protect the new case themselves.
    Apply {
        /// Output of `export`, a file `COUNCIL.destruction.jsonl`, or a folder of such files. Default: `database.checkpoints`
        #[arg(value_name = "PATH")]
        files: Vec<PathBuf>,
        /// Apply this redaction, and count it as applied although its data is not found; can be repeated
        #[arg(long, value_name = "ID")]
        accept_missing: Vec<RedactionId>,
    },
    /// Show the entries that would open or destroy something, and apply or reject them
    ///
    /// These are entries of the destruction log that the database lacks. The command also shows who wrote them.
    ///
    /// To look up or correct a case before you decide, run `permanence serve --repair` where users cannot reach it. If
    /// a redaction cannot find the data to remove, have the case checked. Then add --accept-missing with the
    /// redaction's id.
    Review(review::Options),
}

pub(crate) fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    actix_web::rt::System::new().block_on(async {
        let store = Store::connect(&config.database.url).await?;
        let councils = store.read(async |conn: &mut Conn| audit_councils(conn).await).await?;
        let files = match &options.command {
            Command::Apply { files, .. } => files,
            Command::Review(options) => &options.files,
            Command::Export => {
                for council in &councils {
                    for entry in log::export(&store, council).await? {
                        writeln!(out, "{}", serde_json::to_string(&entry)?)?;
                    }
                }
                return Ok(());
            }
        };
        let source = Source::of(files, config)?;
        let mut logs = Logs { store: &store, councils, source, failed: 0 };
        logs.report_unusable_lines(out)?;
        notice_recovery(&store).await?;
        match &options.command {
            Command::Apply { accept_missing, .. } => apply(&mut logs, accept_missing, out).await?,
            Command::Review(options) => review::run(options, &mut logs, out).await?,
            Command::Export => {}
        }
        match logs.failed {
            0 => Ok(()),
            failed => Err(format!(
                "{failed} entries were not applied; take the steps above, and see docs/restoring.md"
            )
            .into()),
        }
    })
}

/// Applies the entries of the destruction log that protect records, such as holds. It fails while a removal waits for a
/// decision.
async fn apply(
    logs: &mut Logs<'_>,
    accepted: &[RedactionId],
    out: &mut impl Write,
) -> Result<(), Failure> {
    let is_named = logs.folder().is_none();
    let to_review = format!("{TO_REVIEW}{}", if is_named { " with the same paths" } else { "" });
    logs.protect(out).await?;
    for review in logs.reviews().await? {
        for name in &review.present {
            writeln!(out, "{name}: {}", Outcome::Before)?;
        }
        let mut chosen = Vec::new();
        for entry in review.undecided() {
            let waits = format!("it {}, so it waits; {to_review}", entry.effect());
            if entry.redaction_id().is_some_and(|id| accepted.contains(&id))
                && !logs.needs_confirmation(&review, entry).await?
            {
                chosen.push(entry);
            } else if entry.stops_start() {
                logs.fail(&entry.name, &waits, out)?;
            } else {
                writeln!(out, "{}: {waits}", entry.name)?;
            }
        }
        logs.apply(&review, &chosen, accepted, out).await?;
        for doubt in &review.doubts {
            logs.fail(review.council.as_str(), &format!("{doubt}; or {to_review}"), out)?;
        }
    }
    for council in &logs.councils {
        logs.overwrite(council, out).await?;
    }
    Ok(())
}

fn now() -> DateTime<Utc> {
    Moment::new(Clock::System.now()).utc()
}

/// Where the entries of a destruction log are read from.
enum Source {
    /// The server's own folder.
    Own(PathBuf),
    Named(Log),
}

impl Source {
    fn of(given: &[PathBuf], config: &Config) -> Result<Self, Failure> {
        if given.is_empty() {
            let none = "`copy` is set, so name the live log's file or folder: `permanence redactions apply PATH`";
            return Ok(Self::Own(config.destruction_log().ok_or(none)?));
        }
        let mut log = Log::default();
        for path in given {
            let files = if path.is_dir() { logs_in(path) } else { Ok(vec![path.clone()]) };
            let files = files.map_err(|fault| format!("{}: {fault}", path.display()))?;
            if files.is_empty() {
                return Err(format!("{} has no destruction log", path.display()).into());
            }
            for file in &files {
                let bytes =
                    std::fs::read(file).map_err(|fault| format!("{}: {fault}", file.display()))?;
                log.add(file, &String::from_utf8_lossy(&bytes));
            }
        }
        Ok(Self::Named(log))
    }
}

fn logs_in(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut files = folder
        .read_dir()?
        .map(|entry| entry.map(|it| it.path()))
        .collect::<io::Result<Vec<_>>>()?;
    files.retain(|file| file.to_string_lossy().ends_with(ENDING));
    files.sort();
    Ok(files)
}

/// The database and the logs of one command.
struct Logs<'a> {
    store: &'a Store,
    councils: Vec<CouncilCode>,
    source: Source,
    /// The number of entries that were not applied.
    failed: usize,
}

impl Logs<'_> {
    fn folder(&self) -> Option<&Path> {
        if let Source::Own(folder) = &self.source { Some(folder) } else { None }
    }

    fn report_unusable_lines(&mut self, out: &mut impl Write) -> io::Result<()> {
        let log = match &self.source {
            Source::Named(log) => log,
            Source::Own(folder) if logs_in(folder).is_ok_and(|it| !it.is_empty()) => return Ok(()),
            Source::Own(folder) => {
                return writeln!(out, "Warning: {} has no destruction log.", folder.display());
            }
        };
        let damaged = log
            .damaged
            .iter()
            .map(|(_, place)| (place.clone(), "it is not an entry of a destruction log"));
        let unknown =
            log.lines.iter().map(|it| it.line.council()).filter(|it| !self.councils.contains(it));
        let unknown =
            unknown.map(|it| (it.to_string(), "the database has no records of this council"));
        let all: BTreeSet<_> = damaged.chain(unknown).collect();
        all.iter().try_for_each(|(name, why)| self.fail(name, why, out))
    }

    async fn review(&self, council: &CouncilCode) -> Result<Review, Failure> {
        let log = match &self.source {
            Source::Own(folder) => &Log::read(folder, council)?,
            Source::Named(log) => log,
        };
        Ok(Review::of(log, self.store, council, false).await?)
    }

    async fn reviews(&self) -> Result<Vec<Review>, Failure> {
        let mut all = Vec::new();
        for council in &self.councils {
            all.push(self.review(council).await?);
        }
        Ok(all)
    }

    async fn needs_confirmation(
        &self,
        review: &Review,
        entry: &MissingEntry,
    ) -> Result<bool, Failure> {
        Ok(entry.needs_confirmation(self.store, &review.council, Clock::System.today()).await?)
    }

    async fn protect(&self, out: &mut impl Write) -> Result<(), Failure> {
        for council in &self.councils {
            for (name, outcome) in self.review(council).await?.protect(self.store, now()).await? {
                if outcome != Outcome::Opens {
                    writeln!(out, "{name}: {outcome}")?;
                }
            }
        }
        Ok(())
    }

    async fn apply(
        &mut self,
        review: &Review,
        chosen: &[&MissingEntry],
        accepted: &[RedactionId],
        out: &mut impl Write,
    ) -> Result<(), Failure> {
        for (name, outcome) in review.apply(self.store, now(), chosen, accepted).await? {
            self.failed += usize::from(matches!(outcome, Outcome::Failed(_)));
            writeln!(out, "{name}: {outcome}")?;
        }
        Ok(())
    }

    async fn overwrite(&self, council: &CouncilCode, out: &mut impl Write) -> Result<(), Failure> {
        if !overwrite(self.store, council, true, now()).await? {
            writeln!(
                out,
                "{council}: the database is in use; the scheduled jobs will overwrite the last traces"
            )?;
        }
        Ok(())
    }

    fn fail(&mut self, name: &str, why: &str, out: &mut impl Write) -> io::Result<()> {
        self.failed += 1;
        writeln!(out, "{name}: {}", Outcome::Failed(why.to_owned()))
    }
}
