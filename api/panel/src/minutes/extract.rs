//! Narrows minutes for one reader: the extract that goes on one child's file, and the tasks on the minutes that the caller may see.

use permanence_core::Code;
use permanence_core::contract::code::{MINUTES, is_about_carers};
use permanence_core::vocabulary::Vocabulary;
use permanence_service::{Caller, ServiceError};
use permanence_store::ids::{CaseId, SittingId};
use permanence_store::{Conn, StoreError};

use super::service::VisibleMinutes;
use crate::tasks::record::{FollowUpKind, FollowUpStanding, Task, TaskFilter};
use crate::tasks::store::{TaskPage, task_list};

/// The tasks on minutes that the decisions of a sitting have, within the caller's scope.
pub(super) async fn minutes_tasks(
    conn: &mut Conn,
    caller: &Caller,
    id: SittingId,
    kind: FollowUpKind,
    status: Vec<FollowUpStanding>,
) -> Result<Vec<Task>, StoreError> {
    let filter = TaskFilter {
        sitting_id: Some(id),
        code: Code::new(MINUTES).into_iter().collect(),
        status,
        ..TaskFilter::default()
    };
    let page = TaskPage::ALL;
    let mut all = task_list(conn, &caller.council, &caller.scope, kind, &filter, page).await?;
    // The sitting's own distribution task is left out, because it only sums up those of the children.
    all.retain(|it| it.case_id.is_some() || kind == FollowUpKind::Record);
    Ok(all)
}

impl VisibleMinutes {
    /// The minutes on one case, if one is named. Text about the whole sitting is left out, because it can name any child.
    ///
    /// # Errors
    /// [`ServiceError::NotFound`] if the caller sees no item on this case.
    pub(super) fn only(mut self, case_id: Option<CaseId>) -> Result<Self, ServiceError> {
        let Some(id) = case_id else { return Ok(self) };
        let content = &mut self.minutes.content;
        let own: Vec<_> = content.items.iter().filter(|item| item.case_id == id).cloned().collect();
        if own.is_empty() {
            return Err(ServiceError::NotFound);
        }
        // A sibling's carers, and anyone who came for a restricted sibling, are not for this child's file.
        let open = content.items.iter().filter(|it| !self.restricted.contains(&it.case_id));
        let open: Vec<_> = open.map(|it| it.booking_id).collect();
        content.retain_present(|id, person| {
            own.iter().any(|it| it.booking_id == id)
                || (open.contains(&id)
                    && !is_about_carers(&Vocabulary::shared(), person.role.as_str()))
        });
        (content.present, content.items) = (content.present_for(&own), own);
        (content.opening, content.closing) = (None, None);
        (self.minutes.details.reason, self.minutes.details.sent_back) = (None, None);
        self.restricted.retain(|other| *other == id);
        self.unsent.retain(|one| one.case_id == Some(id));
        Ok(self)
    }

    /// The given cases with their unrestricted siblings.
    /// An extract names the people who came for such a sibling, so the read is audited for the sibling too.
    pub(super) fn with_siblings(&self, cases: &[CaseId]) -> Vec<CaseId> {
        let items = &self.minutes.content.items;
        let own = items.iter().filter(|it| cases.contains(&it.case_id));
        let siblings = items.iter().filter(|it| {
            !self.restricted.contains(&it.case_id) && own.clone().any(|own| own.is_heard_with(it))
        });
        cases.iter().copied().chain(siblings.map(|it| it.case_id)).collect()
    }
}
