//! Lists open follow-ups of all kinds, with the child of each.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_cases::store_list::case_list_by_ids;
use permanence_service::pages::{one_more, page};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{CaseId, FollowUpId};

use crate::due_work::{About, Extent, catch_up};
use crate::follow_ups::record::{FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding};
use crate::follow_ups::store::follow_up_list;

/// The kinds of follow-up that can be open.
const KINDS: [FollowUpKind; 5] = [
    FollowUpKind::Action,
    FollowUpKind::Letter,
    FollowUpKind::Record,
    FollowUpKind::Distribution,
    FollowUpKind::Notice,
];

#[derive(Debug, Clone, PartialEq)]
pub struct Task {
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
    let filter = FollowUpFilter { status: vec![FollowUpStanding::Open], ..filter };
    catch_up(context, About::FollowUps(&filter), Extent::All).await?;
    let work = context.work();
    work.list(async move |conn, caller| {
        let (council, scope) = (&caller.council, &caller.scope);
        let mut all = Vec::new();
        for kind in KINDS {
            let rows = (after.as_ref(), one_more(limit));
            all.extend(follow_up_list(conn, council, scope, kind, &filter, rows).await?);
        }
        all.sort_by_key(|one| (one.due_key, one.id));
        let (found, next) = page(all, limit, |one: &FollowUp| (one.due_key, one.id));
        let ids: Vec<CaseId> = found.iter().filter_map(|one| one.case_id).collect();
        let cases = case_list_by_ids(conn, council, &ids).await?;
        let cases: BTreeMap<CaseId, Case> = cases.into_iter().map(|case| (case.id, case)).collect();
        let task = |follow_up: FollowUp| Task {
            case: follow_up.case_id.and_then(|id| cases.get(&id).cloned()),
            follow_up,
        };
        Ok::<_, StoreError>((found.into_iter().map(task).collect::<Vec<_>>(), next))
    })
    .await
}
