//! Stores and queries the causes for which a case is restricted, such as an adoption or a flag in the case system. A
//! person lifts all causes at once; the server lifts only the causes that it set itself.

use std::collections::HashMap;

use chrono::{DateTime, Utc};
pub use permanence_core::case::{Restriction, RestrictionCause};
use permanence_service::access::store::excluded_case_ids;
use permanence_service::rights::{Principal, Role};
use permanence_service::{Caller, ServiceError, Services, Unit};
use permanence_store::ids::CaseId;
use permanence_store::of_cases::CASES;
use permanence_store::{Conn, StoreError, Tx};

use crate::protections::access::service::RESTRICT;
use crate::record::{Case, merged_into};
use crate::store::case_list_by_ids;

/// The reason in the audit log for [`RestrictionCause::CaseSystem`].
pub const BY_CASE_SYSTEM: &str = "The case system restricts this record.";

/// Stores a case whose restrictions have changed, under the operation [`RESTRICT`]. Readers of the change feed, the
/// destruction log and sealing recognise such a change by that operation.
pub async fn store_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    now: DateTime<Utc>,
    case: Case,
    why: &str,
) -> Result<Case, ServiceError> {
    let caller = Caller { operation: RESTRICT, ..caller.clone() };
    Unit::new(tx, &caller, now).update(case, Some(why.to_owned())).await
}

/// Whether a case is restricted only until an imported list of restricted records shows that it need not be.
#[must_use]
pub fn is_waiting(case: &Case) -> bool {
    case.is_restricted_only_by(RestrictionCause::AwaitingList)
}

/// Lets a case system read the cases that are hidden only because they were sealed after an adoption, and returns
/// their ids. That system sent those adoptions itself, and must report them.
pub async fn open_for_export(
    services: &Services,
    principal: &Principal,
    caller: &mut Caller,
) -> Result<Vec<CaseId>, ServiceError> {
    if !principal.roles.contains(&Role::IntegrationClient) {
        return Ok(Vec::new());
    }
    let now = services.now();
    let sealed = services.work(caller).list(async move |conn, caller| {
        hidden_only_by(conn, caller, &[RestrictionCause::Adoption], now).await
    });
    let sealed = sealed.await?;
    caller.scope.hidden.retain(|id| !sealed.contains(id));
    Ok(sealed)
}

/// The cases that only these causes hide from the caller, with their merged duplicates.
pub async fn hidden_only_by(
    conn: &mut Conn,
    caller: &Caller,
    causes: &[RestrictionCause],
    now: DateTime<Utc>,
) -> Result<Vec<CaseId>, StoreError> {
    let (council, mut cases) = (&caller.council, HashMap::new());
    for ids in caller.scope.hidden.chunks(CASES) {
        cases.extend(case_list_by_ids(conn, council, ids).await?.into_iter().map(|it| (it.id, it)));
    }
    if cases.is_empty() {
        return Ok(Vec::new());
    }
    let excluded = excluded_case_ids(conn, council, &caller.actor.id, now).await?;
    let has_no_other = |case: &&Case| {
        let merges = std::iter::successors(Some(*case), |it| cases.get(&merged_into(it)?));
        merges.take(cases.len()).last().is_some_and(|remaining| {
            let all = &remaining.restrictions;
            !all.is_empty() && all.iter().all(|it| causes.contains(&it.cause))
        })
    };
    let ids = cases.values().filter(has_no_other).map(|it| it.id);
    Ok(ids.filter(|id| !excluded.contains(id)).collect())
}
