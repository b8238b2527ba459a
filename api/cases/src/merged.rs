//! What two cases note of their merge, for all who read or change them. The merge itself is in the reports, which reach every
//! kind of record.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::CouncilCode;
use permanence_service::external::record::ExternalRef;
use permanence_service::{ServiceError, Unit};
use permanence_store::audit::imports::audit_changes_of_cases;
use permanence_store::audit::record::{AuditEvent, CaseEvent};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::record::Case;
use crate::service::case_of;
use crate::store::case_lock_in_txn;

/// The operations in the audit log.
pub const MERGE: &str = "mergeCases";
pub const UNDO_MERGE: &str = "undoCaseMerge";

/// The member of a duplicate's details with the id of the case into which it was merged.
pub const MERGED_INTO: &str = "mergedInto";
/// The member of the remaining case's details with its [`Duplicate`]s.
pub const MERGED_FROM: &str = "mergedFrom";

/// A case that was merged into another one, directly or through further merges.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Duplicate {
    pub id: CaseId,
    /// Its former references, then its own.
    pub references: Vec<String>,
    pub external_refs: Vec<ExternalRef>,
    pub date_of_birth: Option<NaiveDate>,
    pub created_at: DateTime<Utc>,
}

#[must_use]
pub fn merged_into(case: &Case) -> Option<CaseId> {
    CaseId::deserialize(case.details.get(MERGED_INTO)?).ok()
}

/// The duplicates of a case; the one that was merged last is at the end.
#[must_use]
pub fn duplicates(case: &Case) -> Vec<Duplicate> {
    let listed = case.details.get(MERGED_FROM);
    listed.and_then(|listed| Vec::deserialize(listed).ok()).unwrap_or_default()
}

/// The ids of a case and of its duplicates.
#[must_use]
pub fn with_duplicates(case: &Case) -> Vec<CaseId> {
    [case.id].into_iter().chain(duplicates(case).iter().map(|it| it.id)).collect()
}

/// Whether a duplicate of the case has or had this reference.
#[must_use]
pub fn is_of_duplicate(case: &Case, reference: &str) -> bool {
    duplicates(case).iter().flat_map(|it| &it.references).any(|it| it == reference)
}

/// When the child was first entered, under any of their cases.
#[must_use]
pub fn entered_at(case: &Case) -> DateTime<Utc> {
    duplicates(case).iter().map(|it| it.created_at).fold(case.created_at, Ord::min)
}

/// Rejects any change to a merged duplicate, and any new record on it.
///
/// # Errors
/// [`ServiceError::ConflictAt`] with the code `case_merged`.
pub fn refuse_merged(case: &Case) -> Result<(), ServiceError> {
    let message = "The case was merged into another one. Use the case in `mergedIntoId`.";
    match merged_into(case) {
        Some(_) => Err(ServiceError::conflict_at("", "case_merged", message)),
        None => Ok(()),
    }
}

/// The case for a new or changed record. It cannot be merged until the end of the transaction.
pub async fn unmerged_in_txn(unit: &mut Unit<'_>, id: CaseId) -> Result<Case, ServiceError> {
    case_lock_in_txn(unit.tx, unit.council, id).await?;
    let case = case_of(unit.tx, unit.caller, id).await?;
    refuse_merged(&case)?;
    Ok(case)
}

/// Whether an event belongs to a merge, or to its undo.
#[must_use]
pub fn is_by_merge(event: &AuditEvent) -> bool {
    [MERGE, UNDO_MERGE].contains(&event.operation.as_str())
}

/// Whether an event notes in the log of a case that its record has gone to another case.
#[must_use]
pub fn has_left(event: &AuditEvent) -> bool {
    let document = event.document.as_deref().filter(|_| is_by_merge(event));
    let document = document.and_then(|text| serde_json::from_str::<Value>(text).ok());
    let owner = document.and_then(|it| CaseId::deserialize(it.get("caseId")?).ok());
    owner.is_some() && owner != event.case_id
}

/// Turns the log of one case into every change of the records that it has now, also while they belonged to another case.
pub async fn changes_of_own_records(
    conn: &mut Conn,
    council: &CouncilCode,
    log: Vec<CaseEvent>,
) -> Result<Vec<CaseEvent>, StoreError> {
    if !log.iter().any(|change| is_by_merge(&change.event)) {
        return Ok(log);
    }
    let is_own: BTreeMap<_, _> =
        log.iter().map(|it| (it.event.subject_id, !has_left(&it.event))).collect();
    let mut changes = with_merged_changes(conn, council, log).await?;
    changes.retain(|change| is_own.get(&change.event.subject_id) == Some(&true));
    Ok(changes)
}

/// Adds the changes of all cases with which a case was ever merged, oldest first.
async fn with_merged_changes(
    conn: &mut Conn,
    council: &CouncilCode,
    mut changes: Vec<CaseEvent>,
) -> Result<Vec<CaseEvent>, StoreError> {
    let mut read: BTreeSet<CaseId> = changes.iter().filter_map(|it| it.event.case_id).collect();
    loop {
        let mut others = Vec::new();
        for CaseEvent { event, .. } in &changes {
            if let ("case", MERGE, Some(document)) =
                (event.subject_kind.as_str(), event.operation.as_str(), &event.document)
            {
                let case: Case = serde_json::from_str(document)?;
                others.extend(duplicates(&case).iter().map(|it| it.id).chain(merged_into(&case)));
            }
        }
        others.retain(|id| read.insert(*id));
        if others.is_empty() {
            changes.sort_by_key(|change| change.event.seq);
            return Ok(changes);
        }
        changes.extend(audit_changes_of_cases(conn, council, &others).await?);
    }
}
