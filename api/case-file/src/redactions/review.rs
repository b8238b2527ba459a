//! Compares a database with a destruction log, and changes nothing.

use std::fmt;

use permanence_core::CouncilCode;
use permanence_service::audit::checkpoint::{Checkpoint, Found};
use permanence_service::destruction_log::lineage::{Database, Lineage, Origin};
use permanence_service::destruction_log::store::redaction_count;
use permanence_store::{Conn, Store, StoreError, Tx};

use super::log::Log;
use super::waiting::{self, Waiting};

/// Only a recovery moves an audit trail on by this many positions.
const JUMP: i64 = 1_000_000_000;

pub struct Review {
    pub council: CouncilCode,
    pub database: Database,
    pub waiting: Vec<Waiting>,
    /// The names of the redactions that both have.
    pub present: Vec<String>,
    pub doubts: Vec<Doubt>,
    /// Whether the log has none of the database's periods.
    pub is_lost: bool,
    pub(super) has_new_branch: bool,
}

/// A sign of lost data that no entry can repair.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Doubt {
    Behind,
    NoLog,
    OldLog,
    Damaged(String),
}

impl fmt::Display for Doubt {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Behind => write!(
                out,
                "the audit trail has lost events that the checkpoints show, so this may be an old or a wrong database"
            ),
            Self::NoLog => write!(
                out,
                "the database was restored or moved and its destruction log is missing, so removed data may be back and cases may be open; put the log back"
            ),
            Self::OldLog => write!(
                out,
                "the checkpoints show changes that the destruction log lacks, so it may be an old copy; put the newest one back"
            ),
            Self::Damaged(place) => write!(
                out,
                "the database was restored and {place} is damaged, so removed data may be back; put in the line from a copy of the log"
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
        let (mut waiting, present) = waiting::find(log, &lineage, store, council).await?;
        let (mut doubts, mut is_lost) = (Vec::new(), false);
        if let Some(checkpoints) = &log.checkpoints {
            let (own_line, is_new) = (lineage.last_own_line(), database.periods.is_empty());
            is_lost = !is_new && own_line.is_none();
            let is_empty = log.lines.is_empty() && checkpoints.is_empty();
            doubts.extend(((is_lost || is_empty) && !database.is_intact()).then_some(Doubt::NoLog));
            let is_behind =
                !is_running && has_lost_events(checkpoints, &lineage, &database, store).await?;
            doubts.extend((is_behind && !database.has_recovered).then_some(Doubt::Behind));
            if !database.is_intact() && !is_lost {
                let stored = store
                    .read(async |conn: &mut Conn| redaction_count(conn, council).await)
                    .await?;
                let logged = waiting
                    .iter()
                    .filter(|it| it.origin != Origin::Other && it.redaction().is_some());
                let known = logged.fold(stored, |count, _| count + 1);
                let is_newer = |it: &Checkpoint| match it.period {
                    Some(id) if periods.iter().all(|(_, it)| it.begins != id) => {
                        checkpoints.last() == Some(it)
                    }
                    period => {
                        it.redactions > known && lineage.origin(period, None).0 <= Origin::SamePlace
                    }
                };
                doubts.extend(checkpoints.iter().any(is_newer).then_some(Doubt::OldLog));
            }
            // A power failure can cut a line, but loses no change.
            if is_behind || (!database.is_intact() && (is_new || database.has_moved())) {
                let later = log.damaged.iter().filter(|(number, _)| Some(*number) > own_line);
                doubts.extend(later.map(|(_, place)| Doubt::Damaged(place.clone())));
            } else if is_new {
                // An upgrade. Version 1.0.0 has applied its own lines, except those of cases that an earlier restore lost.
                waiting.retain(|it| it.protections().is_none_or(|(_, it)| it.change.is_some()));
                let is_of_copy = |it: &&mut Waiting| {
                    it.redaction().is_some() || it.position() > Some(database.head + JUMP)
                };
                let has_copy =
                    checkpoints.iter().any(|it| it.position > Some(database.head + JUMP));
                waiting
                    .iter_mut()
                    .filter(|it| has_copy && is_of_copy(it))
                    .for_each(|it| it.origin = Origin::Other);
            }
        }
        let has_new_branch = lineage.has_new_branch();
        Ok(Self {
            council: council.clone(),
            database,
            waiting,
            present,
            doubts,
            is_lost,
            has_new_branch,
        })
    }

    /// The entries that the database may have lost.
    pub fn lost(&self) -> impl Iterator<Item = &Waiting> {
        self.waiting.iter().filter(|it| it.origin != Origin::Other)
    }

    /// Whether nothing may be lost.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.doubts.is_empty() && self.lost().next().is_none()
    }

    /// Whether only a person can say what is right.
    #[must_use]
    pub fn needs_operator(&self) -> bool {
        !self.doubts.is_empty() || self.lost().any(|it| it.origin != Origin::Own)
    }

    /// A line for each doubt and for each entry that may be lost.
    #[must_use]
    pub fn problems(&self) -> Vec<String> {
        let doubts = self.doubts.iter().map(|doubt| format!("{}: {doubt}", self.council));
        doubts.chain(self.lost().map(|it| format!("{}: the database lacks it", it.name))).collect()
    }
}

/// Whether the database lacks the last checkpoint that can be its own.
async fn has_lost_events(
    checkpoints: &[Checkpoint],
    lineage: &Lineage<'_>,
    database: &Database,
    store: &Store,
) -> Result<bool, StoreError> {
    let may_be_own = |it: &&Checkpoint| match lineage.origin(it.period, None).0 {
        Origin::Other => false,
        Origin::Unlabelled => it.position < Some(database.head + JUMP),
        _ => true,
    };
    let last = match checkpoints.iter().rfind(may_be_own) {
        // A database that has never used this folder is not the one that filled it.
        None if database.periods.is_empty() => checkpoints.first(),
        last => last,
    };
    let Some(last) = last else { return Ok(false) };
    Ok(match last.find(store).await? {
        Found::Event(_) => false,
        Found::Gap { .. } => database.has_recovered,
        Found::End | Found::Other => true,
    })
}
