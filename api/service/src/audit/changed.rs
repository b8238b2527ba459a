//! The cases that the running request is known to have changed, so that the database need not be asked.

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

/// The noted cases of this caller and operation; a request also does the server's due work.
pub(super) fn noted_changes(caller: &Caller) -> Vec<CaseId> {
    let is_same = |by: &Caller| (&by.actor, by.operation) == (&caller.actor, caller.operation);
    let own = CHANGED.try_with(|all| {
        all.take().into_iter().filter(|(by, _)| is_same(by)).flat_map(|(_, cases)| cases).collect()
    });
    own.unwrap_or_default()
}
