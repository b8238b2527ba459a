//! The metadata that a merge leaves on both cases. The merge itself is in `case-file`, which has access to every kind of
//! record.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::identifier::is_same_reference;
use permanence_service::external::record::ExternalRef;
use permanence_service::{ServiceError, Unit};
use permanence_store::audit::record::AuditEvent;
use permanence_store::ids::CaseId;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::record::Case;
use crate::store::{case_lock_in_txn, case_of};

pub use crate::record::{MERGED_INTO, merged_into};

/// The operations in the audit log.
pub const MERGE: &str = "mergeCases";
pub const UNDO_MERGE: &str = "undoCaseMerge";

/// The member of the remaining case's details with its [`Duplicate`]s.
pub const MERGED_FROM: &str = "mergedFrom";

/// A case that was merged into another one, directly or through further merges.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Duplicate {
    pub id: CaseId,
    /// The duplicate's former references, followed by its last reference.
    pub references: Vec<String>,
    pub external_refs: Vec<ExternalRef>,
    pub date_of_birth: Option<NaiveDate>,
    pub created_at: DateTime<Utc>,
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
    duplicates(case).iter().flat_map(|it| &it.references).any(|it| is_same_reference(it, reference))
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
    let message = "The case was merged into another one. Open that case instead.";
    match merged_into(case) {
        Some(_) => Err(ServiceError::conflict_at("", "case_merged", message)),
        None => Ok(()),
    }
}

/// Loads the case for a new or changed record, and refuses a merged duplicate. The case cannot be merged until the
/// transaction ends.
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
