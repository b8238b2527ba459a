//! Restricts the cases whose records the case system restricts. Neither files nor a sync ever lift a restriction.

pub(crate) mod list;
pub(super) mod review;

use chrono::{DateTime, Utc};
use permanence_cases::imported::details_of;
use permanence_cases::protections::access::service::RESTRICT;
use permanence_cases::store::{case_list_by_ids, case_update_in_txn};
use permanence_service::{Caller, ServiceError};
use permanence_store::ids::CaseId;
use permanence_store::{StoreError, Tx};

use super::changes::Update;

impl Update<'_> {
    /// Notes what the list says about the child, and returns whether the case must be restricted now. A person who has lifted a
    /// restriction overrides the list until the child leaves it and comes back.
    pub(super) fn follow_restrictions(&mut self) -> Result<bool, StoreError> {
        let Some(list) = self.context.restricted.as_ref().filter(|it| !it.is_empty()) else {
            return Ok(false);
        };
        let mut details = details_of(&self.case)?;
        let is_listed = list.has_case(self.child, &self.case, &details.imported);
        if is_listed == details.imported.is_listed_as_restricted {
            return Ok(false);
        }
        details.imported.is_listed_as_restricted = is_listed;
        details.write(&mut self.case.details);
        Ok(is_listed && !self.case.restricted)
    }
}

/// Restricts cases. The log names the usual operation, so that followers of the feed hide their copies, and no undo reverts it.
pub(crate) async fn restrict_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    ids: &[CaseId],
    now: DateTime<Utc>,
) -> Result<(), ServiceError> {
    if ids.is_empty() {
        return Ok(());
    }
    let caller = Caller { operation: RESTRICT, ..caller.clone() };
    for mut case in case_list_by_ids(tx, &caller.council, ids).await? {
        (case.restricted, case.updated_at) = (true, now);
        let case =
            case_update_in_txn(tx, &caller.council, case).await?.ok_or(ServiceError::Stale)?;
        caller.record(tx, now, &case, Some("The case system restricts this record.".to_owned()))?;
    }
    Ok(())
}
