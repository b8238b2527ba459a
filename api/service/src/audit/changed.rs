//! Remembers which cases the running request has changed.
//!
//! A changed case already has an audit event, so no read of it is recorded. This task-local list saves a query for those events.

use std::cell::RefCell;

use permanence_store::ids::CaseId;

use crate::Caller;

tokio::task_local! {
    static CHANGED: RefCell<Vec<(Caller, Vec<CaseId>)>>;
}

/// Runs a request. Changes that it makes on other tasks are not noted.
pub async fn noting_changes<T>(request: impl Future<Output = T>) -> T {
    CHANGED.scope(RefCell::default(), request).await
}

/// Notes the cases of a transaction that has been committed. Outside a request nothing is noted.
pub(crate) fn note_changed(caller: Caller, cases: Vec<CaseId>) {
    let _ = CHANGED.try_with(|all| all.borrow_mut().push((caller, cases)));
}

/// The cases that this caller has changed in this operation. Changes by the server's due work during the same request are left
/// out.
pub(super) fn noted_changes(caller: &Caller) -> Vec<CaseId> {
    let is_same = |by: &Caller| (&by.actor, by.operation) == (&caller.actor, caller.operation);
    let own = CHANGED.try_with(|all| {
        all.take().into_iter().filter(|(by, _)| is_same(by)).flat_map(|(_, cases)| cases).collect()
    });
    own.unwrap_or_default()
}
