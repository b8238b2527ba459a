//! Merges two cases of the same child, in one transaction. The duplicate is closed, and its records move to the remaining case.

use chrono::NaiveDate;
use permanence_cases::facts::kind::is_childs;
use permanence_cases::merged::{Duplicate, duplicates};
use permanence_cases::protections::service::logged;
use permanence_cases::record::{Case, CaseKind};
use permanence_cases::retention::sealing::seal_changed;
use permanence_cases::service::case_of;
use permanence_cases::store::{case_get, case_lock_in_txn, case_remaining};
use permanence_core::care::FactSource;
use permanence_service::access::claims::refuse_only_named;
use permanence_service::access::is_in_scope;
use permanence_service::audit::access::{RequestedRecords, record_refusal};
use permanence_service::external::record::{ExternalRef, ReferredKind};
use permanence_service::external::service::claim_together_in_txn;
use permanence_service::external::store::external_ref_find;
use permanence_service::fact_sheet::local_day;
use permanence_service::{Caller, ServiceError, Services, Unit};
use permanence_store::CaseScope;
use permanence_store::ids::CaseId;

use super::details::{join, merge_of, note_merged_id};
use super::record::{CaseBefore, Merge, MergeOutcome};
use super::store::duplicate_link_in_txn;
use super::{choice, moves, protection};
use crate::tables::CaseFile;

/// How a request names a case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CaseIdentifier {
    Id(CaseId),
    External(ExternalRef),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewMerge {
    /// The case that remains.
    pub case: CaseIdentifier,
    pub duplicate: CaseIdentifier,
    pub reason: String,
    /// Whether different dates of birth are accepted.
    pub confirmed: bool,
}

/// Merges a duplicate into a case. If they are merged already, returns that merge.
///
/// # Errors
/// [`ServiceError::Invalid`] if a case does not exist or is outside the caller's scope, or both are the same;
/// [`ServiceError::ConflictAt`] with the code `birth_differs`, `booked_twice`, `case_merged` or `kind_differs`.
pub async fn merge(
    services: &Services,
    caller: &Caller,
    new: NewMerge,
) -> Result<MergeOutcome, ServiceError> {
    let (today, names) = (services.today(), [new.case.clone(), new.duplicate.clone()]);
    let merged = services.work(caller).write(async move |unit| {
        let ids = [
            find(unit, &new.case, "/case").await?,
            find(unit, &new.duplicate, "/duplicate").await?,
        ];
        let [stored, duplicate] = locked(unit, ids).await?;
        for case in [&stored, &duplicate] {
            refuse_only_named(unit.caller, case, local_day(unit.now))?;
        }
        let mut case = stored.clone();
        if let [CaseIdentifier::External(kept), CaseIdentifier::External(gone)] = [&new.case, &new.duplicate]
            && kept.system == gone.system
        {
            note_merged_id(&mut case, [kept, gone])?;
        }
        let named = |case: &Case, name: &CaseIdentifier| duplicates(case).into_iter().find(|it| name.is(it));
        if case.id == duplicate.id {
            let earlier = named(&case, &new.duplicate).or_else(|| named(&case, &new.case));
            let Some(earlier) = earlier.filter(|_| new.case != new.duplicate) else {
                let pointer = new.duplicate.pointer("/duplicate");
                return Err(ServiceError::invalid(pointer, "same_case", "Both are the same case."));
            };
            if case != stored {
                case = unit.update(case, Some(new.reason)).await?;
            }
            let stored = case_get(unit.tx, unit.council, &CaseScope::all(), earlier.id).await?;
            let merge = merge_of(&stored.ok_or(ServiceError::NotFound)?)?;
            return Ok(MergeOutcome { case_id: case.id, duplicate_id: earlier.id, merge });
        }
        if named(&duplicate, &new.duplicate).is_some() {
            let message =
                "The duplicate was merged into another case. Name that one, or undo its merge.";
            let pointer = new.duplicate.pointer("/duplicate");
            return Err(ServiceError::conflict_at(pointer, "case_merged", message));
        }
        for (one, other) in [(&case, &duplicate), (&duplicate, &case)] {
            if one.kind == Some(CaseKind::Carer) && is_childs(unit.tx, unit.council, other).await? {
                let message = "One case is a carer's, and the other a child's. If they are one person, first correct the kind.";
                let pointer = new.duplicate.pointer("/duplicate");
                return Err(ServiceError::conflict_at(pointer, "kind_differs", message));
            }
        }
        let births = case.date_of_birth.zip(duplicate.date_of_birth);
        if !new.confirmed && births.is_some_and(|(one, other)| one != other) {
            let message =
                "The cases have different dates of birth. If they are one child, confirm it.";
            return Err(ServiceError::conflict_at("/confirm", "birth_differs", message));
        }
        merge_in_txn(unit, case, duplicate, new.reason, today).await
    });
    let merged = logged(services, &caller.council, merged).await;
    // The router logs refused attempts only for this service's case ids, so those that use external ids are logged here.
    if matches!(merged, Err(ServiceError::Invalid(_))) && !caller.scope.is_whole_council() {
        let external = names.into_iter().filter_map(|name| match name {
            CaseIdentifier::External(key) => Some((ReferredKind::Case, key)),
            CaseIdentifier::Id(_) => None,
        });
        let named =
            RequestedRecords { ids: Vec::new(), external: external.collect(), reference: None };
        record_refusal(services, caller, named, false).await?;
    }
    merged
}

async fn merge_in_txn(
    unit: &mut Unit<'_>,
    case: Case,
    duplicate: Case,
    reason: String,
    today: NaiveDate,
) -> Result<MergeOutcome, ServiceError> {
    let mut own = CaseFile::load(unit.tx, unit.council, case.id).await?;
    let other = CaseFile::load(unit.tx, unit.council, duplicate.id).await?;
    moves::end_replaced_entries(unit, &mut own, &other, today).await?;
    let (moved, left) = choice::for_merge(unit, &own, &other, duplicate.restricted, today).await?;
    let mut merge = Merge {
        at: unit.now,
        moved,
        left,
        filled: Vec::new(),
        case: CaseBefore::of(&case),
        duplicate: CaseBefore::of(&duplicate),
    };
    if duplicate.restricted && !case.restricted {
        protection::revoke_unused(unit, &own).await?;
    }
    let mut case = protection::restrict(unit, case, &duplicate).await?;
    let mut duplicate = protection::restrict(unit, duplicate, &case).await?;
    moves::records(unit, &other, &case, &merge.moved).await?;
    moves::facts(unit, &own, &other, &merge.moved, today).await?;
    moves::end_entries(unit, &other, &merge.left, Some(today)).await?;
    let has_imported = !own.lists.is_empty()
        || own.events.iter().any(|it| FactSource::of(&it.source) != FactSource::Api);
    join(&mut case, &mut duplicate, &mut merge, has_imported, today)?;
    duplicate_link_in_txn(unit.tx, unit.council, duplicate.id, Some(case.id)).await?;
    let outcome = MergeOutcome { case_id: case.id, duplicate_id: duplicate.id, merge };
    store(unit, [duplicate, case], reason).await?;
    Ok(outcome)
}

impl CaseIdentifier {
    fn is(&self, duplicate: &Duplicate) -> bool {
        match self {
            Self::Id(id) => duplicate.id == *id,
            Self::External(key) => duplicate.external_refs.iter().any(|it| it.is_same(key)),
        }
    }

    fn pointer(&self, stem: &str) -> String {
        format!("{stem}{}", if matches!(self, Self::Id(_)) { "Id" } else { "Ref" })
    }
}

/// Finds the case that a request names. If it was merged, the remaining case is returned.
async fn find(
    unit: &mut Unit<'_>,
    name: &CaseIdentifier,
    stem: &str,
) -> Result<CaseId, ServiceError> {
    let id = match name {
        CaseIdentifier::Id(id) => Some(*id),
        CaseIdentifier::External(key) => {
            let found = external_ref_find(unit.tx, unit.council, ReferredKind::Case, key).await?;
            found.map(|id| CaseId::from(*id.as_uuid()))
        }
    };
    if let Some(id) = id {
        let named = case_get(unit.tx, unit.council, &CaseScope::all(), id).await?;
        if let Some(case) = case_remaining(unit.tx, unit.council, named).await?
            && is_in_scope(unit.scope, &case)
        {
            return Ok(case.id);
        }
    }
    let message = "The case does not exist or is outside your scope.";
    Err(ServiceError::invalid(name.pointer(stem), "not_found", message))
}

pub(super) async fn lock(unit: &mut Unit<'_>, mut ids: [CaseId; 2]) -> Result<(), ServiceError> {
    ids.sort_unstable();
    for id in ids {
        case_lock_in_txn(unit.tx, unit.council, id).await?;
    }
    Ok(())
}

/// Locks and reads two cases. If another request has merged one of them in the meantime, it must be into the other.
async fn locked(unit: &mut Unit<'_>, ids: [CaseId; 2]) -> Result<[Case; 2], ServiceError> {
    lock(unit, ids).await?;
    let mut cases = Vec::new();
    for id in ids {
        let case = case_of(unit.tx, unit.caller, id).await?;
        let remaining = case_remaining(unit.tx, unit.council, Some(case)).await?;
        cases.extend(remaining.filter(|case| ids.contains(&case.id)));
    }
    let message = "One of the cases has just been merged into a third one.";
    cases.try_into().map_err(|_| ServiceError::conflict_at("", "case_merged", message))
}

/// Stores both cases. Any external ids that move must go from the first to the second.
pub(super) async fn store(
    unit: &mut Unit<'_>,
    cases: [Case; 2],
    why: String,
) -> Result<(), ServiceError> {
    let ids = cases.each_ref().map(|case| (case.id.untyped(), case.external_refs()));
    let both = cases.each_ref().map(|case| case.id);
    for case in cases {
        unit.update(case, Some(why.clone())).await?;
    }
    // An adoption may have moved to the other case, or a later time in care away from it, so either may need sealing.
    for id in both {
        seal_changed(unit, id).await?;
    }
    let ids = ids.each_ref().map(|(case, refs)| (*case, refs.as_slice()));
    claim_together_in_txn(unit.tx, unit.caller, ReferredKind::Case, &ids).await
}
