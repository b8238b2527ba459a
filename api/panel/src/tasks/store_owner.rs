//! Finds the cases whose records decide who owns an open task.

use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, SOCIAL_WORKER};
use permanence_store::ids::CaseId;
use permanence_store::schema::follow_ups;
use permanence_store::{Conn, StoreError, of_cases};

use super::record::{FollowUpKind, TASKS, TaskState};

/// Those of these cases with an open task whose owner depends on who has access.
/// Such a task is assigned to a person, or is for a post other than social worker and administrator.
pub(super) async fn cases_with_personal_tasks(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[CaseId],
) -> Result<Vec<CaseId>, StoreError> {
    use follow_ups::dsl;
    let open = || {
        let is_personal = dsl::assignee_id
            .is_not_null()
            .or(dsl::responsible_role.ne_all([SOCIAL_WORKER, PANEL_ADMINISTRATOR]));
        dsl::follow_ups
            .filter(dsl::kind.eq_any(TASKS.map(FollowUpKind::as_str)))
            .filter(dsl::status.eq(TaskState::Open.as_str()))
            .filter(dsl::case_id.is_not_null())
            .filter(is_personal)
            .select(dsl::case_id.assume_not_null())
            .distinct()
    };
    Ok(of_cases!(conn, council, ids, follow_ups, open()))
}
