//! What exists only for released Rust paths, and for the data that released versions wrote.

use chrono::{DateTime, Utc};
use permanence_cases::imported::{Synced, details_of};
use permanence_cases::last_sent::{Sender, Values};
use permanence_cases::merged::duplicates;
use permanence_cases::record::Case;
use permanence_service::rights::Right;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::CaseId;
use permanence_store::{CaseScope, StoreError};
use serde::Deserialize as _;

use crate::export::service::{CaseExport, readable_export};
use crate::history::readable::Readable;
use crate::history::service::{CaseChange, StandingRecord, readable_as_of, readable_changes};
use crate::merge::details::members_of;
use crate::merge::record::Before;

/// Lists the changes of a case, newest first. Also returns the cursor of the next page, if there is one.
pub async fn changes(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    privileged: bool,
    before: Option<i64>,
    limit: u16,
) -> Result<(Vec<CaseChange>, Option<i64>), ServiceError> {
    let readable = readable(services, caller, case_id, privileged).await?;
    readable_changes(&services.context(caller.clone())?, readable, before, limit).await
}

/// Returns a case and its records in their state at a given time: the case first, then the others, grouped by kind.
///
/// # Errors
/// [`ServiceError::NotFound`] if the case does not exist, did not exist at that time, or is outside the caller's scope.
pub async fn as_of(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    at: DateTime<Utc>,
    privileged: bool,
) -> Result<Vec<StandingRecord>, ServiceError> {
    let readable = readable(services, caller, case_id, privileged).await?;
    readable_as_of(&services.context(caller.clone())?, &readable, at).await
}

/// Exports the records of a child. Without the permission for privileged text it is left out.
pub async fn export(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    privileged: bool,
) -> Result<CaseExport, ServiceError> {
    let readable = readable(services, caller, case_id, privileged).await?;
    readable_export(&services.context(caller.clone())?, &readable).await
}

/// A case of which the caller may read every kind of record, and privileged text only if `privileged`.
async fn readable(
    services: &Services,
    caller: &Caller,
    case_id: CaseId,
    privileged: bool,
) -> Result<Readable, ServiceError> {
    let scope_of = |right: Right| match privileged || right != Right::PrivilegedRead {
        true => caller.scope.clone(),
        false => CaseScope::default(),
    };
    Readable::of(services, caller, case_id, scope_of).await
}

/// Takes back what systems have changed in the case under ids that it has lost.
pub(crate) fn unsync(case: &mut Case, before: &Before) -> Result<(), StoreError> {
    let (mut details, own) = (details_of(case)?, case.external_refs());
    let is_lost = |system: &String, _: &mut Synced| own.iter().all(|id| id.system != *system);
    let lost: Vec<_> = details.imported.synced.extract_if(.., is_lost).collect();
    for (system, sync) in lost {
        let sent = details.imported.last_sent.of(Sender::System(&system));
        details.imported.last_sent.replace(Sender::System(&system), Values::new());
        let mut members = members_of(case);
        for (name, value) in &before.members {
            if sent
                .get(name)
                .and_then(Option::as_ref)
                .is_some_and(|sent| members.get(name).is_some_and(|it| it == sent))
            {
                members.insert(name.clone(), value.clone());
            }
        }
        *case = Case::deserialize(members)?;
        if sync.has_episodes && sync.closed_on == case.closed_on {
            before.restore_status(case);
        }
    }
    let merged = duplicates(case);
    details.imported.merged_ids.retain(|id| own.contains(id) && !merged.is_empty());
    details.write(&mut case.details);
    Ok(())
}
