//! Compares a database with its destruction log, and applies what a restore or a failover has lost.
//!
//! The server does this when it starts: the entries are already approved, and a warning would leave a removed child readable.

use std::collections::BTreeSet;
use std::fmt;
use std::path::Path;

use chrono::{DateTime, Utc};
use permanence_cases::protections::lost::{self, Lost};
use permanence_cases::protections::record::{Protected, Protections};
use permanence_core::CouncilCode;
use permanence_service::audit::checkpoint::{Checkpoint, Found};
use permanence_service::destruction_log::{LogFile, read_or_empty};
use permanence_service::{Caller, ServiceError, Unit};
use permanence_store::audit::audit_head;
use permanence_store::audit::recovery::recovery_record_in_txn;
use permanence_store::audit::redaction::{REDACTED_BY, audit_lock_in_txn};
use permanence_store::causes::with_causes;
use permanence_store::ids::RedactionId;
use permanence_store::{Conn, Store, StoreError, Tx};

use super::again;
use super::log::{Entry, Line, entries, parse};
use super::record::Target;

/// What is known of one council outside the database.
pub struct Log {
    council: CouncilCode,
    redactions: Vec<Entry>,
    protections: Vec<Protections>,
    checkpoint: Option<Checkpoint>,
    /// A warning for each line that cannot be read, or for a log that is not there.
    pub damaged: Vec<String>,
    has_damaged_line: bool,
}

/// What applying an entry did.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    /// The database already has it.
    Before,
    Now,
    /// The data is newer than the database.
    NothingFound,
    /// The protected case is newer than the database.
    NoCase,
    Failed(String),
}

impl fmt::Display for Outcome {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Before => write!(out, "already applied"),
            Self::Now => write!(out, "applied"),
            Self::NothingFound => write!(out, "nothing to remove"),
            Self::NoCase => write!(out, "the case is lost; protect it when it is entered again"),
            Self::Failed(why) => write!(out, "NOT APPLIED: {why}"),
        }
    }
}

impl Log {
    /// Those of the lines that belong to the council.
    #[must_use]
    pub fn new(council: &CouncilCode, lines: &[Line]) -> Self {
        let (mut redactions, mut protections) = (Vec::<Entry>::new(), Vec::new());
        for line in lines.iter().filter(|line| line.council() == council).cloned() {
            match line {
                Line::Redaction(entry) => redactions.push(*entry),
                Line::Protections(line) => protections.push(line),
            }
        }
        redactions.sort_by_key(|entry| entry.redaction.decided_at);
        Self {
            council: council.clone(),
            redactions,
            protections,
            checkpoint: None,
            damaged: vec![],
            has_damaged_line: false,
        }
    }

    /// Reads the council's files in the folder of checkpoints.
    pub fn read(folder: &Path, council: &CouncilCode) -> Result<Self, StoreError> {
        let file = LogFile::read(folder, council)?;
        let (lines, damaged) = parse(&file.path, &file.text);
        let has_damaged_line = !damaged.is_empty();
        let mut damaged: Vec<String> =
            damaged.iter().map(|place| format!("{place} is damaged")).collect();
        // The server may be allowed only to add to this file, and no entry depends on it.
        let checkpoints = read_or_empty(&folder.join(format!("{council}.checkpoints")));
        if file.text.is_empty() && checkpoints.as_ref().is_ok_and(String::is_empty) {
            damaged.push(format!("{} has no log of {council}; unless the folder is new, put it back, or data that was removed after a backup stays", folder.display()));
        }
        let checkpoint =
            checkpoints.unwrap_or_default().lines().rev().find_map(|it| it.parse().ok());
        Ok(Self { checkpoint, damaged, has_damaged_line, ..Self::new(council, &lines) })
    }

    /// Names the entries that the database lacks.
    pub async fn missing(&self, store: &Store) -> Result<Vec<String>, StoreError> {
        let (lost, known) = (self.lost(store).await?, self.known(store).await?);
        let protections = lost.changes.into_keys().map(|of| self.name(of));
        let redactions = self.redactions.iter().filter(|it| !known.contains(&it.redaction.id));
        Ok(protections.chain(redactions.map(Entry::name)).collect())
    }

    /// Why a restore cannot be undone for certain: a line that cannot be read may be the one that it lost.
    pub async fn doubt(&self, store: &Store) -> Result<Option<String>, StoreError> {
        Ok((self.has_damaged_line && self.is_ahead(store).await?).then(|| {
            format!(
                "the database has lost events and {}, so removed data may be back; put in the line from a copy of the log, or repeat that change",
                self.damaged.join(", ")
            )
        }))
    }

    /// Whether the database has lost events, and has not recorded a recovery.
    pub async fn is_ahead(&self, store: &Store) -> Result<bool, StoreError> {
        if let Some(checkpoint) = &self.checkpoint
            && checkpoint.find(store).await? == Found::End
        {
            return Ok(true);
        }
        let head =
            store.read(async |conn: &mut Conn| audit_head(conn, &self.council).await).await?;
        let redacted = self.redactions.iter().filter_map(|it| it.redaction.removed.first_position);
        let last = self.protections.iter().map(|it| it.position).chain(redacted).max();
        Ok(last > head.map(|head| head.seq))
    }

    /// Returns the name and the outcome of each entry. The data of the `accepted` ones need not be found.
    pub async fn apply(
        &self,
        store: &Store,
        now: DateTime<Utc>,
        accepted: &[RedactionId],
    ) -> Result<Vec<(String, Outcome)>, ServiceError> {
        if self.is_ahead(store).await? {
            // A database that knows of its restore records it with the first write. A snapshot does not.
            let council = self.council.clone();
            store.write(async move |tx: &mut Tx| audit_lock_in_txn(tx, &council).await).await?;
            if self.is_ahead(store).await? {
                store.write(async |tx: &mut Tx| recovery_record_in_txn(tx).await).await?;
            }
        }
        // First, because a redaction of a hold or an access would make the database seem newer.
        let mut outcomes = self.protect(store, now).await?;
        let redact = async |entry: &Entry| {
            let (entry, caller) = (entry.clone(), self.caller(REDACTED_BY));
            let is_accepted = accepted.contains(&entry.redaction.id);
            let done = store.write(async move |tx: &mut Tx| {
                again::redact(&mut Unit::new(tx, &caller, now), entry, is_accepted).await
            });
            done.await.unwrap_or_else(|fault| Outcome::Failed(with_causes(&fault)))
        };
        let (known, mut failed) = (self.known(store).await?, Vec::new());
        for entry in &self.redactions {
            let is_known = known.contains(&entry.redaction.id);
            match if is_known { Outcome::Before } else { redact(entry).await } {
                Outcome::Failed(_) => failed.push(entry),
                outcome => outcomes.push((entry.name(), outcome)),
            }
        }
        // A later entry, such as a disposal, can have removed the obstacle.
        for entry in failed {
            outcomes.push((entry.name(), redact(entry).await));
        }
        Ok(outcomes)
    }

    async fn protect(
        &self,
        store: &Store,
        now: DateTime<Utc>,
    ) -> Result<Vec<(String, Outcome)>, ServiceError> {
        let lost = self.lost(store).await?;
        if !lost.changes.is_empty() {
            let (lines, caller) = (self.protections.clone(), self.caller("applyDestructionLog"));
            // Another server may be doing the same.
            let write = async move |tx: &mut Tx| {
                audit_lock_in_txn(tx, &caller.council).await?;
                for change in lost::find(tx, &caller.council, &lines).await?.changes.into_values() {
                    change.apply(&mut Unit::new(tx, &caller, now)).await?;
                }
                Ok::<_, ServiceError>(())
            };
            store.write(write).await?;
        }
        let disposals = self.redactions.iter().filter(|it| it.redaction.target == Target::Case);
        let disposed: BTreeSet<_> = disposals.flat_map(|it| it.redaction.cases()).collect();
        let absent = lost.cases.into_iter().filter(|id| !disposed.contains(id));
        let applied = lost.changes.into_keys().map(|of| (self.name(of), Outcome::Now));
        Ok(applied.chain(absent.map(|id| (self.name(Some(id)), Outcome::NoCase))).collect())
    }

    async fn lost(&self, store: &Store) -> Result<Lost, StoreError> {
        let (council, lines) = (self.council.clone(), self.protections.clone());
        store.list(async move |conn: &mut Conn| lost::find(conn, &council, &lines).await).await
    }

    async fn known(&self, store: &Store) -> Result<BTreeSet<RedactionId>, StoreError> {
        Ok(entries(store, &self.council).await?.iter().map(|it| it.redaction.id).collect())
    }

    fn name(&self, of: Protected) -> String {
        match of {
            Some(case) => format!("{} restriction, access and holds of case {case}", self.council),
            None => format!("{} holds of the council", self.council),
        }
    }

    fn caller(&self, operation: &'static str) -> Caller {
        let mut caller = Caller { operation, ..Caller::of_jobs(&self.council) };
        "system:destruction-log".clone_into(&mut caller.actor.id);
        caller
    }
}
