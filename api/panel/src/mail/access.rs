//! Emails the head of service about overdue tasks to give access to a case.
//!
//! Other overdue tasks get a notice, but a notice about these would be hidden along with the case.
//! The message says nothing about the child.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::CouncilCode;
use permanence_core::contract::code::task::GIVE_ACCESS;
use permanence_service::rights::Role;
use permanence_store::{CaseScope, Conn, StoreError};

use super::news::{DueTask, FRESH, News, Topic};
use super::recipients::{Recipient, RoleContext};
use super::state::MailState;
use crate::tasks::for_post::any_manages_access;
use crate::tasks::instruction::instruction;
use crate::tasks::record::{FollowUpKind, OVERSEE_CHILD, Task, TaskFilter};
use crate::tasks::store::{TaskPage, task_list};

/// The tasks that have lately become overdue.
pub(super) async fn load(
    conn: &mut Conn,
    council: &CouncilCode,
    today: NaiveDate,
) -> Result<Vec<Task>, StoreError> {
    let code = [GIVE_ACCESS, OVERSEE_CHILD].into_iter().filter_map(|it| Code::new(it).ok());
    let late =
        TaskFilter { code: code.collect(), overdue_on: Some(today), ..TaskFilter::default() };
    let (all, kind) = (CaseScope::all(), FollowUpKind::Action);
    let mut found = task_list(conn, council, &all, kind, &late, TaskPage::ALL).await?;
    found.retain(|it| it.due_key.checked_add_days(FRESH) >= Some(today));
    Ok(found)
}

/// The reminder of one overdue task, for each head of service who is not excluded from its case.
pub(super) fn news<'a>(state: &'a MailState<'_>, task: &Task) -> Vec<News<'a>> {
    let guard = task.case_id.and_then(|id| state.file.guards.get(&id));
    let is_excluded = |person: &Recipient| {
        guard.is_some_and(|it| it.current().any(|it| it.excluded && it.person == person.key))
    };
    let place = RoleContext { case: None, day: None, booking: None };
    let mut heads = state.in_role(Role::HeadOfService.as_str(), place);
    heads.retain(|it| !is_excluded(it));
    // A policy can give the head's post to a chair, who cannot give access. They are told only if no one is known who can.
    let can_give = |person: &&Recipient| {
        let roles = state.file.person(&person.key).into_iter().flat_map(|it| &it.roles);
        any_manages_access(roles.map(Code::as_str))
    };
    if heads.iter().any(can_give) {
        heads.retain(can_give);
    }
    let topic =
        Topic::Overdue(DueTask { due_on: task.due_on, name: instruction(state.policy, task) });
    let about = format!("access:{}", task.id);
    heads.into_iter().map(|to| News::new(to, &about, topic.clone(), None)).collect()
}
