//! Placing, listing and releasing holds.

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_service::pages::{one_more, whole_page};
use permanence_service::{Admits, Caller, Creation, Idempotent, ServiceError, Services, current};
use permanence_store::ids::{CaseId, HoldId};
use permanence_store::{CaseScope, Conn, StoreError};

use super::record::{Hold, HoldFilter};
use super::store::{hold_get, hold_in_force, hold_list};
use crate::merged::{unmerged_in_txn, with_duplicates};
use crate::protections::service::logged;
use crate::store::{case_get, case_remaining};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewHold {
    pub case_id: Option<CaseId>,
    pub reason: String,
    pub until_on: Option<NaiveDate>,
}

/// Places a hold.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Invalid`] if it would already have ended; [`ServiceError::ConflictAt`] for a
/// merged duplicate.
pub async fn place(
    services: &Services,
    caller: &Caller,
    new: NewHold,
    once: Idempotent<Hold>,
) -> Result<Creation<Hold>, ServiceError> {
    let today = services.today();
    let placed = services.work(caller).create(once, async move |unit| {
        if let Some(case_id) = new.case_id {
            unmerged_in_txn(unit, case_id).await?;
        }
        if new.until_on.is_some_and(|last| last < today) {
            let message = "The last day of a hold must not be in the past.";
            return Err(ServiceError::invalid("/until", "in_the_past", message));
        }
        let hold = Hold {
            id: HoldId::generate(),
            case_id: new.case_id,
            reason: new.reason,
            until_on: new.until_on,
            placed_by: unit.caller.actor.id.clone(),
            released_by: None,
            released_at: None,
            version: 1,
            created_at: unit.now,
            updated_at: unit.now,
        };
        unit.create(&hold, None).await?;
        Ok(hold)
    });
    logged(services, &caller.council, placed).await
}

/// Ends a hold.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if it has already ended.
pub async fn release(
    services: &Services,
    caller: &Caller,
    id: HoldId,
    admits: Admits,
    reason: String,
) -> Result<Hold, ServiceError> {
    let today = services.today();
    let released = services.work(caller).write(async move |unit| {
        let found = hold_get(unit.tx, unit.council, id).await?;
        let is_shown = |hold: &Hold| hold.case_id.is_none_or(|id| !unit.scope.hidden.contains(&id));
        let mut hold = current(found.filter(is_shown), &admits)?;
        if !hold.is_in_force(today) {
            return Err(ServiceError::Conflict("The hold has already ended.".into()));
        }
        hold.released_by = Some(unit.caller.actor.id.clone());
        hold.released_at = Some(unit.now);
        unit.update(hold, Some(reason)).await
    });
    logged(services, &caller.council, released).await
}

/// Lists holds; for a case, all that cover it. Also returns the cursor of the next page, if there is one.
pub async fn list(
    services: &Services,
    caller: &Caller,
    case_id: Option<CaseId>,
    in_force_on: Option<NaiveDate>,
    after: Option<HoldId>,
    limit: u16,
) -> Result<(Vec<Hold>, Option<HoldId>), ServiceError> {
    let found = services.work(caller).list(async move |conn, caller| {
        let cases = match case_id {
            Some(id) => Some(of_same_child(conn, &caller.council, &caller.scope, id).await?),
            None => None,
        };
        let filter = HoldFilter { cases, in_force_on };
        hold_list(conn, &caller.council, &caller.scope.hidden, &filter, after, one_more(limit))
            .await
    });
    Ok(whole_page(found.await?, limit, |hold| hold.id))
}

/// Whether a hold covers a case.
pub async fn is_on_hold(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseId,
    today: NaiveDate,
) -> Result<bool, StoreError> {
    let cases = of_same_child(conn, council, &CaseScope::all(), id).await?;
    Ok(hold_in_force(conn, council, &cases, today).await?.is_some())
}

/// Whether the council or any of its cases is on hold.
pub async fn has_any_hold(services: &Services, council: &CouncilCode) -> Result<bool, StoreError> {
    let filter = HoldFilter { cases: None, in_force_on: Some(services.today()) };
    let read = async |conn: &mut Conn| hold_list(conn, council, &[], &filter, None, 1).await;
    Ok(!services.store.read(read).await?.is_empty())
}

/// The case and all with which it was merged; none if it is outside the scope.
async fn of_same_child(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    id: CaseId,
) -> Result<Vec<CaseId>, StoreError> {
    let case = case_get(conn, council, scope, id).await?;
    let remaining = case_remaining(conn, council, case).await?;
    Ok(remaining.as_ref().map(with_duplicates).unwrap_or_default())
}
