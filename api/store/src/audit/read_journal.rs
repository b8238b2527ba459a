//! The read journal: records who read which case before the response is sent, without a database commit for each read.
//!
//! A read is one line appended to a file of this process. The operating system keeps the file, so a killed process loses nothing.
//! [`ReadJournal::drain`] moves lines to the audit log in batches and stores its position in the same transaction, so no read
//! is lost or moved twice.
//! The file of a stopped process is recognised by its free lock, and moved by the next process that starts.
//!
//! Not guaranteed are the last reads before a power failure, and files on a disk that is discarded.
//! The files are not synced to disk: syncing each read, or a group of reads, would delay responses until the disk has written them.
//! A separate sync every second would add no protection, because [`ReadJournal::drain`] moves the same lines every second into a
//! database that does sync.
//! At risk is about one second of reads if the whole machine loses power. Changes are not at risk, because their events are part
//! of their transaction.
//! A council that cannot accept this can put the folder on a disk with a protected write cache, or mount it with `sync`.
//!
//! After a power failure a journal can be shorter than its stored position; then there is nothing to read. An incomplete line is
//! skipped and the rest is moved.
//!
//! If the file of a running process is removed or moved, its lines are still moved through the open file, and later reads go
//! to a new file.

use std::collections::HashMap;
use std::fs::File;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use serde::{Deserialize, Serialize};

use super::journal_file::{OpenJournal, name_of, read_lines};
use super::journals::{position_forget_in_txn, position_get, position_move_in_txn};
use super::record::{Actor, Event};
use super::rows::PendingEvents;
use crate::ids::{CaseId, JournalId};
use crate::{Conn, Store, StoreError, Tx};

const LOG_TARGET: &str = "permanence_api::audit::read_journal";

/// One read of case data.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CaseRead {
    pub at: DateTime<Utc>,
    pub actor: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub role: Option<String>,
    /// Operation id of the API.
    pub operation: String,
    pub cases: Vec<CaseId>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub request_id: Option<String>,
}

/// The kind of audit event for a request that changed nothing.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReadKind {
    #[default]
    Case,
    /// The request was refused access to cases or to an operation.
    RefusedAttempt,
    /// The request read the audit log, or its events about a case.
    AuditLog,
}

#[derive(Serialize, Deserialize)]
pub(super) struct Line<R = CaseRead> {
    #[serde(flatten)]
    read: R,
    #[serde(default)]
    kind: ReadKind,
}

/// The journals of this process, one for each council.
pub struct ReadJournal {
    folder: PathBuf,
    journals: Mutex<Journals>,
}

#[derive(Default)]
struct Journals {
    open: HashMap<CouncilCode, OpenJournal>,
    /// Journals whose files were removed; they end when their lines are in the audit log.
    removed: Vec<(CouncilCode, OpenJournal)>,
}

/// A journal whose lines are to be moved to the audit log.
struct PendingJournal {
    council: CouncilCode,
    id: JournalId,
    /// For the journal of a stopped process, this also holds its lock.
    file: File,
    then: AfterMove,
}

/// What happens to a journal when its lines have been moved.
#[derive(Clone, PartialEq, Eq)]
enum AfterMove {
    /// This process still writes to the journal.
    Keep,
    /// The journal's process has ended, or writes to a newer journal.
    Delete(PathBuf),
    /// The journal's file has already been removed.
    Forget,
}

impl ReadJournal {
    /// Opens the journals in `folder`, and creates the folder if necessary.
    pub fn open(folder: &Path) -> Result<Self, StoreError> {
        crate::private::create_folder(folder)?;
        Ok(Self { folder: folder.to_owned(), journals: Mutex::default() })
    }

    /// Checks that reads can be recorded.
    pub fn check(&self) -> Result<(), StoreError> {
        crate::private::create_folder(&self.folder)?;
        // The name is unique, because several checks can run at once.
        let file = self.folder.join(format!("{}.check", crate::ids::AnyId::generate()));
        let written = std::fs::write(&file, "written");
        Ok(written.and(std::fs::remove_file(&file))?)
    }

    /// Records a read. The response must not be sent before this succeeds.
    pub fn record(&self, council: &CouncilCode, read: &CaseRead) -> Result<(), StoreError> {
        self.record_as(council, ReadKind::Case, read)
    }

    /// Like [`ReadJournal::record`], for any kind of read.
    pub fn record_as(
        &self,
        council: &CouncilCode,
        kind: ReadKind,
        read: &CaseRead,
    ) -> Result<(), StoreError> {
        let mut line = serde_json::to_vec(&Line { read, kind })?;
        line.push(b'\n');
        let mut journals = self.journals.lock().unwrap_or_else(PoisonError::into_inner);
        let Journals { open, removed } = &mut *journals;
        if !open.get(council).is_some_and(OpenJournal::can_grow) {
            let fresh = OpenJournal::create(&self.folder, council)?;
            let former = open.insert(council.clone(), fresh);
            if let Some(former) = former.filter(|former| !former.is_full()) {
                tracing::error!(
                    target: LOG_TARGET, %council,
                    "the file of a read journal was removed, moved or shortened; a new one was started"
                );
                if !former.is_in_place() {
                    removed.push((council.clone(), former));
                }
            }
        }
        let journal = open
            .get_mut(council)
            .ok_or(StoreError::Corrupt("the read journal of a council is missing"))?;
        journal.append(&line)
    }

    /// Moves recorded reads to the audit log and returns their number.
    ///
    /// # Errors
    ///
    /// If a journal cannot be read; database errors. Reads moved before the error stay moved.
    pub async fn drain(&self, store: &Store) -> Result<usize, StoreError> {
        let mut moved = 0;
        for journal in self.waiting()? {
            moved += move_journal(store, &journal).await?;
            match &journal.then {
                AfterMove::Keep => continue,
                AfterMove::Delete(path) => std::fs::remove_file(path)?,
                AfterMove::Forget => {
                    let mut journals = self.journals.lock().unwrap_or_else(PoisonError::into_inner);
                    journals.removed.retain(|(_, removed)| removed.id != journal.id);
                }
            }
            let (council, id) = (journal.council.clone(), journal.id);
            store
                .write(async move |tx: &mut Tx| position_forget_in_txn(tx, &council, id).await)
                .await?;
        }
        Ok(moved)
    }

    /// Moves reads to the audit log at regular intervals, and calls `moved` each time; errors are logged and retried.
    pub async fn drain_forever(&self, store: &Store, every: Duration, moved: impl Fn()) {
        loop {
            match self.drain(store).await {
                Ok(_) => moved(),
                Err(fault) => tracing::error!(
                    target: LOG_TARGET, error = &fault as &dyn std::error::Error,
                    "reads not moved to the audit trail; will retry"
                ),
            }
            tokio::time::sleep(every).await;
        }
    }

    /// Journals that can have lines to move: those of this process and of stopped processes.
    fn waiting(&self) -> Result<Vec<PendingJournal>, StoreError> {
        let mut waiting = Vec::new();
        let mut own = Vec::new();
        {
            let journals = self.journals.lock().unwrap_or_else(PoisonError::into_inner);
            let open =
                journals.open.iter().map(|(council, journal)| (council, journal, AfterMove::Keep));
            let removed = journals
                .removed
                .iter()
                .map(|(council, journal)| (council, journal, AfterMove::Forget));
            for (council, journal, then) in open.chain(removed) {
                let (council, file) = (council.clone(), journal.file.try_clone()?);
                waiting.push(PendingJournal { council, id: journal.id, file, then });
                own.push(journal.id);
            }
        }
        let entries = match std::fs::read_dir(&self.folder) {
            Ok(entries) => Some(entries),
            Err(missing) if missing.kind() == ErrorKind::NotFound => None,
            Err(fault) => return Err(fault.into()),
        };
        for entry in entries.into_iter().flatten() {
            let path = entry?.path();
            let Some((council, id)) = name_of(&path).filter(|(_, id)| !own.contains(id)) else {
                continue;
            };
            let Ok(file) = File::open(&path) else {
                continue;
            };
            if permanence_os::files::try_lock(&file).is_ok() {
                waiting.push(PendingJournal { council, id, file, then: AfterMove::Delete(path) });
            }
        }
        waiting.sort_by_key(|journal| journal.id);
        Ok(waiting)
    }
}

/// Moves all complete lines of a journal.
async fn move_journal(store: &Store, journal: &PendingJournal) -> Result<usize, StoreError> {
    let (council, id) = (journal.council.clone(), journal.id);
    let mut position =
        store.read(async |conn: &mut Conn| position_get(conn, &council, id).await).await?;
    let mut moved = 0;
    loop {
        let (lines, length) = read_lines(&journal.file, position)?;
        if length == 0 {
            return Ok(moved);
        }
        let events = lines
            .into_iter()
            .flat_map(|read| read.into_recorded(&journal.council))
            .collect::<Vec<_>>();
        let count: usize = events.iter().map(PendingEvents::count).sum();
        let council = journal.council.clone();
        let after = position + length;
        let mine = store
            .write(async move |tx: &mut Tx| {
                if !position_move_in_txn(tx, &council, id, position, after).await? {
                    return Ok::<_, StoreError>(false);
                }
                tx.recorded.extend(events);
                Ok(true)
            })
            .await?;
        if !mine {
            // Another task has moved some of these lines, but perhaps not the latest.
            let council = &journal.council;
            let reached =
                store.read(async |conn: &mut Conn| position_get(conn, council, id).await).await?;
            if reached <= position {
                return Ok(moved);
            }
            position = reached;
            continue;
        }
        moved += count;
        position = after;
    }
}

impl ReadKind {
    /// The `subject_kind` of the audit events for this kind of read.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Case => "case",
            Self::RefusedAttempt => "refused_attempt",
            Self::AuditLog => "audit_log",
        }
    }
}

impl Line {
    fn into_recorded(self, council: &CouncilCode) -> Vec<PendingEvents> {
        let Self { read, kind } = self;
        let event = |case_id: Option<CaseId>| Event {
            council: council.clone(),
            occurred_at: read.at,
            actor: Actor { id: read.actor.clone(), role: read.role.clone() },
            operation: read.operation.clone(),
            subject_kind: kind.as_str(),
            subject_id: case_id.map(CaseId::untyped),
            subject_version: None,
            case_id: case_id.filter(|_| kind != ReadKind::AuditLog),
            after_document: None,
            why: None,
            request_id: read.request_id.clone(),
        };
        if read.cases.is_empty() && kind != ReadKind::Case {
            return vec![PendingEvents::One(Box::new(event(None)))];
        }
        if read.cases.len() > 1 && kind != ReadKind::AuditLog {
            return vec![PendingEvents::Reads(Box::new(event(None)), read.cases)];
        }
        read.cases.iter().map(|id| PendingEvents::One(Box::new(event(Some(*id))))).collect()
    }
}
