//! Applies the entries of the destruction log that a database has lost, as after a restore from a backup.
//! Whatever adds protection is applied at once.
//! Whatever lifts protection ("opens") or destroys data waits for an operator's confirmation.

use std::fmt;
use std::path::Path;

use chrono::{DateTime, Utc};
use permanence_cases::protections::lost::{self, LostProtections};
use permanence_cases::protections::record::{Protected, Protections};
use permanence_cases::protections::returned::{APPLY_LOG, log_caller, remember_in_txn};
use permanence_panel::calendars::revoked::revoke_again;
use permanence_service::destruction_log::LogFile;
use permanence_service::destruction_log::lineage::Database;
use permanence_service::destruction_log::store::{
    Opening, decided_create_in_txn, decided_list, opening_create_in_txn, opening_list,
};
use permanence_service::{ServiceError, Unit};
use permanence_store::audit::recovery::recovery_record_in_txn;
use permanence_store::audit::redaction::{REDACTED_BY, audit_lock_in_txn};
use permanence_store::causes::with_causes;
use permanence_store::ids::RedactionId;
use permanence_store::{Store, StoreError, Tx};

use super::again;
use super::log::{Entry, append_unwritten};
use super::review::Review;
use super::waiting::{Content, MissingEntry};

/// What applying an entry did.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    /// The database already has the entry.
    Before,
    Now,
    /// The entry is applied as far as it adds protection, and the rest waits for an operator.
    Opens,
    /// There was nothing to remove, because the data was entered after the backup.
    NothingFound,
    /// The case to protect was created after the backup. It is protected when the child is entered again.
    NoCase,
    /// Like `NoCase`, but the log line has no digests by which to recognise the child.
    UnknownCase,
    Failed(String),
}

impl fmt::Display for Outcome {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Before => write!(out, "already applied"),
            Self::Now => write!(out, "applied"),
            Self::Opens => write!(out, "what protects is applied, and what opens waits"),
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
    /// Applies entries that an operator has confirmed, and returns the name and the outcome of each.
    /// For the `accepted` redactions it is not an error if their data is not found.
    pub async fn apply(
        &self,
        store: &Store,
        now: DateTime<Utc>,
        chosen: &[&MissingEntry],
        accepted: &[RedactionId],
    ) -> Result<Vec<(String, Outcome)>, ServiceError> {
        if self.shows_loss() && chosen.iter().any(|it| !it.is_of_copy) {
            self.record_recovery(store).await?;
        }
        let mut outcomes = Vec::new();
        // Protections are lifted first, because a hold would stop a redaction that was approved after its release.
        for entry in chosen.iter().filter(|it| matches!(it.content, Content::Opening(..))) {
            self.open(store, now, entry.id.clone()).await?;
            outcomes.push((entry.name.clone(), Outcome::Now));
        }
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
        // Failed entries are tried again, because a later one, such as a disposal, may have removed the obstacle.
        for entry in failed {
            outcomes.push((entry.name(), redact(entry).await));
        }
        Ok(outcomes)
    }

    /// Applies each waiting entry as far as it adds protection, and stores the rest for an operator.
    /// Returns the name and the outcome of each.
    pub async fn protect(
        &self,
        store: &Store,
        now: DateTime<Utc>,
    ) -> Result<Vec<(String, Outcome)>, ServiceError> {
        let (mut outcomes, mut lines, mut calendars) = (Vec::new(), Vec::new(), Vec::new());
        let mut adds_own = false;
        for entry in &self.waiting {
            let outcome = match &entry.content {
                Content::Protections(of, lost) => {
                    adds_own |= !entry.is_of_copy && lost.protects();
                    let outcome = outcome_of(lost);
                    let waits = Opening {
                        entry: entry.id.clone(),
                        is_of_copy: entry.is_of_copy,
                        position: self.database.head,
                        lines: serde_json::to_value(&lost.lines).map_err(StoreError::from)?,
                    };
                    let each = lost.earlier.iter().map(|it| vec![it.clone()]);
                    let steps: Vec<_> = each.chain([lost.lines.clone()]).collect();
                    lines.push((*of, steps, waits, outcome == Outcome::Opens));
                    outcome
                }
                Content::RevokedCalendar(id) => {
                    calendars.push(*id);
                    Outcome::Now
                }
                Content::Redaction(_) | Content::Opening(..) => continue,
            };
            outcomes.push((entry.name.clone(), outcome));
        }
        if outcomes.is_empty() {
            return Ok(outcomes);
        }
        if adds_own && self.shows_loss() {
            self.record_recovery(store).await?;
        }
        let caller = log_caller(&self.council, APPLY_LOG);
        let write = async move |tx: &mut Tx| {
            // Another server may be doing the same.
            audit_lock_in_txn(tx, &caller.council).await?;
            let mut done = decided_list(tx, &caller.council).await?;
            done.extend(opening_list(tx, &caller.council).await?.into_iter().map(|it| it.entry));
            let unit = &mut Unit::new(tx, &caller, now);
            lines.retain(|(_, _, it, _)| !done.contains(&it.entry));
            let mut absent = Vec::new();
            for (of, steps, waits, opens) in lines {
                for lines in steps {
                    absent.extend(protect_case(unit, of, lines).await?);
                }
                match opens {
                    true => opening_create_in_txn(unit.tx, unit.council, waits).await?,
                    false => {
                        decided_create_in_txn(unit.tx, unit.council, &waits.entry, true, now)
                            .await?
                    }
                }
            }
            // Missing cases come last, because their child may be among the other cases under a new id.
            for line in &absent {
                remember_in_txn(unit, line).await?;
            }
            for id in calendars {
                revoke_again(unit, id).await?;
            }
            Ok::<_, ServiceError>(())
        };
        store.write(write).await.map(|()| outcomes)
    }

    async fn open(
        &self,
        store: &Store,
        now: DateTime<Utc>,
        id: String,
    ) -> Result<(), ServiceError> {
        let caller = log_caller(&self.council, APPLY_LOG);
        let write = async move |tx: &mut Tx| {
            audit_lock_in_txn(tx, &caller.council).await?;
            let mut waiting = opening_list(tx, &caller.council).await?.into_iter();
            let Some(entry) = waiting.find(|it| it.entry == id) else { return Ok(()) };
            let lines = serde_json::from_value(entry.lines).map_err(StoreError::from)?;
            let found = lost::opening(tx, &caller.council, lines, entry.position).await?;
            if let Some(change) = found.and_then(|(_, it)| it.change) {
                change.apply(&mut Unit::new(tx, &caller, now)).await?;
            }
            Ok::<_, ServiceError>(decided_create_in_txn(tx, &caller.council, &id, true, now).await?)
        };
        store.write(write).await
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

    /// Records in the audit log that the database was restored. A snapshot that was put back cannot detect that by itself.
    pub async fn record_recovery(&self, store: &Store) -> Result<(), StoreError> {
        // A recovery is recorded for all councils at once, so another council's review may have done it.
        if Database::read(store, &self.council, false).await?.has_recovered {
            return Ok(());
        }
        store.write(async |tx: &mut Tx| recovery_record_in_txn(tx).await).await
    }

    /// Appends the missing lines to the destruction log in this folder.
    pub async fn write_log(&self, store: &Store, folder: &Path) -> Result<(), StoreError> {
        LogFile::read(folder, &self.council)?.add_periods(store).await?;
        append_unwritten(store, &self.council, folder).await
    }
}

fn outcome_of(lost: &LostProtections) -> Outcome {
    match &lost.change {
        Some(change) if change.opening().is_empty() && lost.earlier.is_empty() => Outcome::Now,
        Some(_) => Outcome::Opens,
        None if lost.lines.iter().all(|it| !it.digests.is_empty()) => Outcome::NoCase,
        None => Outcome::UnknownCase,
    }
}

/// Applies some log lines as far as they add protection. Returns the lines if the database lacks their case.
async fn protect_case(
    unit: &mut Unit<'_>,
    of: Protected,
    lines: Vec<Protections>,
) -> Result<Vec<Protections>, ServiceError> {
    let Some(change) = lost::change(unit.tx, unit.council, of, &lines).await? else {
        return Ok(lines);
    };
    change.protecting().apply(unit).await.map(|()| Vec::new())
}
