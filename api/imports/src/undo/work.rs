//! Undoes an import: restores the earlier state case by case, in short transactions.
//!
//! Nothing is deleted: the history keeps the changes of the import, the undo and its reason.

use std::time::{Duration, Instant};

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::facts::record::ListedFacts;
use permanence_cases::imported::{IMPORT_UNDONE, SOURCE_FACTS};
use permanence_cases::protections::service::log_changes;
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::retention::sealing::undo_seals_in_txn;
use permanence_core::CouncilCode;
use permanence_service::{Audited as _, Caller, ServiceError, Services};
use permanence_store::audit::imports::{audit_cases_of_import, audit_changes_of_cases};
use permanence_store::audit::record::{CaseChanges, ChangedRecord};
use permanence_store::first_day::first_day_undo_in_txn;
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError, Tx};

use super::record::{ImportUndo, UndoProgress, UndoResult};
use super::service::{CaseUndo, ImportedChange, by_case};
use super::store::import_undo_update_in_txn;
use crate::record::ImportStatus;
use crate::store::import_get;
use crate::tables::history::{UNDONE, document};
use crate::tables::records::TableRecord;
use crate::tables::undo::people;
use crate::work::changes::{Changes, audit_entry};
use crate::work::pace::Pace;
use crate::work::sources::audit_entry_of_list;

const LOG_TARGET: &str = "permanence_api::imports::undo::work";

/// Maximum number of cases in one transaction.
const MAX_CASES: usize = 500;
/// Number of attempts for cases that were changed in the meantime.
const TRIES: u32 = 5;

pub(super) const FAILED: &str = "Undoing the import failed. Cases restored so far stay restored; repeat the request to continue.";

/// Processes a request that this process has claimed.
pub(crate) async fn undo(services: &Services, council: CouncilCode, request: ImportUndo) {
    let id = request.import_id;
    let progress = serde_json::from_value(request.progress.clone()).unwrap_or_default();
    let mut work = UndoWorker { services, council, request, progress, pace: Pace::new(MAX_CASES) };
    match work.run().await {
        Ok(true) => {
            tracing::info!(target: LOG_TARGET, import = %id, council = %work.council, "import undone")
        }
        Ok(false) => {
            tracing::warn!(target: LOG_TARGET, import = %id, "another process resumed the undo of this import")
        }
        Err(cause) => {
            tracing::error!(target: LOG_TARGET, import = %id, error = &cause as &dyn std::error::Error, "undoing an import failed");
            let problem = match &cause {
                ServiceError::BuiltOn(faults) => faults.first().map(|fault| fault.message.clone()),
                _ => None,
            };
            let problem = problem.unwrap_or_else(|| FAILED.to_owned());
            if let Err(cause) = work.close(ImportStatus::Failed, Some(problem)).await {
                tracing::error!(target: LOG_TARGET, import = %id, error = &cause as &dyn std::error::Error, "failure of an undo not recorded; it stays open");
            }
        }
    }
}

struct UndoWorker<'a> {
    services: &'a Services,
    council: CouncilCode,
    request: ImportUndo,
    progress: UndoProgress,
    pace: Pace,
}

/// Cases in their state before the import.
struct Restored {
    changes: Changes,
    /// The totals of the undo, with these cases.
    result: UndoResult,
}

impl UndoWorker<'_> {
    /// Returns whether the work is complete; `false` if another worker has resumed it.
    async fn run(&mut self) -> Result<bool, ServiceError> {
        if self.progress.cases == 0 {
            self.progress.cases = self.count().await?;
        }
        let mut attempt = 0;
        loop {
            let cases = self.next(self.progress.after, self.pace.size()).await?;
            let Some((after, _)) = cases.last().copied() else {
                let ImportUndo { import_id, reason, .. } = &self.request;
                let (ended, restored) =
                    people(self.services, &self.caller(), *import_id, reason).await?;
                self.progress.restored.records_withdrawn += ended;
                self.progress.restored.records_restored += restored;
                return self.close(ImportStatus::Succeeded, None).await;
            };
            let ids: Vec<CaseId> = cases.into_iter().map(|(_, case_id)| case_id).collect();
            let count = ids.len();
            let restored = self.restored(ids).await?;
            match self.write(restored, after, count).await {
                Ok(true) => attempt = 0,
                Ok(false) => return Ok(false),
                Err(ServiceError::Stale | ServiceError::StillRunning | ServiceError::Busy(_))
                    if attempt < TRIES =>
                {
                    attempt += 1;
                    tokio::time::sleep(Duration::from_millis(20 << attempt)).await;
                }
                Err(cause) => return Err(cause),
            }
        }
    }

    async fn next(&self, after: i64, count: usize) -> Result<Vec<(i64, CaseId)>, StoreError> {
        let (council, id) = (self.council.clone(), self.request.import_id);
        let limit = i64::try_from(count).unwrap_or(1);
        let read = async move |conn: &mut Conn| {
            audit_cases_of_import(conn, &council, id, after, limit).await
        };
        self.services.store.list(read).await
    }

    async fn count(&self) -> Result<u32, StoreError> {
        let (mut after, mut count) = (0, 0);
        loop {
            let cases = self.next(after, 5_000).await?;
            let Some((last, _)) = cases.last() else {
                return Ok(count);
            };
            after = *last;
            count += u32::try_from(cases.len()).unwrap_or_default();
        }
    }

    /// Determines the state of these cases before the import.
    async fn restored(&self, cases: Vec<CaseId>) -> Result<Restored, ServiceError> {
        let council = self.council.clone();
        let read =
            async move |conn: &mut Conn| audit_changes_of_cases(conn, &council, &cases).await;
        let events = self.services.store.list(read).await?;
        let (now, today) = (self.services.now(), self.services.today());
        let mut restored = Restored { changes: Changes::default(), result: self.progress.restored };
        for (case_id, events) in by_case(events) {
            let undoing = CaseUndo::of(self.request.import_id, &events);
            if undoing.is_done {
                continue;
            }
            // Everyone who may read imports sees this error, so it does not name the case. Repeating the request does.
            let faults = undoing.obstacles(None);
            if !faults.is_empty() {
                return Err(ServiceError::BuiltOn(faults));
            }
            let records = undoing.touched.iter().map(|record| restored.add(record, now, today));
            let records = records.collect::<Result<_, _>>()?;
            restored.changes.history.push(CaseChanges {
                council: self.council.clone(),
                occurred_at: now,
                actor: self.caller().actor,
                operation: UNDONE.to_owned(),
                case_id,
                why: Some(self.request.reason.clone()),
                request_id: None,
                import_id: Some(self.request.import_id),
                records,
            });
        }
        Ok(restored)
    }

    fn caller(&self) -> Caller {
        Caller::of_background(&self.council, &self.request.created_by, "finishUndo")
    }

    /// Writes one transaction and returns whether this worker still holds the request.
    async fn write(
        &mut self,
        restored: Restored,
        after: i64,
        count: usize,
    ) -> Result<bool, ServiceError> {
        let mut progress = self.progress;
        progress.after = after;
        progress.cases_done += u32::try_from(count).unwrap_or_default();
        progress.restored = restored.result;
        let request = ImportUndo {
            progress: serde_json::to_value(progress).map_err(StoreError::from)?,
            updated_at: permanence_store::clock::Clock::System.now(),
            ..self.request.clone()
        };
        let (council, now) = (self.council.clone(), self.services.now());
        let ids: Vec<CaseId> = restored.changes.history.iter().map(|it| it.case_id).collect();
        let written = self.services.store.write_once(async move |tx: &mut Tx| {
            let begun = Instant::now();
            let Some(held) = import_undo_update_in_txn(tx, &council, request).await? else {
                return Ok(None);
            };
            let has_sealed = restored.changes.write_in_txn(tx, &council).await?;
            let has_lifted = undo_seals_in_txn(tx, &council, now, &ids, held.import_id).await?;
            Ok::<_, ServiceError>(Some((held, begun, has_sealed || has_lifted)))
        });
        let Some((held, begun, has_changed_seals)) = written.await? else {
            return Ok(false);
        };
        if has_changed_seals {
            log_changes(self.services, &self.council).await;
        }
        self.pace.learn(count, begun.elapsed());
        self.request = held;
        self.progress = progress;
        Ok(true)
    }

    async fn close(
        &self,
        status: ImportStatus,
        problem: Option<String>,
    ) -> Result<bool, ServiceError> {
        let work = self.services.work(&self.caller());
        let request = ImportUndo {
            status,
            problem,
            result: serde_json::to_value(self.progress.restored).map_err(StoreError::from)?,
            updated_at: permanence_store::clock::Clock::System.now(),
            finished_at: Some(work.now),
            ..self.request.clone()
        };
        work.write(async move |unit| {
            let kept = import_undo_update_in_txn(unit.tx, unit.council, request).await?;
            let Some(undo) = kept else { return Ok(false) };
            let import = import_get(unit.tx, unit.council, undo.import_id).await?;
            let import = import.ok_or(ServiceError::NotFound)?;
            if undo.status == ImportStatus::Succeeded {
                first_day_undo_in_txn(unit.tx, unit.council, undo.import_id).await?;
            }
            unit.audit_as(import.subject(), &undo, Some(undo.reason.clone()))?;
            Ok(true)
        })
        .await
    }
}

impl Restored {
    /// Adds a record in its state before the import, and returns it for the history.
    fn add(
        &mut self,
        &ImportedChange { before, now, .. }: &ImportedChange<'_>,
        at: DateTime<Utc>,
        today: NaiveDate,
    ) -> Result<ChangedRecord, StoreError> {
        let Self { changes, result } = self;
        let (created, changed) = (u32::from(before.is_none()), u32::from(before.is_some()));
        let logged;
        if let Some(record) = TableRecord::undone(before, now, at, today)? {
            result.records_withdrawn += created;
            result.records_restored += changed;
            logged = record.audited()?;
            changes.plain.records.push(record);
        } else if now.subject_kind == "case" {
            result.cases_closed += created;
            result.cases_restored += changed;
            // A case that the import created is closed, because nothing is deleted.
            let closed = Case {
                status: CaseStatus::Closed,
                closed_on: Some(today),
                closed_reason: Some(IMPORT_UNDONE.to_owned()),
                ..document(now)?
            };
            let case = Case {
                version: closed.version + 1,
                updated_at: at,
                restricted: closed.restricted,
                restrictions: closed.restrictions.clone(),
                ..before.map_or(Ok(closed), document)?
            };
            logged = audit_entry(&case)?;
            changes.changed_cases.push(case);
        } else if now.subject_kind == SOURCE_FACTS {
            // A list that the import added is emptied and given the earliest date, so that any other version of it takes precedence.
            let emptied =
                ListedFacts { known_on: NaiveDate::default(), facts: Vec::new(), ..document(now)? };
            let version = emptied.version + 1;
            let list =
                ListedFacts { version, recorded_at: at, ..before.map_or(Ok(emptied), document)? };
            logged = audit_entry_of_list(&list)?;
            changes.listed.push(list);
        } else {
            result.events_withdrawn += created;
            result.events_restored += changed;
            // An event that the import created is withdrawn.
            let withdrawn = CareEvent { withdrawn_on: Some(today), ..document(now)? };
            let version = withdrawn.version + 1;
            let event =
                CareEvent { version, updated_at: at, ..before.map_or(Ok(withdrawn), document)? };
            logged = audit_entry(&event)?;
            changes.changed_events.push(event);
        }
        Ok(logged)
    }
}
