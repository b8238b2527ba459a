//! Records the requests that change nothing: disclosures, refused attempts, and reads of the audit log.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};

use super::read_journal::{CaseRead, ReadKind};
use super::store_requests::{cases_changed_by, cases_of_records};
use crate::cases::store::{case_find_by_reference, case_is_visible};
use crate::cases::store_list::case_list_by_ids;
use crate::external::record::{ExternalRef, ReferredKind};
use crate::external::store::external_ref_find;
use crate::service::{Caller, ServiceError, Services};
use crate::store::ids::{AnyId, CaseId};
use crate::store::{Conn, StoreError};

/// The records that a request names.
pub(crate) struct Named {
    /// Ids of any kind.
    pub(crate) ids: Vec<AnyId>,
    /// Ids of other systems.
    pub(crate) external: Vec<(ReferredKind, ExternalRef)>,
    /// The council's reference for a case.
    pub(crate) reference: Option<String>,
}

/// Records a read of each case, unless the request has changed it since `wrote_since` and so is in its log already.
pub(crate) async fn record_disclosure(
    services: &Services,
    caller: &Caller,
    mut cases: BTreeSet<CaseId>,
    wrote_since: Option<DateTime<Utc>>,
) -> Result<(), ServiceError> {
    if let Some(since) = wrote_since.filter(|_| !cases.is_empty()) {
        let read = async |conn: &mut Conn| cases_changed_by(conn, caller, &cases, since).await;
        // One event too many is better than an error after a change that was made.
        for changed in services.store.read(read).await.unwrap_or_default() {
            cases.remove(&changed);
        }
    }
    services.record_read(caller, cases)
}

/// Records an attempt on each named case that is outside the caller's scope, and returns these cases. A missing permission is
/// recorded also without a case.
pub(crate) async fn record_refusal(
    services: &Services,
    caller: &Caller,
    mut named: Named,
    lacks_permission: bool,
) -> Result<BTreeSet<CaseId>, ServiceError> {
    let council = &caller.council;
    let read = async |conn: &mut Conn| {
        for (kind, key) in &named.external {
            named.ids.extend(external_ref_find(conn, council, *kind, key).await?);
        }
        let mut ids = cases_of_records(conn, council, &named.ids).await?;
        ids.extend(named.ids.iter().map(|id| CaseId::from(*id.as_uuid())));
        let mut cases = case_list_by_ids(conn, council, &ids).await?;
        if let Some(reference) = &named.reference {
            cases.extend(case_find_by_reference(conn, council, reference).await?);
        }
        let mut refused = BTreeSet::new();
        for case in cases {
            if lacks_permission || !case_is_visible(conn, council, &caller.scope, &case).await? {
                refused.insert(case.id);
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
