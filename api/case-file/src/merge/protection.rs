//! Keeps a merge and its undo from weakening the protection of either case.
//! Restrictions, exclusions of users and holds are copied to the other case.

use permanence_cases::access::record::CaseAccess;
use permanence_cases::holds::record::Hold;
use permanence_cases::protections::causes::{Restriction, RestrictionCause, store_in_txn};
use permanence_cases::record::Case;
use permanence_service::fact_sheet::local_day;
use permanence_service::{ServiceError, Unit};
use permanence_store::ids::{CaseAccessId, CaseId, HoldId};

use super::record::CaseBefore;
use crate::tables::CaseFile;

/// The reason given in a copied grant, exclusion or hold. The original reason may name the other child.
const SHARED: &str = "It applied while this case was merged with another one.";

/// Gives a case the restrictions of the other one.
pub(super) async fn restrict(
    unit: &mut Unit<'_>,
    case: Case,
    other: &Case,
) -> Result<Case, ServiceError> {
    let mut after = case.clone();
    other.restrictions.iter().for_each(|it| after.restrict(it.clone()));
    if other.restricted && other.restrictions.is_empty() {
        after.restrict(Restriction::new(RestrictionCause::Unknown, local_day(unit.now)));
    }
    if after == case {
        return Ok(case);
    }
    let why = "The case was merged with a restricted case.";
    store_in_txn(unit.tx, unit.caller, unit.now, after, why).await
}

/// Revokes the grants of access to an unrestricted case, which would otherwise open the records of its restricted duplicate.
pub(super) async fn revoke_unused(unit: &mut Unit<'_>, own: &CaseFile) -> Result<(), ServiceError> {
    let now = unit.now;
    for access in own.access.iter().filter(|it| !it.excluded && it.is_current(now)) {
        unit.update(CaseAccess { revoked_at: Some(now), ..access.clone() }, None).await?;
    }
    Ok(())
}

/// After an undo, copies the other case's exclusions to this one.
/// If this case has become restricted since the merge, the grants of access are copied too, so that staff can keep working on it.
pub(super) async fn share(
    unit: &mut Unit<'_>,
    case: &Case,
    before: &CaseBefore,
    own: &CaseFile,
    other: &CaseFile,
) -> Result<(), ServiceError> {
    let now = unit.now;
    for access in other.access.iter().filter(|it| it.is_current(now)) {
        let is_known = own.access.iter().any(|known| {
            known.is_current(now)
                && (&known.person, known.excluded) == (&access.person, access.excluded)
        });
        if !is_known && (access.excluded || (case.restricted && !before.restricted)) {
            let copy = CaseAccess {
                id: CaseAccessId::generate(),
                case_id: case.id,
                reason: SHARED.to_owned(),
                version: 1,
                created_at: now,
                updated_at: now,
                ..access.clone()
            };
            unit.create(&copy, None).await?;
        }
    }
    Ok(())
}

/// Gives the duplicate a copy of a hold that was placed while the cases were merged.
pub(super) async fn hold(
    unit: &mut Unit<'_>,
    duplicate: CaseId,
    on_both: &Hold,
) -> Result<(), ServiceError> {
    let (id, case_id, reason) = (HoldId::generate(), Some(duplicate), SHARED.to_owned());
    unit.create(&Hold { id, case_id, reason, version: 1, ..on_both.clone() }, None).await
}
