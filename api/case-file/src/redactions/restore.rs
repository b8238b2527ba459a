//! Applies or rejects the entries of a destruction log that a database lacks.

use std::fmt;
use std::path::Path;

use chrono::{DateTime, Utc};
use permanence_cases::protections::lost::{self, Lost};
use permanence_cases::protections::returned::{APPLY_LOG, log_caller, remember_in_txn};
use permanence_service::destruction_log::LogFile;
use permanence_service::destruction_log::lineage::{Database, Origin};
use permanence_service::destruction_log::store::{decided_create_in_txn, decided_list};
use permanence_service::{ServiceError, Unit};
use permanence_store::audit::recovery::recovery_record_in_txn;
use permanence_store::audit::redaction::{REDACTED_BY, audit_lock_in_txn};
use permanence_store::causes::with_causes;
use permanence_store::ids::RedactionId;
use permanence_store::{Store, StoreError, Tx};

use super::again;
use super::log::{Entry, keep};
use super::review::{Doubt, Review};
use super::waiting::Waiting;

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
    /// The same, and the line cannot recognise the child.
    UnknownCase,
    Failed(String),
}

impl fmt::Display for Outcome {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Before => write!(out, "already applied"),
            Self::Now => write!(out, "applied"),
            Self::NothingFound => write!(out, "nothing to remove"),
            Self::NoCase => {
                write!(out, "the case is lost; it is protected again when the child is entered")
            }
            Self::UnknownCase => {
                write!(out, "the case is lost; protect it when it is entered again")
            }
            Self::Failed(why) => write!(out, "NOT APPLIED: {why}"),
        }
    }
}

impl Review {
    /// Returns the name and the outcome of each entry. The data of the `accepted` ones need not be found.
    pub async fn apply(
        &self,
        store: &Store,
        now: DateTime<Utc>,
        chosen: &[&Waiting],
        accepted: &[RedactionId],
    ) -> Result<Vec<(String, Outcome)>, ServiceError> {
        let shows_loss = |it: &&Waiting| {
            it.origin != Origin::Other
                && (it.position() > Some(self.database.head)
                    || self.doubts.contains(&Doubt::Behind))
        };
        if chosen.iter().any(shows_loss) {
            self.record_recovery(store).await?;
        }
        // First, because a redaction of a hold or an access would make the database seem newer.
        let mut outcomes = self.protect(store, now, chosen).await?;
        let redact = async |entry: &Entry| {
            let (entry, caller) = (entry.clone(), log_caller(&self.council, REDACTED_BY));
            let is_accepted = accepted.contains(&entry.redaction.id);
            let done = store.write(async move |tx: &mut Tx| {
                again::redact(&mut Unit::new(tx, &caller, now), entry, is_accepted).await
            });
            done.await.unwrap_or_else(|fault| Outcome::Failed(with_causes(&fault)))
        };
        let mut failed = Vec::new();
        for entry in chosen.iter().filter_map(|it| it.redaction()) {
            match redact(entry).await {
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
        chosen: &[&Waiting],
    ) -> Result<Vec<(String, Outcome)>, ServiceError> {
        let (mut outcomes, mut lines, mut entries) = (Vec::new(), Vec::new(), Vec::new());
        for entry in chosen {
            let Some((of, lost)) = entry.protections() else { continue };
            // Applying this one would make the database newer than that one.
            let is_undecided =
                |it: &&Waiting| it.follows(entry) && chosen.iter().all(|one| one.id != it.id);
            if let Some(later) = self.waiting.iter().find(is_undecided) {
                let why = format!("apply or reject the later entry {} with it", later.id);
                outcomes.push((entry.name.clone(), Outcome::Failed(why)));
                continue;
            }
            let outcome = match lost.change {
                Some(_) => Outcome::Now,
                None if lost.lines.iter().all(|it| !it.digests.is_empty()) => Outcome::NoCase,
                None => Outcome::UnknownCase,
            };
            outcomes.push((entry.name.clone(), outcome));
            lines.extend_from_slice(&lost.lines);
            entries.push((entry.id.clone(), of));
        }
        if entries.is_empty() {
            return Ok(outcomes);
        }
        let caller = log_caller(&self.council, APPLY_LOG);
        let write = async move |tx: &mut Tx| {
            // Another server may be doing the same.
            audit_lock_in_txn(tx, &caller.council).await?;
            let decided = decided_list(tx, &caller.council).await?;
            let (mut found, mut absent) =
                (lost::find(tx, &caller.council, &lines).await?, Vec::new());
            let unit = &mut Unit::new(tx, &caller, now);
            for (id, of) in entries.iter().filter(|(id, _)| !decided.contains(id)) {
                match found.remove(of) {
                    Some(Lost { change: Some(change), .. }) if !change.is_empty() => {
                        change.apply(unit).await?
                    }
                    Some(Lost { change: None, lines }) => absent.extend(lines),
                    _ => {}
                }
                decided_create_in_txn(unit.tx, unit.council, id, true, now).await?;
            }
            for line in &absent {
                remember_in_txn(unit, line).await?;
            }
            Ok::<_, ServiceError>(())
        };
        store.write(write).await.map(|()| outcomes)
    }

    /// Rejects an entry for good.
    pub async fn reject(
        &mut self,
        store: &Store,
        id: &str,
        now: DateTime<Utc>,
    ) -> Result<(), StoreError> {
        self.waiting.retain(|it| it.id != id);
        let (council, id) = (self.council.clone(), id.to_owned());
        store
            .write(async move |tx: &mut Tx| {
                decided_create_in_txn(tx, &council, &id, false, now).await
            })
            .await
    }

    /// For a snapshot, which does not know that it was put back.
    pub async fn record_recovery(&self, store: &Store) -> Result<(), StoreError> {
        // That of another council covers this one.
        if Database::read(store, &self.council, false).await?.has_recovered {
            return Ok(());
        }
        store.write(async |tx: &mut Tx| recovery_record_in_txn(tx).await).await
    }

    /// Adds to the log in this folder what it lacks.
    pub async fn write_log(&self, store: &Store, folder: &Path) -> Result<(), StoreError> {
        LogFile::read(folder, &self.council)?.add_periods(store).await?;
        keep(store, &self.council, folder).await
    }
}
