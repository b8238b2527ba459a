//! `permanence verify` and `permanence checkpoint`: the audit log of every council in the database.

use std::collections::BTreeSet;
use std::io::Write;
use std::path::{Path, PathBuf};

use clap::Args;
use permanence_case_file::verification::record::{RowFault, Verified};
use permanence_case_file::verification::service::{self, VerifyOptions};
use permanence_core::CouncilCode;
use permanence_service::audit::checkpoint::{Checkpoint, CheckpointMatch};
use permanence_service::config::Config;
use permanence_store::audit::bounds::audit_councils_to_verify;
use permanence_store::audit::{audit_councils, audit_head};
use permanence_store::clock::Clock;
use permanence_store::{Conn, Location, Store, StoreError, contents};

use super::backup::explain;
use super::{Failure, hints, losses, runtime};

/// The file in a backup with the checkpoints of that moment.
const CHECKPOINTS: &str = "checkpoints.txt";

/// Options of `permanence verify`.
#[derive(Debug, Default, Args)]
pub struct Options {
    /// Also check that every checkpoint in this file or server log is in the audit log; can be repeated
    #[arg(long, value_name = "FILE")]
    checkpoint: Vec<PathBuf>,
    /// Verify only the events since the last checkpoint in this file, and no records; then add a checkpoint to it
    #[arg(long = "continue", value_name = "FILE")]
    continued: Option<PathBuf>,
}

/// The schema of the database is not that of this program.
#[derive(Debug, thiserror::Error)]
#[error("the audit log was not verified: {0}")]
struct OtherVersion(String);

/// Verifies the audit log and the records of every council in the database.
///
/// # Errors
///
/// If events or records are missing or altered, or the database does not exist, has another version or cannot be used.
pub fn verify(config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    run(&Options::default(), config, out)
}

/// Like [`verify`], and also checks the checkpoints that the options name.
pub(super) fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let faults = check(options, config, out)?;
    let mut warnings = Vec::new();
    let compared = with_store(config, async |store| {
        losses::compare(config, store, false, &mut warnings).await
    });
    for warning in warnings {
        writeln!(out, "Warning: {warning}.")?;
    }
    compared.and(broken(faults.councils))
}

/// Verifies the database that was just restored from a folder. Only a broken chain is an error: the backup may be the best there is.
pub(super) fn restored(
    backup: &Path,
    config: &Config,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let own = Some(backup.join(CHECKPOINTS)).filter(|file| file.exists());
    if let Some(Err(why)) = own.as_deref().map(read) {
        writeln!(out, "Warning: {why}.")?;
    }
    let checkpoint = own.into_iter().filter(|file| read(file).is_ok()).collect();
    match check(&Options { checkpoint, continued: None }, config, out) {
        Ok(faults) if faults.chains == 0 && faults.councils > 0 => Ok(writeln!(
            out,
            "Warning: the backup was restored with these faults; see docs/data-protection.md."
        )?),
        Ok(faults) => broken(faults.chains),
        // The backup of another version is restored all the same.
        Err(failure) => {
            let other = failure.downcast::<OtherVersion>()?;
            Ok(writeln!(out, "The audit log was not verified: {}.", other.0)?)
        }
    }
}

/// Fails if an event or a record is altered, so that a damaged backup does not replace a good one.
pub(super) fn before_pruning(config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let mut report = Vec::new();
    match check(&Options::default(), config, &mut report) {
        Ok(faults) if faults.councils > 0 => {
            out.write_all(&report)?;
            Err("the new backup has these faults, so no older one was removed; see docs/restoring.md".into())
        }
        Err(failure) if !failure.is::<OtherVersion>() => Err(failure),
        _ => Ok(()),
    }
}

fn broken(councils: usize) -> Result<(), Failure> {
    match councils {
        0 => Ok(()),
        count => Err(format!("the audit log of {count} council(s) is broken").into()),
    }
}

#[derive(Default)]
struct Faults {
    /// Number of councils with any fault.
    councils: usize,
    /// Number of councils with a missing or altered event.
    chains: usize,
}

fn check(options: &Options, config: &Config, out: &mut impl Write) -> Result<Faults, Failure> {
    let mut checkpoints = Vec::new();
    for file in &options.checkpoint {
        checkpoints.extend(read(file)?);
    }
    let earlier = options.continued.as_deref().filter(|file| file.exists()).map(read);
    let earlier = earlier.transpose()?.unwrap_or_default();
    checkpoints.extend_from_slice(&earlier);
    with_store(config, async |store| {
        check_store(options, &checkpoints, &earlier, config, store, out).await
    })
}

/// Fails unless the audit logs and the records of a database are intact.
pub(super) async fn require_intact(
    config: &Config,
    store: &Store,
    out: &mut impl Write,
) -> Result<(), Failure> {
    broken(check_store(&Options::default(), &[], &[], config, store, out).await?.councils)
}

/// `checkpoints` are all checkpoints to look for, and `earlier` those of them from which to continue.
async fn check_store(
    options: &Options,
    checkpoints: &[Checkpoint],
    earlier: &[Checkpoint],
    config: &Config,
    store: &Store,
    out: &mut impl Write,
) -> Result<Faults, Failure> {
    let all = async |conn: &mut Conn| audit_councils_to_verify(conn).await;
    let councils = store.read::<_, StoreError, _>(all).await?;
    let mut faults = Faults::default();
    let named = checkpoints.iter().map(|it| &it.council).filter(|it| !councils.contains(it));
    for council in named.collect::<BTreeSet<_>>() {
        faults.councils += 1;
        writeln!(out, "{council}: has a checkpoint, but is not in the database")?;
    }
    for council in &councils {
        let mut checkpoints: Vec<_> =
            checkpoints.iter().filter(|it| it.council == *council).cloned().collect();
        if let count @ 1.. =
            losses::drop_those_of_copies(config, store, council, &mut checkpoints).await?
        {
            writeln!(
                out,
                "{council}: {count} checkpoint(s) are of a copy of the database, and were not compared"
            )?;
        }
        let (count, records) = (checkpoints.len(), options.continued.is_none());
        let from = earlier.iter().rfind(|it| it.council == *council).cloned();
        let found =
            service::verify(store, council, VerifyOptions { checkpoints, from, records }).await?;
        for line in lines(&found, count) {
            writeln!(out, "{council}: {line}")?;
        }
        faults.councils += usize::from(!found.is_intact());
        faults.chains += usize::from(found.chain.broken_at.is_some() && !found.chain.beyond_head);
        if let (Some(file), Some(head)) = (&options.continued, &found.chain.head)
            && found.is_intact()
            && found.continued_from != Some(head.seq)
        {
            let added = Checkpoint::of(council, head, Clock::System.now()).append_to(file);
            added.map_err(|cause| format!("{} cannot be written: {cause}", file.display()))?;
        }
    }
    Ok(faults)
}

/// The lines that report on one council. An intact audit log without checkpoints and redactions has one line.
fn lines(found: &Verified, checkpoints: usize) -> Vec<String> {
    let Verified { chain, continued_from, unmet, records } = found;
    let state = if unmet.is_empty() { "is intact" } else { "agrees only with itself" };
    let events = match (chain.good, continued_from) {
        (1, Some(_)) => "no new events".to_owned(),
        (1, None) => "1 event".to_owned(),
        (count, _) => format!("{count} events"),
    };
    let mut lines = vec![match (chain.broken_at, continued_from) {
        (Some(at), _) if chain.beyond_head => format!(
            "the head of the audit log is missing or was moved back: the events from {at} lie beyond it"
        ),
        (Some(at), _) => format!("event {at} of the audit log is missing or altered"),
        (None, Some(from)) => {
            format!("the audit log {state} from event {from}, {events}")
        }
        (None, None) => format!("the audit log {state}, {events}"),
    }];
    if chain.redacted > 0 {
        lines.push(format!("redactions have changed the content of {} events", chain.redacted));
    }
    if let Some(count @ 1..) = records.as_ref().map(|records| records.without_digest) {
        lines.push(format!(
            "the privileged text or issued letter of {count} record(s) was not compared: an older version stored it without a digest"
        ));
    }
    if checkpoints > 0 && unmet.is_empty() {
        lines.push(format!("{checkpoints} checkpoint(s) are in the audit log"));
    }
    for (checkpoint, place) in unmet {
        let name = checkpoint.position.map_or_else(|| checkpoint.hash.clone(), |it| it.to_string());
        let time = checkpoint.at.map(|at| format!(" of {at}")).unwrap_or_default();
        let why = match place {
            CheckpointMatch::Event(_) | CheckpointMatch::Other => "is not in the audit log".to_owned(),
            CheckpointMatch::End => "lies beyond the end of the audit log: events were removed, or the database was restored and has had no change since".to_owned(),
            CheckpointMatch::Gap { recovered_at, last_kept } => format!(
                "lies in the gap of a recovery: a restore or a failover before {} lost the events after {last_kept}",
                recovered_at.format("%F %T UTC")
            ),
        };
        lines.push(format!("checkpoint {name}{time} {why}"));
    }
    for row in records.iter().flat_map(|records| &records.differences) {
        let fault = match row.fault {
            RowFault::Changed => "differs from its last event",
            RowFault::Inserted => "is not in the audit log",
            RowFault::Deleted => "is missing from the table",
        };
        lines.push(format!("{} {} {fault}", row.table, row.id));
    }
    lines
}

/// Reads a file of checkpoints, without its empty lines and comments, or the checkpoints in a log of the server.
fn read(file: &Path) -> Result<Vec<Checkpoint>, String> {
    let name = file.display();
    let text = std::fs::read_to_string(file).map_err(|cause| {
        let hint = "name a file with the output of `permanence checkpoint`";
        format!("{name} cannot be read: {}", hints::if_missing(&cause, hint))
    })?;
    let lines = text.lines().map(str::trim).zip(1..);
    let lines = lines.filter(|(line, _)| !line.is_empty() && !line.starts_with('#'));
    // Only in a log is there text before a checkpoint. In any other file, a line without one is a mistake.
    let place = |line: &str| line.find("permanence-checkpoint ");
    let is_log = lines.clone().any(|(line, _)| place(line).is_some_and(|at| at > 0));
    let checkpoints: Vec<Checkpoint> = lines
        .filter(|(line, _)| !is_log || place(line).is_some())
        .map(|(line, number)| line.parse().map_err(|why| format!("{name}, line {number}: {why}")))
        .collect::<Result<_, _>>()?;
    match checkpoints.is_empty() {
        true => Err(format!("{name} has no checkpoint")),
        false => Ok(checkpoints),
    }
}

/// Prints a checkpoint of each council.
pub(super) fn checkpoint(config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    with_store(config, async |store| {
        let all = async |conn: &mut Conn| audit_councils(conn).await;
        for council in store.read::<_, StoreError, _>(all).await? {
            let head = async |conn: &mut Conn| audit_head(conn, &council).await;
            if let Some(head) = store.read(head).await?.filter(|head| head.seq > 0) {
                writeln!(out, "{}", Checkpoint::of(&council, &head, Clock::System.now()))?;
            }
        }
        Ok(())
    })
}

/// Writes the checkpoints of an SQLite file of any format to the folder of its backup. Call it before the copy, which then has
/// their events.
pub(super) fn add_checkpoints(database: &Path, backup: &Path) -> Result<(), Failure> {
    let runtime = tokio::runtime::Builder::new_current_thread().build()?;
    let heads = match runtime.block_on(contents::heads(database)) {
        Ok(heads) => heads,
        Err(cause) => {
            let warning = explain("Warning: the backup gets no checkpoints", &cause);
            return Ok(writeln!(std::io::stderr(), "{warning}")?);
        }
    };
    for (council, head) in heads.into_iter().filter(|(_, head)| head.seq > 0) {
        let Ok(council) = CouncilCode::new(council) else { continue };
        Checkpoint::of(&council, &head, Clock::System.now())
            .append_to(&backup.join(CHECKPOINTS))?;
    }
    Ok(())
}

fn with_store<T>(
    config: &Config,
    work: impl AsyncFnOnce(&Store) -> Result<T, Failure>,
) -> Result<T, Failure> {
    if let Location::Sqlite(file) = Location::parse(&config.database.url)?
        && !file.exists()
    {
        return Err(Location::Sqlite(file).missing().into());
    }
    runtime()?.block_on(async {
        match Store::connect(&config.database.url).await {
            Err(StoreError::SchemaBehind(why)) => Err(Failure::from(OtherVersion(why))),
            other => work(&other.map_err(|cause| explain("database", &cause))?).await,
        }
    })
}
