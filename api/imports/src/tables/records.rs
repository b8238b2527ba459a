//! The records that plain tables create and change (facts, decisions and tasks), and how each is stored, logged and undone.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_cases::disposed::redacted::Redacted;
use permanence_cases::disposed::text::REMOVED;
use permanence_cases::facts::record::CaseFact;
use permanence_cases::facts::store::case_fact_put_in_txn;
use permanence_cases::imported::IMPORT_UNDONE;
use permanence_cases::record::Case;
use permanence_core::CouncilCode;
use permanence_panel::decisions::record::Decision;
use permanence_panel::decisions::store::{decision_create_in_txn, decision_update_in_txn};
use permanence_panel::decisions::withdrawal::Withdrawal;
use permanence_panel::people::record::Person;
use permanence_panel::people::store::{person_create_in_txn, person_update_in_txn};
use permanence_panel::tasks::record::{Task, TaskState};
use permanence_panel::tasks::store::{task_create_in_txn, task_update_in_txn};
use permanence_service::external::record::ReferredKind;
use permanence_service::external::service::claim_together_in_txn;
use permanence_service::{Audited, Caller, ServiceError};
use permanence_store::audit::record::{AuditEvent, ChangedRecord};
use permanence_store::ids::ImportId;
use permanence_store::{StoreError, Tx};
use serde_json::json;

use super::history::document;
use crate::work::changes::audit_entry_with_document;

/// A record to store, with its next version. Version 1 means that it is new.
#[derive(Debug, Clone)]
#[allow(clippy::large_enum_variant, reason = "only those of one transaction are in memory")]
pub(crate) enum TableRecord {
    Fact(CaseFact),
    Decision(Decision),
    Task(Task),
}

impl TableRecord {
    /// The record in the form that the audit log stores.
    pub(crate) fn audited(&self) -> Result<ChangedRecord, StoreError> {
        match self {
            Self::Fact(fact) => audited(fact),
            Self::Decision(decision) => audited(decision),
            Self::Task(task) => audited(task),
        }
    }

    pub(crate) const fn kind(&self) -> &'static str {
        match self {
            Self::Fact(_) => "case_fact",
            Self::Decision(_) => "decision",
            Self::Task(_) => "action",
        }
    }

    /// Whether the record is new, and would bring back something that a redaction has removed from the case.
    pub(crate) fn is_redacted(&self, redacted: &Redacted, case: &Case) -> bool {
        let record = match self {
            _ if !redacted.has_any(case) => return false,
            Self::Fact(it) => json!(it),
            Self::Decision(it) => json!(it),
            Self::Task(it) => json!(it),
        };
        // A cell that consisted only of redacted text has been replaced by the placeholder.
        let is_empty = ["/details/description", "/value"]
            .iter()
            .any(|it| record.pointer(it).is_some_and(|it| it == REMOVED));
        record.get("version").is_some_and(|it| it == 1)
            && (is_empty || redacted.has_record(case, self.kind(), &record))
    }

    /// Fails with [`ServiceError::Stale`] if the record was changed in the meantime.
    pub(crate) async fn store(
        self,
        tx: &mut Tx,
        council: &CouncilCode,
    ) -> Result<(), ServiceError> {
        let is_stored = match self {
            Self::Fact(fact) => {
                let fact = CaseFact { version: fact.version - 1, ..fact };
                case_fact_put_in_txn(tx, council, fact).await?.is_some()
            }
            Self::Decision(new) if new.version == 1 => {
                decision_create_in_txn(tx, council, &new).await.map(|()| true)?
            }
            Self::Decision(decision) => {
                let decision = Decision { version: decision.version - 1, ..decision };
                decision_update_in_txn(tx, council, decision).await?.is_some()
            }
            Self::Task(new) if new.version == 1 => {
                task_create_in_txn(tx, council, &[new]).await.map(|()| true)?
            }
            Self::Task(task) => {
                let task = Task { version: task.version - 1, ..task };
                task_update_in_txn(tx, council, task).await?.is_some()
            }
        };
        is_stored.then_some(()).ok_or(ServiceError::Stale)
    }

    /// The record after its import is undone: as it was `before`, or withdrawn if the import created it.
    /// Returns `None` for cases, care events and listed facts, which the caller restores.
    pub(crate) fn undone(
        before: Option<&AuditEvent>,
        now: &AuditEvent,
        at: DateTime<Utc>,
        today: NaiveDate,
    ) -> Result<Option<Self>, StoreError> {
        let (state, version) = (before.unwrap_or(now), now.subject_version.unwrap_or_default() + 1);
        Ok(Some(match now.subject_kind.as_str() {
            "case_fact" => {
                let fact: CaseFact = document(state)?;
                let withdrawn_on = fact.withdrawn_on.or(before.is_none().then_some(today));
                Self::Fact(CaseFact { withdrawn_on, version, recorded_at: at, ..fact })
            }
            "decision" => {
                let mut decision: Decision = document(state)?;
                if before.is_none() && decision.withdrawn_on.is_none() {
                    let why = Withdrawal {
                        reason: IMPORT_UNDONE.to_owned(),
                        corrected_by: None,
                        keeps_outcome: false,
                    };
                    decision.withdrawn_on = Some(today);
                    decision.details.withdrawal = Some(why);
                }
                Self::Decision(Decision { version, updated_at: at, ..decision })
            }
            "action" => {
                let mut task: Task = document(state)?;
                if before.is_none() && task.details.cancelled_by.is_none() {
                    task.forget_completion();
                    task.status = TaskState::Cancelled;
                    task.details.cancelled_because = Some(IMPORT_UNDONE.to_owned());
                }
                Self::Task(Task { version, updated_at: at, ..task })
            }
            _ => return Ok(None),
        }))
    }
}

fn audited(record: &impl Audited) -> Result<ChangedRecord, StoreError> {
    let mut document = serde_json::to_value(record)?;
    // The audit trail reads the id of a changed record from its content, and a fact has none.
    if let Some(members) = document.as_object_mut() {
        members.entry("id").or_insert_with(|| json!(record.subject().id));
    }
    audit_entry_with_document(record, &document)
}

/// The reason that the audit log gives for an import's change to a person.
/// People belong to no case, so an undo finds these changes by this text.
pub(crate) fn reason(import: ImportId) -> String {
    format!("Import {import}")
}

/// The records of one transaction. Those of cases are logged with their case.
#[derive(Debug, Default)]
pub(crate) struct Writes {
    pub(crate) records: Vec<TableRecord>,
    /// The people to store with their next versions, the caller who changes them, and the reason.
    pub(crate) people: Option<(Vec<Person>, Caller, String)>,
}

impl Writes {
    pub(crate) async fn store(
        self,
        tx: &mut Tx,
        council: &CouncilCode,
    ) -> Result<(), ServiceError> {
        for record in self.records {
            record.store(tx, council).await?;
        }
        let Some((people, caller, why)) = self.people else { return Ok(()) };
        let claiming = people.iter().filter(|it| it.version > 1 || !it.external_refs.is_empty());
        let ids: Vec<_> =
            claiming.map(|it| (it.id.untyped(), it.external_refs.as_slice())).collect();
        claim_together_in_txn(tx, &caller, ReferredKind::Person, &ids).await?;
        for person in people {
            caller.record(tx, person.updated_at, &person, Some(why.clone()))?;
            if person.version == 1 {
                person_create_in_txn(tx, council, &person).await?;
            } else {
                let person = Person { version: person.version - 1, ..person };
                person_update_in_txn(tx, council, person).await?.ok_or(ServiceError::Stale)?;
            }
        }
        Ok(())
    }
}
