//! Keeps the protections of a case that a restore has lost, and applies them when the child is entered again.
//!
//! The child is recognised by a reference or an id in another system. If that belongs to another child, a person
//! can lift the protections.

use chrono::{DateTime, Utc};
use permanence_core::CouncilCode;
use permanence_service::{Caller, ServiceError, Unit};
use permanence_store::Tx;

use super::change::Change;
use super::record::{Positions, Protections};
use super::service::stored;
use super::store::{
    case_ids, lost_create_in_txn, lost_list, lost_list_unless_used, lost_remove_in_txn,
};
use crate::disposed::{digests_to_find, key};
use crate::record::Case;
use crate::store::{case_list_by_ids, case_of};

/// The operation in the audit log that brings protections back.
pub const APPLY_LOG: &str = "applyDestructionLog";

/// The actor of that operation in the audit log.
pub const LOG_ACTOR: &str = "system:destruction-log";

const CASES_AT_ONCE: usize = 1_000;

/// The author of what the destruction log changes.
#[must_use]
pub fn log_caller(council: &CouncilCode, operation: &'static str) -> Caller {
    Caller::of_background(council, LOG_ACTOR, operation)
}

/// Stores the protections of a lost case, and applies them at once if the child has been entered again.
pub async fn remember_in_txn(unit: &mut Unit<'_>, line: &Protections) -> Result<(), ServiceError> {
    for digest in &line.digests {
        lost_create_in_txn(unit.tx, digest, line).await?;
    }
    for ids in case_ids(unit.tx, unit.council).await?.chunks(CASES_AT_ONCE) {
        let cases = case_list_by_ids(unit.tx, unit.council, ids).await?;
        protect_in_txn(unit.tx, unit.council, &cases.iter().collect::<Vec<_>>(), unit.now).await?;
    }
    Ok(())
}

/// Applies the protections of a lost case to a case that has just got its reference or an external id. Returns the
/// case as it is afterwards.
///
/// # Errors
/// [`ServiceError::AlreadyExists`] if the reference is new, and another case has it with padding.
pub(crate) async fn restore_protections_in_txn(
    unit: &mut Unit<'_>,
    case: Case,
    is_new_reference: bool,
) -> Result<Case, ServiceError> {
    let lost = match is_new_reference {
        true => lost_list_unless_used(unit.tx, unit.council, &case).await?,
        false => Some(lost_list(unit.tx, unit.council).await?),
    };
    let lost = lost.ok_or(ServiceError::AlreadyExists(None))?;
    match apply_in_txn(unit.tx, unit.council, &lost, &[&case], unit.now).await? {
        true => case_of(unit.tx, &Caller::of_jobs(unit.council), case.id).await,
        false => Ok(case),
    }
}

/// Protects each of these cases that has the reference of a lost case. Returns whether there were any.
pub async fn protect_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    cases: &[&Case],
    now: DateTime<Utc>,
) -> Result<bool, ServiceError> {
    let lost = lost_list(tx, council).await?;
    apply_in_txn(tx, council, &lost, cases, now).await
}

async fn apply_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    lost: &[(String, Protections)],
    cases: &[&Case],
    now: DateTime<Utc>,
) -> Result<bool, ServiceError> {
    if lost.is_empty() {
        return Ok(false);
    }
    let (key, caller, mut is_any) =
        (key(tx, council).await?, log_caller(council, APPLY_LOG), false);
    for case in cases {
        let (id, mut digests) = (&case.id, digests_to_find(&key, case)?);
        digests.retain(|digest| lost.iter().any(|it| it.0 == *digest));
        let mut lines: Vec<_> =
            lost.iter().filter(|it| digests.contains(&it.0)).map(|it| it.1.clone()).collect();
        if lines.is_empty() {
            continue;
        }
        // Keep a line that also covers merged duplicates, because they can come back one by one.
        for digest in lines
            .iter()
            .filter(|it| it.protects.len() == 1)
            .flat_map(|it| &it.digests)
            .chain(&digests)
        {
            lost_remove_in_txn(tx, council, digest).await?;
        }
        // Skip the lines that name this case by its id: the restore has already applied them.
        lines.retain(|it| !it.protects.contains(&Some(*id)));
        if let Some(own) = stored(tx, council, &Positions::new(), Some(*id)).await? {
            // The source has just named these people, so their posts have not ended.
            lines.iter_mut().for_each(|it| it.named.clone_from(&own.named));
            lines.push(own.clone());
            Change::new(own, &lines).apply(&mut Unit::new(tx, &caller, now)).await?;
            is_any = true;
        }
    }
    Ok(is_any)
}
