//! Builds the to-do list: reads tasks of all kinds in batches, removes duplicates of the same work, and adds the child of each.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_cases::store::case_list_by_ids;
use permanence_core::Code;
use permanence_service::pages::{one_more, whole_page};
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ALL_ROWS;
use permanence_store::CaseScope;
use permanence_store::StoreError;
use permanence_store::ids::{CaseId, TaskId};

use crate::due_work::{catch_up_within, update_duties};
use crate::tasks::of_council::PostHolder;
use crate::tasks::owner::Owner;
use crate::tasks::record::{
    ABOUT_ACCESS, FollowUpKind, FollowUpStanding, OVERDUE, TASKS, Task, TaskFilter, is_apology_of,
};
use crate::tasks::siblings::without_twins;
use crate::tasks::stand_ins::{
    LetterActions, MinutesOf, without_covered_actions, without_covered_reviews,
    without_duplicate_minutes,
};
use crate::tasks::store::{TaskPage, task_list, task_list_of_kinds, task_list_within};

/// The least and the most tasks that are read at a time, unless a page is larger.
const MIN_READ: u16 = 50;
const MAX_READ: u16 = 1_000;

#[derive(Debug, Clone, PartialEq)]
pub struct ListedTask {
    pub follow_up: Task,
    /// The child's case; `None` if the task is about a sitting.
    pub case: Option<Case>,
}

/// The filters that are applied to the tasks once they are read, with their cases.
#[derive(Debug, Clone, Default)]
pub(super) struct Narrowing {
    pub without_overdue_notices: bool,
    pub social_worker: Vec<String>,
    pub team: Vec<String>,
    pub completed_from: Option<NaiveDate>,
    pub asked_by: Option<String>,
    pub dropped: bool,
}

impl Narrowing {
    fn admits(&self, ListedTask { follow_up, case }: &ListedTask, hidden: &[CaseId]) -> bool {
        // Those who manage access must not learn the worker or the team of a hidden child.
        let case = case.as_ref().filter(|it| !hidden.contains(&it.id));
        let has = |wanted: &[String], own: Option<&String>| {
            wanted.is_empty() || own.is_some_and(|it| wanted.contains(it))
        };
        !(self.without_overdue_notices && follow_up.code == *OVERDUE)
            && has(&self.social_worker, case.and_then(|it| it.social_worker.as_ref()))
            && (self.asked_by.is_none() || self.asked_by == follow_up.details.asked_by)
            && (!self.dropped || follow_up.details.cancelled_by.is_some())
            && has(&self.team, case.and_then(|it| it.team.as_ref()))
            && follow_up.completed_on.is_none_or(|day| Some(day) >= self.completed_from)
    }
}

/// What a caller's list of tasks depends on, besides its filter.
pub(super) struct ListOptions<'a, 'c> {
    /// If set, only this person's own tasks are listed.
    pub owner: Option<&'a mut Owner<'c>>,
    /// The caller's posts, if they get the council's tasks only by those.
    pub holder: Option<PostHolder>,
    /// The cases to which the caller can give access.
    pub managed: Option<CaseScope>,
    /// The kinds to list; all if empty.
    pub kinds: &'a [FollowUpKind],
    pub narrowing: Narrowing,
}

/// Position of the last task of a page.
pub type TaskCursor = (NaiveDate, TaskId);

/// Lists the open tasks within the caller's scope, earliest due date first. Also returns the cursor of the next
/// page, if there is one.
pub async fn list(
    context: &CouncilContext,
    filter: TaskFilter,
    after: Option<TaskCursor>,
    limit: u16,
) -> Result<(Vec<ListedTask>, Option<TaskCursor>), ServiceError> {
    catch_up_within(context, &filter, vec![context.caller.scope.clone()]).await?;
    list_as_stored(context, filter, after, limit).await
}

/// As [`list`], for a caller that has already done the due work.
pub async fn list_as_stored(
    context: &CouncilContext,
    filter: TaskFilter,
    after: Option<TaskCursor>,
    limit: u16,
) -> Result<(Vec<ListedTask>, Option<TaskCursor>), ServiceError> {
    let filter = TaskFilter { status: Vec::new(), ..filter };
    selected(context, None, &Selection::new(None, &[], filter), after, limit).await
}

/// As [`list`], with all the options of the operation `listTasks`. A filter without a status lists the open tasks.
pub(super) async fn list_of(
    context: &CouncilContext,
    ListOptions { owner, holder, managed, kinds, narrowing }: ListOptions<'_, '_>,
    filter: TaskFilter,
    after: Option<TaskCursor>,
    limit: u16,
) -> Result<(Vec<ListedTask>, Option<TaskCursor>), ServiceError> {
    let scopes = managed.iter().chain([&context.caller.scope]).cloned().collect();
    let today = context.services.today();
    let mut all = context.policy(today)?.rulebook.duties.iter();
    if holder.as_ref().is_some_and(|me| all.any(|it| me.holds(&it.responsible))) {
        update_duties(context, today).await?;
    }
    catch_up_within(context, &filter, scopes).await?;
    let selection = Selection { holder, narrowing, ..Selection::new(managed, kinds, filter) };
    selected(context, owner, &selection, after, limit).await
}

/// An open task about the access to a case that is hidden from the caller, as their list has it.
pub(super) async fn about_access(
    context: &CouncilContext,
    managed: CaseScope,
    id: TaskId,
) -> Result<ListedTask, ServiceError> {
    let code = ABOUT_ACCESS.into_iter().filter_map(|it| Code::new(it).ok()).collect();
    let filter = TaskFilter { code, today: context.services.today(), ..TaskFilter::default() };
    let (selection, mut after) = (Selection::new(Some(managed), &[], filter), None);
    loop {
        let (tasks, next) = selected(context, None, &selection, after, MAX_READ).await?;
        if let Some(task) = tasks.into_iter().find(|it| it.follow_up.id == id) {
            return Ok(task);
        }
        after = Some(next.ok_or(ServiceError::NotFound)?);
    }
}

async fn selected(
    context: &CouncilContext,
    mut owner: Option<&mut Owner<'_>>,
    selection: &Selection,
    mut after: Option<TaskCursor>,
    limit: u16,
) -> Result<(Vec<ListedTask>, Option<TaskCursor>), ServiceError> {
    let mut tasks: Vec<ListedTask> = Vec::new();
    let mut size = limit.max(MIN_READ);
    loop {
        // A batch can lose tasks to the filters, so each is twice the size of the one before.
        size = size.saturating_mul(2).min(MAX_READ).max(limit);
        let (mut found, next) = next_batch(context, selection.clone(), after, size).await?;
        found.retain(|it| selection.narrowing.admits(it, &context.caller.scope.hidden));
        if let Some(owner) = &mut owner {
            owner
                .load_batch(context, &Vec::from_iter(found.iter().map(|it| &it.follow_up)))
                .await?;
            found.retain(|it| owner.has(&it.follow_up, it.case.as_ref()));
        }
        tasks.extend(found);
        after = next;
        if after.is_none() || tasks.len() > usize::from(limit) {
            return Ok(whole_page(tasks, limit, |it| (it.follow_up.due_key, it.follow_up.id)));
        }
    }
}

/// Which tasks a list reads.
#[derive(Clone)]
struct Selection {
    kinds: Vec<FollowUpKind>,
    filter: TaskFilter,
    /// The scope and the filter for tasks about access, which the caller gets even for cases that are hidden from them.
    managed: Option<(CaseScope, TaskFilter)>,
    /// Whether to leave out a task if another listed task covers the same work.
    merges: bool,
    /// The caller, if they get the council's tasks only by their posts.
    holder: Option<PostHolder>,
    narrowing: Narrowing,
}

impl Selection {
    fn new(managed: Option<CaseScope>, kinds: &[FollowUpKind], mut filter: TaskFilter) -> Self {
        // A filtered list keeps duplicates, because the filter may exclude the task that would cover the other.
        let merges = kinds.is_empty() && filter.code.is_empty() && filter.status.is_empty();
        if filter.status.is_empty() {
            filter.status.push(FollowUpStanding::Open);
        }
        let all = TASKS.into_iter().chain([FollowUpKind::Notice]);
        let kinds: Vec<_> = all.filter(|kind| kinds.is_empty() || kinds.contains(kind)).collect();
        let managed =
            managed.filter(|_| kinds.contains(&FollowUpKind::Action)).zip(giving_access(&filter));
        Self { kinds, filter, managed, merges, holder: None, narrowing: Narrowing::default() }
    }
}

/// The filter, narrowed to the open tasks about access; `None` if it excludes them.
fn giving_access(filter: &TaskFilter) -> Option<TaskFilter> {
    // A request that names a hidden case or its record is logged as refused, so it must return nothing of that case.
    if filter.case_id.is_some() || filter.booking_id.is_some() || filter.decision_id.is_some() {
        return None;
    }
    let mut code: Vec<Code> =
        ABOUT_ACCESS.into_iter().filter_map(|it| Code::new(it).ok()).collect();
    code.retain(|it| filter.code.is_empty() || filter.code.contains(it));
    let mut status = filter.status.clone();
    status.retain(|it| matches!(it, FollowUpStanding::Open | FollowUpStanding::Overdue));
    let is_wanted = !status.is_empty() && !code.is_empty();
    is_wanted.then(|| TaskFilter { code, status, ..filter.clone() })
}

/// Reads the next batch of tasks, without duplicates of the same work.
async fn next_batch(
    context: &CouncilContext,
    Selection { kinds, filter, managed, merges, holder, narrowing }: Selection,
    after: Option<TaskCursor>,
    limit: u16,
) -> Result<(Vec<ListedTask>, Option<TaskCursor>), ServiceError> {
    let policy = context.policy(context.services.today())?;
    let letters = if merges { LetterActions::of(policy) } else { LetterActions::default() };
    let (work, chairing) = (
        context.work(),
        context.caller.access.chairing.clone().filter(|_| !context.caller.scope.all),
    );
    work.shown(async move |conn, caller, seal| {
        let (council, scope) = (&caller.council, &caller.scope);
        let rows = TaskPage { after: after.as_ref(), limit: one_more(limit) };
        let mut all = Vec::new();
        for kinds in filter.read_together(&kinds) {
            all.extend(task_list_of_kinds(conn, council, scope, kinds, &filter, rows).await?);
            // The council's tasks are actions, and notices about them.
            let holder = holder.as_ref().filter(|_| {
                kinds.iter().any(|it| matches!(it, FollowUpKind::Action | FollowUpKind::Notice))
            });
            if chairing.is_some() || holder.is_some() {
                let later = TaskPage { limit: ALL_ROWS, ..rows };
                let without_case =
                    task_list_within(conn, council, None, kinds, &filter, later).await?;
                all.extend(without_case.into_iter().filter(|it| {
                    chairing.as_ref().is_some_and(|own| own.has(it.sitting_id))
                        || holder.is_some_and(|me| me.has(it))
                        || narrowing.asked_by.as_ref().is_some_and(|me| is_apology_of(it, me))
                }));
            }
        }
        if let Some((managed, filter)) = &managed {
            all.extend(
                task_list(conn, council, managed, FollowUpKind::Action, filter, rows).await?,
            );
        }
        all.sort_by_key(|one| (one.due_key, one.id));
        all.dedup_by_key(|one| one.id);
        let (all, next) = seal.page(all, limit, |one: &Task| (one.due_key, one.id));
        // A case system gets the task of each child instead of the sitting's, because it files the minutes child by child.
        let is_by_child =
            filter.is_of_one_child() || caller.rights.has_role(Role::IntegrationClient);
        let shown = if merges && !is_by_child { MinutesOf::Sitting } else { MinutesOf::Children };
        let all = without_duplicate_minutes(conn, caller, chairing.as_deref(), all, shown).await?;
        let all = if merges { without_covered_reviews(conn, caller, all).await? } else { all };
        let all =
            if filter.is_of_one_child() { all } else { without_twins(conn, caller, all).await? };
        let found = without_covered_actions(conn, caller, all, &letters).await?;
        let ids: Vec<CaseId> = found.iter().filter_map(|one| one.case_id).collect();
        let cases = case_list_by_ids(conn, council, &ids).await?;
        let cases: BTreeMap<CaseId, Case> = cases.into_iter().map(|case| (case.id, case)).collect();
        let task = |follow_up: Task| ListedTask {
            case: follow_up.case_id.and_then(|id| cases.get(&id).cloned()),
            follow_up,
        };
        Ok::<_, StoreError>((found.into_iter().map(task).collect::<Vec<_>>(), next))
    })
    .await
}
