//! Compares a database with the destruction log and the checkpoints, which are kept outside it, and changes nothing.
//! The result shows whether a restore has lost redactions or protections, and so whether the server may start.

use std::fmt;

use permanence_core::CouncilCode;
use permanence_service::audit::checkpoint::{Checkpoint, CheckpointMatch};
use permanence_service::destruction_log::lineage::{Database, Lineage};
use permanence_service::destruction_log::store::redaction_count;
use permanence_store::{Conn, Store, StoreError, Tx};

use super::lacking;
use super::log::Log;
use super::waiting::MissingEntry;

/// A gap between positions in the audit log that only a recorded restore creates.
const JUMP: i64 = 1_000_000_000;

pub struct Review {
    pub council: CouncilCode,
    pub database: Database,
    pub waiting: Vec<MissingEntry>,
    /// The names of the redactions that both the log and the database have.
    pub present: Vec<String>,
    pub doubts: Vec<Doubt>,
    /// Whether the log has no line from this database although the database has written to one, so that the log itself is lost.
    pub is_lost: bool,
    /// Whether the database lacks events that the checkpoints show, without having recorded a restore.
    /// Either a snapshot was put back, or an exact clone has run.
    pub is_behind: bool,
    pub(super) has_new_branch: bool,
}

/// A sign of lost data that no entry can repair.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Doubt {
    Stranger,
    NoLog,
    OldLog,
    Damaged(String),
}

impl fmt::Display for Doubt {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Stranger => write!(
                out,
                "the checkpoints show events that the audit log lacks, and this database has never used their folder, so it may be an old or a wrong database"
            ),
            Self::NoLog => write!(
                out,
                "the database was restored, moved or has crashed, and its destruction log is missing, so removed data may be back and cases may be open; check that the folder is mounted, or put the log back"
            ),
            Self::OldLog => write!(
                out,
                "the checkpoints show changes that the destruction log lacks, so it may be an old copy; put the newest one back"
            ),
            Self::Damaged(location) => write!(
                out,
                "the database may have been restored and {location} is damaged, so removed data may be back; put in the line from a copy of the log"
            ),
        }
    }
}

/// Lets a restored database record its recovery, which it does before its first write.
pub async fn notice_recovery(store: &Store) -> Result<(), StoreError> {
    store.write(async |_: &mut Tx| Ok(())).await
}

impl Review {
    pub async fn of(
        log: &Log,
        store: &Store,
        council: &CouncilCode,
        is_running: bool,
    ) -> Result<Self, StoreError> {
        let (database, periods) =
            (Database::read(store, council, is_running).await?, log.periods(council));
        let lineage = Lineage::new(&database, &periods);
        let lacking::LogComparison { mut waiting, present, removals } =
            lacking::find(log, &lineage, store, council).await?;
        let (mut doubts, mut is_lost, mut is_behind) = (Vec::new(), false, false);
        if let Some(checkpoints) = &log.checkpoints {
            let (own_line, is_new) = (lineage.last_own_line(), database.periods.is_empty());
            is_lost = !is_new && own_line.is_none();
            // A database that has never written to a log is not suspect: it may come from a version that needed none.
            doubts.extend((is_lost && !database.is_intact()).then_some(Doubt::NoLog));
            is_behind =
                !is_running && has_lost_events(checkpoints, &lineage, &database, store).await?;
            doubts.extend(
                (is_behind && !database.has_recovered && own_line.is_none())
                    .then_some(Doubt::Stranger),
            );
            if (is_behind || !database.is_intact()) && !is_lost {
                let stored = store
                    .read(async |conn: &mut Conn| redaction_count(conn, council).await)
                    .await?;
                let known = stored + removals;
                let is_newer = |it: &Checkpoint| match it.period {
                    Some(id) if periods.iter().all(|(_, it)| it.begins != id) => {
                        checkpoints.last() == Some(it)
                    }
                    period => it.redactions > known && lineage.may_be_own(period),
                };
                doubts.extend(checkpoints.iter().any(is_newer).then_some(Doubt::OldLog));
            }
            // Damaged lines matter only if the database may have been restored. A power failure can cut a line, but loses no change.
            if is_behind || (!database.is_intact() && (is_new || database.has_moved())) {
                let later = log.damaged.iter().filter(|(number, _)| Some(*number) > own_line);
                doubts.extend(later.map(|(_, location)| Doubt::Damaged(location.clone())));
            } else if is_new {
                // This is the first start after an upgrade.
                // Version 1.0.0 has applied its own lines, except those of cases that an earlier restore lost.
                waiting.retain(|it| it.lost().is_none_or(|it| it.change.is_some()));
                let is_of_copy = |entry: &&mut MissingEntry| {
                    entry.redaction().is_some() || entry.position() > Some(database.head + JUMP)
                };
                let has_copy =
                    checkpoints.iter().any(|it| it.position > Some(database.head + JUMP));
                waiting
                    .iter_mut()
                    .filter(|it| has_copy && is_of_copy(it))
                    .for_each(|it| it.is_of_copy = true);
            }
        }
        let has_new_branch = lineage.has_new_branch();
        let is_behind = is_behind && !database.has_recovered;
        Ok(Self {
            council: council.clone(),
            database,
            waiting,
            present,
            doubts,
            is_lost,
            is_behind,
            has_new_branch,
        })
    }

    /// The entries that lift protection or destroy data, and so wait for an operator.
    pub fn undecided(&self) -> impl Iterator<Item = &MissingEntry> {
        self.waiting.iter().filter(|it| it.needs_decision())
    }

    /// A line for each reason why removed data may be back, or this may be a wrong database. With any, the server does not start.
    #[must_use]
    pub fn problems(&self) -> Vec<String> {
        let doubts = self.doubts.iter().map(|doubt| format!("{}: {doubt}", self.council));
        let removals = self.waiting.iter().filter(|it| it.stops_start());
        doubts
            .chain(removals.map(|it| format!("{}: the database lacks this removal", it.name)))
            .collect()
    }

    /// Whether the database has lost changes: the log or the checkpoints have later positions that no known copy wrote.
    #[must_use]
    pub fn shows_loss(&self) -> bool {
        let is_later =
            |it: &MissingEntry| !it.is_of_copy && it.position() > Some(self.database.head);
        self.is_behind || self.waiting.iter().any(is_later)
    }
}

/// Whether the audit log lacks the event of the last checkpoint that this database may have written.
async fn has_lost_events(
    checkpoints: &[Checkpoint],
    lineage: &Lineage<'_>,
    database: &Database,
    store: &Store,
) -> Result<bool, StoreError> {
    let may_be_own = |checkpoint: &&Checkpoint| {
        !lineage.writer(checkpoint.period, None).0
            && (checkpoint.period.is_some() || checkpoint.position < Some(database.head + JUMP))
    };
    let last = match checkpoints.iter().rfind(may_be_own) {
        // If the database has never used this folder, any checkpoint there must have come from another database.
        None if database.periods.is_empty() => checkpoints.first(),
        last => last,
    };
    let Some(last) = last else { return Ok(false) };
    Ok(match last.find(store).await? {
        CheckpointMatch::Event(_) => false,
        CheckpointMatch::Gap { .. } => database.has_recovered,
        CheckpointMatch::End | CheckpointMatch::Other => true,
    })
}
