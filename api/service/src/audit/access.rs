//! Writes to the audit log the requests that change nothing: responses that show cases, refused attempts, and reads of the log
//! itself.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};
use permanence_store::audit::read_journal::{CaseRead, ReadKind};
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::{CaseScope, Conn, StoreError};

use super::changed::noted_changes;
use super::store_requests::{cases_changed_by, cases_of_records};
use crate::access::store::{case_id_of_reference, case_ids_within};
use crate::external::record::{ExternalRef, ReferredKind};
use crate::external::store::external_ref_find;
use crate::{Caller, ServiceError, Services};

/// The records that a request names.
pub struct RequestedRecords {
    /// Ids of any kind.
    pub ids: Vec<AnyId>,
    /// Ids of other systems.
    pub external: Vec<(ReferredKind, ExternalRef)>,
    /// The council's reference for a case.
    pub reference: Option<String>,
}

/// Records a read of each case, unless the request has changed it since `wrote_since` and so is in its log already.
pub async fn record_disclosure(
    services: &Services,
    caller: &Caller,
    mut cases: BTreeSet<CaseId>,
    wrote_since: Option<DateTime<Utc>>,
) -> Result<(), ServiceError> {
    // An event about the erasure of a person has the nil UUID as its case id.
    cases.retain(|id| !id.as_uuid().is_nil());
    for changed in noted_changes(caller).iter().filter(|_| wrote_since.is_some()) {
        cases.remove(changed);
    }
    if let Some(since) = wrote_since.filter(|_| !cases.is_empty()) {
        let read = async |conn: &mut Conn| cases_changed_by(conn, caller, &cases, since).await;
        // If this query fails, the reads are recorded anyway. A needless event is better than an error after a change has been
        // committed.
        for changed in services.store.read(read).await.unwrap_or_default() {
            cases.remove(&changed);
        }
    }
    services.record_read(caller, cases)
}

/// Records an attempt on each named case that is outside the caller's scope, and returns these cases. A missing permission is
/// recorded also without a case.
pub async fn record_refusal(
    services: &Services,
    caller: &Caller,
    mut named: RequestedRecords,
    lacks_permission: bool,
) -> Result<BTreeSet<CaseId>, ServiceError> {
    let council = &caller.council;
    let read = async |conn: &mut Conn| {
        for (kind, key) in &named.external {
            named.ids.extend(external_ref_find(conn, council, *kind, key).await?);
        }
        let mut ids = cases_of_records(conn, council, &named.ids).await?;
        ids.extend(named.ids.iter().map(|id| CaseId::from(*id.as_uuid())));
        if let Some(reference) = &named.reference {
            ids.extend(case_id_of_reference(conn, council, reference).await?);
        }
        let cases = case_ids_within(conn, council, &CaseScope::all(), &ids).await?;
        let mut refused: BTreeSet<CaseId> = cases.iter().copied().collect();
        if !lacks_permission && !cases.is_empty() {
            for visible in case_ids_within(conn, council, &caller.scope, &cases).await? {
                refused.remove(&visible);
            }
        }
        Ok::<_, StoreError>(refused)
    };
    let refused = services.store.read(read).await?;
    if lacks_permission || !refused.is_empty() {
        record(services, caller, ReadKind::RefusedAttempt, refused.iter().copied())?;
    }
    Ok(refused)
}

pub(crate) fn record(
    services: &Services,
    caller: &Caller,
    kind: ReadKind,
    cases: impl IntoIterator<Item = CaseId>,
) -> Result<(), ServiceError> {
    let read = CaseRead {
        at: services.now(),
        actor: caller.actor.id.clone(),
        role: caller.actor.role.clone(),
        operation: caller.operation.to_owned(),
        cases: cases.into_iter().collect(),
        request_id: caller.request_id.clone(),
    };
    Ok(services.reads.record_as(&caller.council, kind, &read)?)
}
