//! Lists open follow-ups of all kinds, with the child of each.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_cases::store_list::case_list_by_ids;
use permanence_service::pages::{one_more, page};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, FollowUpId};
use permanence_store::{Conn, StoreError};

use crate::follow_ups::record::{FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding};
use crate::follow_ups::service::create_due;
use crate::follow_ups::store::follow_up_list;

/// The kinds of follow-up that can be open.
const KINDS: [FollowUpKind; 5] = [
    FollowUpKind::Action,
    FollowUpKind::Letter,
    FollowUpKind::Record,
    FollowUpKind::Distribution,
    FollowUpKind::Notice,
];

/// A follow-up with its child.
#[derive(Debug, Clone, PartialEq)]
pub struct Task {
    /// The follow-up.
    pub follow_up: FollowUp,
    /// The child's case; `None` if the follow-up is about a sitting.
    pub case: Option<Case>,
}

/// Position of the last task of a page.
pub type TaskCursor = (NaiveDate, FollowUpId);

/// Lists the open follow-ups within the caller's scope, earliest due date first. Also returns the cursor of the next
/// page, if there is one.
pub async fn list(
    context: &CouncilContext,
    filter: FollowUpFilter,
    after: Option<TaskCursor>,
    limit: u16,
) -> Result<(Vec<Task>, Option<TaskCursor>), ServiceError> {
    let (council, scope) = (context.caller.council.clone(), context.caller.scope.clone());
    let filter = FollowUpFilter { status: vec![FollowUpStanding::Open], ..filter };
    create_due(context, &filter).await?;
    let (tasks, next) = context
        .services
        .store
        .list(async move |conn: &mut Conn| {
            let mut all = Vec::new();
            for kind in KINDS {
                let rows = (after.as_ref(), one_more(limit));
                all.extend(follow_up_list(conn, &council, &scope, kind, &filter, rows).await?);
            }
            all.sort_by_key(|one| (one.due_key, one.id));
            all.truncate(usize::from(limit) + 1);
            let (found, next) = page(all, limit, |one: &FollowUp| (one.due_key, one.id));
            let ids: Vec<CaseId> = found.iter().filter_map(|one| one.case_id).collect();
            let cases = case_list_by_ids(conn, &council, &ids).await?;
            let cases: BTreeMap<CaseId, Case> =
                cases.into_iter().map(|case| (case.id, case)).collect();
            let task = |follow_up: FollowUp| Task {
                case: follow_up.case_id.and_then(|id| cases.get(&id).cloned()),
                follow_up,
            };
            Ok::<_, StoreError>((found.into_iter().map(task).collect::<Vec<_>>(), next))
        })
        .await?;
    Ok((tasks, next))
}
